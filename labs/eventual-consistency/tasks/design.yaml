title: Design a replicated value
promise: Choose how replicas handle concurrent updates, and how often they synchronize.

# The choice of rule decides which of the two clusters gets the updates.
groups:
  - {name: merging, protocol: eventual, count: 3, roles: [{name: replica A}, {name: replica B}, {name: replica C}], settings: [anti_entropy_ms=$($merges * $interval)]}
  - {name: coordinated, protocol: cap, count: 3, settings: [mode=sure, timeout_ms=$timeout, retry_ms=500]}

task:
  kind: tune
  goal: Choose a rule for concurrent updates, and its timing.
  design:
    situations:
      - story: The value is a thermostat’s target. A resident enters a temperature, and then changes her mind and enters another.
        answer: register
        values: [first_try=counter, start=17, first=20, second=19, delay=200, deadline=1350, budget=60]
      - story: The value is the number of visitors to a museum. Two entrances each admit a group.
        answer: counter
        values: [first_try=register, start=10, first=14, second=13, delay=300, deadline=950, budget=120]
      - story: The value is the number of seats sold on a small plane. Two agents each serve a family.
        answer: strong
        values: [first_try=counter, start=10, first=14, second=13, limit=15, delay=180, deadline=650]
      - story: The value is the number of votes in a poll. Two regions each receive some votes.
        answer: counter
        values: [first_try=register, start=30, first=32, second=37, delay=200, deadline=3850, budget=18]
      - story: The value is a product’s price. A manager changes it, and then corrects it from another office.
        answer: register
        values: [first_try=counter, start=20, first=29, second=25, delay=400, deadline=2150, budget=42]
      - story: The value is the amount spent from a gift card. The card is used in two shops.
        answer: strong
        values: [first_try=counter, start=20, first=45, second=40, limit=50, delay=430, deadline=1150]
      - story: The value is the page that a reader has reached. She reads on her phone, and then on her tablet.
        answer: register
        values: [first_try=counter, start=12, first=15, second=21, delay=100, deadline=650, budget=150]
      - story: The value is the number of requests on a customer’s bill. Two gateways each serve some more.
        answer: counter
        values: [first_try=register, start=40, first=49, second=45, delay=300, deadline=3050, budget=24]
    values:
      - budget=60
      - limit=0
      - merges=($rule != strong)
      - a=n$(4 - 3 * $merges)
      - b=n$(5 - 3 * $merges)
      - best_timeout=$(100 * ceil($delay / 50))
      - sum=$($first + $second - $start)
      - expected=$($second + ($answer = counter) * ($first - $start))
      - best_interval=$(100 * ceil(600 / $budget))
    facts:
      - The value is **$start** when a partition isolates replica B.
      - One update changes A’s value to **$first**. A later one changes B’s value from $start to **$second**.
      - A message takes **$delay ms**. In each round of anti-entropy, all **three replicas** send their state to both peers.
      - A strongly consistent update fails unless a majority replies within the timeout.
    worked_solution:
      - {if: $answer = register, say: "The second update replaces the first, so use **last write wins**. A G-counter would add both increases and reach $sum."}
      - {if: $answer = counter, say: "Both increases count, so use a **G-counter**. Last write wins would forget the first one."}
      - {if: $limit > 0, say: "Each update fits by itself, but together they reach $sum. No merge can undo an acknowledged sale, so use **strong consistency**."}
      - {if: $limit > 0, say: "A round trip takes $(2 * $delay) ms, so a **timeout of $best_timeout ms** lets A finish, and B’s client still gets its error in time."}
      - {if: $limit = 0, say: "A round costs six messages, so the budget allows an **interval of $best_interval ms**. Convergence then takes up to $best_interval + $delay ms."}
  dials:
    - {name: rule, title: Rule, start: $first_try, choices: [register, counter, strong], labels: [Last write wins, G-counter, Strong consistency]}
    - {if: $merges, name: interval, title: Anti-entropy interval, start: 4000, min: 200, max: 4000, step: 100, unit: ms}
    - {if: not $merges, name: timeout, title: Timeout, start: 4000, min: 100, max: 4000, step: 100, unit: ms}
  prepare:
    - {if: $rule = counter, do: do $a ask INCRBY value $start, wait_ms: 100}
    - {if: $rule != counter, do: do $a ask SET value $start, wait_ms: 100}
    - {do: link all all --delay $($delay)ms --jitter 0}
  workload:
    - {do: link $b all --cut, until: [{event: operator, as: split}], wait_ms: 300}
    - {if: $rule = counter, do: do $a ask INCRBY value $($first - $start), until: [{event: reply}], wait_ms: 1000}
    - {if: $rule = counter, do: do $b ask INCRBY value $($second - $start), until: [{event: order, as: asked}, {event: reply, as: told}], wait_ms: 500}
    - {if: $rule != counter, do: do $a ask SET value $first, until: [{event: reply}], wait_ms: 1000}
    - {if: $rule != counter, do: do $b ask SET value $second, until: [{event: order, as: asked}, {event: reply, as: told}], wait_ms: 500}
    # In the worst case, the partition heals just after a round has been lost.
    - if: $merges
      until:
        - {event: send Board node=n2}
        - {event: drop from=2, count: 2, then: link all all --no-cut}
        - {event: operator, as: healed}
        - {event: eventual.Heard from=2, count: 2, as: converged}
      within_ms: 20000
      readings: [{as: accepted, measure: count event='eventual.Confirmed', from: split}]
    - if: not $merges
      do: [link all all --no-cut, set n4-n6 timeout_ms=5000, do n5 ask GET value]
      until: [{event: operator, as: healed}, {event: cap.Answered node=n5, as: converged}]
      readings: [{as: accepted, measure: count event='cap.Answered saves=true', from: split}]
    - {if: $merges, until: [{event: receive Board from=2, as: idle}], within_ms: 20000}
    - {if: not $merges, until: [{event: cap.Answered node=n5, as: idle, after: healed}]}
    - wait_ms: 9990 # With a whole ten seconds, jitter would sometimes add a round.
      readings: [{as: messages, measure: count event='receive Board', from: idle}]
    - {if: $merges, do: do n1 ask GET value, until: [{event: eventual.Told, as: final}], readings: [{as: result, measure: field of=final name=now.number}]}
    - {if: not $merges, do: do n4 ask GET value, until: [{event: cap.Answered, as: final, catch: "result = value"}]}
  conditions:
    - if: $limit = 0
      text: Both updates get an OK during the partition
      check: "{accepted} = 2"
      rule: $merges
      found: Both updates were accepted.
      failed: Replica B returned an error.
      headline: The isolated replica refused its client.
      hint: Strong consistency needs a majority. Does this value have a limit that justifies refusing an update?
      taught_by: step 7
      evidence:
        - {kind: picture, title: The value at each replica, note: "Gray lines are messages that change nothing.", from: split, to: converged, show: [partition]}
    - if: $limit > 0
      text: The acknowledged sales never add up to more than $limit
      check: "{accepted} <= 1"
      rule: not $merges
      found: Replica B refused its sale.
      failed: Both sales were acknowledged, so the total is $sum.
      headline: The two sides sold more than you have.
      hint: Each replica checks only its own copy. Can any merge take back a sale that a client has been promised?
      taught_by: step 7
      evidence:
        - {kind: picture, title: The value at each replica, note: "Gray lines are messages that change nothing.", from: split, to: converged, show: [partition]}
    - if: $limit > 0
      text: At least one sale succeeds during the partition
      check: "{accepted} >= 1"
      rule: $merges or $timeout > 2 * $delay
      found: Replica A made its sale.
      failed: Both replicas returned an error.
      headline: Replica A gave up although it had a majority.
      hint: How long does it take to ask another replica and get its reply?
    - if: $limit > 0
      text: B’s client gets an answer or an error within $deadline ms
      check: "{told - asked} <= $deadline ms"
      rule: $merges or $timeout < $deadline
      found: The client waited {told - asked}.
      headline: The isolated replica kept its client waiting.
      hint: A replica without a majority waits for its whole timeout.
      evidence:
        - {kind: chart, title: The client of replica B, bars: [{label: Waited, value: "{told - asked}"}], limit: $deadline, limit_label: "Deadline: $deadline ms"}
    - if: $limit = 0
      text: The replicas end up with the right value
      check: "{accepted} = 2 and {result} = $expected"
      rule: $rule = $answer
      found: The replicas agree on {result}.
      failed: The right value is $expected.
      headline: The replicas converged on the wrong value.
      hint: Should the second update replace the first, or add to it?
      taught_by: step 3
    - if: $limit = 0
      text: The replicas converge within $deadline ms after the partition heals
      check: "{converged - healed} <= $deadline ms"
      rule: $interval + $delay <= $deadline
      borderline: not $merges
      found: Convergence took {converged - healed}.
      headline: The replicas disagreed for too long.
      hint: An undelivered update can wait a whole interval for the next round, and then it still has to travel.
      evidence:
        - {kind: chart, title: Convergence after the partition, bars: [{label: Took, value: "{converged - healed}"}], limit: $deadline, limit_label: "Deadline: $deadline ms"}
    - if: $limit = 0
      text: Anti-entropy sends at most $budget messages in 10 seconds
      check: "{messages} <= $budget"
      rule: not $merges or $interval >= $best_interval
      found: The replicas sent {messages|message|messages}.
      headline: The idle replicas sent too many messages.
      hint: Every round costs six messages, even if nothing has changed.
      evidence:
        - {kind: chart, title: Anti-entropy in 10 seconds, bars: [{label: Messages, value: "{messages}"}], limit: $budget, limit_label: "Budget: $budget"}
  lesson: >-
    Last write wins suits a value that is replaced, and a G-counter suits one that is added to.
    A value with a maximum, such as the seats sold on a plane, needs strong consistency.
  solution:
    settings: [rule=$answer, interval=$best_interval, timeout=$best_timeout]
  mistakes:
    - {if: $limit > 0, title: Allowing for only one direction, settings: [rule=strong, timeout=$(100 * ceil($delay / 100))]}
    - {if: $limit = 0, title: Always coordinating, settings: [rule=strong]}
    - {if: $answer != counter, title: Always using a G-counter, settings: [rule=counter, interval=$best_interval]}
    - {if: $answer != register, title: Always using last write wins, settings: [rule=register, interval=$best_interval]}
    - {if: $limit = 0, title: Forgetting the network delay, settings: [rule=$answer, interval=$($deadline - 50)]}
    - {if: $limit = 0, title: Synchronizing as often as possible, settings: [rule=$answer, interval=200]}
