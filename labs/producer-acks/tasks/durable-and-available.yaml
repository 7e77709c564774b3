title: Durable and still available
promise: Keep accepting writes when one follower fails, without ever relying on a single replica.

# The followers lose only their link to the leader, so the controller (n5) never removes them from the ISR itself.
groups:
  - name: brokers
    protocol: kafka
    count: 5
    roles: [{name: broker 1, label: B1}, {name: broker 2, label: B2}, {name: broker 3, label: B3},
            {name: broker 4, label: B4}, {name: broker 5, label: B5}]
    settings: [min_insync_replicas=$min_isr, replica_lag_time_max_ms=$lag_ms, broker_heartbeat_interval_ms=300, auto_create_topics_enable=false]
    peers: [brokers, producer]
  - name: producer
    protocol: producer
    count: 1
    roles: [{name: the producer, label: P}]
    settings: [topic=notes, autostart=false, acks=$acks, "keys=", "values=", request_timeout_ms=10000, delivery_timeout_ms=60000, retry_backoff_ms=500]
    peers: [brokers, producer]

task:
  kind: tune
  revision: 1
  variants:
    - stall=1200, limit=2500, best=1750
    - stall=2200, limit=3500, best=2750
    - stall=3200, limit=4500, best=3750
  earlier:
    - before: 1
      variants:
        - stall=1000, limit=2500, best=1750
        - stall=2000, limit=3500, best=2750
        - stall=3000, limit=4500, best=3750
  chapters: [isr-shrinks]
  goal: >-
    Broker 3 stalls for $stall ms and recovers. Later, it loses its link to the leader, and then broker 2 does too.
    Keep writes flowing while two replicas are connected, but never acknowledge a record that only the leader has.
  dials:
    - {name: acks, title: Acknowledgments (acks), start: "1", choices: ["1", all]}
    - {name: min_isr, title: Minimum ISR (min.insync.replicas), start: "1", choices: ["1", "2", "3"]}
    - {name: lag_ms, title: "Follower timeout, replica.lag.time.max.ms", start: 6000, min: 500, max: 10000, step: 250, unit: ms}
  runs: 2
  prepare:
    - until:
        - {event: kafka.Broker node=n1, count: 5, after: run, then: do n1 topic notes 1 3}
        - {event: kafka.Led leader=1, count: 3}
  workload:
    - do: do n6 send - A
      until: [{event: producer.Confirmed}]
      wait_ms: 1000
    - do: [hold n3 n1, do n6 send - B]
      wait_ms: $stall
      readings: [{as: shrank, measure: count event='kafka.InSync node=n1'}]
    - do: hold n3 n1 --off
      wait_ms: 2000
    - do: [cut n1/n3, do n6 send - C]
      until: [{event: producer.Chose value=C, as: sent}, {event: producer.Confirmed numbers=3, as: acknowledged}]
      within_ms: 10000
      wait_ms: 1000
      failed: Record C was not acknowledged within 10 seconds, although two replicas were still connected.
    - do: [cut n1/n2, do n6 send - D]
      wait_ms: 8000
      readings: [{as: unsafe, measure: count event='producer.Confirmed numbers=4'}]
  conditions:
    - text: The short stall does not shrink the ISR
      check: "{shrank} = 0"
      failed: The leader removed broker 3 from the ISR during a stall of only $stall ms.
    - text: After one follower fails, a write is acknowledged within $limit ms
      check: "{acknowledged - sent} <= $limit ms"
      found: "Record C was acknowledged after {acknowledged - sent}."
    - text: No record is acknowledged while only the leader has it
      check: "{unsafe} = 0"
      failed: Record D was acknowledged although no follower could copy it.
  hints:
    - With acks=all, the leader waits for every in-sync replica. It rejects the write if the ISR has fewer members than min.insync.replicas.
    - A follower that is cut off from the leader blocks writes until it leaves the ISR. These followers still send heartbeats, so that takes replica.lag.time.max.ms. That time must be longer than the stall but shorter than $limit ms.
    - Set acks to all, min.insync.replicas to 2, and replica.lag.time.max.ms to $best ms.
  lesson: >-
    With three replicas, acks=all and min.insync.replicas=2 tolerate one failure and never rely on a single replica.
    A shorter replica.lag.time.max.ms (30 seconds by default in Kafka) unblocks writes sooner, but it also removes followers that are only briefly slow.
    A broker that crashes leaves the ISR when its session expires, after 9 seconds by default.
  solution:
    settings: [acks=all, min_isr=2, lag_ms=$best]
  mistakes:
    - {title: Letting the ISR shrink to the leader, settings: [acks=all, min_isr=1, lag_ms=$best]}
    - {title: Requiring all three replicas, settings: [acks=all, min_isr=3, lag_ms=$best]}
    - {title: Removing followers too quickly, settings: [acks=all, min_isr=2, lag_ms=500]}
    - {title: Waiting too long for a follower, settings: [acks=all, min_isr=2]}
