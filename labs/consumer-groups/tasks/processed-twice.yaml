title: A duplicate without a crash
promise: Get a record processed twice while every consumer stays alive.

groups:
  - name: consumers
    protocol: consumer
    count: 3
    roles: [{name: consumer 1, label: C1}, {name: consumer 2, label: C2}, {name: consumer 3, label: C3}]
    settings: [topic=clicks, group_id=analytics, session_timeout_ms=5000, heartbeat_interval_ms=500, auto_commit_interval_ms=8000, max_poll_interval_ms=600000]
    peers: [consumers, broker]
  - name: broker
    protocol: kafka
    count: 1
    roles: [{name: the broker, label: B}]
    settings: [num_partitions=3, default_replication_factor=1]
    peers: [broker, producer, consumers]
  - name: producer
    protocol: producer
    count: 1
    roles: [{name: the producer, label: P}]
    settings: [topic=clicks, partitioner=round-robin, rate=3, "keys=", "values=click"]
    peers: [broker, producer]

controls:
  - {kind: kill, title: Kill}
  - {kind: pause, title: Pause}
  - {kind: do, title: Leave, setting: leave}
  - {kind: do, title: Join, setting: join}

task:
  kind: cause
  revision: 1
  variants: ["partition=0, owner=1, other=2", "partition=1, owner=2, other=3", "partition=2, owner=3, other=1"]
  goal: >-
    Get a record in partition $partition processed twice, without killing or restarting any node.
    The consumers commit their offsets every 8 seconds, and the session timeout is 5 seconds.
  prepare:
    - until: [{event: consumer.Began, count: 3, after: run}]
  conditions:
    # A repeat starts at the committed offset, so this follows the first record that was processed after the last commit.
    - text: A record in partition $partition is processed twice
      until:
        - {event: consumer.Read partition=$partition, catch: ["record = offset"]}
        - event: consumer.Read partition=$partition offset=$record
          unless: kafka.Bookmark partition=$partition offset>$record
      missing: No record has been repeated yet.
      found: "The record at offset {record} was processed twice."
    - text: No node is killed or restarted
      unless: exit
      failed: A process ended. Start over and find a way that keeps every process alive.
    - text: You do not change any settings or offsets
      since: 1
      unless: [operator command.set, order verb=seek]
      failed: You changed a setting or moved a consumer's offset by hand.
  hints:
    - A record is repeated when its partition moves before its offset has been committed. A consumer that leaves the group normally commits first.
    - The coordinator sees only heartbeats, so it cannot tell a crashed consumer from a stalled one.
    - Click $n$owner and choose Pause when it has processed some records but has not committed them yet. Wait until its session times out and another consumer takes over partition $partition.
  lesson: >-
    A consumer that stalls for longer than the session timeout loses its partitions before it can commit, just as if it had crashed.
    A long garbage collection pause is therefore enough to cause duplicates, so processing must be idempotent.
  essential: '^(cut|link|hold)|^pause|^disk'
  solution:
    steps: [{wait_ms: 11000}, {do: pause n$owner}]
  mistakes:
    - {title: Killing the consumer, steps: [{wait_ms: 3000}, {do: kill n$owner}]}
    - {title: Leaving the group normally, steps: [{wait_ms: 3000}, {do: do n$owner leave}]}
    - {title: Pausing the consumer only briefly, steps: [{wait_ms: 3000}, {do: pause n$owner, wait_ms: 2000}, {do: resume n$owner}]}
    - {title: Pausing another consumer, steps: [{wait_ms: 3000}, {do: pause n$other}]}
    - title: Rewinding the consumer by hand
      steps: [{wait_ms: 3000}, {do: do n$owner seek start}]
