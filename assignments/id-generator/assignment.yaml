title: Unique IDs
summary: Generate IDs that stay unique across nodes, restarts and clock jumps.
order: 10
explainer: lamport-clock
taught_by: step 2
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
  - name: reboots
    since: 1.5.0
    summary: A busy node reboots often, and its monotonic clock may start over.
    seeds: 8
    nodes: 1
    duration: 8s
    rate: 200
    concurrency: 40
    faults: [blackout, clock-origins]
    fault_interval: 700ms
    settings: timeout_ms=500
  - name: identical-starts
    since: 1.10.0
    summary: A node keeps rebooting with the same clock readings and the same process ID.
    seeds: 1
    nodes: 1
    duration: 3s
    rate: 200
    concurrency: 40
    faults: blackout
    fault_interval: 200ms
    settings: [timeout_ms=500, identical_starts=true]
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
  - name: stalls
    since: 1.5.0
    summary: Disks stall for seconds, and then the power fails.
    seeds: 8
    nodes: 3
    duration: 22s
    rate: 15
    faults: [stall, clock-origins]
    fault_interval: 8s
    settings: timeout_ms=500
  # The clients are so many that some are still idle after the stall.
  - name: long-stall
    since: 1.10.0
    summary: The disk stalls for six minutes, and then the power fails.
    seeds: 2
    nodes: 1
    duration: 384s
    rate: 2
    concurrency: 800
    faults: stall
    fault_delay: 10s
    fault_interval: 370s
    settings: timeout_ms=370000
  - name: many-ids
    since: 1.5.0
    summary: A node generates thousands of IDs before it loses power.
    seeds: 1
    nodes: 1
    duration: 7s
    rate: 2000
    concurrency: 40
    faults: blackout
    fault_interval: 6s
    settings: timeout_ms=500
