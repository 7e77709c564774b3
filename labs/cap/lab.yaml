name: cap
revision: 2
title: CAP Theorem
group: distributed-systems
promise: When the network splits, a replica that is cut off must either risk returning stale data or refuse to answer.
question: Should a replica answer when it cannot reach the others?
seconds: 106
strip: hide
chapters: [quorum-intersection, latency, single-primary]

terms:
  - {name: replica, say: One of several nodes that each store a copy of the same data., words: [replicas]}
  - {name: network partition, say: "A network failure in which some nodes keep running but cannot reach the others. It is the P in CAP.", words: [partition]}
  - {name: stale read, say: A read that returns an old value although a newer write has already been acknowledged.}
  - {name: availability, say: "Every request to a running replica eventually succeeds. An error does not count. It is the A in CAP."}
  - {name: AP, say: "A system that stays available during a partition, and so gives up consistency."}
  - {name: quorum, say: "The number of replicas that must take part in a request. Here it is a majority, which is two of three."}
  - {name: linearizability, say: "Every read returns the latest acknowledged write or a newer one, as if there were only one copy. It is the C in CAP, and it differs from the C in ACID."}
  - {name: CP, say: "A system that stays consistent during a partition, and so gives up availability."}
  - {name: CAP theorem, say: No replicated system can guarantee both linearizability and availability if the network can partition.}

ending:
  what: >-
    CAP stands for consistency, availability and partition tolerance. You cannot prevent partitions, so you must decide
    whether to give up consistency or availability when one occurs.
  alternatives:
    - {name: CP, when: "Stale data is worse than an error, as with locks and bookings."}
    - {name: AP, when: "An error is worse than stale data, and you can resolve conflicting writes."}
  real_systems: >-
    Google Spanner and etcd choose consistency. Cassandra favors availability by default, but each request can ask for a quorum.
  show: [ap, cp, guarantees]
  at: both_read
  next:
    - {say: Lamport Clocks, hint: "How can replicas order writes without trusting their clocks?", lab: lamport-clock}
    - {say: Eventual Consistency, hint: "How can an AP system merge conflicting writes without losing them?", lab: eventual-consistency}

# Alice uses replica 1 of both clusters, and Bob uses replica 3.
groups:
  - name: always
    protocol: cap
    count: 3
    roles: [{name: AP replica 1}, {name: AP replica 2}, {name: AP replica 3}]
    settings: [way=always, timeout_ms=250, again_ms=300]
    peers: [always, c1, c2]
  # The CP cluster runs Raft. Elections are not the lesson, so the steps choose the leaders and the timeouts are long.
  # A leader that is cut off keeps its role, so the replica that a client asks is the one that seeks a quorum.
  - name: sure
    protocol: raft
    count: 3
    roles: [{name: CP replica 1}, {name: CP replica 2}, {name: CP replica 3}]
    settings: [heartbeat_ms=200, election_ms_min=4000, election_ms_max=5000, pre_vote=false, check_quorum=false, patience_ms=8000, segment_bytes=1048576]
    peers: [sure, c1, c2]
  - name: c1
    protocol: caller
    count: 1
    roles: [{name: Alice, label: Al}]
    settings: [name=Alice, every_ms=0, patience_ms=10000, "nodes=n1,n4"]
    peers: [always, sure, c1, c2]
  - name: c2
    protocol: caller
    count: 1
    roles: [{name: Bob, label: Bob}]
    settings: [name=Bob, every_ms=0, patience_ms=10000, "nodes=n3,n6"]
    peers: [always, sure, c1, c2]

beats:
  - title: The network splits
    show: [ap]
    do: do n6 campaign
    until:
      - {event: raft.Elected node=n6, after: run}
      # The clients connect before the links are slowed down.
      - {event: raft.Committed node=n6, then: ["do n7 ask n1,n4 GET x", "do n8 ask n3,n6 GET x"]}
      - {event: caller.Told, count: 4, then: ["link all all --delay 30ms", "do n7 ask n1,n4 SET x park"]}
      - {event: caller.Asks node=n7 saves=true, as: writes_park}
      - {event: cap.Kept group=always, count: 3}
      - {event: caller.Told node=n7 replica=1, after: writes_park}
      - {event: caller.Told node=n7, count: 2, after: writes_park}
      # Entry 2 of the Raft log is replica 1's session, and entry 3 is the write.
      - {event: raft.Applied group=sure index>=3, count: 3, after: writes_park, as: stored, then: ["cut n1,n2,n4,n5,n7/n3,n6,n8", set n6 patience-ms=300]}
      - {event: operator command.cut.a>0, as: split, then: do n4 campaign}
      - {event: raft.Elected node=n4, then: [set n4-n6 pre-vote=true, "do n7 ask n1,n4 SET x zoo"]}
      - {event: cap.Kept node=n2 value=zoo, as: copied}
      - {event: caller.Told node=n7 value=zoo outcome=ANSWERED, count: 2, after: split, as: wrote_zoo}
    within_ms: 20000
    tell:
      - {of: stored, at: replica-b, pause: true, say: "Alice and Bob store their meeting place, “park”, on three [replicas] in case one fails."}
      - {of: split, at: partition, pause: true, say: "A [network partition] cuts off replica 3 and Bob from the others."}
      - {of: wrote_zoo, at: alice, pause: true, say: "Alice changes the place to “zoo”, but the update cannot reach replica 3."}
    shot: {from: stored, to: wrote_zoo, pace: 0.12}

  - title: Is “park” still correct?
    show: [ap, two-cases]
    tell:
      - {of: wrote_zoo, at: partition, say: "Replica 3 hears nothing before or after Alice's update, so it cannot know whether “park” is still correct."}
      - {at: footer-2, say: "Returning “park” after the update would be a [stale read]."}
    shot: {from: wrote_zoo, to: wrote_zoo, still: true}

  - title: Answer or refuse
    show: [ap, cp, unnamed, reached]
    do: do n8 ask n3,n6 GET x
    until:
      - {event: caller.Asks node=n8, as: reads}
      - {event: caller.Told node=n8 replica=3 value=park, as: stale}
      - {event: caller.Told node=n8 replica=6 outcome=REFUSED, after: reads, as: refused}
      - {event: caller.Told node=n8, count: 2, after: reads, as: both_read}
    within_ms: 20000
    tell:
      - {of: stale, at: bob, pause: true, say: "We compare two clusters. On the left, replica 3 answers Bob anyway."}
      - {at: title, pause: true, say: "The left cluster provides [availability]: every running replica answers without an error."}
      - {of: refused, at: bob-2, pause: true, say: "On the right, replica 3 refuses because it cannot reach a [quorum] (a majority)."}
      - {at: title-2, pause: true, say: "The cluster on the right provides consistency ([linearizability]): no read is ever stale."}
    shot: {from: reads, to: both_read, pace: 0.12}

  - title: The CAP theorem
    show: [ap, cp, guarantees]
    tell:
      - {of: served, at: partition, say: "The [CAP theorem] says that no system can guarantee both consistency (C) and availability (A) during a partition (P)."}
      - {at: title, say: "The available cluster is called [AP], and the consistent cluster is called [CP]."}
    shot: {from: served, to: served, still: true}

  - title: After the partition
    show: [ap, cp, writes]
    do: link all all --no-cut
    until:
      - {event: operator, as: reconnected}
      - {event: cap.Kept group=always value=beach, count: 2, then: set n4-n6 patience-ms=2500}
      - {event: raft.Applied node=n6, after: reconnected, then: set n4-n6 check-quorum=true}
      # Either cluster may catch up first, so the second of the two commands marks the end.
      - {event: operator command.set.nodes>0, count: 2, after: reconnected, as: healed}
    within_ms: 20000
    tell:
      - {of: healed, at: alice, pause: true, say: "Once reconnected, the AP replicas must resolve the conflict. Under their last-write-wins policy, “beach” replaces “zoo”."}
      - {at: footer, pause: true, show: [uses], say: "Choose AP when stale data does little harm, as in a news feed."}
      - {at: footer-2, pause: true, say: "Choose CP when stale data is costly, as in a booking system."}
    shot: {from: reconnected, to: healed, pace: 0.4}

exercises:
  - name: majority-side
    after_beat: 3
    situation: The partition continues. Alice now reads from replica 1 in the cluster that needs a quorum.
    ask: What does Alice get?
    choices: [The same error as Bob, No reply until the partition heals, The value “zoo”]
    show: [cp, unnamed, reached]
    do: do n7 ask n1,n4 GET x
    until:
      - {event: caller.Asks node=n7, as: alice_reads}
      - {event: caller.Told node=n7 outcome=ANSWERED, count: 2, as: served}
    within_ms: 20000
    measure: "count event='caller.Told node=n7 replica=4 value=zoo'"
    when: ["= 0", "> 1", "= 1"]
    prove: [served]
    found: Alice reads “zoo”
    wrong:
      - Only a replica that cannot reach a quorum refuses.
      - Replica 1 does not need to hear from replica 3.
      - ""
    tell:
      - {of: served, at: alice, pause: true, say: "Replicas 1 and 2 form a quorum, so their side keeps working."}
      - {at: partition, pause: true, say: "Only one side can have a quorum, so Alice cannot miss a newer write."}
    shot: {from: alice_reads, to: served, pace: 0.1}

  - name: isolated-write
    after_beat: 4
    situation: Bob is still cut off and has never seen “zoo”. He writes “beach” to both clusters.
    ask: Which clusters accept his write?
    choices: ["Neither, because it conflicts with “zoo”", Only the AP cluster, "Both, because a write cannot be stale"]
    show: [ap, cp, writes]
    do: do n8 ask n3,n6 SET x beach
    until:
      - {event: caller.Asks node=n8, as: writes_beach}
      - {event: caller.Told node=n8 replica=3 outcome=ANSWERED, as: accepted}
      - {event: caller.Told node=n8 replica=6 outcome=REFUSED, after: writes_beach, as: rejected}
      - {event: caller.Told node=n8, count: 2, after: writes_beach, as: diverged}
    within_ms: 20000
    measure: "count event='caller.Told node=n8 outcome=ANSWERED'"
    when: ["= 0", "= 1", "= 2"]
    prove: [accepted, rejected]
    found: Only the AP cluster
    wrong:
      - Replica 3 does not know about “zoo”, so it sees no conflict.
      - ""
      - If the CP cluster accepted the write, Alice's next read would be stale.
    tell:
      - {of: diverged, at: bob, pause: true, say: "Availability applies to writes too, so the AP replicas now hold conflicting values."}
    shot: {from: writes_beach, to: diverged, pace: 0.25}

goals:
  - ask: Make the CP cluster refuse a request without cutting a link.
    hint: A paused replica looks the same as an unreachable one.
    until:
      - {event: operator command.pause.nodes>0, as: goal_paused}
      - {event: caller.Told replica>3 replica<7 outcome=REFUSED, unless: operator command.cut.a>0, as: goal_refused}

invariants:
  - {text: The CP cluster is linearizable, checker: history, invariant: linearizable}
  - {text: All CP replicas apply the same writes in the same order, checker: raft, invariant: state-machine-safety}
  - {text: Every running AP replica serves every request, checker: cap, invariant: available}
  - {text: The AP replicas converge after a partition heals, checker: cap, invariant: equal}

flaws:
  - flaw: local-reads
    title: The CP cluster reads locally
    text: Replica 3 answers from its own state without contacting a quorum, so Bob gets a stale read from the CP cluster.
    refutes: history/linearizable
    do: do n4 campaign
    until:
      - {event: raft.Elected, after: run, then: "do n7 ask n4 SET x park"}
      - {event: raft.Applied node=n6 index>=3, then: "cut n4,n5/n6"}
      - {event: operator, then: "do n7 ask n4 SET x zoo"}
      - {event: caller.Told node=n7 value=zoo, then: "do n8 ask n6 GET x"}
      - {event: caller.Told node=n8}
  - flaw: wait-for-all
    title: The AP cluster waits for every replica
    text: A write is acknowledged only when every replica has it, so a single partition makes the AP cluster reject writes.
    refutes: cap/available
    do: cut n1,n2/n3
    until:
      - {event: operator, then: "do n7 ask n1 SET x park"}
      - {event: caller.Told node=n7}

figure:
  name: cap
  caption: How three designs respond on both sides of a partition, and how much latency consistency adds.

controls:
  - {kind: cut, title: Partition}
  - {kind: heal, title: Heal}
  - {kind: pause, title: Pause}
  - {kind: resume, title: Resume}
  - {kind: kill, title: Crash}
  - {kind: restart, title: Restart}
  - {kind: link, title: Network delay, setting: delay, group: all, min: 0, max: 200, step: 10, unit: ms}
  - {kind: setting, title: Alice's request interval, setting: every_ms, min: 0, max: 2000, step: 100, unit: ms, group: c1}
  - {kind: setting, title: Bob's request interval, setting: every_ms, min: 0, max: 2000, step: 100, unit: ms, group: c2}
  - {kind: setting, title: Bob's share of writes, setting: saves, min: 0, max: 100, step: 10, unit: "%", group: c2}
  - {kind: pace, title: Speed, min: 0.05, max: 2, step: 0.05, log_scale: true}
