title: Write-ahead log
summary: Build a key-value store on one node that loses nothing when the power fails.
order: 50
explainer: wal
taught_by: step 2
workload: durable-kv
seeds: 30
causal_checks: true
scenarios:
  - name: crashes
    summary: The process is killed and restarted.
    nodes: 1
    duration: 8s
    recovery: 1s
    rate: 50
    concurrency: 4
    key_count: 4
    faults: kill
    fault_interval: 1500ms
    availability: total
    settings: max_appends_per_write=1.25
  - name: stalls
    since: 1.5.0
    summary: The disk stalls for seconds, and then the power fails.
    seeds: 5
    nodes: 1
    duration: 22s
    recovery: 9s
    rate: 20
    concurrency: 4
    key_count: 4
    faults: [stall, clock-origins]
    fault_interval: 8s
  - name: long-stall
    since: 1.10.0
    summary: The disk stalls for six minutes while the clients wait, and then the power fails.
    seeds: 2
    nodes: 1
    duration: 390s
    recovery: 1s
    rate: 1
    concurrency: 4
    key_count: 2
    faults: stall
    fault_delay: 20s
    fault_interval: 370s
    settings: timeout_ms=370000
  - name: power
    milestone_percent: 70
    summary: The disk becomes slow, and then the power fails.
    nodes: 1
    duration: 15s
    recovery: 1s
    rate: 50
    concurrency: 4
    key_count: 4
    faults: power
    fault_interval: 1500ms
  - name: aimed
    summary: The power fails right after a reply, and loading the disk takes time.
    nodes: 1
    duration: 12s
    recovery: 1s
    rate: 30
    concurrency: 4
    key_count: 4
    faults: aimed-power
    fault_interval: 1500ms
  - name: long-log
    since: 1.5.0
    summary: The power fails after many writes to many keys.
    seeds: 2
    nodes: 1
    duration: 9s
    recovery: 1s
    rate: 200
    concurrency: 4
    key_count: 100
    faults: blackout
    fault_interval: 8s
    settings: requests_until_ms=7500
