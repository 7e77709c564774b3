title: "MIT's shardkv lab: snapshots"
workload: mit-kv
scenarios:
  - name: restarts
    summary: All servers restart from their snapshots while shards move.
    seeds: 3
    nodes: 10
    duration: 8s
    recovery: 1s
    rate: 15
    concurrency: "6"
    key_count: 10
    latency: 3ms
    latency_distribution: exponential
    faults: [blackout]
    fault_delay: 1500ms
    fault_interval: 2s
    settings: [lab_part=compaction, lab_shards=true, timeout_ms=30000, lost_replies=0.1, moves=0.1, strict=false]
  # The group that gives shards away restarts last in seeds 1 to 3, and the other group in seed 4.
  - name: finished-move
    summary: An idle group restarts from a snapshot that it took during a move, and must commit the rest of its log.
    seeds: 4
    nodes: 7
    duration: 9500ms
    recovery: 1s
    concurrency: "1"
    latency: 3ms
    faults: [group-blackout]
    fault_delay: 1s
    fault_interval: 2500ms
    settings: [lab_part=compaction, lab_shards=true, timeout_ms=30000, lab_test=idle_restart, rate=0, strict=false]
  # A group is stuck if it restarts from a snapshot that was taken during a move, and then waits
  # instead of committing the rest of its log. A Clerk's request would free it, and so might
  # another group that restarts at the same time and repeats its part of the move.
  - name: idle-groups
    summary: The groups restart in turn, and must finish their moves without any help from the Clerks.
    seeds: 3
    nodes: 7
    duration: 13s
    recovery: 1s
    rate: 2
    concurrency: "6"
    key_count: 10
    latency: 3ms
    latency_distribution: exponential
    faults: [group-blackout]
    fault_interval: 1500ms
    settings: [lab_part=compaction, lab_shards=true, timeout_ms=30000, moves=1, strict=false]
  - name: deletion
    summary: A group must delete the shards that it has given away.
    seeds: 1
    nodes: 7
    duration: 1s
    recovery: 1s
    concurrency: "1"
    faults: [none]
    settings: [lab_part=compaction, lab_shards=true, timeout_ms=30000, lab_test=shard_deletion, rate=0, strict=false]
