# Share links from versions 1.3.0 and 1.4.0 replay this revision, so its commands and waits must not change.
sandbox:
  shape: traffic
  revision: 5
  strip: hide
  intro: A client is sending requests through a limiter that allows 5 per second. Raise the request rate or send a burst, and watch what reaches the server.
  hint: Requests travel in slow motion. Changing the algorithm or capacity restarts the limiter.
  groups:
    - name: traffic
      protocol: limiter
      count: 1
      roles: [{name: the client}]
      settings: [role=traffic, shape=steady, load=2, gap_ms=5]
    - name: gateway
      protocol: limiter
      count: 1
      roles: [{name: the limiter}]
      settings: [role=gateway, limit=5, burst=6]
  show: [sandbox]
  controls:
    - {kind: setting, group: gateway, title: Rate limit per second, setting: limit, min: 2, max: 20, step: 1}
  invariants:
    - {text: No request is rejected while its client is within the limit, checker: limiter, invariant: no-needless-refusal}
  prepare: {pace: 0.6, do: link n1 n2 --delay 100ms}
  dials:
    # Without a restart, the old queue would keep draining beside the new limiter.
    - as: algorithm
      label: Algorithm
      choices:
        - {label: Token bucket, value: token-bucket}
        - {label: Leaky bucket, value: leaky-bucket}
        - {label: Sliding log, value: sliding-log}
        - {label: Fixed window, value: fixed-window}
      do: [set n2 algorithm=$algorithm, restart n2]
    - {as: capacity, label: Capacity, start: 6, slider: {min: 1, max: 20, step: 1}, if: "{algorithm} < 3", do: [set n2 burst=$capacity, restart n2]}
    - {as: rate, label: Requests per second, input: true, start: 2, slider: {min: 1, max: 15, step: 1}, do: set n1 shape=steady load=$rate}
  common:
    readings:
      - {as: checked, measure: "count event='limiter.Decision'"}
      - {as: rejected, measure: "count event='limiter.Decision outcome=refused'"}
      - {as: released, measure: "count event='limiter.Release'"}
      - {as: limit, measure: field of=checked name=rule.count}
      - {as: peak, measure: worst-window on=n2}
      - {as: wait, measure: longest-wait on=n2}
    found:
      - {if: "{overflow} < 9 and {released} > 1", say: "The queue smooths the burst, but requests have to wait"}
      - {if: "{passed} >= 0", say: "The limiter let {passed} of the 10 requests through at once"}
      - {if: "{action} = 2", say: The client sends a burst of 10 requests}
      - {if: "{action} = 3", say: The client sends a burst}
      - {if: "{action} = 4", say: The client sends a burst on each side of a one-second boundary}
      - {if: "{rate} > {limit}", say: The client is sending faster than the limit}
      - "The client sends {rate|request|requests} per second"
    tell:
      - {of: checked, at: bucket, if: "{algorithm} = 1", say: "Each request spends a token. The [token bucket] saves unused tokens, up to its [capacity] of {capacity}."}
      - {at: bucket, if: "{algorithm} = 2", say: "The [leaky bucket] queues up to {capacity|request|requests} and drains at a constant rate."}
      - {at: bucket, if: "{algorithm} = 3", say: "The [sliding window log] counts the requests that it accepted in the last second."}
      - {at: bucket, if: "{algorithm} = 4", say: "A fixed window resets its counter every second, so it can admit twice the limit across a reset."}
      - {of: rejected, at: rejected, if: "{rejected} > 0 and {algorithm} = 1", say: "An empty bucket rejects requests, so only the [refill rate] can be sustained."}
      - {of: rejected, at: rejected, if: "{rejected} > 0 and {algorithm} > 1", say: "When the limiter is full, it rejects new requests."}
      - {of: released, at: server, if: "{released} > 1", say: "This [traffic shaping] gives the server an even load, but a longer queue means a longer wait."}
      - {of: checked, at: server, if: "{algorithm} != 2 and {peak} > {limit}", say: "The server had to absorb {peak} requests in one second, although the limit is {limit}."}
  actions:
    - name: steady
      label: Watch the steady traffic
      steps:
        - {pace: 0.6, wait_ms: 3000}
        - {if: "{rate} > 5", until: [{event: limiter.Decision outcome=refused}], within_ms: 22000, optional: true}
        # The longest wait is that of a request that joins a full queue.
        - if: "{rate} > 5 and {algorithm} = 2"
          until: [{event: limiter.Decision outcome=delayed, catch: "queued = number"}, {event: limiter.Release number=$queued, as: served}]
          optional: true
      row: [{if: "{algorithm} < 3", say: "{algorithm} of {capacity}, {rate}/s"}, "{algorithm}, {rate}/s"]
    - name: burst
      label: Send a burst
      manual: true
      same_as: do n1 burst 10
      setup:
        - {pace: 2, wait_ms: 200} # Requests from the previous settings arrive.
        # A decision shows that a restarted limiter is connected, and puts the burst between two steady requests.
        - {until: [{event: limiter.Decision}], within_ms: 2000, optional: true}
        - {pace: 0.06, wait_ms: 100} # Real processes take 50 ms to change their pace.
      steps:
        # The setting restarts the client's timer, so that its next steady request falls after the burst.
        - {pace: 0.06, do: [set n1 shape=steady, do n1 burst 10], until: [{event: limiter.Volley requests=10, as: sent, catch: "number = first"}], wait_ms: 170, within_ms: 300, optional: true}
        - {if: "{number} > 0", pace: 0.6, until: [{event: limiter.Decision number>=$number, after: sent, as: first}, {event: limiter.Decision, count: 9, as: last}], within_ms: 2000, optional: true}
        - {pace: 0.6}
        - {if: "{algorithm} = 2", wait_ms: 1900} # The queue drains.
        - {if: "{algorithm} = 2 and {rate} > 5", wait_ms: 1100} # The burst may have joined a long queue.
        - {wait_ms: 1200}
      readings:
        - {as: checked, measure: "count event='limiter.Decision'"}
        - {as: overflow, measure: "count event='limiter.Decision outcome=refused'", from: first, to: last}
        - {as: passed, measure: "count event='limiter.Decision outcome=admitted'", from: first, to: last}
        - {as: rejected, measure: "count event='limiter.Decision outcome=refused'"}
        - {as: released, measure: "count event='limiter.Release'"}
        - {as: limit, measure: field of=checked name=rule.count}
        - {as: peak, measure: worst-window on=n2}
        - {as: wait, measure: longest-wait on=n2}
      row: [{if: "{algorithm} < 3", say: "{algorithm} of {capacity}, burst"}, "{algorithm}, burst"]
    - name: volley
      label: Send a burst of another size
      manual: true
      same_as: do n1 burst
      steps: [{if: "{algorithm} = 2", wait_ms: 2300}, {wait_ms: 2000}]
      row: [{if: "{algorithm} < 3", say: "{algorithm} of {capacity}, your burst"}, "{algorithm}, your burst"]
    - name: straddle
      label: Send two bursts
      manual: true
      same_as: do n1 straddle
      steps:
        - {pace: 1, do: do n1 straddle 10, until: [{event: limiter.Volley}], within_ms: 2500, optional: true}
        - {pace: 0.6, wait_ms: 600}
        - {if: "{algorithm} = 2", wait_ms: 2800}
        - {wait_ms: 1200}
      row: [{if: "{algorithm} < 3", say: "{algorithm} of {capacity}, two bursts"}, "{algorithm}, two bursts"]
  # A result depends on the tokens that earlier traffic left, so rows are not ranked. Light traffic gets no row.
  results:
    - {title: Rejected, say: [{if: "{passed} >= 0", say: "{overflow} of 10"}, {if: "{rate} > {limit} or {action} >= 3", say: "{rejected} of {checked}"}]}
    - {title: Busiest second, say: [{if: "{passed} >= 0 or {rate} > {limit} or {action} >= 3", say: "{peak}"}]}
    - title: Longest wait
      say:
        - {if: "{served.number} > 0 or {released} > 1 and {action} > 1 or {released} > 1 and {rate} <= 5", say: "{wait}"}
        - {if: "{released} > 1", say: "{wait} so far"}
  experiments:
    - name: empty
      title: Empty the token bucket
      goal: "Empty the token bucket, so that it rejects a request."
      reached: "{algorithm} = 1 and {rejected} > 0 and {peak} > 0"
      show_me: burst
    - name: burst
      title: Let a burst through
      goal: Let a whole burst of 10 requests reach the server at once.
      reached: "{passed} = 10"
      show_me: burst capacity=12
    - name: smooth
      title: Smooth out a burst
      goal: Accept a whole burst, but let at most 5 requests per second reach the server. What does that cost?
      reached: "{overflow} = 0 and {released} >= 9 and {peak} <= 5"
      show_me: burst algorithm=leaky-bucket capacity=14
    - name: window
      title: Exceed a fixed window’s limit
      goal: A fixed window allows 5 requests per second. Use bursts to get at least 9 through it within one second.
      reached: "{algorithm} = 4 and {action} > 1 and {limit} <= 5 and {peak} >= 9"
      show_me: straddle algorithm=fixed-window
