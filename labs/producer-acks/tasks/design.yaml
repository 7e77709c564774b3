title: Design a replicated topic
promise: Choose the replication factor and the acknowledgments for a system that you have not seen before.

# Five brokers keep the controller's quorum alive while two are down. The first brokers hold the replicas.
groups:
  - name: brokers
    protocol: kafka
    count: 5
    roles: [{name: broker 1}, {name: broker 2}, {name: broker 3}, {name: broker 4}, {name: broker 5}]
    settings: [min_insync_replicas=$needed, session_ms=600, replica_lag_time_max_ms=600, replica_fetch_wait_max_ms=400, auto_create_topics_enable=false]
    peers: [brokers, producer]
  - name: producer
    protocol: producer
    count: 1
    roles: [{name: the producer, label: P}]
    settings: [topic=events, autostart=false, acks=$acks, rate=100, request_timeout_ms=300, metadata_max_age_ms=100]
    peers: [brokers, producer]

task:
  kind: tune
  goal: Choose the number of replicas, and when a write is complete.
  design:
    situations:
      - story: A store logs its orders. It must keep selling if one broker fails while another is being upgraded.
        answer: all
        values: [lost=1, down=2, outage=two brokers are, daily_gb=30, days=7, disk_gb=1000, limit=250]
      - story: A search page logs each query before it responds. It can afford to lose a few queries in a rare crash, but not whenever the network drops a request.
        answer: "1"
        values: [down=2, outage=two brokers are, daily_gb=150, days=3, disk_gb=2000, limit=60]
      - story: A bank logs its transfers. Its auditors assume that two disks can fail together.
        answer: all
        values: [lost=2, loss=two brokers, down=1, daily_gb=20, days=30, disk_gb=2800, limit=300]
      - story: A game server logs the players’ positions after every frame. The next update replaces a lost one.
        answer: "0"
        values: [down=1, daily_gb=200, days=2, disk_gb=1500, limit=10]
      - story: A small clinic logs its bookings. It accepts some risk during an outage, but it cannot stop working.
        answer: all
        values: [lost=1, lagging=0, down=1, daily_gb=2, days=90, disk_gb=500, limit=250]
      - story: An ad server logs each bid before the auction closes. Losing a few bids in a crash is acceptable.
        answer: "1"
        values: [down=1, daily_gb=250, days=3, disk_gb=2000, limit=50]
      - story: An airline logs the tickets that it sells, even while it restarts its brokers one at a time.
        answer: all
        values: [lost=1, down=1, daily_gb=15, days=14, disk_gb=1000, limit=200]
      - story: A turbine’s control loop logs vibration samples. A missing sample is harmless, but a long gap is not.
        answer: "0"
        values: [down=2, outage=two brokers are, daily_gb=60, days=7, disk_gb=1500, limit=5]
    values:
      - lost=0
      - loss=one broker
      - outage=one broker is
      - log_gb=$($daily_gb * $days)
      - budget=$(floor($disk_gb / $log_gb))
      - lagging=1
      - waits_for_isr=($acks = all)
      - needed=$(max(1, $waits_for_isr * $min_isr))
      # The smallest ISR with which the leader still accepts a write.
      - isr=$($replicas - $waits_for_isr * $lagging * ($replicas - $needed))
      - followers_down=$(min($down, $replicas - 1))
      - best_min=$($lagging * $lost + 1)
      - best_replicas=$($best_min + $down)
    facts:
      - The topic receives **$daily_gb GB a day** and keeps its records for **$days days**.
      - A round trip takes **20 ms** between the producer and the leader, and **80 ms** between brokers.
      - {if: $lost > 0 and $lagging, say: "Under heavy load, **any number of followers** can fall behind and leave the ISR."}
      - {if: not $lagging, say: "The load is light, so a running follower **always stays in the ISR**."}
      - {if: $lost = 0, say: The application waits until the producer considers each write complete.}
    invalid:
      - {if: $needed > $replicas, say: "min.insync.replicas is $min_isr, but it cannot exceed the replication factor of $replicas."}
    worked_solution:
      - {if: $answer = 0, say: "Even the leader’s acknowledgment takes 20 ms, so only **acks=0** is fast enough."}
      - {if: $answer = 1, say: "Waiting for the followers takes about 100 ms, and acks=0 never notices a dropped request. That leaves **acks=1**."}
      - {if: $answer = all, say: "Only **acks=all** waits until the followers have the record."}
      - if: $answer = all and $lagging
        say: The ISR can shrink to its minimum, which must exceed the number of brokers lost. This gives **min.insync.replicas=$best_min**.
      - if: not $lagging
        say: The follower normally has every acknowledged record. With **min.insync.replicas=1**, one broker can continue alone, although its writes are then at risk.
      - At least $best_min of the replicas must keep running while $outage down, so use a **replication factor of $best_replicas**. That takes $($best_replicas * $log_gb) GB.
  dials:
    - {name: replicas, title: Replication factor, start: "3", choices: ["1", "2", "3", "4", "5"]}
    - {name: acks, title: acks, start: all, choices: ["0", "1", all], labels: ["0", "1", all]}
    - {name: min_isr, if: $acks = all, title: min.insync.replicas, start: "1", choices: ["1", "2", "3", "4", "5"]}
  prepare:
    - until:
        - {event: kafka.Broker node=n1, count: 5, after: run, then: do n1 topic events 1 $replicas}
        - {event: producer.Learned leaders=1, then: [set n6 metadata_max_age_ms=600000, do n6 send - A]}
        - {event: kafka.Watermark node=n1 offset=1}
      readings: [{as: stored, measure: count event='kafka.Appended topic=events'}]
    - {do: [link all all --delay 40ms, link n6 all --delay 10ms], wait_ms: 100}
  workload:
    - do: do n6 send - B
      until:
        - {event: producer.Chose, as: sent}
        - {event: kafka.Appended topic=events, count: $replicas}
      wait_ms: 150
    - {if: $acks = 0, until: [{event: producer.Sent, after: sent, as: complete}]}
    - {if: $acks != 0, until: [{event: producer.Confirmed, after: sent, as: complete}]}
    - do: link all all --delay 0ms
      until: [{event: operator, as: replicated}]
      wait_ms: 200
      readings: [{as: latency, measure: between a=sent b=complete}]
    - if: $answer = 1
      do: [hold n6 n1, do n6 send - X]
      until: [{event: held node=n6 to=1, then: [deliver n6 --to n1 --drop, hold n6 n1 --off]}]
      wait_ms: 700
      readings: [{as: resent, measure: count event='kafka.Record value=X'}]
    - {until: [{event: wake, as: retried}], wait_ms: 5}
    # The followers fail first, so that broker 1 is still the leader in the next test.
    - if: $replicas > 1
      do: kill n$($replicas - $followers_down + 1)-n$replicas
      until: [{event: kafka.Broker node=n1 alive=false, count: $followers_down}]
    - {if: $replicas <= $down, do: kill n1, wait_ms: 10}
    - do: do n6 send - C
      until: [{event: producer.Chose, as: outage_write}]
      wait_ms: 80
      readings: [{as: accepted, measure: count event='kafka.Record value=C'}]
    - {until: [{event: wake, as: outage_ended}], wait_ms: 5}
    - if: $lost > 0
      do: restart n$(max(1, $replicas - $down + 1))-n$replicas
      wait_ms: 1500
    # In the worst case, the ISR is as small as the design allows, and the brokers fail as soon as the write is complete.
    - {if: $lost > 0 and $isr < $replicas, do: set n$($isr + 1)-n$replicas replica_fetcher_enable=false, wait_ms: 1500}
    - {if: $lost > 0 and $acks != all, do: [hold n1 n2, hold n1 n3, hold n1 n4, hold n1 n5], wait_ms: 5}
    - {if: $lost > 0, do: do n6 send - D, until: [{event: producer.Chose, as: last_write}, {event: kafka.Record value=D}]}
    - {if: $lost > 0 and $acks != 0, until: [{event: producer.Confirmed, after: last_write}]}
    - if: $lost > 0
      do: kill n1-n$lost
      until: [{event: kafka.Broker node=n5 alive=false, count: $lost}, {event: wake, as: failed_over}]
      readings: [{as: copies, measure: count event='kafka.Appended topic=events', from: last_write}]
  conditions:
    - if: $answer = 1
      text: A record is stored even if the network drops its request
      check: "{resent} > 0"
      rule: $acks != 0
      found: The producer resent record X.
      failed: The producer never resent record X.
      headline: The network dropped a record, and the producer never noticed.
      hint: A producer retries when an acknowledgment fails to arrive, so it has to expect one.
      taught_by: step 2
      evidence: [{kind: picture, title: The network drops X, from: replicated, to: retried, show: [replicas, acks, buffer]}]
    - text: Writes continue while any $outage down
      check: "{accepted} > 0"
      rule: $replicas - $down >= $needed
      found: The leader accepted record C.
      failed: "The outage left $(max(0, $replicas - $down)) of {stored|replica|replicas} running, but a write needs $needed."
      headline: The topic could not accept record C during the outage.
      hint: Count the replicas that remain. A write needs a leader, and acks=all also needs min.insync.replicas.
      taught_by: puzzle refuse
      evidence: [{kind: picture, title: Writing C during an outage, from: outage_write, to: outage_ended, show: [replicas, isr, minimum, acks, buffer]}]
    - if: $lost > 0
      text: A completed write survives the loss of any $loss
      check: "{copies} > $lost"
      rule: $waits_for_isr and $isr > $lost
      found: The leader waited for {copies} in-sync replicas, so D survived.
      failed: Only {copies|replica|replicas} had record D. The ISR’s size was $isr.
      headline: The producer discarded record D, and no surviving broker has it.
      hint: Only acks=all waits for followers, and only for those in the ISR. How small can your ISR get before writes are rejected?
      taught_by: puzzle all-means-one
      evidence: [{kind: picture, title: A crash right after writing D, from: last_write, to: failed_over, show: [replicas, isr, minimum, acks, buffer, stranded]}]
    - text: A write normally completes within $limit ms
      check: "{complete - sent} <= $limit ms"
      rule: 20 * ($acks != 0) + 80 * $waits_for_isr * ($replicas > 1) < $limit
      found: The producer waited {latency as count} ms.
      headline: The application waited too long for an acknowledgment.
      hint: Add up the round trips that your acks setting waits for. Which losses can this system accept in return for speed?
      taught_by: step 6
      evidence:
        - kind: strip
          title: Write latency
          from: sent
          to: replicated
          marks:
            - {event: kafka.Appended topic=events, label: stored, style: request}
            - {event: producer.Confirmed, label: ack}
          spans: [{from: sent, to: complete, label: "waited {latency as count} ms"}]
          limit: $limit
          limit_label: "Limit: $limit ms"
    - text: The topic uses at most $disk_gb GB across the cluster
      check: "{stored} <= $budget"
      rule: $replicas <= $budget
      found: With {stored|replica|replicas}, it uses $($replicas * $log_gb) GB.
      headline: The replicas need more disk space than you have.
      hint: Every replica stores the whole log. You need only enough of them to accept writes during the outage.
      taught_by: step 1
      evidence:
        - {kind: chart, title: Storage, bars: [{label: Replicas, value: "{stored} × $log_gb GB"}], limit: $($disk_gb / $log_gb), limit_label: "Limit: $disk_gb GB"}
  lesson: >-
    With acks=all, min.insync.replicas sets how many copies a write is sure to have, and each additional replica covers one broker outage.
    Waiting for fewer acknowledgments is faster, but it can lose records.
  solution:
    settings: [replicas=$best_replicas, acks=$answer, min_isr=$best_min]
  mistakes:
    - {title: Using the safest settings, settings: [replicas=5, acks=all, min_isr=3]}
    - {title: Requiring every replica, settings: [replicas=$budget, acks=all, min_isr=$budget]}
    - {if: $lost > 0 and $lagging, title: Copying the numbers, settings: [replicas=$budget, acks=all, min_isr=$lost]}
    - {if: $best_replicas != 3 or $best_min != 2, title: Using the usual settings, settings: [replicas=3, acks=all, min_isr=2]}
    - {if: $answer != 1, title: Relying on replicas alone, settings: [replicas=$budget, acks=1]}
    - {if: $answer != 0, title: Never waiting, settings: [replicas=$budget, acks=0]}
