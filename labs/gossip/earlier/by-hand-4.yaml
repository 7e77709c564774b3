by_hand:
  puzzles:
    - {name: spread, title: Spread an update}
    - {name: fanout, title: Reach every node in three rounds}
    - {name: die-out, title: Let an update die out}
    - {name: anti-entropy, title: Reach the nodes that gossip missed}
  intro: In each round, every node that knows an update tells a random peer. A node stops when it reaches its message limit.
  strip: hide
  seed: 1 # Undo repeats the same random choices.
  groups:
    - name: nodes
      protocol: gossip
      count: 8
      settings: [manual=true, mode=push, retransmits=2, exchange_ms=0, membership=false]
