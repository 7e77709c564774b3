# Share links from version 1.5.0 replay this revision, in which only step 4 differs.
beats:
  - {}
  - {}
  - {}
  - title: Crash the leader
    show: [replicas, isr, acks, buffer, controller]
    hands_on:
      goal: "When the leader crashes, the [controller] promotes an in-sync follower. Time the crash so that the next record is lost for good."
      as: moment
      label: Kill the leader
      # The holds keep the record from the followers even if the kill is late.
      choices:
        - label: Before the ack
          value: received
          do: [set n6 request_timeout_ms=100 retry_backoff_ms=20, hold n$leader n$next, hold n$leader n3, break n$leader --at kafka.Record]
          until:
            - {event: producer.Sent node=n6, as: sent_d}
            - {event: exit node=n$leader, as: crashed}
            - {event: kafka.Led node=n$next leader=$next}
            - {event: producer.Confirmed node=n6, as: outcome}
        - label: Right after the ack
          value: acknowledged
          do: [hold n$leader n$next, hold n$leader n3]
          until:
            - {event: producer.Sent node=n6, as: sent_d}
            - {event: producer.Confirmed node=n6, then: kill n$leader}
            - {event: exit node=n$leader, as: crashed}
            - {event: kafka.Led node=n$next leader=$next, as: outcome}
        - label: After replication
          value: fetched
          until:
            - {event: producer.Sent node=n6, as: sent_d}
            - {event: producer.Confirmed node=n6}
            - {event: kafka.Appended follower=true, count: 2, after: start, then: kill n$leader}
            - {event: exit node=n$leader, as: crashed}
            - {event: kafka.Led node=n$next leader=$next, as: outcome}
      show_me: acknowledged
      reached: "{lost} = 1"
      # Faster links and a shorter session timeout speed up the failover. Broker 5 takes over the metadata log, so that
      # the crash does not also cause a Raft election.
      prepare:
        do: [link all all --delay 10ms, set n1-n5 session_ms=400, do n1-n4 transfer n5 --instance 2]
        until:
          - {event: kafka.Led node=n2, after: run, catch: ["leader = leader", "next = node"]}
        wait_ms: 200
      # Brokers 1 and 2 swap roles after each attempt.
      restore:
        do: [set n6 request_timeout_ms=1000 retry_backoff_ms=100, hold n$leader n$next --off, hold n$leader n3 --off, restart n$leader]
        until:
          - {event: start, catch: "next = node"}
          - {event: kafka.InSync in_sync=1 in_sync=2 in_sync=3, catch: "leader = node"}
    do: do n6 send - D$attempt
    within_ms: 20000
    readings:
      - {as: lost, measure: forgotten}
      - {as: resent, measure: "count event='kafka.Record node=n$next'"}
    tell:
      - {of: outcome, at: controller, if: "{attempt} > 1", say: "Brokers 1 and 2 swap roles in every attempt."}
      - {of: outcome, at: produce, if: "{resent} > 0", say: "The record survives. The old leader never acknowledged it, so the producer resent its copy."}
      - {of: outcome, if: "{lost} > 0", say: "The record is lost, because neither the new leader nor the producer has it."}
      - {of: outcome, at: lost, if: "{lost} > 0", say: "When the old leader returns, it will truncate its log to match."}
      - {of: outcome, if: "{lost} = 0 and {resent} = 0", say: "The record survives, because the new leader had already fetched it."}
    shot: {from: sent_d, to: outcome, pace: 0.3}
  - {}
  - {}
