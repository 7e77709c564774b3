title: Distributed lock
summary: Use Lamport clocks to grant a lock to one client at a time, without a central server.
order: 60
explainer: lamport-clock
taught_by: chapter lock
workload: lock
seeds: 50
causal_checks: true
scenarios:
  - name: contention
    summary: All clients compete for the lock, and the nodes must share the work evenly.
    seeds: 20
    nodes: 5
    duration: 3s
    rate: 50
    latency: 20ms
    max_msgs_per_op: 13
    settings: [max_load_ratio=2, timeout_ms=10000]
  - name: slow-clients
    since: 1.5.0
    summary: Some clients hold the lock for seconds.
    seeds: 4
    nodes: 5
    duration: 12s
    rate: 10
    latency: 20ms
    faults: clock-origins
    settings: [timeout_ms=10000, long_holds=true]
  - name: long-hold
    since: 1.10.0
    summary: One client holds the lock for six minutes, while the others wait.
    seeds: 1
    nodes: 5
    duration: 370s
    rate: 10
    latency: 20ms
    settings: [timeout_ms=380000, first_hold_ms=370000, requests_until_ms=2000]
  - name: clock-skew
    since: 1.4.0
    milestone_percent: 60
    summary: The wall clocks disagree, but messages still arrive in order.
    seeds: 10
    nodes: 5
    duration: 5s
    rate: 20
    latency: 20ms
    faults: clock
    fault_interval: 1s
    settings: timeout_ms=10000
  - name: reordering
    summary: Messages are delayed and reordered, and the wall clocks disagree.
    nodes: 5
    duration: 10s
    rate: 10
    latency: 20ms
    latency_distribution: exponential
    faults: [reorder, clock]
    settings: timeout_ms=10000
