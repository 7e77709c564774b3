# One broker hosts three topics, with one, three and six partitions, so that the same input can be compared on each.
# The keyed records are commands for lamps. The last command that is applied wins, so reordering becomes visible.
name: kafka-partitioning
title: Kafka Topic Partitioning
group: kafka
revision: 2
promise: Why Kafka splits a topic into partitions, and how keys keep related records in order.
question: How can several consumers share a topic without mixing up its records?
seconds: 97
strip: hide
chapters: [adding-a-partition, two-hash-functions]

terms:
  - {name: partition, say: "An append-only log of records. Kafka keeps the records of one partition in order.", words: [partitions]}
  - {name: offset, say: "A record's position in its partition. Each partition counts from 0.", words: [offsets]}
  - {name: consumer lag, say: The number of records that have been written but that the consumer has not processed yet.}
  - {name: topic, say: A named set of partitions that producers write to and consumers read from.}
  - {name: round-robin, say: "Sending each record to the next partition in rotation, whatever the record contains."}
  - {name: key, say: "The part of a record that identifies its subject, such as a user, an account or a device.", words: [keys]}
  - {name: partitioner, say: "The code in the producer that chooses a partition for each record. By default, it hashes the key."}
  - {name: hot key, say: A key that has so many records that its partition receives much more load than the others.}

ending:
  what: >
    Partitions let consumers read a topic in parallel, but Kafka preserves order only within a partition.
    Give records the same key when their order matters.
  alternatives:
    - {name: One partition, when: "All records need a single order, and one consumer is enough."}
    - {name: Partitioned by key, when: "Order matters per user, account or device."}
    - {name: No key, when: Even load matters more than order.}
  real_systems: >
    This lab shows Kafka 3, and keys work the same way in Kafka 4. Since Kafka 2.4, the Java producer no longer uses
    round-robin for records without a key. It sends about one batch to a partition and then switches (sticky partitioning).
  show: [topic, partitioner]
  at: all_off
  next:
    - {say: Consumer Group Rebalancing, hint: "What happens to a partition when its consumer crashes?", lab: consumer-groups}
    - {say: Consistent Hashing, hint: "How can you add a server without moving most of the keys?", lab: consistent-hashing}

groups:
  - name: brokers
    protocol: kafka
    count: 1
    roles: [{name: the broker, label: B}]
    settings: [num_partitions=1, default_replication_factor=1]
    peers: [brokers, producer, consumers, small-producer, small-consumer, large-producer, large-consumers]
  - name: producer
    protocol: producer
    count: 1
    roles: [{name: the producer, label: P}]
    settings: [by_itself=false, partitioner=round-robin, rate=10, metadata_max_age_ms=200, "keys=hall attic porch bath door"]
    peers: [brokers, producer]
  - name: consumers
    protocol: consumer
    count: 3
    roles: [{name: consumer 1, label: C1}, {name: consumer 2, label: C2}, {name: consumer 3, label: C3}]
    settings: [assignment=place, record_ms_min=250, record_ms_max=250, metadata_max_age_ms=200]
    peers: [brokers, consumers]
  - name: small-producer
    protocol: producer
    count: 1
    roles: [{name: the small topic's producer, label: SP}]
    settings: [topic=small, by_itself=false, rate=10]
    peers: [brokers, small-producer]
  - name: small-consumer
    protocol: consumer
    count: 1
    roles: [{name: the small topic's consumer, label: SC}]
    settings: [topic=small, record_ms_min=250, record_ms_max=250]
    peers: [brokers, small-consumer]
  - name: large-producer
    protocol: producer
    count: 1
    roles: [{name: the large topic's producer, label: LP}]
    settings: [topic=large, by_itself=false, rate=10, "keys=hall attic porch bath door"]
    peers: [brokers, large-producer]
  - name: large-consumers
    protocol: consumer
    count: 6
    roles:
      - {name: the large topic's consumer 1, label: L1}
      - {name: the large topic's consumer 2, label: L2}
      - {name: the large topic's consumer 3, label: L3}
      - {name: the large topic's consumer 4, label: L4}
      - {name: the large topic's consumer 5, label: L5}
      - {name: the large topic's consumer 6, label: L6}
    settings: [topic=large, assignment=place, record_ms_min=250, record_ms_max=250]
    peers: [brokers, large-consumers]

beats:
  - title: One consumer falls behind
    show: [peak]
    do: do n6 send - A - B - C - D - E - F - G - H - I - J - K - L
    until:
      - event: kafka.Topic name=lamps
        after: run
        then: do n1 partitions lamps 3
      - event: kafka.Topic name=large
        after: run
        then: do n1 partitions large 6
      - {event: kafka.Record topic=small offset=0, after: start, as: first}
      - {event: consumer.Read node=n7 offset=1, as: reads}
      - {event: kafka.Record topic=small offset=11, after: start, as: last}
    within_ms: 20000
    readings:
      - {as: read_by_one, measure: "count event='consumer.Read node=n7'"}
    tell:
      - {of: first, say: "A producer appends records to a log called a [partition]. Each record's position is its [offset]."}
      - {of: reads, at: consumer, say: "A consumer reads the records in order, but does not remove them."}
      - {of: last, at: lag, show: [lag, bracket], pause: true, say: "This consumer is too slow, so unread records pile up. That backlog is [consumer lag]."}
    shot: {from: first, to: last, pace: 0.09}

  - title: Three partitions share the load
    show: [peak, lag, topic, other-topic, partitioner]
    until:
      - {event: consumer.Learned partitions=3, count: 3, after: run}
      - event: producer.Learned node=n2 partitions=3
        after: run
        then: do n2 send - A - B - C - D - E - F - G - H - I - J - K - L
      - {event: kafka.Record topic=lamps value=A, as: spread}
      - {event: kafka.Record topic=lamps value=E, as: rotates}
      - {event: kafka.Record topic=lamps value=L, as: all}
    within_ms: 20000
    readings:
      - {as: read_by_three, measure: "count event='consumer.Read offset<4'"}
    tell:
      - {of: spread, at: topic, say: "A [topic] is a named set of partitions. This one has three, each with its own consumer."}
      - {of: rotates, at: producer, say: "The producer rotates through the partitions in [round-robin] order."}
      - {of: all, at: consumer, pause: true, check: "{read_by_three} > {read_by_one}", say: "The input is the same, but the three consumers work in parallel and keep up."}
    shot: {from: spread, to: all, pace: 0.09}

  - title: Does the order survive?
    show: [topic, partitioner, lamps]
    do: [set n2 rate=20, set n3 record_ms_min=80 record_ms_max=80, set n4 record_ms_min=700 record_ms_max=700, set n5 record_ms_min=80 record_ms_max=80]
    until:
      - {event: consumer.Read node=n5 value=L, after: run}
    within_ms: 20000

  - title: Keys preserve order
    show: [topic, partitioner, lamps, other-lamps]
    do: [set n2 partitioner=murmur2, do n2 send hall on attic on porch on bath on door on hall off attic off porch off bath off door off]
    until:
      - {event: kafka.Record key=attic value=on, as: hashed}
      - {event: kafka.Record key=attic value=off, as: follows}
      - {event: consumer.Read no_key=false, count: 10, after: start, as: all_off}
    within_ms: 20000
    readings:
      - {as: still_on, measure: wrong}
    tell:
      - {of: hashed, at: producer, pause: true, say: "The producer's [partitioner] now picks a partition by hashing the record's [key], which is the lamp's name."}
      - {of: follows, say: "Records with the same key share a partition, so “off” queues behind “on”."}
      - {of: all_off, at: lamps, pause: true, check: "{still_on} = 0", say: "Consumer 2 is still slow, but every lamp ends up off."}
    shot: {from: hashed, to: all_off, pace: 0.3}

  - title: One busy key
    show: [topic, partitioner, lag, peak]
    do: [set n3 record_ms_min=250 record_ms_max=250, set n4 record_ms_min=250 record_ms_max=250, set n5 record_ms_min=250 record_ms_max=250, set n2 rate=15, do n2 send hall on hall off attic on hall on hall off porch on hall on hall off door on hall on hall off]
    until:
      - {event: kafka.Record topic=lamps, count: 11}
      - {event: consumer.Learned partitions=6, count: 6, after: run}
      - {event: producer.Learned partitions=6, after: run}
    within_ms: 20000

exercises:
  - name: which-lamps-stay-on
    after_beat: 3
    situation: Now the records control five lamps. The producer turns them all on and then all off, but consumer 2 is slow.
    ask: Which lamps end up on?
    choices: [None of them, Those whose “off” goes to consumer 2, Those whose “on” goes to consumer 2]
    show: [topic, partitioner, lamps]
    do: do n2 send hall on attic on porch on bath on door on hall off attic off porch off bath off door off
    until:
      - {event: kafka.Record key=attic value=on, as: on_sent}
      - {event: consumer.Read key=attic value=off, as: off_read}
      - {event: consumer.Read node=n4 key=attic value=on, after: start, as: on_read}
      - {event: consumer.Read node=n4 key=porch value=off, as: finished}
      - {event: consumer.Read no_key=false, count: 10, after: start}
    within_ms: 30000
    readings:
      - {as: lit, measure: wrong}
    measure: reading of=lit
    when: ["= 0", "< 0", "> 0"]
    prove: [on_sent, off_read, on_read]
    found: Some lamps stay on
    wrong:
      - Consumers do not wait for each other, so “off” can overtake “on”.
      - A late “off” is still applied last, so that lamp turns off.
      - ""
    tell:
      - {of: off_read, pause: true, say: "The attic's “off” overtakes its “on”, because the two commands are in different partitions."}
      - {of: finished, at: lamps, pause: true, say: "The late “on” leaves {lit} lamps lit. **Kafka guarantees order only within a partition.**"}
    shot: {from: on_sent, to: finished, pace: 0.4}

  - name: six-partitions
    after_beat: 5
    situation: Most records are now for the hall lamp, and consumer 1 is falling behind.
    ask: With six partitions, how many of the six consumers would get hall records?
    choices: [One, Two, All six]
    show: [topic, partitioner, lag, peak, other-topic]
    hide: [other-topic]
    do: [set n8 rate=15, do n8 send hall on hall off attic on hall on hall off porch on hall on hall off door on hall on hall off]
    until:
      - {event: kafka.Record topic=large key=hall, as: hot}
      - {event: kafka.Record topic=large, count: 11, after: start, as: piled}
    within_ms: 20000
    measure: share event='kafka.Record topic=large key=hall partition=3' of='kafka.Record topic=large key=hall'
    when: ["> 75", "> 30 and <= 75", "<= 30"]
    prove: [hot, piled]
    found: One consumer gets them all
    wrong:
      - ""
      - More partitions can separate different keys, but they never split one key.
      - Each consumer reads only its own partition, so idle consumers cannot help.
    tell:
      - {of: hot, at: producer, say: "The key “hall” still hashes to a single partition, so the extra consumers cannot help."}
      - {of: piled, at: lag, pause: true, say: "This is a [hot key]. Keeping a key in order limits it to one consumer's throughput."}
    shot: {from: hot, to: piled, pace: 0.09}

invariants:
  - {text: "Each partition stores a producer's records once and in order", checker: kafka, invariant: once}
  - {text: Hashing sends all records with the same key to the same partition, checker: kafka, invariant: keys}

flaws:
  - flaw: grow-under-keys
    title: Add a partition while keyed records are arriving
    text: The broker adds a partition to a topic that is in use. Some keys move, so their new records can overtake their old ones.
    refutes: kafka/keys
    do: set n2 partitioner=murmur2 rate=20 by_itself=true
    until:
      - {event: kafka.Record, count: 80}

goals:
  - ask: Leave a lamp on although its last command was “off”.
    hint: Choose the round-robin partitioner and pause one consumer. Send “on” and “off” for a lamp, and then resume the consumer.
    until:
      - {event: "producer.Chose value=on", as: told, catch: "lamp = key"}
      - {event: "producer.Chose value=off key=$lamp"}
      - {event: "consumer.Read value=off key=$lamp"}
      - {event: "consumer.Read value=on key=$lamp"}

figure:
  name: kafka-partitioning
  caption: Throughput and the share of the busiest partition, with evenly distributed keys and with a hot key.

controls:
  - {kind: setting, title: Send automatically, setting: by_itself, choices: ["true", "false"], group: producer}
  - {kind: setting, title: Records per second, setting: rate, min: 1, max: 200, step: 1, log_scale: true, group: producer}
  - {kind: setting, title: Partitioner, setting: partitioner, choices: [murmur2, crc32, round-robin, sticky], group: producer}
  - {kind: setting, title: Number of keys, setting: keys, choices: ["1", "3", "12", "1000"], group: producer}
  - {kind: setting, title: Key distribution, setting: draw, choices: [in-turn, uniform, zipf], group: producer}
  - {kind: setting, title: Hot key percentage, setting: loudest, min: 0, max: 100, step: 5, group: producer}
  - {kind: setting, title: Longest processing time, setting: record_ms_max, min: 250, max: 1000, step: 10, unit: ms, group: consumers}
  - {kind: kill, title: Kill}
  - {kind: restart, title: Restart}
  - {kind: pause, title: Pause}
  - {kind: resume, title: Resume}
