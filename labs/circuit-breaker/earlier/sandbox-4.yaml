# Share links from versions 1.3.0 and 1.4.0 replay this revision, so its commands and waits must not change.
sandbox:
  shape: traffic
  revision: 4
  strip: hide
  intro: This store is serving customers now. Purchases need the database, but page views need only the frontend.
  hint: The store runs in slow motion. A request times out after 500 ms.
  groups:
    - name: load
      protocol: breaker
      count: 1
      roles: [{name: the client, label: C}]
      settings: [purchase_rate=18, view_rate=15, timeout_ms=500]
    - name: services
      protocol: breaker
      count: 4
      roles:
        - {name: the frontend, label: F}
        - {name: the orders service, label: O}
        - {name: the inventory service, label: I}
        - {name: the database, label: D}
      settings: [view_ms=30, database_ms=20, breaker=nowhere, pool_size=4, sliding_window_size=6, minimum_number_of_calls=6, permitted_number_of_calls_in_half_open_state=1, only_trials=true]
  invariants:
    - {text: No call holds a thread beyond its timeout, checker: breaker, invariant: seats}
  controls:
    - {kind: setting, group: services, title: Failure threshold, setting: failure_rate_threshold, min: 5, max: 100, step: 5, unit: "%"}
  show: [plain]
  prepare: {pace: 0.4}
  dials:
    - as: database
      label: Database
      choices: [{label: Healthy, value: healthy, do: resume n5}, {label: Hung, value: hung, do: pause n5}]
    - as: breaker
      label: Circuit breaker
      choices: [{label: "Off", value: nowhere}, {label: "On", value: in-stock}]
      do: set n4 breaker=$breaker
    - as: cooldown
      label: Cooldown
      if: "{breaker} = 2"
      start: 3000
      choices: [{label: 100 ms, value: 100}, {label: 1 s, value: 1000}, {label: 3 s, value: 3000}]
      do: [set n4 wait_duration_in_open_state_ms=$cooldown, do n4 breaker shorten-wait]
    - as: bulkhead
      label: Bulkhead
      choices: [{label: "Off", value: 0}, {label: "On", value: 2}]
      do: set n2 max_concurrent_calls=$bulkhead
  common:
    steps: {wait_ms: 6000} # This is long enough for one cooldown and its trial call.
    readings:
      - {as: asked, measure: "count event='breaker.Asked'"}
      - {as: shed, measure: "count event='breaker.TurnedAway node=n2 kind=LOOK outcome=NO_SEAT'"}
      - {as: limited, measure: "count event='breaker.Left node=n2 outcome=NO_SEAT by=2'"}
      - {as: timeouts, measure: "count event='breaker.Ended kind=BUY outcome=LATE'"}
      - {as: bought, measure: "count event='breaker.Ended kind=BUY outcome=ANSWERED'"}
      - {as: recovery, measure: "first event='breaker.Ended kind=BUY outcome=ANSWERED'"}
      - {as: closed, measure: "count event='breaker.Turned state=CLOSED why=RATE'"}
      - {as: rejected, measure: "count event='breaker.Stopped'"}
      - {as: trials, measure: "count event='breaker.Permitted trial=true'"}
      - {as: purchases, measure: "count event='breaker.Ended kind=BUY'", from: rejected}
      - {as: saved, measure: "count event='breaker.Ended kind=LOOK outcome=ANSWERED'", from: rejected}
      - {as: kept, measure: "count event='breaker.Ended kind=LOOK outcome=ANSWERED'", from: limited}
      # Both start once the outage has taken effect, so that rows are comparable however it began.
      - {as: served, measure: answered kind=look, from: timeouts}
      - {as: served_open, measure: answered kind=look, from: saved}
    found:
      - {if: "{closed} > 0 and {bought} > 0", say: "Purchases recovered {recovery} after your change"}
      - {if: "{database} = 1 and {rejected} > 0", say: "The database is back, but purchases still fail"}
      - {if: "{database} = 1", say: The database is answering}
      - {if: "{saved} >= 6 or {kept} >= 10", say: "Purchases fail, but page views work"}
      - {if: "{shed} > 1", say: Page views are failing too}
      - The database has stopped answering
    tell:
      - {of: asked, at: stock, if: "{rejected} = 0 and {closed} = 0 and {breaker} = 1", say: "A purchase holds a thread in all three services until the database answers or the [timeout] expires."}
      - {of: asked, at: stock, if: "{breaker} = 2 and {database} = 2 or {breaker} = 2 and {rejected} = 0 and {closed} = 0", say: "The breaker needs a minimum of six calls before it checks the [failure threshold]."}
      - {of: limited, at: frontend, if: "{database} = 2 and {bulkhead} > 0 and {limited} > 0 and {rejected} = 0", say: "The bulkhead limits purchases to two frontend threads, which leaves two for page views. Calls still reach the hung database."}
      - {of: shed, at: page-views, if: "{database} = 2 and {shed} > 1 and {bulkhead} = 0 and {rejected} = 0", say: "The frontend's [thread pool] fills up, so it rejects page views too. This is a [cascading failure]."}
      - {of: rejected, at: window, if: "{database} = 2 and {rejected} > 0", say: "Too many calls failed, so the breaker [opens]. Purchases [fail fast], which frees the threads."}
      - {of: trials, at: database-calls, if: "{database} = 2 and {trials} > 0", say: "After each cooldown, the [half-open] breaker lets one trial call test the database."}
      - {of: rejected, at: purchases, if: "{database} = 1 and {rejected} > 0", say: "The breaker rejected {rejected|purchase|purchases} needlessly, because it waits up to {cooldown} before a trial call."}
      - {of: closed, at: recovery, if: "{closed} > 0", say: "A trial call succeeded, so the breaker [closed]. A shorter cooldown speeds up recovery, but sends more trial calls to a failing database."}
    row:
      - {if: "{breaker} = 1 and {bulkhead} = 0", say: No protection}
      - {if: "{breaker} = 1", say: Bulkhead}
      - {if: "{bulkhead} = 0", say: "Breaker, {cooldown}"}
      - "Breaker, {cooldown}, bulkhead"
  actions:
    - {name: watch, label: Watch}
    - name: recover
      label: Open the breaker, then heal the database
      setup:
        - {do: [set n4 breaker=nowhere, set n4 breaker=in-stock, pause n5], until: [{event: breaker.Turned state=OPEN why=RATE}], optional: true}
        - {do: resume n5}
  # Only an outage gets a row. The actual recovery time depends on when the outage ends, so it is not compared.
  results:
    - {title: Views served, say: [{if: "{database} = 2 and {breaker} = 2", say: "{served_open} after it opened"}, {if: "{database} = 2", say: "{served}"}]}
    - {title: Trial calls, value: none, say: [{if: "{database} = 2 and {saved} > 0", say: "{trials} in {purchases|purchase|purchases}"}]}
    - {title: Worst-case recovery, better: lower, say: [{if: "{database} = 2 and {saved} > 0", say: "{cooldown}"}]}
  experiments:
    - name: cascade
      title: Cause a cascading failure
      goal: "Make page views fail, even though they never use the database."
      reached: "{shed} > 1 and {timeouts} > 2 and {served} > 0 and {breaker} = 1 and {bulkhead} = 0 or {shed} > 1 and {served} > 0 and {database} = 2 and {breaker} = 1"
      show_me: database=hung
    - name: contain
      title: Keep page views working
      goal: Keep page views working while the database is hung.
      reached: "{database} = 2 and {nodes_down} = 0 and {saved} >= 6 or {database} = 2 and {nodes_down} = 0 and {bulkhead} > 0 and {kept} >= 10"
      show_me: database=hung breaker=in-stock
    - name: recover
      title: Close the breaker quickly
      goal: Guarantee that an open breaker closes within half a second of a recovery, and let it close.
      reached: "{cooldown} < 500 and {closed} > 0 and {bought} > 0"
      show_me: recover breaker=in-stock cooldown=100
