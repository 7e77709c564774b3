editable:
  # The Fetch requests that follow A time out just before B is sent, so that broker 2's next one can be slow.
  settings: [min_insync_replicas=2, replica_fetch_wait_max_ms=850]
  span_ms: 1500
  latest_ms: 700
  lead_in_ms: 2200
  lead_in: [{at_ms: -1300, do: do n4 topic notes 1 3}]
  requests:
    - {label: send A, node: 5, at_ms: -900, order: send - A}
    - {label: send B, node: 5, at_ms: 220, order: send - B}
  shows: [watermarks]
  faults:
    - {kind: crash, node: 1, from_ms: 620}
    - {kind: delay, message: "2>1:Question,fetch#3", for_ms: 200, fixed: true}
  offers: [move, map]
  movable: [1]
  invitation: ← drag →
  rules:
    - say: The producer waits for ___.
      choices:
        - {say: the leader (acks=1), settings: [producer.acks=1], wrong: true}
        - {say: nothing (acks=0), settings: [producer.acks=0], wrong: true}
        - {say: all in-sync replicas (acks=all), settings: [producer.acks=all]}
  attack: {faults: [slide]}
  in_order: true
  challenges:
    - name: lose-record
      say: Move the crash so that an acknowledged record is lost.
      when: [acknowledged-lost]
      hint: Broker 2 will be the next leader. When does it lack a record that broker 1 has acknowledged?
      show_me: {faults: [{kind: crash, node: 1, from_ms: 350}]}
      narration: Brokers 1 and 3 have B, but broker 2 becomes the leader. Broker 3 then removes B to match the new leader's log.
    - name: repair
      say: Choose a setting that loses no record. Test it with the attack button, which tries the crash at many moments.
      needs_rules: true
      when: [withstands-attack]
      hint: The producer must keep its copy until every possible successor has one.
      show_me: {choices: [2], faults: [{kind: crash, node: 1, from_ms: 350}]}
      narration: The brokers lose B exactly as before. But the producer has received no ack, so it sends B to the new leader.
    - name: no-duplicate
      say: Keep that setting, and make the producer resend B although the new leader already has it.
      when: [safe, recognized]
      unless: [wrong-rule]
      hint: Let the record reach both followers, but crash the leader before it knows that.
      show_me: {choices: [2], faults: [{kind: crash, node: 1, from_ms: 460}]}
      narration: Both followers have B, but the leader crashes before it can acknowledge it. Broker 2 recognizes the retry, and stores B only once.
