title: Design for a partition
promise: Choose between AP and CP, and decide which replica each client should use.

groups:
  - name: replicas
    protocol: cap
    count: 5
    roles: [{name: replica 1}, {name: replica 2}, {name: replica 3}, {name: replica 4}, {name: replica 5}]
    settings: [mode=$mode, timeout_ms=600, retry_ms=60000]
    peers: [replicas, alice, bob]
  - {name: alice, protocol: caller, count: 1, roles: [{name: Alice, label: Al}], settings: [name=Alice, every_ms=0, timeout_ms=5000], peers: [replicas, alice, bob]}
  - {name: bob, protocol: caller, count: 1, roles: [{name: Bob, label: Bob}], settings: [name=Bob, every_ms=0, timeout_ms=5000], peers: [replicas, alice, bob]}

task:
  kind: tune
  goal: Choose a mode, and a replica for each client.
  design:
    # The partition lies between replica `split` and the next one.
    situations:
      - story: Alice books a hotel room, and Bob then checks whether it is free. No guest may be misled.
        answer: majority
        values: [split=2, alice=1, bob=5, best_mode=sure, best_writer=3, best_reader=5]
      - story: Alice edits a shopping list that only Bob reads. Both expect the list to respond quickly.
        answer: same-replica
        values: [split=3, alice=1, bob=5, best_writer=2, best_reader=2]
      - story: Alice posts a football score, and Bob would rather see an old score than wait.
        answer: nearest
        values: [split=3, alice=2, bob=4, best_writer=2, best_reader=4]
      - story: Alice revokes an access key, which Bob’s gateway checks. No gateway may accept the old key.
        answer: majority
        values: [split=3, alice=2, bob=5, best_mode=sure, best_writer=2, best_reader=3]
      - story: Alice makes a move in a game against Bob. Nobody else is watching.
        answer: same-replica
        values: [split=3, alice=5, bob=2, best_writer=4, best_reader=4]
      - story: Alice blocks a stolen card, which Bob’s shop checks. No shop may see it as valid.
        answer: majority
        values: [split=1, alice=4, bob=1, best_mode=sure, best_writer=4, best_reader=2]
      - story: Alice changes her profile photo. Bob does not mind seeing the old one for a while.
        answer: nearest
        values: [split=2, alice=5, bob=1, best_writer=5, best_reader=1]
      - story: Alice takes a lock, and Bob then checks who holds it. Every worker must agree on the holder.
        answer: majority
        values: [split=4, alice=5, bob=1, best_mode=sure, best_writer=4, best_reader=1]
    values:
      - best_mode=always
      - needs_cp=($answer = majority)
      - cp=($mode = sure)
      - write_ms=$(20 + 20 * abs($alice - $best_writer) + 400 * $needs_cp)
      - read_ms=$(20 + 20 * abs($bob - $best_reader) + 200 * $needs_cp)
      - can_write=(not $cp or ($writer <= $split) = ($split >= 3))
      - can_read=(not $cp or ($reader <= $split) = ($split >= 3))
    facts:
      - Replicas 1 to 5 stand in a row, and a partition divides them **between $split and $($split + 1)**. Clients can still reach all five.
      - "**Alice is at replica $alice**, and **Bob is at replica $bob**. A request takes 10 ms there, plus **20 ms per step** along the row."
      - Replication takes 100 ms. In CP, waiting for a quorum adds **400 ms** to a write and **200 ms** to a read.
    worked_solution:
      - {if: $needs_cp, say: "In AP, the other side of the partition would return stale data, so the store must be **CP**."}
      - {if: $needs_cp, say: "Only the side with at least three replicas has a quorum, so each client needs its nearest replica on that side."}
      - {if: not $needs_cp, say: "There is no time to wait for a quorum, so the store must be **AP**."}
      - {if: $answer = same-replica, say: "Only the replica that accepted the write is sure to have it, so the clients must share a replica that is close enough to both."}
      - {if: $answer = nearest, say: "Stale reads are allowed, so each client can use its nearest replica, on either side."}
      - Alice uses **replica $best_writer**, and Bob uses **replica $best_reader**.
  dials:
    - {name: mode, title: Mode, start: always, choices: [always, sure], labels: [AP, CP]}
    - {name: writer, title: Alice writes to replica, start: 1, min: 1, max: 5}
    - {name: reader, title: Bob reads from replica, start: 3, min: 1, max: 5}
  prepare:
    - {do: do n6 ask n$writer SET x old, until: [{event: cap.Kept, count: 5}], wait_ms: 100}
    - {do: "do n7 ask n1,n2,n3,n4,n5 GET x", until: [{event: caller.Told, count: 5}]}
    - do:
        - link all all --delay 100ms --jitter 0
        - link n6 all --delay $(5 + 10 * abs($alice - $writer))ms
        - link n7 all --delay $(5 + 10 * abs($bob - $reader))ms
        - cut n1-n$split/n$($split + 1)-n5
      wait_ms: 100
  workload:
    - do: do n6 ask n$writer SET x new
      until: [{event: caller.Asks, as: write_sent}, {event: caller.Told, as: written}]
      readings: [{as: writes, measure: count event='caller.Told outcome=answered'}]
    - do: do n7 ask n$reader GET x
      until: [{event: caller.Asks, as: read_sent}, {event: caller.Told, as: read}]
      readings:
        - {as: reads, measure: count event='caller.Told outcome=answered'}
        - {as: fresh, measure: count event='caller.Told value=new'}
    - do: "do n7 ask n1,n2,n3,n4,n5 GET x"
      until: [{event: caller.Asks, as: survey}, {event: caller.Told, count: 5}]
      readings:
        - {as: old, measure: count event='caller.Told value=old'}
        - {as: new, measure: count event='caller.Told value=new'}
        - {as: errors, measure: count event='caller.Told outcome=refused'}
  conditions:
    - if: $answer != same-replica
      text: Neither Alice nor Bob gets an error
      check: "{writes} = 1 and {reads} = 1"
      rule: $can_write and $can_read
      found: Both requests succeeded.
      failed: A replica without a quorum returned an error.
      headline: A client used the minority side of a CP store.
      hint: A CP replica needs three of the five replicas, including itself. Which side has that many?
      taught_by: puzzle refuse
      evidence: [{kind: picture, title: After Bob’s read, from: write_sent, to: read, show: [ap, cp]}]
    - if: $answer = same-replica
      text: Bob reads the value that Alice has just written
      check: "{fresh} = 1"
      rule: ($cp and $can_write and $can_read) or (not $cp and $writer = $reader)
      found: Bob read the new value.
      failed: Bob did not get the new value.
      headline: Bob missed Alice’s write.
      hint: An AP replica acknowledges a write before it has replicated it. Which replica is sure to have the write?
      taught_by: puzzle stale-read
      evidence: [{kind: picture, title: After Bob’s read, from: write_sent, to: read, show: [ap, cp]}]
    - if: $needs_cp
      text: No replica returns stale data to anyone
      check: "{old} = 0 or {writes} = 0"
      rule: $cp
      found: No read missed an acknowledged write.
      failed: "{old|replica|replicas} returned the old value."
      headline: The other side of the partition served stale data.
      hint: A replica that is cut off must either risk a stale answer or refuse.
      taught_by: step 2
      evidence:
        - kind: chart
          title: A read at each replica
          from: survey
          bars: [{label: New, value: "{new}"}, {label: Old, value: "{old}"}, {label: Error, value: "{errors}"}]
    - text: Alice waits at most $write_ms ms
      check: "{written - write_sent} <= $write_ms ms"
      rule: $can_write and 10 + 20 * abs($alice - $writer) + 400 * $cp < $write_ms
      found: She waited {written - write_sent}.
      headline: Alice waited too long.
      hint: Her wait depends on the distance to her replica, and on whether that replica needs a quorum.
      evidence:
        - kind: strip
          title: Alice’s write
          from: write_sent
          to: written
          marks: [{event: cap.Kept, label: stored}, {event: cap.Refused, label: error, style: bad}]
          spans: [{from: write_sent, to: written, label: "waited {written - write_sent}"}]
          limit: $write_ms
          limit_label: "Limit: $write_ms ms"
    - text: Bob waits at most $read_ms ms
      check: "{read - read_sent} <= $read_ms ms"
      rule: $can_read and 10 + 20 * abs($bob - $reader) + 200 * $cp < $read_ms
      found: He waited {read - read_sent}.
      headline: Bob waited too long.
      hint: His wait depends on the distance to his replica, and on whether that replica needs a quorum.
      evidence:
        - kind: strip
          title: Bob’s read
          from: read_sent
          to: read
          marks: [{event: cap.Answered, label: answered}, {event: cap.Refused, label: error, style: bad}]
          spans: [{from: read_sent, to: read, label: "waited {read - read_sent}"}]
          limit: $read_ms
          limit_label: "Limit: $read_ms ms"
  lesson: >-
    CP protects every reader, but it is slower, and only the majority side answers.
    AP answers quickly on both sides, but only the replica that accepted a write is sure to have it.
  solution:
    settings: [mode=$best_mode, writer=$best_writer, reader=$best_reader]
  mistakes:
    - {title: Using the nearest CP replicas, settings: [mode=sure, writer=$alice, reader=$bob]}
    - {if: $answer != nearest, title: Using the nearest AP replicas, settings: [mode=always, writer=$alice, reader=$bob]}
    - {title: Sending both clients to the middle in CP, settings: [mode=sure, writer=3, reader=3]}
    - {title: Sending Bob to Alice’s replica in AP, settings: [mode=always, writer=$alice, reader=$alice]}
