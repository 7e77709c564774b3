title: Balance unequal servers
promise: Use virtual nodes to give a large server more keys without overloading any server.

groups:
  - name: large
    protocol: hashing
    count: 1
    roles: [{name: server A}]
    settings: [points=$points, weight=$weight]
  - name: small
    protocol: hashing
    count: 3
    roles: [{name: server B}, {name: server C}, {name: server D}]
    settings: [points=$points]

task:
  kind: tune
  variants:
    - "keys=500, large=230, small=126, best=2, low=1, high=3"
    - "keys=600, large=315, small=125, best=3, low=2, high=4"
    - "keys=700, large=410, small=120, best=4, low=3, high=5"
  goal: >-
    Store $keys keys on four servers. $N1 is large and has room for $large keys, and each of the others has room for $small.
    To keep the ring compact, give each small server at most 200 virtual nodes.
  dials:
    - {name: points, title: Virtual nodes per small server, start: 1, choices: [1, 2, 10, 20, 50, 100, 200, 500]}
    - {name: weight, title: Weight of $n1 (multiplies its virtual nodes), start: 1, min: 1, max: 10, step: 1}
  prepare:
    - until: [{event: hashing.Follows node=n1 ring.number>0, as: layout, after: run}]
      wait_ms: 500
  workload:
    - do: do n1 fill photo $keys
      until: [{event: hashing.Answered verb=set, count: $keys}]
      readings:
        - {as: on_large, measure: fullest nodes=n1}
        - {as: on_small, measure: fullest nodes=n2-n4}
  conditions:
    - text: $N1 holds at most $large keys
      check: "{on_large} <= $large"
      found: "$N1 holds {on_large} keys."
    - text: No small server holds more than $small keys
      check: "{on_small} <= $small"
      found: "The fullest small server holds {on_small} keys."
    - text: Each small server has at most 200 virtual nodes
      check: "{layout.ring.now.points} <= 200"
      found: "The number of virtual nodes per small server is {layout.ring.now.points}."
  hints:
    - On average, a server's share of the keys equals its share of the virtual nodes. With only a few virtual nodes, the actual share is mostly luck.
    - Make the weight roughly the ratio between the two capacities. Then try more virtual nodes until the small servers hold similar numbers of keys.
    - Use 100 virtual nodes per small server, and set the weight of $n1 to $best.
  lesson: >-
    A server with more capacity should get proportionally more virtual nodes.
    Many virtual nodes bring each share close to its target, but they enlarge the ring that every server must store and search.
  solution:
    settings: [points=100, weight=$best]
  mistakes:
    - {title: Giving n1 too little weight, settings: [points=100, weight=$low]}
    - {title: Giving n1 too much weight, settings: [points=100, weight=$high]}
    - {title: Using too few virtual nodes, settings: [points=2, weight=$best]}
    - {title: Using too many virtual nodes, settings: [points=500, weight=$best]}
