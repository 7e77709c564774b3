title: Durability and transactions
items:
  - {walkthrough: wal, points: 1}
  - {task: wal/unknown-outcome, points: 2}
  - {task: wal/bad-recovery, points: 3}
  - {walkthrough: two-phase-commit, points: 1}
  - {task: two-phase-commit/block-everyone, points: 2}
  - {task: two-phase-commit/vote-timeout, points: 3}
  - {walkthrough: eventual-consistency, points: 1}
  - {task: eventual-consistency/older-write-wins, points: 2}
