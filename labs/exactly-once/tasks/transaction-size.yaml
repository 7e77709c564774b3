title: How large should a transaction be?
promise: Choose a transaction size that clears a backlog quickly without making consumers wait too long.

groups:
  - name: broker
    protocol: kafka
    count: 1
    roles: [{name: the broker, label: B}]
    settings: [num_partitions=1, default_replication_factor=1, records_told=200]
    peers: [broker, shop, worker, uncommitted, committed]
  - name: shop
    protocol: producer
    count: 1
    roles: [{name: the producer, label: P}]
    settings: [topic=orders, autostart=false, rate=500, linger_ms=50, "keys=", "values="]
    peers: [broker, shop]
  - name: worker
    protocol: worker
    count: 1
    roles: [{name: the worker, label: W}]
    settings: [topic=orders, results=bills, group_id=billing, processing_guarantee=$guarantee, transactional_id=billing, max_poll_records=$size, record_ms=$work, autostart=false]
    peers: [broker, worker]
  - name: uncommitted
    protocol: consumer
    count: 1
    roles: [{name: the read_uncommitted consumer, label: RU}]
    settings: [topic=bills, record_ms_min=0, record_ms_max=0]
    peers: [broker, uncommitted]
  - name: committed
    protocol: consumer
    count: 1
    roles: [{name: the read_committed consumer, label: RC}]
    settings: [topic=bills, isolation_level=read-committed, record_ms_min=0, record_ms_max=0]
    peers: [broker, committed]

task:
  kind: tune
  variants: ["work=20, total=6, first=600, best=12", "work=10, total=3, first=600, best=26", "work=40, total=9, first=650, best=7"]
  goal: >-
    A worker must bill 100 waiting orders. Each order takes $work ms, and the worker crashes once along the way.
    The read_committed consumer must receive every bill exactly once, the first within $first ms and the last within $total seconds.
  dials:
    - {name: guarantee, title: Processing guarantee, start: exactly-once, choices: [at-least-once, exactly-once]}
    - {name: size, title: Orders per commit, start: 1, min: 1, max: 100, step: 1}
  runs: 2
  prepare:
    - until:
        - {event: producer.Learned partitions=1, after: run, then: do n2 send 100}
        - {event: producer.Confirmed numbers=100}
        - {event: consumer.Began, count: 2, after: run}
  workload:
    - do: [link all all --delay 20ms, break n3 --at worker.Wrote --skip 1 --then kill, do n3 work 100]
      until:
        - {event: worker.Took, as: began}
        - {event: exit node=n3, then: restart n3}
        - {event: start node=n3, then: do n3 work 100}
        - {event: consumer.Read node=n5 key=0/99, as: last_bill}
        - {event: consumer.Read node=n5, after: start, as: first_bill}
      within_ms: 60000
      readings: [{as: bills, measure: count event='consumer.Read node=n5'}]
  conditions:
    - text: The first bill arrives within $first ms
      check: "{first_bill - began} <= $first ms"
      found: "The first bill arrived after {first_bill - began}."
    - text: The last bill arrives within $total seconds
      check: "{last_bill - began} <= $total s"
      found: "The last bill arrived after {last_bill - began}."
    - text: Each order is billed exactly once
      check: "{bills} = 100"
      found: "The consumer received {bills} bills for 100 orders."
  hints:
    - Every transaction costs several round trips to the broker, no matter how many orders it contains.
    - A read_committed consumer receives nothing until the whole transaction commits. Use the largest transaction that still delivers the first bill in time.
    - Keep the exactly-once guarantee and commit $best orders at a time.
  lesson: >-
    A transaction has a fixed cost, so larger transactions increase the throughput.
    They also increase the latency, because read_committed consumers must wait for the commit, and a crash wastes more work.
  solution:
    settings: [size=$best]
  mistakes:
    - {title: Making transactions too small, settings: [size=3]}
    - {title: Making transactions too large, settings: [size=40]}
    - {title: Giving up transactions for speed, settings: [guarantee=at-least-once, size=$best]}
