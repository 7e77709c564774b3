title: Unique IDs
summary: Generate IDs that stay unique across nodes, restarts and clock jumps.
order: 10
explainer: lamport-clock
workload: unique-ids
seeds: 50
scenarios:
  - name: partitions
    summary: Every node must keep answering while the network is partitioned.
    nodes: 3
    duration: 5s
    rate: 30
    faults: partition
    fault_interval: 1s
    availability: total
    settings: timeout_ms=500
  - name: restarts
    milestone_percent: 70
    summary: Nodes crash and restart, and their wall clocks jump by up to 10 seconds.
    nodes: 3
    duration: 10s
    rate: 60
    faults: [kill, power, clock]
    fault_interval: 1s
    settings: timeout_ms=500
  - name: aimed
    summary: The power fails right after a reply, and sometimes again during the recovery.
    seeds: 20
    nodes: 3
    duration: 6s
    rate: 60
    faults: [aimed-power, clock]
    fault_interval: 1s
    settings: timeout_ms=500
