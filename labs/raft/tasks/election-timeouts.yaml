title: Choose the election timeouts
promise: Replace a crashed leader quickly, but keep a leader that only pauses for a moment.
seed: 20 # Any setting can produce an occasional split vote, so every student gets the same runs.

groups:
  - protocol: raft
    count: 5
    roles: [{name: server A}, {name: server B}, {name: server C}, {name: server D}, {name: server E}]
    settings: [heartbeat_ms=100, election_ms_min=10000, election_ms_max=20000, check_quorum=false, pre_vote=false]

task:
  kind: tune
  variants:
    - pause=400, limit=900, low=550, high=800
    - pause=700, limit=1200, low=850, high=1100
    - pause=1000, limit=1500, low=1150, high=1400
  goal: >-
    The leader sends a heartbeat every 100 ms, but it sometimes pauses for $pause ms to collect garbage. Choose election timeouts
    so that a pause triggers no election, but a crashed leader is replaced within $limit ms.
  dials:
    - {name: shortest, title: Minimum election timeout, start: 250, min: 150, max: 3000, step: 50, unit: ms}
    - {name: longest, title: Maximum election timeout, start: 500, min: 150, max: 4000, step: 50, unit: ms}
  invalid:
    - if: $shortest > $longest
      say: The minimum election timeout is $shortest ms, but the maximum is only $longest ms. Lower the minimum or raise the maximum.
  runs: 3
  prepare:
    - until: [{event: raft.Recovered, count: 5, after: run}]
    - do: [link all all --delay 10ms --jitter 0, do n1 campaign]
      until: [{event: raft.Elected}, {event: receive AppendEntries, count: 4}]
  workload:
    - do: set all election_ms_min=$shortest election_ms_max=$longest
      until: [{event: setting, count: 5}]
    - until:
        - {event: receive AppendEntries, count: 12, then: kill n1}
        - {event: exit node=1, as: crash}
        - {event: raft.Elected, as: elected, catch: ["successor = node"]}
      within_ms: 6000
      failed: No leader was elected within six seconds. Timeouts that are too similar split the vote, and long timeouts delay each retry.
    # The pause begins just before a heartbeat is due, which is the worst case.
    - wait_ms: 300
    - until: [{event: send AppendEntries node=$successor}]
    - wait_ms: 80
    - {do: pause n$successor, wait_ms: $pause}
    - do: resume n$successor
      wait_ms: 500
      readings: [{as: needless, measure: count event='raft.Candidacy', from: elected}]
  conditions:
    - text: A crashed leader is replaced within $limit ms
      check: "{elected - crash} <= $limit ms"
      found: "The failover took {elected - crash}."
    - text: A pause of $pause ms triggers no election
      check: "{needless} = 0"
      failed: "The number of times that a server started an election was {needless}."
  hints:
    - A follower cannot tell a pause from a crash. What is the longest time that it can go without a heartbeat from a healthy leader?
    - The minimum should exceed the pause plus one heartbeat interval. The maximum must leave time for the election, but a narrow range causes split votes.
    - Set the minimum election timeout to $low ms and the maximum to $high ms.
  lesson: >-
    The election timeout must outlast the longest normal silence, so the leader's pauses limit how fast a failover can be.
    The timeouts also need a random range, because a split vote costs another full timeout.
  solution:
    settings: [shortest=$low, longest=$high]
  mistakes:
    - {title: Timing out during the pause, settings: [shortest=200, longest=$pause]}
    - {title: Waiting too long, settings: [shortest=$limit, longest=3000]}
    - {title: Removing the randomness, settings: [shortest=$low, longest=$low]}
