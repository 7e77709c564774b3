# One client sends the same requests to every limiter, so that the algorithms can be compared on identical traffic.
name: rate-limiting
title: Rate Limiting Algorithms
group: system-design
revision: 2
promise: How a server decides which requests to reject, and what happens to a burst.
question: What does “five requests per second” allow?
seconds: 102
strip: hide
chapters: [fixed-window, sliding-window-counter, several-gateways]

terms:
  - name: rate limiter
    say: A component that caps how many requests each client can send in a given time.
  - name: burst
    say: Many requests that arrive at almost the same moment.
  - name: token bucket
    say: A limiter in which each request spends one token. Tokens are added at a steady rate until the bucket is full.
  - name: refill rate
    say: The number of tokens that are added per second. It is the highest average rate that a client can sustain.
  - name: sliding window
    say: A limiter that counts the requests it accepted in the interval that ends now. This exact version is also called a sliding window log.
  - name: leaky bucket
    say: A limiter that queues requests and releases them at a constant rate. It rejects requests when its queue is full.
  - name: traffic shaping
    say: Delaying requests to smooth out their rate. Rejecting the excess instead is called traffic policing.

ending:
  what: >
    A rate limiter caps how fast each client can send requests. These three algorithms allow the same average rate, but
    they treat a burst differently. The picture shows what reaches the server from the same traffic.
  alternatives:
    - {name: Token bucket, when: Short bursts are fine. This is the usual default.}
    - {name: Sliding window, when: The limit must hold in every interval.}
    - {name: Leaky bucket, when: "The server needs an even flow, and requests can wait."}
  real_systems: >
    Amazon API Gateway uses a token bucket, and nginx's limit_req uses a leaky bucket. Most APIs reject a request with
    HTTP 429 (Too Many Requests).
  show: [bucket, window, leaky, busiest]
  at: again
  try: {say: Try a bucket of 20 tokens, hint: It accepts a burst of 14 requests., do: [set n2 burst=20, do n1 burst 14]}
  next:
    - {say: Circuit Breaker, hint: A rate limiter protects a server from its clients. What protects a client from a failing server?, lab: circuit-breaker}
    - {say: "Heartbeat & Failure Detection", hint: "A server stops responding. Has it crashed, or is it only slow?", lab: heartbeat}

groups:
  - name: traffic
    protocol: limiter
    count: 1
    roles: [{name: the client, label: C}]
    settings: [role=traffic, shape=silent, load=10, gap_ms=5, limit=5, window_ms=1000, burst=5, queue=0, sharers=2]
  - name: token-bucket
    protocol: limiter
    count: 1
    roles: [{name: limiter 1, label: TB}]
    settings: [role=gateway, algorithm=token-bucket, limit=5, burst=5]
  - name: leaky-bucket
    protocol: limiter
    count: 1
    roles: [{name: limiter 2, label: LB}]
    settings: [role=gateway, algorithm=leaky-bucket, limit=5, burst=5]
  - name: fixed-window
    protocol: limiter
    count: 1
    roles: [{name: limiter 3, label: FW}]
    settings: [role=gateway, algorithm=fixed-window, limit=5, burst=5]
  - name: sliding-log
    protocol: limiter
    count: 1
    roles: [{name: limiter 4, label: SW}]
    settings: [role=gateway, algorithm=sliding-log, limit=5, burst=5]
  - name: sliding-counter
    protocol: limiter
    count: 1
    roles: [{name: limiter 5, label: SWC}]
    settings: [role=gateway, algorithm=sliding-counter, limit=5, burst=5]
  - name: shared
    protocol: limiter
    count: 3
    roles: [{name: gateway A}, {name: gateway B}, {name: gateway C}]
    settings: [role=gateway, share=alone, limit=5, burst=5]

beats:
  # This step records all the traffic that the next three steps and the question describe.
  - title: A burst arrives
    show: [bucket]
    do: [link all all --delay 5ms, do n1 burst 8]
    until:
      - {as: burst, event: limiter.Volley node=n1 requests=8}
      - as: spent
        event: limiter.Decision node=n2 number=8
        then: set n1 shape=steady load=10
      - {as: full, event: limiter.Decision node=n5 number=8, after: burst}
      - {as: blocked, event: limiter.Decision node=n5 number=9}
      - as: again
        event: limiter.Decision node=n5 outcome=admitted
        catch: last = number
        then: set n1 shape=silent
      - {as: stopped, event: limiter.Decision node=n2 number=$last, after: burst}
    within_ms: 10000
    tell:
      - {of: burst, at: client, pause: true, say: "One busy client can overload a server. This [rate limiter] allows each client five requests per second."}
      - {of: burst, at: bucket, say: "A [burst] of eight requests arrives. Each request takes a token from a bucket that holds five."}
      - {of: spent, at: rejected, pause: true, show: [name], say: "The tokens run out, so the remaining requests are rejected. This is a [token bucket]."}
    shot: {from: burst, to: spent, pace: 0.008}
    why: Why was the request rejected?

  - title: The bucket refills
    show: [bucket, name, refill, axis]
    until:
      # The leaky bucket drains one second after the traffic stops, just as the token bucket fills up.
      - {as: rested, event: limiter.Release node=n3 waiting=0, after: again}
    within_ms: 10000
    tell:
      - {of: spent, at: bucket, say: "The bucket gains a token every 200 ms. The client now sends twice that fast, so every other request is rejected."}
      - {of: stopped, at: axis, pause: true, say: "The bucket size sets the largest burst. The [refill rate] sets the long-run average."}
      - {of: stopped, at: client, say: "When the client stops, tokens build up until the bucket is full."}
    shot: {from: spent, to: rested, pace: 0.25}

  - title: A stricter rule
    show: [window, axis]
    tell:
      - {of: burst, at: window, say: "We send the same burst to a [sliding window] limiter, which records the time of each accepted request."}
      - {of: full, at: axis, pause: true, say: "It rejects a request if it has already accepted five within the last second."}
    shot: {from: burst, to: full, pace: 0.008}
    why: Why was the request rejected?

  - title: Same limit, different results
    show: [bucket, window, busiest]
    readings:
      - {as: by_bucket, measure: worst-window on=n2, from: burst, to: again}
      - {as: by_window, measure: worst-window on=n5, from: burst, to: again}
    tell:
      - {of: again, at: bucket, check: "{by_bucket} > 5", say: "The token bucket accepted {by_bucket} requests in one second, using five saved tokens plus the refills."}
      - {at: window, check: "{by_window} = 5", say: "The sliding window never accepts more than five, but its timestamps take more memory."}
    shot: {from: again, to: again, still: true}

  - title: Waiting in line
    show: [leaky, axis]
    do: do n1 burst 5 b # a new key, whose queue is empty
    until:
      - {as: crowd, event: limiter.Volley node=n1 requests=5}
      - {as: lined_up, event: limiter.Decision node=n3 key=b, count: 5}
      - {as: last_out, event: limiter.Release node=n3 key=b waiting=0}
    within_ms: 10000
    tell:
      - {of: crowd, at: client, say: "A [leaky bucket] holds a burst in a queue instead."}
      - {of: lined_up, at: leaky, say: "It releases one request every 200 ms and rejects requests only when the queue is full."}
      - {of: last_out, at: axis, pause: true, say: "The server gets an even flow, but the last request waited {last_out.waited_ns}. This is [traffic shaping]."}
    shot: {from: crowd, to: last_out, pace: 0.099}
    why: Why did the request wait?

exercises:
  - name: window-reopens
    after_beat: 3
    show: [bucket, window]
    situation: After the burst, the client keeps sending a request every 100 ms.
    ask: When does the sliding window accept another request?
    choices: [After about 200 ms, After about one second, Not until the client slows down]
    measure: between a=burst b=again
    when: ["< 600 ms", ">= 600 ms and < 5000 ms", ">= 5000 ms"]
    prove: [burst, again]
    found: After about one second
    wrong:
      - That is when the token bucket gets a new token. The window has no tokens.
      - ""
      - "Rejected requests are not recorded, so they do not keep the window full."
    tell:
      - {of: blocked, at: window, say: "While the burst is inside the window, every request is rejected."}
      - {of: again, at: window, pause: true, say: "After one second, the burst leaves the window, and there is room again."}
    shot: {from: blocked, to: again, pace: 0.09}

goals:
  - ask: Make the token bucket accept more than ten requests at once.
    hint: Increase the bucket size, and then send a burst.
    until:
      - event: limiter.Decision node=n2 outcome=admitted level_milli>10000
        as: goal_deep
  - ask: Make the token bucket delay a request instead of rejecting it.
    hint: Give it a queue, and then send a burst.
    until:
      - event: limiter.Decision node=n2 outcome=delayed
        as: goal_delayed

invariants:
  - text: The token bucket never accepts more than its size and refill rate allow
    checker: limiter
    invariant: token-bucket
  - text: The sliding window never exceeds its limit in any one-second interval
    checker: limiter
    invariant: sliding-log
  - text: The leaky bucket never releases requests faster than its rate
    checker: limiter
    invariant: leaky-bucket
  - text: No request is rejected while its client is within the limit
    checker: limiter
    invariant: no-needless-refusal

flaws:
  - flaw: whole-seconds
    title: The bucket refills once per second
    text: The token bucket reads the clock in whole seconds, so it gains a full second's tokens whenever the second changes.
    refutes: limiter/token-bucket
    do: do n1 straddle 12
    until:
      - event: limiter.Volley node=n1 requests=6
      - event: limiter.Volley node=n1 requests=6
      - event: limiter.Decision node=n2
        count: 6
  - flaw: counter-race
    title: A race on the shared counter
    text: A gateway reads the shared counter, checks it and writes it back. This overwrites any requests that were counted in between.
    refutes: limiter/shared-limit
    do:
      - set n1 gap_ms=0
      - set n7,n8,n9 share=exact
      - do n1 behind 8
    until:
      - event: limiter.Volley node=n1 requests=8
      - event: limiter.Decision node=n8 owner=7
        count: 4
    tries: 10

figure:
  name: rate-limiting
  caption: The most requests that each algorithm accepts in one window, relative to the limit, for three traffic patterns.

controls:
  - {kind: do, group: traffic, title: Send a burst of 8, setting: burst 8}
  - {kind: do, group: traffic, title: Send a burst across a window boundary, setting: straddle 12}
  - {kind: setting, group: traffic, title: Traffic, setting: shape, choices: [steady, uneven, bursts, boundary, tenants, silent]}
  - {kind: setting, group: traffic, title: Request rate, setting: load, min: 1, max: 40, step: 1, unit: /s}
  - {kind: setting, title: Limit, setting: limit, min: 1, max: 40, step: 1}
  - {kind: setting, title: Window, setting: window_ms, min: 200, max: 5000, step: 100, unit: ms, log_scale: true}
  - {kind: setting, title: Bucket size, setting: burst, min: 1, max: 20, step: 1}
  - {kind: setting, title: Queue size, setting: queue, min: 0, max: 10, step: 1}
  - {kind: setting, title: Gateways, setting: sharers, min: 1, max: 3, step: 1}
  - {kind: setting, group: shared, title: Counter sharing, setting: share, choices: [alone, exact, local]}
  - {kind: pace, title: Speed, min: 0.05, max: 2, step: 0.05, log_scale: true}
