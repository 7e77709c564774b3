title: If voters ignore the logs
promise: Remove the election restriction, and watch an acknowledged write disappear.
revision: 3
seconds: 30

groups:
  - name: nodes
    protocol: raft
    count: 5
    roles: [{name: server A}, {name: server B}, {name: server C}, {name: server D}, {name: server E}]
    settings: [heartbeat_ms=200, election_ms_min=500000, election_ms_max=600000, check_quorum=false, pre_vote=false]
    flaws: [no-election-restriction]

invariants:
  - {text: Each term has at most one leader, checker: raft, invariant: election-safety}
breaks: [raft/leader-completeness, raft/state-machine-safety]

ending:
  what: >-
    Storing a write on a majority is not enough, because followers copy their leader's log. Voters must also refuse any
    candidate that lacks the write.

beats:
  - title: A committed write
    show: [client]
    do: do n2 campaign
    until:
      - event: raft.Committed index>=1
        count: 5
        then: [link all all --delay 100ms --jitter 0, "partition n2 n4,n5", do n2 ask SET x 9]
      - {event: append log=log node=2, as: wrote}
      - {event: history.Complete node=2, as: acknowledged}
      - {event: raft.Committed index>=2, count: 3, after: wrote}
    within_ms: 20000
    tell:
      - {of: acknowledged, at: client, pause: true, say: "B cannot reach D or E, but three servers store x=9, so the write is acknowledged."}
    shot: {from: wrote, pace: 0.09}

  - title: The wrong server wins
    show: [votes]
    # Holding E's entries keeps the logs unchanged until the next step.
    do: [kill n2, hold n5 --only AppendEntries]
    until:
      - {event: exit node=2, then: do n5 campaign}
      - {event: raft.Ballot node=5 candidate=5, as: candidacy}
      - {event: raft.Elected node=5, as: won}
    within_ms: 20000
    tell:
      - {of: candidacy, pause: true, say: "We kill B and have E request votes."}
      - {of: won, at: count, pause: true, say: "An injected bug keeps the voters from comparing logs, so E wins without x=9."}
    shot: {pace: 0.09}

  - title: The write is lost
    show: [overwritten]
    do: hold n5 --off
    until:
      - {event: truncate log=log suffix=true, count: 2, as: overwritten}
    within_ms: 20000
    tell:
      - {of: overwritten, pause: true, say: "A and C make their logs match the new leader's. **The acknowledged write is lost.**"}
    shot: {pace: 0.09}
