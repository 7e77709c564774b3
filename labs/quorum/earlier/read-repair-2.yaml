# The write of version 2 stays in progress throughout, and `hold` chooses the quorum of each read.
title: Repairing a replica
promise: See how a later read can return an older version, and how read repair prevents that.
seconds: 50
revision: 2

terms:
  - {name: read repair, say: Writing the newest version back to the outdated replicas that a read has found.}

ending:
  what: >-
    Overlapping quorums protect only acknowledged writes. While a write is in progress, one read can return it and a later
    read can miss it. Read repair closes this gap if the reader waits for the repair before it returns.

beats:
  - title: A write in progress
    watch: Three replicas store version 1.
    show: [reader, quorums, history]
    do: [link all all --delay 20ms --jitter 1ms, set all w=2 r=2 timeout-ms=600000, do n6 ask SET x a W 3]
    until:
      - event: quorum.Confirmed node=n6
        then: ["set n2,n3 store-ms=1800000000", hold n3 n7, do n6 ask SET x b]
      - {event: quorum.Writes node=n6, as: sent}
      - event: receive Done node=n6 from=1
        as: partial
        then: do n7 ask GET x
      - event: quorum.Answered node=n7 writes=2
        as: newer
        then: hold n3 n7 --off
    within_ms: 20000
    tell:
      - {of: partial, at: writer, pause: true, say: "Both quorums are two of three replicas. So far, only replica A has stored version 2."}
      - {of: newer, at: reader, pause: true, say: "A first read reaches replicas A and B, and returns version 2."}
    shot: {from: sent, to: newer, pace: 0.02}

  - title: Read repair
    watch: We turn on read repair.
    do: [set n2 store-ms=5, set n7 read-repair=true, hold n3 n7, do n7 ask GET x]
    until:
      - {event: quorum.Asked node=n7, as: again}
      - event: quorum.Answered node=n7 writes=2
        as: repaired
        then: [set n3 store-ms=5, hold n3 n7 --off, hold n1 n7, do n7 ask GET x]
      - event: quorum.Answered node=n7 writes=2
        as: forward
        then: hold n1 n7 --off
    within_ms: 20000
    tell:
      - {of: repaired, at: overlap, pause: true, say: "The third read writes version 2 back to replica B before it returns. This is [read repair]."}
      - {of: forward, at: reader, pause: true, say: "A majority now has version 2, so **no later read can return version 1.**"}
    shot: {from: again, to: forward, pace: 0.025}

exercises:
  - name: second-read
    after_beat: 1
    situation: After that read has finished, a second read reaches replicas B and C.
    ask: What does the second read return?
    choices: ["Version 1", "Version 2, because R + W > N", "Nothing until the write finishes"]
    do: [hold n1 n7, do n7 ask GET x]
    until:
      - {event: quorum.Asked node=n7, as: asked}
      - event: quorum.Answered node=n7
        as: older
        then: hold n1 n7 --off
    within_ms: 20000
    measure: field of=older name=writes
    when: ["= 1", "= 2", "= 0"]
    prove: [older]
    found: It returns version 1
    wrong:
      - ""
      - That rule covers only acknowledged writes, and version 2 is not acknowledged yet.
      - A replica replies with the version that it has, without waiting for writes.
    tell:
      - {of: older, at: read, pause: true, say: "Neither replica has version 2, so the value appears to go back in time."}
      - {at: reader, pause: true, say: "A single copy would never do that. Overlapping quorums alone do not provide [linearizability]."}
    shot: {from: asked, to: older, pace: 0.02}
