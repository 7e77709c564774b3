title: Which guarantee is broken?
promise: Test an AP cluster and a CP cluster, and find the one that does not live up to its label.

groups:
  - {name: ap, protocol: cap, count: 3, roles: [{name: AP replica 1, label: AP1}, {name: AP replica 2, label: AP2}, {name: AP replica 3, label: AP3}], settings: [mode=always, timeout_ms=1000, retry_ms=300], flaws: [$ap_bug], peers: [ap, alice, bob]}
  - {name: cp, protocol: cap, count: 3, roles: [{name: CP replica 1, label: CP1}, {name: CP replica 2, label: CP2}, {name: CP replica 3, label: CP3}], settings: [mode=sure, timeout_ms=1000, retry_ms=300], flaws: [$cp_bug], peers: [cp, alice, bob]}
  - {name: alice, protocol: caller, count: 1, roles: [{name: Alice, label: Al}], settings: [name=Alice, every_ms=0, timeout_ms=10000, "nodes=n1,n4"], peers: [ap, cp, alice, bob]}
  - {name: bob, protocol: caller, count: 1, roles: [{name: Bob, label: Bob}], settings: [name=Bob, every_ms=0, timeout_ms=10000, "nodes=n3,n6"], peers: [ap, cp, alice, bob]}

controls:
  - {kind: command, title: Split the network, line: "cut n1,n2,n4,n5,n7/n3,n6,n8"}
  - {kind: command, title: Heal, line: link all all --no-cut}
  - {kind: command, title: Bob reads, line: "do n8 ask n3,n6 GET x"}
  - {kind: command, title: Alice writes, line: "do n7 ask n1,n4 SET x VALUE", choices: [zoo, cafe, park]}
  - {kind: command, title: Bob writes, line: "do n8 ask n3,n6 SET x VALUE", choices: [beach, gym]}

task:
  kind: diagnose
  variants:
    - "bug=local-reads, ap_bug=, cp_bug=local-reads, broken=history/linearizable"
    - "bug=wait-for-all, ap_bug=wait-for-all, cp_bug=, broken=cap/available"
    - "bug=write-first, ap_bug=, cp_bug=write-first, broken=history/linearizable"
  goal: >-
    The AP cluster should serve every request, and the CP cluster should behave like a single copy.
    Make one of the clusters break its guarantee, and then identify the bug.
  prepare:
    - do: ["do n7 ask n1,n4 SET x park"]
      until: [{event: cap.Kept, count: 6}]
      wait_ms: 200
    - do: ["do n8 ask n3,n6 GET x"]
      until: [{event: caller.Told node=n8, count: 2}]
    - do: link all all --delay 50ms
      wait_ms: 10
  conditions:
    - text: A cluster breaks one of its guarantees
      violated: $broken
      missing: Both clusters have kept their guarantees so far. During a partition, the AP cluster may return stale data, and the CP cluster may return errors.
  answer: $bug
  causes:
    - name: local-reads
      text: A CP replica answers reads without contacting a quorum.
      symptom: With that bug, an isolated CP replica returns a stale value instead of an error.
    - name: write-first
      text: A CP replica applies a write before it has a quorum.
      symptom: With that bug, an isolated CP replica rejects a write but keeps its value, which later reads can return.
    - name: wait-for-all
      text: An AP replica waits for every replica to store a write.
      symptom: With that bug, the AP cluster returns errors for writes on both sides of a partition.
    - name: tell-once
      text: An AP replica never resends a lost update.
      symptom: With that bug, the AP replicas would still hold different values long after the partition has healed.
  hints:
    - Both clusters work on a healthy network. Test reads and writes on both sides of a partition, and read again after it heals.
    - Open Details and look under “Latest responses”. The AP cluster must never show an error. The CP cluster must never return a stale value or the value of a write that it rejected.
    - >-
      Split the network, and have Bob write “beach”. If $n3 returns an error, the AP cluster is waiting for every replica.
      If $n6 returns an error but holds “beach”, it applied the write too early, so click Heal and have Bob read.
      Otherwise, have Alice write “zoo” and have Bob read. $N6 then returns “park” without contacting a quorum.
  lesson: >-
    A CP cluster must refuse requests that cannot reach a quorum, while an AP cluster must serve them and reconcile its replicas later.
    On a healthy network, both kinds of cluster appear to work, so you have to test their guarantees with a partition.
  solution:
    steps:
      - {do: "cut n1,n2,n4,n5,n7/n3,n6,n8", wait_ms: 2000}
      - {do: "do n8 ask n3,n6 SET x beach", wait_ms: 3000}
      - {only: write-first, do: link all all --no-cut, wait_ms: 2000}
      - {only: local-reads, do: "do n7 ask n1,n4 SET x zoo", wait_ms: 3000}
      - {do: "do n8 ask n3,n6 GET x"}
  mistakes:
    - title: Testing without a partition
      steps: [{do: "do n7 ask n1,n4 SET x zoo", wait_ms: 2000}, {do: "do n8 ask n3,n6 GET x"}]
    - title: Reading during a partition without writing first
      steps: [{do: "cut n1,n2,n4,n5,n7/n3,n6,n8", wait_ms: 2000}, {do: "do n8 ask n3,n6 GET x"}]
