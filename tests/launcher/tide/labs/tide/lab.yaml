# A lab of new files only.
name: tide
title: Tide
group: system-design
promise: A node's height never falls.
seconds: 10

groups:
  - name: waters
    protocol: tide
    count: 3

beats:
  - title: The height rises
    say: A node reached a height of 3 at {three}.
    until:
      - {event: tide.Risen height=3, as: three}
    within_ms: 30000
  - title: One node pauses
    say: The lab paused n2 at {gone}.
    do: pause n2
    until:
      - {event: operator, as: gone}
    within_ms: 30000

flaws:
  - flaw: ebb
    title: The height sometimes falls
    refutes: tide/rising

invariants:
  - text: No height ever falls
    checker: tide
    invariant: rising
