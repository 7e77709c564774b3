title: Get twice the limit through without a rejection
promise: Time your requests so that a fixed window counter accepts twice its limit.

# The fixed window counter is n1 because the view starts with n1 selected.
groups:
  - name: fixed-window
    protocol: limiter
    count: 1
    roles: [{name: the fixed window counter, label: FW}]
    settings: [role=gateway, algorithm=fixed-window, limit=$limit, window_ms=10000]
  - name: sliding-log
    protocol: limiter
    count: 1
    roles: [{name: the sliding window log, label: SW}]
    settings: [role=gateway, algorithm=sliding-log, limit=$limit, window_ms=10000]
  - name: traffic
    protocol: limiter
    count: 1
    roles: [{name: the client, label: C}]
    settings: [role=traffic, shape=silent, load=$rate, gap_ms=50]

controls:
  - {kind: command, title: Send one request, line: do n3 burst 1}
  - {kind: command, title: Send a burst of $limit, line: do n3 burst $limit}
  - {kind: setting, group: traffic, title: Background traffic, setting: shape, choices: [silent, steady]}

task:
  kind: cause
  revision: 1
  variants: ["limit=4, twice=8, rate=0.39", "limit=5, twice=10, rate=0.49", "limit=6, twice=12, rate=0.59"]
  goal: >-
    $N1 accepts $limit requests in each 10-second window, and it has already accepted one request during setup.
    Make it accept $twice requests within 10 seconds without rejecting any.
    The dashed lines in the picture mark the window boundaries.
  prepare:
    - wait_ms: 200
    - do: do n3 burst 1
      until: [{event: limiter.Decision node=n1, as: ready}]
  conditions:
    - text: $N1 accepts $twice requests within 10 seconds
      until: [{event: limiter.Decision node=n1 outcome=admitted, as: latest}]
      readings: [{as: most, measure: worst-window on=n1, from: ready, to: latest}]
      check: "{most} >= $twice"
      missing: $N1 has not accepted any requests since the setup.
      failed: "So far, $n1 has accepted at most {most} requests in any 10 seconds."
      found: "$N1 accepted {most} requests within 10 seconds."
    - text: $N1 rejects no requests
      unless: limiter.Decision node=n1 outcome=refused
      failed: You sent more requests than $n1 had room for in the current window.
    - text: $N1 keeps its settings
      unless: setting node=n1
      failed: You changed a setting on $n1. Change only the traffic.
    - text: $N1 is never killed, and its clock does not change
      since: 1
      unless: [exit node=n1, operator command.clock nodes=1]
      failed: A restart or a clock change can reset the counter. Change only the traffic.
  hints:
    - Open Details and watch $n1 for 10 seconds. When does it forget the requests that it has accepted?
    - The counter resets at each window boundary, no matter how recently the requests arrived. A 10-second interval can overlap two windows.
    - >-
      In Details, wait until a new window begins in $n1's diagram, and then wait about six more seconds. Click "Send a burst of $limit",
      and click it again as soon as the counter resets to 0.
  lesson: >-
    A fixed window counter resets at each boundary, so a client can use two windows' allowances in quick succession.
    A sliding window log rejects the excess because it always counts the most recent 10 seconds.
  essential: 'burst|load='
  solution:
    steps: [{wait_ms: 16000}, {do: do n3 burst $limit, wait_ms: 6000}, {do: do n3 burst $limit}]
  mistakes:
    - {title: Sending both bursts in one window, steps: [{wait_ms: 11000}, {do: do n3 burst $limit, wait_ms: 3000}, {do: do n3 burst $limit}]}
    - {title: Waiting too long between the bursts, steps: [{wait_ms: 12000}, {do: do n3 burst $limit, wait_ms: 12000}, {do: do n3 burst $limit}]}
    - {title: Sending steadily, steps: [{do: set n3 shape=steady, wait_ms: 20000}]}
    - {title: Raising the limit, steps: [{do: set n1 limit=20, wait_ms: 100}, {do: do n3 burst $twice}]}
    - title: Restarting the limiter to clear its counter
      steps: [{wait_ms: 11000}, {do: do n3 burst $limit, wait_ms: 1000}, {do: restart n1, wait_ms: 2000}, {do: do n3 burst $limit}]
    - title: Moving the limiter's clock into another window
      steps: [{wait_ms: 11000}, {do: do n3 burst $limit, wait_ms: 1000}, {do: clock n1 --skew 600s, wait_ms: 1000}, {do: do n3 burst $limit}]
