title: Retries
promise: Retries hide a brief failure, but they multiply the load during a long outage.
revision: 2
seconds: 45

terms:
  - name: exponential backoff
    say: Waiting before each retry and doubling the wait every time. Real clients also add random jitter.
  - name: retry storm
    say: A surge of retries that adds load to a dependency that is already failing.
  - name: retry budget
    say: A cap on retries as a fraction of normal requests, such as 20%.

ending:
  what: >
    Retries and circuit breakers work together. Retries with backoff hide brief faults, while a retry budget and a breaker
    keep them from overwhelming a dependency that stays down.
  show: [plain, protected, calls]
  at: gave_up

# The first chain retries without any limit on purpose.
breaks: [breaker/retries]
invariants:
  - {text: A breaker changes state exactly when its thresholds require it, checker: breaker, invariant: threshold}

groups:
  - name: load
    protocol: breaker
    count: 1
    roles: [{name: the client, label: C}]
    settings: [buys=0, looks=0, timeout_ms=5000]
  - name: without
    protocol: breaker
    count: 4
    roles:
      - {name: frontend 1, label: F1}
      - {name: orders service 1, label: O1}
      - {name: inventory service 1, label: I1}
      - {name: database 1, label: D1}
    settings: [database_ms=10]
    flaws: [retry-storm]
  - name: with
    protocol: breaker
    count: 4
    roles:
      - {name: frontend 2, label: F2}
      - {name: orders service 2, label: O2}
      - {name: inventory service 2, label: I2}
      - {name: database 2, label: D2}
    settings: [database_ms=10, wait_duration_in_open_state_ms=60000]

beats:
  - title: A brief fault
    show: [protected, calls]
    do:
      - link all all --delay 10ms
      - set n8 max-attempts=3 retry-wait-ms=400
      - set n9 database-errors=100
      - do n1 buy
    until:
      - {as: sent, event: breaker.Seated node=n6}
      - as: waits
        event: breaker.TriesAgain node=n8
        then: set n9 database-errors=0
      - {as: answered, event: breaker.Left node=n9 outcome=ANSWERED}
      - {event: breaker.Ended edge=6}
    within_ms: 10000
    tell:
      - {of: sent, at: database, say: "The database fails for a moment, and a purchase gets an error."}
      - {of: waits, at: inventory, say: "The inventory service waits and retries. With [exponential backoff], the wait doubles after each failure."}
      - {of: answered, at: calls, pause: true, say: "The second attempt succeeds, so the customer never sees the error."}
    shot: {from: sent, to: answered, pace: 0.09}

  - title: Limiting the retries
    show: [plain, protected, calls]
    until:
      - {as: tripped, event: breaker.Turned node=n8 state=OPEN, after: outage}
      - {as: protected_done, event: breaker.Ended edge=6, after: outage}
    within_ms: 15000
    readings:
      - {as: limited, measure: "count event='breaker.Seated node=n9'", from: outage, to: protected_done}
    tell:
      - {of: outage, at: breaker, check: "{limited} < {storm}", say: "In the same outage, the lower chain's breaker opens after {limited} calls. Calls that it rejects are not retried."}
      - {of: gave_up, at: protected, pause: true, say: "Under steady traffic, a [retry budget] also helps by capping retries at a fraction of all requests."}
    shot: {from: outage, to: gave_up, pace: 0.2}

exercises:
  - name: retry-multiplication
    after_beat: 1
    show: [plain, calls]
    hide: [calls]
    situation: "In another chain, each of the three services makes up to three attempts. Its database fails every call."
    ask: How many database calls does one purchase cause?
    choices: ["3", "9", "27"]
    do:
      - set n2,n3,n4,n6,n7,n8 max-attempts=3 retry-wait-ms=50
      - set n5,n9 database-errors=100
      - do n1 buy
    until:
      - {as: outage, event: breaker.Seated node=n6}
      - {as: gave_up, event: breaker.Ended edge=2}
    within_ms: 15000
    readings:
      - {as: storm, measure: "count event='breaker.Seated node=n5'", from: outage, to: gave_up}
    measure: reading of=storm
    when: ["<= 3", "> 3 and <= 9", "> 9"]
    prove: [outage, gave_up]
    found: "{storm} calls"
    wrong:
      - "The inventory service alone makes three calls, and its callers retry too."
      - The attempts multiply instead of adding up.
      - ""
    tell:
      - {of: outage, at: frontend, say: "Each attempt causes three more attempts in the next service."}
      - {of: gave_up, at: calls, pause: true, check: "{storm} = 27", say: "The failing database gets 3 × 3 × 3 calls. This is a [retry storm]."}
    shot: {from: outage, to: gave_up, pace: 0.2}
