title: Two-phase commit
summary: Move money between accounts on different nodes without ever creating or losing any.
order: 90
explainer: two-phase-commit
taught_by: step 2
workload: bank
seeds: 20
causal_checks: true
scenarios:
  - name: no-faults
    summary: Concurrent transfers and reads must not interfere with each other.
    seeds: 10
    nodes: 4
    duration: 3s
    recovery: 4s
    rate: 30
    latency: 5ms
    latency_distribution: exponential
  - name: quiet
    since: 1.6.0
    summary: Few transactions overlap, so most transfers and reads must succeed.
    seeds: 3
    nodes: 4
    duration: 12s
    recovery: 4s
    rate: 5
    latency: 5ms
  - name: partitions
    summary: Nodes that can reach each other must keep transferring money during long partitions.
    nodes: 4
    duration: 10s
    recovery: 4s
    rate: 8
    latency: 5ms
    faults: partition
    fault_interval: 5s
  - name: isolation
    since: 1.8.0
    summary: Each node is cut off in turn, and the others must keep transferring money.
    seeds: 3
    nodes: 4
    duration: 82s
    recovery: 4s
    rate: 2
    latency: 5ms
    faults: rotation
    fault_interval: 20s
  - name: unreliable
    milestone_percent: 40
    summary: The network loses, duplicates and reorders messages.
    nodes: 4
    duration: 5s
    recovery: 4s
    rate: 15
    latency: 5ms
    faults: [loss, duplication, reorder]
    fault_interval: 1s
  - name: crashes
    milestone_percent: 65
    summary: Nodes lose power and restart.
    nodes: 4
    duration: 10s
    recovery: 4s
    rate: 15
    latency: 5ms
    faults: power
    fault_interval: 1s
  - name: stalls
    since: 1.5.0
    summary: Disks stall for seconds, and then the power fails.
    seeds: 8
    nodes: 4
    duration: 15s
    recovery: 10s
    rate: 8
    latency: 5ms
    faults: [stall, clock-origins]
    fault_interval: 5s
    settings: liveness_ms=9000
  # A commit waits for two syncs in a row, so this stall must outlast two timeouts.
  - name: long-stall
    since: 1.10.0
    summary: All disks stall for minutes while the clients wait, and then the power fails.
    seeds: 1
    nodes: 4
    duration: 142s
    recovery: 21s
    rate: 5
    latency: 5ms
    faults: stall
    fault_delay: 1s
    fault_interval: 142s
    settings: [timeout_ms=140000, liveness_ms=20000, requests_until_ms=4000]
  - name: late
    summary: Some messages and their duplicates arrive seconds late.
    seeds: 15
    nodes: 4
    duration: 6s
    recovery: 4s
    rate: 15
    latency: 5ms
    faults: late
  - name: aimed
    milestone_percent: 85
    summary: Nodes lose power right after they have sent a message, and some messages are late.
    seeds: 25
    nodes: 4
    duration: 10s
    recovery: 4s
    rate: 15
    latency: 5ms
    faults: [aimed-power, late]
    fault_interval: 1500ms
  - name: in-doubt
    summary: A participant is cut off for several seconds right after it votes yes.
    seeds: 10
    nodes: 4
    duration: 15s
    recovery: 4s
    rate: 8
    latency: 5ms
    faults: aimed-partition
    fault_interval: 5s
  - name: long-doubt
    since: 1.5.0
    summary: A participant stays in doubt long after the last request.
    seeds: 4
    nodes: 4
    duration: 48s
    recovery: 21s
    rate: 15
    latency: 5ms
    faults: [aimed-partition, clock-origins]
    fault_interval: 40s
    settings: [liveness_ms=20000, requests_until_ms=6000]
