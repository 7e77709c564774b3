title: The older write wins
promise: Make the last-write-wins rule keep the earlier of two writes.

groups:
  - {protocol: eventual, count: 3, roles: [{name: replica A}, {name: replica B}, {name: replica C}], settings: [anti_entropy_ms=1000]}

controls:
  - {kind: command, title: Write “Dawn” at n$a, line: do n$a ask SET title Dawn}
  - {kind: command, title: Write “Dusk” at n$b, line: do n$b ask SET title Dusk}
  - {kind: cut, title: Isolate}
  - {kind: heal, title: Heal}
  - {kind: command, title: Clock offset of NODE, line: clock NODE --skew VALUE, choices: [0s, 60s, 600s]}

task:
  kind: cause
  variants: ["a=1, b=2", "a=2, b=3", "a=3, b=1"]
  chapters: [clock-skew]
  goal: >-
    The replicas store a photo's title with the last-write-wins rule. Write “Dawn” at $n$a and then “Dusk” at $n$b,
    but make the older title overwrite the newer one.
  prepare:
    - do: [link all all --delay 100ms, do n1 ask SET title Noon]
      until: [{event: eventual.Merged now.key=title, count: 2}]
  hold_ms: 1000
  conditions:
    - text: $N$a accepts “Dawn”
      until: [{event: eventual.Changed node=n$a now.key=title now.value=Dawn}]
      missing: Nobody has written “Dawn” at $n$a yet.
    - text: $N$b then accepts “Dusk”, which is the last write
      needs_previous: true
      until: [{event: eventual.Changed node=n$b now.key=title now.value=Dusk}]
      unless: eventual.Changed now.key=title now.value!=Dusk
      missing: The most recent write has to be “Dusk” at $n$b.
    - text: “Dawn” overwrites “Dusk” at $n$b
      needs_previous: true
      until: [{event: eventual.Merged node=n$b now.key=title now.value=Dawn}]
      unless: eventual.Merged node=n$b now.key=title now.value!=Dawn
      missing: $N$b has not received a “Dawn” with a higher timestamp than its “Dusk”. If $n$b sees “Dawn” first, it gives “Dusk” a higher timestamp, whatever the clocks say.
  hints:
    - The replicas do not know which write came last. They compare timestamps from their own clocks, but a replica that has already seen a write always gives its next write a higher timestamp.
    - You need both a fast clock and a partition. Give “Dawn” a timestamp in the future, and keep $n$b from seeing it until $n$b has accepted “Dusk”.
    - Click $n$a, choose Isolate, and set its clock offset to 600s. Write “Dawn”, write “Dusk”, and then click Heal.
  lesson: >-
    The last-write-wins rule keeps the write with the highest timestamp, which is not always the write that came last.
    When two replicas accept writes while they cannot reach each other, a fast clock can make them silently discard the newer one.
  essential: '^clock'
  solution:
    steps:
      - {do: [clock n$a --skew 600s, link n$a all --cut], wait_ms: 2000}
      - {do: do n$a ask SET title Dawn, wait_ms: 60000}
      - {do: do n$b ask SET title Dusk, wait_ms: 2000}
      - {do: heal}
  mistakes:
    - title: Changing only the clock
      steps:
        - {do: clock n$a --skew 600s, wait_ms: 2000}
        - {do: do n$a ask SET title Dawn, wait_ms: 2000}
        - {do: do n$b ask SET title Dusk}
    - title: Using only a partition
      steps:
        - {do: link n$a all --cut, wait_ms: 2000}
        - {do: do n$a ask SET title Dawn, wait_ms: 2000}
        - {do: do n$b ask SET title Dusk, wait_ms: 2000}
        - {do: heal}
    - title: Writing the first title again
      steps:
        - {do: do n$a ask SET title Dawn, wait_ms: 2000}
        - {do: do n$b ask SET title Dusk, wait_ms: 2000}
        - {do: do n$a ask SET title Dawn}
