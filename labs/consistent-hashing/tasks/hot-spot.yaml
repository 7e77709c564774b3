title: Create a hot spot
promise: Make one server on the ring end up with most of the keys.

groups:
  - protocol: hashing
    count: 5
    roles: [{name: server A}, {name: server B}, {name: server C}, {name: server D}, {name: server E}]
    settings: [points=1]

controls:
  - {kind: command, title: Remove NODE, line: do NODE leave}
  - {kind: command, title: Add NODE, line: do NODE join}

task:
  kind: cause
  variants: ["hot=2, a=1, b=5, c=3", "hot=3, a=5, b=2, c=4", "hot=4, a=2, b=3, c=1", "hot=5, a=4, b=1, c=2"]
  goal: >-
    Five servers share 60 keys, and each server has one position on the ring.
    Make $n$hot hold more than half of the keys while at least three servers remain on the ring.
  prepare:
    - do: do n1 fill photo 60
      until: [{event: hashing.Kept why=written, count: 60}]
  conditions:
    - text: $N$hot holds more than 30 keys on a ring of at least three servers
      until:
        - {event: hashing.Follows node=n$hot ring.before, as: change}
        - {event: hashing.Settled node=n$hot, as: settled}
      # The second comparison is true only if the ring has a third server.
      check: "{settled.keys} > 30 and {change.ring.now.nodes.2} > 0"
      missing: [$N$hot has not seen the ring change yet., $N$hot has not finished rebalancing.]
      failed: "$N$hot holds {settled.keys} keys. It needs at least 31, and at least three servers must be on the ring."
      found: "$N$hot holds {settled.keys} keys."
    - text: The ring's settings do not change
      unless: setting
      failed: You changed a setting. In this task, servers may only leave and join.
    - text: No keys are added
      unless: hashing.Kept why=written
      failed: You wrote new keys. Use only the original 60.
  hints:
    - When a server leaves, all of its keys go to one other server. Which one?
    - Keys go to the next server clockwise, so look at the servers that come just before $n$hot on the ring.
    - Start over. Select $n$a and click “Remove $n$a”. Then select $n$b and click “Remove $n$b”.
  lesson: >-
    When each server has one position, a departing server hands its whole range to its successor, which can become a hot spot.
    With virtual nodes, those keys would be spread across all the remaining servers.
  essential: 'leave'
  solution:
    steps: [{do: do n$a leave, wait_ms: 2000}, {do: do n$b leave}]
  mistakes:
    - {title: Removing both neighbors, steps: [{do: do n$b leave, wait_ms: 2000}, {do: do n$c leave}]}
    - {title: Removing three servers, steps: [{do: do n$c leave, wait_ms: 2000}, {do: do n$b leave, wait_ms: 2000}, {do: do n$a leave}]}
    - {title: Raising the server's weight, steps: [{do: set n$hot weight=8}]}
    - title: Removing three servers at once
      steps: [{do: do n$c leave}, {do: do n$b leave}, {do: do n$a leave}]
