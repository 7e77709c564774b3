title: The stale read that should be impossible
promise: Find out why a cluster with strict majority quorums returns stale reads.

groups:
  - protocol: quorum
    count: 7
    roles: [{name: replica A}, {name: replica B}, {name: replica C},
            {name: spare 1, label: S1}, {name: spare 2, label: S2}, {name: the writer, label: Wr},
            {name: the reader, label: Rd}]
    settings: [n=3, r=2, w=2, read_first=false, read_repair=false, hinted_handoff=$handoff, missing_ms=1000, timeout_ms=3000]
    flaws: $bug

controls:
  - {kind: command, title: Cut writer's rack from, line: cut n4-n6/VALUE, choices: [n1, n2, n3]}
  - {kind: command, title: Cut reader from, line: link n7 VALUE --cut, choices: [n1, n2, n3]}
  - {kind: heal, title: Heal}

task:
  kind: diagnose
  revision: 1
  variants: ["bug=no-overlap, handoff=false", "bug=confirm-early, handoff=false", "bug=count-substitutes, handoff=true"]
  goal: >-
    Every read and write should wait for two of the three replicas, but users report stale reads during network failures.
    Use the Write and Read buttons to reproduce a stale read, and then identify the bug.
  prepare:
    - do: do n6 ask SET x v1 W 3
      until: [{event: quorum.Stored, count: 3}]
      wait_ms: 100
    - do: link all all --delay 100ms --jitter 5ms
      wait_ms: 10
  conditions:
    - text: A new write is acknowledged
      until: [{event: quorum.Confirmed}]
      missing: No new write has been acknowledged yet.
    - text: A read misses an acknowledged write
      violated: quorum/regular
      missing: No read has been stale so far.
    - text: The settings do not change
      since: 1
      unless: operator command.set
      failed: You changed a setting. This task can be solved with the original settings.
  answer: $bug
  causes:
    - name: no-overlap
      text: A read waits for too few replies.
      symptom: With that bug, a read succeeds even when the reader can reach only one replica.
    - name: confirm-early
      text: A write waits for only one acknowledgment.
      symptom: With that bug, a write is acknowledged even when only one node has stored it.
    - name: count-substitutes
      text: Nodes that are not replicas count toward the write quorum.
      symptom: With that bug, the write quorum includes a substitute that stands in for an unreachable replica.
    - name: first-reply
      text: A read returns its first reply instead of the newest one.
      symptom: With that bug, a read would be stale even though one of the replies in its quorum had the new version.
  hints:
    - A correct cluster fails every request that can reach only one replica. Test this for writes and for reads.
    - >-
      Keep the write away from as many replicas as you can, and let the reader reach only the replicas that missed it.
      Then look at which nodes are listed under “write quorum” and “read quorum”. The spare nodes, S1 and S2, are not replicas.
    - >-
      Cut the writer's rack off from $n2 and $n3, and click Write. If the write is acknowledged, cut the reader off from $n1 and click Read.
      The write quorum then lists either $n1 alone or $n1 and a substitute. If the write fails, click Heal and wait a few seconds.
      Cut the writer's rack off from $n3 and the reader off from $n1 and $n2, and then click Write and Read. The read succeeds with only one reply.
  lesson: >-
    R + W > N prevents stale reads only if every request really waits for its full quorum among the same N replicas.
    A healthy network hides these bugs, because every replica receives every write almost at once.
  solution:
    steps:
      - {do: [cut n4-n6/n2, cut n4-n6/n3], wait_ms: 3000}
      - {do: do n6 ask SET x v2, wait_ms: 5000}
      - {only: no-overlap, do: heal, wait_ms: 5000}
      - {only: no-overlap, do: [cut n4-n6/n3, link n7 n2 --cut], wait_ms: 3000}
      - {only: no-overlap, do: do n6 ask SET x v3, wait_ms: 3000}
      - {do: link n7 n1 --cut, wait_ms: 3000}
      - {do: do n7 ask GET x}
  mistakes:
    - title: Writing and reading on a healthy network
      steps: [{do: do n6 ask SET x v2, wait_ms: 2000}, {do: do n7 ask GET x}]
    - title: Cutting both coordinators off from the same replica
      steps:
        - {do: [cut n4-n6/n1, link n7 n1 --cut], wait_ms: 3000}
        - {do: do n6 ask SET x v2, wait_ms: 3000}
        - {do: do n7 ask GET x}
