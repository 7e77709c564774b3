title: Reads during rebalancing
promise: Clients must be able to read a key while it moves to another server.
revision: 2
seconds: 40

terms:
  - name: request routing
    say: Getting each request to the server that owns its key. Here, any server accepts a request and forwards it using its copy of the ring.
  - name: handoff
    say: The transfer of keys from their old owner to their new owner.

ending:
  what: >
    The ring says only where a key belongs. Keeping reads correct while keys move requires a handoff protocol. A cache can
    skip the handoff and treat a moved key as a miss, but a database cannot.
  show: [hashring, owners, moves, requests]

groups:
  - name: ring
    protocol: hashing
    count: 5
    roles: [{name: server A}, {name: server B}, {name: server C}, {name: server D}, {name: server E}]
    settings: [points=1, first=4, part_keys=1, part_ms=150]

beats:
  - title: The ring changes first
    show: [hashring, owners, moves, requests]
    do: do n1 fill photo 60
    until:
      - event: hashing.Kept why=written
        count: 60
        then: [link all all --delay 20ms, do n1 reads photo 60 10 300, do n5 join]
      - {as: joins, event: hashing.Follows node=5 joins=true}
      - {as: first_key, event: hashing.Kept node=5 why=moved}
      - {as: fetched, event: hashing.Answered from>0, after: joins}
      - {as: done, event: hashing.Settled, count: 5, after: joins}
    within_ms: 30000
    tell:
      - {of: joins, at: hashring, pause: true, say: "Server E joins, and every server gets the new ring. [Request routing] now sends reads for E's range to E."}
      - {of: first_key, at: hashring, pause: true, say: "But most of those keys are still on server B, which sends them to E one at a time. This transfer is the [handoff]."}
    shot: {from: joins, to: first_key, pace: 0.09}

  - title: A read arrives too early
    readings:
      - {as: wrong, measure: wrong-reads, from: joins, to: done}
    tell:
      - {of: fetched, at: requests, pause: true, say: "A client reads the circled key before the handoff has delivered it. Answering “not found” would be wrong, so E fetches the key from B first."}
      - {of: fetched, at: hashring, say: "Server B keeps its copies until E has stored all of them."}
      - {of: done, at: requests, pause: true, check: "{wrong} = 0", say: "Every read returned the right value. That guarantee comes from the handoff protocol, not from the ring."}
    shot: {from: fetched, to: done, pace: 0.3}
