title: The database gets no relief
promise: Find out why a struggling database receives more calls than it should.

groups:
  - name: load
    protocol: breaker
    count: 1
    roles: [{name: the client, label: C}]
    settings: [buys=10, looks=5, timeout_ms=1000]
  - name: services
    protocol: breaker
    count: 4
    roles:
      - {name: the frontend, label: F}
      - {name: the orders service, label: O}
      - {name: the inventory service, label: I}
      - {name: the database, label: D}
    settings: [breaker=in-stock, look_ms=30, database_ms=50, slow_call_duration_threshold_ms=500, slow_call_rate_threshold=50, wait_duration_in_open_state_ms=3000, retries_inside=true, retry_wait_ms=100]
    flaws: $bug

controls:
  - {kind: command, title: Pause n5, line: pause n5}
  - {kind: command, title: Resume n5, line: resume n5}
  - {kind: setting, group: services, title: Latency (ms), setting: database_ms, choices: [50, 300, 700, 900]}
  - {kind: setting, group: services, title: Error rate (%), setting: database_errors, choices: [0, 20, 50, 100]}

task:
  kind: diagnose
  variants: ["bug=all-try, invariant=trials", "bug=only-errors, invariant=threshold", "bug=retry-storm, invariant=retries"]
  goal: >-
    The breaker in $n4 should open when half of its calls fail or take more than 500 ms, and it should later allow three trial calls.
    Sustained retries should be limited to 20% of purchases. Disrupt the database until $n4 sends it too many calls, and then identify the bug.
  prepare:
    - do: set n4 max_attempts=3
      until: [{event: breaker.Counted calls=10}]
  conditions:
    - text: $N4 sends the database more calls than its rules allow
      violated: breaker/$invariant
      missing: So far, $n4 has followed its rules. Try one fault at a time, for about ten seconds each.
      found: Compare the breaker's state and the call counts against the rules.
  answer: $bug
  causes:
    - name: only-errors
      text: The breaker ignores slow calls.
      symptom: With that bug, the breaker stays closed even though every call in its window is slow.
    - name: ignores-timeouts
      text: The breaker does not count timeouts as failures.
      symptom: With that bug, the breaker would stay closed while the database is paused.
    - name: all-try
      text: The half-open breaker lets every call through.
      symptom: With that bug, far more than three calls reach the database each time the breaker becomes half-open.
    - name: retry-storm
      text: Retries ignore the 20% limit.
      symptom: With that bug, $n4 retries every failed call immediately, so the database receives far more calls than there are purchases.
  hints:
    - A database can be slow, stop responding, or return errors. Each kind of fault tests a different rule, so try one at a time.
    - >-
      When calls are slow, check whether the breaker opens. When the database is paused, count the trial calls.
      When half of the calls fail, check whether $n4 retries more than 20% of the purchases.
    - >-
      Pause the database for ten seconds. If the condition is met, the half-open breaker lets every call through.
      Otherwise, resume the database, wait for the breaker to close, and set the latency to 700 ms. If the breaker stays closed, it ignores slow calls.
      If it opens, set the latency to 50 ms and the error rate to 50% to expose the excess retries.
  lesson: >-
    To give a dependency time to recover, a caller must count slow calls, limit its trial calls, and keep retries within a budget.
    None of these safeguards is needed while the dependency is healthy, so test each one by injecting faults.
  solution:
    steps:
      - {only: all-try, do: pause n5}
      - {only: only-errors, do: set n5 database_ms=700}
      - {only: retry-storm, do: set n5 database_errors=50}
  mistakes:
    - {title: Slowing the database too little, steps: [{do: set n5 database_ms=300}]}
    - title: Blaming the wrong cause
      cause: ignores-timeouts
      steps:
        - {only: all-try, do: pause n5}
        - {only: only-errors, do: set n5 database_ms=700}
        - {only: retry-storm, do: set n5 database_errors=50}
