title: "Raft 3: Persistence"
summary: Keep votes and committed entries through crashes and power failures.
order: 102
series: raft
explainer: raft
taught_by: step 2
workload: raft-kv
seeds: 20
causal_checks: true
scenarios:
  - name: restarts
    milestone_percent: 50
    summary: Nodes crash or lose power, sometimes all at once, and then restart.
    nodes: 3
    duration: 10s
    recovery: 4s
    rate: 20
    latency: 5ms
    faults: [kill, power]
    fault_interval: 1s
  - name: isolation
    since: 1.8.0
    summary: One of three nodes is cut off, and the other two must keep serving requests.
    seeds: 8
    nodes: 3
    duration: 7s
    recovery: 0s
    rate: 15
    latency: 5ms
    faults: rotation
    fault_interval: 7s
  - name: stalls
    since: 1.5.0
    summary: Disks stall for seconds, and then the power fails.
    seeds: 6
    nodes: 3
    duration: 14s
    recovery: 1s
    rate: 15
    latency: 5ms
    faults: [stall, clock-origins]
    fault_interval: 4s
    settings: liveness_ms=60000
  - name: long-stall
    since: 1.10.0
    summary: All disks stall for over a minute while the clients wait, and then the power fails.
    seeds: 1
    nodes: 3
    duration: 73s
    recovery: 1s
    rate: 10
    latency: 5ms
    faults: stall
    fault_delay: 2s
    fault_interval: 73s
    settings: [timeout_ms=70000, liveness_ms=600000, requests_until_ms=5000]
  - name: everything
    milestone_percent: 80
    summary: Five nodes suffer the faults of all three stages at once.
    nodes: 5
    duration: 10s
    recovery: 4s
    rate: 20
    latency: 5ms
    faults: [partition, kill, power, pause, loss, duplication, reorder]
    fault_interval: 1s
  - name: aimed
    summary: New leaders are cut off, and nodes lose power right after they have sent a message.
    seeds: 40
    nodes: 3
    duration: 12s
    recovery: 1s
    rate: 30
    concurrency: 8n
    latency: 10ms
    latency_distribution: exponential
    faults: [aimed-partition, aimed-power]
    settings: [unique_values=true, liveness_ms=60000]
  - name: reelection
    since: 1.9.0
    summary: A leader is deposed and elected again while a follower waits for its disk.
    seeds: 5
    nodes: 5
    duration: 9s
    recovery: 1s
    rate: 30
    concurrency: 8n
    latency: 5ms
    faults: aimed-reelection
    fault_interval: 7s
    settings: [unique_values=true, liveness_ms=60000]
