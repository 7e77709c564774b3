name: gossip
title: Gossip Protocols
group: distributed-systems
revision: 4
promise: See how an update reaches a whole cluster when each node talks only to a few random peers.
question: How does an update reach every node without a coordinator?
seconds: 104
strip: hide
seed: 5 # In this run, the first update takes seven rounds, which is the median.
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
  - name: eventual consistency
    say: The guarantee that all nodes will hold the same data once updates stop. Until then, a read may return stale data.

ending:
  what: >-
    With high probability, gossip spreads an update to all N nodes in O(log N) rounds, even if some messages are lost. The costs
    are duplicate messages and temporarily stale data.
  alternatives:
    - {name: Direct sending, when: "The cluster is small, and the source can resend lost messages."}
    - {name: Gossip, when: "The cluster is large, and nodes can tolerate stale data."}
    - {name: "Consensus, such as Raft", when: "The nodes must agree on an update before any of them acts on it."}
  real_systems: >-
    Cassandra, Redis Cluster and Consul use gossip to track which nodes are alive.
  show: [update1, update2, chart, alone, scale]
  at: survived
  next:
    - {say: Consistent Hashing, hint: Which node should store which key?, lab: consistent-hashing}
    - {say: Heartbeats and Failure Detection, hint: How long should a node wait before it suspects a peer?, lab: heartbeat}

beats:
  - title: One update, 16 nodes
    show: [update1, direct]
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
      - {event: receive Call news.number=1, after: published, count: 3, as: second}
      - {event: gossip.Heard number=1, count: 6, after: published, as: spreading}
      - {event: gossip.Heard number=1, count: 15, after: published, as: converged}
    within_ms: 30000
    tell:
      - {of: published, pause: true, say: "The source could update every node itself, but that is slow in a large cluster and fails if the source crashes."}
      - {of: first, pause: true, say: "In this [gossip protocol], the source tells one random peer per [round] (a [fanout] of 1)."}
      - {of: second, pause: true, say: "Each informed node does the same for 20 rounds, because it cannot tell when everyone has the update."}
    shot: {from: published, to: second, pace: 0.09}

  - title: Spreading like an epidemic
    show: [update1, chart, counts, alone]
    readings:
      - {as: rounds, measure: count event='send Call node=1 news.number=1', from: published, to: converged}
    tell:
      - {of: spreading, at: chart, say: "**Every receiver becomes a sender, so the number of informed nodes can double each round.**"}
      - {of: converged, at: chart, pause: true, say: "Many messages are now duplicates, but after {rounds} rounds every node has the update. This is [convergence]."}
      - {at: trials, show: [trials], pause: true, say: "Because nodes pick peers at random, the number of rounds varies between runs."}
      - {at: scale, show: [scale], pause: true, say: "Gossip takes [O(log N)] rounds on average. Doubling the cluster adds about two."}
    shot: {from: second, to: converged, pace: 0.09}

  - title: Losing messages
    show: [update1, update2, chart]
    until:
      - {event: send Call news.number=1, count: 320, after: published}
    within_ms: 30000

  - title: The cost of redundancy
    show: [newest, reach, trials]
    hands_on:
      goal: Message loss is now off. Sending 20 messages per node costs 320 in total. Find the cheapest setting that reaches every node in all 100 runs.
      as: limit
      label: Messages per node
      # These values must match the trials in tests/labs/trials.py.
      choices:
        - {label: "1", value: 1}
        - {label: "2", value: 2}
        - {label: "4", value: 4}
        - {label: "8", value: 8}
        - {label: "12", value: 12}
      show_me: 8
      reached: "{limit} = 8"
      # No event says that an update has stopped spreading, so an attempt lasts for 40 short rounds.
      wait_ms: 600
      prepare:
        do: [link all all --loss 0 --delay 7ms, set all interval-ms=15]
        until:
          - {event: send Call news.number=2, count: 320, after: risky}
    do: set all calls=$limit
    until:
      - event: setting
        count: 16
        then: do n1 tell your update
      - {event: gossip.Told node=1, as: tried}
    within_ms: 30000
    readings:
      - {as: missed, measure: unheard}
      - {as: sent, measure: count event='send Call'}
    tell:
      - {of: tried, at: round, if: "{missed} > 0 and {limit} < 8", say: "The update dies out after {sent} messages and misses {missed} of the 16 nodes."}
      - {of: tried, at: round, if: "{missed} = 0 and {limit} < 8", say: "The update reaches every node and costs {sent} messages, but many other runs miss a node."}
      - {of: tried, at: round, if: "{missed} = 0 and {limit} = 8", say: "The update reaches every node but costs {sent} messages. Direct sending needs only 15, so gossip trades traffic for speed and fault tolerance."}
      - {of: tried, at: round, if: "{missed} = 0 and {limit} > 8", say: "The update reaches every node, but it costs {sent} messages. A cheaper setting also succeeds in all 100 runs."}
      - {of: tried, at: round, if: "{missed} > 0 and {limit} >= 8", say: "This setting almost always works, but this unlucky run misses {missed} of the 16 nodes."}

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

exercises:
  - name: reach-despite-loss
    after_beat: 3
    situation: The source publishes a second update. Informed nodes forward it for 20 rounds, but the network now drops 30% of messages.
    ask: How many nodes will probably get the update?
    choices:
      - 12 or fewer
      - 13 to 15
      - All 16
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
      - {as: receivers, measure: count event='gossip.Heard number=2', from: risky, to: survived}
    measure: reading of=receivers
    # The step waits until every node has the update, so only the last choice can be correct. The count omits the source.
    when: ["< 12", ">= 12 and < 15", ">= 15"]
    prove: [risky, survived]
    found: All 16 nodes get the update
    wrong:
      - Losing 30% of messages does not leave out 30% of nodes, because each node gets many chances.
      - A node that misses one message is soon picked again.
      - ""
    tell:
      - {of: lost, at: round, say: "A lost message does little harm, because informed nodes keep sending the update in later rounds."}
      - {of: survived, at: chart, pause: true, say: "Thanks to this [redundancy], the cluster still converges. This run took {lossy_rounds} rounds."}
    shot: {from: risky, to: survived, pace: 0.09}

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

sandbox:
  intro: >-
    Sixteen nodes spread an update by forwarding it to one random peer every 100 ms. Choose how many messages each node
    sends before it stops. If you break a node, the picture shows the failure detector until you publish again.
  explains_faults: true
  groups:
    - name: nodes
      protocol: gossip
      count: 16
      settings: [mode=push, interval_ms=100, exchange_ms=0, seeds=0, ping_ms=1000, ping_timeout_ms=300, suspicion=2, suspicion_max=2]
  controls:
    - {kind: command, title: Kill n5, line: kill n5}
    - {kind: command, title: Send an update from here, line: do NODE tell hello}
  show: [newest, reach, chart, stale]
  # Every node compares its state with a peer once when it starts, which must not help an update along.
  prepare: {until: [{event: gossip.Compared, count: 16, after: run}], optional: true}
  dials:
    - as: limit
      label: Messages per node
      choices: [{label: "1", value: 1}, {label: "2", value: 2}, {label: "4", value: 4}, {label: "8", value: 8}, {label: "12", value: 12}, {label: "20", value: 20}]
      do: [set all retransmits=$limit, link all all --delay 40ms]
    - {as: loss, label: Loss during Publish, choices: [{label: 0%, value: 0}, {label: 30%, value: 30}, {label: 60%, value: 60}]}
    - {as: sync, label: Anti-entropy, choices: [{label: "Off", value: 0}, {label: "On", value: 500}], do: set all exchange_ms=$sync}
  actions:
    - name: publish
      label: Publish
      # The loss applies only to the update. Membership stops meanwhile, so that lost probes do not cause suspicions.
      setup:
        - {do: set all in_step=true}
        - {if: "{loss} > 0", do: set all membership=false, wait_ms: 100}
        - {if: "{loss} > 0", do: link all all --loss $loss%}
      steps:
        - do: do n1 tell v$attempt
          until: [{event: gossip.Told node=1, as: published, catch: ["update = number", "generation = generation"]}]
          within_ms: 1500
          optional: true
        # No event says that an update has stopped spreading, so check about once a second whether any node still sends it.
        - {if: "{update} > 0", until: [{event: send Call news.number=$update, catch: "sender1 = node"}], within_ms: 650, optional: true, wait_ms: 1100}
        - {if: "{sender1} > 0", until: [{event: send Call news.number=$update, catch: "sender2 = node"}], within_ms: 650, optional: true, wait_ms: 1100}
        - {if: "{sender2} > 0", until: [{event: send Call news.number=$update, catch: "sender3 = node"}], within_ms: 650, optional: true, wait_ms: 1100}
        - {if: "{sender3} > 0", until: [{event: send Call news.number=$update, catch: "sender4 = node"}], within_ms: 650, optional: true, wait_ms: 1100}
        - {if: "{sender4} > 0", until: [{event: send Call news.number=$update, catch: "sender5 = node"}], within_ms: 650, optional: true}
        - if: "{sync} > 0 and {update} > 0"
          until: [{event: gossip.Heard origin=1 generation=$generation number=$update, count: 15, after: published}]
          waits_for: anti-entropy
          within_ms: 6000
          optional: true
        - {if: "{loss} > 0", do: link all all --loss 0%}
        - do: set all membership=true in_step=false
          until: [{event: operator, as: ended}]
      readings:
        - {as: told, measure: "count event='gossip.Told node=1'"}
        - {as: missed, measure: unheard from=n1}
        - {as: sent, measure: "count event='send Call news.origin=1 news.generation=$generation news.number=$update'"}
        - {as: arrived, measure: "count event='receive Call news.origin=1 news.generation=$generation news.number=$update'"}
        - {as: useful, measure: "count event='gossip.Heard origin=1 generation=$generation number=$update'"}
        - {as: blocked, measure: "count event='drop reason=DROP_CUT'"}
        - {as: syncs, measure: "count event='send Exchange'"}
      found:
        - {if: "{told} = 0", say: The source could not publish the update}
        - {if: "{missed} = 0 and {useful} >= 15", say: The update reached all 16 nodes}
        - {if: "{missed} = 0", say: The update reached every running node}
        - {if: "{sender5} > 0", say: "The update was still spreading, with {missed|node|nodes} to go"}
        - {if: "{sync} > 0", say: "The attempt ended with {missed|node|nodes} still stale"}
        - The update missed {missed|node|nodes}
      tell:
        - {at: source, if: "{told} = 0", say: "The source, n1, is not running. Repair it, or click another node to send an update from there."}
        - {of: published, at: source, if: "{update} > 0", say: "The source published update v{attempt}, and each informed node could send {limit|message|messages} to spread it."}
        - {of: ended, at: round, if: "{sent} = 0", say: "The source sent nothing. A node gossips only while it runs and believes that a peer is alive."}
        - {of: ended, at: round, if: "{sent} > 0 and {sync} = 0 and {arrived} = {sent}", say: "The nodes sent {sent|message|messages}, of which {useful} reached a new node. A duplicate does not spread the update."}
        - {of: ended, at: round, if: "{sync} = 0 and {arrived} < {sent}", say: "The nodes sent {sent|message|messages}, of which {arrived} arrived and {useful} reached a new node."}
        - {of: ended, at: round, if: "{sent} > 0 and {sync} > 0", say: "The nodes sent {sent|gossip message|gossip messages}, of which {arrived} arrived. [Anti-entropy] added {syncs} sync messages, in which peers compared their state."}
        - {of: ended, at: round, if: "{missed} > 0 and {blocked} > 0", say: "No message can cross a cut link or a network partition until you repair it."}
        - {of: ended, at: stale, if: "{missed} > 0 and {sent} > 0 and {sync} = 0", say: "Gossip stops once the informed nodes have used up their messages. [Anti-entropy] would keep updating stale nodes."}
        - {of: ended, at: stale, if: "{missed} > 0 and {sync} > 0", say: "Anti-entropy keeps running after the attempt, but it can update a stale node only if that node is reachable."}
        - {of: ended, at: legend, if: "{missed} = 0 and {sync} = 0 and {arrived} < {sent}", say: "Each node needs only one copy, so [redundancy] made up for the missing messages."}
        - {of: ended, at: legend, if: "{missed} = 0 and {sync} = 0 and {arrived} = {sent}", say: "Peers are chosen at random, so repeat the attempt to see whether this setting is reliable."}
        - {of: ended, at: round, if: "{update} > 0 and {useful} < 15 and {loss} > 0 and {disturbed} = 1", say: "The sandbox disables failure detection while it simulates packet loss, so a node may pick a peer that is down or cut off."}
      row: [{if: "{sync} > 0", say: "{limit} per node, {loss} loss, anti-entropy"}, "{limit} per node, {loss} loss"]
      restore: {do: [link all all --loss 0%, set all membership=true in_step=false]}
  results:
    - {title: Stale nodes, better: lower, say: "{missed}"}
    - {title: Gossip messages, better: lower, say: "{sent}"}
    - {title: Sync messages, better: lower, say: "{syncs}"}
  experiments:
    - {goal: Let an update die out before it reaches every node., reached: "{missed} > 0", show_me: publish}
    - {goal: Reach every node with fewer than 200 gossip messages., reached: "{missed} = 0 and {sent} < 200", show_me: limit=12}
    - {goal: Reach every node while the network loses messages., reached: "{missed} = 0 and {loss} > 0", show_me: limit=20 loss=30}
