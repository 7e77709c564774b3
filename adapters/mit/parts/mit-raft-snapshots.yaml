title: "MIT's Raft lab: snapshots"
workload: mit-raft
scenarios:
  - name: lagging
    summary: Each server is cut off in turn, so it needs a snapshot, and some messages arrive late.
    seeds: 3
    nodes: 3
    duration: 10s
    recovery: 1s
    rate: 20
    concurrency: 3n
    latency: 5ms
    latency_distribution: exponential
    faults: [rotation, late]
    fault_delay: 1500ms
    fault_interval: 1500ms
    settings: [lab_part=compaction, strict=false]
  - name: restarts
    summary: Servers crash, and then restart from their snapshots.
    seeds: 4
    nodes: 3
    duration: 10s
    recovery: 1s
    rate: 20
    concurrency: 3n
    latency: 5ms
    latency_distribution: exponential
    faults: [kill, partition]
    fault_delay: 1500ms
    fault_interval: 1s
    settings: [lab_part=compaction, strict=false]
  - name: snapshot-races
    summary: The network is faster than a delayed goroutine.
    seeds: 3
    nodes: 3
    duration: 8s
    recovery: 1s
    rate: 20
    concurrency: 3n
    faults: [rotation]
    fault_delay: 1500ms
    fault_interval: 1500ms
    settings: [lab_part=compaction, strict=false]
  - name: staged
    summary: Orrery stages the schedules that exploit a broken rule of Raft.
    seeds: 1
    nodes: 1
    recovery: 1ms
    settings: [lab_part=replication, lab_staging=with_crashes, rate=0]
