title: "MIT's Raft lab: persistence"
workload: mit-raft
scenarios:
  - name: crashes
    summary: New leaders are cut off, and servers crash right after they have sent a message.
    seeds: 6
    nodes: 3
    duration: 10s
    recovery: 1s
    rate: 10
    concurrency: 3n
    latency: 10ms
    latency_distribution: exponential
    faults: [aimed-partition, aimed-power]
    fault_delay: 1500ms
    settings: [lab_part=replication, strict=false]
  - name: staged
    summary: Orrery also stages crashes right after a vote and right after a commit.
    seeds: 1
    nodes: 1
    recovery: 1ms
    settings: [lab_part=replication, lab_staging=with_crashes, rate=0]
