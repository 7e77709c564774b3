title: "Durability and transactions: design problems"
items:
  - {task: wal/design, points: 3}
  - {task: eventual-consistency/design, points: 3}
