name: gossip
title: Gossip Protocols
group: distributed-systems
revision: 2
promise: See how an update reaches a whole cluster when each node talks only to a few random peers.
question: How does an update reach every node without a coordinator?
seconds: 96
strip: hide
seed: 5 # a typical run: the first rounds double the informed nodes, and packet loss costs a few rounds
chapters: [push-and-pull, swim, split-brain]

# The walkthrough spreads only updates. It turns on SWIM membership at the end, for the explore view.
groups:
  - name: nodes
    protocol: gossip
    count: 16
    settings:
      - way=push
      - interval_ms=100
      - calls=20
      - exchange_ms=1000
      - membership=false
      - seeds=0
      - ping_ms=300
      - ping_timeout_ms=100
      - helpers=0
      - suspicion=4
      - suspicion_max=1
      - health_max=0

terms:
  - name: gossip protocol
    say: A protocol in which nodes spread updates by sending them to randomly chosen peers. It is also called an epidemic protocol.
  - name: round
    say: The period in which each node gossips once. Here a round lasts 100 ms.
  - name: fanout
    say: The number of peers that a node contacts in each round.
  - name: convergence
    say: The point at which every node has the update.
  - name: O(log N)
    say: Growth in proportion to the logarithm of the cluster size N. Doubling N adds only a constant number of rounds.
  - name: redundancy
    say: Sending an update more often than strictly necessary, so that no single message or node is essential.
  - name: anti-entropy
    say: A background process in which two nodes compare their data and copy whatever is missing.

ending:
  what: >-
    Gossip reaches every node with high probability in O(log N) rounds, and it needs no coordinator. The price is
    duplicate messages and a period in which nodes disagree.
  alternatives:
    - {name: Direct broadcast, when: "The cluster is small, and the sender can retry."}
    - {name: Gossip, when: "The cluster is large, and brief disagreement is harmless."}
    - {name: Consensus, when: Nodes must never act on conflicting decisions.}
  real_systems: >-
    Cassandra and Redis Cluster spread cluster state by gossip. Consul tracks membership with a protocol based on SWIM.
  show: [update1, update2, chart, alone, scale]
  at: survived
  try: {say: Split the cluster in two, hint: Each half declares the other dead until you heal the network., do: ["cut n1-n8/n9-n16"]}
  next:
    - {say: Consistent Hashing, hint: Which node should store which key?, lab: consistent-hashing}
    - {say: Heartbeats and Failure Detection, hint: How long should a node wait before it suspects a peer?, lab: heartbeat}

beats:
  - title: One update, sixteen nodes
    show: [update1]
    until:
      # Every node compares its state with a peer once when it starts, which must not help the update along.
      - event: gossip.Compared
        count: 16
        after: run
        then: [link all all --delay 50ms, set all exchange-ms=0 in-step=true]
      - event: setting
        count: 16
        then: do n1 tell gossip
      - {event: gossip.Told node=1, as: published}
      - {event: gossip.Heard from=1, as: first}
      - {event: receive Call from=1 news.number=1, after: published, count: 2, as: second}
      - {event: gossip.Heard number=1, count: 15, after: published, as: converged}
    within_ms: 30000
    tell:
      - {of: published, pause: true, say: "One node has an update that all 16 nodes need. Contacting the others one by one is slow, and the source might crash halfway through."}
      - {of: first, say: "In a [gossip protocol], every node that has the update forwards it to peers chosen at random."}
      - {of: second, at: round, say: "Here each informed node picks one peer per [round], so the [fanout] is one."}
    shot: {from: published, to: second, pace: 0.05}

  - title: The update spreads
    show: [update1, chart, counts, alone]
    readings:
      - {as: rounds, measure: count event='send Call node=1 news.number=1', from: published, to: converged}
    tell:
      - {of: second, at: chart, say: "At first, the number of informed nodes roughly doubles every round."}
      - {of: converged, at: chart, pause: true, say: "Reaching every node, called [convergence], takes {rounds} rounds. The source alone would need 15."}
      - {at: scale, show: [scale], pause: true, say: "Doubling the cluster adds only about two rounds, so gossip converges in [O(log N)] rounds."}
    shot: {from: second, to: converged, pace: 0.09}

  - title: Losing messages
    show: [update1, update2, chart]
    until:
      - {event: send Call news.number=1, count: 320, after: published}
    within_ms: 30000

  - title: The price of reliability
    show: [update1, update3, chart, cost]
    until:
      # With lose-interest, a node answers a duplicate, which shows the lab where the next update stops.
      - event: send Call news.number=2
        count: 320
        after: risky
        then: [link all all --loss 0, set all calls=1 lose-interest=250]
      - {event: setting, count: 16}
    within_ms: 30000

  - title: Repairing the gaps
    show: [update1, update3, chart]
    until:
      - {event: gossip.Heard number=3, after: stalled, as: repaired}
      - event: gossip.Heard number=3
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
      - {of: repaired, at: chart, say: "As a backstop, each node periodically compares its data with a random peer and copies any updates that it lacks."}
      - {of: complete, at: chart, pause: true, say: "This process, called [anti-entropy], eventually reaches every node that gossip missed."}
    shot: {from: repaired, to: complete, pace: 0.09}

exercises:
  - name: lossy-network
    after_beat: 3
    situation: Each node forwards an update for 20 rounds. We publish a new update, but now the network drops 30% of messages.
    ask: What happens to the update?
    choices:
      - About 30% of nodes miss it
      - It takes five times as long
      - It still spreads quickly
    do:
      - link all all --loss 30%
      - do n1 tell gossip with 30% loss
    until:
      - {event: gossip.Told node=1, as: risky}
      - {event: drop reason=loss, as: lost}
      - {event: gossip.Heard number=2, count: 15, after: risky, as: survived}
    within_ms: 30000
    readings:
      - {as: lossy_rounds, measure: count event='send Call node=1 news.number=2', from: risky, to: survived}
    measure: between a=risky b=survived
    # The step waits until every node has the update, so no run makes the first choice correct.
    when: ["< 0 ms", ">= 3000 ms", ">= 0 ms and < 3000 ms"]
    prove: [risky, survived]
    found: All 16 nodes still get it
    wrong:
      - A node that misses one message is soon picked again.
      - Each round still delivers 70% of its messages.
      - ""
    tell:
      - {of: lost, at: round, say: "Lost messages are never retried, but every informed node keeps sending the update to new random peers."}
      - {of: survived, at: chart, pause: true, say: "This [redundancy] makes up for the losses, so the cluster converges in {lossy_rounds} rounds."}
    shot: {from: risky, to: survived, pace: 0.09}

  - name: forward-once
    after_beat: 4
    situation: To save bandwidth, each node will now forward an update only once, to one random peer. The network loses nothing.
    ask: How far will the update probably spread?
    choices:
      - To only some nodes
      - To all nodes, in 15 rounds
      - To all nodes, as fast as before
    do: do n1 tell forwarding once
    until:
      - {event: gossip.Told node=1, as: frugal}
      - event: send Answer
        as: stalled
        then: set all exchange-ms=200
    within_ms: 30000
    readings:
      # The last message is a duplicate, so there are as many messages as informed nodes, including the source.
      - {as: reached, measure: count event='receive Call news.number=3', from: frugal, to: stalled}
      - {as: cost, measure: count event='send Call news.number=1', from: published, to: stalled}
    measure: reading of=reached
    when: ["> 0 and < 16", ">= 16", "= 0"]
    prove: [frugal, stalled]
    found: It reaches only {reached} of 16 nodes
    wrong:
      - ""
      - A node cannot tell which peers already have the update.
      - With only one sender at a time, nothing doubles.
    tell:
      - {of: stalled, at: duplicate, pause: true, say: "The chain ends as soon as a node picks a peer that already has the update."}
      - {at: cost, pause: true, say: "Forwarding 20 times reached every node, but it cost {cost} messages."}
    shot: {from: frugal, to: stalled, pace: 0.09}

goals:
  - ask: Get a running node declared dead, and then let it rejoin.
    hint: Turn on membership. A paused node cannot refute a suspicion.
    until:
      - {event: gossip.Belief rank=SUSPECTED, as: goal_doubt, catch: ["goal_node = about"]}
      - {event: gossip.Belief about=$goal_node rank=DEAD, unless: exit node=$goal_node, as: goal_dead}
      - {event: gossip.Said node=$goal_node cause=REFUTED, as: goal_back}

invariants:
  - {text: Only a node itself raises its incarnation number, checker: gossip, invariant: own-word}
  - {text: A restarted node never reuses an incarnation number, checker: gossip, invariant: new-numbers}

flaws:
  - flaw: no-suspicion
    title: No suspicion period
    text: One failed probe is enough to declare a node dead, so a brief pause removes a healthy node from the cluster.
    do: set all membership=true
    refutes: gossip/time-to-answer
    until:
      - {event: receive Ping, count: 32, then: pause n12}
      - {event: gossip.Belief about=12 rank=DEAD, count: 3, then: resume n12}
  - flaw: no-incarnation
    title: No incarnation numbers
    text: A suspected node says that it is alive, but its peers cannot tell which claim is newer, so they declare it dead.
    do: set all membership=true ping-ms=200 ping-timeout-ms=60 helpers=3 interval-ms=50 exchange-ms=300 call-dead-ms=200 health-max=8
    refutes: gossip/agreement
    until:
      - {event: receive Ping, count: 32, then: pause n12}
      - {event: gossip.Belief about=12 rank=SUSPECTED, count: 8, then: resume n12}
      - {event: gossip.Belief about=12 rank=DEAD, count: 15}
      - {event: receive Ping, count: 500}

figure:
  name: gossip
  caption: Rounds until convergence for clusters of different sizes.

controls:
  - {kind: do, title: Publish an update, setting: tell}
  - {kind: kill, title: "Kill −9"}
  - {kind: pause, title: Pause}
  - {kind: resume, title: Resume}
  - {kind: restart, title: Restart}
  - {kind: cut, title: Isolate}
  - {kind: heal, title: Heal}
  - {kind: link, title: Loss, setting: loss, min: 0, max: 90, step: 5, unit: "%"}
  - {kind: setting, title: Mode, setting: way, choices: [push, pull, push-pull]}
  - {kind: setting, title: Fanout, setting: fanout, min: 1, max: 4, step: 1}
  - {kind: setting, title: Round length, setting: interval_ms, min: 20, max: 1000, step: 10, unit: ms, log_scale: true}
  - {kind: setting, title: Sends per node, setting: calls, min: 1, max: 30, step: 1}
  - {kind: setting, title: Membership, setting: membership, choices: ["true", "false"]}
  - {kind: setting, title: Probe interval, setting: ping_ms, min: 50, max: 2000, step: 50, unit: ms, log_scale: true}
  - {kind: setting, title: Indirect probes, setting: helpers, min: 0, max: 5, step: 1}
  - {kind: pace, title: Speed, min: 0.05, max: 2, step: 0.05, log_scale: true}
