title: Design for a hung database
promise: Choose a timeout, a bulkhead and a breaker for a store that you have not seen before.

groups:
  - name: load
    protocol: breaker
    count: 1
    roles: [{name: the client, label: C}]
    settings: [purchase_rate=0, view_rate=0, timeout_ms=5000]
  - name: services
    protocol: breaker
    count: 4
    roles:
      - {name: the frontend, label: F}
      - {name: the orders service, label: O}
      - {name: the inventory service, label: I}
      - {name: the database, label: D}
    settings: [pool_size=$pool, view_ms=20, database_ms=$slow, breaker=$breaker, only_trials=true, wait_duration_in_open_state_ms=$cooldown]

task:
  kind: tune
  goal: Choose a timeout and a bulkhead, and decide whether to add a breaker.
  design:
    situations:
      - story: A bookstore’s database sometimes hangs, and its operators want almost no calls while they repair it.
        answer: in-stock
        values: [pool=8, views=2, usual=380, slow=750, max_wait=950, rest=3, recovery=2.7]
      - story: A ticket shop’s database hangs during a failover. Calls do it no harm, but every lost sale counts.
        answer: nowhere
        values: [pool=7, views=3, usual=180, slow=550, max_wait=750]
      - story: A grocer’s database sometimes hangs, and each call adds to a backlog that it must clear later.
        answer: in-stock
        values: [pool=7, views=2, usual=280, slow=650, max_wait=850, rest=2, recovery=1.8]
      - story: An airline’s database hangs during a snapshot. Sales must resume as soon as that is over.
        answer: nowhere
        values: [pool=10, views=3, usual=480, slow=950, max_wait=1150]
      - story: A pharmacy shares its database with other stores, so calls must not pile up while it hangs.
        answer: in-stock
        values: [pool=12, views=4, usual=580, slow=950, max_wait=1150, rest=4, recovery=3.6]
      - story: An auction site briefly loses its route to the database, while buyers keep trying to pay.
        answer: nowhere
        values: [pool=5, views=2, usual=80, slow=450, max_wait=650]
      - story: A toy shop’s database runs short of memory, and every waiting call uses more.
        answer: in-stock
        values: [pool=6, views=2, usual=180, slow=550, max_wait=750, rest=3, recovery=2.9]
      - story: A restaurant’s database hangs during an upgrade, and hungry customers will not come back later.
        answer: nowhere
        values: [pool=9, views=4, usual=280, slow=850, max_wait=1050]
    values:
      - rest=0
      - recovery=0.9
      - has_breaker=($breaker = in-stock)
      - busy=$(ceil($usual / 100))
      - best_timeout=$($slow + 50)
      - best_cooldown=$(max(1000, 1000 * $rest - $best_timeout + 100))
    facts:
      - The frontend has **$pool threads**, and page views need up to **$views** of them. A bulkhead limits the threads for purchases.
      - "About **ten purchases** arrive per second, up to **150 ms** apart. Each takes **$usual ms**, but the first one of the day takes **$slow ms**."
      - After each cooldown, a breaker allows three trial calls and waits for their results.
      - The outage ends at the worst moment for your design.
    worked_solution:
      - A **timeout of $best_timeout ms** outlasts the slowest healthy call.
      - Purchases use 10 × $($usual / 1000) ≈ $busy of the threads on average, and more at busy moments. A **bulkhead of $($busy + 2)** still leaves at least $views for page views.
      - {if: $rest > 0, say: "Only a **breaker** spares the database. A timeout and a cooldown elapse between its rounds of trial calls, so a **cooldown of $best_cooldown ms** is enough."}
      - {if: $rest = 0, say: "Calls do this database no harm, and a cooldown would delay the recovery, so use **no breaker** or a very short cooldown."}
  dials:
    - {name: timeout, title: Timeout, start: 1500, min: 100, max: 1500, step: 100, unit: ms}
    - {name: bulkhead, title: Bulkhead, unit: threads, start: $pool, min: 1, max: $pool}
    - {name: breaker, title: Circuit breaker, start: nowhere, choices: [nowhere, in-stock], labels: ["Off", "On"]}
    - {if: $has_breaker, name: cooldown, title: Cooldown, start: 1000, min: 200, max: 6000, step: 100, unit: ms}
  prepare:
    - do: [set n2 max_concurrent_calls=$bulkhead, set n4 attempt_timeout_ms=$timeout]
  workload:
    - {do: do n1 buy, until: [{event: breaker.Asked, as: began}, {event: breaker.Ended}], wait_ms: $slow}
    - {do: [set n5 database_ms=$usual, set n1 purchase_rate=10], wait_ms: 1800}
    - do: pause n5
      until: [{event: operator command.pause, as: hung}]
      wait_ms: $(max(1, $timeout - $usual - 10))
      readings: [{as: refused, measure: count event='breaker.Ended kind=buy outcome!=answered', from: began, to: hung}]
    # Page views peak just before the first timeout frees a thread.
    - {do: [do n1 look, do n1 look]}
    - {if: $views > 2, do: do n1 look}
    - {if: $views > 3, do: do n1 look}
    - {do: set n1 view_rate=2, wait_ms: $(3000 - max(1, $timeout - $usual))}
    - until: [{event: breaker.Ended kind=buy outcome=late, as: timed_out, after: hung}]
    # The database is busiest from the start of a round of trial calls.
    - {if: $rest > 0 and $has_breaker, until: [{event: breaker.Turned state=HALF_OPEN, as: resting}], within_ms: 20000}
    - {if: $rest > 0 and not $has_breaker, until: [{event: breaker.Asked, count: 20}, {event: send Call node=n4, as: resting}]}
    - if: $rest > 0
      wait_ms: $(1000 * $rest)
      readings: [{as: load, measure: count event='send Call node=n4', from: resting}]
    # In the worst case, the database recovers just after the breaker has opened.
    - {if: $has_breaker, until: [{event: breaker.Turned state=open}], within_ms: 20000}
    - do: resume n5
      until: [{event: operator command.resume, as: resumed}, {event: send Call node=n4, as: retried}]
      within_ms: 20000
      readings: [{as: failed_views, measure: count event='breaker.Ended kind=look outcome!=answered', from: began}]
    - wait_ms: 1200
  # The first requirement has one version for each setting that can break it.
  conditions:
    - if: $timeout <= $slow
      text: Every purchase before the outage succeeds
      check: "{refused} = 0"
      rule: 0
      found: No purchase failed.
      failed: "{refused|purchase|purchases} failed."
      headline: A slow purchase timed out while the database was healthy.
      hint: The timeout must outlast the slowest healthy call.
      taught_by: step 5
      evidence:
        - {kind: picture, title: The store during an outage, from: began, show: [incident]}
    - if: $timeout > $slow
      text: Every purchase before the outage succeeds
      check: "{refused} = 0"
      rule: $bulkhead > $busy
      borderline: $bulkhead = $busy or $bulkhead = $busy + 1
      found: No purchase failed.
      failed: "{refused|purchase|purchases} failed."
      headline: The bulkhead rejected purchases while the database was healthy.
      hint: The bulkhead needs room for all the purchases that arrive while one is running.
      taught_by: experiment contain
      evidence:
        - {kind: picture, title: The store during an outage, from: began, show: [incident]}
    - text: No page view fails
      check: "{failed_views} = 0"
      rule: $bulkhead <= $pool - $views
      borderline: $timeout < $slow
      found: Every page view found a thread.
      failed: "{failed_views|page view|page views} failed."
      headline: Hung purchases took the threads that page views needed.
      hint: A breaker opens only after several timeouts. What keeps $views threads free until then?
      taught_by: experiment contain
    - text: No customer waits longer than $max_wait ms
      check: "{timed_out.took_ns} <= $max_wait ms"
      rule: $timeout < $max_wait
      borderline: $timeout < $slow
      found: A customer waited {timed_out.took_ns} for an error.
      headline: Customers waited too long for an error.
      hint: A call to a hung database ends only when its timeout expires.
      taught_by: step 1
      evidence:
        - {kind: chart, title: Wait for an error, bars: [{label: Waited, value: "{timed_out.took_ns}"}], limit: $max_wait, limit_label: "Limit: $max_wait ms"}
    - if: $rest > 0
      text: The calls to the hung database drop to at most 3 every $rest s
      check: "{load} <= 3"
      found: The database got {load|call|calls}.
      headline: The hung database still got too many calls.
      hint: A bulkhead keeps sending calls. With a breaker, a timeout and a cooldown elapse between two rounds of trials.
      taught_by: step 4
      evidence:
        - {kind: chart, title: Load on the hung database, bars: [{label: Calls, value: "{load}"}], limit: 3, limit_label: "Limit: 3 in $rest s"}
    - text: Purchases reach the database within $recovery s of its recovery
      check: "{retried - resumed} <= $recovery s"
      found: The first purchase arrived after {retried - resumed}.
      headline: Purchases were still rejected after the database had recovered.
      hint: An open breaker cannot notice a recovery until its cooldown ends and the next purchase arrives.
      taught_by: step 4
      evidence:
        - {kind: chart, title: Recovery, bars: [{label: Delay, value: "{retried - resumed}"}], limit: $(1000 * $recovery), limit_label: "Limit: $recovery s"}
  lesson: >-
    A timeout bounds each wait, and a bulkhead protects the caller’s other work.
    Only a breaker protects the database, but its cooldown delays the recovery.
  solution:
    settings: [timeout=$best_timeout, bulkhead=$($busy + 2), breaker=$answer, cooldown=$best_cooldown]
  mistakes:
    - {title: Relying on the breaker alone, settings: [timeout=$best_timeout, bulkhead=$pool, breaker=in-stock, cooldown=$best_cooldown]}
    - {title: Timing out just above the usual latency, settings: [timeout=$(100 * $busy), bulkhead=$($busy + 2), breaker=$answer, cooldown=$best_cooldown]}
    - {title: Making the bulkhead as tight as possible, settings: [timeout=$best_timeout, bulkhead=1, breaker=$answer, cooldown=$best_cooldown]}
    - {title: Copying the rest period into the cooldown, settings: [timeout=$best_timeout, bulkhead=$($busy + 2), breaker=in-stock, cooldown=$(1000 * max(1, $rest))]}
    - {if: $rest > 0, title: Relying on the bulkhead alone, settings: [timeout=$best_timeout, bulkhead=$($busy + 2), breaker=nowhere]}
