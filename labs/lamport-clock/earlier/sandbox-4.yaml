# Share links from version 1.2.0 replay this revision, so its commands and waits must not change.
sandbox:
  shape: race
  faults_start_race: true
  revision: 4
  intro: >-
    An order travels from the store to Billing, on to Shipping and back. Skew Billing's wall clock, and compare the two
    ways to sort the log.
  hint: Messages are shown in slow motion.
  strip: hide
  invariants:
    - {text: A cause always has a smaller timestamp than its effect, checker: lamport, invariant: clock-condition}
  controls:
    - {kind: command, title: Run a backup, line: do n1 note backup}
    - {kind: command, title: Send an invoice, line: do n2 send n1 invoice}
    - {kind: command, title: Set its clock 2 s ahead, line: clock NODE --skew 2s}
  show: [clocks, timestamps, sums, skew, concurrent-pair, last-order, wall-log, lamport-log]
  # This sandbox does not show hybrid clocks, so it lets them accept any skew.
  prepare: {do: [set all ahead_ms_max=60000, do n1 order], until: [{event: lamport.Happened node=n1 word=shipped}]}
  dials:
    - {as: skew, label: Billing's clock skew, start: 0, slider: {min: -1000, max: 1000, step: 200, unit: ms}, do: 'clock n2 --skew "$skew"ms'}
    - as: delay
      label: Message delay
      choices: [{label: 50 ms, value: 50ms}, {label: 250 ms, value: 250ms}, {label: 450 ms, value: 450ms}]
      do: link all all --delay $delay
  actions:
    - name: order
      label: Place an order
      setup: {if: "{changed} = 1", wait_ms: 150} # A node that has just restarted reconnects.
      steps:
        do: do n1 order
        until:
          - {event: lamport.Happened node=n1 word=ordered, as: ordered, catch: "order = round"}
          - {event: lamport.Happened node=n2 word=ordered round=$order, as: billed}
          - {event: lamport.Happened node=n2 word=paid round=$order, as: paid}
          - {event: lamport.Happened node=n3 word=paid round=$order, as: packed}
          - {event: lamport.Happened node=n3 word=shipped round=$order, as: shipped}
          - {event: lamport.Happened node=n1 word=shipped round=$order, as: done}
        within_ms: 2500
        optional: true
      hold: done
      readings:
        - {as: wall, measure: falls by=wall, to: done}
        - {as: logical, measure: falls by=number, to: done}
      explains: "{done.number} > 0"
      found:
        - {if: "{shipped.clock_ns} < {paid.clock_ns}", say: "By the wall clocks, the item shipped before it was paid for"}
        - {if: "{paid.clock_ns} < {ordered.clock_ns}", say: "By the wall clocks, the payment came before the order"}
        - {if: "{wall} > 0", say: "By the wall clocks, a message arrived before it was sent"}
        - Both logs put the causes first
      tell:
        - {of: billed, say: "Billing received the order, and its counter became max({billed.own},\u00a0{billed.heard})\u00a0+\u00a01\u00a0=\u00a0{billed.number}."}
        - {if: "{billed.clock_ns} < {ordered.clock_ns}", say: "The [clock skew] exceeded the delay of {billed - ordered}, so “ordered” seemed to arrive before it was sent."}
        - {of: packed, if: "{packed.clock_ns} < {paid.clock_ns}", say: "The [clock skew] exceeded the delay of {packed - paid}, so “paid” seemed to arrive before it was sent."}
        - {of: done, if: "{done.clock_ns} < {shipped.clock_ns}", say: "The [clock skew] exceeded the delay of {done - shipped}, so “shipped” seemed to arrive before it was sent."}
        - {at: wall-log, if: "{wall} = 0", say: "Every message's delay exceeded the [clock skew], so the wall clocks sorted the events correctly."}
        - {at: lamport-log, check: "{logical} = 0", say: "The [Lamport clock] ignores the wall clock. Its timestamps rose from {ordered.number} to {paid.number} to {shipped.number}."}
      row: [{if: "{skew} = 0 and {disturbed} = 1", say: "{delay} delay"}, {if: "{skew} = 0", say: "No skew, {delay} delay"}, "{skew} skew, {delay} delay"]
  results:
    - {title: Misordered by wall clock, better: lower, say: "{wall}"}
    - {title: Misordered by Lamport clock, better: lower, say: "{logical}"}
  experiments:
    - {goal: Make the item seem to ship before it is paid for., reached: "{shipped.clock_ns} < {paid.clock_ns}", show_me: skew=600}
    - {goal: Make the payment seem to come before the order., reached: "{paid.clock_ns} < {ordered.clock_ns}", show_me: skew=-600}
    - goal: Skew Billing's clock without misordering any message.
      reached: "{skew} != 0 and {wall} = 0"
      show_me: skew=200 delay=250ms
