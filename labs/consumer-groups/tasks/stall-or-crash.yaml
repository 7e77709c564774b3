title: Tell a stall from a crash
promise: Choose a session timeout that tolerates short stalls but still replaces a crashed consumer quickly.

groups:
  - name: consumers
    protocol: consumer
    count: 3
    roles: [{name: consumer 1, label: C1}, {name: consumer 2, label: C2}, {name: consumer 3, label: C3}]
    settings: [topic=clicks, group_id=analytics, session_timeout_ms=$session_ms, heartbeat_interval_ms=$heartbeat_ms, request_timeout_ms=5000]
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
    settings: [topic=clicks, partitioner=round-robin, rate=6, "keys=", "values=click"]
    peers: [broker, producer]

task:
  kind: tune
  variants: ["stall=1000, limit=2200, best=1600", "stall=1800, limit=3000, best=2400", "stall=2600, limit=3800, best=3200"]
  goal: >-
    Consumers sometimes stall for $stall ms. Make sure that a stall never causes a rebalance, but that a crashed consumer's
    partition is taken over within $limit ms. A consumer may send at most four heartbeats per second.
  dials:
    - {name: session_ms, title: Session timeout, start: 6000, min: 1000, max: 6000, step: 100, unit: ms}
    - {name: heartbeat_ms, title: Heartbeat interval, start: 900, min: 100, max: 900, step: 50, unit: ms}
  runs: 3
  prepare:
    - do: link all all --delay 10ms
      until: [{event: consumer.Began, count: 3, after: run}]
  workload:
    - wait_ms: 5000
      readings: [{as: heartbeats, measure: count event='kafka.Heard client=n1'}]
    # The stall begins just before a heartbeat is due, which is the worst case. The hold keeps that heartbeat from slipping out.
    - until: [{event: kafka.Heard client=n2, as: beat, then: hold n2 n4}]
    - wait_ms: $heartbeat_ms
    - do: pause n2
      wait_ms: $stall
    - do: [resume n2, hold n2 n4 --off]
      wait_ms: 3000
      readings: [{as: removed, measure: count event='kafka.Member what=EXPIRED', from: beat}]
    - until:
        - {event: kafka.Heard client=n3, then: kill n3}
        - {event: exit node=n3, as: crash}
        - {event: consumer.Began, count: 3, as: takeover}
  conditions:
    - text: The stall does not cause a rebalance
      check: "{removed} = 0"
      failed: The coordinator removed $n2, which had only stalled for $stall ms.
    - text: A crashed consumer's partition is taken over within $limit ms
      check: "{takeover - crash} <= $limit ms"
      found: "The takeover took {takeover - crash}."
    - text: A consumer sends at most 20 heartbeats in 5 seconds
      check: "{heartbeats} <= 20"
      found: "$N1 sent {heartbeats} heartbeats."
  hints:
    - A stall can begin just before a heartbeat is due. The coordinator then hears nothing for one heartbeat interval plus the whole stall.
    - After a crash, the coordinator waits for the session timeout. The other consumers learn of the rebalance only from their next heartbeat, so a short interval helps with both stalls and crashes.
    - Set the heartbeat interval to 300 ms and the session timeout to $best ms.
  lesson: >-
    The session timeout must exceed the longest stall plus one heartbeat interval, and a takeover can take as long as the timeout plus one more interval.
    A group that tolerates longer stalls therefore always recovers more slowly from a crash.
  solution:
    settings: [session_ms=$best, heartbeat_ms=300]
  mistakes:
    - {title: Setting the timeout to the length of the stall, settings: [session_ms=$stall, heartbeat_ms=300]}
    - {title: Setting the timeout to the limit, settings: [session_ms=$limit, heartbeat_ms=300]}
    - {title: Sending heartbeats as often as possible, settings: [session_ms=$best, heartbeat_ms=100]}
