title: "Replication: design problems"
items:
  - {task: quorum/design, points: 3}
