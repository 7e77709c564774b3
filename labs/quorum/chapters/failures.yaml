title: When replicas fail
promise: See how many crashes majority quorums tolerate, and what happens to a failed write.
seconds: 45

terms:
  - {name: fault tolerance, say: The ability of a system to keep working when some of its parts fail.}

ending:
  what: >-
    Majority quorums keep working as long as more than half of the replicas are running. A write that fails to reach a quorum is
    not rolled back, so an error means that the outcome is unknown.

beats:
  - title: One replica fails
    watch: Three replicas store version 1.
    show: [quorums, sizes, reader]
    do: [link all all --delay 20ms --jitter 1ms, set all w=2 r=2, do n6 ask SET x a W 3]
    until:
      - event: quorum.Confirmed node=n6
        then: kill n3
      - event: exit node=n3
        as: one_down
        then: set n6 timeout-ms=5000
      - event: setting node=n6
        then: do n6 ask SET x b
      - {event: quorum.Confirmed node=n6, as: tolerated}
    within_ms: 20000
    tell:
      - {of: one_down, at: last, pause: true, say: "Writes and reads wait for two of three replicas. Replica C crashes."}
      - {of: tolerated, at: write, pause: true, say: "The other two still form a quorum, so version 2 is acknowledged. This is [fault tolerance]."}
      - {at: sizes, pause: true, say: "With majorities, three replicas tolerate one failure, and five replicas tolerate two."}
    shot: {from: one_down, to: tolerated, pace: 0.02}

  - title: A write fails
    watch: Replica B crashes too.
    do: [set n6 timeout-ms=400, kill n2]
    until:
      - event: exit node=n2
        as: two_down
        then: do n6 ask SET x c
      - {event: quorum.Stored node=n1 writes=3}
      - event: quorum.Failed node=n6
        as: failed
        after: two_down
        then: set n6 timeout-ms=5000
      - {event: setting node=n6}
    within_ms: 20000
    tell:
      - {of: two_down, at: overlap, say: "Replica B crashes too, so only replica A can store version 3."}
      - {of: failed, at: writer, pause: true, say: "The write times out without a quorum, and the client receives an error."}
    shot: {from: two_down, to: failed, pace: 0.09}

exercises:
  - name: failed-write
    after_beat: 2
    situation: Replica B restarts with version 2, and a read reaches replicas A and B.
    ask: What does the read return?
    choices: ["Version 2, the last acknowledged write", "Version 3, the write that failed", "An error, because the replicas disagree"]
    do: restart n2
    until:
      - event: start node=n2
        then: do n7 ask GET x
      - {event: quorum.Asked node=n7, as: asked}
      - {event: quorum.Answered node=n7, as: answered}
    within_ms: 20000
    measure: field of=answered name=writes
    when: ["= 2", "= 3", "= 0"]
    prove: [answered]
    found: It returns version 3
    wrong:
      - The replicas do not know which writes were acknowledged.
      - ""
      - Replicas often disagree, and the reader simply keeps the higher version.
    tell:
      - {of: answered, at: reader, pause: true, say: "Replica A still has version 3, and the reader keeps the higher version."}
      - {at: writer, pause: true, say: "**A failed write is not rolled back**, so a later read may return it."}
    shot: {from: asked, to: answered, pace: 0.02}
