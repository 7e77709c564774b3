title: How soon is “eventually”?
promise: Make the replicas converge quickly after a partition without wasting messages.

groups:
  - {protocol: eventual, count: 3, roles: [{name: replica A}, {name: replica B}, {name: replica C}], settings: [anti_entropy_ms=$interval_ms]}

task:
  kind: tune
  variants:
    - "limit=1000, budget=90, best=800"
    - "limit=700, budget=150, best=500"
    - "limit=1500, budget=60, best=1200"
  goal: >-
    To repair lost updates, each replica periodically sends its state to the other two. This process is called anti-entropy.
    Choose the interval so that the replicas converge within $limit ms after a partition heals, but exchange at most $budget messages in 10 seconds when idle.
  dials:
    - {name: interval_ms, title: Anti-entropy interval, start: 3000, min: 100, max: 3000, step: 50, unit: ms}
  runs: 2
  prepare:
    - do: [link all all --delay 100ms, do n1 ask INCR likes]
      until: [{event: eventual.Merged now.key=likes, count: 2}]
  workload:
    - do: link n3 all --cut
      wait_ms: 500
    - do: do n3 series INCR likes 3 300
      until: [{event: eventual.Confirmed node=n3, count: 3}]
      wait_ms: 1500
    # In the worst case, the partition heals just after an anti-entropy round has been lost.
    - until:
        - {event: send Board node=n3}
        - {event: drop from=3, count: 2, then: link all all --no-cut}
        - {event: operator, as: healed}
        - {event: eventual.Merged now.key=likes now.number=4, count: 2, as: converged}
    - wait_ms: 10000
      readings: [{as: messages, measure: count event='receive Board'}]
  conditions:
    - text: The replicas converge within $limit ms after the partition heals
      check: "{converged - healed} <= $limit ms"
      found: "Convergence took {converged - healed}."
    - text: The idle replicas exchange at most $budget messages in 10 seconds
      check: "{messages} <= $budget"
      found: "They exchanged {messages} messages."
  hints:
    - An update that was lost during the partition has to wait for the next round of anti-entropy. Those rounds continue even when nothing has changed.
    - In the worst case, convergence takes one whole interval plus the network delay of 100 ms. Each round costs six messages.
    - Set the interval to $best ms.
  lesson: >-
    Eventual consistency sets no deadline, but in practice the anti-entropy interval determines how long a lost update stays missing.
    Halving the interval roughly halves that time, but it doubles the traffic even when the replicas already agree.
  solution:
    settings: [interval_ms=$best]
  mistakes:
    - {title: Synchronizing as often as possible, settings: [interval_ms=100]}
    - {title: Forgetting the network delay, settings: [interval_ms=$limit]}
