# Share links from version 1.4.0 replay this revision, in which only step 5 differs.
beats:
  - {}
  - {}
  - {}
  - {}
  - title: Filling the gaps
    show: [newest, chart]
    # With lose-interest, a node answers a duplicate, which shows the lab where the update stops.
    do: [link all all --delay 50ms, set all interval-ms=100 calls=1 lose-interest=250]
    until:
      - event: setting
        count: 16
        then: do n1 tell forwarding once
      - {event: gossip.Told node=1, as: frugal, catch: ["update = number"]}
      - event: send Answer known.number=$update
        as: stalled
        then: set all exchange-ms=200
      - {event: gossip.Heard number=$update, as: repaired}
      - event: gossip.Heard number=$update
        count: 15
        after: frugal
        as: complete
        then: [heal, set all calls=20 lose-interest=0 in-step=false exchange-ms=1000 membership=true]
      # The invariants are about membership, so a restart after the scene gives them something to check.
      - event: setting
        count: 16
        then: restart n16
      - event: gossip.Belief about=16
        then: set all membership=true
    within_ms: 30000
    tell:
      - {of: stalled, at: stale, pause: true, show: [stale], say: "If each node forwards only once, the update dies out, typically after reaching about five nodes."}
      - {of: repaired, pause: true, say: "Now we enable [anti-entropy]. Each node periodically compares data with a random peer, and both copy what they lack."}
      - {of: complete, at: chart, pause: true, say: "Once writes stop, all connected nodes eventually hold the same data. This is [eventual consistency]."}
    shot: {from: stalled, to: complete, pace: 0.2}
