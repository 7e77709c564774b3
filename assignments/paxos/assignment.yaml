title: Paxos register
summary: Choose one value for each key despite competing proposers and crashes.
order: 97
explainer: paxos
taught_by: step 2
workload: write-once
scenarios:
  - name: steady
    summary: Without faults, proposals rarely overlap, and all of them must succeed.
    seeds: 2
    duration: 2s
    recovery: 1s
    rate: 20
    latency: 10ms
    max_writes_per_key: 2
    availability: total
  - name: duels
    summary: Several nodes propose values for the same key at once.
    seeds: 3
    concurrency: 3n
    duration: 2s
    recovery: 1s
    rate: 100
    latency: 10ms
    latency_distribution: exponential
    key_count: 1
    max_writes_per_key: 6
    availability: 0.9
  - name: isolation
    since: 1.8.0
    summary: One of three nodes is cut off, and the other two must decide although their proposals compete.
    seeds: 3
    concurrency: 16n
    duration: 16s
    recovery: 5s
    rate: 35
    latency: 20ms
    latency_distribution: exponential
    key_count: 1
    max_writes_per_key: 4
    faults: rotation
    fault_interval: 16s
    settings: [liveness_ms=5000, repeats_proposals=true]
  - name: minority
    milestone_percent: 40
    summary: One of five nodes is cut off at a time, and the others must keep deciding.
    seeds: 2
    nodes: 5
    concurrency: 2n
    duration: 20s
    recovery: 5s
    rate: 5
    latency: 10ms
    latency_distribution: exponential
    key_count: 2
    max_writes_per_key: 3
    faults: rotation
    fault_interval: 6s
    availability: 0.5
  - name: lossy
    summary: The network loses, duplicates and reorders messages.
    seeds: 12
    concurrency: 8n
    duration: 8s
    recovery: 5s
    rate: 50
    latency: 50ms
    latency_distribution: exponential
    key_count: 2
    max_writes_per_key: 5
    faults: [loss, duplication]
    fault_interval: 4s
  - name: flapping
    milestone_percent: 70
    summary: The links between five nodes keep failing and recovering.
    seeds: 5
    nodes: 5
    concurrency: 6n
    duration: 5s
    recovery: 5s
    rate: 50
    latency: 20ms
    latency_distribution: exponential
    key_count: 1
    max_writes_per_key: 6
    faults: [flapping, duplication]
    fault_interval: 500ms
  - name: restarts
    milestone_percent: 90
    summary: Nodes lose power in the middle of a ballot, and are back a moment later.
    seeds: 10
    concurrency: 12n
    duration: 6s
    recovery: 5s
    rate: 40
    latency: 60ms
    latency_distribution: exponential
    key_count: 1
    max_writes_per_key: 4
    faults: [brief-power, flapping]
    fault_interval: 200ms
  - name: aimed
    summary: Disks are slow, and nodes lose power right after they have sent a message.
    seeds: 5
    concurrency: 8n
    duration: 10s
    recovery: 5s
    rate: 25
    latency: 10ms
    latency_distribution: exponential
    key_count: 3
    max_writes_per_key: 3
    faults: [aimed-partition, aimed-power, clock-origins]
    fault_interval: 5s
  - name: lockstep
    since: 1.9.0
    summary: Proposals compete while every message takes the same time, so the network breaks no tie.
    seeds: 3
    concurrency: 24n
    duration: 1s
    recovery: 1s
    rate: 120
    latency: 10ms
    key_count: 1
    max_writes_per_key: 4
    availability: 0.9
  - name: interrupted
    since: 1.9.0
    summary: Nodes lose power while a ballot's messages are held back, and a rival proposal follows.
    seeds: 4
    concurrency: 4n
    duration: 30s
    recovery: 5s
    rate: 1
    latency: 20ms
    latency_distribution: exponential
    key_count: 1
    max_writes_per_key: 2
    faults: interrupted-write
    fault_interval: 600ms
  - name: old-replies
    since: 1.9.0
    summary: A reply from an earlier ballot reaches a restarted proposer that is one vote short.
    seeds: 3
    concurrency: 4n
    duration: 20s
    recovery: 5s
    rate: 1
    latency: 20ms
    latency_distribution: exponential
    key_count: 1
    max_writes_per_key: 2
    faults: interrupted-write
    fault_interval: 1200ms
  # A ballot waits for three appends in a row.
  - name: long-stall
    since: 1.10.0
    summary: All disks stall for over three minutes while the clients wait, and then the power fails.
    seeds: 1
    duration: 202s
    recovery: 5s
    rate: 5
    latency: 10ms
    key_count: 1
    max_writes_per_key: 1
    faults: stall
    fault_delay: 1s
    fault_interval: 202s
    settings: [timeout_ms=200000, requests_until_ms=4000]
  - name: long-partition
    since: 1.10.0
    summary: A node is cut off for over a minute while its clients wait.
    seeds: 1
    concurrency: 3n
    duration: 72s
    recovery: 5s
    rate: 10
    latency: 10ms
    key_count: 1
    max_writes_per_key: 4
    faults: rotation
    fault_delay: 1s
    fault_interval: 72s
    settings: [timeout_ms=70000, requests_until_ms=4000]
