title: Design a cleanup policy
promise: Decide what a topic keeps, and for how long, in a system that you have not seen before.

# One simulated second stands for a day. The broker checks its logs every 200 ms, so the tombstones' timers and the daily
# updates are slightly early, which keeps each removal within its day.
groups:
  - name: broker
    protocol: kafka
    count: 1
    roles: [{name: the broker, label: B}]
    settings: [default_replication_factor=1, num_partitions=1, cleanup_policy=$policy, min_cleanable_dirty_ratio=0, retention_ms=$kept_ms, delete_retention_ms=$kept_ms]
    peers: [broker, producer, returning, new]
  - name: producer
    protocol: producer
    count: 1
    roles: [{name: the producer, label: P}]
    settings: [topic=changes, autostart=false, batch_size=1, rate=1000, keys=D, "values="]
    peers: [broker, producer]
  - name: returning
    protocol: consumer
    count: 1
    roles: [{name: consumer 1, label: C1}]
    settings: [client_id=consumer 1, $reader]
    peers: [broker, returning]
  - name: new
    protocol: consumer
    count: 1
    roles: [{name: consumer 2, label: C2}]
    settings: [client_id=consumer 2, $reader]
    peers: [broker, new]

task:
  kind: tune
  goal: Choose what the log removes, and when.
  design:
    situations:
      - story: A store’s caches load customer addresses from a topic. Privacy rules require the store to erase closed accounts.
        answer: compact
        values: [away=3, quiet=12, deadline=7, files=6, best_days=4, best_segment=2]
      - story: A fraud detector looks for patterns in the changes to each account, so every change matters.
        answer: delete
        values: [away=4, deadline=8, files=4, best_days=5, best_segment=3]
      - story: Door controllers keep a table of valid badges. A revoked badge must not keep working.
        answer: compact
        values: [away=5, quiet=12, deadline=10, files=4, best_days=6, best_segment=3]
      - story: Rental cars report their mileage. Billing needs every report, and a new dashboard needs each car’s latest one.
        answer: delete
        values: [away=2, quiet=6, deadline=9, files=6, best_days=7, best_segment=2]
      - story: Mail servers keep a table of subscribers. People who unsubscribe must get no more mail.
        answer: compact
        values: [away=2, quiet=11, deadline=6, files=5, best_days=3, best_segment=3]
      - story: An audit service archives every change to a patient’s prescriptions.
        answer: delete
        values: [away=2, deadline=5, files=6, best_days=3, best_segment=2]
      - story: A search service rebuilds its index of member profiles whenever it adds a server.
        answer: compact
        values: [away=3, quiet=12, deadline=9, files=3, best_days=4, best_segment=4]
      - story: Smart meters report their readings. A forecast uses every reading, and a new map needs each meter’s latest one.
        answer: delete
        values: [away=3, quiet=5, deadline=10, files=3, best_days=6, best_segment=4]
    values:
      - quiet=0 # No consumer rebuilds the table.
      - reader=topic=changes, assignment=all, paused=true, record_ms_min=0, record_ms_max=0, retry_backoff_ms=10
      - compacts=($policy = compact)
      - days=$($compacts * $tombstone_days + (not $compacts) * $retention_days)
      - kept_ms=$(1000 * $days - 300 * $compacts)
      - timer_offset=$(5 + $segment_days + $compacts) # The record that fills or closes the segment of C's tombstone.
      - erased_after=$($segment_days + $compacts * $segment_days * ceil($days / $segment_days) + (not $compacts) * ($days - 1))
    facts:
      - {if: $quiet > 0, say: "Some keys change daily, but others stay unchanged for **just over $quiet days**."}
      - Retention removes a segment when its **newest record** expires.
      - With compaction, a tombstone’s timer starts when its segment closes. Once the timer expires, the cleaner may remove the tombstone **immediately** or wait until **a segment closes**, which can be the same day.
    worked_solution:
      - {if: $answer = compact, say: "Retention cannot keep one record for $quiet days and erase another within $deadline, so use **compaction**."}
      - {if: $answer = compact, say: "Tombstones must outlast the consumer’s $away days offline, so keep them for **$best_days days**."}
      - {if: $answer = delete, say: "Compaction discards intermediate values, so use **retention**. A record may still be needed after $($best_days - 1) days, so keep it for **$best_days days**."}
      - Starting a new segment **every $best_segment days** creates $(12 / $best_segment) files in 12 days.
      - A tombstone must wait for its segment to close, so it is gone within $best_segment + $best_days = $($best_segment + $best_days) days.
  dials:
    - {name: policy, title: Cleanup policy, start: delete, choices: [delete, compact], labels: [Retention, Compaction]}
    - {name: retention_days, if: not $compacts, title: Keep records for, start: 7, min: 2, max: 14, unit: days}
    - {name: tombstone_days, if: $compacts, title: Keep tombstones for, start: 1, min: 1, max: 14, unit: days}
    - {name: segment_days, title: Days per segment, start: 6, min: 1, max: 6}
  prepare:
    - until:
        - {event: producer.Learned partitions=1, after: run}
        - {event: consumer.Learned partitions=1, count: 2, after: run, then: [set n3 paused=false, do n2 send A 5 B 8 C 3]}
        - {event: consumer.Read key=C, then: set n3 paused=true}
        - {event: setting node=n3}
  workload:
    # These are the two worst cases. B's tombstone ends a segment, so it expires early. C's begins one, so it expires late.
    - do: [do n2 send 2, do n2 delete B]
      until:
        - {event: kafka.Record, as: left}
        - {event: kafka.Record key=B, then: [do n1 roll changes, set n1 segment_bytes=$(71 * $segment_days + 30), do n2 delete C]}
        - {event: kafka.Record key=C, as: deleted}
      wait_ms: 750
    - {do: [set n2 rate=1, do n2 send 30], wait_ms: $(1000 * $away - 450)}
    - {if: $compacts, do: do n1 clean changes, wait_ms: 50}
    - do: set n3 paused=false
      until: [{event: consumer.Read node=n3 offset>=$(6 + $away), as: returned}]
      readings:
        - {as: changes, measure: count event='consumer.Read node=n3'}
        - {as: deletions, measure: count event='consumer.Read node=n3 tombstone=true'}
    - if: $quiet > 0
      wait_ms: $(1000 * max(0, $quiet - $away))
    - if: $quiet > 0
      do: set n4 paused=false
      until: [{event: consumer.Read node=n4 offset>=$(6 + $quiet), as: rebuilt}]
      readings: [{as: oldest, measure: count event='consumer.Read node=n4 key=A'}]
    - until:
        - {event: kafka.Record offset=18, after: deleted}
        - {event: kafka.Record offset=$timer_offset, after: left, as: timer_started}
        - {event: kafka.Record offset=$($timer_offset + $days), as: timer_expired}
        - {event: kafka.Cleaned offset=6, after: deleted, as: erased}
      within_ms: 30000
      readings:
        - {as: segments, measure: count event='kafka.Rolled topic=changes offset>6 offset<=18', from: deleted}
        - {as: lifetime, measure: count event='kafka.Record key=D', from: deleted, to: erased}
  conditions:
    - if: $answer = compact
      text: A consumer that is offline for just over $away days learns of every deletion
      check: "{deletions} = 2"
      rule: $days > $away
      found: Consumer 1 read {deletions} of the 2 tombstones.
      headline: Consumer 1 missed a tombstone, so it still has a deleted key.
      hint: A tombstone’s timer can start as soon as the consumer leaves. It must still be running when the consumer returns.
      taught_by: puzzle outlast
      evidence: [{kind: picture, title: Consumer 1 returns on day $away, from: left, to: returned, show: [segments, table, mistakes, missed]}]
    - if: $answer = delete
      text: A consumer that is offline for just over $away days reads every change
      check: "{changes} = $(4 + $away)"
      rule: not $compacts and $days > $away
      found: Consumer 1 read {changes} of the $(4 + $away) changes.
      headline: The broker removed changes that consumer 1 had not read.
      hint: Which policy keeps a value after a newer one replaces it? The record must still be there when the consumer returns.
      taught_by: step 4
      evidence: [{kind: picture, title: Consumer 1 returns on day $away, from: left, to: returned, show: [segments, table, mistakes, missed, every-change]}]
    - if: $quiet > 0
      text: A new consumer finds the current value of every key
      check: "{oldest} = 1"
      rule: $compacts or $days > $quiet
      found: Consumer 2 found key A, which was $quiet days old.
      failed: Key A’s only record had expired.
      headline: Retention removed a value that was still current.
      hint: Retention ignores keys. Either it must outlast the oldest current value, or you need a policy that keeps each key.
      taught_by: step 4
      evidence: [{kind: picture, title: Consumer 2 starts on day $quiet, from: returned, to: rebuilt, show: [segments, table, mistakes, rebuilt]}]
    - text: A deleted key leaves no trace in the log after $deadline days
      check: "{lifetime} <= $deadline"
      rule: $erased_after <= $deadline
      borderline: $days <= $away
      found: Key C’s tombstone stayed for {lifetime|day|days}.
      headline: A deleted key stayed in the log past the deadline.
      hint: A tombstone waits for its segment to fill, and then for its timer. With compaction, it also waits for the next segment to close.
      taught_by: puzzle erase
      evidence:
        - kind: strip
          title: Erasing key C
          from: deleted
          to: erased
          marks:
            - {event: kafka.Rolled topic=changes offset>6, label: a segment closes, style: request}
          spans:
            - {from: deleted, to: erased, label: "in the log for {lifetime|day|days}"}
            - {from: timer_started, to: timer_expired, label: your $days-day timer}
          limit: $(1000 * $deadline)
          limit_label: "Deadline: $deadline days"
    - text: The broker creates at most $files segment files in 12 days
      check: "{segments} <= $files"
      rule: floor(12 / $segment_days) <= $files
      found: The broker created {segments|file|files}.
      headline: Short segments made the broker create too many files.
      hint: Longer segments need fewer files, but they delay every removal.
      taught_by: step 3
      evidence:
        - {kind: chart, title: Segment files, bars: [{label: In 12 days, value: "{segments}"}], limit: $files, limit_label: "Limit: $files"}
  lesson: >-
    Compaction keeps every key’s latest value, while retention keeps every recent change.
    Either policy’s timer must outlast any consumer’s absence, and long segments keep data much longer.
  solution:
    settings: [policy=$answer, retention_days=$best_days, tombstone_days=$best_days, segment_days=$best_segment]
  mistakes:
    - {title: Copying the time offline, settings: [policy=$answer, retention_days=$away, tombstone_days=$away, segment_days=$best_segment]}
    - {title: Copying the deadline, settings: [policy=$answer, retention_days=$deadline, tombstone_days=$deadline, segment_days=$best_segment]}
    - {title: Keeping everything as long as possible, settings: [policy=delete, retention_days=14, segment_days=$best_segment]}
    - {title: Relying on long segments to delay the cleaner, settings: [policy=compact, tombstone_days=1, segment_days=$($away + 1)]}
    - {title: Using the shortest segments, settings: [policy=$answer, retention_days=$best_days, tombstone_days=$best_days, segment_days=1]}
