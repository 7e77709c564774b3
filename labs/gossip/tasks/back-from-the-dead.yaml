title: Declared dead while running
promise: Get a healthy node declared dead, and then let it rejoin the cluster.

groups:
  - protocol: gossip
    count: 4
    settings: [interval_ms=200, exchange_ms=2000, seeds=0, ping_ms=600, ping_timeout_ms=150, suspicion=5, suspicion_max=1, health_max=0]

controls:
  - {kind: kill, title: Kill}
  - {kind: command, title: Cut NODE off from, line: link NODE VALUE --cut, choices: [n1, n2, n3, n4]}
  - {kind: heal, title: Heal}

task:
  kind: cause
  variants: ["target=2, a=1, b=3, c=4", "target=3, a=1, b=2, c=4", "target=4, a=1, b=2, c=3"]
  goal: >-
    These nodes ping each other and gossip about which of them are alive. Make n$a declare n$target dead without killing n$target,
    and then get n$target back into the cluster. Under Details, each row of the table shows what one node believes about the nodes in the columns.
    A question mark means suspected, and a cross means dead.
  prepare:
    - until: [{event: gossip.Compared, count: 4, after: run}]
  conditions:
    - text: n$a declares n$target dead
      until:
        - {event: gossip.Belief node=$a about=$target rank=DEAD}
      unless: exit node=$a # A restart makes the node forget its claim.
      missing: n$a declares a node dead only after that node has been suspected for three seconds.
    - text: n$a lists n$target as alive again
      needs_previous: true
      until: [{event: gossip.Belief node=$a about=$target rank=ALIVE incarnation>0, as: back}]
      missing: n$a has not heard n$target refute the claim.
      found: "n$target refuted the claim by raising its incarnation number to {back.incarnation}."
    - text: n$target is never killed or restarted
      unless: exit node=$target
      failed: The process of n$target ended, so the node really was dead.
  hints:
    - A node that cannot be reached looks the same as a node that has crashed.
    - Cutting one link is not enough. When a ping gets no answer, the sender asks other nodes to ping on its behalf.
    - Click n$target, choose “Links…”, and cut its link to n$a. Do the same for n$b and n$c. Wait until n$a considers n$target dead, and then click Heal.
  lesson: >-
    When neither direct nor indirect pings are answered, a node declares its peer dead, even if the real problem is its own connection.
    The peer rejoins by gossiping a higher incarnation number, which is a version number that overrides older claims about the node.
  essential: '^(cut|link|hold)|^pause'
  solution:
    steps:
      - {do: link n$target n$a --cut, wait_ms: 3000}
      - {do: link n$target n$b --cut, wait_ms: 3000}
      - {do: link n$target n$c --cut, wait_ms: 10000}
      - {do: heal}
  mistakes:
    - {title: Cutting only one link, steps: [{do: link n$target n$a --cut, wait_ms: 10000}, {do: heal}]}
    - {title: Killing and restarting the node, steps: [{do: kill n$target, wait_ms: 8000}, {do: restart n$target}]}
    - {title: Never healing the network, steps: [{do: link n$target all --cut}]}
    - title: Restarting the accuser so that it forgets its claim
      steps: [{do: link n$a all --cut, wait_ms: 10000}, {do: kill n$a}, {do: heal}, {do: restart n$a}]
