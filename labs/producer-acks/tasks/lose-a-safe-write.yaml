title: Lose a record despite acks=all
promise: Make the cluster lose records that every in-sync replica has stored.

# The brokers n4 and n5 hold no replica. They keep the controller's quorum alive when two brokers are down.
groups:
  - name: brokers
    protocol: kafka
    count: 5
    roles: [{name: broker 1, label: B1}, {name: broker 2, label: B2}, {name: broker 3, label: B3},
            {name: broker 4, label: B4}, {name: broker 5, label: B5}]
    settings: [min_insync_replicas=2, broker_session_timeout_ms=1500, broker_heartbeat_interval_ms=300, replica_fetch_wait_max_ms=1000, auto_create_topics_enable=false]
    peers: [brokers, producer]
  - name: producer
    protocol: producer
    count: 1
    roles: [{name: the producer, label: P}]
    settings: [topic=notes, autostart=false, acks=all, rate=10, "keys=", "values=A B C D E F G H J K L M N P Q R S T U V W X Y Z", delivery_timeout_ms=600000, retry_backoff_ms=500]
    peers: [brokers, producer]

controls:
  - {kind: kill, title: Kill}
  - {kind: command, title: Send a record, line: do n6 send 1}
  - {kind: command, title: Allow unclean election, line: do n5 config notes unclean.leader.election.enable=true}
  - {kind: setting, title: Minimum ISR (min.insync.replicas), setting: min_insync_replicas, choices: ["1", "2", "3"], group: brokers}

task:
  kind: cause
  variants: ["stale=2, other=3, records=2", "stale=3, other=2, records=2", "stale=2, other=3, records=3", "stale=3, other=2, records=3"]
  goal: >-
    The producer uses acks=all, and brokers 1 to 3 hold the replicas.
    Make $n$stale the leader while it lacks at least $records acknowledged records.
  prepare:
    - until:
        - {event: kafka.Broker node=n1, count: 5, after: run, then: do n1 topic notes 1 3}
        - {event: kafka.Led leader=1, count: 3}
    - do: do n6 send 1
      until: [{event: producer.Confirmed}, {event: kafka.Appended follower=true, count: 2, after: start}]
  conditions:
    - text: The producer receives an acknowledgment
      until: [{event: producer.Confirmed acks=-1}]
      missing: No new record has been acknowledged yet.
    - text: $N$stale becomes the leader while it lacks at least $records acknowledged records
      until: [{event: kafka.Led node=n$stale leader=$stale}]
      readings: [{as: lost, measure: forgotten}]
      check: "{lost} >= $records"
      missing: $N$stale has not been elected. By default, the controller elects only members of the ISR.
      failed: "When $n$stale was elected, it was missing {lost} of the acknowledged records."
      found: "{lost} acknowledged records were lost."
    - text: The producer keeps using acks=all
      unless: producer.Sent acks!=-1
      failed: The producer sent a record with a weaker acks setting.
  hints:
    - With acks=all, the leader waits only for the in-sync replicas (ISR). A broker that is down drops out of the ISR and misses the writes.
    - Unclean leader election lets the controller elect a replica from outside the ISR if no in-sync replica is alive. Keep at least three of the five brokers running, because the controller needs a majority.
    - Kill $n$stale, send $records records, and wait until they are acknowledged. Then kill $n1 and $n$other, restart $n$stale, and allow unclean election.
  lesson: >-
    With acks=all, an acknowledged record is safe only as long as each new leader comes from the ISR.
    Unclean leader election gives up that guarantee to keep the partition available, which is why Kafka disables it by default.
  essential: 'unclean'
  solution:
    steps:
      - {do: kill n$stale, wait_ms: 3000}
      - {do: do n6 send $records, wait_ms: 5000}
      - {do: kill n1, wait_ms: 3000}
      - {do: kill n$other, wait_ms: 3000}
      - {do: restart n$stale, wait_ms: 3000}
      - {do: do n5 config notes unclean.leader.election.enable=true}
  mistakes:
    - title: Killing only the leader
      steps: [{do: do n6 send $records, wait_ms: 3000}, {do: kill n1}]
    - title: Leaving unclean leader election off
      steps:
        - {do: [kill n$stale, do n6 send $records], wait_ms: 5000}
        - {do: "kill n1,n$other", wait_ms: 1000}
        - {do: restart n$stale}
