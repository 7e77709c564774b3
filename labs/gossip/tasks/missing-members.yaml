title: Healthy nodes are listed as dead
promise: Find out why the cluster loses healthy members after a network outage.

groups:
  - protocol: gossip
    count: 4
    settings: [interval_ms=100, exchange_ms=600, seeds=0, ping_ms=400, ping_timeout_ms=100, suspicion=20, suspicion_max=1, health_max=0, call_dead_ms=400]
    flaws: $bug

controls:
  - {kind: cut, title: Isolate}
  - {kind: heal, title: Heal}
  - {kind: kill, title: Kill}

task:
  kind: diagnose
  variants:
    - bug=no-suspicion, invariant=time-to-answer
    - bug=no-incarnation, invariant=agreement
    - bug=never-call-the-dead, invariant=agreement
  chapters: [swim]
  goal: >-
    After network outages, healthy nodes are listed as dead. An unreachable node should be suspected for eight seconds before it is
    declared dead, and it should rejoin once it is reachable. Reproduce the problem and identify the bug.
  prepare:
    - until: [{event: gossip.Compared, count: 4, after: run}]
  conditions:
    - text: A probe goes unanswered
      until: [{event: gossip.Unanswered}]
      missing: No probe has timed out so far.
    - text: A healthy node is declared dead too early or never rejoins
      violated: gossip/$invariant
      missing: The checker has found no violation yet. After you heal the network, it gives the nodes about 20 seconds to agree.
  answer: $bug
  causes:
    - name: no-suspicion
      text: One failed probe is enough to declare a node dead.
      symptom: With that bug, an isolated node is declared dead almost at once, without being suspected first.
    - name: no-incarnation
      text: A node cannot refute a suspicion, because it never raises its incarnation number.
      symptom: With that bug, even a short outage leaves a node suspected until it is declared dead.
    - name: never-call-the-dead
      text: Nodes never contact a member that they have declared dead.
      symptom: With that bug, the cluster recovers from a short outage, but it stays split after a long one.
    - name: no-gossip
      text: Nodes do not forward what they learn about other members.
      symptom: With that bug, each node would suspect a peer only after its own probe had failed.
  hints:
    - Isolate a node and watch its column in the table under Details. A question mark means suspected, and a cross means dead.
    - Compare an outage of a few seconds with one that lasts until both sides list each other as dead. Does the node recover from each of them?
    - >-
      Isolate n2, and click Heal after three seconds. If n2 was declared dead without being suspected first, the bug is that one failed probe is enough.
      If n2 stays suspected, it cannot refute the suspicion. If n2 recovers, isolate it for 20 seconds and click Heal again.
      If the cluster then stays split, nodes never contact dead members. After the last Heal, wait 20 seconds for the checker.
  lesson: >-
    A membership protocol will sometimes suspect a healthy node, so it needs ways to correct that mistake.
    SWIM gives the node time to refute the suspicion with a higher incarnation number, and real implementations keep contacting dead members.
  solution:
    steps:
      - {do: link n2 all --cut, wait_ms: 3000}
      - {do: heal, wait_ms: 3000}
      - {only: never-call-the-dead, do: link n2 all --cut, wait_ms: 20000}
      - {only: never-call-the-dead, do: heal}
  mistakes:
    - {title: Killing a node, steps: [{do: kill n2}]}
    - {title: Blaming the wrong cause, steps: [{do: link n2 all --cut, wait_ms: 3000}, {do: heal}], cause: no-gossip}
