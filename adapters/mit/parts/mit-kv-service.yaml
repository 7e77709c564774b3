title: "MIT's kvraft lab: the service"
workload: mit-kv
scenarios:
  - name: lost-replies
    summary: Some replies are lost, so the Clerks must repeat their requests.
    seeds: 1
    nodes: 4
    duration: 5s
    recovery: 1s
    rate: 15
    concurrency: "6"
    key_count: 3
    latency: 3ms
    latency_distribution: exponential
    faults: [none]
    settings: [lab_part=replication, lost_replies=0.2, strict=false]
  - name: partitions
    summary: Each server is cut off from the others in turn, but the Clerks still reach it.
    seeds: 3
    nodes: 4
    duration: 10s
    recovery: 1s
    rate: 15
    concurrency: "20" # A stale read needs an idle Clerk that remembers the old leader.
    key_count: 3
    latency: 5ms
    latency_distribution: exponential
    faults: [rotation]
    fault_delay: 1500ms
    fault_interval: 2500ms
    settings: [lab_part=replication, lost_replies=0.05, strict=false]
  - name: new-leaders
    summary: Each new leader is cut off, so other commands replace the ones that it has started.
    seeds: 4
    nodes: 4
    duration: 10s
    recovery: 1s
    rate: 15
    concurrency: "6"
    key_count: 3
    latency: 10ms
    latency_distribution: exponential
    faults: [aimed-partition]
    fault_delay: 1500ms
    fault_interval: 2s
    settings: [lab_part=replication, lost_replies=0.05, strict=false]
  - name: idle-restart
    summary: All servers restart after the last write, and Gets reach each new leader from its first moment on.
    seeds: 1
    nodes: 4
    duration: 8s
    recovery: 1s
    rate: 20
    concurrency: "16"
    key_count: 3
    latency: 15ms
    latency_distribution: exponential
    faults: [blackout]
    fault_delay: 1500ms
    fault_interval: 1500ms
    settings: [lab_part=replication, writes_until_ms=2000, strict=false]
  - name: crashes
    summary: Five servers crash and restart, and the network splits.
    seeds: 2
    nodes: 6
    duration: 10s
    recovery: 1s
    rate: 15
    concurrency: "6"
    key_count: 3
    latency: 5ms
    latency_distribution: exponential
    faults: [kill, partition]
    fault_delay: 1500ms
    fault_interval: 1s
    settings: [lab_part=replication, lost_replies=0.1, strict=false]
  - name: speed
    summary: One Clerk's writes must take at most 33 ms on average.
    seeds: 1
    nodes: 4
    duration: 1s
    recovery: 1s
    concurrency: "1"
    faults: [none]
    settings: [lab_part=replication, lab_test=speed, rate=0, strict=false]
  - name: staged
    summary: Orrery stages the schedules that exploit a broken rule of Raft.
    workload: mit-raft
    seeds: 1
    nodes: 1
    recovery: 1ms
    settings: [lab_part=replication, lab_staging=with_crashes, rate=0]
