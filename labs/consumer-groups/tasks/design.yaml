title: Design a consumer group
promise: Choose a group’s size, session timeout and rebalancing protocol for a system that you have not seen before.

groups:
  - name: broker
    protocol: kafka
    count: 1
    roles: [{name: the broker, label: B}]
    settings: [num_partitions=6, default_replication_factor=1]
    peers: [broker, consumers]
  - name: consumers
    protocol: consumer
    count: $size
    roles: [{name: consumer 1, label: C1}, {name: consumer 2, label: C2}, {name: consumer 3, label: C3}, {name: consumer 4, label: C4},
            {name: consumer 5, label: C5}, {name: consumer 6, label: C6}]
    settings: [group_id=service, partition_assignment_strategy=$strategy, session_timeout_ms=$timeout_ms, heartbeat_interval_ms=500,
      fetch_max_wait_ms=5000, request_timeout_ms=10000, metadata_max_age_ms=60000]
    peers: [broker, consumers]

task:
  kind: tune
  goal: Choose the number and size of the consumers, their session timeout and how they rebalance.
  design:
    situations:
      - story: A chat service delivers messages. Its consumers are replaced often, and most users should never notice.
        answer: cooperative-sticky
        values: [rate=100, small_rate=250, small_price=40, large_rate=500, large_price=70, budget=200, best_machine=small, stall=1800, deadline=4500]
      - story: A trading desk’s risk report needs all six partitions, so it is frozen while any one of them is paused.
        answer: sticky
        values: [rate=200, small_rate=380, small_price=30, large_rate=700, large_price=60, budget=190, best_machine=large, stall=2800, deadline=5500]
      - story: A payment service screens purchases for fraud. Every paused partition keeps more shoppers waiting.
        answer: cooperative-sticky
        values: [rate=50, small_rate=180, small_price=50, large_rate=300, large_price=90, budget=170, best_machine=small, stall=800, deadline=3500]
      - story: A power grid’s monitor combines data from six regions. It cannot update until the slowest partition has caught up.
        answer: sticky
        values: [rate=300, small_rate=800, small_price=60, large_rate=1000, large_price=70, budget=230, best_machine=large, stall=1300, deadline=4000]
      - story: A taxi service has one partition for each city. Restarting a consumer must not stop rides everywhere.
        answer: cooperative-sticky
        values: [rate=40, small_rate=100, small_price=40, large_rate=300, large_price=70, budget=150, best_machine=large, stall=3300, deadline=6000]
      - story: A race’s leaderboard merges the times from six checkpoints, so it freezes while any partition is paused.
        answer: sticky
        values: [rate=20, small_rate=50, small_price=20, large_rate=150, large_price=60, budget=110, best_machine=small, stall=1800, deadline=4500]
      - story: A store sends login codes by text. A restart should delay as few customers as possible.
        answer: cooperative-sticky
        values: [rate=100, small_rate=190, small_price=40, large_rate=550, large_price=80, budget=250, best_machine=large, stall=2300, deadline=5000]
      - story: An assembly line waits for the results from six inspection stations, so one paused partition stops it.
        answer: sticky
        values: [rate=60, small_rate=170, small_price=30, large_rate=340, large_price=50, budget=140, best_machine=small, stall=3800, deadline=6500]
    values:
      - capacity=$(($machine = small) * $small_rate + ($machine = large) * $large_rate)
      - price=$(($machine = small) * $small_price + ($machine = large) * $large_price)
      - best_capacity=$(($best_machine = small) * $small_rate + ($best_machine = large) * $large_rate)
      - share=$(min(6, floor($capacity / $rate)))
      - best_share=$(min(6, floor($best_capacity / $rate)))
      - needed=$(ceil(6 / $best_share))
      - best_timeout=$($stall + 700)
      - pause=1.2
    facts:
      - Each of the **6 partitions** gets **$rate records per second**.
      - A small consumer processes **$small_rate records per second** and costs **$$small_price** a month. A large one processes **$large_rate** and costs **$$large_price**.
      - Consumers send a heartbeat **every 500 ms**. Garbage collection can stall a consumer for **$stall ms**, starting at any moment.
      - On this slow network, each round of a rebalance takes **up to 1500 ms**.
    worked_solution:
      - A $best_machine consumer can handle $best_share whole partitions, so you need **$($needed + 1) $best_machine consumers**, including a spare. The other size cannot keep up within the budget.
      - A stall can leave a silence of 500 + $stall = $($stall + 500) ms. A **timeout of $best_timeout ms** outlasts it and leaves time for a rebalance.
      - {if: $answer = sticky, say: "An **eager** rebalance pauses every partition, but only for part of one round."}
      - {if: $answer != sticky, say: "A **cooperative** rebalance needs two rounds, but it pauses only the partitions that move."}
  dials:
    - {name: size, title: Consumers, start: 2, min: 2, max: 6}
    - {name: machine, title: Consumer size, start: small, choices: [small, large], labels: [Small, Large]}
    - {name: timeout_ms, title: Session timeout, start: 6000, min: 1000, max: 7000, step: 500, unit: ms}
    - {name: strategy, title: Rebalancing, start: sticky, choices: [sticky, cooperative-sticky], labels: [Eager, Cooperative]}
  prepare:
    - until: [{event: consumer.Began, count: 6, after: run}]
      readings: [{as: members, measure: count event='kafka.Member what=JOINED'}]
    - {do: link all all --delay 100ms --jitter 0, wait_ms: 1000}
  workload:
    - wait_ms: 500
    - until:
        - {event: kafka.Heard client=n2, then: kill n2}
        - {event: exit node=n2, as: crash}
        - {event: kafka.Member what=EXPIRED}
        - {event: consumer.Began partition=0, as: takeover}
        - {event: kafka.Heard client=n3, count: 2, as: recovered}
      within_ms: 15000
      readings: [{as: busiest, measure: most-partitions group=service}]
    - do: restart n2
      until:
        - {event: kafka.Member what=JOINED, as: joined}
        - {event: consumer.GaveBack, as: revoked}
        - {event: consumer.Began node=n2, as: reassigned}
    - until: [{event: kafka.Heard client=n3, count: 2, as: settled}, {event: kafka.Heard client=n3, as: last_heard}]
      readings: [{as: paused, measure: count event='consumer.GaveBack', from: joined}]
    # In the worst case, the stall begins just before a heartbeat is due.
    - wait_ms: 390
    - {do: pause n3, until: [{event: operator command.pause, as: stalled}], wait_ms: $stall}
    - do: resume n3
      until: [{event: operator command.resume, as: resumed}, {event: receive node=n1 from=3, as: heard_again}]
      readings: [{as: removed, measure: count event='kafka.Member what=EXPIRED', from: last_heard}]
  conditions:
    - text: A crashed consumer’s partitions resume within $($deadline / 1000) seconds
      check: "{takeover - crash} <= $deadline ms"
      rule: $timeout_ms + 1500 <= $deadline
      borderline: $timeout_ms + 1000 = $deadline # The length of a round depends on when the survivors' heartbeats are due.
      found: They resumed after {takeover - crash}.
      headline: The crashed consumer’s partitions were paused for too long.
      hint: With either protocol, the coordinator waits for the whole session timeout, and then the group needs one round to rebalance.
      taught_by: step 4
      evidence: [{kind: picture, title: C1 crashes, to: recovered, show: [timeline], limit: $deadline, limit_label: "Limit: $($deadline / 1000) s"}]
    - if: $answer = sticky
      text: When that consumer rejoins, no partition pauses for over $pause seconds
      check: "{reassigned - revoked} <= $pause s"
      rule: $strategy = sticky
      found: The pause lasted {reassigned - revoked}.
      headline: A moving partition had to wait for a whole second round.
      hint: One protocol releases and reassigns a partition in the same round. The other needs a round for each.
      taught_by: step 7
      evidence: [{kind: picture, title: C1 rejoins, from: recovered, to: settled, show: [timeline], limit: $(1000 * $pause), limit_label: "Limit: $pause s"}]
    - if: $answer != sticky
      text: When that consumer rejoins, at most 3 partitions pause
      check: "{paused} <= 3"
      rule: $strategy != sticky
      found: The rebalance paused {paused|partition|partitions}.
      headline: The rebalance paused partitions that did not have to move.
      hint: Which protocol lets consumers keep reading the partitions that they will still own afterward?
      taught_by: puzzle keep-reading
      evidence: [{kind: picture, title: C1 rejoins, note: "{paused} paused (limit: 3)", from: recovered, to: settled, show: [timeline]}]
    - text: A stall causes no rebalance
      check: "{removed} = 0"
      rule: $timeout_ms > $stall + 500
      found: C2 stayed in the group.
      failed: C2’s session expired.
      headline: The coordinator removed a consumer that had only stalled.
      hint: The silence starts at the last heartbeat, which can be a whole interval before the stall.
      taught_by: step 4
      evidence:
        - kind: strip
          title: C2 stalls
          from: settled
          to: heard_again
          marks:
            - {event: kafka.Heard client=n3, label: heartbeat}
            - {event: kafka.Member what=EXPIRED, label: removed, style: bad}
          spans:
            - {from: last_heard, to: heard_again, label: "silent for {heard_again - last_heard}"}
            - {from: stalled, to: resumed, label: stalled}
          limit: $timeout_ms
          limit_label: "Your timeout: $timeout_ms ms"
    - text: The group keeps up while one consumer is down
      check: "{busiest} <= $share"
      rule: $size > ceil(6 / $share)
      found: The busiest survivor had {busiest|partition|partitions}.
      headline: A survivor got more partitions than it can process.
      hint: Consumers cannot share a partition. How many whole partitions can one handle, and how many consumers remain after a crash?
      taught_by: step 2
      evidence:
        - kind: chart
          title: Load after the crash
          bars: [{label: Busiest, value: "{busiest|partition|partitions}"}]
          limit: $($capacity / $rate)
          limit_label: "Capacity: $(round(10 * $capacity / $rate) / 10) partitions"
    - text: The consumers cost at most $$budget a month
      check: "{members} <= $(floor($budget / $price))"
      rule: $size * $price <= $budget
      found: You pay $$($size * $price) for {members|$machine consumer|$machine consumers}.
      headline: The consumers cost more than the budget allows.
      hint: For each consumer size, find the smallest group that can keep up, and add a spare. Then compare the prices.
      taught_by: puzzle idle
      evidence:
        - {kind: chart, title: Monthly cost, bars: [{label: Consumers, value: "{members} × $$price"}], limit: $($budget / $price), limit_label: "Budget: $$budget"}
  lesson: >-
    Size a group by whole partitions, and choose a session timeout (45 seconds by default) that outlasts a stall.
    Cooperative rebalancing pauses fewer partitions, but it takes two rounds to move one between running consumers.
  solution:
    settings: [machine=$best_machine, size=$($needed + 1), timeout_ms=$best_timeout, strategy=$answer]
  mistakes:
    - {title: Copying the stall, settings: [machine=$best_machine, size=$($needed + 1), timeout_ms=$($stall + 200), strategy=$answer]}
    - {title: Copying the deadline, settings: [machine=$best_machine, size=$($needed + 1), timeout_ms=$deadline, strategy=$answer]}
    - {title: Giving each partition its own consumer, settings: [machine=$best_machine, size=6, timeout_ms=$best_timeout, strategy=$answer]}
    - {if: $needed > 1, title: Having no spare, settings: [machine=$best_machine, size=$needed, timeout_ms=$best_timeout, strategy=$answer]}
    - if: $best_machine = large
      title: Spending the budget on small consumers
      settings: [machine=small, size=$(floor($budget / $small_price)), timeout_ms=$best_timeout, strategy=$answer]
    - if: $best_machine = small
      title: Spending the budget on large consumers
      settings: [machine=large, size=$(max(2, floor($budget / $large_price))), timeout_ms=$best_timeout, strategy=$answer]
    - {if: $answer = sticky, title: Always rebalancing cooperatively, settings: [machine=$best_machine, size=$($needed + 1), timeout_ms=$best_timeout, strategy=cooperative-sticky]}
