title: Write-ahead log
summary: Build a key-value store on one node that loses nothing when the power fails.
order: 50
explainer: wal
workload: durable-kv
seeds: 30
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
