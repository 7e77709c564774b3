title: "MIT's kvraft lab: snapshots"
workload: mit-kv
scenarios:
  - name: blackouts
    summary: All servers restart from their snapshots while the Clerks repeat their requests.
    seeds: 3
    nodes: 4
    duration: 10s
    recovery: 1s
    rate: 25
    concurrency: "6"
    key_count: 3
    latency: 5ms
    latency_distribution: exponential
    faults: [blackout]
    fault_delay: 1500ms
    fault_interval: 1500ms
    settings: [lab_part=compaction, lost_replies=0.15, strict=false]
  - name: lagging
    summary: Each server is cut off in turn, so it needs a snapshot.
    seeds: 4
    nodes: 4
    duration: 10s
    recovery: 1s
    rate: 25
    concurrency: "6"
    key_count: 3
    latency: 5ms
    latency_distribution: exponential
    faults: [rotation]
    fault_delay: 1500ms
    fault_interval: 1500ms
    settings: [lab_part=compaction, lost_replies=0.1, strict=false]
  - name: mixed
    summary: Servers crash, and new leaders are cut off.
    seeds: 4
    nodes: 4
    duration: 10s
    recovery: 1s
    rate: 25
    concurrency: "6"
    key_count: 3
    latency: 5ms
    latency_distribution: exponential
    faults: [kill, aimed-partition]
    fault_delay: 1500ms
    fault_interval: 1500ms
    settings: [lab_part=compaction, lost_replies=0.1, strict=false]
  - name: snapshot-size
    summary: After 400 calls for one key, a snapshot may have at most 500 bytes.
    seeds: 1
    nodes: 4
    duration: 1s
    recovery: 1s
    concurrency: "1"
    faults: [none]
    settings: [lab_part=compaction, lab_test=snapshot_size, rate=0, strict=false]
  - name: speed
    summary: One Clerk's writes must take at most 33 ms on average.
    seeds: 1
    nodes: 4
    duration: 1s
    recovery: 1s
    concurrency: "1"
    faults: [none]
    settings: [lab_part=compaction, lab_test=speed, rate=0, strict=false]
