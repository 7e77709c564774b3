title: Design a sharded store
promise: Choose a placement scheme and a number of servers for a store that you have not seen before.

groups:
  - protocol: hashing
    count: $servers
    roles: [{name: server A}, {name: server B}, {name: server C}, {name: server D}, {name: server E}, {name: server F}, {name: server G}, {name: server H}]
    settings: [way=$scheme, points=$points]

task:
  kind: tune
  goal: Choose a placement scheme and the number of servers.
  design:
    situations:
      - story: A photo service takes servers out for maintenance, and copying photos between servers is slow.
        answer: ring
        values: [keys=300, best=4, entries=500]
      - story: An archive’s servers never change. Its clients are small sensors with very little memory.
        answer: remainder
        values: [keys=420, best=6, entries=4]
      - story: A cache gives up a server every night, and each key that moves causes a cache miss.
        answer: ring
        values: [keys=390, best=4, entries=900]
      - story: A network card spreads connections over a fixed set of servers, and it has almost no room for a table.
        answer: remainder
        values: [keys=240, best=3, entries=2]
      - story: A chat service rents servers that can be recalled, and moving a room interrupts its users.
        answer: ring
        values: [keys=300, best=3, entries=400]
      - story: A batch job keeps the same servers until it ends, and every message must carry the placement table.
        answer: remainder
        values: [keys=280, best=4, entries=3]
      - story: A video site retires old servers one at a time, and it pays for every video that it copies.
        answer: ring
        values: [keys=240, best=4, entries=600]
      - story: A storage appliance has its servers built in, and its controller has almost no memory.
        answer: remainder
        values: [keys=350, best=7, entries=5]
    values:
      - shrinks=($answer = ring)
      - share=$($keys / ($best - $shrinks))
      - capacity=$(ceil(1.2 * $share))
      - least=$(floor(0.8 * $share))
      - moves=$(round(1.4 * $keys / $best))
    facts:
      - The store holds **$keys keys**. Even with good hashing, a server’s share can be **20% above or below** the average.
      - {if: $shrinks, say: "**The last server will leave**, and the others must take over its keys."}
      - A ring needs one table entry for each virtual node. Hash mod N needs no table.
    worked_solution:
      - The limits are 20% on either side of $share keys, so the keys need $($best - $shrinks) servers.
      - {if: $shrinks, say: "One will leave, so start with **$best servers**. A **ring** moves only that server’s keys, but hash mod N moves most keys."}
      - {if: $shrinks, say: "With **100 virtual nodes** each, the shares are even, and the table has $(100 * $best) entries."}
      - {if: not $shrinks, say: "The **$best servers** never change, so a ring has no advantage. **Hash mod N** is balanced without a table."}
  dials:
    - {name: scheme, title: Placement, start: ring, choices: [remainder, ring], labels: [Hash mod N, Hash ring]}
    - {name: servers, title: Servers, start: 3, min: 2, max: 8}
    - {if: $scheme = ring, name: points, title: Virtual nodes per server, start: 1, choices: [1, 3, 10, 30, 100, 300]}
  prepare:
    - until: [{event: hashing.Follows ring.number>0, count: $servers, after: run}]
      wait_ms: 100
    - do: do n1 fill photo $keys
      until: [{event: hashing.Answered verb=set, count: $keys}]
  workload:
    - wait_ms: 10
      readings: [{as: table, measure: ring-entries}]
    - if: $shrinks
      do: do n$servers leave
      until: [{event: hashing.Settled, count: $servers}]
      wait_ms: 100
      readings: [{as: moved, measure: moved}]
    - do: do n1 where unused
      until: [{event: hashing.Where}]
      readings: [{as: fullest, measure: fullest}, {as: emptiest, measure: emptiest nodes=n1-n$($servers - $shrinks)}]
  conditions:
    - text: No server ends up with more than $capacity keys
      check: "{fullest} <= $capacity"
      found: The fullest server holds {fullest} keys.
      headline: A server ran out of room.
      hint: Divide the keys by the servers that remain, and allow 20%. A ring with few virtual nodes can be far less even than that.
      taught_by: step 4
      evidence:
        - {kind: picture, title: Where the keys are, show: [servers, bins], live: true}
        - {kind: chart, title: Fullest server, bars: [{label: Keys, value: "{fullest}"}], limit: $capacity, limit_label: "Limit: $capacity"}
    - text: Every server is worth its rent, with at least $least keys
      check: "{emptiest} >= $least"
      found: The emptiest server holds {emptiest} keys.
      headline: You pay for a server that holds too few keys.
      hint: Either there are too many servers, or their shares of the keys are uneven.
      evidence:
        - {kind: chart, title: Emptiest server, bars: [{label: Keys, value: "{emptiest}"}], limit: $least, at_least: true, limit_label: "Minimum: $least"}
    - if: $shrinks
      text: At most $moves keys move when the server leaves
      check: "{moved} <= $moves"
      found: "{moved} keys moved."
      headline: Too many keys moved.
      hint: Hash mod N changes most remainders when N changes. A ring moves only the leaving server’s share.
      taught_by: step 3
    - text: The table has at most $entries entries
      check: "{table} <= $entries"
      rule: $scheme = remainder or $servers * $points <= $entries
      found: It has {table|entry|entries}.
      headline: The ring does not fit in the clients’ memory.
      hint: The table holds every virtual node of every server. Do these servers ever change?
      taught_by: step 5
      evidence:
        - {kind: chart, title: Table size, bars: [{label: Entries, value: "{table}"}], limit: $entries, limit_label: "Limit: $entries"}
  lesson: >-
    A ring moves few keys when the servers change, but it needs many virtual nodes to be balanced.
    If the servers never change, hash mod N is balanced without a table.
  solution:
    settings: [scheme=$answer, servers=$best, points=100]
  mistakes:
    - {title: Using one position per server, settings: [scheme=ring, servers=$best, points=1]}
    - {title: Using only a few virtual nodes, settings: [scheme=ring, servers=$best, points=10]}
    - {title: Using as many virtual nodes as possible, settings: [scheme=ring, servers=$best, points=300]}
    - {title: Renting as many servers as possible, settings: [scheme=$answer, servers=8, points=30]}
    - {if: $shrinks, title: Forgetting the server that leaves, settings: [scheme=ring, servers=$($best - 1), points=100]}
    - {if: $shrinks, title: Using hash mod N although the servers change, settings: [scheme=remainder, servers=$best]}
