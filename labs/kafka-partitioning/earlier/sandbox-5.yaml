# Share links from version 1.2.0 replay this revision, so its commands and waits must not change.
sandbox:
  shape: race
  faults_start_race: true
  revision: 5
  strip: hide
  intro: A producer sends records with three keys (hall, porch and attic), and each partition has its own consumer. Choose how the records are divided, and watch the lag and the order.
  hint: A record takes 50 to 250 ms to process. Each attempt starts with a new, empty topic.
  # The request timeouts are longer than a round trip over a slow link.
  groups:
    - {name: broker, protocol: kafka, count: 1, settings: [num_partitions=3, default_replication_factor=1], peers: [broker, producer, consumers], roles: [{name: the broker, label: B}]}
    - {name: producer, protocol: producer, count: 1, settings: [by_itself=false, rate=30, draw=in-turn, request_timeout_ms=2500, "keys=hall porch attic", "values="], peers: [broker, producer], roles: [{name: the producer, label: P}]}
    - name: consumers
      protocol: consumer
      count: 4
      settings: [assignment=place, request_timeout_ms=2500, record_ms_min=50, record_ms_max=250, metadata_max_age_ms=200, retry_backoff_ms=20]
      peers: [broker, consumers]
      roles: [{name: consumer 1, label: C1}, {name: consumer 2, label: C2}, {name: consumer 3, label: C3}, {name: consumer 4, label: C4}]
  show: [topic, group, partitioner, lag, history, order]
  prepare: {until: [{event: consumer.Began, count: 3, after: run}, {event: producer.Learned partitions=3, after: run, then: do n2 send 6}, {event: kafka.Record, count: 6}], within_ms: 20000}
  dials:
    - {as: partitioner, label: Partitioner, start: round-robin, do: set n2 partitioner=$partitioner, choices: [{label: Hash the key, value: murmur2}, {label: Round-robin, value: round-robin}]}
    - {as: partitions, label: Partitions, start: 3, do: set n1 num_partitions=$partitions, choices: [{label: "1", value: 1}, {label: "2", value: 2}, {label: "3", value: 3}, {label: "4", value: 4}]}
    # The keys repeat in a fixed pattern, so that attempts are comparable.
    - as: hot
      label: Share of “hall”
      input: true
      choices:
        - {label: 33%, value: 33, do: "set n2 'keys=hall hall porch porch attic attic'"}
        - {label: 67%, value: 67, do: "set n2 'keys=hall hall hall hall porch attic'"}
        - {label: 100%, value: 100, do: set n2 keys=hall}
  actions:
    - name: send
      label: Send 18 records
      explains: "{disturbed} = 0 or {stored} = 18"
      # Kafka cannot remove partitions, so the topic is deleted. The restarted clients create it again.
      setup:
        - {do: do n1 forget lamps, until: [{event: kafka.Topic gone=true}], within_ms: 1000, optional: true}
        - do: restart n2-n6
          until: [{event: start node=n2}, {event: producer.Learned partitions=$partitions}, {event: consumer.Began, count_from: partitions, after: start}]
          within_ms: 1500
          optional: true
      steps:
        - {do: do n2 send 18, until: [{event: producer.Chose, as: first}, {event: kafka.Record, count: 18, as: written}], within_ms: 2500, optional: true}
        # An overloaded partition is most visible before its consumer catches up.
        - {if: "{written.offset} >= 0 and {partitioner} = 1 and {hot} > 50", until: [{event: kafka.Record, count: 18, after: first, as: peak}]}
        - {if: "{written.offset} >= 0", until: [{event: consumer.Read, count: 18, after: first, as: last, catch: "slowest = partition"}], within_ms: 3500, optional: true}
      hold: peak
      readings:
        - {as: time, measure: between a=first b=last}
        - {as: reordered, measure: swapped}
        - {as: load, measure: "count event='kafka.Record partition=$slowest'"}
        - {as: stored, measure: "count event='kafka.Record'"}
        - {as: lag, measure: unread partition=$slowest, to: written}
        - {as: unread, measure: unread}
      row: "{partitioner}, {partitions|partition|partitions}, {hot}"
      found:
        - {if: "{unread} > 0", say: "The consumers have not processed {unread} of the 18 records"}
        - {if: "{reordered} > 0", say: "The load was even, but {reordered|key was|keys were} processed out of order"}
        - {if: "{load} >= 12", say: "One consumer got {load} of the 18 records"}
        - The records for each key were processed in order
      tell:
        - {of: first, at: producer, if: "{partitioner} = 1", say: "The [partitioner] hashes each [key], so a key's records share one partition and stay in order."}
        - {of: first, at: producer, if: "{partitioner} = 2", say: "The [round-robin] partitioner ignores the keys and uses the partitions in turn."}
        - {of: written, at: topic, if: "{lag} >= 0", say: "By the last write, the [consumer lag] on partition {slowest} had reached {lag|record|records}."}
        - {of: written, at: lag, if: "{unread} > 0 or {load} >= 12 and {partitions} > 1", say: "Each partition has only one consumer, so the others cannot help."}
        - {of: written, at: producer, if: "{partitioner} = 1 and {hot} > 50", say: "The key “hall” is a [hot key]. More partitions would not spread its records."}
        - {of: written, at: producer, if: "{partitioner} = 1 and {hot} < 50 and {load} >= 12 and {partitions} > 1", say: "Several keys hashed to the same partition. Balancing the load requires far more keys than partitions."}
        - {of: last, at: order, if: "{time} > 0 ms and {partitioner} = 2 and {partitions} > 1", say: "Records with the same key went to different consumers, so nothing guarantees their order."}
  results:
    # Processing times are random, so only a large difference counts.
    - {title: Time to finish, better: lower, noise: 700, say: "{time}"}
    - {title: Order per key, say: [{if: "{reordered} > 0", say: broken}, {if: "{partitioner} = 1 or {partitions} = 1", say: guaranteed}, not guaranteed]}
  experiments:
    - goal: Guarantee that each key's records stay in order, while several consumers share the work.
      reached: "{partitioner} = 1 and {reordered} = 0 and {load} < 18"
      show_me: partitioner=murmur2
    - goal: Create a hot key, so that one of several consumers gets all the records.
      reached: "{partitions} > 1 and {hot} = 100 and {load} = 18"
      show_me: hot=100 partitioner=murmur2
    - goal: Give “hall” most of the records, but spread the load evenly. What do you give up?
      reached: "{hot} > 50 and {partitioner} = 2 and {load} <= 9"
      show_me: hot=100 partitioner=round-robin
