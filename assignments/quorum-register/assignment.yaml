title: Quorum register
summary: Keep a linearizable register available on any majority of the nodes.
order: 70
explainer: quorum
taught_by: chapter read-repair
workload: register
seeds: 40
causal_checks: true
scenarios:
  - name: steady
    summary: Without faults, an operation may take two round trips.
    seeds: 5
    nodes: 5
    duration: 2s
    rate: 15
    latency: 50ms
    max_msgs_per_op: 21
    settings: max_median_reply_ms=290
  - name: clocks
    since: 1.5.0
    summary: The clocks of the nodes start at unrelated values.
    seeds: 4
    nodes: 3
    duration: 3s
    rate: 40
    latency: 10ms
    latency_distribution: exponential
    faults: clock-origins
  - name: slow-network
    since: 1.5.0
    summary: After a while, every message takes much longer.
    seeds: 12
    nodes: 5
    duration: 15s
    rate: 20
    latency: 10ms
    latency_distribution: exponential
    faults: delay
    fault_interval: 15s
  - name: partitions
    milestone_percent: 40
    summary: The network is partitioned, and it delays and duplicates messages.
    nodes: 5
    duration: 5s
    rate: 60
    latency: 25ms
    latency_distribution: exponential
    faults: [partition, duplication]
    fault_interval: 600ms
  - name: power
    milestone_percent: 65
    summary: Nodes lose power and restart.
    seeds: 30
    nodes: 3
    duration: 5s
    rate: 70
    latency: 10ms
    latency_distribution: exponential
    faults: power
    fault_interval: 1s
  - name: stalls
    since: 1.5.0
    summary: Disks stall for seconds, and then the power fails.
    seeds: 8
    nodes: 3
    duration: 15s
    rate: 20
    latency: 10ms
    latency_distribution: exponential
    faults: [stall, clock-origins]
    fault_interval: 4s
  - name: long-stall
    since: 1.10.0
    summary: All disks stall for over a minute while the clients wait, and then the power fails.
    seeds: 1
    nodes: 3
    duration: 72s
    recovery: 1s
    rate: 10
    latency: 10ms
    faults: stall
    fault_delay: 1s
    fault_interval: 72s
    settings: [timeout_ms=70000, requests_until_ms=4000]
  - name: long-partition
    since: 1.10.0
    summary: A node is cut off for over a minute while its client waits.
    seeds: 1
    nodes: 3
    duration: 72s
    recovery: 1s
    rate: 10
    latency: 10ms
    faults: rotation
    fault_delay: 1s
    fault_interval: 72s
    settings: [timeout_ms=70000, requests_until_ms=4000]
  - name: late
    summary: Four nodes are partitioned, and some messages arrive seconds late.
    seeds: 20
    nodes: 4
    duration: 6s
    rate: 60
    latency: 10ms
    latency_distribution: exponential
    faults: [partition, late]
    fault_interval: 1s
  - name: aimed
    milestone_percent: 90
    summary: Nodes lose power right after they have sent a message.
    seeds: 40
    nodes: 3
    duration: 10s
    rate: 70
    latency: 10ms
    latency_distribution: exponential
    faults: aimed-power
    fault_interval: 1s
  - name: old-replies
    summary: A restarted node receives copies of messages from before its restart.
    seeds: 8
    nodes: 3
    duration: 15s
    rate: 70
    latency: 10ms
    latency_distribution: exponential
    faults: [aimed-partition, aimed-power]
    fault_interval: 8s
  - name: many-clients
    since: 1.6.0
    summary: Each node serves three clients at once.
    seeds: 4
    nodes: 3
    concurrency: 3n
    duration: 2s
    rate: 150
    latency: 10ms
    latency_distribution: exponential
  - name: interrupted
    since: 1.9.0
    summary: Nodes lose power while a write's messages are held back, and a rival write follows.
    seeds: 4
    nodes: 3
    concurrency: 5n
    duration: 20s
    rate: 25
    latency: 20ms
    latency_distribution: exponential
    faults: interrupted-write
    fault_interval: 1s
