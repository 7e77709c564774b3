title: Too many requests get through
promise: Find out which rate limiter sometimes exceeds its limit, and why.

groups:
  - name: traffic
    protocol: limiter
    count: 1
    roles: [{name: the client, label: C}]
    settings: [role=traffic, shape=silent, gap_ms=25, shared_from=3, sharers=2]
  - name: token-bucket
    protocol: limiter
    count: 1
    roles: [{name: the token bucket, label: TB}]
    settings: [role=gateway, algorithm=token-bucket, limit=$limit, burst=$limit, shared_from=3, sharers=2]
    flaws: $bug
  - name: shared
    protocol: limiter
    count: 2
    roles: [{name: gateway A}, {name: gateway B}]
    settings: [role=gateway, share=exact, limit=$limit, burst=$limit, shared_from=3, sharers=2]
    flaws: $bug

controls:
  - {kind: command, title: Send a burst of 12, line: do n1 burst 12}
  - {kind: command, title: Send a burst across a boundary, line: do n1 straddle 12}
  - {kind: command, title: Gateway link delay, line: link n3 n4 --delay VALUE, choices: [0ms, 25ms, 50ms]}

task:
  kind: diagnose
  variants:
    - "bug=whole-seconds, invariant=token-bucket, limit=5"
    - "bug=counter-race, invariant=shared-limit, limit=5"
    - "bug=whole-seconds, invariant=token-bucket, limit=4"
    - "bug=counter-race, invariant=shared-limit, limit=4"
  chapters: [several-gateways]
  goal: >-
    Two limiters should each allow $limit requests per second: a token bucket with a capacity of $limit, and a pair of gateways that share
    a counter. Make one of the limiters accept too many requests, and then identify the bug.
  prepare:
    - wait_ms: 200
    - do: do n1 burst 2
      wait_ms: 2000
  conditions:
    - text: A limiter accepts more requests than its algorithm allows
      violated: limiter/$invariant
      missing: Both limiters have stayed within their limits so far.
      found: Compare how many requests each limiter accepted, and when.
  answer: $bug
  causes:
    - name: no-cap
      text: The bucket keeps gaining tokens after it is full.
      symptom: With that bug, the bucket would accept a whole burst of 12 after a few idle seconds.
    - name: whole-seconds
      text: The bucket gains a whole second's tokens at once.
      symptom: With that bug, an empty bucket is suddenly full when the next second begins, so it accepts two bursts in quick succession.
    - name: separate-counters
      text: Each gateway counts only its own requests.
      symptom: With that bug, the gateways would exchange no messages, and they would accept twice the limit even without a delay.
    - name: counter-race
      text: The gateways overwrite each other's updates to the counter.
      symptom: With that bug, a gateway reads the counter and later writes it back, which erases any requests that were counted in between.
  hints:
    - The bug depends on timing. Try changing when the requests arrive, or how long the gateways take to communicate.
    - >-
      Count the accepted requests, adding those of $n3 and $n4 together. The bucket should regain its tokens one at a time,
      and a delay should not change the gateways' total.
    - >-
      Click "Send a burst across a boundary" and wait three seconds. If that meets the condition, the bucket gains a whole
      second's tokens at once. Otherwise, set “Gateway link delay” to 50ms and send a burst of 12. The gateways now accept too many requests
      because they overwrite each other's updates.
  lesson: >-
    A rate limiter needs a precise clock, and it must check and update its counter in one atomic step.
    A coarse clock or a race condition can go unnoticed until a burst arrives at the wrong moment.
  solution:
    steps:
      - {do: do n1 straddle 12, wait_ms: 6000}
      - {only: counter-race, do: link n3 n4 --delay 50ms, wait_ms: 2000}
      - {only: counter-race, do: do n1 burst 12}
  mistakes:
    - {title: Sending a burst that fits in the limit, steps: [{do: do n1 burst $limit}]}
    - title: Blaming the wrong cause
      steps: [{do: link n3 n4 --delay 50ms}, {do: do n1 straddle 12}]
      cause: no-cap
