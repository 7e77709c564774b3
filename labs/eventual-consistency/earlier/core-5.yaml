# Share links from version 1.5.0 replay this revision, in which only steps 4 and 5 differ.
beats:
  - {}
  - {}
  - {}
  - title: Merge the counts
    show: [counter, tally]
    hands_on:
      goal: Get all seven likes to one replica. Each button briefly reconnects one link.
      as: route
      label: Send counts
      choices:
        - {label: A to B, value: a-b, do: [link n1 n2 --no-cut, set n1 board-ms=100]}
        - {label: A to C, value: a-c, do: [link n1 n3 --no-cut, set n1 board-ms=100]}
        - {label: B to A, value: b-a, do: [link n2 n1 --no-cut, set n2 board-ms=100]}
        - {label: B to C, value: b-c, do: [link n2 n3 --no-cut, set n2 board-ms=100]}
        - {label: C to A, value: c-a, do: [link n3 n1 --no-cut, set n3 board-ms=100]}
        - {label: C to B, value: c-b, do: [link n3 n2 --no-cut, set n3 board-ms=100]}
      show_me: a-c
      reached: "{complete} > 0"
      prepare: {do: [cut n1/n2, link all all --delay 80ms --jitter 1ms], wait_ms: 200}
      restore: {do: ["cut n1/n2,n3", cut n2/n3], wait_ms: 200}
    until:
      - {event: send Board, as: offered, catch: "sender = node", then: set n1-n3 board-ms=0}
      - {event: receive Board from=$sender, catch: "receiver = node", then: do n$receiver ask GET likes}
      - {event: eventual.Told now.key=likes, as: checked}
    within_ms: 20000
    readings:
      - {as: likes, measure: field of=checked name=now.number}
      - {as: complete, measure: "count event='eventual.Merged now.key=likes now.number=7'", from: counted}
      - {as: changes, measure: "count event='eventual.Merged now.key=likes'"}
    tell:
      - {of: checked, if: "{changes} = 0", say: "Nothing changes, because {receiver} already knew about those likes. Merging never counts a like twice."}
      - {of: checked, if: "{changes} > 0 and {likes} < 7", say: "Now {receiver} shows {likes} likes. The rest have not reached it yet."}
      - {of: checked, if: "{changes} > 0 and {likes} = 7", say: "Now {receiver} has all seven likes."}
    shot: {from: offered, to: checked}
  - title: Merge in any order
    show: [counter, tally, orders, repeat]
    do: [heal, link all all --delay 20ms --jitter 1ms, set n1-n3 board-ms=60]
    until:
      - {event: eventual.Merged now.key=likes now.number=7, count: 3, after: counted}
      - {event: receive Board, count: 12, then: set n1-n3 board-ms=0}
      - {event: operator line='set n1-n3 board-ms=0', after: start, as: all_seven}
    within_ms: 20000
    tell:
      - {of: all_seven, at: orders, say: "Every merge order gives seven likes. A G-counter is a conflict-free replicated data type ([CRDT])."}
    shot: {from: all_seven, to: all_seven, still: true}
  - {}
  - {}
