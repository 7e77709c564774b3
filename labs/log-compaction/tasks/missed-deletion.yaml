title: A deleted key that stays
promise: Find out why a consumer that was briefly offline still shows a deleted key.

# Each record is a batch of its own, and four batches fill a segment.
groups:
  - name: broker
    protocol: kafka
    count: 1
    roles: [{name: the broker, label: B}]
    settings: [default_replication_factor=1, num_partitions=1, segment_bytes=320, min_cleanable_dirty_ratio=0.1, cleaner_bytes_per_s=1000, cleanup_policy=$policy, retention_bytes=$bytes, delete_retention_ms=$keep]
    flaws: [$flaw]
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
    settings: [client_id=consumer, topic=prices, assignment=all, record_ms_min=20, record_ms_max=20, fetch_max_wait_ms=200]
    peers: [broker, consumer]

controls:
  - {kind: command, title: Delete soup, line: do n2 delete soup}
  - {kind: command, title: Send four prices, line: do n2 send cola 2.70 tea 2.20 cola 2.90 tea 2.40}
  - {kind: command, title: Take the consumer offline, line: set n3 paused=true}
  - {kind: command, title: Bring it back online, line: set n3 paused=false}

task:
  kind: diagnose
  revision: 1
  variants:
    - bug=same-pass, flaw=forget-tombstones-early, policy=compact, bytes=-1, keep=86400000
    - bug=short-retention, flaw=, policy=compact, bytes=-1, keep=24
    - bug=size-limit, flaw=, policy=delete, bytes=350, keep=86400000
  goal: >-
    This topic should keep each tombstone for a day, but a consumer that was briefly offline still shows a deleted key.
    Reproduce the problem with the key “soup”, and then identify the cause.
  prepare:
    - do: do n2 send cake 3.90 soup 5.00 cola 2.50 tea 2.10
      until: [{event: consumer.Read offset=3, as: stocked}]
  conditions:
    - text: Soup is deleted, but the consumer has not read the tombstone
      until: [{event: kafka.Record key=soup tombstone=true, catch: "stone = offset"}]
      unless: consumer.Read key=soup tombstone=true
      missing: The log has no unread tombstone for soup. If the consumer has already dropped soup, start over.
    - text: The consumer reads past the deletion and still shows soup
      needs_previous: true
      until: [{event: consumer.Read offset>$stone, as: skipped}]
      readings: [{as: told, measure: count event='consumer.Read key=soup tombstone=true', from: stocked}]
      check: "{told} = 0"
      missing: The consumer has not read any record that follows the tombstone.
      failed: The consumer has already read an earlier tombstone for soup. Start over to try again.
      found: The consumer skipped to offset {skipped.offset} and never saw the tombstone.
    - text: The broker keeps its settings, and the consumer keeps its position
      since: 1
      unless: [operator command.set nodes=1, order verb=config, order verb=seek, exit node=n3]
      failed: You reconfigured the broker, or you moved or killed the consumer. Take the consumer offline instead.
  answer: $bug
  causes:
    - name: short-retention
      text: The tombstone retention period is far too short.
      symptom: With that mistake, the tombstone survives the pass that removes the old soup price, but the next pass removes it.
    - name: same-pass
      text: The cleaner removes a tombstone the first time that it reaches it.
      symptom: With that bug, the tombstone and the old soup price disappear in the same pass, while the cake price stays.
    - name: size-limit
      text: The topic deletes its oldest segments instead of compacting them.
      symptom: With that mistake, whole segments disappear, including the only cake price.
    - name: skips-ahead
      text: The consumer jumps to the end of the log when it comes back online.
      symptom: With that bug, the tombstone would still be in the log, and the consumer would miss new prices too.
  hints:
    - The consumer must be offline from before the deletion until the tombstone is gone. The broker removes records only after a segment closes.
    - Send four prices at a time, and look at the log after each click. Does the tombstone disappear together with the old soup price? Does the cake price survive?
    - >-
      Take the consumer offline, delete soup, and click "Send four prices" until the tombstone is gone. Then bring the consumer back online.
      If the cake price is gone too, the topic deletes whole segments. Otherwise, count your clicks. If the tombstone vanished after the first click,
      the cleaner removed it on its first pass. If it lasted until the second click, its retention period is too short.
  lesson: >-
    A consumer learns about a deletion only by reading the tombstone, and a gap in the offsets causes no error.
    If a tombstone is removed too early for any reason, a slow consumer keeps a key that no longer exists.
  solution:
    steps:
      - {do: set n3 paused=true, wait_ms: 1000}
      - {do: do n2 delete soup, wait_ms: 1000}
      - {do: do n2 send cola 2.70 tea 2.20 cola 2.90 tea 2.40, wait_ms: 3000}
      - {do: do n2 send cola 2.70 tea 2.20 cola 2.90 tea 2.40, wait_ms: 3000}
      - {do: do n2 send cola 2.70 tea 2.20 cola 2.90 tea 2.40, wait_ms: 3000}
      - {do: set n3 paused=false}
  mistakes:
    - title: Deleting soup while the consumer is online
      steps: [{do: do n2 delete soup, wait_ms: 1000}, {do: do n2 send cola 2.70 tea 2.20 cola 2.90 tea 2.40}]
    - title: Coming back while the tombstone is in the active segment
      steps: [{do: set n3 paused=true, wait_ms: 1000}, {do: do n2 delete soup, wait_ms: 5000}, {do: set n3 paused=false}]
    - title: Skipping the tombstone by hand
      steps:
        - {do: set n3 paused=true, wait_ms: 1000}
        - {do: do n2 delete soup, wait_ms: 1000}
        - {do: do n2 send cola 2.70, wait_ms: 1000}
        - {do: do n3 seek 5}
        - {do: set n3 paused=false}
