title: Failure detection with SWIM
promise: See how a cluster uses gossip to track which nodes are alive.
revision: 2
seconds: 53
seed: 5

groups:
  - name: nodes
    protocol: gossip
    count: 6
    roles: [{name: node A}, {name: node B}, {name: node C}, {name: node D}, {name: node E}, {name: node F}]
    settings:
      - interval_ms=100
      - exchange_ms=0
      - seeds=0
      - ping_ms=600
      - ping_timeout_ms=200
      - indirect_probes=1
      - suspicion=4
      - suspicion_max=1
      - health_max=0

invariants:
  - {text: Only a node itself raises its incarnation number, checker: gossip, invariant: own-word}
  - {text: A running node gets time to refute a suspicion, checker: gossip, invariant: time-to-answer}

terms:
  - name: membership
    say: The list of nodes in a cluster, together with whether each one is alive.
  - name: SWIM
    say: A membership protocol that detects failures with pings and spreads the results by gossip.
  - name: suspicion
    say: A provisional verdict that a node has failed. The node has a limited time to refute it.
  - name: incarnation number
    say: A version number for the claims about a node. Only that node may raise it, and the higher number wins.

ending:
  what: >-
    In SWIM, each node probes one peer at a time and gossips what it learns. The load per node stays constant as the
    cluster grows. Indirect probes and refutable suspicions make it less likely that a slow node is declared dead.
  show: [members, n5, incarnation]
  at: cleared

beats:
  - title: Probing one peer at a time
    show: [members, n6]
    until:
      - {event: gossip.Compared, count: 6, after: run}
      - {event: receive Ping node=n2 from!=6, as: probed}
      - event: receive Ack
        count: 2
        then: kill n6
      - {event: exit node=6, as: killed}
      - {event: gossip.Belief about=6 rank=SUSPECTED why=UNANSWERED, as: suspected, catch: ["finder = node"]}
      - {event: gossip.Unanswered node=$finder about=6, after: killed, catch: ["probe = number"]}
      - {event: send Ping node=$finder number=$probe, after: probed, as: unanswered}
      - {event: send PingRequest node=$finder number=$probe, after: probed, as: indirect}
    within_ms: 30000
    tell:
      - {of: probed, at: message, pause: true, say: "[SWIM] uses gossip to track [membership]. Each node periodically pings one peer and expects an Ack."}
      - {of: unanswered, at: message, pause: true, say: "We kill node F, so the next Ping gets no Ack."}
      - {of: indirect, at: message, pause: true, say: "The link might be at fault, so {finder} asks another peer to ping F."}
    shot: {from: probed, to: indirect, pace: 0.7}

  - title: The suspicion spreads
    show: [members, n6]
    until:
      - {event: gossip.Belief about=6 rank=SUSPECTED, count: 5, after: killed, as: spread}
      - {event: gossip.Belief about=6 rank=DEAD, count: 5, after: killed, as: dead}
    within_ms: 30000
    tell:
      - {of: suspected, say: "That probe fails too, so {finder} gossips a [suspicion] of F."}
      - {of: spread, pause: true, say: "Soon every node suspects F."}
      - {of: dead, at: n6, pause: true, say: "F does not refute the suspicion within {suspected.limit_ns}, so every node declares it dead."}
    shot: {from: suspected, to: dead, pace: 0.8}
    why: Why is node F declared dead?

  - title: Refuting a suspicion
    show: [members, n5, incarnation]

exercises:
  - name: brief-pause
    after_beat: 3
    situation: Next, node E freezes until all of its running peers suspect it. It resumes before the suspicion times out.
    ask: What happens to node E?
    choices:
      - The majority declares it dead
      - Its peers trust it again
      - It is suspected until it restarts
    do: pause n5
    until:
      - {event: gossip.Belief about=5 rank=SUSPECTED, as: accused}
      - event: gossip.Belief about=5 rank=SUSPECTED
        count: 3
        as: doubted
        then: resume n5
      - {event: gossip.Said node=5 cause=REFUTED, as: refuted, catch: ["higher = incarnation"]}
      - {event: gossip.Belief about=5 rank=ALIVE incarnation>=$higher, count: 4, as: cleared}
    within_ms: 30000
    measure: count event='gossip.Belief about=5 rank=ALIVE'
    when: ["= 0", ">= 4", "> 0 and < 4"]
    prove: [accused, cleared]
    found: E refutes the suspicion
    wrong:
      - SWIM does not vote. The newest claim wins.
      - ""
      - A node can refute a suspicion without restarting.
    tell:
      - {of: doubted, pause: true, say: "Each claim about E carries its [incarnation number], which only E may raise."}
      - {of: refuted, pause: true, say: "E hears the suspicion and gossips “alive #{refuted.incarnation}”."}
      - {of: cleared, pause: true, say: "The higher number wins at every node."}
    shot: {from: accused, to: cleared, pace: 0.15}
