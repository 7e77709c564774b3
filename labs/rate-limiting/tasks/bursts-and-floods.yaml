title: Allow bursts, but stop a flood
promise: Configure a token bucket that serves a bursty client and throttles a client that never stops.

groups:
  - name: traffic
    protocol: limiter
    count: 1
    roles: [{name: the source of both clients' requests, label: C}]
    settings: [role=traffic, shape=silent, load=10, volley=$size, every_ms=4000, gap_ms=5]
  - name: token-bucket
    protocol: limiter
    count: 1
    roles: [{name: the limiter, label: TB}]
    settings: [role=gateway, algorithm=token-bucket, limit=$refill, burst=$capacity]

task:
  kind: tune
  variants: ["size=8, most=135, best=2", "size=12, most=200, best=3", "size=16, most=260, best=4"]
  goal: >-
    Client A never stops sending, and client B sends a burst of $size requests every 4 seconds. Each gets its own token bucket
    with your settings. Accept all of B's requests, but at most $most of A's in one minute.
  dials:
    - {name: capacity, title: Bucket capacity, start: 5, min: 1, max: 40, step: 1, unit: tokens}
    - {name: refill, title: Refill rate, start: 5, min: 1, max: 10, step: 1, unit: tokens/s}
  prepare:
    - wait_ms: 200
  workload:
    - do: set n1 shape=tenants
      wait_ms: 60000
      readings:
        - {as: rejected, measure: count event='limiter.Decision key=b outcome=refused'}
        - {as: sent, measure: count event='limiter.Decision key=b'}
        - {as: flood, measure: count event='limiter.Decision key=a outcome=admitted'}
  conditions:
    - text: Every request from client B is accepted
      check: "{rejected} = 0"
      found: "The limiter accepted all {sent} of B's requests."
      failed: "The limiter rejected {rejected} of B's {sent} requests."
    - text: At most $most requests from client A are accepted
      check: "{flood} <= $most"
      found: "The limiter accepted {flood} of A's requests."
  hints:
    - One setting limits the size of a burst, and the other limits the long-term average. What does client B need from each?
    - The bucket must hold a whole burst and regain those tokens within 4 seconds. Client A uses every token that you allow beyond that.
    - Set the capacity to $size tokens and the refill rate to $best tokens per second.
  lesson: >-
    Set the capacity to the largest legitimate burst, and set the refill rate to the legitimate average rate.
    A client that never stops then gets one full bucket at the start, and only the refill rate after that.
  solution:
    settings: [capacity=$size, refill=$best]
  mistakes:
    - {title: Raising only the capacity, settings: [capacity=$size]}
    - {title: Using a large bucket that refills slowly, settings: [capacity=40, refill=1]}
    - {title: Using a bucket that is too small, settings: [capacity=6, refill=$best]}
    - {title: Using a bucket that is too large, settings: [capacity=30, refill=$best]}
