title: Replication
items:
  - {walkthrough: quorum, points: 1}
  - {task: quorum/quorum-sizes, points: 3}
  - {task: quorum/stale-reads, points: 3}
  - {walkthrough: raft, points: 1}
  - {task: raft/split-vote, points: 2}
  - {task: raft/election-timeouts, points: 3}
  - {walkthrough: cap, points: 1}
  - {task: cap/errors-without-a-partition, points: 2}
