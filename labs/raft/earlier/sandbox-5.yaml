# Share links from version 1.2.0 replay this revision, so its commands and waits must not change.
sandbox:
  shape: recovery
  revision: 5
  intro: Five servers keep one log. The ring around each follower is its election timer, which every heartbeat resets.
  hint: The cluster runs in slow motion. Each new setting is tested by killing the leader.
  strip: show
  groups:
    - name: nodes
      protocol: raft
      count: 5
      roles: [{name: server A}, {name: server B}, {name: server C}, {name: server D}, {name: server E}]
      settings: [pre_vote=false, election_ms_min=1000, election_ms_max=2000]
  invariants:
    - {text: Each term has at most one leader, checker: raft, invariant: election-safety}
  controls:
    - {kind: command, title: Write, line: do leader ask SET x 9}
    - {kind: command, title: Read, line: do leader ask GET x}
    - {kind: command, title: Write here, line: do NODE ask SET x 0}
    - {kind: command, title: Read here, line: do NODE ask GET x}
    - {kind: do, title: Start an election, setting: campaign}
  prepare:
    - do: do n1 campaign
      until: [{event: raft.Committed, count: 5, after: run, then: do n1 ask SET x 7}, {event: history.Complete}]
    - {pace: 0.1}
  dials:
    - as: timeouts
      label: Election timeout
      choices:
        - {label: 1–2 s, value: election_ms_min=1000 election_ms_max=2000}
        - {label: 300–600 ms, value: election_ms_min=300 election_ms_max=600}
        - {label: 300–310 ms, value: election_ms_min=300 election_ms_max=310}
      do: set all $timeouts
    - as: delay
      label: Network delay
      choices: [{label: 20 ms, value: 20ms}, {label: 60 ms, value: 60ms}]
      do: link all all --delay $delay
  actions:
    - name: failover
      label: Kill the leader
      same_as: [kill leader, power leader]
      setup: {pace: 1, until: [{event: receive Appended refused=false, count: 10}], waits_for: a leader that has followers, within_ms: 3000}
      steps:
        - {pace: 0.15, do: kill leader, until: [{event: operator, as: killed}, {event: exit, catch: "victim = node"}]}
        - {if: "{timeouts} = 1", pace: 0.6, wait_ms: 850}
        - {pace: 0.15, until: [{event: raft.Candidacy, after: killed, as: stood, catch: ["first_term = term", "first = node"]}], waits_for: an election, within_ms: 2000}
        # The first round is slow enough to follow each vote, and later rounds are faster.
        - {if: "{delay} = 1", pace: 0.02, until: [{event: raft.Elected, after: killed}], within_ms: 45, optional: true}
        - {if: "{delay} = 2", pace: 0.06, until: [{event: raft.Elected, after: killed}], within_ms: 130, optional: true}
        - {pace: 0.5, until: [{event: raft.Elected, after: killed, as: elected, catch: "winner = node"}], within_ms: 2000, optional: true}
        - {pace: 0.1, wait_ms: 1}
      hold: elected
      readings:
        - {as: leaders, measure: "count event='raft.Elected'"}
        - {as: rivals, measure: "count event='raft.Candidacy term=$first_term'"}
        - {as: ballots, measure: "count event='receive Vote term=$first_term'"}
        - {as: votes, measure: "count event='send Vote term=$first_term granted=true'"}
        - {as: retries, measure: "count event='raft.Candidacy term>$first_term'"}
        - {as: candidacies, measure: "count event='raft.Candidacy'"}
      # Rivals get fewer than four answers only if no majority is connected, and then the vote has not split.
      explains: "{candidacies} = 0 or {retries} = 0 or {rivals} > 1 and {ballots} >= 4"
      found:
        - {if: "{elected.term} > 0", say: "The cluster had a new leader after {elected - killed}"}
        - {if: "{retries} > 0", say: "The vote split, and there is still no leader"}
        - The cluster has no leader
      tell:
        - {of: killed, say: "The [leader] crashed, so no heartbeat resets the followers' timers."}
        - {of: stood, if: "{rivals} = 1", say: "The [election timeout] of {first} expired first, so it became a [candidate] and asked for votes."}
        - {if: "{rivals} > 1", say: "The [election timeout] expired on {rivals} servers almost at once, so each [candidate] voted for itself."}
        - {of: votes, if: "{votes} > 0 and {retries} = 0", say: "Each [follower] votes for at most one candidate per [term]."}
        - {of: retries, if: "{retries} > 0", say: "No candidate got three votes in term {first_term}. After a [split vote], the candidates wait and try again."}
        - {of: elected, if: "{elected.term} > 0", say: "Three votes out of five make a [majority], so {winner} is the leader for term {elected.term}."}
        - {if: "{leaders} = 0 and {retries} > 4 and {timeouts} = 3", say: "The timeouts differ by less than the network delay, so the candidates keep colliding."}
      # The attempt may have ended without a leader, so a wide range of timeouts elects one.
      restore:
        - {pace: 1, do: [set all election_ms_min=300 election_ms_max=600, link all all --delay 5ms, restart n$victim]}
        - {until: [{event: send Appended node=$victim refused=false, count: 2}], within_ms: 2500}
  results:
    - {title: Failover time, better: lower, noise: 300, say: [{if: "{elected.term} > 0", say: "{elected - killed}"}, no leader yet]}
    - {title: Elections started, better: lower, noise: 2, say: "{candidacies}"}
  experiments:
    - {goal: "Kill the leader, and watch the election.", reached: "{elected.term} > 0", show_me: failover}
    - goal: Choose a timeout that replaces the leader within a second.
      reached: "{timeouts} = 2 and {elected - killed} < 1 s"
      show_me: "timeouts='election_ms_min=300 election_ms_max=600'"
    - goal: Choose a timeout that causes a split vote.
      reached: "{timeouts} = 3 and {retries} > 0 and {rivals} > 1 and {ballots} >= 4"
      show_me: "timeouts='election_ms_min=300 election_ms_max=310' delay=60ms"
