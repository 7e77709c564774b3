# Share links from version 1.4.0 replay this revision, in which only step 4 differs.
beats:
  - {}
  - {}
  - {}
  - title: Virtual nodes
    show: [hashring, owners, bars, trials]
    hands_on:
      goal: A server can take several positions, called [virtual nodes]. Each run in the chart puts 400 keys on a different ring. Find the fewest virtual nodes that meet the 120-key limit in at least 80 of 100 runs.
      as: points
      label: Virtual nodes
      # These values must match the trials in tests/labs/trials.py. The picture reads the limit from `reached`.
      choices:
        - {label: "3", value: 3}
        - {label: "10", value: 10}
        - {label: "30", value: 30}
        - {label: "100", value: 100}
        - {label: "300", value: 300}
      show_me: 100
      reached: "{fullest} <= 120 and {points} = 100"
      prepare:
        do: [link all all --delay 0, set n1-n5 part-keys=0 part-ms=0, do n1 fill photo 400]
        until:
          - {event: hashing.Answered group=ring verb=set, count: 400}
      restore:
        do: set n1-n5 points=1
        until:
          - {event: hashing.Settled group=ring, count: 5}
    do: set n1-n5 points=$points
    until:
      - {as: balanced, event: hashing.Settled group=ring, count: 5}
    within_ms: 30000
    readings:
      - {as: fullest, measure: fullest nodes=n1-n5}
    tell:
      - {of: balanced, at: bars, if: "{fullest} > 120", say: "With so few positions, balance depends on luck. One server holds {fullest} keys."}
      - {of: balanced, at: bars, if: "{fullest} <= 120 and {points} < 100", say: "This ring is within the limit by luck. Many of the other runs exceed it."}
      - {of: balanced, at: bars, if: "{fullest} <= 120 and {points} = 100", say: "Large and small ranges average out, so most runs meet the limit. Here, the fullest server holds {fullest} keys."}
      - {of: balanced, at: bars, if: "{fullest} <= 120 and {points} > 100", say: "The extra virtual nodes use more memory but barely improve the balance. Try fewer."}
    shot: {from: balanced, to: balanced, still: true}
