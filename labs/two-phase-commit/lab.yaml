name: two-phase-commit
revision: 3
title: Two-Phase Commit
group: distributed-systems
promise: How several databases commit a transaction together, and why one crash can leave them all waiting.
question: How can several databases commit all of a payment or none of it?
seconds: 96
strip: hide
chapters: [voting-no, recovery, replicated-decision, commit-anyway]

# The first scene uses three standalone databases, so the money that it loses is not missing from the later scenes.
# Retries and inquiries are so rare that they appear only when a scene asks for them. The hash of an account's name
# decides which database holds it.
groups:
  - name: bank
    protocol: twopc
    count: 4
    roles:
      - {name: the coordinator, label: Co}
      - {name: "Amy's database", label: A}
      - {name: "Bob's database", label: B}
      - {name: "Cleo's database", label: C}
    settings: ["accounts=Amy:100 Bob:100 Cleo:100", vote_timeout_ms=600000, repeat_ms=600000, question_ms=600000, idle_ms=0]
    peers: [bank, clients]
  - name: clients
    protocol: teller
    count: 1
    roles: [{name: the client, label: Cl}]
    settings: [every_ms=0, think_ms=0, patience_ms=600000]
    peers: [bank, clients]
  - name: apart
    protocol: twopc
    count: 3
    roles:
      - {name: "Amy's standalone database", label: A0}
      - {name: "Bob's standalone database", label: B0}
      - {name: "Cleo's standalone database", label: C0}
    settings: ["accounts=Amy:100 Bob:100 Cleo:100", standalone=true]
    peers: [apart, app]
  # The banking app of the first scene has one connection to each database.
  - name: app
    protocol: teller
    count: 3
    settings: [every_ms=0, think_ms=0, patience_ms=600000]
    peers: [apart, app]

terms:
  - {name: atomicity, say: "The guarantee that either all of a transaction's changes take effect or none of them do.", words: [atomic]}
  - {name: coordinator, say: "The node that collects the votes, decides the outcome and announces it."}
  - {name: participant, say: "A database that holds some of the data that the transaction changes.", words: [participants]}
  - {name: prepare phase, say: "The first phase, in which each participant makes its changes durable and votes on whether it can commit."}
  - {name: commit phase, say: "The second phase, in which the coordinator announces its decision and each participant carries it out."}
  - {name: in doubt, say: "The state of a participant that has voted yes but does not know the outcome yet. It is also called prepared."}
  - {name: abort, say: "To end a transaction by discarding all of its changes.", words: [aborts]}
  - {name: commit point, say: "The moment at which the coordinator's COMMIT record reaches the disk. From then on, the transaction must commit everywhere."}
  - {name: blocking, say: "A protocol is blocking if the failure of one node can force healthy nodes to wait until it recovers."}
  - {name: saga, say: "A sequence of transactions that commit separately. If one fails, compensating transactions undo the earlier ones."}

ending:
  what: >-
    Two-phase commit makes a distributed transaction atomic. The participants vote first, and then the coordinator
    decides. If the coordinator crashes, the participants that are in doubt must wait.
  alternatives:
    - {name: One database, when: All the data fits on one server.}
    - {name: 2PC, when: You need atomicity across databases and can tolerate blocking.}
    - {name: 2PC with consensus, when: Transactions must finish even if the coordinator crashes.}
    - {name: Saga, when: You can commit each step separately and undo it if a later step fails.}
  real_systems: PostgreSQL and MySQL can act as participants. Google Spanner combines 2PC with consensus.
  show: [sequence]
  at: acknowledged
  next:
    - {say: CAP Theorem, hint: "Should a node wait when it cannot reach the others?", lab: cap}
    - {say: Raft Consensus, hint: "How can a decision stay available when a node crashes?", lab: raft}

beats:
  - title: A partial payment
    show: [standalone, total]
    do:
      - link all all --delay 60ms
      - disk all --slow 20ms
      - break n8 --at twopc.Changed --then kill
      - do n9 ask n6 DECRBY Amy 30
      - do n10 ask n7 INCRBY Bob 20
      - do n11 ask n8 INCRBY Cleo 10
    until:
      - {event: receive from>=9 group=apart, as: sent}
      - {event: twopc.Finished outcome=COMMITTED, count: 2, as: two, after: start}
      - {event: exit node=8, as: crashed, after: start}
      - {event: teller.Ends outcome=COMMITTED, count: 2, as: half, after: start}
    within_ms: 20000
    tell:
      - {of: sent, at: coordinator, pause: true, say: "Amy pays Bob $20 and Cleo $10, but each account is in a different database."}
      - {of: half, at: total, pause: true, say: "Cleo's database crashes before committing, so $10 vanishes. We need [atomicity]: either every database commits or none does."}
    shot: {from: sent, to: half, pace: 0.08}

  - title: Prepare, then commit
    show: [total, prepared, phase]
    do: do n5 pay Amy Bob=20 Cleo=10
    until:
      - {event: twopc.Changed, count: 3, as: locked}
      - {event: twopc.Collecting node=1, as: collecting}
      - {event: receive Prepare, count: 3, as: asked}
      - {event: twopc.Logged record=PREPARED node=3, as: prepared, after: collecting}
      - {event: receive Vote node=1, count: 3, as: votes, after: collecting}
      - {event: twopc.Logged record=COMMIT node=1, as: logged}
      - {event: twopc.Finished outcome=COMMITTED, count: 3, as: done}
      - {event: twopc.Ended node=1, as: acknowledged, after: logged}
      - {event: teller.Ends node=5, after: logged}
    within_ms: 20000
    tell:
      - {of: asked, at: coordinator, pause: true, say: "We start over with two-phase commit (2PC). In the [prepare phase], a [coordinator] asks each database whether it can commit."}
      - {of: votes, at: messages, pause: true, say: "Each [participant] keeps its account locked, logs its change and votes yes. One “no” would [abort] the transaction."}
      - {of: logged, pause: true, at: record, show: [commit-point], say: "The coordinator logs COMMIT. After this [commit point], the decision is final."}
      - {of: done, pause: true, at: total, say: "In the [commit phase], the participants commit and release their locks."}
    shot: {from: locked, to: done, pace: 0.2}
    why: Why did the participants commit?

  - title: Choose a crash
    show: [total, prepared]
    hands_on:
      goal: Every participant will vote yes on Amy's next payment. Choose a crash that aborts it anyway. The crashed node will restart.
      as: crash
      choices:
        - label: "Cleo's DB, after voting"
          value: 1
          do: break n4 --at 'receive Commit' --then kill
          until:
            - {event: twopc.Collecting node=1, as: voting}
            - {event: exit node=4}
            - {event: send Commit node=1, then: restart n4}
            - {event: twopc.Finished, count: 3, after: voting, as: settled}
        - {label: "Coordinator, before logging", value: 2, do: "break n1 --at 'twopc.Logging record=COMMIT' --then kill"}
        - {label: "Coordinator, after logging", value: 3, do: "break n1 --at 'twopc.Decided outcome=COMMITTED' --then kill"}
      show_me: 2
      reached: "{yes_votes} = 3 and {commits} = 0"
      prepare: {do: [link all all --delay 20ms, link n1 n5 --delay 2ms, set n1-n4 question_ms=150 repeat_ms=150]}
      # Resetting the balances keeps Amy from running out of money.
      restore:
        do: do n1 ask MSET Amy 70 Bob 120 Cleo 110
        until:
          - {event: twopc.Collecting node=1, catch: "reset = transaction"}
          - {event: twopc.Ended node=1 transaction=$reset outcome=COMMITTED}
    do: do n5 pay Amy Bob=20 Cleo=10
    until:
      - {event: twopc.Collecting node=1, as: voting}
      - {event: exit, catch: "victim = node"}
      - {event: send Question, then: restart n$victim}
      - {event: twopc.Finished, count: 3, after: voting, as: settled}
    within_ms: 20000
    readings:
      - {as: yes_votes, measure: "count event='twopc.Voted vote=YES'"}
      - {as: commits, measure: "count event='twopc.Finished outcome=COMMITTED'"}
    tell:
      - {of: settled, at: left-status, if: "{crash} = 1", check: "{commits} = 3", say: "Cleo's database restarted, found the pending change in its log, and received COMMIT. This time, no money was lost."}
      - {of: settled, at: record, if: "{crash} = 2", check: "{commits} = 0", say: "The coordinator crashed before the commit point. When the participants asked for the decision, it had no record, so it answered ABORT."}
      - {of: settled, at: record, if: "{crash} = 3", check: "{commits} = 3", say: "The coordinator crashed after the commit point. After restarting, it found its decision in the log, so it sent COMMIT."}
    shot: {from: voting, to: settled, pace: 0.06}

  - title: The coordinator crashes
    show: [total, sealed, prepared]
    do:
      - set n1-n4 question_ms=400 repeat_ms=600000
      - link all all --delay 60ms
      - break n1 --at 'twopc.Decided outcome=COMMITTED' --then kill
      - do n5 pay Amy Bob=20 Cleo=10
    until:
      - {event: exit node=1}
    within_ms: 20000

  - title: The price of atomicity
    show: [total, sealed]
    do: restart n1
    until:
      - {event: twopc.Decided node=1 why=IN_LOG, as: found}
      - {event: twopc.Finished outcome=COMMITTED, count: 3, as: unlocked}
    within_ms: 20000
    tell:
      - {of: unlocked, pause: true, at: record, say: "The coordinator restarts, finds COMMIT in its log, and finishes the payment."}
      - {at: tradeoff, show: [tradeoff], pause: true, say: "2PC loses no money, but it can block. If waiting is unacceptable, consider a [saga], which would undo the partial payment afterward."}
    shot: {from: unlocked, to: unlocked, pace: 0.5}

exercises:
  - name: deciding-alone
    after_beat: 4
    situation: During another payment, the coordinator crashes. Every participant has voted yes, but none has received a decision.
    ask: What should Bob's database do?
    choices: ["Commit, because it voted yes", Abort after a timeout, Wait indefinitely]
    show: [total, sealed, prepared]
    until:
      - {event: send Question, as: unanswered}
      - {event: send Question, count: 3, as: still_waiting}
    within_ms: 20000
    measure: "count event='twopc.Finished node=3'"
    when: ["= 1", "> 1", "= 0"]
    prove: [unanswered, still_waiting]
    found: Bob's database must wait
    wrong:
      - Committing is unsafe, because the coordinator may abort even if every vote was yes.
      - Aborting is unsafe, because the coordinator might already have logged COMMIT.
      - ""
    offers:
      - {choice: A, say: Commit anyway, chapter: commit-anyway}
      - {choice: B, say: Watch both guesses fail, chapter: commit-anyway}
    tell:
      - {of: unanswered, at: record, pause: true, show: [guesses], say: "**After voting yes, a participant cannot decide alone.** It does not know what the coordinator logged, and a wrong guess would create or destroy money."}
      - {of: still_waiting, at: left-status, pause: true, show: [blocked], say: "Prepared participants are [in doubt] and must wait for the coordinator. This makes 2PC a [blocking] protocol."}
    shot: {from: unanswered, to: still_waiting, pace: 1}

invariants:
  - {text: All participants of a transaction reach the same outcome, checker: twopc, invariant: alike}
  - {text: A participant that votes yes stays prepared until it learns the decision, checker: twopc, invariant: promise}
  - {text: A payment never changes the total of all balances, checker: twopc, invariant: sum}

flaws:
  - flaw: forget-vote
    title: A participant forgets its vote
    text: "Bob's database votes yes without logging its vote, and then crashes. Amy pays, but Bob never receives his $20."
    do: [set n1 repeat_ms=500, set n2-n4 question_ms=2500, "break n3 --at 'receive Commit' --then kill", do n5 pay Amy Bob=20 Cleo=10]
    refutes: twopc/sum
    until:
      - {event: exit node=3, then: restart n3}
      - {event: twopc.Recovered node=3}
      - {event: twopc.Ended node=1 outcome=COMMITTED, after: start}
  - flaw: tell-before-log
    title: The coordinator announces before it logs
    text: "Amy's database commits, but the coordinator loses power before its COMMIT record is on disk. After a restart, it tells Bob's database to abort."
    do:
      - set n2-n4 question_ms=2500
      - link n1 n3 --delay 400ms --one-way
      - do n5 pay Amy Bob=20 Cleo=10
    refutes: twopc/alike
    until:
      - {event: receive Vote node=1, then: disk n1 --slow 3s}
      - {event: twopc.Finished node=2, then: power n1}
      - {event: exit node=1, then: [disk n1 --well, restart n1]}
      - {event: twopc.Finished node=3 outcome=ABORTED}
  - flaw: commit-alone
    title: A participant commits after a timeout
    text: "Bob's database votes yes, times out and commits on its own. Amy's database votes no, so Bob receives money that nobody paid."
    do:
      - link n1 n2 --delay 400ms --one-way
      - set n1-n4 question_ms=100
      - do n5 pay Amy Bob=100 Cleo=100
    refutes: twopc/alike
    until:
      - {event: twopc.Finished node=3 outcome=COMMITTED}
      - {event: twopc.Decided node=1 outcome=ABORTED}

figure:
  name: two-phase-commit
  caption: The messages and forced writes of one transaction, compared with the textbook values.

controls:
  - {kind: do, title: Send a payment, setting: pay Amy Bob=20 Cleo=10, group: clients}
  - {kind: do, title: Vote no next time, setting: veto}
  - {kind: kill, title: Crash}
  - {kind: restart, title: Restart}
  - kind: command
    title: Kill the coordinator at
    line: break n1 --at 'VALUE' --then kill
    choices: [twopc.Logging record=COMMIT, send Commit, twopc.Logging record=END]
  - kind: command
    title: Kill participant n2 at
    line: break n2 --at 'VALUE' --then kill
    choices: [twopc.Logging record=PREPARED, twopc.Voted vote=YES, send Ack]
  - {kind: cut, title: Partition}
  - {kind: heal, title: Heal}
  - {kind: link, title: Network delay, setting: delay, min: 0, max: 500, step: 10, unit: ms}
  - {kind: setting, title: Variant, setting: way, choices: [presumed-abort, presumed-commit, basic], group: bank}
  - {kind: pace, title: Speed, min: 0.05, max: 2, step: 0.05, log_scale: true}

sandbox:
  intro: >-
    Amy pays Bob and Cleo, but Cleo's database has a slow disk and needs half a second to vote. Each account stays locked
    from its update until the decision arrives. Choose how long the coordinator waits for votes.
  hint: After “Pay and pause”, Orrery resumes Cleo's DB before the next attempt.
  strip: show
  explains_faults: true
  groups:
    - name: bank
      protocol: twopc
      count: 4
      roles:
        - {name: the coordinator, label: Co}
        - {name: "Amy's DB", label: A}
        - {name: "Bob's DB", label: B}
        - {name: "Cleo's DB", label: C}
      settings: ["accounts=Amy:3000 Bob:100 Cleo:100", inquiry_ms=700, idle_ms=3000]
      peers: [bank, clients]
    - name: clients
      protocol: teller
      count: 1
      roles: [{name: the client, label: App}]
      settings: [every_ms=0, think_ms=0, timeout_ms=5000]
      peers: [bank, clients]
  invariants:
    - {text: All participants of a transaction reach the same outcome, checker: twopc, invariant: alike}
  controls:
    - {kind: command, title: Kill the coordinator, line: kill n1}
    - {kind: command, title: Slow down its disk, line: disk NODE --slow 1500ms, group: bank}
    - {kind: command, title: Vote no next time, line: do NODE veto, group: bank}
    - kind: command
      title: Kill the coordinator at
      line: break n1 --at 'VALUE' --then kill
      choices: [twopc.Logging record=COMMIT, send Commit, twopc.Logging record=END]
  dials:
    - as: timeout
      label: Vote timeout
      start: 2500
      choices: [{label: 250 ms, value: 250}, {label: 1 s, value: 1000}, {label: 2.5 s, value: 2500}]
      do: [set n1-n4 vote_timeout_ms=$timeout, link all all --delay 30ms, disk n4 --slow 500ms]
  common:
    readings:
      - {as: requests, measure: "count event='teller.Begins'"}
      - {as: transactions, measure: "count event='twopc.Began node=1'"}
      - {as: committed, measure: "count event='twopc.Decided transaction=$txn outcome=COMMITTED'"}
      - {as: aborted, measure: "count event='twopc.Decided transaction=$txn outcome=ABORTED'"}
      - {as: late, measure: "count event='twopc.Decided transaction=$txn why=NO_VOTE'"}
      - {as: vetoes, measure: "count event='twopc.Decided transaction=$txn why=VOTED_NO'"}
      - {as: refusals, measure: "count event='twopc.Voted transaction=$txn vote=NO'"}
      - {as: promises, measure: "count event='twopc.Voted transaction=$txn vote=YES'"}
      - {as: delivered, measure: "count event='receive Vote node=1 transaction=$txn'"}
      - {as: unreachable, measure: "count event='twopc.Decided transaction=$txn why=WORK_FAILED'"}
      - {as: presumed, measure: "count event='twopc.Decided transaction=$txn why=NO_RECORD'"}
      - {as: locks, measure: "count event='twopc.Locked node=2 transaction=$txn'"}
      - {as: prepares, measure: "count event='receive Prepare node=4'"}
      - {as: crashes, measure: "count event='exit node=1'"}
    found:
      - {if: "{transactions} = 0", say: The payment did not start}
      - {if: "{unreachable} > 0", say: The payment aborted before the vote}
      - {if: "{unlocked.locked_ns} > 0 ms", say: "Amy's account was locked for {unlocked.locked_ns}"}
      - {if: "{locks} > 0", say: "Amy's database has not learned the outcome"}
      - The payment did not finish
  actions:
    # The first two actions have no captions, so the page explains them step by step.
    - name: pay
      label: Pay
      steps:
        - do: do n5 pay Amy Bob=20 Cleo=10
          until: [{event: teller.Begins, as: begun}, {event: twopc.Began node=1, catch: "txn = transaction"}]
          waits_for: the coordinator
          within_ms: 1500
          optional: true
        - {if: "{begun.number} > 0", until: [{event: teller.Ends, after: begun, as: ended}], waits_for: the client to get an answer, within_ms: 8000, optional: true}
        - if: "{txn} > 0"
          until:
            - {event: twopc.Decided node=1 transaction=$txn, after: begun, as: decided}
            - {event: twopc.Finished node=2 transaction=$txn, after: begun, as: unlocked}
            - {event: twopc.Finished transaction=$txn, count: 3, after: begun}
          waits_for: the databases to release their locks
          within_ms: 2000
          optional: true
      row: "Pay, {timeout} timeout"
    - name: hang
      label: Pay and pause Cleo's DB
      steps:
        - do: do n5 pay Amy Bob=20 Cleo=10
          until: [{event: teller.Begins, as: begun}, {event: twopc.Began node=1, catch: "txn = transaction"}]
          waits_for: the coordinator
          within_ms: 1500
          optional: true
        - if: "{txn} > 0"
          until: [{event: receive Prepare node=4 transaction=$txn, after: begun, as: asked, then: pause n4}]
          waits_for: the vote to begin
          within_ms: 3000
          optional: true
        - {if: "{begun.number} > 0", until: [{event: teller.Ends, after: begun, as: ended}], waits_for: the client to get an answer, within_ms: 8000, optional: true}
        - if: "{txn} > 0"
          until:
            - {event: twopc.Decided node=1 transaction=$txn, after: begun, as: decided}
            - {event: twopc.Finished node=2 transaction=$txn, after: begun, as: unlocked}
            - {event: twopc.Finished node=3 transaction=$txn, after: begun}
          waits_for: the databases to release their locks
          within_ms: 2000
          optional: true
      row: [{if: "{asked - begun} > 0 ms", say: "Pause, {timeout} timeout"}, "Pay, {timeout} timeout"]
      # Cleo's database catches up first, so that its messages stay out of the next attempt.
      restore:
        - do: resume n4
        - if: "{asked - begun} > 0 ms"
          until: [{event: twopc.Finished node=4 transaction=$txn, after: begun}]
          waits_for: Cleo's DB to finish the previous payment
          within_ms: 1000
        - wait_ms: 150
    - name: crash
      label: Pay and crash the coordinator
      steps:
        - do: do n5 pay Amy Bob=20 Cleo=10
          until: [{event: teller.Begins, as: begun}, {event: twopc.Began node=1, catch: "txn = transaction"}]
          waits_for: the coordinator
          within_ms: 1500
          optional: true
        - if: "{txn} > 0"
          until:
            - {event: receive Prepare transaction=$txn, count: 3, after: begun, then: kill n1}
            - {event: exit node=1, as: crashed}
          waits_for: the vote to begin
          within_ms: 3000
          optional: true
        - if: "{crashed.node} = 1"
          until:
            - {event: twopc.Voted transaction=$txn, count: 3, after: begun, as: votes}
            - {event: twopc.Voted transaction=$txn vote=YES, after: begun, as: promise}
            - {event: twopc.Voted node=2 transaction=$txn vote=YES, after: begun, as: voted}
            - {event: twopc.Voted transaction=$txn vote=NO, after: begun, as: refusal, catch: "refuser = node"}
          waits_for: Orrery to restart the coordinator
          wait_ms: 3000
          within_ms: 3000
          optional: true
        - {if: "{crashed.node} = 1", do: restart n1}
        - {if: "{begun.number} > 0", until: [{event: teller.Ends, after: begun, as: ended}], waits_for: the client to get an answer, within_ms: 8000, optional: true}
        - if: "{txn} > 0"
          until:
            - {event: twopc.Decided node=1 transaction=$txn, after: begun, as: decided, catch: "blamed = nodes.0"}
            - {event: twopc.Finished node=2 transaction=$txn, after: begun, as: unlocked}
            - {event: twopc.Finished transaction=$txn, count: 3, after: begun}
          waits_for: the databases to release their locks
          within_ms: 3000
          optional: true
        # Catching one of the node's own events turns its number into its name.
        - {if: "{blamed} > 0", until: [{event: twopc.Recovered node=$blamed, after: run, catch: "culprit = node"}], within_ms: 500, optional: true}
      tell:
        - {if: "{requests} = 0", say: "The client is not running, so it sent no payment."}
        - {of: ended, at: coordinator, if: "{transactions} = 0 and {ended.number} > 0", say: "The client got no answer from the [coordinator], and gave up after {ended.took_ns}."}
        - {of: begun, at: coordinator, if: "{begun.number} > 0 and {transactions} > 0 and {crashes} = 0", say: "The request to vote did not reach all three databases, so this attempt did not crash the coordinator."}
        - {of: decided, if: "{unreachable} > 0 and {culprit} > 0", say: "The [coordinator] could not update the account in {culprit}, so it decided to [abort]."}
        - {of: decided, if: "{vetoes} > 0 and {culprit} > 0", say: "The [coordinator] got a no vote from {culprit}, so it decided to [abort]."}
        - {of: decided, if: "{late} > 0 and {culprit} > 0", say: "The [coordinator] had no vote from {culprit} after {timeout}, so it decided to [abort]."}
        - {of: crashed, at: coordinator, if: "{crashed.node} = 1 and {delivered} = 0", say: "The [coordinator] asked for votes, but crashed before any arrived. The client lost its connection."}
        - {of: crashed, at: coordinator, if: "{crashed.node} = 1 and {delivered} > 0", say: "The [coordinator] crashed after it had asked for votes."}
        - {of: refusal, if: "{refuser} > 0 and {vetoes} = 0", say: "{refuser} voted no, so it could abort on its own."}
        - {of: votes, if: "{votes.transaction} > 0 and {promises} = 3 and {decided - crashed} > 0 ms", say: "All three databases voted yes, so they were [in doubt] and kept their locks."}
        - {of: promise, if: "{promise.transaction} > 0 and {promises} < 3 and {decided - crashed} > 0 ms", say: "Each database that voted yes was [in doubt] and kept its locks."}
        - {of: decided, at: record, if: "{presumed} > 0 and {decided - crashed} > 0 ms", say: "After it restarted, the coordinator was asked for the decision. It had no record of one, so it answered ABORT. This rule is called presumed abort."}
        - {of: unlocked, if: "{unlocked - voted} > 0 ms and {decided - crashed} > 0 ms and {unlocked - decided} > 0 ms", say: "Amy's database was in doubt for {unlocked - voted} after its vote. No timeout could help, because only the coordinator can make the decision."}
        - {of: ended, at: coordinator, if: "{committed} = 0 and {aborted} = 0 and {ended.number} > 0", say: "The [coordinator] reached no decision, and the client gave up after {ended.took_ns}."}
      row: [{if: "{crashed.node} = 1", say: "Crash, {timeout} timeout"}, "Pay, {timeout} timeout"]
  results:
    - title: Outcome
      value: "{committed}"
      better: higher
      say: [{if: "{committed} > 0", say: committed}, {if: "{aborted} > 0 and {refusals} > 0 and {late} = 0", say: "aborted by a no vote"}, {if: "{aborted} > 0", say: aborted}, {if: "{transactions} = 0", say: not started}, undecided]
    - title: Amy's lock held
      better: lower
      noise: 100
      say: [{if: "{unlocked.locked_ns} > 0 ms", say: "{unlocked.locked_ns}"}, {if: "{locks} > 0", say: still held}, not taken]
  experiments:
    - {goal: Make a payment abort even though no node fails., reached: "{action} = 1 and {late} > 0", show_me: pay timeout=250}
    - goal: Choose the shortest timeout that lets a normal payment commit, and then pause Cleo's database.
      reached: "{action} = 2 and {timeout} = 1000"
      show_me: hang timeout=1000
    - {goal: Keep Amy's database in doubt beyond the longest vote timeout., reached: "{unlocked - voted} > 2700 ms and {action} = 3", show_me: crash timeout=1000}
