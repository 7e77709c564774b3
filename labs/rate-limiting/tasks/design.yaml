title: Design a rate limiter
promise: Choose an algorithm and its settings for traffic that you have not seen before.

groups:
  - name: traffic
    protocol: limiter
    count: 1
    roles: [{name: the client, label: C}]
    settings: [role=traffic, shape=silent, load=$steady, gap_ms=0]
  - name: gateway
    protocol: limiter
    count: 1
    roles: [{name: the limiter, label: L}]
    settings:
      - role=gateway
      - algorithm=$algorithm
      - burst=$capacity
      - limit=$($log * $limit + $bucket * $rate)
      - window_ms=$(1000 * ($log * $window + $bucket))

task:
  kind: tune
  goal: Choose an algorithm and its settings.
  design:
    situations:
      - story: A customer’s dashboard polls your server, and it regularly reloads all of its charts at once.
        answer: token-bucket
        values: [steady=4, size=12, period=6, peak=22, budget=55]
      - story: A warehouse sends stock updates in batches to an old inventory server. Nobody is in a hurry.
        answer: leaky-bucket
        values: [steady=1, size=15, period=3, peak=10, wait=3, budget=60]
      - story: A trading desk needs its prices immediately, but your server has little spare capacity.
        answer: sliding-log
        values: [steady=2, size=20, period=2.5, peak=28, budget=81]
      - story: A map application loads a screenful of tiles whenever its user zooms.
        answer: token-bucket
        values: [steady=5, size=20, period=5, peak=34, budget=80]
      - story: A billing system sends batches of invoices to a slow mail server.
        answer: leaky-bucket
        values: [steady=2, size=24, period=4, peak=14, wait=3.5, budget=85]
      - story: A stadium’s gates check tickets in waves, while the visitors stand and wait.
        answer: sliding-log
        values: [steady=1, size=15, period=1.5, peak=22, budget=100]
      - story: A chat application translates messages as they arrive, and a whole thread when it is opened.
        answer: token-bucket
        values: [steady=5, size=8, period=4, peak=20, budget=53]
      - story: Weather stations upload their readings together to a small archive server.
        answer: leaky-bucket
        values: [steady=1, size=12, period=6, peak=8, wait=4, budget=46]
      - story: An auction site receives a rush of bids as each lot closes, and a late bid is worthless.
        answer: sliding-log
        values: [steady=1, size=25, period=2.5, peak=33, budget=93]
    values:
      - wait=0.3
      - average=$($steady + $size / $period)
      - best_rate=$($average + 1)
      - best_capacity=$($size + 2)
      - best_window=$(min(5, floor($period)))
      - best_limit=$(min(40, $size + $steady * $best_window + 2))
      # Each of these is 1 if the learner has chosen that kind of algorithm, and otherwise 0.
      - log=($algorithm = sliding-log)
      - token=($algorithm = token-bucket)
      - leaky=($algorithm = leaky-bucket)
      - bucket=(not $log)
      # The worked solution's estimates, for any design.
      - backlog=max(0, $average - $rate) * $period
      - spare=($bucket * ($capacity - $size - 4 * $backlog) + $log * ($limit - $size * ceil($window / $period) - $steady * $window))
      - busiest_second=($token * ($capacity + $rate) + $leaky * $rate + $log * $limit)
      - flood_total=($bucket * ($capacity + 5 * $rate) + $log * $limit * ceil(5 / $window))
    facts:
      - The client sends requests at a steady **$steady per second**, plus a burst of **$size requests every $period seconds**. A steady request can coincide with a burst.
      - Sometimes a bug makes the client flood you for **5 seconds**. You pay for every request that you accept.
    worked_solution:
      - if: $answer = token-bucket
        say: A burst must pass at once, but a flood must be held to a low rate. A **token bucket** does both.
      - if: $answer = leaky-bucket
        say: A burst of $size is more than the server can take in a second, so it must wait in a **leaky bucket**.
      - if: $answer != sliding-log
        say: The average is $steady + $size ÷ $period = $average per second. A **rate of $best_rate** and a **capacity of $best_capacity** leave some headroom.
      - if: $answer = token-bucket
        say: A flood gets about $best_capacity + $best_rate = $($best_capacity + $best_rate) requests through in its first second, and $($best_capacity + 5 * $best_rate) in all.
      - if: $answer = leaky-bucket
        say: The longest wait is about $best_capacity ÷ $best_rate = $(round(10 * $best_capacity / $best_rate) / 10) seconds, and a flood gets about $($best_capacity + 5 * $best_rate) requests through.
      - if: $answer = sliding-log
        say: A queue is too slow. A token bucket must hold $size tokens and refill at $average per second, so it could pass $($size + $average) requests in a second.
      - if: $answer = sliding-log
        say: A **sliding window log** never exceeds its limit. A **$best_window-second window** holds one burst and the steady traffic, or $($size + $steady * $best_window) requests.
      - if: $answer = sliding-log
        say: A **limit of $best_limit** leaves some headroom. A flood fills $(ceil(5 / $best_window)) windows, so it gets $($best_limit * ceil(5 / $best_window)) requests through.
  dials:
    - name: algorithm
      title: Algorithm
      start: sliding-log
      choices: [token-bucket, sliding-log, leaky-bucket]
      labels: [Token bucket, Sliding window log, Leaky bucket]
    - {if: $bucket, name: rate, title: Rate, start: 5, min: 1, max: 35, unit: per second}
    - {if: $bucket, name: capacity, title: Capacity, start: 5, min: 1, max: 40}
    - {if: $log, name: limit, title: Limit, start: 5, min: 1, max: 60, unit: per window}
    - {if: $log, name: window, title: Window, start: 1, min: 1, max: 8, unit: seconds}
  prepare:
    - {do: link all all --delay 1ms --jitter 0, wait_ms: 500}
  workload:
    - {do: set n1 shape=steady, until: [{event: send Request, as: began}], wait_ms: 100}
    - {do: do n1 burst $size, wait_ms: $(1000 * $period)}
    - {do: do n1 burst $size, wait_ms: $(1000 * $period)}
    - {do: do n1 burst $size, wait_ms: $(1000 * $period)}
    - {do: do n1 burst $size, wait_ms: $(1000 * $period)}
    - {do: do n1 burst $size, wait_ms: 1000}
    # The limiter recovers completely, so that the flood meets a full allowance.
    - do: set n1 shape=silent
      until: [{event: operator command.set, as: ended}]
      wait_ms: $(1000 * ($bucket * ceil($capacity / $rate) + $log * $window) + 1000)
      readings:
        - {as: rejected, measure: count event='limiter.Decision outcome=refused', from: began, to: ended}
        - {as: sent, measure: count event='limiter.Decision', from: began, to: ended}
    - do: set n1 load=60 shape=steady
      until: [{event: limiter.Decision, as: flood, catch: "first_of_flood = number"}, {event: limiter.Decision, count: 297, as: flood_ended}]
    - do: set n1 shape=silent
      wait_ms: $(1000 * $leaky * ceil($capacity / $rate) + 1000)
  conditions:
    - text: All normal traffic is accepted
      check: "{rejected} = 0"
      rule: $spare >= 0
      borderline: abs($spare) <= 1
      found: The limiter accepted all {sent} requests.
      failed: The limiter rejected {rejected} of {sent} requests.
      headline: The limiter rejected {rejected|normal request|normal requests}.
      hint: The limiter must have room for a whole burst, and it must regain that room before the next burst, despite the steady traffic.
      taught_by: step $(3 + $log + 2 * $leaky)
      evidence:
        - kind: strip
          title: Normal traffic
          from: began
          marks:
            - {event: limiter.Decision outcome=admitted number<$first_of_flood, label: accepted, style: request}
            - {event: limiter.Decision outcome=delayed number<$first_of_flood, label: queued, style: waiting}
            - {event: limiter.Decision outcome=refused number<$first_of_flood, label: rejected, style: lost}
        - kind: chart
          title: Room left in the limiter
          note: after each request
          from: began
          marks: [{event: limiter.Decision}]
          field: remaining
    - text: The server gets at most $peak requests in any second
      check: "{busiest} <= $peak"
      rule: $busiest_second <= $peak
      borderline: abs($busiest_second - $peak) <= 1
      found: The busiest second had {busiest|request|requests}.
      headline: The server was overloaded, because it got {busiest} requests in one second.
      hint: In one second, a token bucket can forward its capacity plus its rate. A log forwards its limit, and a leaky bucket only its rate.
      taught_by: step 6
      evidence:
        - kind: chart
          title: Server load
          from: began
          note: up to {busiest} per second
          marks: [{event: send Answer outcome=admitted}]
          spans: [{from: flood, to: flood_ended, label: flood}]
          per_ms: 995 # With a whole second, jitter would sometimes add a request.
          as: busiest
          limit: $peak
          limit_label: "Maximum: $peak per second"
    - text: No request waits longer than $wait seconds
      check: "{longest} <= $wait s"
      rule: not $leaky or $capacity / $rate <= $wait
      borderline: $leaky and abs($capacity - $wait * $rate) <= 1
      found: The longest wait was {longest as count} ms.
      headline: A request waited in the queue for too long.
      hint: The last request in a full queue waits for about capacity ÷ rate seconds. The other algorithms never make a request wait.
      taught_by: step 5
      evidence:
        - kind: chart
          title: Waiting time
          from: began
          note: up to {longest as count} ms
          marks: [{event: limiter.Release, style: request}, {event: limiter.Decision outcome=admitted}]
          spans: [{from: flood, to: flood_ended, label: flood}]
          field: waited_ns
          as: longest
          limit: $(1000 * $wait)
          limit_label: "Maximum: $wait s"
    - text: The limiter accepts at most $budget requests during a flood
      check: "{accepted} <= $budget"
      rule: $flood_total <= $budget
      borderline: abs($flood_total - $budget) <= 2
      found: The limiter accepted {accepted|request|requests}.
      headline: The flood got {accepted} requests through, which is over your budget.
      hint: A bucket accepts its capacity once, and then only its rate. A log accepts its whole limit again in every window.
      taught_by: step 6
      evidence:
        - kind: chart
          title: The flood
          note: "{accepted} accepted in all"
          from: flood
          to: flood_ended
          marks: [{event: limiter.Decision outcome!=refused}]
          as: accepted
          limit: $budget
          limit_label: "Budget: $budget requests"
  lesson: >-
    A token bucket allows bursts above a low average rate, and a sliding window log enforces a strict limit.
    A leaky bucket smooths a burst by making its requests wait.
  solution:
    settings: [algorithm=$answer, rate=$best_rate, capacity=$best_capacity, limit=$best_limit, window=$best_window]
  mistakes:
    - {title: Copying the traffic into a token bucket, settings: [algorithm=token-bucket, rate=$steady, capacity=$size]}
    - {title: Copying the server’s limit into a token bucket, settings: [algorithm=token-bucket, rate=$peak, capacity=$size]}
    - {title: Copying the server’s limit into a leaky bucket, settings: [algorithm=leaky-bucket, rate=$peak, capacity=$size]}
    - {title: Copying the server’s limit into a log, settings: [algorithm=sliding-log, limit=$peak, window=1]}
    - {title: Copying the burst into a log, settings: [algorithm=sliding-log, limit=$size, window=$best_window]}
    - {title: Forgetting the steady traffic, settings: [algorithm=$answer, rate=$($size / $period), capacity=$best_capacity, limit=$size]}
    - {title: Living off a large bucket, settings: [algorithm=token-bucket, rate=1, capacity=40]}
    - {title: Queueing as much as possible, settings: [algorithm=leaky-bucket, rate=$best_rate, capacity=40]}
    - {if: $answer != token-bucket, title: Always using a token bucket, settings: [algorithm=token-bucket, rate=$average, capacity=$size]}
