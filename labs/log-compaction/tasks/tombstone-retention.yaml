title: How long to keep a tombstone
promise: Keep a tombstone long enough for an offline consumer to read it, but still remove it on time.

groups:
  - name: broker
    protocol: kafka
    count: 1
    roles: [{name: the broker, label: B}]
    settings: [default_replication_factor=1, num_partitions=1, cleanup_policy=compact, segment_bytes=$segment_bytes, delete_retention_ms=$retention_ms, min_cleanable_dirty_ratio=0.1]
    peers: [broker, producer, consumer]
  - name: producer
    protocol: producer
    count: 1
    roles: [{name: the producer, label: P}]
    settings: [client_id=producer, topic=prices, autostart=false, batch_size=1, rate=4, keys=cola tea cake, key_distribution=in-turn, "values="]
    peers: [broker, producer]
  - name: consumer
    protocol: consumer
    count: 1
    roles: [{name: the consumer, label: C}]
    settings: [client_id=consumer, topic=prices, assignment=all, record_ms_min=20, record_ms_max=20, max_poll_records=500]
    peers: [broker, consumer]

task:
  kind: tune
  revision: 1
  variants:
    - offline=5, offline_ms=5000, limit=8, rest_ms=3000
    - offline=7, offline_ms=7000, limit=10, rest_ms=3000
    - offline=9, offline_ms=9000, limit=12, rest_ms=3000
  goal: >-
    Four prices of almost 80 bytes each arrive every second, and the key “soup” is deleted just as the consumer goes offline for $offline seconds.
    The consumer must be guaranteed to read the tombstone, but the tombstone must be gone $limit seconds after the deletion.
  dials:
    - {name: retention_ms, title: Tombstone retention, start: 1000, min: 0, max: 30000, step: 500, unit: ms}
    - {name: segment_bytes, title: Segment size, start: 160, min: 160, max: 1600, step: 80, unit: bytes}
  prepare:
    - do: do n2 send soup 5.00
      until: [{event: consumer.Read key=soup}]
  workload:
    - do: set n3 paused=true
      wait_ms: 600
    - do: [do n2 delete soup, set n2 autostart=true]
      wait_ms: $offline_ms
      until: [{event: kafka.Record key=soup tombstone=true, as: deleted}]
    - do: set n3 paused=false
      wait_ms: $rest_ms
      readings:
        - {as: seen, measure: count event='consumer.Read key=soup tombstone=true', from: deleted}
        - {as: gone, measure: count event='kafka.Cleaned why=DELETED', from: deleted}
        - {as: protected, measure: count event='kafka.Kept expires_in_ms>=$offline_ms', from: deleted}
        - {as: segments, measure: count event='kafka.Rolled topic=prices', from: deleted}
  conditions:
    - text: The consumer reads the tombstone
      check: "{seen} = 1"
      failed: The cleaner removed the tombstone before the consumer returned, so the consumer still shows soup.
    - text: The tombstone is removed within $limit seconds
      check: "{gone} = 1"
      failed: The tombstone was still in the log after $limit seconds.
    - text: The broker starts at most $limit new segments in that time
      check: "{segments} <= $limit"
      found: The number of new segments was {segments}.
    - text: The tombstone's expiry timer covers the whole outage
      since: 1
      check: "{protected} > 0"
      failed: The cleaner started no timer of at least $offline seconds. A shorter timer works only if the cleaner happens to run late.
  hints:
    - The retention period starts when the cleaner first reaches the tombstone, and a later run removes the tombstone. Each run needs a newly closed segment.
    - Choose segments that take a little over a second to fill, and a retention period that just covers the time that the consumer is offline.
    - Set the segment size to 400 bytes and the tombstone retention to $offline_ms ms.
  lesson: >-
    Tombstone retention must cover the longest time that a consumer can be offline.
    The cleaner also waits for segments to close, so with large segments a tombstone can stay well beyond its retention period.
  solution:
    settings: [retention_ms=$offline_ms, segment_bytes=400]
  mistakes:
    - {title: Removing tombstones too soon, settings: [retention_ms=1000, segment_bytes=400]}
    - {title: Keeping tombstones too long, settings: [retention_ms=15000, segment_bytes=400]}
    - {title: Relying on large segments to delay the cleaner, settings: [retention_ms=0, segment_bytes=1440]}
    - {title: Using tiny segments, settings: [retention_ms=$offline_ms, segment_bytes=160]}
