title: More consumers than partitions
promise: Add a fourth consumer to three partitions, and then add a second group.
revision: 4
seconds: 46

terms:
  - {name: idle consumer, say: "A member of a group that has been assigned no partition. It can take over when another member fails."}
  - {name: group.id, say: "The setting that names a consumer's group. Each group has its own assignment and its own committed offsets."}

ending:
  what: >
    The number of partitions limits how many consumers in one group can work in parallel. An application that needs
    every record should use its own group.id, because groups read a topic independently.

groups:
  - name: readers
    protocol: consumer
    count: 4
    settings: [topic=clicks, session_timeout_ms=2000, heartbeat_interval_ms=300, group_id=analytics, record_ms_min=60, record_ms_max=60, by_itself=false]
    peers: [readers, brokers]
    roles: [{name: consumer 1, label: C1}, {name: consumer 2, label: C2}, {name: consumer 3, label: C3}, {name: consumer 4, label: C4}]
  - name: archive
    protocol: consumer
    count: 1
    settings: [topic=clicks, session_timeout_ms=2000, heartbeat_interval_ms=300, group_id=archive, record_ms_min=0, record_ms_max=0, by_itself=false]
    peers: [archive, brokers]
    roles: [{name: consumer 5, label: C5}]
  - name: brokers
    protocol: kafka
    count: 1
    settings: [num_partitions=3, default_replication_factor=1, group_initial_rebalance_delay_ms=300, group_min_session_timeout_ms=1000]
    peers: [brokers, producer, readers, archive]
    roles: [{name: the broker, label: B}]
  - name: producer
    protocol: producer
    count: 1
    settings: [client_id=website, topic=clicks, partitioner=round-robin, rate=9, "keys=", "values=click"]
    peers: [brokers, producer]
    roles: [{name: the producer, label: P}]

beats:
  - title: One partition each
    show: [partitions, coordinator]
    do: [link all all --delay 40ms, do n1-n3 join]
    until:
      - {event: consumer.Began node=n3 partition=2}
      - {event: consumer.Read node=n3, as: reading}
      - {event: consumer.Read node=n3, count: 5, as: steady}
    within_ms: 20000
    tell:
      - {of: reading, at: assignment, say: "Three consumers share three partitions. Each partition has only one consumer, so its records are processed in order."}
    shot: {from: reading, to: steady, pace: 0.3}

  - title: A second group
    show: [partitions, coordinator]
    tell:
      - {of: resumed, at: group, say: "These four consumers form one group because they all set [group.id] to the same name."}
    shot: {to: resumed, still: true}

exercises:
  - name: fourth-consumer
    after_beat: 1
    situation: "To increase throughput, a fourth consumer joins the group."
    ask: What does it receive?
    choices: [A quarter of all records, Nothing, Half of one partition]
    show: [partitions, coordinator]
    do: do n4 join
    until:
      - {event: kafka.Member client=n4 what=JOINED, as: joined}
      - {event: kafka.Plan client=n4}
      - {event: consumer.Read node=n3, count: 3, as: resumed}
    within_ms: 20000
    measure: "count event='kafka.Fetched who=n4'"
    when: ["> 0", "= 0", "< 0"]
    prove: [joined, resumed]
    found: Nothing
    wrong:
      - A group divides partitions among its members, not individual records.
      - ""
      - Two consumers in one group never share a partition.
    tell:
      - {of: joined, at: coordinator, say: "The new member triggers a rebalance."}
      - {of: resumed, at: crashed, pause: true, say: "No partition is left for the new member, so it becomes an [idle consumer]. Higher throughput requires more partitions."}
    shot: {from: joined, to: resumed, pace: 0.3}

  - name: second-group
    after_beat: 2
    situation: "Consumer 5 subscribes to the same topic with group.id=archive. It starts from the earliest offset."
    ask: Which records does it receive?
    choices: ["None, because every partition is taken", Only those that the first group has not processed, All of them]
    show: [partitions, coordinator, both-groups]
    do: do n5 join
    until:
      - {event: kafka.Plan group=archive, as: assigned}
      - {event: consumer.Read node=n5 partition=0 offset=0, as: from_start}
      - {event: consumer.Read node=n5 partition=1 offset=0, after: assigned}
      - {event: consumer.Read node=n5 partition=2 offset=0, after: assigned}
      - {event: kafka.Heard client=n5, count: 2, as: both}
    within_ms: 20000
    measure: field of=from_start name=offset
    when: ["< 0", "> 0", "= 0"]
    prove: [assigned, from_start]
    found: All of them
    wrong:
      - A partition has one consumer per group, not one consumer in total.
      - Reading a record does not remove it from the partition.
      - ""
    tell:
      - {of: both, at: second, pause: true, say: "Consumer 5 is alone in its group, so it gets all three partitions and reads them from offset 0. The first group is not affected."}
    shot: {from: assigned, to: both, pace: 0.3, explain: from_start}
