title: Design a partitioned topic
promise: Choose a key and a partition count for traffic that you have not seen before.

groups:
  - name: broker
    protocol: kafka
    count: 1
    roles: [{name: the broker, label: B}]
    settings: [num_partitions=$partitions, default_replication_factor=1]
    peers: [broker, producer, consumers]
  - name: producer
    protocol: producer
    count: 1
    roles: [{name: the producer, label: P}]
    settings: [autostart=false, rate=12]
    peers: [broker, producer]
  - name: consumers
    protocol: consumer
    count: $partitions
    roles: [{name: consumer 1}, {name: consumer 2}, {name: consumer 3}, {name: consumer 4}, {name: consumer 5}, {name: consumer 6}, {name: consumer 7}]
    settings: [assignment=place, record_ms_min=$record_ms, record_ms_max=$record_ms]
    peers: [broker, consumers]

task:
  kind: tune
  goal: Choose a key, the number of partitions and the size of their consumers.
  design:
    # Three groups have two items each. `scope` says which records must stay in order.
    situations:
      - story: A warehouse chain tracks what its robots carry. Each robot works alone and reports when it picks an item up or puts it down.
        answer: item
        values: [group=site, item=robot, items=robots, traffic=hot-group,
          small_rate=3, small_price=20, large_rate=7, large_price=50, budget=140, best_machine=large, best=2]
      - story: A bank checks card payments. A customer’s cards share one balance, so an earlier payment can make a later one fail.
        answer: group
        values: [group=customer, item=card, items=cards, traffic=hot-group,
          small_rate=9, small_price=30, large_rate=11, large_price=60, budget=100, best_machine=small, best=3]
      - story: A news company counts page views, and one article has gone viral. Only the totals matter.
        answer: round-robin
        values: [group=site, item=article, items=articles, traffic=hot-item,
          small_rate=2, small_price=15, large_rate=5, large_price=40, budget=100, best_machine=small, best=6]
      - story: A courier tracks its vans on a map. An old position must never overwrite a newer one.
        answer: item
        values: [group=depot, item=van, items=vans,
          small_rate=3, small_price=20, large_rate=5, large_price=50, budget=130, best_machine=small, best=6]
      - story: Three ticket agencies sell seats for the same concert. The first request for a seat must get it.
        answer: single
        values: [group=agency, item=kiosk, items=kiosks,
          small_rate=5, small_price=20, large_rate=15, large_price=90, budget=100, best_machine=large, best=1, scope=all, best_key=group]
      - story: A chess site replays its games. A move makes sense only after the opponent’s previous move.
        answer: group
        values: [group=game, item=player, items=players,
          small_rate=3, small_price=20, large_rate=7, large_price=40, budget=140, best_machine=large, best=3]
      - story: A security firm makes thumbnails of its cameras’ photos. Each photo is processed on its own.
        answer: round-robin
        values: [group=building, item=camera, items=cameras, traffic=hot-item,
          small_rate=2, small_price=30, large_rate=5, large_price=50, budget=160, best_machine=large, best=3]
      - story: An online editor applies changes to documents. Each change builds on the previous one in that document.
        answer: item
        values: [group=team, item=document, items=documents, traffic=hot-group,
          small_rate=5, small_price=30, large_rate=7, large_price=60, budget=110, best_machine=small, best=3]
    values:
      - traffic=even
      - scope=$answer
      - best_key=$answer
      - capacity=$(($machine = small) * $small_rate + ($machine = large) * $large_rate)
      - price=$(($machine = small) * $small_price + ($machine = large) * $large_price)
      - best_capacity=$(($best_machine = small) * $small_rate + ($best_machine = large) * $large_rate)
      - record_ms=$(floor(1000 / $capacity))
      # The murmur2 hashes of these IDs are 0 to 5, modulo any partition count up to 7. The busiest keys come first, so
      # no partition gets more records than partition 0.
      - a1=367
      - a2=$(($key = item) * 653 + ($key != item) * 367)
      - b1=$(($key = item) * 511 + ($key != item) * 653)
      - b2=$(($key = item) * 515 + ($key != item) * 653)
      - c1=$(($key = item) * 1208 + ($key != item) * 511)
      - c2=$(($key = item) * 1148 + ($key != item) * 511)
    facts:
      - Each $group (A, B and C) has two $items, such as A1 and A2.
      - {if: $traffic = even, say: "Each $item produces **2 records per second**."}
      - {if: $traffic = hot-group, say: "A1 and A2 each produce **4 records per second**, and the other four produce **1** each."}
      - {if: $traffic = hot-item, say: "A1 produces **7 records per second**, and the other five produce **1** each."}
      - Each partition has its own consumer, which can stall briefly.
      - A small consumer processes **$small_rate records per second** and costs **$$small_price** a month. A large one processes **$large_rate** and costs **$$large_price**.
      - A key’s partition is its hash modulo the partition count. Assume that A, B and C hash to **0, 1 and 2**, and that A1 through C2 hash to **0 through 5**.
    worked_solution:
      - {if: $answer = item, say: "Order matters only within one $item, so use the **$item as the key**. A whole $group can be too much for one consumer."}
      - {if: $answer = group, say: "The records of A1 and A2 depend on each other, so they must share a partition. Use the **$group as the key**."}
      - {if: $answer = round-robin, say: "A1 alone would overload a consumer, and hashing cannot split a key. Order does not matter, so use **round-robin**."}
      - {if: $answer = single, say: "Any two records can conflict, and Kafka keeps order only within a partition. Use **one partition**, with any key."}
      - {if: $answer = round-robin, say: "The load is even, so **$best partitions** get $(12 / $best) records per second each."}
      - if: $answer = item or $answer = group
        say: Add up the rates of the keys in partition 0. It takes **$best partitions** to bring the total down to $best_capacity per second or less.
      - A **$best_machine consumer** can handle one such partition. No design with the other size meets every requirement.
  dials:
    - {name: key, title: Partitioning, start: round-robin, choices: [group, item, round-robin], labels: [By $group, By $item, Round-robin]}
    - {name: partitions, title: Partitions, start: 2, min: 1, max: 7}
    - {name: machine, title: Consumer size, start: small, choices: [small, large], labels: [Small, Large]}
  prepare:
    - {if: $key = round-robin, do: set n2 partitioner=round-robin}
    - until:
        - {event: producer.Learned partitions=$partitions, after: run, as: topic}
        - {event: consumer.Began, count: $partitions, after: run, then: set n3-n$($partitions + 2) paused=true}
        - {event: setting, count: $partitions, as: stalled}
    - if: $traffic = even
      do: do n2 send $a1 A1 $a1 A1 $a2 A2 $a2 A2 $b1 B1 $b1 B1 $b2 B2 $b2 B2 $c1 C1 $c1 C1 $c2 C2 $c2 C2
    - if: $traffic = hot-group
      do: do n2 send $a1 A1 $a1 A1 $a1 A1 $a1 A1 $a2 A2 $a2 A2 $a2 A2 $a2 A2 $b1 B1 $b2 B2 $c1 C1 $c2 C2
    - if: $traffic = hot-item
      do: do n2 send $a1 A1 $a1 A1 $a1 A1 $a1 A1 $a1 A1 $a1 A1 $a1 A1 $a2 A2 $b1 B1 $b2 B2 $c1 C1 $c2 C2
    - until: [{event: kafka.Record, count: 12, after: stalled, as: written}]
      readings: [{as: load, measure: count event='kafka.Record partition=0', from: stalled}]
  workload:
    # Consumer 1 has stalled on A1's first record, so every record that was processed in the meantime has overtaken it.
    - {if: $partitions > 1, do: set n4-n$($partitions + 2) paused=false}
    - wait_ms: $(6 * $record_ms + 100)
      readings:
        - {as: ahead_item, measure: count event='consumer.Read value=A1', from: stalled}
        - {as: ahead_group, measure: count event='consumer.Read value!=B1 value!=B2 value!=C1 value!=C2', from: stalled}
        - {as: ahead_all, measure: count event='consumer.Read', from: stalled}
    - do: set n3 paused=false
      until: [{event: consumer.Read, count: 12, after: stalled, as: processed}]
      within_ms: 10000
  conditions:
    - text: Every consumer keeps up with its partition
      check: "{load} <= $capacity"
      found: The busiest consumer got {load} per second.
      failed: The busiest consumer got {load} per second, and no other consumer can share its partition.
      headline: Partition 0’s consumer got more records than it can process.
      hint: Look at what shares partition 0. More partitions can separate different keys, but they cannot split one key.
      taught_by: step 5
      evidence: [{kind: picture, title: One second of traffic, from: stalled, to: written, show: [load], limit: $capacity, limit_label: "Capacity: $capacity per second"}]
    - if: $scope != round-robin
      text: Records that depend on each other are processed in order
      check: "{ahead_$scope} = 0"
      rule: $partitions = 1 or $key = $scope or ($key = group and $scope = item)
      found: No record overtook one that it depends on.
      failed: "During the stall, {ahead_$scope|dependent record|dependent records} overtook record 1."
      headline: A record overtook an earlier one in another partition.
      hint: Kafka keeps order only within a partition. Which records in this story depend on each other, and what do they have in common?
      taught_by: step 4
      evidence: [{kind: picture, title: P0’s consumer stalls, to: processed, show: [load, order-$scope]}]
    - text: The consumers cost at most $$budget a month
      check: "{topic.partitions} <= $(floor($budget / $price))"
      rule: $partitions * $price <= $budget
      found: You pay $$($partitions * $price) for {topic.partitions|$machine consumer|$machine consumers}.
      headline: The consumers cost more than the budget allows.
      hint: Work out how many partitions each consumer size needs. Several keys can share a partition if its consumer can handle their total rate.
      taught_by: puzzle hot-key
      evidence:
        - {kind: chart, title: Monthly cost, bars: [{label: Consumers, value: "{topic.partitions} × $$price"}], limit: $($budget / $price), limit_label: "Budget: $$budget"}
  lesson: >-
    Choose the narrowest key that keeps dependent records together, and size the topic for its busiest partition.
    Real keys hash less evenly than these, so leave some headroom.
  solution:
    settings: [machine=$best_machine, key=$best_key, partitions=$best]
  mistakes:
    - {title: Using as many partitions as possible, settings: [machine=$best_machine, key=$best_key, partitions=7]}
    - {if: $best > 1, title: Keeping everything in order, settings: [machine=$best_machine, key=group, partitions=1]}
    - {if: $answer != round-robin and $best > 1, title: Balancing the load perfectly, settings: [machine=$best_machine, key=round-robin, partitions=$best]}
    - {if: $answer != item and $best > 1, title: Always using the narrowest key, settings: [machine=$best_machine, key=item, partitions=$best]}
    - {if: $traffic = even and $best > 1, title: Sizing for the average load, settings: [machine=$best_machine, key=$best_key, partitions=$(ceil(12 / $best_capacity))]}
    - {if: $best_capacity <= 7, title: Copying the consumer’s rate, settings: [machine=$best_machine, key=$best_key, partitions=$best_capacity]}
    - {if: $best_machine = large, title: Spending the budget on small consumers, settings: [machine=small, key=$best_key, partitions=$(floor($budget / $small_price))]}
    - {if: $best_machine = small, title: Spending the budget on large consumers, settings: [machine=large, key=$best_key, partitions=$(floor($budget / $large_price))]}
