title: What a detector can guarantee
promise: Split the network and see why a detector that catches every crash can also suspect healthy servers.
revision: 3
seconds: 78

groups:
  - name: nodes
    protocol: heartbeat
    count: 4
    roles: [{name: server A}, {name: server B}, {name: server C}, {name: server D}]
    settings: [interval_ms=100, detector=fixed, timeout_ms=1000, dead_after_ms=6000]

terms:
  - name: completeness
    say: Completeness is the guarantee that every crashed node is eventually suspected, permanently, by every running node.
  - name: network partition
    say: A network partition is a network failure that splits the nodes into groups that cannot reach each other.
  - name: accuracy
    say: Accuracy is the guarantee that no node is suspected before it has crashed.
  - name: eventual accuracy
    say: Eventual accuracy is the guarantee that false suspicions stop at some point. Together with completeness and a running majority, it is enough for consensus.

ending:
  what: >-
    Timeouts give completeness but not accuracy, because a network can be partitioned or slow for any length of time. Systems
    must therefore stay safe when a suspicion is wrong.
  show: [cluster, last-heard]
  at: divided

beats:
  - title: Every crash is detected
    show: [cluster, last-heard]
    do: link all all --delay 60ms
    until:
      - {event: heartbeat.Gap node=n1 peer=4, count: 4, as: begun}
      - event: heartbeat.Gap node=n1 peer=4
        count: 3
        then: kill n4
      - {event: exit node=4, as: killed}
      - {event: move machine=peer of=4 to=suspected, count: 3, as: detected}
    within_ms: 15000
    tell:
      - {of: begun, at: n1, say: "Four servers monitor each other with heartbeats and a one-second timeout."}
      - {of: killed, at: n4, say: "We kill server D. It sends no new heartbeats, so every timeout for D must expire."}
      - {of: detected, at: suspicion, pause: true, say: "Every running server eventually suspects D permanently. This guarantee is called [completeness]."}
    shot: {from: begun, to: detected, pace: 0.25}

  - title: The network splits
    show: [cluster, last-heard]
    until:
      # Completeness can be checked only if D stays down for a while.
      - event: heartbeat.Gap node=n1 peer=2
        after: detected
        count: 15
        then: restart n4
      - {event: move machine=peer of=4 to=trusted, count: 3}
      - {event: heartbeat.Gap node=n4, count: 9}
    within_ms: 15000

  - title: Would a longer timeout help?
    nodes: n1-n3
    show: [n2, n3, silence, belief]
    do: [heal, set all timeout-ms=2000]
    until:
      - event: heartbeat.Gap node=n1 peer=3
        count: 22
        then: [kill n2, link n3 n1 --delay 3s --one-way]
      - {event: operator line='link n3 n1 --delay 3s --one-way', as: congested}
      - {event: move machine=peer node=n1 to=suspected, count: 2}
      - {event: heartbeat.Gap node=n1 peer=4, count: 4, as: expired}
      - {event: move machine=peer node=n1 of=3 to=trusted, after: congested}
      - {event: heartbeat.Gap node=n1 peer=3, count: 4, as: flowing}
    within_ms: 20000
    tell:
      - {of: congested, at: n3, say: "We heal the network and double the timeout. Then B crashes, while congestion delays C's heartbeats by three seconds."}
      - {of: expired, at: monitor, pause: true, say: "Server A sees the same silence from both, so it cannot suspect B without also suspecting C."}
      - {of: flowing, at: n3, pause: true, say: "C's heartbeats were only delayed. **If delays have no upper bound, no detector can guarantee both completeness and accuracy.**"}
    shot: {from: congested, to: flowing, pace: 0.6}

  - title: Learning from a mistake
    nodes: n1,n4
    show: [n4, silence, belief, tolerated]
    do: set n1 timeout-ms=4000
    until:
      - {event: heartbeat.Gap node=n1 peer=4, count: 2, then: link n4 n1 --delay 3s --one-way}
      - {event: operator line='link n4 n1 --delay 3s --one-way', as: again}
      - {event: heartbeat.Gap node=n1 peer=4, count: 14, as: tolerated}
    within_ms: 20000
    readings:
      - {as: mistakes, measure: count event='move machine=peer node=n1 of=4 to=suspected'}
    tell:
      - {of: again, at: n4, say: "After that mistake, we double A's timeout again. Now the same congestion hits server D."}
      - {of: tolerated, at: silence, pause: true, check: "{mistakes} = 0", say: "Server D is not suspected. If delays and pauses have some bound, a growing timeout eventually exceeds it, which gives [eventual accuracy]."}
    shot: {from: again, to: tolerated, pace: 0.8}

exercises:
  - name: two-halves
    after_beat: 2
    situation: Server D is running again. Next, the network stops carrying messages between the upper and lower halves.
    ask: In which halves will servers be suspected?
    choices:
      - Neither half
      - Only one half
      - Both halves
    do: cut n1,n2/n3,n4
    until:
      - {event: operator, as: split}
      - {event: move machine=peer to=suspected, count: 8, as: divided}
    within_ms: 15000
    measure: count event='move machine=peer to=suspected'
    when: ["= 0", "> 0 and < 8", ">= 8"]
    prove: [split, divided]
    found: Each half suspects the other
    wrong:
      - Each server keeps a separate timer for each peer.
      - The silence is the same in both directions, so neither half can tell which one was cut off.
      - ""
    tell:
      - {of: split, at: wire, say: "This [network partition] blocks the heartbeats in both directions."}
      - {of: divided, at: suspicion, pause: true, say: "All four servers are healthy, yet all are suspected. The detector lacks [accuracy], which is the guarantee that there are no false positives."}
    shot: {from: split, to: divided, pace: 0.3}
