title: Warm-up for failure detection
items:
  - puzzle: heartbeat/detect
  - puzzle: heartbeat/false-positive
  - puzzle: heartbeat/same-verdict
  - puzzle: gossip/spread
  - puzzle: gossip/die-out
