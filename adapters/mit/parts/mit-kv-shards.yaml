title: "MIT's shardkv lab: moving shards"
workload: mit-kv
scenarios:
  - name: moves
    summary: Three groups join and leave while replies are lost.
    seeds: 2
    nodes: 10
    duration: 8s
    recovery: 1s
    rate: 15
    concurrency: "6"
    key_count: 10
    latency: 3ms
    latency_distribution: exponential
    faults: [none]
    settings: [lab_part=replication, lab_shards=true, timeout_ms=30000, lost_replies=0.15, moves=0.1, strict=false]
  - name: partitions
    summary: Servers crash and the network splits while shards move.
    seeds: 2
    nodes: 10
    duration: 8s
    recovery: 1s
    rate: 15
    concurrency: "6"
    key_count: 10
    latency: 3ms
    latency_distribution: exponential
    faults: [kill, partition]
    fault_delay: 1500ms
    fault_interval: 1500ms
    settings: [lab_part=replication, lab_shards=true, timeout_ms=30000, lost_replies=0.1, moves=0.1, strict=false]
  - name: stalled-move
    summary: While a move waits for a group that is down, 100 Gets for the other shards must finish in 4 s.
    seeds: 1
    nodes: 7
    duration: 1s
    recovery: 1s
    concurrency: "1"
    faults: [none]
    settings: [lab_part=replication, lab_shards=true, timeout_ms=30000, lab_test=move_progress, rate=0, strict=false]
  - name: staged
    summary: Orrery stages the schedules that exploit a broken rule of Raft.
    workload: mit-raft
    seeds: 1
    nodes: 1
    recovery: 1ms
    settings: [lab_part=replication, lab_staging=with_crashes, rate=0]
