# Three replicas count likes twice: under the key `plain` by last write wins, and under `likes` with a counter CRDT.
# Anti-entropy is off except where a scene needs it, so that the reader can follow each message.
name: eventual-consistency
revision: 2
title: Eventual Consistency
group: distributed-systems
promise: How replicas that accept writes independently come to agree, and which writes survive.
question: Three replicas count likes on their own. What do they agree on in the end?
seconds: 100
strip: hide

groups:
  - name: alone
    protocol: eventual
    count: 3
    settings: [changes=true, board_ms=200]
    roles: [{name: replica A}, {name: replica B}, {name: replica C}]
  # A store that needs a majority for each request, for comparison when exploring.
  - {name: asks, protocol: cap, count: 3, settings: [way=sure, timeout_ms=5000]}

chapters: [coordination, clock-skew, sets]

terms:
  - {name: replica, say: One of several servers that each keep a copy of the same data., words: [replicas]}
  - {name: stale read, say: A read that misses a write that has already been acknowledged.}
  - {name: converge, say: To reach the same state on every replica.}
  - {name: eventual consistency, say: "The guarantee that replicas converge once writes stop and all updates are delivered. It sets no deadline."}
  - {name: network partition, say: A failure in which running servers cannot reach each other.}
  - {name: availability, say: The ability to keep serving requests during a failure.}
  - {name: last write wins, say: A merge rule that keeps the value with the highest timestamp and discards all others.}
  - {name: G-counter, say: "A grow-only counter. It has one count for each replica, and its value is their sum."}
  - {name: idempotent, say: Having the same effect whether it is applied once or several times.}
  - {name: CRDT, say: "A conflict-free replicated data type. Merging its updates gives the same result in any order, even if some are repeated."}
  - {name: strong consistency, say: "The guarantee that replicas behave like a single copy, so every read sees all previously acknowledged writes."}

ending:
  what: >-
    Eventual consistency guarantees that replicas converge once writes stop and all updates are delivered, but it sets no
    deadline. The merge rule decides whether concurrent writes survive.
  alternatives:
    - {name: Last write wins, when: "Losing a concurrent write is acceptable, as with a profile photo."}
    - {name: Counter or set CRDT, when: "Concurrent updates must be combined, as with likes or tags."}
    - {name: Strong consistency, when: "A limit must always hold, as with tickets or account balances."}
  real_systems: >-
    Cassandra uses the last-write-wins rule. Riak provides counter and set CRDTs. DynamoDB reads
    are eventually consistent by default.
  show: [counter, tally]
  at: all_seven
  next:
    - {say: Gossip Protocols, hint: See how an update spreads through a large cluster., lab: gossip}
    - {say: Majority Quorum, hint: Overlapping quorums prevent stale reads., lab: quorum}

beats:
  - title: Reply first, replicate later
    watch: The replicas are starting.
    show: [register]
    do:
      - set n1-n3 board-ms=0
      - link all all --delay 400ms --jitter 1ms
      - do n1 ask SET plain 1
    until:
      - {event: eventual.Changed node=n1, as: liked}
      - event: eventual.Confirmed node=n1
        as: acknowledged
        then: do n2 ask GET plain
      - {event: eventual.Told node=n2 now.absent=true, as: stale}
      - {event: eventual.Merged now.key=plain, count: 2, as: spread}
    within_ms: 20000
    tell:
      - {of: acknowledged, at: n1, pause: true, say: "Three [replicas] count a photo's likes. Coordinating every write is slow, so replica A acknowledges your like immediately."}
      - {of: stale, at: n2, say: "Until the update arrives, replica B still returns 0. This is a [stale read]."}
      - {of: spread, at: status, pause: true, say: "Once writes stop and all updates arrive, the replicas [converge]. This guarantee is called [eventual consistency]."}
    shot: {from: liked, to: spread, pace: 0.08}

  - title: Conflicting writes
    watch: The network is about to fail.
    show: [register, timestamps, tally]
    do: [link all all --cut, do n1 series INCR plain 3 60]
    until:
      - {event: operator line='link all all --cut', as: isolated}
      - event: eventual.Confirmed node=n1
        count: 3
        then: do n2 series INCR plain 2 60
      - event: eventual.Confirmed node=n2
        count: 2
        then: set n2 board-ms=60
      # Two lost messages pass the time, so that the last timestamp is visibly the latest.
      - event: send Board node=n2
        count: 2
        then: [set n2 board-ms=0, do n3 ask INCR plain]
      - {event: eventual.Confirmed node=n3, as: diverged}
      # An update that is still leaving its replica must not slip through when the links return.
      - event: drop from=3
        count: 2
        after: start
        then: [heal, link all all --delay 200ms --jitter 1ms, set n3 board-ms=200]
      - event: eventual.Merged now.key=plain added.node=3
        count: 2
        as: overwritten
        then: set n3 board-ms=0
    within_ms: 20000
    tell:
      - {of: isolated, at: links, say: "A [network partition] isolates the replicas. They keep accepting likes, which preserves [availability]."}
      - {of: diverged, at: n1, pause: true, say: "The photo now has 7 likes, but each replica has seen only some of them."}
      - {of: overwritten, at: tally, pause: true, say: "After reconnecting, the replicas keep the count with the latest timestamp, a rule called [last write wins]. Here, 5 likes are lost."}
    shot: {from: isolated, to: overwritten, pace: 0.09}

  - title: A better way to merge
    watch: We replay the same likes.
    show: [counter]
    do: [link all all --delay 5ms --jitter 1ms, do n1 ask INCR likes]
    until:
      - event: eventual.Merged now.key=likes
        count: 2
        then: [link all all --cut, do n1 series INCR likes 3 60]
      - {event: operator line='link all all --cut', as: isolated_again}
      - event: eventual.Confirmed node=n1
        count: 3
        then: do n2 series INCR likes 2 60
      - event: eventual.Confirmed node=n2
        count: 2
        then: do n3 ask INCR likes
      - {event: eventual.Confirmed node=n3, as: counted}
    within_ms: 20000
    tell:
      - {of: isolated_again, at: n1, say: "We replay the same likes with a [G-counter] (grow-only counter). Its value is the sum of three columns, one per replica."}
      - {of: counted, at: n2, pause: true, say: "Each replica increments only its own column. A merge keeps the larger number in each column."}
    shot: {from: isolated_again, to: counted, pace: 0.08}

  - title: No like is lost
    watch: The remaining replicas merge.
    show: [counter]
    do: set n2 board-ms=200
    until:
      - {event: send Board node=n2}
      - {event: receive Board node=n1, as: repeated}
      - event: send Board node=n2
        count: 2
        then: [set n2 board-ms=0, heal, link all all --delay 200ms --jitter 1ms, set n3 board-ms=200]
      - {event: send Board node=n3}
      - event: eventual.Merged node=n1 now.key=likes now.number=7
        then: [set n3 board-ms=0, set n1 board-ms=200]
      - event: eventual.Merged now.key=likes now.number=7
        count: 2
        as: all_seven
        then: set n1 board-ms=0
    within_ms: 20000
    tell:
      - {of: repeated, at: merge, pause: true, say: "When B sends the same columns again, A still shows 6 likes, because merging is [idempotent]."}
      - {of: all_seven, at: tally, pause: true, show: [tally], say: "After the remaining merges, **every replica counts all 7 likes.**"}
      - {at: status, pause: true, say: "Because its merges can safely be repeated or reordered, this counter is a [CRDT] (conflict-free replicated data type)."}
    shot: {from: repeated, to: all_seven, pace: 0.3}

  - title: The last ticket
    show: [tickets]
    do: [link all all --cut, do n3 ask GET tickets]
    until:
      - {event: eventual.Told node=n3}
    within_ms: 20000

exercises:
  - name: merge-two-counters
    after_beat: 3
    situation: Replica A shows 4 likes, and replica B shows 3.
    ask: How many likes does A show after merging B's columns?
    choices: ["4", "6", "7"]
    show: [counter]
    do: [heal n1, link all n1 --delay 200ms --jitter 1ms, set n2 board-ms=200]
    until:
      - {event: send Board node=n2, as: sent}
      - event: eventual.Merged node=n1 now.key=likes
        as: merged
        then: set n2 board-ms=0
    within_ms: 20000
    measure: field of=merged name=now.number
    when: ["= 4", "= 6", "= 7"]
    prove: [merged]
    found: Replica A shows 6 likes
    wrong:
      - The merge compares each column, not the totals.
      - ""
      - Adding the totals would count your first like twice.
    tell:
      - {of: merged, at: merge, pause: true, say: "Replica A takes the maximum of each column and adds up the results."}
    shot: {from: sent, to: merged, pace: 0.09}

  - name: count-the-ticket-sales
    after_beat: 5
    situation: A G-counter tracks ticket sales, and only one ticket is available. During a partition, one customer tries to buy it at replica A, and another tries at B.
    ask: How many sales are recorded once the replicas converge?
    choices: ["0, because both customers are refused", "1, because a merge takes the maximum", "2, because both sales are kept"]
    show: [tickets]
    do: [do n1 ask INCR tickets, do n2 ask INCR tickets]
    until:
      - event: eventual.Confirmed
        count: 2
        as: sold_twice
        then: set n3 board-ms=60
      # Lost messages pass the time, so that the replay can pause on the two sales while the links are still down.
      - event: send Board node=n3
        count: 3
      - event: drop
        count: 4
        after: start
        then: [heal, link all all --delay 200ms --jitter 1ms, set n1-n3 board-ms=200]
      - {event: eventual.Merged now.key=tickets now.number=2, count: 3, as: oversold}
    within_ms: 20000
    measure: field of=oversold name=now.number
    when: ["= 0", "= 1", "= 2"]
    prove: [sold_twice, oversold]
    found: The ticket is sold twice
    wrong:
      - These replicas never wait for each other, even during a partition.
      - Each sale is in a different column, so the merge keeps both.
      - ""
    tell:
      - {of: sold_twice, at: n1, pause: true, say: "Neither replica knows about the other's sale, so each one sells the ticket."}
      - {of: oversold, at: status, pause: true, say: "**Preventing this double sale requires [strong consistency].** Replicas must coordinate first, which costs time and availability."}
    shot: {from: sold_twice, to: oversold, pace: 0.3}

invariants:
  - {text: Replicas that have received the same updates hold the same state, checker: eventual, invariant: converged}
  - {text: A counter equals the sum of its acknowledged updates, checker: eventual, invariant: counted}
  - {text: A remove affects only the adds that it has observed, checker: eventual, invariant: removed}

flaws:
  - flaw: skewed-clocks
    title: Trusting the wall clock
    text: Timestamps come from the clock alone. Replica B overwrites a title from replica A, but A's clock is ahead, so the old title wins.
    do:
      - clock n1 --skew 10s
      - do n1 ask SET title Dawn
    refutes: eventual/replaced
    until:
      - event: eventual.Merged node=n2 now.key=title
        then: do n2 ask SET title Dusk
      - {event: eventual.Confirmed node=n2}
      - {event: eventual.Heard}
  - flaw: plain-counter
    title: Storing a counter as one number
    text: Each increment reads the number and overwrites it, so one of two concurrent increments is lost.
    do: [link all all --cut, do n1 ask INCR likes, do n2 ask INCR likes]
    refutes: eventual/counted
    until:
      - {event: eventual.Confirmed node=n1}
      - event: eventual.Confirmed node=n2
        after: start
        then: heal
      - {event: eventual.Merged now.key=likes, count: 2}

figure:
  name: eventual
  caption: The cost of finding the differences between two replicas, compared with sending the whole state.

controls:
  - {kind: cut, title: Isolate}
  - {kind: heal, title: Heal}
  - {kind: kill, title: "Kill −9"}
  - {kind: restart, title: Restart}
  - {kind: pause, title: Pause}
  - {kind: resume, title: Resume}
  - {kind: link, title: Delay, setting: delay, min: 0, max: 1000, step: 5, unit: ms}
  - {kind: setting, title: Anti-entropy interval, setting: board_ms, min: 50, max: 5000, step: 50, unit: ms}
  - {kind: setting, title: Send updates immediately, setting: changes, choices: ["true", "false"], group: alone}
  - {kind: setting, title: Anti-entropy method, setting: exchange, choices: [whole, tree], group: alone}
  - {kind: setting, title: Timestamp source, setting: clock, choices: [hybrid, lamport, wall]}
  - {kind: pace, title: Speed, min: 0.05, max: 2, step: 0.05, log_scale: true}
