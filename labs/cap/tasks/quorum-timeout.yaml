title: How long should a replica wait?
promise: Choose a timeout that tolerates congestion but reports a partition quickly.

groups:
  - {name: cp, protocol: cap, count: 3, roles: [{name: replica 1}, {name: replica 2}, {name: replica 3}], settings: [mode=sure, timeout_ms=$timeout_ms, retry_ms=2000], peers: [cp, alice, bob]}
  - {name: alice, protocol: caller, count: 1, roles: [{name: Alice, label: Al}], settings: [name=Alice, every_ms=0, timeout_ms=10000, nodes=n1], peers: [cp, alice, bob]}
  - {name: bob, protocol: caller, count: 1, roles: [{name: Bob, label: Bob}], settings: [name=Bob, every_ms=0, write_percent=0, timeout_ms=10000, nodes=n3], peers: [cp, alice, bob]}

task:
  kind: tune
  variants:
    - "slow=150, delay=150ms, limit=550, best=400"
    - "slow=250, delay=250ms, limit=750, best=600"
    - "slow=350, delay=350ms, limit=950, best=800"
  goal: >-
    In this CP cluster, a message normally takes 50 ms, but it takes about $slow ms when the network is congested.
    The timeout covers only a replica's wait for the other replicas, so Bob's reads can take longer than the timeout.
    Choose a timeout so that no read fails during congestion, but Bob gets an error within $limit ms when a partition cuts off his replica.
  dials:
    - {name: timeout_ms, title: Quorum timeout, start: 2000, min: 50, max: 2000, step: 10, unit: ms}
  runs: 3
  prepare:
    - do: [do n4 ask n1 SET x park, do n5 ask n3 GET x]
      until: [{event: caller.Told, count: 2}]
  workload:
    # A replica serves a client's reads one at a time, so reads that are sent more often would queue up.
    - do: [link all all --delay $delay --jitter 20ms, set n5 every_ms=1000]
      until: [{event: caller.Asks node=n5, as: began}, {event: caller.Told node=n5, count: 8, then: set n5 every_ms=0}]
      within_ms: 30000
    - wait_ms: 3000
    - do: link all all --delay 50ms --jitter 0ms
      wait_ms: 1000
    - do: ["cut n1,n2,n4/n3,n5", do n5 ask n3 GET x]
      until: [{event: caller.Asks node=n5, as: asked}, {event: caller.Told node=n5 outcome=refused, as: refused}]
      readings:
        - {as: errors, measure: count event='caller.Told outcome!=answered', from: began, to: asked}
  conditions:
    - text: No read fails during congestion
      check: "{errors} = 0"
      found: "The number of failed reads was {errors}."
    - text: During a partition, Bob gets an error within $limit ms
      check: "{refused - asked} <= $limit ms"
      found: "Bob waited {refused - asked} for the error."
  hints:
    - Bob's replica has to hear from one other replica before it can answer. How long does that take during congestion?
    - The timeout must be a little longer than a congested round trip. During a partition, Bob waits for the timeout plus his own round trip of 100 ms.
    - Set the timeout to $best ms.
  lesson: >-
    A CP replica treats every delay that exceeds its timeout as a partition.
    A short timeout turns congestion into errors, while a long timeout keeps clients waiting when the network really has failed.
  solution:
    settings: [timeout_ms=$best]
  mistakes:
    - {title: Allowing for only one direction, settings: [timeout_ms=$slow]}
    - {title: Forgetting the client's own round trip, settings: [timeout_ms=$limit]}
