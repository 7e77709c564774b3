title: Design a failure detector
promise: Work out a heartbeat interval and a timeout for a system that you have not seen before.

groups:
  - protocol: heartbeat
    count: 2
    roles: [{name: the monitor, label: M}, {name: the server, label: S}]
    settings: [interval_ms=$interval_ms, detector=fixed, timeout_ms=$timeout_ms]

task:
  kind: tune
  goal: Choose a heartbeat interval and a timeout.
  design:
    # The answer says which fault causes the longest silence.
    situations:
      - story: An online store loses orders for as long as a crashed server goes unnoticed.
        answer: losses
        values: [budget=5, drops=3, pause=500]
      - story: A search service has a large heap, and its queries hang until a crash is noticed.
        answer: pause
        values: [budget=5, drops=3, pause=1400]
      - story: A wind farm’s controller reports over a weak radio link. Its standby waits for the monitor.
        answer: losses
        values: [budget=2, drops=3, pause=900]
      - story: Players of an online game are stuck until the monitor notices that their server has crashed.
        answer: pause
        values: [budget=10, drops=4, pause=1200]
      - story: A video service keeps sending viewers to a crashed server until the monitor suspects it.
        answer: losses
        values: [budget=4, drops=4, pause=600]
      - story: One monitor watches thousands of database servers. Writes stall until it notices a crash.
        answer: pause
        values: [budget=2, drops=2, pause=1900]
      - story: A warehouse’s robots stand still until the monitor replaces their crashed dispatcher.
        answer: losses
        values: [budget=10, drops=5, pause=400]
      - story: A payment service declines every card until its crashed primary is replaced.
        answer: pause
        values: [budget=4, drops=3, pause=1700]
    values:
      - delay=100
      - shortest=$(1000 / $budget)
      - best_silence=$(max(($drops + 1) * $shortest, $shortest + $pause))
      - deadline=$($best_silence + 200 + $delay)
    facts:
      - The network can lose up to **$drops heartbeats** in a row.
      - At other times, garbage collection can pause the server for **$pause ms**, starting at any moment.
      - A server’s last heartbeat can arrive up to **$delay ms** after the server has crashed.
    invalid:
      - {if: $timeout_ms <= $interval_ms, say: "The timeout must be longer than the interval, or every heartbeat would be late."}
    worked_solution:
      - The monitor accepts $budget heartbeats per second, so the shortest interval is **$shortest ms**.
      - >-
        Losing $drops heartbeats leaves a silence of $($drops + 1) × $shortest = $(($drops + 1) * $shortest) ms.
        A pause can leave one of $shortest + $pause = $($shortest + $pause) ms.
      - The timeout must outlast the longer silence. A timeout of **$($best_silence + 150) ms** leaves room for jitter.
      - The last heartbeat restarts the timeout, so detection takes up to $delay + $($best_silence + 150) ms.
  dials:
    - {name: interval_ms, title: Heartbeat interval, start: 100, min: 50, max: 1000, step: 50, unit: ms}
    - {name: timeout_ms, title: Timeout, start: 300, min: 100, max: 3000, step: 50, unit: ms}
  prepare:
    - do: link all all --delay 1ms --jitter 0
      until: [{event: heartbeat.Gap node=n1, count: 2}]
  workload:
    - wait_ms: 3000
    - until: [{event: heartbeat.Gap node=n1, as: steady}, {event: heartbeat.Gap node=n1, as: before_loss}]
    # The next heartbeat to arrive is slightly late, so a timeout without any margin expires.
    - do: link n2 n1 --loss 100% --one-way
      until:
        - {event: drop from=2 to=1, count: $drops, then: link n2 n1 --loss 0% --delay 3ms --one-way}
        - {event: heartbeat.Gap node=n1, as: after_loss, then: link n2 n1 --delay 1ms --one-way}
      readings:
        - {as: loss_silence, measure: between a=before_loss b=after_loss}
        - {as: loss_alarms, measure: count event='move machine=peer node=n1 to=suspected'}
    # In the worst case, the pause begins just before a heartbeat is due.
    - until: [{event: heartbeat.Gap node=n1, as: recovered}, {event: heartbeat.Gap node=n1, as: before_pause}]
    - wait_ms: $($interval_ms - 6)
    - do: [pause n2, link n2 n1 --delay 6ms --one-way]
      until: [{event: operator command.pause, as: paused}]
      wait_ms: $($pause - 1)
    - do: resume n2
      until:
        - {event: operator command.resume, as: resumed}
        - {event: heartbeat.Gap node=n1, as: after_pause, then: link n2 n1 --delay 1ms --one-way}
      readings:
        - {as: pause_silence, measure: between a=before_pause b=after_pause}
        - {as: pause_alarms, measure: count event='move machine=peer node=n1 to=suspected', from: before_pause}
    - until: [{event: heartbeat.Gap node=n1, count: 2, as: awake}, {event: heartbeat.Gap node=n1}]
    # In the worst case, the server crashes while its last heartbeat is still on the way.
    - do: link n2 n1 --delay $($delay - 1)ms --one-way
      until:
        - {event: send Beat node=n2, then: kill n2}
        - {event: exit node=n2, as: crash}
        - {event: heartbeat.Gap node=n1}
        - {event: move machine=peer node=n1 to=suspected, as: noticed}
      readings: [{as: detection, measure: between a=crash b=noticed}]
  conditions:
    - text: The monitor gets at most $budget heartbeats per second
      check: "{load} <= $budget"
      rule: $interval_ms >= $shortest
      found: The monitor got up to {load} per second.
      headline: The heartbeats overloaded the monitor.
      hint: The interval alone sets the load. How far apart must heartbeats be if only $budget fit in a second?
      taught_by: step 1
      evidence:
        - kind: chart
          title: Monitor load
          note: up to {load} per second
          to: steady
          marks: [{event: heartbeat.Gap node=n1}]
          per_ms: 995 # With a whole second, jitter would sometimes add a heartbeat.
          as: load
          limit: $budget
          limit_label: "Limit: $budget per second"
    - text: Lost heartbeats cause no false positive
      check: "{loss_alarms} = 0"
      rule: $timeout_ms > ($drops + 1) * $interval_ms
      found: The next heartbeat arrived in time.
      failed: The timeout expired before the next heartbeat arrived.
      headline: Lost heartbeats made a healthy server look dead.
      hint: Count the intervals between the two heartbeats that did arrive. The timeout must be longer than that silence.
      taught_by: step 6
      evidence:
        - kind: strip
          title: Lost heartbeats
          from: steady
          to: after_loss
          marks:
            - {event: heartbeat.Gap node=n1, label: received}
            - {event: drop from=2 to=1, label: lost, style: lost}
          spans: [{from: before_loss, to: after_loss, label: "silent for {loss_silence as count} ms"}]
          limit: $timeout_ms
          limit_label: "Your timeout: $timeout_ms ms"
    - text: A pause causes no false positive
      check: "{pause_alarms} = 0"
      rule: $timeout_ms > $interval_ms + $pause
      found: The next heartbeat arrived in time.
      failed: The timeout expired before the next heartbeat arrived.
      headline: A pause made a healthy server look dead.
      hint: The silence starts at the last heartbeat, which can be a whole interval before the pause begins.
      taught_by: step 5
      evidence:
        - kind: strip
          title: A pause
          from: recovered
          to: after_pause
          marks: [{event: heartbeat.Gap node=n1}]
          spans:
            - {from: before_pause, to: after_pause, label: "silent for {pause_silence as count} ms"}
            - {from: paused, to: resumed, label: paused}
          limit: $timeout_ms
          limit_label: "Your timeout: $timeout_ms ms"
    - text: A crash is detected within $deadline ms
      check: "{detection} <= $deadline"
      rule: $timeout_ms + $delay <= $deadline
      found: Detection took {detection as count} ms.
      headline: The crash went unnoticed for too long.
      hint: The timeout starts when the last heartbeat arrives. A shorter interval makes a shorter timeout safe.
      taught_by: step 2
      evidence:
        - kind: strip
          title: A crash
          from: awake
          to: noticed
          marks:
            - {event: heartbeat.Gap node=n1}
            - {event: move machine=peer node=n1 to=suspected, label: suspected, style: bad}
          spans: [{from: crash, to: noticed, label: "unnoticed for {detection as count} ms"}]
          limit: $deadline
          limit_label: "Deadline: $deadline ms"
  lesson: >-
    The timeout must outlast the longest silence of a healthy server.
    A shorter interval shortens that silence, but it costs more messages.
  solution:
    settings: [interval_ms=$shortest, timeout_ms=$($best_silence + 150)]
  mistakes:
    - {title: Copying the deadline, settings: [interval_ms=$shortest, timeout_ms=$deadline]}
    - {title: Copying the pause, settings: [interval_ms=$shortest, timeout_ms=$($pause + 50)]}
    - {if: $best_silence > 1000, title: Using 80% of the deadline, settings: [interval_ms=$shortest, timeout_ms=$(round(0.8 * $deadline / 50) * 50)]}
    - {title: Counting one interval for each loss, settings: [interval_ms=$shortest, timeout_ms=$($drops * $shortest + 50)]}
    - {title: Adding the losses to the pause, settings: [interval_ms=$shortest, timeout_ms=$($drops * $shortest + $pause)]}
    - {title: Leaving no margin, settings: [interval_ms=$shortest, timeout_ms=$best_silence]}
    - {title: Sending as often as possible, settings: [interval_ms=50, timeout_ms=$($pause + 200)]}
    - {title: Waiting as long as possible, settings: [interval_ms=$shortest, timeout_ms=3000]}
