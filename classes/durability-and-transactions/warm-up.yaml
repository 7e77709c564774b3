title: Warm-up for durability and transactions
items:
  - puzzle: wal/redo
  - puzzle: wal/lose
  - puzzle: two-phase-commit/in-doubt
  - puzzle: two-phase-commit/blocked
  - puzzle: eventual-consistency/wrong-total
