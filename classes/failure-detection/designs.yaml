title: "Failure detection: design problems"
items:
  - {task: heartbeat/design, points: 3}
