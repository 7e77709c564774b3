title: Replicated log
summary: Serve Kafka-style logs from several nodes, on top of a linearizable key-value store.
order: 80
explainer: kafka-partitioning
taught_by: step 2
workload: kafka
services: lin-kv
seeds: 50
causal_checks: true
scenarios:
  - name: restarts
    since: 1.5.0
    summary: Nodes crash repeatedly after the last request.
    seeds: 3
    nodes: 3
    duration: 10s
    recovery: 6s
    rate: 20
    latency: 5ms
    key_count: 2
    faults: [kill, clock-origins]
    fault_interval: 200ms
    fault_delay: 5s
    settings: [timeout_ms=2000, requests_until_ms=3000]
  - name: power
    since: 1.9.0
    summary: All nodes lose power at once.
    seeds: 2
    nodes: 3
    duration: 5s
    recovery: 6s
    rate: 20
    latency: 5ms
    key_count: 2
    faults: blackout
    fault_interval: 2s
    settings: timeout_ms=2000
  - name: isolation
    since: 1.9.0
    summary: Each node is cut off in turn, and the other two must keep serving requests.
    seeds: 2
    nodes: 3
    duration: 38s
    recovery: 6s
    rate: 6
    latency: 5ms
    key_count: 2
    faults: rotation
    fault_interval: 12s
    settings: [timeout_ms=2000, liveness_ms=5000]
  - name: steady
    milestone_percent: 50
    summary: Without faults, every request must succeed, and the nodes must send few messages.
    seeds: 20
    nodes: 3
    duration: 3s
    recovery: 2s
    rate: 40
    latency: 5ms
    key_count: 2
    availability: total
    max_msgs_per_op: 10
    settings: timeout_ms=2000
  - name: crashes
    summary: Nodes crash, the network is unreliable, and the store is sometimes slow.
    nodes: 3
    duration: 6s
    recovery: 3s
    rate: 40
    latency: 10ms
    latency_distribution: exponential
    key_count: 2
    faults: [kill, partition, duplication]
    fault_interval: 1s
    settings: timeout_ms=2000
  - name: pauses
    since: 1.5.0
    summary: Nodes pause for seconds in the middle of their work.
    seeds: 10
    nodes: 3
    duration: 14s
    recovery: 3s
    rate: 20
    latency: 20ms
    key_count: 2
    faults: [pause, clock-origins]
    fault_interval: 3s
    settings: timeout_ms=2000
  - name: long-pause
    since: 1.10.0
    summary: Two nodes pause for over a minute in the middle of their work, while the clients wait.
    nodes: 3
    duration: 72s
    recovery: 3s
    rate: 200
    latency: 20ms
    key_count: 1
    faults: long-pause
    fault_interval: 70s
    settings: [timeout_ms=75000, requests_until_ms=2500]
