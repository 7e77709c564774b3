# The first N of five replicas hold the data, n6 coordinates the writes, and n7 coordinates the reads. A stalled disk takes
# weeks to store a write, and `hold` decides which replies arrive first, so that each scene shows the worst case.
name: quorum
revision: 2
title: Majority Quorum
group: distributed-systems
promise: How many replicas a write and a read must wait for, so that the read sees the write.
question: Only some replicas have the latest write. How many must a read ask?
seconds: 102
strip: hide

groups:
  - protocol: quorum
    count: 7
    settings: [n=3, r=1, w=1, store_ms=5, read_first=false, read_repair=false, hinted_handoff=false, timeout_ms=5000]
    roles:
      - {name: replica A}
      - {name: replica B}
      - {name: replica C}
      - {name: replica D}
      - {name: replica E}
      - {name: the writer, label: Wr}
      - {name: the reader, label: Rd}

chapters: [failures, staleness, read-repair]

terms:
  - {name: replica, say: One of several servers that each keep a copy of the same data., words: [replicas]}
  - {name: acknowledged, say: "Reported to the client as successful. Some replicas may not have the write yet.", words: [acknowledgment]}
  - {name: stale read, say: A read that returns an older version than the last write acknowledged before it began., words: [stale reads]}
  - {name: write quorum, say: The W replicas that must store a write before it is acknowledged.}
  - {name: read quorum, say: The R replicas whose replies a read waits for.}
  - {name: majority, say: More than half of the replicas. Any two majorities have a replica in common., words: [majorities]}
  - {name: availability, say: The ability to keep serving requests while some servers are down.}
  - {name: latency, say: The time from sending a request to receiving its result.}
  - {name: eventual consistency, say: "The guarantee that all replicas agree some time after the writes stop. Until then, reads may be stale."}

ending:
  what: >-
    If R + W > N, every read quorum overlaps every write quorum. A read therefore returns the last acknowledged write or a
    newer one. A failed write is not rolled back, so a read may return it too. The table assumes three replicas.
  alternatives:
    - {name: "W = 2, R = 2", when: "You need fresh reads, and writes must continue after one crash."}
    - {name: "W = 1, R = 1", when: "Latency matters most, and stale reads are harmless."}
    - {name: "W = 3, R = 1", when: "You need fast, fresh reads and can do without writes after a crash."}
  real_systems: >-
    Leaderless databases modeled on Amazon's Dynamo use quorums. Riak lets clients set R and W, and Cassandra offers
    consistency levels such as ONE, QUORUM and ALL.
  show: [reader, quorums, sizes, overlap, rule]
  at: fresh
  next:
    - {say: Raft Consensus, hint: Raft uses majorities to agree on the order of all writes., lab: raft}
    - {say: Eventual Consistency, hint: Replicas can accept writes without waiting for each other., lab: eventual-consistency}

beats:
  - title: A read misses a write
    watch: The replicas are starting.
    do:
      - link all all --delay 20ms --jitter 1ms
      - link n6 n7 --delay 0ms --jitter 0ms
      - do n6 ask SET x a W 3
    until:
      - event: quorum.Confirmed node=n6
        as: replicated
        then: ["set n2,n3 store-ms=1800000000", hold n1 n7, hold n2 n7, do n6 ask SET x b]
      - event: quorum.Confirmed node=n6
        as: hasty
        then: do n7 ask GET x
      - event: quorum.Answered node=n7 writes=1
        as: stale
        then: [hold n1 n7 --off, hold n2 n7 --off]
      - {event: receive Found node=n7, count: 2}
    within_ms: 20000
    show: [reader]
    tell:
      - {of: replicated, at: replicas, pause: true, say: "To survive crashes, a database stores each value on three servers, called [replicas]."}
      - {of: hasty, at: writer, pause: true, say: "The writer sends version 2 to all three. To save time, it waits for only one [acknowledgment] (ack)."}
      - {of: stale, at: reader, pause: true, say: "The reader queries all three and takes the first reply, which lacks the acknowledged write. This is a [stale read]."}
    shot: {from: replicated, to: stale, pace: 0.02}

  - title: Overlapping quorums
    watch: Now the writer and the reader each wait for two replicas.
    show: [reader, quorums]
    do: [set all r=2 w=2, set n2 store-ms=5, hold n1 n7, do n6 ask SET x c]
    until:
      - {event: quorum.Writes node=n6, as: sent}
      - event: quorum.Confirmed node=n6
        as: written
        then: do n7 ask GET x
      - event: quorum.Answered node=n7 writes=3
        as: fresh
        then: hold n1 n7 --off
    within_ms: 20000
    tell:
      - {of: written, at: write, pause: true, say: "This time, the writer waits for two replicas. They form the [write quorum]."}
      - {of: fresh, at: read, pause: true, say: "The reader waits for a [read quorum] of two replicas and keeps the higher version."}
      - {at: overlap, pause: true, show: [overlap], say: "Both quorums are [majorities], so they must overlap. **At least one reply contains the new version.**"}
      - {at: sizes, pause: true, show: [sizes], say: "In general, a write waits for W of the N replicas, and a read waits for R."}
    shot: {from: sent, to: fresh, pace: 0.02}

  - title: The general rule
    show: [reader, quorums, sizes, unknown]
    do: [set all n=5 w=2 r=3 store-ms=5, do n6 ask SET y a W 5]
    until:
      - event: quorum.Confirmed node=n6
        then: ["set n3,n4,n5 store-ms=1800000000", do n6 ask SET y b]
      - {event: quorum.Confirmed node=n6}
    within_ms: 20000

  - title: When a replica fails
    show: [sizes, reader]
    do: [set all n=3 w=3 r=1 store-ms=5, do n6 ask SET z a]
    until:
      - {event: quorum.Confirmed node=n6}
    within_ms: 20000

  - title: Choosing quorum sizes
    watch: We write and then read, 30 times per row.
    show: [tradeoff]
    do: restart n3
    until:
      - event: start node=n3
      - event: link node=n6 peer=3 up=true
        as: rejoined
      - event: link node=n7 peer=3 up=true
        after: start
        then: [link all all --delay 5ms --jitter 3ms, link n6 n7 --delay 0ms --jitter 0ms, set all w=1 r=1 store-ms=80, do n6 race 30 n7]
      - event: quorum.Raced node=n7
        count: 30
        then: [set all w=3 r=1, do n6 race 30 n7]
      - event: quorum.Raced node=n7
        count: 30
        then: [set all w=2 r=2, do n6 race 30 n7]
      - {event: quorum.Raced node=n7, count: 30, as: measured}
    within_ms: 60000
    readings:
      - {as: quick, measure: write-time w=1, from: rejoined, to: measured}
      - {as: slow, measure: write-time w=3, from: rejoined, to: measured}
    tell:
      - {of: measured, at: latency, check: "{quick} < {slow}", say: "A larger write quorum also adds [latency], because the writer must wait for slower replicas."}
      - {at: row1, say: "If stale reads are harmless, use small quorums and let replicas catch up later. This is [eventual consistency]."}
      - {at: majority, show: [majority], say: "Otherwise, majorities are the usual choice, because both reads and writes continue after one crash."}
    shot: {from: measured, to: measured, still: true}

exercises:
  - name: smallest-read-quorum
    after_beat: 3
    situation: Now there are five replicas, and a write waits for two of them.
    ask: What is the smallest R that prevents stale reads?
    choices: ["2", "3", "4", "5"]
    show: [reader, quorums, sizes, unknown, overlap]
    hide: [overlap]
    do: [hold n1 n7, hold n2 n7, do n7 ask GET y]
    until:
      - {event: quorum.Asked node=n7, as: three_asked}
      - event: quorum.Answered node=n7 writes=1
        as: three_stale
        then: [hold n2 n7 --off, do n7 ask GET y R 4]
      - {event: quorum.Asked node=n7, as: four_asked}
      - event: quorum.Answered node=n7 writes=2
        as: four_fresh
        then: hold n1 n7 --off
    within_ms: 20000
    measure: field of=four_asked name=needed
    when: ["= 2", "= 3", "= 4", "= 5"]
    prove: [three_stale, four_fresh]
    found: R = 4
    wrong:
      - Both replies could come from replicas that lack the write.
      - Three is a majority, but the write quorum is not, so the two can miss each other.
      - ""
      - That is safe, but only three replicas can lack the write.
    tell:
      - {of: three_stale, at: read, pause: true, say: "Three replicas lack the write, so three replies can all be stale."}
      - {of: four_fresh, at: overlap, pause: true, say: "A fourth reply must come from the write quorum."}
      - {at: sizes, pause: true, show: [rule], say: "**Whenever R + W > N, the two quorums must overlap.**"}
    shot: {from: three_asked, to: four_fresh, pace: 0.025}

  - name: write-all-with-a-crash
    after_beat: 4
    situation: Now a write waits for all three replicas, so a read can safely take the first reply.
    ask: If one replica crashes, what still works?
    choices: [Only reads, Both reads and writes, Neither reads nor writes]
    show: [sizes, reader]
    do: kill n3
    until:
      - event: exit node=n3
        as: crashed
        then: do n7 ask GET z
      - event: quorum.Answered node=n7
        as: still_reads
        then: [set n6 timeout-ms=300, do n6 ask SET z b]
      - event: quorum.Failed node=n6
        as: timed_out
        then: set n6 timeout-ms=5000
      - {event: setting node=n6}
    within_ms: 20000
    measure: count event='quorum.Failed'
    when: ["= 1", "= 0", ">= 2"]
    prove: [still_reads, timed_out]
    found: Only reads work
    wrong:
      - ""
      - Two replicas are a majority, but these writes need all three.
      - A read needs only one reply.
    tell:
      - {of: still_reads, at: reader, pause: true, say: "Replica C crashes, but a read needs only one reply."}
      - {of: timed_out, at: writer, pause: true, say: "The next write reaches only two replicas, so the writer reports a failure. Larger quorums reduce [availability]."}
    shot: {from: crashed, to: timed_out, pace: 0.09}

goals:
  - ask: Get a write acknowledged while only one replica is running.
    hint: Kill two replicas, and lower W.
    until:
      - {event: exit, as: goal_first}
      - {event: exit, as: goal_second}
      - {event: quorum.Confirmed, as: goal_confirmed}

invariants:
  - {text: "If R + W > N, no read is stale", checker: quorum, invariant: regular}
  - {text: Every acknowledged write is stored on at least W replicas, checker: quorum, invariant: confirmed}

flaws:
  - flaw: no-overlap
    title: "R + W = N"
    text: A read waits for one fewer reply than it should, so it can miss every replica that has the write.
    do:
      - set all r=2 w=2 store-ms=100
      - do n6 series x 40 n7
    refutes: quorum/regular
    tries: 3
    until:
      - {event: quorum.Raced node=n7 old=true, count: 2}
  - flaw: confirm-early
    title: Acknowledging too early
    text: A write is acknowledged as soon as one replica has stored it, even though W is 2.
    do:
      - set all r=2 w=2 store-ms=100
      - do n6 series x 10 n7
    refutes: quorum/confirmed
    until:
      - {event: quorum.Confirmed node=n6, count: 5}
  - flaw: no-read-repair
    title: Skipping read repair
    text: A write reaches only one replica. One read returns the new version, and a later read returns the old one.
    do:
      - set all r=2 w=2 read-repair=true store-ms=1 timeout-ms=400
      - do n6 ask SET x old W 3
    refutes: quorum/forward
    until:
      - event: quorum.Confirmed node=n6
        then: ["cut n6/n2,n3", do n6 ask SET x new]
      - event: quorum.Failed node=n6
        then: ["cut n7/n3", do n7 ask GET x]
      - event: quorum.Answered node=n7
        then: [heal n7, "cut n7/n1", do n7 ask GET x]
      - {event: quorum.Answered node=n7}

figure:
  name: quorum
  caption: The probability of a stale read, by the time since the write was acknowledged.

controls:
  - {kind: kill, title: "Kill −9"}
  - {kind: restart, title: Restart}
  - {kind: pause, title: Pause}
  - {kind: resume, title: Resume}
  - {kind: setting, title: Replicas (N), setting: n, min: 1, max: 5, step: 1}
  - {kind: setting, title: Read quorum (R), setting: r, min: 1, max: 5, step: 1}
  - {kind: setting, title: Write quorum (W), setting: w, min: 1, max: 5, step: 1}
  - {kind: setting, title: Mean disk delay, setting: store_ms, min: 0, max: 500, step: 10, unit: ms}
  - {kind: setting, title: Sloppy quorum, setting: sloppy, choices: ["false", "true"]}
  - {kind: setting, title: Hinted handoff, setting: hinted_handoff, choices: ["false", "true"]}
  - {kind: setting, title: Read repair, setting: read_repair, choices: ["false", "true"]}
  - {kind: pace, title: Speed, min: 0.05, max: 2, step: 0.05, log_scale: true}
