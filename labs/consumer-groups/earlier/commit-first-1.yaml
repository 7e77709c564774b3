title: Committing before processing
promise: See how committing too early can lose a record in a crash.
revision: 1
seconds: 25

terms:
  - {name: at-most-once, say: "The guarantee that no record is processed twice, although a record may be skipped."}

ending:
  what: >
    A new consumer always resumes at the committed offset. A crash can therefore skip a record that was committed
    before it was processed. If you cannot afford to lose records, commit after processing and tolerate duplicates.

groups:
  - name: readers
    protocol: consumer
    count: 3
    flaws: [commit-before-work]
    settings: [topic=clicks, group_id=analytics, session_timeout_ms=2000, record_ms_min=300, record_ms_max=300]
    peers: [readers, brokers]
    roles: [{name: consumer 1, label: C1}, {name: consumer 2, label: C2}, {name: consumer 3, label: C3}]
  - name: brokers
    protocol: kafka
    count: 1
    settings: [num_partitions=3, default_replication_factor=1]
    peers: [brokers, producer, readers]
    roles: [{name: the broker, label: B}]
  - name: producer
    protocol: producer
    count: 1
    settings: [topic=clicks, by_itself=false, partitioner=round-robin, rate=50]
    peers: [brokers, producer]
    roles: [{name: the producer, label: P}]

breaks: kafka/left-out

beats:
  - title: The commit comes first
    show: [partitions, coordinator, commits]
    # Consumer 3 is so slow that the kill always interrupts its first record.
    do: set n3 record_ms_min=8000 record_ms_max=8000
    until:
      - {event: setting node=n3}
      - event: consumer.Began node=n3 partition=2
        after: run
        then: do n5 send - A - B - C - D - E - F - G - H - I - J - K - L
      - {event: kafka.Bookmark partition=2 offset=1, after: start, as: committed, then: kill n3}
    within_ms: 20000
    tell:
      - {of: committed, at: commit, pause: true, say: "With this injected bug, consumer 3 commits offset 1 while it is still processing record 0."}
    shot: {from: committed, to: committed, pace: 0.1}

  - title: The crash skips a record
    show: [partitions, coordinator, commits, repeats]
    until:
      - {event: exit node=n3, after: committed, as: crashed}
      - {event: consumer.Began node=n2 partition=2, as: resumed}
      - {event: consumer.Read node=n2 partition=2, as: moved_on}
    within_ms: 20000
    readings:
      - {as: reads, measure: "count event='consumer.Read partition=2 offset=0'", from: committed}
    tell:
      - {of: crashed, at: crashed, pause: true, say: "Consumer 3 crashes before it finishes that record."}
      - {of: resumed, at: commit, pause: true, check: "{resumed.offset} = 1", say: "Consumer 2 takes over at the committed offset."}
      - {of: moved_on, at: repeats, pause: true, check: "{reads} = 0", say: "**Record 0 is never processed.** Committing first gives [at-most-once] delivery."}
    shot: {from: crashed, to: moved_on, pace: 0.9}
