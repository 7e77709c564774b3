editable:
  span_ms: 2000
  latest_ms: 1100
  # A follower waits three seconds before it repeats a lost Fetch request. The run is therefore long, and needs fewer
  # heartbeats to stay within the limit on events.
  settle_ms: 6100
  settings: [alive_ms=120]
  requests:
    - {label: send A, node: 5, at_ms: 50, order: send - A}
    - {label: send B, node: 5, at_ms: 700, order: send - B}
  shows: [watermarks]
  offers: [move, restart, crash, pause, isolate, lose, delay, request, map]
  rules:
    - say: The producer uses ___.
      choices:
        - {say: acks=all}
        - {say: acks=1, settings: [producer.acks=1], wrong: true}
        - {say: acks=0, settings: [producer.acks=0], wrong: true}
    - say: A write needs ___.
      choices:
        - {say: two in-sync replicas, settings: [min_insync_replicas=2]}
        - {say: one in-sync replica, settings: [min_insync_replicas=1], wrong: true}
    - say: The controller elects ___.
      choices:
        - {say: only members of the ISR}
        - {say: any replica if it must, settings: [unclean_leader_election_enable=true], wrong: true}
    - say: A follower truncates ___.
      choices:
        - {say: by leader epoch}
        - {say: to its high watermark, flaws: [truncate-to-watermark], wrong: true}
  attack: {faults: [lasting-crash, isolate, one-each], most: 3, nodes: [1, 2], finds: [unsafe, stranded]}
  challenges:
    - name: refuse
      say: Keep the rules and the leader, and make sure that the producer never gets an ack for B.
      when: [stalled, rejected]
      unless: [changed-rule]
      hint: When does a healthy leader reject a write?
      show_me: {faults: [{kind: crash, node: 2, from_ms: 190}, {kind: crash, node: 3, from_ms: 190}]}
      narration: The ISR shrinks below its minimum. The leader stops accepting writes rather than acknowledge a single copy.
    - name: old-leader
      say: Change one rule, and lose an acknowledged record without crashing any broker.
      when: [acknowledged-lost]
      unless: [crash]
      hint: A leader that is cut off does not know that it is being replaced. Reconnect it shortly before B is sent.
      show_me: {choices: [1, 0, 0, 0], faults: [{kind: isolate, node: 1, from_ms: 160, for_ms: 490}]}
      narration: Broker 1 is replaced while it is cut off. Before it hears of that, it acknowledges B, and it later has to truncate B.
