title: Failure detection
items:
  - {walkthrough: heartbeat, points: 1}
  - {task: heartbeat/mutual-suspicion, points: 2}
  - {task: heartbeat/fast-and-accurate, points: 3}
  - {task: heartbeat/false-suspicions, points: 3}
  - {walkthrough: gossip, points: 1}
  - {task: gossip/back-from-the-dead, points: 2}
  - {walkthrough: circuit-breaker, points: 1}
  - {task: circuit-breaker/noise-or-outage, points: 3}
