title: Erase a wrong price before it is read
promise: Use compaction to remove a record from the log before a consumer can read it.

# Each record is a batch of its own, and four batches fill a segment.
groups:
  - name: broker
    protocol: kafka
    count: 1
    roles: [{name: the broker, label: B}]
    settings: [default_replication_factor=1, num_partitions=1, cleanup_policy=compact, segment_bytes=320, min_cleanable_dirty_ratio=0.1, cleaner_bytes_per_s=4000]
    peers: [broker, producer, consumer]
  - name: producer
    protocol: producer
    count: 1
    roles: [{name: the producer, label: P}]
    settings: [client_id=producer, topic=prices, autostart=false, batch_size=1, rate=10]
    peers: [broker, producer]
  - name: consumer
    protocol: consumer
    count: 1
    roles: [{name: the consumer, label: C}]
    settings: [client_id=consumer, topic=prices, assignment=all, record_ms_min=20, record_ms_max=20, paused=true]
    peers: [broker, consumer]

controls:
  - {kind: command, title: Correct the $item price, line: do n2 send $item 3.00}
  - {kind: command, title: Send a milk price, line: do n2 send milk 1.80}
  - {kind: command, title: Delete old segments, line: "do n1 config prices cleanup.policy=delete retention.bytes=100"}
  - {kind: command, title: Start the consumer, line: set n3 paused=false}

task:
  kind: cause
  variants:
    - item=cola, at=0, cola=0.03, tea=2.10, soup=5.00
    - item=tea, at=1, cola=2.50, tea=0.03, soup=5.00
    - item=soup, at=2, cola=2.50, tea=2.10, soup=0.03
  goal: >-
    The $item price at offset $at should be 3.00, not 0.03, and the consumer has not started yet.
    Make the consumer read the correct price without ever seeing the wrong one, and keep the prices of the other items.
    The broker's log cleaner compacts the log in the background, and each log segment holds four records.
  prepare:
    - do: do n2 send cola $cola tea $tea soup $soup cake 3.90
      until: [{event: kafka.Record offset=3}]
  conditions:
    - text: Compaction removes the record at offset $at
      until:
        - {event: kafka.Record key=$item}
        - {event: kafka.Cleaned offset=$at why=SUPERSEDED}
      missing:
        - The wrong price is still the latest record for $item.
        - The log has a newer record for $item, but the cleaner has not used it yet. The cleaner never reads the active segment, no matter how long you wait.
    - text: The consumer reads the correct $item price
      until: [{event: consumer.Read key=$item value=3.00}]
      missing: The consumer has not read a $item price of 3.00 yet.
    - text: The consumer never reads the wrong price
      unless: consumer.Read key=$item value=0.03
      failed: The consumer started while the wrong price was still in the log.
    - text: No other item loses its price
      unless: [kafka.Cleaned why=TOO_MUCH, kafka.Cleaned why=TOO_OLD, kafka.Record tombstone=true key!=$item key!=milk]
      failed: Retention deleted a whole segment, or a tombstone deleted another item's price.
  hints:
    - The cleaner removes a record only after it has read a newer record with the same key. Which segment does the cleaner never read?
    - Your correction is in the active segment, which is the one that receives new records. That segment closes when a fifth record arrives.
    - Click "Correct the $item price" once and "Send a milk price" four times. When offset $at has disappeared, click "Start the consumer".
  lesson: >-
    The cleaner never reads the active segment, so an old value stays in the log until the segment with its replacement has closed.
    Consumers of a compacted topic must therefore expect several records for the same key.
  essential: '3\.00'
  solution:
    steps:
      - {do: do n2 send $item 3.00, wait_ms: 2000}
      - {do: do n2 send milk 1.80 milk 1.80 milk 1.80 milk 1.80, wait_ms: 3000}
      - {do: set n3 paused=false}
  mistakes:
    - title: Starting the consumer right after the correction
      steps: [{do: do n2 send $item 3.00, wait_ms: 5000}, {do: set n3 paused=false}]
    - title: Deleting the old segment
      steps:
        - {do: do n2 send $item 3.00 milk 1.80, wait_ms: 2000}
        - {do: "do n1 config prices cleanup.policy=delete retention.bytes=100", wait_ms: 3000}
        - {do: set n3 paused=false}
    - title: Deleting another item to fill the segment
      steps:
        - {do: do n2 send $item 3.00, wait_ms: 1000}
        - {do: do n2 delete cake, wait_ms: 1000}
        - {do: do n2 send milk 1.80 milk 1.80 milk 1.80 milk 1.80, wait_ms: 3000}
        - {do: set n3 paused=false}
