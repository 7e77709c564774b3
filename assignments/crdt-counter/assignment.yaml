title: CRDT counter
summary: Replicate a counter that stays available in a partition and converges afterward.
order: 40
explainer: eventual-consistency
workload: pn-counter
seeds: 30
scenarios:
  - name: increments
    milestone_percent: 60
    summary: Clients only increase the counter, while the network misbehaves.
    workload: g-counter
    nodes: 3
    duration: 8s
    recovery: 2s
    rate: 20
    latency: 10ms
    faults: [partition, loss, duplication, reorder]
    availability: total
    settings: timeout_ms=1000
  - name: decrements
    summary: Clients also decrease the counter.
    nodes: 3
    duration: 8s
    recovery: 2s
    rate: 20
    latency: 10ms
    faults: [partition, loss, duplication, reorder]
    availability: total
    settings: timeout_ms=1000
