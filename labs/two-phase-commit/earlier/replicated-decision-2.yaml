title: Replicating the decision
promise: See how the participants can finish without the coordinator when several nodes store the decision.
seconds: 48
revision: 2

# Each cluster has only two participants, so that both fit side by side on a phone.
groups:
  - name: left
    protocol: twopc
    count: 3
    roles: [{name: the left coordinator, label: L}, {name: the first left participant, label: L1}, {name: the second left participant, label: L2}]
    settings: ["accounts=Amy:100 Max:100", vote_timeout_ms=600000, repeat_ms=600000, question_ms=700, idle_ms=0]
    peers: [left, left-client]
  - name: right
    protocol: twopc
    count: 3
    roles: [{name: the right coordinator, label: R}, {name: the first right participant, label: R1}, {name: the second right participant, label: R2}]
    settings: ["accounts=Amy:100 Max:100", vote_timeout_ms=600000, repeat_ms=600000, question_ms=700, idle_ms=0, keeper=raft]
    peers: [right, right-client]
  - {name: left-client, protocol: teller, count: 1, settings: [every_ms=0, think_ms=0, patience_ms=600000], peers: [left, left-client]}
  - {name: right-client, protocol: teller, count: 1, settings: [every_ms=0, think_ms=0, patience_ms=600000], peers: [right, right-client]}

controls:
  - {kind: do, title: Pay on the left, setting: pay Amy Max=30, group: left-client}
  - {kind: do, title: Pay on the right, setting: pay Amy Max=30, group: right-client}
  - {kind: kill, title: Crash}
  - {kind: restart, title: Restart}

terms:
  - {name: consensus, say: "A way for several nodes to agree on one value, even if a minority of them crash. Raft and Paxos are consensus algorithms."}
  - {name: fault-tolerant atomic commit, say: "A commit protocol that stores its decision by consensus, so that it can finish as long as a majority of the nodes are running."}

ending:
  what: >-
    Two-phase commit blocks because only one node knows the decision. Storing the decision by consensus removes that
    single point of failure, at the cost of extra messages. Every participant must still vote yes.
  show: [decision-logs, lock-time]

beats:
  - title: Two places for the decision
    show: [decision-logs]
    do:
      - link all all --delay 30ms
      - break n1 --at 'twopc.Decided outcome=COMMITTED' --then kill
      - break n4 --at 'twopc.Decided outcome=COMMITTED' --then kill
      - do n7 pay Amy Max=30
      - do n8 pay Amy Max=30
    until:
      - {event: twopc.Voted vote=YES, count: 4, as: voted}
      - {event: exit, count: 2, as: crashed}
      - {event: twopc.Finished group=right outcome=COMMITTED, count: 2, after: voted, as: finished}
      - {event: send Question group=left, count: 6, as: still_blocked}
    within_ms: 30000
    tell:
      - {of: voted, pause: true, at: left-record, say: "Amy pays Max $30 on two clusters. The left coordinator will log the decision on its own disk."}
      - {at: right-record, pause: true, say: "The right coordinator will replicate the decision to a majority of its three nodes with Raft, a [consensus] algorithm."}
      - {of: crashed, pause: true, at: left-status, say: "Both coordinators record COMMIT and then crash before they announce it."}
    shot: {from: voted, to: crashed, pace: 0.08}

  - title: Only one cluster blocks
    show: [decision-logs, lock-time]
    tell:
      - {of: finished, pause: true, at: last-record, say: "On the right, the two surviving nodes form a majority, so they read the decision from Raft and commit."}
      - {of: still_blocked, pause: true, at: left-status, say: "On the left, the participants stay in doubt for as long as the coordinator is down."}
      - {at: right-record, pause: true, say: "Combining two-phase commit with consensus gives [fault-tolerant atomic commit]. The price is at least one extra round trip."}
    shot: {from: crashed, to: still_blocked, pace: 0.6}
