title: Records that are never processed
promise: Find out why a consumer group fails to process some of its records.

# A record takes three seconds, so that the learner has time to act while a consumer is working on it.
groups:
  - name: consumers
    protocol: consumer
    count: 2
    roles: [{name: consumer 1, label: C1}, {name: consumer 2, label: C2}]
    settings: [topic=jobs, group_id=workers, session_timeout_ms=4000, heartbeat_interval_ms=500, record_ms_min=3000, record_ms_max=3000]
    flaws: $bug
    peers: [consumers, broker]
  - name: broker
    protocol: kafka
    count: 1
    roles: [{name: the broker, label: B}]
    settings: [num_partitions=2, default_replication_factor=1]
    peers: [broker, producer, consumers]
  - name: producer
    protocol: producer
    count: 1
    roles: [{name: the producer, label: P}]
    settings: [topic=jobs, autostart=false, partitioner=round-robin, rate=20, "keys=", "values=job"]
    peers: [broker, producer]

controls:
  - {kind: kill, title: Kill}
  - {kind: command, title: Send 10 records, line: do n4 send 10}

task:
  kind: diagnose
  revision: 1
  variants:
    - bug=commit-before-work, invariant=left-out
    - bug=poll-interval-too-short, invariant=progress
  chapters: [leaving-and-stalling]
  goal: >-
    Users report that the consumers never process some records. Each record takes three seconds to process.
    Make the problem happen, and then identify the bug.
  prepare:
    - until: [{event: consumer.Began, count: 2, after: run}]
  conditions:
    - text: The topic contains records
      until: [{event: kafka.Record topic=jobs}]
      missing: The broker has not stored any records yet.
    - text: The group skips a record or gets stuck on one
      violated: kafka/$invariant
      missing: No record has been skipped yet, and none has been processed five times in a row.
    - text: You do not change any settings or offsets
      since: 1
      unless: [operator command.set, order verb=seek]
      failed: You changed a setting or moved a consumer's offset by hand.
  answer: $bug
  causes:
    - name: unassigned
      text: The assignment leaves out a partition.
      symptom: With that bug, one partition would have no consumer even while the group is stable.
    - name: commit-before-work
      text: A consumer commits a record's offset before it processes the record.
      symptom: With that bug, the committed offset is already past the record in progress, so a crash skips that record.
    - name: poll-interval-too-short
      text: A record takes longer than the group allows between two polls (max.poll.interval.ms).
      symptom: With that bug, healthy consumers leave the group in the middle of each record, so the committed offsets never advance.
    - name: starts-at-end
      text: A new consumer of a partition ignores the committed offset and starts at the end.
      symptom: With that bug, a takeover would skip all of the waiting records instead of just one.
  hints:
    - Send some records and watch the committed offsets. Do they advance, and if so, when?
    - If the group seems healthy, kill a consumer while it is busy. Compare the last record that it finished with the offset at which the other consumer resumes.
    - Send 10 records and wait. If the group keeps rebalancing and commits nothing, the poll interval is too short. Otherwise, kill $n2 while it is busy. The takeover skips exactly one record, because its offset was committed too early.
  lesson: >-
    At-least-once delivery requires a consumer to finish a record first and then commit its offset while it is still a member of the group.
    A commit that comes too early loses the record in a crash, and one that comes too late is rejected, so the record is repeated.
  solution:
    steps:
      - {do: do n4 send 10, wait_ms: 5000}
      - {only: commit-before-work, do: kill n2}
      - {only: poll-interval-too-short, wait_ms: 15000}
  mistakes:
    - {title: Killing an idle consumer, steps: [{do: kill n2}]}
    - {title: Blaming the wrong cause, steps: [{do: do n4 send 10, wait_ms: 5000}, {do: kill n2}], cause: starts-at-end}
