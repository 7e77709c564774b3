# Share links from version 1.2.0 replay this revision, so its commands and waits must not change.
sandbox:
  shape: recovery
  revision: 5
  strip: hide
  intro: A producer writes prices to a log, and a consumer builds a table from it. Update the prices, switch the log cleaner on, and then delete a key.
  hint: The consumer goes offline just before a deletion. Segments are tiny here, and the cleaner is slowed down.
  # The request timeouts are longer than a round trip over a slow link.
  groups:
    - name: broker
      protocol: kafka
      count: 1
      settings: [default_replication_factor=1, num_partitions=1, segment_bytes=160, min_cleanable_dirty_ratio=0.01, cleaner_bytes_per_s=4000]
      peers: [broker, producer, consumer]
      roles: [{name: the broker, label: B}]
    - {name: producer, protocol: producer, count: 1, settings: [topic=prices, request_timeout_ms=2500, by_itself=false, rate=4, batch_size=1, keys=tea cake, values=2 3 4 6 7], peers: [broker, producer], roles: [{name: the producer, label: P}]}
    - {name: consumer, protocol: consumer, count: 1, settings: [client_id=consumer, topic=prices, request_timeout_ms=2500, assignment=all, record_ms_min=20, record_ms_max=20, fetch_max_wait_ms=100], peers: [broker, consumer], roles: [{name: the consumer, label: C}]}
  show: [segments, tombstone, table, mistakes, offline]
  prepare:
    until:
      - {event: producer.Learned partitions=1, after: run, then: do n2 send soup 5 tea 2 cake 4}
      - {event: consumer.Read key=cake}
    within_ms: 20000
  dials:
    # Retention is unlimited, so the policy `delete` removes nothing.
    - {as: cleaner, label: Log cleaner, choices: [{label: "Off", value: delete}, {label: "On", value: compact}]}
    - {as: retention, label: Keep tombstones for, if: "{cleaner} = 2", choices: [{label: 0.5 s, value: 500}, {label: 2.5 s, value: 2500}, {label: 1 day, value: 86400000}]}
    - {as: offline, label: Consumer offline, input: true, choices: [{label: Never, value: 0}, {label: 2 s, value: 2000}, {label: 4 s, value: 4000}]}
  common:
    restore: {pace: 1, do: [set n2 autostart=false, set n3 paused=false]}
    readings:
      - {as: written, measure: "count event='kafka.Record'"}
      - {as: removed, measure: "count event='kafka.Cleaned why=SUPERSEDED'"}
      - {as: swaps, measure: "count event='kafka.Replaced'", from: removed}
  actions:
    - name: update
      label: Update prices
      explains: "{disturbed} = 0 or {written} > 0"
      steps:
        - {pace: 0.2, do: [do n1 config prices cleanup.policy=$cleaner delete.retention.ms=$retention, set n2 autostart=true]}
        - {if: "{cleaner} = 2", wait_ms: 500}
        - {pace: 0.6, wait_ms: 1600}
        - {do: set n2 autostart=false, wait_ms: 400}
        - {pace: 1}
      row: "Update, cleaner: {cleaner}"
      found: [{if: "{swaps} > 0", say: "Compaction removed {removed|outdated record|outdated records}"}, The log grows with every update]
      tell:
        - {of: written, at: producer, say: "Each update appends a record, although the consumer's table needs only the latest value of each [key]."}
        - {of: removed, at: segments, if: "{removed} > 0", say: "The [log cleaner] keeps each key's latest record, and [offsets] never change. It skips the [active segment]."}
    - name: delete
      label: Add and delete soup
      explains: "{disturbed} = 0 or {tombstone} >= 0 and {restarts} = 0"
      steps:
        - pace: 0.8
          do: [do n1 config prices cleanup.policy=$cleaner delete.retention.ms=$retention, do n2 send soup 5]
          until: [{event: consumer.Read key=soup value=5}]
          within_ms: 1500
          optional: true
        - {if: "{offline} > 0", do: set n3 paused=true}
        - {wait_ms: 400} # A pending fetch would still deliver the tombstone.
        - do: [do n2 delete soup, set n2 autostart=true]
          until: [{event: kafka.Record tombstone=true, as: deleted, catch: "tombstone = offset"}]
          within_ms: 1500
          optional: true
        - {if: "{offline} > 0", wait_ms: 2000}
        - {if: "{offline} > 2000", wait_ms: 2000}
        - {do: set n3 paused=false, wait_ms: 500}
        - {if: "{tombstone} >= 0 and {cleaner} = 2 and {retention} <= 2500", until: [{event: kafka.Cleaned why=DELETED offset=$tombstone, after: deleted}], within_ms: 4000, optional: true}
        - {pace: 1, do: set n2 autostart=false, wait_ms: 400}
        - {if: "{tombstone} >= 0 and {disturbed} = 1", until: [{event: consumer.Read offset>=$tombstone, after: deleted}], learner_does: resume n3, within_ms: 3000, optional: true}
        - {if: "{disturbed} = 1", wait_ms: 300}
      readings:
        - {as: written, measure: "count event='kafka.Record'"}
        - {as: removed, measure: "count event='kafka.Cleaned why=SUPERSEDED'"}
        - {as: reads, measure: "count event='consumer.Read offset>=$tombstone'"}
        - {as: seen, measure: "count event='consumer.Read offset=$tombstone'"}
        - {as: expired, measure: "count event='kafka.Cleaned why=DELETED offset=$tombstone'"}
        - {as: restarts, measure: "count event='start node=n3'"}
      row: [{if: "{cleaner} = 1", say: "Delete, cleaner: Off"}, {if: "{offline} = 0", say: "Kept {retention}, online"}, "Kept {retention}, offline {offline}"]
      found:
        - {if: "{reads} > 0 and {seen} = 0", say: The consumer missed the deletion}
        - {if: "{seen} > 0", say: The consumer saw the deletion}
        - The producer adds “soup” and then deletes it
      tell:
        - {at: producer, of: written, say: "To delete “soup”, the producer writes a [tombstone], which stays in the log until the [log cleaner] removes it."}
        - {of: seen, at: table, if: "{seen} > 0", say: "The consumer read the tombstone and removed “soup” from its table."}
        - {of: expired, at: tombstone, if: "{expired} > 0", say: "The cleaner kept the tombstone for at least {retention} (delete.retention.ms), and then removed it."}
        - {of: reads, at: mistakes, if: "{reads} > 0 and {seen} = 0", say: "The consumer returned too late, so nothing told it about the deletion."}
  results:
    - {title: Records removed, value: none, say: [{if: "{written} >= 5", say: "{removed}"}]}
    - {title: Deletion, better: higher, value: "{seen}", say: [{if: "{seen} > 0", say: seen}, {if: "{reads} > 0 and {restarts} = 0", say: missed}]}
    - {title: Tombstone, say: [{if: "{expired} = 0", say: stored}, {if: "{expired} > 0", say: removed}]}
  experiments:
    - {goal: "Let outdated prices pile up in the log, and then get rid of them.", reached: "{removed} >= 3 and {swaps} > 0", show_me: update cleaner=compact}
    - goal: Delete “soup” without the consumer ever finding out.
      reached: "{reads} > 0 and {seen} = 0 and {restarts} = 0"
      show_me: delete cleaner=compact offline=4000
    - goal: Let an offline consumer see the deletion, and still have the tombstone removed.
      reached: "{offline} > 0 and {retention} > {offline} and {seen} > 0 and {expired} > 0"
      show_me: delete cleaner=compact retention=2500 offline=2000
