title: "MIT's Raft lab: leader election"
workload: mit-raft
scenarios:
  - name: failover
    summary: Each server is cut off in turn, and the others must have a leader within five seconds.
    seeds: 1
    nodes: 3
    duration: 20s
    recovery: 1s
    rate: 2
    concurrency: 3n
    latency: 3ms
    latency_distribution: exponential
    faults: [rotation]
    fault_delay: 1500ms
    fault_interval: 5500ms
    settings: [lab_part=elections, strict=false]
  - name: contested
    summary: Each new leader is cut off, and some messages arrive seconds late.
    seeds: 4
    nodes: 5
    duration: 10s
    recovery: 1s
    rate: 2
    concurrency: 3n
    latency: 25ms
    latency_distribution: exponential
    faults: [aimed-partition, late]
    fault_delay: 1500ms
    settings: [lab_part=elections, strict=false]
  - name: staged
    summary: A rival candidate asks for a vote that a server has already cast.
    seeds: 1
    nodes: 1
    recovery: 1ms
    settings: [lab_part=elections, lab_staging=without_crashes, rate=0]
