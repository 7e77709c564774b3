editable:
  span_ms: 2700
  latest_ms: 1500
  outage_ms: 300 # Two longer outages in a row would outlast the suspicion, so the attack would break every rule.
  offers: [move, restart, crash, pause, cut, isolate, lose, delay, map]
  rules:
    - say: If a ping gets no ack, the sender ___.
      choices:
        - {say: asks a helper to ping the target}
        - {say: gives up on the probe, settings: [indirect_probes=0], wrong: true}
    - say: If a probe fails, the target is ___.
      choices:
        - {say: suspected for 900 ms}
        - {say: "suspected for 1,800 ms", settings: [suspicion=6]}
        - {say: declared dead at once, flaws: [no-suspicion], wrong: true}
    - say: Between “alive” and “suspected”, ___ wins.
      choices:
        - {say: the higher incarnation number}
        - {say: “suspected” always, flaws: [no-incarnation], wrong: true}
        - {say: “alive” always, flaws: [alive-wins], wrong: true}
    - say: Dead members are ___.
      choices:
        - {say: pinged every 600 ms, settings: [call_dead_ms=600]}
        - {say: never pinged}
  attack: {faults: [lose, pause, isolate, lasting-crash], most: 2, nodes: [3], finds: [undetected, false-death]}
  challenges:
    - name: beat-the-rules
      say: Without changing a rule, get a running member declared dead.
      when: [false-death]
      unless: [changed-rule]
      hint: A refutation helps only if it arrives before the suspicion times out.
      show_me: {faults: [{kind: pause, node: 3, from_ms: 360, for_ms: 1500}]}
      narration: The pause outlasts the probe and the suspicion timeout. No finite timeout can rule that out.
