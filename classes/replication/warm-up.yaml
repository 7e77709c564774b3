title: Warm-up for replication
items:
  - puzzle: quorum/acknowledge
  - puzzle: quorum/stale-read
  - puzzle: raft/elect
  - puzzle: raft/split-vote
  - puzzle: cap/refuse
