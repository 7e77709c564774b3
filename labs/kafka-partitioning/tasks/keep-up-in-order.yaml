title: Keep up without losing the order
promise: Choose a partitioner and a partition count that keep the lag low and each key's records in order.

groups:
  - name: broker
    protocol: kafka
    count: 1
    roles: [{name: the broker, label: B}]
    settings: [num_partitions=$partitions, default_replication_factor=1]
    peers: [broker, producer, consumers]
  - name: producer
    protocol: producer
    count: 1
    roles: [{name: the producer, label: P}]
    settings: [autostart=false, partitioner=$partitioner, rate=$rate, keys=$keys, key_distribution=in-turn]
    peers: [broker, producer]
  - name: consumers
    protocol: consumer
    count: $partitions
    roles: [{name: consumer 1, label: C1}, {name: consumer 2, label: C2}, {name: consumer 3, label: C3}, {name: consumer 4, label: C4},
            {name: consumer 5, label: C5}, {name: consumer 6, label: C6}, {name: consumer 7, label: C7}, {name: consumer 8, label: C8}]
    settings: [assignment=place, record_ms_min=130, record_ms_max=270]
    peers: [broker, consumers]

task:
  kind: tune
  revision: 1
  variants:
    - keys=20, rate=18, most=4, hash=crc32, best=4
    - keys=24, rate=22, most=7, hash=murmur2, best=6
  earlier:
    - before: 1
      variants:
        - keys=12, rate=18, most=6, hash=murmur2, best=5
        - keys=20, rate=18, most=5, hash=crc32, best=4
        - keys=24, rate=22, most=7, hash=murmur2, best=6
  chapters: [two-hash-functions]
  goal: >-
    A producer sends $rate commands per second to $keys lamps. Each partition has one consumer, which applies about five commands per second.
    Using at most $most partitions, keep the total lag low and each lamp's commands in order.
  dials:
    - {name: partitioner, title: Partitioner, start: murmur2, choices: [murmur2, crc32, round-robin]}
    - {name: partitions, title: Partitions, start: 2, min: 2, max: 8, step: 1}
  runs: 2
  prepare:
    - until: [{event: producer.Learned partitions=$partitions, after: run, as: topic}, {event: consumer.Began, count: $partitions, after: run}]
  workload:
    - do: set n2 autostart=true
      wait_ms: 25000
      readings:
        - {as: lag, measure: waiting}
        - {as: reordered, measure: swapped}
  conditions:
    - text: The total consumer lag never exceeds 20 records
      check: "{lag} <= 20"
      found: "The lag peaked at {lag}."
    - text: Each lamp's commands are applied in order
      check: "{reordered} = 0"
      failed: "Commands were applied out of order for {reordered} of the $keys lamps."
    - text: The topic has at most $most partitions
      check: "{topic.partitions} <= $most"
      found: The partition count is $partitions.
  hints:
    - Commands stay in order only if each lamp always uses the same partition. The murmur2 and crc32 partitioners both hash the key.
    - A hash function does not spread a few keys evenly, so watch the busiest partition. Adding a partition can even make its lag worse.
    - Choose the $hash partitioner and $best partitions.
  lesson: >-
    Hashing the key preserves the order, but the busiest partition then determines whether the consumers keep up.
    With few keys, the load is uneven, so plan for more capacity than the average rate suggests and measure the lag of each partition.
  solution:
    settings: [partitioner=$hash, partitions=$best]
  mistakes:
    - {title: Balancing the load with round-robin, settings: [partitioner=round-robin, partitions=$most]}
    - {title: Using too few partitions, settings: [partitioner=murmur2, partitions=4]}
    - {title: Using as many partitions as possible, settings: [partitions=8]}
    - {title: Using as many partitions as the task allows, settings: [partitions=$most]}
