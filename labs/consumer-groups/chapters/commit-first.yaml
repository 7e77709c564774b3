title: Committing before processing
promise: Crash a consumer that commits each offset before it does the work.
revision: 2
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
    show: [partitions, coordinator, commits, unfinished]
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
      - {of: committed, at: commit, pause: true, say: "An injected bug makes every consumer commit early. Consumer 3 commits offset 1 before finishing record 0."}
    shot: {from: committed, to: committed, pace: 0.1}

exercises:
  - name: unfinished-record
    optional: true
    after_beat: 1
    at: committed
    situation: "Consumer 3 will crash before it finishes record 0, and consumer 2 will take over."
    ask: What happens to record 0 of partition 2?
    choices: [Consumer 2 processes it, No consumer processes it, It waits for consumer 3 to return]
    show: [partitions, coordinator, commits, repeats, unfinished]
    until:
      - {event: exit node=n3, after: committed, as: crashed}
      - {event: consumer.Began node=n2 partition=2, as: resumed}
      - {event: consumer.Read node=n2 partition=2, as: moved_on}
    within_ms: 20000
    readings:
      - {as: reads, measure: "count event='consumer.Read partition=2 offset=0'", from: committed}
    measure: reading of=reads
    when: ["> 0", "= 0", "< 0"]
    prove: [committed, resumed]
    found: No consumer processes it
    wrong:
      - Consumer 2 knows only the committed offset, which says that record 0 is done.
      - ""
      - Consumer 3 would also resume at the committed offset.
    tell:
      - {of: crashed, at: crashed, pause: true, say: "Consumer 3 crashes before it finishes that record."}
      - {of: resumed, at: commit, pause: true, check: "{resumed.offset} = 1", say: "Consumer 2 takes over at the committed offset."}
      - {of: moved_on, at: repeats, pause: true, check: "{reads} = 0", say: "**The unfinished record is never processed.** Committing first gives [at-most-once] delivery."}
    shot: {from: crashed, to: moved_on, pace: 0.9}
