title: Reorder a key's records while the consumers are running
promise: Make one record overtake another with the same key, even though the producer hashes every key.

# The consumers come first, so that the picture's consumer 1 is n1.
groups:
  - name: consumers
    protocol: consumer
    count: 5
    roles: [{name: consumer 1, label: C1}, {name: consumer 2, label: C2}, {name: consumer 3, label: C3},
            {name: consumer 4, label: C4}, {name: consumer 5, label: C5}]
    settings: [assignment=place, record_ms_min=100, record_ms_max=100, metadata_max_age_ms=300, fetch_max_wait_ms=800]
    peers: [broker, consumers]
  - name: broker
    protocol: kafka
    count: 1
    roles: [{name: the broker, label: B}]
    settings: [num_partitions=3, default_replication_factor=1]
    peers: [broker, producer, consumers]
  - name: producer
    protocol: producer
    count: 1
    roles: [{name: the producer, label: P}]
    settings: [autostart=false, partitioner=murmur2, rate=10, metadata_max_age_ms=200, keys=$lamp]
    peers: [broker, producer]

controls:
  - {kind: pause, title: Pause}
  - {kind: command, title: Send “on”, line: do n7 send $lamp on}
  - {kind: command, title: Send “off”, line: do n7 send $lamp off}
  - {kind: command, title: Partition count, line: do n6 partitions lamps VALUE, choices: ["4", "5"]}

task:
  kind: cause
  variants:
    - lamp=kitchen, owner=2, more=4
    - lamp=attic, owner=2, more=5
    - lamp=porch, owner=3, more=4
    - lamp=garage, owner=1, more=5
  goal: >-
    Make the $lamp lamp end up on, even though the last command sent to it is “off”.
    The producer hashes every key, and each partition has its own consumer.
  prepare:
    - until: [{event: producer.Learned partitions=3, after: run}, {event: consumer.Began, count: 3, after: run}]
  hold_ms: 1000
  conditions:
    - text: The last command sent to the $lamp lamp is “off”
      until: [{event: kafka.Record key=$lamp value=off, catch: newer = partition}]
      unless: kafka.Record key=$lamp value=on
      missing: The latest command must be “off”.
    - text: A consumer applies “off”
      needs_previous: true
      until: [{event: consumer.Read key=$lamp value=off}]
      missing: The “off” command is still waiting in its partition.
    - text: An older “on” command is applied last
      needs_previous: true
      until: [{event: consumer.Read key=$lamp value=on partition!=$newer}]
      unless: consumer.Read key=$lamp value=off
      missing: The “off” command has not overtaken an “on” command yet.
    - text: The producer keeps hashing the key
      unless: producer.Chose how!=BY_MURMUR2
      failed: The producer chose a partition without using its hash function.
  hints:
    - Kafka keeps records in order only within a partition. The producer chooses the partition by taking the key's hash modulo the number of partitions.
    - Keep an “on” command waiting in its partition, and then make the key move to another partition. Not every partition count moves every key. Partitions cannot be removed, so start over if you add too many.
    - Click $n$owner and choose Pause. Send “on”, set the partition count to $more, and send “off”. Then resume $n$owner.
  lesson: >-
    Adding partitions changes where many keys go, but the records that were already written stay where they are.
    To keep each key's records in order, stop the producers and let the consumers catch up before you add partitions. Then restart the producers, so that they all use the new mapping.
    Consumers need auto.offset.reset=earliest, or they can skip a new partition's first records.
  essential: 'partitions'
  solution:
    steps:
      - {do: pause n$owner, wait_ms: 2000}
      - {do: do n7 send $lamp on, wait_ms: 2000}
      - {do: do n6 partitions lamps $more, wait_ms: 2000}
      - {do: do n7 send $lamp off, wait_ms: 2000}
      - {do: resume n$owner}
  mistakes:
    - title: Only pausing the consumer
      steps: [{do: [pause n$owner, do n7 send $lamp on $lamp off], wait_ms: 2000}, {do: resume n$owner}]
    - title: Only adding partitions
      steps:
        - {do: do n7 send $lamp on, wait_ms: 2000}
        - {do: do n6 partitions lamps $more, wait_ms: 2000}
        - {do: do n7 send $lamp off}
    - title: Stopping a consumer halfway through a second reading
      steps:
        - {do: do n7 send $lamp on $lamp off, wait_ms: 2000}
        - {do: set n$owner record_ms_min=3000 record_ms_max=3000}
        - {do: do n$owner seek start}
