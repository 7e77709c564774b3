title: Errors without a partition
promise: Make a CP cluster refuse one client's requests even though no message is lost.

groups:
  - {name: cp, protocol: cap, count: 3, roles: [{name: replica 1}, {name: replica 2}, {name: replica 3}], settings: [mode=sure, timeout_ms=$timeout, retry_ms=2000], peers: [cp, alice, bob]}
  - {name: alice, protocol: caller, count: 1, roles: [{name: Alice, label: Al}], settings: [name=Alice, every_ms=1500, write_percent=0, timeout_ms=5000, nodes=n1], peers: [cp, alice, bob]}
  - {name: bob, protocol: caller, count: 1, roles: [{name: Bob, label: Bob}], settings: [name=Bob, every_ms=1500, write_percent=0, timeout_ms=5000, nodes=n3], peers: [cp, alice, bob]}

controls:
  - {kind: pause, title: Pause}
  - {kind: command, title: Slow down all links, line: link all all --delay 600ms}
  - {kind: link, title: Delay, setting: delay, min: 0, max: 600, step: 50, unit: ms}
  - {kind: heal, title: Heal}

task:
  kind: cause
  variants:
    - "victim=Bob, victim_at=3, other=Alice, other_at=1, timeout=500, enough=350, delay=350ms"
    - "victim=Alice, victim_at=1, other=Bob, other_at=3, timeout=500, enough=350, delay=350ms"
    - "victim=Bob, victim_at=3, other=Alice, other_at=1, timeout=900, enough=550, delay=550ms"
    - "victim=Alice, victim_at=1, other=Bob, other_at=3, timeout=900, enough=550, delay=550ms"
  goal: >-
    Alice reads from $n1 and Bob reads from $n3, and each replica waits up to $timeout ms for a quorum.
    Without dropping any messages, make $n$victim_at return errors to $victim while $other's reads keep succeeding.
  prepare:
    - do: do n4 ask n1 SET x park
      until: [{event: caller.Told saves=true outcome=answered}]
  hold_ms: 3000
  conditions:
    - text: $victim gets errors from $n$victim_at
      until: [{event: caller.Told replica=$victim_at outcome=refused}]
      unless: caller.Told replica=$victim_at outcome!=refused
      missing: $victim's latest read did not return an error. A read that gets no response does not count.
    - text: Meanwhile, $other's reads succeed
      needs_previous: true
      until: [{event: caller.Told replica=$other_at outcome=answered, count: 2}]
      unless: caller.Told replica=$other_at outcome!=answered
      missing: $other needs two successful reads in a row.
    - text: No message is lost
      unless: drop
      failed: A message was dropped.
    - text: The settings do not change
      unless: setting
      failed: A setting was changed.
  hints:
    - A replica cannot see a partition. It knows only whether the other replicas replied before its timeout.
    - A request and its reply each cross a link once. Make that round trip too slow for $n$victim_at, but leave a fast link between the other two replicas.
    - Click Heal, click $n$victim_at to select it, set “Delay for $n$victim_at” to $enough ms, and wait for a few reads.
  lesson: >-
    A replica cannot tell a slow network from a partition, because in both cases no reply arrives before its timeout.
    A CP system therefore also loses availability when links are congested, although a majority with fast links can keep working.
  essential: '--delay|^hold'
  solution:
    steps: [{do: link all all --delay 600ms, wait_ms: 5000}, {do: heal, wait_ms: 2000}, {do: link all n$victim_at --delay $delay}]
  mistakes:
    - {title: Slowing down every link, steps: [{do: link all all --delay 600ms}]}
    - {title: Pausing the client's replica, steps: [{do: pause n$victim_at}]}
    - {title: Pausing the other two replicas, steps: [{do: "pause n2,n$other_at"}]}
    - {title: Cutting links, steps: [{do: "cut n$victim_at/n2,n$other_at"}]}
