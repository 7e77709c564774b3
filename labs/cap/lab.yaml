name: cap
revision: 2
title: CAP Theorem
group: distributed-systems
promise: When the network splits, a replica must either risk a stale answer or refuse to answer.
question: Should a replica answer when it cannot reach the others?
seconds: 101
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
    A replica that is cut off cannot tell whether its data is current. You cannot rule out partitions, so “pick any two”
    is misleading. The real choice is which guarantee to give up while a partition lasts.
  alternatives:
    - {name: CP, when: "A wrong answer is worse than an error, as with locks, payments and bookings."}
    - {name: AP, when: "An error is worse than a stale read, as with feeds and shopping carts."}
  real_systems: >-
    etcd and Google Spanner choose consistency. Cassandra at consistency level ONE favors availability. Many systems let
    you choose for each request.
  show: [ap, cp, guarantees]
  at: both_read
  next:
    - {say: Eventual Consistency, hint: "How can an AP system merge conflicting writes without losing them?", lab: eventual-consistency}
    - {say: Lamport Clock, hint: "The last write wins, but whose clock decides which one was last?", lab: lamport-clock}

# Alice uses replica A of both clusters, and Bob uses replica C.
groups:
  - name: always
    protocol: cap
    count: 3
    roles: [{name: AP replica A}, {name: AP replica B}, {name: AP replica C}]
    settings: [way=always, timeout_ms=250, again_ms=300]
    peers: [always, c1, c2]
  # The CP cluster runs Raft. Elections are not the lesson, so the steps choose the leaders and the timeouts are long.
  # A leader that is cut off keeps its role, so the replica that a client asks is the one that seeks a quorum.
  - name: sure
    protocol: raft
    count: 3
    roles: [{name: CP replica A}, {name: CP replica B}, {name: CP replica C}]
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
      # Entry 2 of the Raft log is replica A's session, and entry 3 is the write.
      - {event: raft.Applied group=sure index>=3, count: 3, after: writes_park, as: stored, then: ["cut n1,n2,n4,n5,n7/n3,n6,n8", set n6 patience-ms=300]}
      - {event: operator command.cut.a>0, as: split, then: do n4 campaign}
      - {event: raft.Elected node=n4, then: [set n4-n6 pre-vote=true, "do n7 ask n1,n4 SET x zoo"]}
      - {event: cap.Kept node=n2 value=zoo, as: copied}
      - {event: caller.Told node=n7 value=zoo outcome=ANSWERED, count: 2, after: split, as: wrote_zoo}
    within_ms: 20000
    tell:
      - {of: stored, at: replica-b, pause: true, say: "Alice and Bob store their meeting place, “park”, on three [replicas]."}
      - {of: split, at: partition, pause: true, say: "A [network partition] cuts off Bob and replica C from the others."}
      - {of: wrote_zoo, at: alice, pause: true, say: "Alice changes the place to “zoo”, but the update cannot reach C."}
    shot: {from: stored, to: wrote_zoo, pace: 0.12}

  - title: Replica C cannot know
    show: [ap, two-cases]
    tell:
      - {of: wrote_zoo, at: partition, say: "Replica C hears only silence before and after Alice's update, so it cannot tell the two cases apart."}
      - {at: footer-2, say: "If C answers Bob, it risks returning an outdated value. This is a [stale read]."}
      - {at: bob, say: "The only alternative is to wait or refuse."}
    shot: {from: wrote_zoo, to: wrote_zoo, still: true}

  - title: Answer or refuse
    show: [ap, cp, reached]
    do: do n8 ask n3,n6 GET x
    until:
      - {event: caller.Asks node=n8, as: reads}
      - {event: caller.Told node=n8 replica=3 value=park, as: stale}
      - {event: caller.Told node=n8 replica=6 outcome=REFUSED, after: reads, as: refused}
      # The second cut sets up the question. The replay ends just before it.
      - {event: caller.Told node=n8, count: 2, after: reads, as: both_read, then: [set n4 patience-ms=300, cut n4/n5]}
      - {event: operator command.cut.a>0}
    within_ms: 20000
    tell:
      - {of: stale, at: bob, pause: true, say: "We try each choice on its own cluster. The first tells Bob “park”."}
      - {at: title, pause: true, say: "This [AP] cluster keeps [availability]: every running replica answers."}
      - {of: refused, at: bob-2, pause: true, say: "The second needs a majority [quorum] for every request, so replica C refuses."}
      - {at: title-2, pause: true, say: "This [CP] cluster keeps consistency, or [linearizability]: it behaves like a single, up-to-date copy."}
    shot: {from: reads, to: both_read, pace: 0.095}

  - title: The partition heals
    show: [ap, cp, writes]
    do: [link n4 n5 --no-cut, "do n8 ask n3,n6 SET x beach"]
    until:
      - {event: caller.Asks node=n8, as: writes_beach}
      - {event: caller.Told node=n8 replica=3 outcome=ANSWERED}
      - {event: caller.Told node=n8 replica=6 outcome=REFUSED, after: writes_beach}
      - {event: caller.Told node=n8, count: 2, after: writes_beach, as: diverged, then: link all all --no-cut}
      - {event: cap.Kept group=always value=beach, count: 2, then: set n4-n6 patience-ms=2500}
      - {event: raft.Applied node=n6, after: diverged, then: set n4-n6 check-quorum=true}
      # Either cluster may catch up first, so the second of the two commands marks the end.
      - {event: operator command.set.nodes>0, count: 2, after: diverged, as: healed}
    within_ms: 20000
    tell:
      - {of: diverged, at: bob, pause: true, say: "A and B reconnect, but Bob is still cut off when he writes “beach”. Only the AP cluster accepts his write."}
      - {of: healed, at: alice, pause: true, say: "When the partition heals, the AP replicas must resolve the conflict. The last write wins, so Alice's “zoo” is lost."}
    shot: {from: writes_beach, to: healed, pace: 0.2}

  - title: The CAP theorem
    show: [ap, cp, guarantees]
    tell:
      - {of: both_read, at: partition, say: "During the partition, the AP cluster gave up consistency, and the CP cluster gave up availability."}
      - {at: footer, say: "The [CAP theorem] says that no system can guarantee both consistency (C) and availability (A) during a partition (P)."}
    shot: {from: both_read, to: both_read, still: true}

exercises:
  - name: no-majority
    after_beat: 3
    situation: In the CP cluster, replicas A and B now lose contact too.
    ask: What does Alice get when she reads from A?
    choices: ["The new value, zoo", An error, "The old value, park"]
    show: [cp, reached]
    do: do n7 ask n4 GET x
    until:
      - {event: caller.Asks node=n7, as: reads_alone}
      - {event: caller.Told node=n7 outcome=REFUSED, as: refused_alone}
    within_ms: 20000
    measure: "count event='caller.Told node=n7 outcome=REFUSED'"
    when: ["= 0", "= 1", "> 1"]
    prove: [refused_alone]
    found: An error
    wrong:
      - That is the latest value, but A cannot verify this alone.
      - ""
      - An acknowledged write is never rolled back in the CP cluster.
    tell:
      - {of: refused_alone, at: alice, pause: true, say: "Replica A has the latest value, but without a quorum it cannot rule out a newer write."}
    shot: {from: reads_alone, to: refused_alone, pace: 0.25}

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
    text: Replica C answers from its own state without contacting a quorum, so Bob gets a stale read from the CP cluster.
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
