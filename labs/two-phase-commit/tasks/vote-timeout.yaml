title: How long to wait for a vote
promise: Choose a vote timeout that tolerates a slow participant but does not hold locks for too long.

groups:
  - name: bank
    protocol: twopc
    count: 4
    roles: [{name: the coordinator, label: Co}, {name: Amy's DB, label: A}, {name: Bob's DB, label: B},
            {name: Cleo's DB, label: C}]
    settings: ["accounts=Amy:100 Bob:100 Cleo:100", vote_timeout_ms=$vote_timeout_ms, inquiry_ms=10000, idle_ms=0]
    peers: [bank, clients]
  - name: clients
    protocol: teller
    count: 1
    roles: [{name: the client, label: App}]
    settings: [every_ms=0, think_ms=0, timeout_ms=20000]
    peers: [bank, clients]

task:
  kind: tune
  variants: ["slow=600, delay=600ms, limit=1000, best=800", "slow=1000, delay=1000ms, limit=1400, best=1200", "slow=1400, delay=1400ms, limit=1800, best=1600"]
  goal: >-
    Replies from $n4 are slow. Set the vote timeout so that a payment still commits. If $n4 freezes before it votes,
    the other participants must unlock their accounts within $limit ms of the start of the prepare phase.
  dials:
    - {name: vote_timeout_ms, title: Vote timeout, start: 300, min: 100, max: 4000, step: 50, unit: ms}
  prepare:
    - until: [{event: twopc.Recovered, count: 4, after: run}]
    - {do: [link all all --delay 100ms --jitter 0, link n4 n1 --delay $delay --one-way], wait_ms: 500}
  workload:
    - do: do n5 pay Amy Bob=20 Cleo=10
      until:
        - {event: twopc.Collecting, as: asked}
        - {event: receive Vote from=4, as: voted}
        - {event: twopc.Finished, count: 3, after: start}
        - {event: teller.Ends, after: start}
      readings: [{as: committed, measure: count event='twopc.Finished outcome=COMMITTED'}]
    - do: ["break n4 --at 'receive Prepare' --then pause", do n5 pay Amy Bob=20 Cleo=10]
      until:
        - {event: twopc.Collecting, as: prepare}
        - {event: twopc.Finished outcome=ABORTED, count: 2, as: unlocked}
  conditions:
    - text: The payment commits when $n4 is only slow
      check: "{committed} = 3"
      found: "The vote from $n4 arrived after {voted - asked}, and the payment committed."
      failed: "The vote from $n4 arrived after {voted - asked}, but the coordinator had already aborted the payment."
    - text: The other accounts are unlocked within $limit ms when $n4 freezes
      check: "{unlocked - prepare} <= $limit ms"
      found: "$N2 and $n3 unlocked their accounts after {unlocked - prepare}."
  hints:
    - The coordinator cannot tell a slow participant from a frozen one. Run a test to see how long the slow vote takes.
    - The timeout must be longer than the round trip to $n4. After it expires, the decision to abort needs another 100 ms to reach the participants.
    - Set the vote timeout to $best ms.
  lesson: >-
    Until the commit point, the coordinator can safely abort, so a vote timeout never endangers atomicity.
    A short timeout aborts transactions that were only slow, while a long one keeps accounts locked when a participant fails.
  solution:
    settings: [vote_timeout_ms=$best]
  mistakes:
    - {title: Forgetting that Prepare takes time to arrive, settings: [vote_timeout_ms=$slow]}
    - {title: Forgetting that Abort takes time to arrive, settings: [vote_timeout_ms=$limit]}
