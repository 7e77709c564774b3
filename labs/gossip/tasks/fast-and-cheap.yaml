title: Reach every node on a budget despite message loss
promise: Spread an update quickly over a lossy network without sending too many messages.

groups:
  - protocol: gossip
    count: 16
    settings: [mode=push, interval_ms=100, fanout=$fanout, retransmits=$retransmits, exchange_ms=0, membership=false, seeds=0]

task:
  kind: tune
  variants:
    - loss=10, limit=450, budget=200, best=12
    - loss=30, limit=600, budget=250, best=15
    - loss=50, limit=950, budget=350, best=21
  goal: >-
    The network drops $loss% of all messages, a round lasts 100 ms, and anti-entropy is off. Get an update from n1
    to the other 15 nodes within $limit ms, using at most $budget messages in total.
  dials:
    - {name: fanout, title: Fanout (peers per round), start: 1, min: 1, max: 4, step: 1}
    - {name: retransmits, title: Total messages per node, start: 30, min: 1, max: 60, step: 1}
  runs: 3
  prepare:
    - until: [{event: gossip.Compared, count: 16, after: run}]
    - do: link all all --delay 50ms --loss $loss%
  workload:
    - do: do n1 tell hello
      wait_ms: 6000
      readings:
        - {as: reached, measure: count event='gossip.Heard'}
        - {as: sent, measure: count event='send Call news.number=1'}
        - {as: took, measure: spread}
  conditions:
    - text: All 15 nodes receive the update
      check: "{reached} = 15"
      found: "The update reached {reached} of the 15 nodes."
    - text: The update reaches every node within $limit ms
      check: "{reached} = 15 and {took} <= $limit ms"
      found: "The update stopped spreading after {took}."
    - text: The nodes send at most $budget messages
      check: "{sent} <= $budget"
      found: "The nodes sent {sent} messages."
  hints:
    - Change one setting at a time. Which setting changes the number of messages, and which one changes the speed?
    - Each of the 16 nodes stops after a fixed number of messages, so divide the budget by 16. A higher fanout sends those messages sooner.
    - Set the fanout to 4 and the total messages per node to $best.
  lesson: >-
    The fanout determines how quickly an update spreads, while the number of messages per node determines the cost and the risk of missing a node.
    That risk never reaches zero, so real systems also run anti-entropy in the background.
  solution:
    settings: [fanout=4, retransmits=$best]
  mistakes:
    - {title: Sending too few messages, settings: [fanout=4, retransmits=2]}
    - {title: Raising only the fanout, settings: [fanout=4]}
    - {title: Keeping a fanout of one, settings: [retransmits=$best]}
