# One broker stores the same prices in two topics: one is compacted, and the other uses retention. Each record is a batch
# of its own and four batches fill a segment, so the segments are the same in every run. The cleaner is slowed down.
name: log-compaction
title: Log Compaction
group: kafka
revision: 2
promise: How Kafka shrinks a log without losing the latest value of any key.
question: Which records can a log discard and still rebuild the current state?
seconds: 101
strip: hide
chapters: [old-values, inside-the-cleaner]

terms:
  - {name: key, say: "The part of a record that identifies its subject. Here, the key is an item and the value is its price.", words: [keys]}
  - {name: changelog, say: "A log in which each record updates one key. Replaying it rebuilds a table of current values."}
  - {name: segment, say: One of the files in which Kafka stores a partition., words: [segments]}
  - {name: active segment, say: "The newest segment, to which the broker appends records. It is never compacted."}
  - {name: log cleaner, say: The background threads in a broker that compact its logs.}
  - {name: log compaction, say: Removing each record that a later record with the same key has replaced.}
  - {name: offset, say: "The number that a record gets when it is appended to the log. Compaction never changes it.", words: [offsets]}
  - {name: retention, say: "Deleting the oldest segments when they pass an age limit or the log passes a size limit, regardless of their keys."}
  - {name: tombstone, say: "A record with a key and a null value, which means that the key has been deleted.", words: [tombstones]}

ending:
  what: >
    Compaction keeps at least the latest record for each key, so a consumer can rebuild the current state from a short log.
    Older values are lost, and a consumer that falls too far behind can miss a deletion.
  alternatives:
    - {name: Retention, when: "You need every recent event, such as each payment. This is Kafka's default."}
    - {name: Compaction, when: "You need only each key's latest value, such as an account's balance."}
    - {name: Both, when: "You need only the latest values, and keys that are no longer updated should expire."}
  real_systems: >
    In Kafka, cleanup.policy selects retention, compaction or both, and delete.retention.ms sets how long tombstones are kept.
    Kafka Streams restores its tables from compacted changelogs. This lab shows Kafka 3 with tiny segments and short-lived
    tombstones. Compaction works the same way in Kafka 4.
  show: [original, table, counts]
  at: rebuilt
  next:
    - {say: Exactly-Once Semantics, hint: "What happens when a producer sends the same record twice?", lab: exactly-once}
    - {say: Write-Ahead Log, hint: "How does a database decide which part of its log it can discard?", lab: wal}

groups:
  - name: broker
    protocol: kafka
    count: 1
    roles: [{name: the broker, label: B}]
    settings: [default_replication_factor=1, num_partitions=1, segment_bytes=320, min_cleanable_dirty_ratio=0.1, delete_retention_ms=200, cleaner_bytes_per_s=4000]
    peers: [broker, producer, first-consumer, second-consumer, second-producer, third-consumer]
  - name: producer
    protocol: producer
    count: 1
    roles: [{name: the producer, label: P}]
    settings: [client_id=producer, topic=prices, by_itself=false, rate=10, batch_size=1, keys=4, "values="]
    peers: [broker, producer]
  - name: first-consumer
    protocol: consumer
    count: 1
    roles: [{name: consumer 1, label: C1}]
    settings: [client_id=consumer 1, topic=prices, assignment=all, paused=true, record_ms_min=50, record_ms_max=50, max_poll_records=1]
    peers: [broker, first-consumer]
  - name: second-consumer
    protocol: consumer
    count: 1
    roles: [{name: consumer 2, label: C2}]
    settings: [client_id=consumer 2, topic=prices, assignment=all, paused=true, record_ms_min=50, record_ms_max=50, max_poll_records=1]
    peers: [broker, second-consumer]
  - name: second-producer
    protocol: producer
    count: 1
    roles: [{name: the second producer, label: P2}]
    settings: [client_id=second producer, topic=retained, by_itself=false, rate=10, batch_size=1]
    peers: [broker, second-producer]
  - name: third-consumer
    protocol: consumer
    count: 1
    roles: [{name: consumer 3, label: C3}]
    settings: [client_id=consumer 3, topic=retained, assignment=all, paused=true, record_ms_min=50, record_ms_max=50, max_poll_records=1]
    peers: [broker, third-consumer]

beats:
  - title: The log keeps growing
    show: [lanes, table, counts]
    do: [do n2 send coffee 2.50 tea 2.10 soup 5.00 coffee 2.70 coffee 2.90 tea 2.20 coffee 3.10 tea 2.40 cake 3.90, do n5 send coffee 2.50 tea 2.10 soup 5.00 coffee 2.70 coffee 2.90 tea 2.20 coffee 3.10 tea 2.40 cake 3.90]
    until:
      - {event: kafka.Record topic=prices offset=0, as: first}
      - event: kafka.Record topic=prices offset=8
        then: set n3 paused=false
      - {event: consumer.Read node=n3 offset=0, as: starts}
      - {event: consumer.Read node=n3 offset=8, as: through}
      - {event: kafka.Record topic=retained offset=8, after: start}
    within_ms: 20000
    tell:
      - {of: first, say: "A cafe stores its prices in a Kafka log. Each record holds a new price for one [key], such as coffee."}
      - {of: starts, at: position, say: "A new consumer replays this [changelog] to build a table of current prices."}
      - {of: through, at: table, pause: true, say: "The consumer reads nine records to get four prices, and every update makes the replay longer."}
    shot: {from: first, to: through, pace: 0.09}

  - title: Shrinking the log

  - title: Compaction versus retention
    show: [lanes, segments, table, counts, mistakes]
    do: do n1 config retained retention.bytes=350
    until:
      - event: kafka.Cleaned topic=retained
        as: expired
        then: [set n4 paused=false, set n6 paused=false]
      - {event: consumer.Read node=n4 offset=8, as: rebuilt}
      - {event: consumer.Read node=n6 offset=8, after: expired, as: incomplete}
      - {event: consumer.Read, count: 9, after: expired, as: both}
    within_ms: 20000
    tell:
      - {of: expired, at: offsets, pause: true, say: "The remaining records keep their original numbers, called [offsets]."}
      - {of: rebuilt, at: table, pause: true, say: "Consumer 2 skips the gaps and builds the same table from only four records."}
      - {of: both, at: mistakes, show: [other-topic], pause: true, say: "The alternative, [retention], deletes the oldest segments regardless of their keys. Here, the only soup record is lost."}
      - {of: both, at: segments, pause: true, say: "Compaction erases history, so use retention if every recent event matters."}
    shot: {from: expired, to: both, pace: 0.09}

  - title: Deleting a key
    show: [lanes, segments, table]
    do: set n4 paused=true
    until:
      - event: operator
        then: do n2 delete soup
      - {event: kafka.Record key=soup tombstone=true, as: deletes}
      - event: consumer.Read node=n3 key=soup tombstone=true
        as: dropped
        then: do n2 send tea 2.50 coffee 3.20 tea 2.60
      - {event: kafka.Cleaned topic=prices offset=7, as: prices_removed}
      - event: kafka.Replaced
        then: do n2 send coffee 3.30 tea 2.70 coffee 3.40 tea 2.80
      - {event: kafka.Cleaned why=DELETED offset=9, as: tombstone_removed}
      - {event: kafka.Cleaned topic=prices offset=13, as: all_removed}
      - {event: kafka.Replaced}
    within_ms: 20000
    tell:
      - {of: deletes, pause: true, say: "To delete soup, a producer writes a record with a null value, called a [tombstone]."}
      - {of: dropped, at: table, pause: true, say: "Consumer 1 reads the tombstone and drops soup from its table."}
      - {of: prices_removed, pause: true, say: "Compaction removes the outdated prices but keeps the tombstone for now."}
      - {of: all_removed, at: tombstone, pause: true, say: "A later compaction removes the tombstone. By default, Kafka waits at least a day."}
    shot: {from: deletes, to: all_removed, pace: 0.4}

  - title: Consumer 2 returns

exercises:
  - name: removable-record-count
    after_beat: 2
    situation: A new consumer must still be able to build the same table.
    ask: At most how many records can Kafka remove?
    choices: [None, Two, Five]
    show: [lanes, segments, table, counts]
    hide: [segments]
    do: do n1 config prices cleanup.policy=compact
    until:
      - {event: kafka.Noted, as: scans}
      - {event: kafka.Noted offset=2, as: marks}
      - {event: kafka.Cleaned offset=5, as: removes}
      - {event: kafka.Replaced, as: cleaned}
    within_ms: 20000
    measure: field of=cleaned name=kept
    when: ["= 8", "> 3 and < 8", "= 3"]
    prove: [scans, removes, cleaned]
    found: Kafka removes five records
    wrong:
      - The table depends only on each key's latest price.
      - Kafka can also remove records from the middle of the log.
      - ""
    tell:
      - {of: scans, at: active-segment, pause: true, say: "Kafka splits the log into [segments] and appends only to the [active segment]."}
      - {of: marks, at: cleaner, show: [cleaner], say: "The [log cleaner] finds each key's latest record, but skips the active segment."}
      - {of: removes, pause: true, say: "The cleaner then removes the five outdated records. This is [log compaction]."}
    shot: {from: scans, to: removes, pace: 0.035}

  - name: missed-tombstone
    after_beat: 5
    situation: Consumer 2 was offline. It keeps its table and resumes reading at offset 9.
    ask: What will its table show for soup?
    choices: [The old price, No entry, An error]
    show: [lanes, segments, table, mistakes]
    do: set n4 paused=false
    until:
      - {event: consumer.Read node=n4, as: resumes}
      - {event: consumer.Read node=n4 offset=16, as: stale}
    within_ms: 30000
    measure: count event='consumer.Read node=n4 key=soup'
    when: ["= 0", "> 0", "< 0"]
    prove: [tombstone_removed, resumes, stale]
    found: Consumer 2 keeps a deleted key
    wrong:
      - ""
      - The tombstone was already gone, so nothing told consumer 2 about the deletion.
      - Gaps are normal in a compacted log, so skipping offset 9 causes no error.
    tell:
      - {of: stale, at: mistakes, show: [tombstone], pause: true, say: "The tombstone at offset 9 was gone, so consumer 2 never learned of the deletion."}
      - {of: stale, at: tombstone, pause: true, say: "A consumer must catch up before Kafka removes the tombstone, or else rebuild its table from the start of the log."}
    shot: {from: resumes, to: stale, pace: 0.3}

invariants:
  - {text: "The log stores the producer's records once and in order", checker: kafka, invariant: once}
  - {text: The compacted log yields the same table as the full log, checker: kafka, invariant: table}
  - {text: An offset refers to the same record before and after compaction, checker: kafka, invariant: readers}
  - {text: A tombstone is kept longer than the records that it deletes, checker: kafka, invariant: deletions}

flaws:
  - flaw: forget-tombstones-early
    title: Remove tombstones immediately
    text: The cleaner removes a tombstone together with the records that it deletes, so a consumer that is only slightly behind misses the deletion.
    refutes: kafka/deletions
    do: do n2 send coffee 2.50 tea 2.10 cake 3.90 soup 5.00
    until:
      - {event: kafka.Record key=coffee, then: do n1 config prices cleanup.policy=compact}
      - {event: kafka.Record key=soup, then: do n2 delete soup}
      - {event: kafka.Record key=soup tombstone=true, then: do n2 send coffee 2.60 tea 2.20 coffee 2.70 tea 2.30 coffee 2.80 tea 2.40 coffee 2.90 tea 2.50 coffee 3.00 tea 2.60}
      - {event: kafka.Replaced}

goals:
  - ask: Make consumer 1 miss a deletion.
    hint: Take it offline, let the producer send prices and tombstones, and bring it back after a tombstone has expired.
    until:
      - {event: operator line='set n3 paused=true'}
      - {event: kafka.Record tombstone=true, unless: operator line='set n3 paused=false', catch: "stone = offset"}
      - {event: kafka.Cleaned why=DELETED offset>=$stone, unless: operator line='set n3 paused=false'}
      - {event: consumer.Read node=n3 offset>$stone}

figure:
  name: log-compaction
  caption: The number of records that remain after compaction, for different numbers of keys.

controls:
  - {kind: setting, title: Send automatically, setting: by_itself, choices: ["true", "false"], group: producer}
  - {kind: setting, title: Records per second, setting: rate, min: 1, max: 100, step: 1, log_scale: true, group: producer}
  - {kind: setting, title: Number of keys, setting: keys, choices: ["2", "4", "8", "100"], group: producer}
  - {kind: setting, title: Percentage of tombstones, setting: deletes, min: 0, max: 50, step: 5, group: producer}
  - {kind: setting, title: Segment size in bytes, setting: segment_bytes, min: 160, max: 4800, step: 80, group: broker}
  - {kind: setting, title: Minimum dirty ratio, setting: min_cleanable_dirty_ratio, min: 0, max: 0.9, step: 0.1, group: broker}
  - {kind: setting, title: Tombstone retention, setting: delete_retention_ms, min: 0, max: 10000, step: 100, unit: ms, group: broker}
  - {kind: setting, title: Consumer 1 is offline, setting: paused, choices: ["true", "false"], group: first-consumer}
  - {kind: setting, title: Consumer 2 is offline, setting: paused, choices: ["true", "false"], group: second-consumer}
  - {kind: do, title: Rewind consumer 2, setting: seek start, group: second-consumer}
  - {kind: kill, title: Kill}
  - {kind: restart, title: Restart}
  - {kind: pace, title: Speed, min: 0.05, max: 2, step: 0.05, log_scale: true}
