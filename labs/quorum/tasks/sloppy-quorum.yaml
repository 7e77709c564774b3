title: A stale read despite majorities
promise: Use a sloppy quorum to get a stale read even though R + W > N.

groups:
  - protocol: quorum
    count: 7
    roles: [{name: replica A}, {name: replica B}, {name: replica C},
            {name: spare 1, label: S1}, {name: spare 2, label: S2}, {name: the writer, label: Wr},
            {name: the reader, label: Rd}]
    settings: [n=3, r=2, w=2, sloppy=true, read_first=false, read_repair=false, missing_ms=1000, timeout_ms=3000]

controls:
  - {kind: command, title: Cut writer's rack from, line: cut n4-n6/VALUE, choices: [n1, n2, n3]}
  - {kind: command, title: Cut reader from, line: link n7 VALUE --cut, choices: [n1, n2, n3]}
  - {kind: heal, title: Heal}

task:
  kind: cause
  revision: 1
  variants: ["a=1, b=2, c=3", "a=2, b=1, c=3", "a=3, b=1, c=2"]
  goal: >-
    This cluster has N = 3 replicas, and R = W = 2.
    The quorum is sloppy, so the two spare nodes in the writer's rack act as substitutes for unreachable replicas.
    Get a new write acknowledged with $n$a in its quorum, and then get a stale read.
  prepare:
    # The slow link keeps the target replica out of the first write's quorum, so the opening picture does not look like a solution.
    - do: [link n6 n$a --delay 100ms, do n6 ask SET x v1]
      until: [{event: quorum.Stored, count: 3}]
      wait_ms: 300
    # The substitutes are farther from the reader, so a read prefers two reachable replicas.
    - do: [link all all --delay 100ms --jitter 5ms, link n7 n4 --delay 200ms, link n7 n5 --delay 200ms]
      wait_ms: 10
  conditions:
    - text: Your latest write is acknowledged with $n$a in its quorum
      until:
        - {event: quorum.Confirmed key=x nodes=$a, catch: version = writes}
      unless: quorum.Writes key=x
      missing: Click Write to send a new version, because the write from the setup does not count. The quorum consists of the first two nodes that acknowledge it.
      found: Version {version} was acknowledged.
    - text: A later read returns an older version
      needs_previous: true
      until:
        - {event: quorum.Asked key=x verb=read needed>=2, catch: request = call}
        - {event: quorum.Answered key=x writes<$version call>=$request}
      missing:
        - Click Read to send a read.
        - No read has returned an older version yet.
    - text: The settings do not change
      unless: setting
      failed: A setting was changed. Use only network faults.
    - text: Every request waits for at least two nodes
      since: 1
      unless: quorum.Asked needed<2
      failed: A request used a quorum of one, so R + W no longer exceeds N.
  hints:
    - A read is stale only if neither of its two replies comes from a node that has the write. What is the smallest number of replicas that can hold an acknowledged write?
    - If the writer can reach only one replica, a substitute supplies the second acknowledgment. The reader can still reach the other two replicas.
    - Cut the writer's rack off from $n$b and from $n$c, and click Write. Then cut the reader off from $n$a, and click Read.
  lesson: >-
    A sloppy quorum keeps accepting writes when most replicas are unreachable, but R + W > N no longer guarantees that the quorums overlap.
    Reads can be stale until the network heals and the substitutes pass the write on to the replicas, which is called hinted handoff.
  essential: '^(cut|link|hold)|^(kill|pause|power|stop|remove|disk)'
  solution:
    steps:
      - {do: [cut n4-n6/n$b, cut n4-n6/n$c], wait_ms: 3000}
      - {do: do n6 ask SET x v2, wait_ms: 30000}
      - {do: link n7 n$a --cut, wait_ms: 3000}
      - {do: do n7 ask GET x}
  mistakes:
    - title: Cutting the writer off from only one replica
      steps:
        - {do: [cut n4-n6/n$b, link n7 n$a --cut], wait_ms: 3000}
        - {do: do n6 ask SET x v2, wait_ms: 3000}
        - {do: do n7 ask GET x}
    - title: Reading before the write
      steps:
        - {do: [cut n4-n6/n$b, cut n4-n6/n$c, link n7 n$a --cut], wait_ms: 3000}
        - {do: do n7 ask GET x, wait_ms: 3000}
        - {do: do n6 ask SET x v2}
    - title: Writing with a quorum of one
      steps: [{do: "cut n6/n$b,n$c,n4,n5"}, {do: link n7 n$a --cut}, {do: do n6 ask SET x v2 W 1, wait_ms: 2000}, {do: do n7 ask GET x}]
