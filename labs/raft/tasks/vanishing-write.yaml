title: The write that vanished
promise: Find out why a read sometimes misses a write that was already acknowledged.

# The election timeouts are about ten minutes long, so the learner decides when each election starts.
groups:
  - protocol: raft
    count: 3
    roles: [{name: server A}, {name: server B}, {name: server C}]
    settings: [heartbeat_ms=400, election_ms_min=590000, election_ms_max=600000, check_quorum=false, pre_vote=false]
    flaws: $bug

controls:
  - {kind: power, title: Cut power}
  - {kind: cut, title: Isolate}
  - {kind: do, title: Time out, setting: campaign}
  - {kind: command, title: Write, line: ask NODE INCR x}
  - {kind: command, title: Read, line: ask NODE GET x}

task:
  kind: diagnose
  revision: 1
  variants: [bug=no-election-restriction, bug=log-not-synced, bug=local-reads]
  chapters: [election-restriction]
  goal: >-
    After a failure, a read sometimes misses an acknowledged write. Reproduce the problem and identify the bug.
    Each write increments x. Requests go to the selected server, and elections happen only when you start them.
  prepare:
    - until: [{event: raft.Recovered, count: 3, after: run}]
    - do: [link all all --delay 50ms --jitter 0, do n1 campaign]
      until: [{event: raft.Committed, count: 3}]
  conditions:
    - text: A write is acknowledged
      until: [{event: history.Complete outcome=OK ops.f!=get}]
      missing: No write has been acknowledged yet. A write needs a leader that can reach a majority.
    - text: A later request misses that write
      violated: history/linearizable
      missing: No reply has been out of date so far. After each failure, read x on several servers.
    - text: The settings do not change
      since: 1
      unless: operator command.set
      failed: You changed a setting. This task can be solved with the original settings.
  answer: $bug
  causes:
    - name: no-election-restriction
      text: Servers vote for a candidate whose log is behind their own.
      symptom: With that bug, a server that missed a committed entry can become the leader and overwrite that entry.
    - name: log-not-synced
      text: Servers acknowledge entries before they are synced to disk.
      symptom: With that bug, a server's log is shorter after a power failure than it was before.
    - name: local-reads
      text: Followers answer reads without checking with the leader.
      symptom: With that bug, an isolated follower returns a stale value although no committed entry is lost.
    - name: minority-commit
      text: The leader commits an entry before a majority has stored it.
      symptom: With that bug, an isolated leader would still acknowledge writes.
  hints:
    - Watch the logs. Does a committed entry really disappear, or does a server answer without having it?
    - Let one server miss a write. Can that server answer a read, or win an election? Also check whether the logs survive a power failure.
    - >-
      Isolate $n3, write on $n1, and read on $n3. If $n3 returns an old value, it reads locally. Otherwise, cut the power to $n1, click Heal,
      and time out $n3. If $n3 wins, the voters did not check its log, and a read on $n3 shows the loss. If $n3 loses, cut the power to $n2 and $n3,
      restart both, time out $n2, and read there. If the entry is gone, it was never synced.
  lesson: >-
    An acknowledged write is safe only if a majority has synced it to disk and every later leader has it in its log.
    Reads must also be confirmed by the current leader, because any single server may be out of date.
  solution:
    steps:
      - {do: link n3 all --cut, wait_ms: 2000}
      - {do: ask n1 INCR x, wait_ms: 60000}
      - {do: ask n3 GET x, wait_ms: 2000}
      - {do: power n1 --lose all, wait_ms: 2000}
      - {do: heal, wait_ms: 2000}
      - {do: do n3 campaign, wait_ms: 2000}
      - {only: no-election-restriction, do: ask n3 GET x}
      - {only: log-not-synced, do: "power n2,n3 --lose all", wait_ms: 2000}
      - {only: log-not-synced, do: "restart n2,n3", wait_ms: 2000}
      - {only: log-not-synced, do: do n2 campaign, wait_ms: 2000}
      - {only: log-not-synced, do: ask n2 GET x}
  mistakes:
    - title: Failing over to a server that has the write
      steps:
        - {do: ask n1 INCR x, wait_ms: 2000}
        - {do: [power n1 --lose all, do n2 campaign], wait_ms: 2000}
        - {do: ask n2 GET x}
