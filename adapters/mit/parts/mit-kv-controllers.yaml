title: "MIT's shardkv lab: controllers that crash and compete"
workload: mit-kv
scenarios:
  - name: recovery
    summary: Each controller is cut off during its change, and a new one must finish that change.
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
    settings: [lab_part=compaction, lab_shards=true, timeout_ms=30000, lost_replies=0.1, moves=0.15, lab_controllers=crashing, strict=false]
  - name: competition
    summary: Controllers that were cut off return, several controllers make changes at once, and a group that has left shuts down.
    seeds: 3
    nodes: 10
    duration: 8s
    recovery: 1s
    rate: 15
    concurrency: "6"
    key_count: 10
    latency: 3ms
    latency_distribution: exponential
    faults: [none]
    settings: [lab_part=compaction, lab_shards=true, timeout_ms=30000, lost_replies=0.1, moves=0.15, lab_controllers=competing, strict=false]
