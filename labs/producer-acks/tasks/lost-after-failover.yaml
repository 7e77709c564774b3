title: Acknowledged, then gone
promise: Find out why acknowledged records disappear when the leader changes.

# The lag limit is so long that a follower that is cut off from the leader stays in the ISR while the learner thinks.
groups:
  - name: brokers
    protocol: kafka
    count: 5
    roles: [{name: broker 1, label: B1}, {name: broker 2, label: B2}, {name: broker 3, label: B3},
            {name: broker 4, label: B4}, {name: broker 5, label: B5}]
    settings: [min_insync_replicas=2, replica_lag_time_max_ms=600000, broker_session_timeout_ms=1500, broker_heartbeat_interval_ms=300, replica_fetch_wait_max_ms=1000, auto_create_topics_enable=false]
    flaws: [$broker_bug]
    peers: [brokers, producer]
  - name: producer
    protocol: producer
    count: 1
    roles: [{name: the producer, label: P}]
    settings: [topic=notes, autostart=false, acks=all, rate=10, "keys=", "values=A B C D E F G H J K L M N P Q R S T U V W X Y Z", delivery_timeout_ms=600000, retry_backoff_ms=500]
    flaws: [$producer_bug]
    peers: [brokers, producer]

controls:
  - {kind: kill, title: Kill}
  - {kind: command, title: Send a record, line: do n6 send 1}
  - {kind: command, title: Cut links from n1 to n2 and n3, line: "cut n1/n2,n3"}
  - {kind: heal, title: Heal}

task:
  kind: diagnose
  revision: 1
  variants:
    - bug=trust-leader, producer_bug=trust-leader, broker_bug=
    - bug=unclean-election, producer_bug=, broker_bug=unclean-election
  goal: >-
    The producer is configured with acks=all, and min.insync.replicas is 2, but acknowledged records sometimes disappear after a failover.
    Brokers 1 to 3 hold the replicas, and brokers 4 and 5 only vote for the controller. Make the cluster lose a record, and then identify the bug.
  prepare:
    - until:
        - {event: kafka.Broker node=n1, count: 5, after: run, then: do n1 topic notes 1 3}
        - {event: kafka.Led leader=1, count: 3}
    - do: do n6 send 1
      until: [{event: producer.Confirmed}, {event: kafka.Appended follower=true, count: 2, after: start}]
  conditions:
    - text: The producer receives an acknowledgment
      until: [{event: producer.Confirmed}]
      missing: No new record has been acknowledged yet.
    - text: A new leader lacks an acknowledged record
      violated: kafka/confirmed
      found: The producer has discarded its copy, so the record is lost.
      missing: So far, every leader has had all of the acknowledged records.
    - text: You do not change any settings or cut the power
      since: 1
      unless: [operator command.set, order verb=config, exit lost_bytes>0]
      failed: Weaker settings or a power failure can lose records even without a bug.
  answer: $bug
  causes:
    - name: unclean-election
      text: The controller elects a leader from outside the ISR.
      symptom: With that bug, every in-sync replica has the record, but a broker that had dropped out of the ISR takes over without it.
    - name: small-isr
      text: The leader ignores min.insync.replicas.
      symptom: With that bug, the leader would wait for its in-sync followers, but it would keep acknowledging records after the ISR had shrunk to one replica.
    - name: trust-leader
      text: Records are acknowledged before the in-sync followers have them.
      symptom: With that bug, the acknowledgment arrives even while the in-sync followers are cut off, as it would with acks=1.
    - name: lost-on-restart
      text: A broker loses its log in a crash.
      symptom: With that bug, a broker that you kill and restart would come back with an empty log.
  hints:
    - The guarantee has two parts. Every in-sync replica must have a record before it is acknowledged, and every new leader must come from the ISR. Test each part separately.
    - First, check whether a record is acknowledged while the followers cannot copy it. Then start over, and check whether a broker that missed a record can become the leader. Keep at least three brokers running, because the controller needs a majority.
    - Cut $n1 off from $n2 and $n3, and send a record. If it is acknowledged, the leader did not wait for the followers, so kill $n1 to lose the record. Otherwise, start over, kill $n3, send a record and wait for the acknowledgment. Then kill $n1 and $n2, and restart $n3, which is elected from outside the ISR.
  lesson: >-
    An acknowledged record survives a failover only if every in-sync replica has it and the new leader is one of those replicas.
    A violation of either rule goes unnoticed until the wrong broker fails, so test your configuration with real failures.
  solution:
    steps:
      - {only: trust-leader, do: "cut n1/n2,n3", wait_ms: 5000}
      - {only: unclean-election, do: kill n3, wait_ms: 3000}
      - {do: do n6 send 1, until: [{event: producer.Confirmed}], wait_ms: 2000}
      - {do: kill n1, wait_ms: 3000}
      - {only: unclean-election, do: kill n2, wait_ms: 3000}
      - {only: unclean-election, do: restart n3}
  mistakes:
    - {title: Killing the leader after the followers have caught up, steps: [{do: do n6 send 1, wait_ms: 3000}, {do: kill n1}]}
    - title: Weakening acks by hand
      steps: [{do: set n6 acks=1}, {do: "cut n1/n2,n3", wait_ms: 2000}, {do: do n6 send 1, wait_ms: 2000}, {do: kill n1}]
