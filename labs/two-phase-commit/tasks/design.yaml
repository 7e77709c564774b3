title: Design a commit protocol
promise: Decide whether a payment system gives up speed, availability or atomicity when its coordinator can crash.
seed: 1 # With this seed, the coordinator is also the first Raft leader.

groups:
  - name: bank
    protocol: twopc
    count: 3
    roles: [{name: the coordinator, label: Co}, {name: Amy's DB, label: A}, {name: Joe's DB, label: J}]
    settings: ["accounts=Amy:100 Joe:100", decision_log=$decision_log, vote_timeout_ms=$timeout_ms, inquiry_ms=$inquiry_ms, idle_ms=0]
    peers: [bank, clients]
  - name: clients
    protocol: teller
    count: 1
    roles: [{name: the client, label: App}]
    settings: [every_ms=0, think_ms=0, timeout_ms=60000]
    peers: [bank, clients]

task:
  kind: tune
  goal: Choose where the decision is stored, what a database in doubt does, and the timeout.
  design:
    situations:
      - story: A bank’s books must always balance, and customers cannot pay while their accounts are locked.
        answer: replicate
        values: [trip=20, decide_ms=60, stall=900, restart=6000, lock_ms=2000, best_log=raft]
      - story: A brokerage settles trades between two cities. Every trade must be exact and fast.
        answer: wait
        values: [trip=40, decide_ms=60, stall=1700, restart=2500, lock_ms=2800]
      - story: Players trade coins in a game. Support can undo a canceled trade, but a completed one must never go missing.
        answer: commit
        values: [trip=30, decide_ms=50, stall=1300, restart=5000, lock_ms=2400, best_guess=commit, after_abort=unlock]
      - story: A wallet pays out cash, which cannot be taken back. A nightly audit repairs any payment that went missing.
        answer: abort
        values: [trip=20, decide_ms=35, stall=2100, restart=6000, lock_ms=3200, best_guess=abort, after_commit=unlock]
      - story: A marketplace moves money between databases in one city. Checkout stops while an account is locked.
        answer: replicate
        values: [trip=10, decide_ms=40, stall=1700, restart=4000, lock_ms=2800, best_log=raft]
      - story: A payroll run makes thousands of exact payments overnight, one after another.
        answer: wait
        values: [trip=30, decide_ms=50, stall=900, restart=1700, lock_ms=2000]
      - story: A subway’s gates cannot wait. The operator refunds a fare that was charged by mistake, but must never drop one.
        answer: commit
        values: [trip=20, decide_ms=35, stall=2100, restart=8000, lock_ms=3200, best_guess=commit, after_abort=unlock]
      - story: A store’s gift cards can be spent at once, so a declined top-up must never count. A missing one can be sent again.
        answer: abort
        values: [trip=40, decide_ms=70, stall=1300, restart=7000, lock_ms=2400, best_guess=abort, after_commit=unlock]
    values:
      - after_commit=commit
      - after_abort=abort
      - best_log=own-log
      - best_guess=none
      - best=decision_log=$best_log, guess=$best_guess
      - best_ms=$($stall + 300)
      - guesses=$($decision_log != raft and $guess != none and $timeout_ms < $restart)
      - blocks=$($decision_log != raft and not $guesses)
      - in_time=$(($blocks and $restart < $lock_ms) or (not $blocks and min($timeout_ms, $restart) < $lock_ms))
      # Asking Raft proposes an abort, so it must wait until the coordinator's own timeout has expired.
      - inquiry_ms=$(50 + ($decision_log = raft) * $timeout_ms)
      - loses_money=$($guesses and $guess = abort and $after_commit = commit)
      - creates_money=$($guesses and $guess = commit and $after_abort = abort)
      - rest_ms=$($restart - $guesses * $timeout_ms)
    facts:
      - Voting takes one round trip of **$trip ms**. A crashed coordinator restarts after **$restart ms**.
      - Raft takes another round trip to copy the decision to the databases, which can then finish without the coordinator.
      - After the timeout, the coordinator gives up on a vote, and a database in doubt can guess or consult Raft.
    given:
      - {kind: picture, title: Crash after COMMIT, note: before the test, to: locked, show: [total]}
      - {kind: picture, title: Crash after a no vote, note: before the test, to: locked, show: [total]}
    worked_solution:
      - if: $answer = wait
        say: Raft would need $(2 * $trip) ms, so use **the coordinator’s disk**. The restart fits within the lock limit, so a database can **keep asking**.
      - if: $answer != wait
        say: Waiting for the coordinator would hold the locks for $restart ms, which is too long.
      - if: $answer = replicate
        say: Either guess can break atomicity. Two round trips take only $(2 * $trip) ms, so store the decision in **Raft**.
      - if: $best_guess != none
        say: >-
          Raft would need $(2 * $trip) ms, so use **the coordinator’s disk** and guess. A database in doubt should **$answer**, because this system can repair only that mistake.
          Such a heuristic decision gives up atomicity, so it is a last resort.
      - The timeout must outlast the slow vote, and leave time to unlock within $lock_ms ms. A **timeout of $best_ms ms** does both.
  dials:
    - {name: decision_log, title: The decision is stored, start: own-log, choices: [own-log, raft], labels: [On one disk, In Raft]}
    - {if: $decision_log != raft, name: guess, title: A database in doubt, start: none, choices: [none, commit, abort], labels: [Keeps asking, Commits, Aborts]}
    - {name: timeout_ms, title: Timeout, start: 800, min: 800, max: 6400, step: 400, unit: ms}
  prepare:
    - until: [{event: twopc.Recovered, count: 3, after: run}]
    - {if: $decision_log = raft, until: [{event: raft.Elected node=1, after: run}]}
    - {do: [link all all --delay $($trip / 2)ms --jitter 0, disk n1 --slow 2ms], wait_ms: 200}
    # The first Raft request takes longer, because it opens a session.
    - do: do n4 pay Amy Joe=20
      until: [{event: receive Prepare, count: 2, as: locked}, {event: twopc.Ended}]
      wait_ms: 500
  workload:
    - do: do n4 pay Amy Joe=20
      until: [{event: twopc.Collecting, as: voting}, {event: twopc.Decided, as: decided}, {event: twopc.Ended}]
    # Joe's database stalls before it votes.
    - {do: do n4 pay Joe Amy=20, until: [{event: twopc.Collecting, as: slow_voting}]}
    - {do: pause n3, wait_ms: $stall}
    - do: resume n3
      until: [{event: receive Vote from=3, as: slow_vote}]
      wait_ms: 300
      readings: [{as: slow_commits, measure: count event='twopc.Decided node=1 outcome=COMMITTED'}]
    # Joe's database hangs until the others have given up.
    - do: do n4 pay Amy Joe=20
      until: [{event: twopc.Collecting, as: hung, then: pause n3}, {event: twopc.Finished node=2, as: released}]
      readings: [{as: hang_lock, measure: between a=hung b=released}]
    - {do: resume n3, wait_ms: 1000}
    - {do: do n1 ask MSET Amy 100 Joe 100, until: [{event: twopc.Ended outcome=COMMITTED}]}
    # The coordinator crashes when its COMMIT has reached only Amy's database.
    - do: do n4 pay Amy Joe=20
      until:
        - {event: twopc.Collecting, as: commit_began, catch: "txn_commit = transaction"}
        - {event: twopc.Voted node=3, then: link n1 n3 --cut --one-way}
        - {event: twopc.Finished node=2}
    - do: kill n1
    - {if: $guesses, wait_ms: $timeout_ms}
    - {if: $guesses, do: do n3 decide $txn_commit $guess}
    - wait_ms: $rest_ms
    - {do: break n1 --clear, until: [{event: operator, as: commit_outage}], wait_ms: 5} # Marks the moment for the picture.
    - do: [link n1 n3 --no-cut, restart n1]
      until: [{event: twopc.Finished node=3, after: commit_began, as: commit_done}]
      wait_ms: 1000
      readings:
        - {as: commits, measure: count event='twopc.Finished outcome=COMMITTED', from: commit_began}
        - {as: commit_lock, measure: between a=commit_began b=commit_done}
    - {do: do n1 ask MSET Amy 100 Joe 100, until: [{event: twopc.Began}, {event: twopc.Collecting}, {event: twopc.Ended outcome=COMMITTED}]}
    # Amy's database votes no, and the coordinator crashes before it can tell Joe's.
    - do: [do n2 veto, break n1 --at twopc.Decided --then kill, do n4 pay Amy Joe=20]
      until: [{event: twopc.Collecting, as: abort_began, catch: "txn_abort = transaction"}, {event: exit node=1}]
    - {if: $guesses, wait_ms: $timeout_ms}
    - {if: $guesses, do: do n3 decide $txn_abort $guess}
    - wait_ms: $rest_ms
    - {do: break n1 --clear, until: [{event: operator, as: abort_outage}], wait_ms: 5}
    - do: restart n1
      until: [{event: twopc.Finished node=3, after: abort_began, as: abort_done}]
      readings:
        - {as: wrong_commits, measure: count event='twopc.Finished outcome=COMMITTED', from: abort_began}
        - {as: abort_lock, measure: between a=abort_began b=abort_done}
  # A wrong guess and a long wait break the same requirement, so it has one version for each failure.
  conditions:
    - if: $loses_money
      text: If the coordinator crashes after COMMIT, both databases $after_commit within $lock_ms ms
      check: "{commits} >= $(2 * ($after_commit = commit)) and {commit_lock} <= $lock_ms"
      rule: 0
      found: "They finished after {commit_lock as count} ms, and {commits} of 2 committed."
      headline: Amy’s database committed, but Joe’s aborted, so the payment was lost.
      hint: Joe’s database knows only its own vote, so both crashes look the same to it. No guess is right for both.
      taught_by: puzzle guess
      evidence:
        - {kind: picture, title: Crash after COMMIT, from: commit_began, to: commit_outage, show: [total]}
        - kind: chart
          title: After COMMIT
          bars: [{label: Locked, value: "{commit_lock as count} ms"}]
          limit: $lock_ms
          limit_label: "Limit: $lock_ms ms"
    - if: not $loses_money
      text: If the coordinator crashes after COMMIT, both databases $after_commit within $lock_ms ms
      check: "{commits} >= $(2 * ($after_commit = commit)) and {commit_lock} <= $lock_ms"
      rule: $in_time
      borderline: $decision_log = raft and $timeout_ms > $restart
      found: "They finished after {commit_lock as count} ms, and {commits} of 2 committed."
      headline: After the crash, Joe’s account stayed locked for too long.
      hint: A database in doubt keeps its locks until it guesses, or until a running node tells it the decision. Which node could that be?
      taught_by: puzzle blocked
      evidence:
        - {kind: picture, title: Crash after COMMIT, from: commit_began, to: commit_outage, show: [total]}
        - kind: chart
          title: After COMMIT
          bars: [{label: Locked, value: "{commit_lock as count} ms"}]
          limit: $lock_ms
          limit_label: "Limit: $lock_ms ms"
    - if: $creates_money
      text: If it crashes after a no vote, both databases $after_abort within $lock_ms ms
      check: "{wrong_commits} <= $($after_abort != abort) and {abort_lock} <= $lock_ms"
      rule: 0
      found: "They finished after {abort_lock as count} ms, and {wrong_commits} of 2 committed."
      headline: Amy’s database aborted, but Joe’s committed, so Joe got money that nobody paid.
      hint: Joe’s database knows only its own vote, so both crashes look the same to it. No guess is right for both.
      taught_by: puzzle guess
      evidence:
        - {kind: picture, title: Crash after a no vote, from: abort_began, to: abort_outage, show: [total]}
        - kind: chart
          title: After a no vote
          bars: [{label: Locked, value: "{abort_lock as count} ms"}]
          limit: $lock_ms
          limit_label: "Limit: $lock_ms ms"
    - if: not $creates_money
      text: If it crashes after a no vote, both databases $after_abort within $lock_ms ms
      check: "{wrong_commits} <= $($after_abort != abort) and {abort_lock} <= $lock_ms"
      rule: $in_time
      borderline: $decision_log = raft and $timeout_ms > $restart
      found: "They finished after {abort_lock as count} ms, and {wrong_commits} of 2 committed."
      headline: After the no vote, Joe’s account stayed locked for too long.
      hint: A database in doubt keeps its locks until it guesses, or until a running node tells it the decision. Which node could that be?
      taught_by: puzzle blocked
      evidence:
        - {kind: picture, title: Crash after a no vote, from: abort_began, to: abort_outage, show: [total]}
        - kind: chart
          title: After a no vote
          bars: [{label: Locked, value: "{abort_lock as count} ms"}]
          limit: $lock_ms
          limit_label: "Limit: $lock_ms ms"
    - text: If a vote never comes, the other database unlocks within $lock_ms ms
      check: "{hang_lock} <= $lock_ms"
      rule: $timeout_ms < $lock_ms
      found: Amy’s database waited {hang_lock as count} ms.
      headline: The coordinator waited too long for a missing vote.
      hint: The lock is held for the whole timeout, and then until the ABORT arrives.
      taught_by: puzzle abort
      evidence:
        - kind: chart
          title: A missing vote
          bars: [{label: Locked, value: "{hang_lock as count} ms"}]
          limit: $lock_ms
          limit_label: "Limit: $lock_ms ms"
    - text: A payment is normally decided within $decide_ms ms
      check: "{decided - voting} <= $decide_ms ms"
      rule: $decision_log != raft or 2 * $trip < $decide_ms
      found: The decision took {decided - voting}.
      headline: Replicating the decision made every payment too slow.
      hint: Count the round trips that fit in $decide_ms ms. If Raft does not fit, can this system afford to wait or to guess?
      taught_by: chapter replicated-decision
      evidence:
        - kind: strip
          title: A normal payment
          from: voting
          to: decided
          marks: [{event: receive twopc.Vote, label: vote, style: waiting}, {event: twopc.Decided, label: decision}]
          spans: [{from: voting, to: decided, label: "{decided - voting}"}]
          limit: $decide_ms
          limit_label: "Limit: $decide_ms ms"
    - text: A payment commits even if a vote is $stall ms late
      check: "{slow_commits} = 1"
      rule: $timeout_ms > $stall
      found: The coordinator waited for the slow vote.
      failed: The coordinator aborted before the vote arrived.
      headline: A slow vote aborted a valid payment.
      hint: The coordinator cannot tell a slow database from a failed one, so its timeout must outlast the slowest vote.
      taught_by: puzzle abort
      evidence:
        - kind: strip
          title: A slow vote
          from: slow_voting
          to: slow_vote
          marks:
            - {event: receive twopc.Vote, label: vote, style: waiting}
            - {event: twopc.Decided node=1 outcome=ABORTED, label: abort, style: bad}
          spans: [{from: slow_voting, to: slow_vote, label: "{slow_vote - slow_voting}"}]
          limit: $timeout_ms
          limit_label: "Your timeout: $timeout_ms ms"
  lesson: >-
    A timeout can safely end the wait for a vote, but not the wait for a decision.
    Every way of handling a coordinator’s crash costs availability, speed or atomicity.
  solution:
    settings: [$best, timeout_ms=$best_ms]
  mistakes:
    - {title: Copying the lock limit, settings: [$best, timeout_ms=$lock_ms]}
    - {title: Timing out before the slow vote, settings: [$best, timeout_ms=$($stall - 100)]}
    - {if: $answer != replicate, title: Always replicating for safety, settings: [decision_log=raft, timeout_ms=$best_ms]}
    - {if: $answer != wait, title: Expecting a timeout to end the blocking, settings: [timeout_ms=$best_ms]}
    - {if: $answer != abort, title: Assuming that aborting is always safe, settings: [guess=abort, timeout_ms=$best_ms]}
    - {if: $answer != commit, title: Committing after a yes vote, settings: [guess=commit, timeout_ms=$best_ms]}
