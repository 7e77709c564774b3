title: Design for a partition
promise: Choose between AP and CP, and place the replicas so that the right clients keep working.

# East has the first replicas, West the next ones, and Central the rest.
groups:
  - name: replicas
    protocol: cap
    count: $total
    roles: [{name: replica 1}, {name: replica 2}, {name: replica 3}, {name: replica 4}, {name: replica 5}, {name: replica 6}, {name: replica 7}, {name: replica 8}, {name: replica 9}]
    settings: [mode=$mode, timeout_ms=300, retry_ms=60000]

task:
  kind: tune
  goal: Choose a mode, and the number of replicas at each site.
  design:
    situations:
      - story: A hotel chain books rooms from two offices. It must never show a booked room as free, and a fault at one office must not stop the other.
        answer: tiebreaker
        values: [crashed=0, budget=3, best_east=1, best_west=1, best_central=1]
      - story: Two warehouses share a notice board. An old notice does less harm than an error page.
        answer: available
        values: [crashed=1, budget=3, best_east=2, best_west=1, best_central=0, best_mode=always, first_mode=sure]
      - story: A bank’s head office is in East. It must keep working even if it loses all of its links.
        answer: east
        values: [crashed=0, budget=3, best_east=2, best_west=1, best_central=0]
      - story: A lock service must never name two holders, and one failed site must not stop the other.
        answer: tiebreaker
        values: [crashed=1, budget=5, best_east=2, best_west=1, best_central=2]
      - story: A factory in West cannot stop for a network fault, and nobody may see an outdated recipe.
        answer: west
        values: [crashed=0, budget=4, best_east=1, best_west=2, best_central=0]
      - story: Two reporters update a football score. They would rather see an old score than none.
        answer: available
        values: [crashed=0, budget=3, best_east=1, best_west=1, best_central=0, best_mode=always, first_mode=sure]
      - story: A hospital in East must always reach its prescriptions, and its remote clinic must never see an old dose.
        answer: east
        values: [crashed=1, budget=5, best_east=4, best_west=1, best_central=0]
      - story: A port in West clears containers around the clock. Its agents in East may wait, but must not be misled.
        answer: west
        values: [crashed=1, budget=5, best_east=2, best_west=3, best_central=0]
    values:
      - best_mode=sure
      - first_mode=always
      - cp=($mode = sure)
      - total=$($east + $west + $central)
      - bob=n$($east + 1)
    facts:
      - Alice can use only the replicas in **East**, and Bob only those in **West**. **Central** has no clients.
      - A partition can cut off either East or West from the other two sites.
      - {if: $crashed, say: "**One replica in East is down** for repairs."}
    worked_solution:
      - {if: $answer = available, say: "Only one side of a partition can have a majority, so no placement lets CP answer on both. Use **AP**, and accept stale reads."}
      - {if: $answer != available, say: "AP would serve stale data across the partition, so use **CP**. The price is that one client gets an error."}
      - {if: $answer = tiebreaker, say: "Neither client’s site may hold half of the replicas. Central breaks the tie for whichever site it can reach."}
      - {if: $answer = east or $answer = west, say: "A site that must work alone needs a majority of running replicas by itself."}
      - Put **$best_west in West, $best_central in Central and $best_east in East**.
  dials:
    - {name: mode, title: Mode, start: $first_mode, choices: [always, sure], labels: [AP, CP]}
    - {name: west, title: Replicas in West, start: 2, min: 1, max: 3}
    - {name: central, title: Replicas in Central, start: 0, min: 0, max: 2}
    - {name: east, title: Replicas in East, start: 2, min: $(1 + $crashed), max: 4}
  prepare:
    - {do: do n1 ask SET x v1, wait_ms: 200, readings: [{as: replicas, measure: count event='cap.Kept'}]}
    - {if: $crashed, do: kill n$east}
    - {if: $central = 0, do: cut $bob-n$total/n1-n$east}
    - {if: $central > 0, do: "cut $bob-n$($east + $west)/n1-n$east,n$($east + $west + 1)-n$total"}
    - {do: link all all --delay 30ms, wait_ms: 10}
  workload:
    - wait_ms: 10
    - do: do n1 ask SET x v2
      until: [{event: reply}]
      wait_ms: 400
      readings: [{as: wrote1, measure: count event='cap.Answered'}]
    - do: do $bob ask GET x
      until: [{event: reply}]
      wait_ms: 400
      readings: [{as: read1, measure: count event='cap.Answered'}, {as: old1, measure: count event='cap.Answered value!=v2'}]
    - {do: [link all all --no-cut, cut n1-n$east/$bob-n$total], wait_ms: 10}
    - do: do $bob ask SET x v3
      until: [{event: reply}]
      wait_ms: 400
      readings: [{as: wrote2, measure: count event='cap.Answered'}]
    - do: do n1 ask GET x
      until: [{event: reply}]
      wait_ms: 400
      readings: [{as: read2, measure: count event='cap.Answered'}, {as: old2, measure: count event='cap.Answered value!=v3'}]
  conditions:
    - if: $answer != available
      text: No read misses an acknowledged write
      check: "{wrote1} = 0 and {wrote2} = 0 or {wrote1} = 0 and {old2} = 0 or {old1} = 0 and {wrote2} = 0 or {old1} = 0 and {old2} = 0"
      rule: $cp
      found: No read was stale.
      failed: The isolated site returned an old value.
      headline: The isolated site answered without knowing of the latest write.
      hint: A replica that is cut off must either risk a stale answer or refuse.
      taught_by: step 2
    - if: $answer != west
      text: Alice can write while West is cut off
      check: "{wrote1} = 1"
      rule: not $cp or 2 * ($east - $crashed + $central) > $total
      found: Alice got an answer.
      failed: Alice got an error.
      headline: Alice’s replica could not reach a majority, so it refused.
      hint: A CP replica needs more than half of all replicas, including any that are down. Which sites are on its side?
      taught_by: puzzle refuse
    - if: $answer = west or $answer = available
      text: Bob can read while West is cut off
      check: "{read1} = 1"
      rule: not $cp or 2 * ($west) > $total
      found: Bob got an answer.
      failed: Bob got an error.
      headline: Bob’s replica could not reach a majority, so it refused.
      hint: An isolated CP site works only if it has a majority by itself. Can two sites both have one?
      taught_by: puzzle refuse
    - if: $answer != east
      text: Bob can write while East is cut off
      check: "{wrote2} = 1"
      rule: not $cp or 2 * ($west + $central) > $total
      found: Bob got an answer.
      failed: Bob got an error.
      headline: Bob’s replica could not reach a majority, so it refused.
      hint: A CP replica needs more than half of all replicas, including any that are down. Which sites are on its side?
      taught_by: puzzle refuse
    - if: $answer = east or $answer = available
      text: Alice can read while East is cut off
      check: "{read2} = 1"
      rule: not $cp or 2 * ($east - $crashed) > $total
      found: Alice got an answer.
      failed: Alice got an error.
      headline: Alice’s replica could not reach a majority, so it refused.
      hint: An isolated CP site works only if it has a majority by itself. Can two sites both have one?
      taught_by: puzzle refuse
    - text: You pay for at most $budget replicas
      check: "{replicas} <= $budget"
      rule: $total <= $budget
      found: You have {replicas}.
      headline: The design has more replicas than you can pay for.
      hint: Which replicas could you remove without changing who gets an answer?
      evidence: [{kind: picture, title: The two partitions, note: Each circle is a replica. The read follows the write., show: [sites]}]
  lesson: >-
    During a partition, AP gives one side stale data, and CP gives one side errors.
    Only one side can have a majority, and the placement of the replicas decides which one.
  solution:
    settings: [mode=$best_mode, east=$best_east, west=$best_west, central=$best_central]
  mistakes:
    - {title: Choosing the other mode, settings: [mode=$first_mode, east=$best_east, west=$best_west, central=$best_central]}
    - {title: Splitting the replicas evenly between the clients, settings: [mode=sure, east=2, west=2, central=0]}
    - {title: Adding as many replicas as possible, settings: [mode=$best_mode, east=4, west=3, central=2]}
    - {title: Copying the budget into one site, settings: [mode=sure, east=$(min(4, $budget)), west=1, central=1]}
    - {if: $crashed, title: Forgetting the replica that is down, settings: [mode=sure, east=2, west=2, central=1]}
