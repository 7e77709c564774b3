title: "Raft 2: Log replication"
summary: Build a linearizable key-value store on a replicated log.
order: 101
series: raft
explainer: raft
workload: raft-kv
seeds: 20
causal_checks: true
scenarios:
  - name: no-faults
    summary: The leader of three nodes must serve every request that it receives.
    seeds: 5
    nodes: 3
    duration: 6s
    recovery: 0s
    rate: 15
    latency: 5ms
  - name: failover
    summary: Partitions and pauses separate the leader from the other nodes.
    nodes: 3
    duration: 12s
    recovery: 4s
    rate: 15
    latency: 5ms
    faults: [partition, pause]
    fault_interval: 1500ms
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
  - name: majority
    since: 1.1.0
    milestone_percent: 50
    summary: Two of three nodes must keep serving requests during a long partition.
    seeds: 5
    nodes: 3
    duration: 14s
    recovery: 0s
    rate: 15
    latency: 5ms
    faults: partition
    fault_interval: 7s
  - name: unreliable
    milestone_percent: 70
    summary: The network is partitioned often, and it loses, duplicates and reorders messages.
    nodes: 5
    duration: 8s
    recovery: 4s
    rate: 20
    latency: 5ms
    faults: [partition, loss, duplication, reorder]
    fault_interval: 1s
  - name: aimed
    milestone_percent: 90
    summary: Each new leader is cut off, former leaders return, and old messages arrive again.
    seeds: 30
    nodes: 5
    duration: 12s
    recovery: 1s
    rate: 30
    concurrency: 8n
    latency: 10ms
    latency_distribution: exponential
    faults: aimed-partition
    fault_interval: 4s
    settings: [unique_values=true, liveness_ms=60000]
  - name: even
    summary: Four nodes face aimed partitions, and some messages arrive seconds late.
    seeds: 10
    nodes: 4
    duration: 12s
    recovery: 1s
    rate: 30
    concurrency: 8n
    latency: 10ms
    latency_distribution: exponential
    faults: [aimed-partition, late]
    settings: [unique_values=true, liveness_ms=60000]
  - name: clocks
    since: 1.5.0
    summary: New leaders are cut off, nodes pause, and wall clocks jump.
    seeds: 8
    nodes: 3
    duration: 12s
    recovery: 1s
    rate: 30
    concurrency: 8n
    latency: 10ms
    latency_distribution: exponential
    faults: [aimed-partition, pause, clock, clock-origins]
    fault_interval: 1s
    settings: [unique_values=true, liveness_ms=60000]
  - name: catch-up
    since: 1.9.0
    summary: A follower is about a hundred entries behind when the majority needs it.
    seeds: 3
    nodes: 3
    duration: 26s
    recovery: 0s
    rate: 36
    latency: 5ms
    faults: rotation
    fault_interval: 8s
    settings: liveness_ms=4000
