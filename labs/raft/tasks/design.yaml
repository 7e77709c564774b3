title: Design a Raft cluster
promise: Decide how many servers to run, where to put them, and how long they wait for a leader.

groups:
  - protocol: raft
    count: $n
    roles: [{name: server A}, {name: server B}, {name: server C}, {name: server D}, {name: server E},
            {name: server F}, {name: server G}, {name: server H}, {name: server I}]
    settings: [heartbeat_ms=100, election_ms_min=$timeout_ms, election_ms_max=$longest, pre_vote=false, check_quorum=false,
               reply_once=true, request_timeout_ms=60000]

task:
  kind: tune
  goal: Place the servers, and choose the election timeout.
  design:
    situations:
      - story: A bank’s ledger must keep taking payments when a flood shuts down a whole region.
        answer: five-spread
        values: [crashes=2, write_ms=40, pause=450, deadline=1700, best_main=2, best_near=2, best_far=1]
      - story: A stock exchange logs every order before it trades. Speed matters more than surviving a regional outage.
        answer: five-local
        values: [spread=0, crashes=2, write_ms=10, pause=150, deadline=900, best_main=3, best_near=2, best_far=0]
      - story: A small company’s DNS records rarely change, but engineers must be able to edit them in a disaster.
        answer: three-spread
        values: [crashes=1, write_ms=100, pause=950, deadline=2700, best_main=1, best_near=1, best_far=1]
      - story: A Kubernetes cluster keeps its state in etcd, and every deployment waits for hundreds of writes.
        answer: three-local
        values: [spread=0, crashes=1, write_ms=10, pause=650, deadline=2100, best_main=3, best_near=0, best_far=0]
      - story: An airline upgrades two booking servers at a time, and a third could crash during the upgrade.
        answer: seven-spread
        values: [crashes=3, write_ms=40, pause=250, deadline=1300, best_main=3, best_near=2, best_far=2]
      - story: A factory’s robots take a lock before every move. Broken servers can wait weeks for repair.
        answer: seven-local
        values: [spread=0, crashes=3, write_ms=10, pause=350, deadline=1300, best_main=4, best_near=3, best_far=0]
      - story: An ambulance service must keep dispatching during a regional blackout.
        answer: five-spread
        values: [crashes=2, write_ms=50, pause=750, deadline=2300, best_main=2, best_near=2, best_far=1]
      - story: An advertising exchange records each winning bid while the web page is still loading.
        answer: five-local
        values: [spread=0, crashes=2, write_ms=15, pause=550, deadline=1900, best_main=3, best_near=2, best_far=0]
    values:
      - spread=1
      - n=$($main + $near + $far)
      - majority=$(floor($n / 2) + 1)
      - longest=$(2 * $timeout_ms)
      - last_victims=n$($n - $crashes + 2)-n$n
      # The outage hits the largest region. Servers are numbered from the main region outward.
      - largest=$(max($main, $near, $far))
      - first_lost=$(1 + ($main < $largest) * ($main + ($near < $largest) * $near))
      - survivor=n$(1 + ($first_lost = 1) * ($n - 1))
      - best=main=$best_main, near=$best_near, far=$best_far
      - best_ms=$($pause + 250)
    facts:
      - The leader, A, is in the main region.
      - Its round trips take **2 ms** locally, **20 ms** to the near region and **70 ms** to the far one.
      - Heartbeats are **100 ms** apart. Timeouts are random between **T and 2T**, so plan for the worst case.
    invalid:
      - {if: $n > 9, say: "You placed $n servers, but the test can run at most 9."}
      - {if: $n <= $crashes, say: "Place at least $($crashes + 1) servers, or none would be left after the crashes."}
    worked_solution:
      - A majority must remain with $crashes down, so you need 2 × $crashes + 1 = **$(2 * $crashes + 1) servers**. One more would tolerate no extra crash.
      - if: $spread
        say: Any two regions must hold a majority, so place them **$best_main, $best_near and $best_far**. A write then waits for the near region, but not for the far one.
      - if: not $spread
        say: A write cannot wait for another region, so the main region needs a majority of **at least $($crashes + 1)**. The cluster stops if that region fails.
      - T must exceed $pause + 100 ms, and 2T must fit in $deadline ms, so **T = $best_ms ms** works.
  dials:
    - {name: main, title: Servers in the main region, start: 1, min: 1, max: 5}
    - {name: near, title: In the near region, start: 1, min: 0, max: 3}
    - {name: far, title: In the far region, start: 2, min: 0, max: 3}
    - {name: timeout_ms, title: Election timeout T, start: 200, min: 200, max: 2000, step: 100, unit: ms}
  prepare:
    - until: [{event: raft.Recovered, count: $n, after: run}]
    - {do: do n1 campaign, until: [{event: raft.Committed, count: $n}]}
    # A link gets the delay of the end that is farther from the main region.
    - {do: link all all --delay 1ms --jitter 0}
    - {if: $near >= 1, do: link n$($main + 1) all --delay 10ms}
    - {if: $near >= 2, do: link n$($main + 2) all --delay 10ms}
    - {if: $near >= 3, do: link n$($main + 3) all --delay 10ms}
    - {if: $far >= 1, do: link n$n all --delay 35ms}
    - {if: $far >= 2, do: link n$($n - 1) all --delay 35ms}
    - {if: $far >= 3, do: link n$($n - 2) all --delay 35ms}
    - wait_ms: 10
  workload:
    - until: [{event: send AppendEntries node=1}]
    - do: do n1 ask SET x 1
      until:
        - {event: history.Invoke, as: sent}
        - {event: history.Complete, as: written}
        - {event: receive Appended match>=2, count: $($n - 1), after: sent}
      readings:
        - {as: latency, measure: between a=sent b=written}
        - {as: replies, measure: count event='send Appended match>=2'}
    # Before the crash, every follower draws the longest timeout.
    - {do: set all election_ms_min=$longest, wait_ms: 200}
    - until: [{event: send AppendEntries node=1}]
    - wait_ms: 140
    - {if: $crashes > 1, do: kill $last_victims}
    - do: kill n1
      until: [{event: exit node=1, as: crash}, {event: raft.Candidacy, as: noticed}]
      readings: [{as: detection, measure: between a=crash b=noticed}]
    - do: [set all election_ms_min=$timeout_ms, do n2 ask SET x 2]
    # An election can take several rounds, so the test waits for it whenever a majority is running.
    - {if: $n - $crashes >= $majority, until: [{event: history.Complete}], within_ms: 50000}
    - {if: $n - $crashes < $majority, until: [{event: raft.Candidacy, count: $n}]}
    - wait_ms: 90
    # This command changes nothing. Its event marks the moment for the picture.
    - {do: set n2 heartbeat_ms=100, until: [{event: operator, as: settled}], wait_ms: 5}
    - {if: $crashes > 1, do: restart $last_victims}
    - do: restart n1
      until: [{event: history.Complete, after: crash}]
      within_ms: 50000
      readings: [{as: crash_writes, measure: count event='history.Complete', from: crash, to: settled}]
    - wait_ms: 1500
    # Before the pause, one follower draws the shortest timeout. The pause begins just before a heartbeat is due.
    - until: [{event: receive Appended refused=false, count: $(3 * $n), unless: raft.Candidacy, catch: ["leader = node", "follower = from"]}]
    - do: [set all election_ms_min=$longest, set n$follower election_ms_min=$timeout_ms election_ms_max=$timeout_ms]
      wait_ms: 200
    - until: [{event: send AppendEntries node=$leader, as: steady}]
    - wait_ms: 50
    - until: [{event: send AppendEntries node=$leader, as: last_heartbeat}]
    - wait_ms: 92
    - {do: pause n$leader, wait_ms: $pause}
    - do: resume n$leader
      until: [{event: operator command.resume, as: resumed}]
      readings: [{as: elections, measure: count event='raft.Candidacy', from: steady}]
    # Server A leads again before the outage.
    - {if: $spread, do: set all election_ms_min=$timeout_ms election_ms_max=$longest, wait_ms: 1000}
    - {if: $spread, do: do n1 campaign, until: [{event: send AppendEntries node=1}], wait_ms: 400}
    - if: $spread
      do: kill n$first_lost-n$($first_lost + $largest - 1)
      until: [{event: exit, count: $largest, as: outage}]
    - {if: $spread and $largest < $n, do: do $survivor ask SET x 3}
    - {if: $spread and $n - $largest >= $majority, until: [{event: history.Complete}], within_ms: 50000}
    - {if: $spread and $n - $largest < $majority, wait_ms: $longest}
    - {if: $spread and $n - $largest < $majority and $largest = $main and $main < $n, until: [{event: raft.Candidacy}]}
    - if: $spread
      wait_ms: 90
      readings: [{as: outage_writes, measure: count event='history.Complete outcome=OK', from: outage}]
  conditions:
    # Two pictures fit, so the write is drawn only if no region fails.
    - if: not $spread
      text: A write normally commits within $write_ms ms
      check: "{latency} <= $write_ms"
      rule: $main >= $majority or ($main + $near >= $majority and $write_ms > 20) or $write_ms > 70
      found: Reaching a majority took {latency as count} ms.
      headline: The write had to wait for a distant region.
      hint: The leader waits only for the nearest majority, including itself. Which regions can reply within $write_ms ms?
      taught_by: step 1
      evidence:
        - {kind: picture, title: A normal write, from: sent, to: written, show: [regions]}
        - {kind: chart, title: Write latency, bars: [{label: Commit, value: "{latency as count} ms"}], limit: $write_ms, limit_label: "Limit: $write_ms ms"}
    - text: Writes continue with any $crashes of the servers down
      check: "{crash_writes} = 1"
      rule: $n > 2 * $crashes
      found: The survivors elected a leader and committed.
      failed: A leader needs $majority votes, but could get only $($n - $crashes).
      headline: The surviving servers were not a majority.
      hint: A majority is more than half of all servers, including those that are down. Exactly half is not enough.
      taught_by: step 2
      evidence: [{kind: picture, title: Losing $crashes of the servers, from: crash, to: settled, show: [regions]}]
    - if: $spread
      text: Writes continue if any one region fails instead
      check: "{outage_writes} = 1"
      rule: $n > 2 * $largest
      found: The other regions still had a majority.
      failed: One region held $largest of the $n servers.
      headline: Losing one region left the cluster without a majority.
      hint: Take away your largest region, and count the servers that remain. Can two regions ever be enough?
      taught_by: step 5
      evidence: [{kind: picture, title: Losing the largest region, from: outage, show: [regions]}]
    - if: $spread
      text: A write normally commits within $write_ms ms
      check: "{latency} <= $write_ms"
      rule: $main >= $majority or ($main + $near >= $majority and $write_ms > 20) or $write_ms > 70
      found: Reaching a majority took {latency as count} ms.
      headline: The write had to wait for a distant region.
      hint: The leader waits only for the nearest majority, including itself. Which regions can reply within $write_ms ms?
      taught_by: step 1
      evidence:
        - {kind: chart, title: Write latency, bars: [{label: Commit, value: "{latency as count} ms"}], limit: $write_ms, limit_label: "Limit: $write_ms ms"}
    - text: A leader’s $pause ms pause causes no election
      check: "{elections} = 0"
      rule: $timeout_ms > $pause + 100
      found: No follower timed out.
      failed: A follower timed out and started a new term.
      headline: A short pause caused a needless election.
      hint: A follower’s timer starts at the last heartbeat, which can be 100 ms before the pause begins.
      taught_by: step 3
      evidence:
        - kind: strip
          title: The leader pauses
          from: steady
          to: resumed
          marks:
            - {event: send AppendEntries node=$leader, label: heartbeat}
            - {event: raft.Candidacy, label: candidate, style: waiting}
          spans: [{from: last_heartbeat, to: resumed, label: "heartbeat gap + pause = {resumed - last_heartbeat}"}]
          limit: $timeout_ms
          limit_label: T = $timeout_ms ms
    - text: Followers notice a crashed leader within $deadline ms
      check: "{detection} <= $deadline"
      rule: $longest <= $deadline
      found: The election started after {detection as count} ms.
      headline: The followers waited too long for a crashed leader.
      hint: Timeouts are random to avoid split votes, so the followers may wait for as long as 2T.
      taught_by: step 4
      evidence:
        - {kind: chart, title: Crash detection, bars: [{label: Waited, value: "{detection as count} ms"}], limit: $deadline, limit_label: "Limit: $deadline ms"}
    - text: The cluster has no more servers than it needs
      check: "{replies} <= $(2 * $crashes)"
      rule: $n <= 2 * $crashes + 1
      found: The cluster is not too large.
      failed: A smaller cluster can meet the same requirements.
      headline: Every write is copied to more servers than necessary.
      hint: Adding a server to an odd-sized cluster also enlarges the majority, so it tolerates no extra crash.
      taught_by: step 2
      evidence: [{kind: chart, title: Cost of a write, bars: [{label: Copied to, value: "{replies|follower|followers}"}]}]
  lesson: >-
    Every commit and every election needs a majority.
    The placement of the servers therefore decides both how long a write takes and which failures the cluster survives.
  solution:
    settings: [$best, timeout_ms=$best_ms]
  mistakes:
    - {title: Adding a server for safety, settings: [main=$best_main, near=$best_near, far=$($best_far + 1), timeout_ms=$best_ms]}
    - {title: Copying the pause, settings: [$best, timeout_ms=$($pause + 50)]}
    - {title: Copying the deadline, settings: [$best, "timeout_ms=$(min(2000, $deadline))"]}
    - {title: Adding one spare server for each crash, settings: [main=$($crashes + 1), near=0, far=0, timeout_ms=$best_ms]}
    - {title: Splitting the servers evenly between two regions, settings: [main=$crashes, near=$crashes, far=0, timeout_ms=$best_ms]}
    - {if: $spread, title: Using only two regions, settings: [main=$($crashes + 1), near=$crashes, far=0, timeout_ms=$best_ms]}
    - {if: not $spread, title: Spreading out for safety, settings: [main=$crashes, near=$crashes, far=1, timeout_ms=$best_ms]}
