title: Adding a partition
promise: See why adding a partition can reorder a key's records, and how to add one safely.
revision: 3
seconds: 49

terms:
  - {name: key remapping, say: "A change in a key's partition, which happens because the hash is now taken modulo a different number of partitions."}

ending:
  what: >
    Adding a partition remaps most keys, but Kafka never moves existing records. If order matters, create enough
    partitions at the start, or stop the producers and let the consumers catch up before you add one. Then restart the
    producers, because a running one can keep the old mapping for five minutes (metadata.max.age.ms).
  show: [history, topic, partitioner, lamps]
  at: late

groups:
  - name: brokers
    protocol: kafka
    count: 1
    roles: [{name: the broker, label: B}]
    settings: [num_partitions=3, default_replication_factor=1]
    peers: [brokers, producer, consumers]
  - name: producer
    protocol: producer
    count: 1
    roles: [{name: the producer, label: P}]
    settings: [by_itself=false, partitioner=murmur2, rate=10, metadata_max_age_ms=100, keys=kitchen]
    peers: [brokers, producer]
  - name: consumers
    protocol: consumer
    count: 5
    roles:
      - {name: consumer 1, label: C1}
      - {name: consumer 2, label: C2}
      - {name: consumer 3, label: C3}
      - {name: consumer 4, label: C4}
      - {name: consumer 5, label: C5}
    settings: [assignment=place, record_ms_min=100, record_ms_max=100, metadata_max_age_ms=100]
    peers: [brokers, consumers]

invariants:
  - {text: "Each partition stores a producer's records once and in order", checker: kafka, invariant: once}
breaks: kafka/keys

beats:
  - title: A record is waiting
    show: [history, topic, partitioner, lamps]
    do: set n4 paused=true
    until:
      - event: consumer.Learned node=n4
        after: run
        then: do n2 send kitchen on
      - {event: kafka.Record key=kitchen value=on, as: waits}
    within_ms: 20000
    tell:
      - {of: waits, at: producer, pause: true, say: "The producer sends commands for a lamp. Their key is “kitchen”, which hashes to partition 1."}
      - {at: consumer, say: "That partition's consumer is paused, so the lamp's “on” command has to wait."}
    shot: {from: waits, to: waits, pace: 0.09}

  - title: A fourth partition

  - title: Catch up first
    show: [history, topic, partitioner, lamps, lag]
    do: do n2 send kitchen on
    until:
      - event: consumer.Read key=kitchen value=on
        as: drained
        then: do n1 partitions lamps 5
      - {event: kafka.Topic partitions=5, as: fifth}
      - event: producer.Learned partitions=5
        then: do n2 send kitchen off
      - {event: consumer.Read key=kitchen value=off, as: obeyed}
    within_ms: 20000
    tell:
      - {of: drained, at: consumer, pause: true, say: "To be safe, stop the producers and wait for zero consumer lag. Then add the partition and restart the producers."}
      - {of: obeyed, at: lamps, pause: true, say: "A fifth partition moves the key again. This time no older record is waiting, so the commands are applied in order."}
    shot: {from: drained, to: obeyed, pace: 0.09}

exercises:
  - name: waiting-record
    after_beat: 2
    situation: An operator adds a fourth partition, so “kitchen” now hashes to partition 3. The producer sends an “off” command before consumer 2 resumes.
    ask: What happens to the waiting “on” command?
    choices: [It moves to partition 3 and is applied first, It stays and is applied last, It stays and delays the “off” command]
    show: [history, topic, partitioner, lamps]
    do: do n1 partitions lamps 4
    until:
      - {event: kafka.Topic partitions=4, as: fourth}
      - event: producer.Learned partitions=4
        then: do n2 send kitchen off
      - {event: kafka.Record key=kitchen value=off, as: remapped}
      - event: consumer.Read key=kitchen value=off
        as: early
        then: set n4 paused=false
      - {event: consumer.Read key=kitchen value=on partition=1, as: late}
    within_ms: 30000
    measure: between a=early b=late
    when: ["< -1 ms", ">= 0 ms", ">= -1 ms and < 0 ms"]
    prove: [waits, fourth, early, late]
    found: It stays and is applied last
    wrong:
      - Kafka never moves a record after it has been written.
      - ""
      - Nothing makes a consumer wait for a record in another partition.
    tell:
      - {of: remapped, at: producer, pause: true, say: "New “kitchen” records go to partition 3, but the old record stays in partition 1. This is [key remapping]."}
      - {of: late, at: lamps, pause: true, say: "The “on” command is applied last, so the lamp stays lit even though both records have the same key."}
    shot: {from: fourth, to: late, pace: 0.09}
