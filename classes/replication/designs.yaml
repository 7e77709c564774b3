title: "Replication: design problems"
items:
  - {task: quorum/design, points: 3}
  - {task: cap/design, points: 3}
