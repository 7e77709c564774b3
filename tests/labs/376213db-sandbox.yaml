# The rate-limiting sandbox as version 1.1 released it, without a shape. A lab file like this must keep playing.
name: rate-limiting
title: Rate Limiting Algorithms
group: system-design
promise: How a server decides which requests to reject.
groups: [{protocol: limiter, count: 1}]
beats: [{title: Start, do: restart n1, until: [{event: start}], say: The limiter has restarted.}]
invariants: [{text: No request is rejected needlessly, checker: limiter, invariant: no-needless-refusal}]
terms:
  - name: rate limiter
    say: A component that caps how many of a client's requests reach a server in a given time. This is also called throttling.
  - name: burst
    say: Many requests that arrive at almost the same moment.
  - name: token bucket
    say: A limiter in which each request spends one token. Tokens are added at a steady rate until the bucket is full.
  - name: refill rate
    say: The number of tokens that are added per second. It is the highest average rate that a client can sustain.
  - name: capacity
    say: The most tokens that a bucket can hold. It is also called the burst size, because it limits how many requests pass at once.
  - name: sliding window log
    say: A limiter that stores the timestamp of each accepted request and counts the timestamps in the most recent interval.
  - name: leaky bucket
    say: A limiter that queues requests and releases them at a constant rate. It rejects requests when its queue is full.
  - name: traffic shaping
    say: Delaying requests to smooth out their rate. Rejecting the excess instead is called traffic policing.

sandbox:
  intro: >
    This limiter starts with a limit of 5 requests per second. Send it a burst of 10 requests followed by 10 slower
    ones, and watch what an imaginary server behind it would get.
  hint: Each burst resets the limiter.
  explains_faults: true
  groups:
    - name: traffic
      protocol: limiter
      count: 1
      roles: [{name: the client}]
      settings: [role=traffic, shape=silent, gap_ms=5]
    - name: gateway
      protocol: limiter
      count: 1
      roles: [{name: the limiter}]
      settings: [role=gateway, limit=5, burst=8]
  show: [sandbox]
  controls:
    - {kind: command, title: Send one request, line: do n1 burst 1}
    - {kind: setting, group: gateway, title: Rate limit per second, setting: limit, min: 2, max: 20, step: 1}
  invariants:
    - {text: No request is rejected while its client is within the limit, checker: limiter, invariant: no-needless-refusal}
  dials:
    - as: algorithm
      label: Algorithm
      choices:
        - {label: Token bucket, value: token-bucket}
        - {label: Leaky bucket, value: leaky-bucket}
        - {label: Sliding window log, value: sliding-log}
    - as: capacity
      label: Capacity
      start: 8
      slider: {min: 1, max: 20, step: 1}
      if: "{algorithm} < 3"
      do: set n2 algorithm=$algorithm burst=$capacity
  actions:
    - name: burst
      label: Send a burst
      setup: # A restart empties the limiter's state.
        - {do: restart n2, until: [{event: start node=n2}], within_ms: 3000, optional: true, waits_for: the limiter to restart}
        - {wait_ms: 200}
      steps:
        - do: do n1 burst 10
          until: [{as: began, event: limiter.Volley}, {event: send Request, count: 10}]
          wait_ms: 145
          within_ms: 1500
          optional: true
          waits_for: the client to send its requests
        - if: "{began.requests} > 0"
          do: [set n1 gap_ms=100, do n1 burst 10, set n1 gap_ms=5]
        - if: "{began.requests} > 0"
          until:
            - {as: first, event: limiter.Decision, after: began}
            - {as: burst, event: limiter.Decision, count: 9}
            - {as: last, event: limiter.Decision, count: 10}
          within_ms: 3300
          optional: true
          waits_for: the limiter to receive all 20 requests
        - if: "{last.number} > 0"
          until: [{event: receive Answer, count: 20, after: began}]
          within_ms: 3500
          optional: true
          waits_for: the remaining responses
        - if: "{disturbed} = 0 and {last.rule.count} < 5" # A low limit drains the queue slowly.
          until: [{event: receive Answer, count: 20, after: began}]
          within_ms: 6000
          optional: true
          waits_for: the queue to drain
      readings:
        - {as: sent, measure: "count event='send Request'"}
        - {as: checked, measure: "count event='limiter.Decision'"}
        - {as: answered, measure: "count event='receive Answer'"}
        - {as: replied, measure: "count event='send Answer'"}
        - {as: rejected, measure: "count event='limiter.Decision outcome=refused'"}
        - {as: overflow, measure: "count event='limiter.Decision outcome=refused'", to: burst}
        - {as: passed, measure: "count event='limiter.Decision outcome=admitted'", to: burst}
        - {as: queued, measure: "count event='limiter.Decision outcome=delayed'", to: burst}
        - {as: delayed, measure: "count event='limiter.Decision outcome=delayed'"}
        - {as: released, measure: "count event='limiter.Release'"}
        - {as: dropped, measure: "count event='drop to=2'"}
        - {as: silence, measure: "first event='link node=n1 up=false reason=LINK_SILENT'"}
        - {as: crashes, measure: "count event='exit node=n2'"}
        - {as: crash, measure: "first event='exit node=n2'"}
        - {as: peak, measure: worst-window on=n2}
        - {as: wait, measure: longest-wait on=n2}
      row: [{if: "{algorithm} < 3", say: "{algorithm}, capacity {capacity}"}]
      found:
        - {if: "{sent} = 0", say: The client sent no requests}
        - {if: "{checked} = 0", say: No request reached the server}
        - {if: "{answered} < {sent}", say: "The client had received {answered} of {sent|response|responses} when the attempt ended"}
        - {if: "{algorithm} = 2 and {disturbed} = 0 and {rejected} = 0", say: "The flow was even, but requests waited up to {wait}"}
        - {if: "{algorithm} = 2 and {disturbed} = 0", say: "The flow was even, but the limiter rejected {rejected|request|requests}"}
        - {if: "{peak} > 1 and {first.rule.period_ns} = 1 s", say: "The server got {peak} requests in one second"}
        - "The limiter checked {checked|request|requests}"
      tell:
        - {at: client, if: "{sent} = 0", say: "The client was not running, so the limiter had nothing to check."}
        - {at: client, if: "{sent} > 0 and {sent} < 20", say: "The client stopped after {sent} of its 20 requests."}
        - {of: first, at: link, if: "{disturbed} = 1 and {first - began} > 80 ms", say: "The limiter got its first request {first - began} after the client began to send."}
        - {of: burst, at: link, if: "{disturbed} = 1 and {burst - first} > 200 ms", say: "Part of the burst was held up, so the limiter checked the tenth request {burst - first} after the first."}
        - {of: burst, at: burst, if: "{algorithm} = 1 and {checked} >= 10 and {passed} = 10", say: "Each of the 10 requests in the [burst] found a token."}
        - {of: burst, at: burst, if: "{algorithm} = 1 and {checked} >= 10 and {passed} < 10", say: "The [burst] found only {passed|token|tokens} for its 10 requests."}
        - {of: burst, at: burst, if: "{algorithm} = 2 and {checked} >= 10 and {passed} >= 0", say: "The [leaky bucket] forwarded {passed|request|requests} immediately and queued {queued} more from the [burst]."}
        - {of: burst, at: burst, if: "{algorithm} = 3 and {checked} >= 10 and {passed} >= 0", say: "The [sliding window log] accepted {passed} of the 10 requests in the [burst]."}
        - {of: last, at: rejected, if: "{algorithm} = 1 and {last - burst} < 400 ms and {rejected} > {overflow}", say: "The later requests piled up, so the limiter checked them almost simultaneously. It rejected {rejected} in all."}
        - {of: last, at: rejected, if: "{algorithm} = 1 and {last - burst} >= 400 ms and {rejected} > {overflow}", say: "Later requests arrived faster than the [refill rate], so the limiter rejected {rejected} in all."}
        - {of: last, at: rejected, if: "{algorithm} = 1 and {last.number} > 0 and {rejected} > 0 and {rejected} = {overflow}", say: "The limiter rejected {rejected|request|requests} of the burst, but the [refill rate] kept up with the later ones."}
        - {of: last, at: bucket, if: "{algorithm} = 1 and {last.number} > 0 and {rejected} = 0", say: "Every later request also found a token, so none was rejected."}
        - {of: last, at: rejected, if: "{algorithm} = 2 and {last.number} > 0 and {rejected} > 0", say: "The limiter rejected {rejected|request|requests} that found the queue full."}
        - {of: last, at: bucket, if: "{algorithm} = 2 and {last.number} > 0 and {rejected} = 0 and {crashes} = 0", say: "The queue had room for every later request, so none was rejected."}
        - {of: last, at: rejected, if: "{algorithm} = 3 and {last.number} > 0 and {rejected} > 0", say: "The limiter rejected {rejected|request|requests} while the log was full. A timestamp expires when it leaves the window."}
        - {at: bucket, if: "{crashes} > 0 and {released} >= {delayed}", say: "The limiter went down after {crash} and lost its state, which it keeps only in memory."}
        - {at: bucket, if: "{crashes} > 0 and {released} < {delayed}", say: "The limiter went down after {crash} and lost its queue. It released only {released} of {delayed|queued request|queued requests}."}
        - {at: bucket, if: "{crashes} = 0 and {released} < {delayed}", say: "The limiter had released only {released} of {delayed|queued request|queued requests} when the attempt ended."}
        - {at: link, if: "{checked} < {sent} and {dropped} > 0", say: "The limiter received {checked} of {sent|request|requests}. The client could not reach it, and does not retry."}
        - {at: link, if: "{checked} < {sent} and {dropped} = 0", say: "The limiter had read {checked} of {sent|request|requests} when the attempt ended. The rest will get a response only if the limiter reads them later."}
        - {at: client, if: "{silence} > 0", say: "The client gave up on the silent connection after {silence}."}
        - {at: client, if: "{answered} < {replied}", say: "The limiter sent {replied|response|responses}, but the client received {answered}."}
        - {at: bucket, if: "{sent} > 0 and {checked} = 0", say: "Every request must pass through the limiter, so it is a single point of failure."}
        - {at: busiest, if: "{disturbed} = 0 and {algorithm} = 1 and {rejected} = 0", say: "With this [capacity], the server had to absorb the client's whole peak."}
        - {at: busiest, if: "{disturbed} = 0 and {algorithm} = 1 and {rejected} > 0", say: "A larger [capacity] means fewer rejections, but the server must absorb a higher peak."}
        - {at: busiest, if: "{disturbed} = 0 and {algorithm} = 3", check: "{peak} <= {first.rule.count}", say: "The log has no extra capacity for bursts, so the server never got more than {first.rule.count} requests in any second."}
        - {at: busiest, if: "{disturbed} = 0 and {algorithm} = 2", say: "The queue releases {first.rule.count} requests per second, so a longer queue means a longer wait."}
  results:
    # Requests that are still unchecked or queued would make an outage look like a good result.
    - {title: Rejected, say: [{if: "{checked} >= 20", say: "{rejected}"}, unfinished], better: lower, noise: 1}
    - {title: Busiest second, say: [{if: "{checked} >= 20 and {released} >= {delayed} and {first.rule.period_ns} = 1 s", say: "{peak}"}], better: lower, noise: 1}
    - title: Longest queue wait
      value: "{wait}"
      say: [{if: "{checked} >= 20 and {delayed} = 0", say: 0 s}, {if: "{checked} >= 20 and {released} >= {delayed}", say: "{wait}"}]
      better: lower
  experiments:
    - {goal: "Send a burst, and watch the tokens run out.", reached: "{algorithm} = 1 and {rejected} > 0"}
    - {goal: Reject fewer than 5 requests., reached: "{rejected} < 5", show_me: capacity=12}
    - goal: Reject nothing, but let at most 5 requests per second reach the server. What does that cost?
      reached: "{rejected} = 0 and {peak} <= 5"
      show_me: algorithm=leaky-bucket capacity=18
