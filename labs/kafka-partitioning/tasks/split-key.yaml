title: One key in two partitions
promise: Find out why records with the same key do not always end up in the same partition.

groups:
  - name: producers
    protocol: producer
    count: 2
    roles: [{name: producer 1, label: P1}, {name: producer 2, label: P2}]
    settings: [autostart=false, partitioner=murmur2, rate=10, metadata_max_age_ms=200, "keys=kitchen porch cellar hall"]
    flaws: [$producer_bug]
    peers: [broker, producers]
  - name: broker
    protocol: kafka
    count: 1
    roles: [{name: the broker, label: B}]
    settings: [num_partitions=3, default_replication_factor=1, auto_create_topics_enable=false]
    flaws: [$broker_bug]
    peers: [broker, producers, consumers]
  - name: consumers
    protocol: consumer
    count: 4
    roles: [{name: consumer 1, label: C1}, {name: consumer 2, label: C2}, {name: consumer 3, label: C3},
            {name: consumer 4, label: C4}]
    settings: [assignment=place, fetch_max_wait_ms=800]
    peers: [broker, consumers]

controls:
  - {kind: command, title: Send “off” from n1 to, line: do n1 send VALUE off, choices: [kitchen, porch, cellar, hall]}
  - {kind: command, title: Send “off” from n2 to, line: do n2 send VALUE off, choices: [kitchen, porch, cellar, hall]}

task:
  kind: diagnose
  revision: 1
  variants:
    - bug=two-formulas, producer_bug=two-formulas, broker_bug=
    - bug=grow-under-keys, producer_bug=, broker_bug=grow-under-keys
  chapters: [two-hash-functions]
  goal: >-
    Users report that a lamp's commands are sometimes applied out of order. $N1 has already sent “on” to four lamps.
    Get one lamp's commands into two different partitions, and then identify the cause.
  prepare:
    # The injected bug grows topics at startup and then every two seconds. The first records are sent in between.
    - wait_ms: 500
    - do: do n3 topic lamps 3 1
      until:
        - {event: producer.Learned node=n1 partitions=3, then: do n1 send kitchen on porch on cellar on hall on}
        - {event: kafka.Record, count: 4}
    - wait_ms: 1700
  conditions:
    - text: Records with the same key are stored in two partitions
      violated: kafka/keys
      missing: So far, each key has stayed in one partition.
    - text: You do not change the broker or its topic
      unless: operator nodes=3
      failed: The problem also occurs when you leave the broker alone. Start over and use only the producers.
    - text: You do not change how the producers choose partitions
      since: 1
      unless: [operator command.set, order verb=send-to]
      failed: You changed a setting or chose a partition by hand.
  answer: $bug
  causes:
    - name: round-robin
      text: One producer ignores the keys and uses round-robin.
      symptom: In that case, the producer would compute no hash, and it would send the same key to a different partition every time.
    - name: two-formulas
      text: The two producers use different hash functions.
      symptom: In that case, each producer always sends a key to the same partition, but the two compute different hashes for that key.
    - name: grow-under-keys
      text: The number of partitions changed while the topic was in use.
      symptom: In that case, a key keeps its hash, but the number after “mod” differs between older and newer records.
    - name: broker-moves
      text: The broker moves records to balance the load.
      symptom: A Kafka broker always stores a record in the partition that the producer chose.
  hints:
    - A record's partition is the hash of its key modulo the number of partitions. Which part of that calculation could differ between two records?
    - Send a command to the same lamp from each producer. Then choose Details, and compare the calculations under “Latest records”.
    - Send “off” to the hall lamp from $n1 and from $n2. If the hashes differ, the producers use different hash functions. If the number after “mod” has changed since the “on” command, the topic has grown.
  lesson: >-
    A key stays in one partition only while every producer uses the same hash function and the same partition count.
    The broker checks neither, so a new client library or an added partition can silently break the order.
  solution:
    steps: [{do: do n1 send hall off, wait_ms: 2000}, {do: do n2 send hall off}]
  mistakes:
    - {title: Blaming the wrong cause, steps: [{do: do n2 send hall off}], cause: round-robin}
    - {title: Adding a partition by hand, steps: [{do: do n3 partitions lamps 5, wait_ms: 2000}, {do: do n1 send hall off}]}
    - title: Switching to round-robin by hand
      steps: [{do: set n1 partitioner=round-robin, wait_ms: 100}, {do: do n1 send hall off hall off}]
