title: Split the vote twice in a row
promise: Make two elections in a row end without a leader, and then break the tie.
strip: show

groups:
  - protocol: raft
    count: 5
    roles: [{name: server A}, {name: server B}, {name: server C}, {name: server D}, {name: server E}]
    settings: [heartbeat_ms=400, election_ms_min=$shortest, election_ms_max=5000, check_quorum=false, pre_vote=false]

controls:
  - {kind: kill, title: Kill}
  - {kind: setting, title: Maximum timeout, setting: election_ms_max, min: $shortest, max: 5000, step: 100, unit: ms}

task:
  kind: cause
  variants: ["first=1, shortest=2000", "first=3, shortest=1500", "first=5, shortest=2500"]
  goal: >-
    Make two elections in a row end in a split vote, in which several candidates compete and none wins a majority. Then let the cluster
    elect a leader. Each server picks a random election timeout between $shortest ms and the maximum that you set.
  prepare:
    - until: [{event: raft.Recovered, count: 5, after: run}]
    - do: [link all all --delay 100ms --jitter 0, do n$first campaign]
      until: [{event: raft.Elected}, {event: receive AppendEntries, count: 4}]
  conditions:
    # A split among four servers takes at least four refusals. Two servers that merely lack a majority produce only two.
    - text: Two elections in a row end in a split vote
      until:
        - {event: raft.Ballot refusal=VOTED, catch: ["split = term"]}
        - {event: raft.Ballot refusal=VOTED term=$split, count: 3, unless: raft.Candidacy term>$split}
        - {event: raft.Ballot refusal=VOTED term>$split, count: 4, unless: raft.Elected, catch: ["again = term"]}
        - {event: raft.Candidacy term>$again, unless: raft.Elected}
      readings: [{as: winners, measure: count event='raft.Elected term>=$split term<=$again'}]
      check: "{winners} = 0"
      failed: The votes were divided, but a candidate still won one of the elections.
      missing:
        - No split vote has been detected. It needs several candidates in the same term.
        - Two candidates have competed in term {split}, but a split vote needs at least three running servers and no winner.
        - The votes in term {split} are divided. The next election must be split too.
        - The votes in term {again} are divided too, but that election has not timed out yet.
      found: Terms {split} and {again} ended without a leader.
    - text: The cluster then elects a leader
      needs_previous: true
      until: [{event: raft.Elected, as: won, catch: ["winner = node"]}]
      missing: No candidate has won a majority since the split votes.
      found: "{winner} won the election in term {won.term}."
  hints:
    - Each server has one vote per term, and a candidate votes for itself. What normally keeps the followers from becoming candidates together?
    - Remove the randomness from the election timeouts before the leader fails. You will need the randomness again to break the tie.
    - >-
      Set the maximum timeout to $shortest ms, click the leader, and choose Kill. When the first condition is met,
      set the maximum timeout back to 5000 ms.
  lesson: >-
    Servers with equal timeouts become candidates together and vote for themselves, so the tie can repeat indefinitely.
    Random election timeouts usually let one candidate collect a majority before the other servers time out.
  essential: 'election_ms|campaign|--delay'
  solution:
    steps:
      - {do: set all election_ms_max=$shortest, wait_ms: 2000}
      - {do: kill n$first, wait_ms: 12000}
      - {do: set all election_ms_max=5000}
  mistakes:
    - {title: Only killing the leader, steps: [{do: kill n$first}]}
    - {title: Killing a majority, steps: [{do: [set all election_ms_max=$shortest, "kill n1,n3,n5"], wait_ms: 12000}, {do: [set all election_ms_max=5000, restart n1]}]}
    - {title: Never restoring the randomness, steps: [{do: [set all election_ms_max=$shortest, kill n$first]}]}
