title: "MIT's Raft lab: the log"
workload: mit-raft
scenarios:
  - name: agreement
    summary: After partitions and lost messages, all servers must agree on a command within ten seconds.
    seeds: 2
    nodes: 3
    duration: 7s
    recovery: 1s
    rate: 8
    concurrency: 3n
    latency: 3ms
    latency_distribution: exponential
    faults: [partition, light-loss]
    fault_delay: 1500ms
    fault_interval: 2s
    settings: [lab_part=replication, strict=false]
  - name: reordering
    summary: Each new leader is cut off, and some messages arrive seconds late.
    seeds: 6
    nodes: 3
    duration: 10s
    recovery: 1s
    rate: 10
    concurrency: 3n
    latency: 10ms
    latency_distribution: exponential
    faults: [aimed-partition, late]
    fault_delay: 1500ms
    settings: [lab_part=replication, strict=false]
  - name: five-servers
    summary: Five servers face the same faults.
    seeds: 3
    nodes: 5
    duration: 10s
    recovery: 1s
    rate: 10
    concurrency: 3n
    latency: 10ms
    latency_distribution: exponential
    faults: [aimed-partition, late]
    fault_delay: 1500ms
    settings: [lab_part=replication, strict=false]
  - name: races
    summary: The network is faster than a delayed goroutine.
    seeds: 4
    nodes: 3
    duration: 10s
    recovery: 1s
    rate: 8
    concurrency: 3n
    faults: [aimed-partition]
    fault_delay: 1500ms
    settings: [lab_part=replication, strict=false]
  - name: staged
    summary: Orrery stages a rival candidate, a late request and figure 8.
    seeds: 1
    nodes: 1
    recovery: 1ms
    settings: [lab_part=replication, lab_staging=without_crashes, rate=0]
