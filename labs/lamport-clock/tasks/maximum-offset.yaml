title: How much clock skew to accept
promise: Set a hybrid logical clock's maximum offset so that it tolerates normal skew but ignores a faulty clock.

groups:
  - protocol: lamport
    count: 3
    roles: [{name: Store, label: St}, {name: Billing, label: B}, {name: Shipping, label: Sh}]
    settings: [ahead_ms_max=$offset_ms, work_ms=300]

task:
  kind: tune
  revision: 1
  variants:
    - fast=120, slow=310, limit=550, fast_by=120ms, slow_by=310ms, faulty=290ms, drift=290, best=500
    - fast=230, slow=420, limit=750, fast_by=230ms, slow_by=420ms, faulty=380ms, drift=380, best=700
    - fast=480, slow=730, limit=1320, fast_by=480ms, slow_by=730ms, faulty=640ms, drift=640, best=1250
  earlier:
    - before: 1
      variants:
        - fast=150, slow=130, limit=500, fast_by=150ms, slow_by=130ms, faulty=430ms, best=400, drift=430
        - fast=280, slow=250, limit=700, fast_by=280ms, slow_by=250ms, faulty=510ms, best=600, drift=510
        - fast=420, slow=360, limit=1000, fast_by=420ms, slow_by=360ms, faulty=700ms, best=900, drift=700
  goal: >-
    A hybrid logical clock jumps forward to each timestamp that it receives, unless that timestamp is more than a maximum offset ahead of its wall clock.
    Normally, $n2's wall clock is $fast ms fast and $n3's is $slow ms slow. Choose a maximum offset that tolerates this skew but protects $n3 when $n2's clock drifts to $drift ms fast.
  dials:
    - {name: offset_ms, title: Maximum offset, start: 0, min: 0, max: 2000, step: 50, unit: ms}
  prepare:
    - do: ["link all all --delay 20ms --jitter 0", "clock n2 --skew $fast_by", "clock n3 --skew -$slow_by"]
      wait_ms: 200
  workload:
    - do: do n1 order
      until: [{event: lamport.Happened node=n1 word=shipped}]
      wait_ms: 2000
      readings:
        - {as: ignored, measure: count event='lamport.TooFarAhead'}
    - do: ["clock n2 --skew $faulty", do n1 order after 300]
      until: [{event: lamport.Happened node=n3 word=paid, as: drifted}, {event: lamport.Happened node=n1 word=shipped}]
      wait_ms: 2000
  conditions:
    - text: No timestamp is ignored while the skew is normal
      check: "{ignored} = 0"
      failed: "The number of ignored timestamps was {ignored}. Ignoring a timestamp can make an effect sort before its cause."
    - text: After the drift, $n3's hybrid clock does not jump to $n2's time
      check: "{drifted.ahead_ns} <= $limit ms"
      found: "When $n2's message arrived, $n3's hybrid clock was {drifted.ahead_ns} ahead."
  hints:
    - A node compares each incoming timestamp with its own wall clock, not with the true time. Which two wall clocks are furthest apart?
    - The offset must cover $n2's error plus $n3's error. It must be smaller than the same sum after the drift.
    - Set the maximum offset to $best ms.
  lesson: >-
    The maximum offset must exceed the skew between any two healthy clocks, or effects can sort before their causes.
    It also limits how far a faulty clock can pull the others ahead, so it should not be much larger than that skew.
  solution:
    settings: [offset_ms=$best]
  mistakes:
    - {title: Allowing for only one clock's error, settings: [offset_ms=200]}
    - {title: Accepting every timestamp, settings: [offset_ms=2000]}
