title: The balances do not add up
promise: Find out why a crash during a payment can create or destroy money.

groups:
  - name: bank
    protocol: twopc
    count: 4
    roles: [{name: the coordinator, label: Co}, {name: Amy's DB, label: A}, {name: Bob's DB, label: B},
            {name: Cleo's DB, label: C}]
    settings: ["accounts=Amy:100 Bob:100 Cleo:100", vote_timeout_ms=5000, inquiry_ms=3000, idle_ms=0]
    flaws: $bug
    peers: [bank, clients]
  - name: clients
    protocol: teller
    count: 1
    roles: [{name: the client, label: App}]
    settings: [every_ms=0, think_ms=0, timeout_ms=8000]
    peers: [bank, clients]

controls:
  - {kind: kill, title: Kill}
  - {kind: command, title: Send a payment, line: do n5 pay Amy Bob=2 Cleo=1}
  - {kind: command, title: Make n2 vote no, line: do n2 veto}
  - {kind: command, title: Crash n1 before, line: break n1 --at 'VALUE' --then kill, choices: [receive Vote, send Commit]}
  - {kind: command, title: Crash n3 before, line: break n3 --at 'VALUE' --then kill, choices: [receive Prepare, receive Commit]}

task:
  kind: diagnose
  revision: 1
  variants: [bug=forget-vote, bug=commit-alone, bug=abort-alone]
  goal: >-
    After a crash during a payment, the three balances sometimes no longer add up to 300. Reproduce the problem and identify the bug.
  prepare:
    - until: [{event: twopc.Recovered, count: 4, after: run}]
    - {do: link all all --delay 200ms --jitter 0, wait_ms: 500}
  conditions:
    - text: The participants vote on a payment
      until: [{event: twopc.Voted}]
      missing: No participant has voted yet. Choose a crash point first, and then send a payment.
    - text: The balances no longer add up to 300
      violated: twopc/sum
      # The checker also reports a payment that all participants finish in the same wrong way, which preserves the total.
      readings: [{as: total, measure: total-balance}]
      check: "{total} != 300"
      found: They add up to {total}.
      failed: A participant did not follow the coordinator, but no money has been created or lost. The participants must end up with different outcomes.
      missing: No finished payment has changed the total. A payment can finish only while every node is running. If the last payment has finished, try a different crash point.
    - text: You do not decide a payment by hand
      since: 1
      unless: twopc.Finished why=OPERATOR
      failed: A manual decision can change the total even without a bug.
  answer: $bug
  causes:
    - name: forget-vote
      text: A participant votes yes without logging its change.
      symptom: With that bug, a participant that crashes after voting yes restarts with no record of the payment.
    - name: commit-alone
      text: A participant that is in doubt commits after a timeout.
      symptom: With that bug, a participant commits without hearing the decision, even if another participant voted no.
    - name: abort-alone
      text: A participant that is in doubt aborts after a timeout.
      symptom: With that bug, a participant aborts without hearing the decision, even if the others have committed.
    - name: ignore-no
      text: The coordinator commits even though a participant voted no.
      symptom: With that bug, a single no vote would change the total without any crash.
  hints:
    - A participant that has voted yes must stay in doubt until it learns the decision. Test that with a crash of the coordinator and a crash of a participant.
    - Watch the status and the log of each participant. The total changes only if the participants end up with different outcomes.
    - >-
      Click “Make $n2 vote no”, crash $n1 before “Receiving Vote”, and send a payment. If $n3 and $n4 commit or abort within ten seconds,
      they decide alone. Otherwise, check whether they logged PREPARED. If the total is still 300, restart $n1, crash $n3 before
      “Receiving Commit”, and send another payment. When $n2 and $n4 have committed, kill $n1, restart $n3, wait five seconds, and restart $n1.
  lesson: >-
    A yes vote is a promise to follow the coordinator's decision, even after a crash or a long silence.
    A participant must therefore log its change before it votes, and it must never decide alone afterward.
  solution:
    steps:
      - {do: [do n2 veto, "break n1 --at 'receive Vote' --then kill", do n5 pay Amy Bob=2 Cleo=1], wait_ms: 8000}
      - {do: restart n1, wait_ms: 4000}
      - {do: ["break n3 --at 'receive Commit' --then kill", do n5 pay Amy Bob=2 Cleo=1], wait_ms: 8000}
      - {do: kill n1, wait_ms: 2000}
      - {do: restart n3, wait_ms: 5000}
      - {do: restart n1}
  mistakes:
    - {title: Voting no without a crash, steps: [{do: [do n2 veto, do n5 pay Amy Bob=2 Cleo=1]}]}
    - title: Blaming the wrong cause
      steps: [{do: ["break n3 --at 'receive Commit' --then kill", do n5 pay Amy Bob=2 Cleo=1], wait_ms: 8000}, {do: restart n3}]
      cause: ignore-no
    - title: Letting all participants reach the same outcome
      steps:
        - {do: "break n1 --at 'send Commit' --then kill"}
        - {do: do n5 pay Amy Bob=2 Cleo=1, wait_ms: 12000}
        - {do: restart n1, wait_ms: 4000}
        - {do: do n5 pay Amy Bob=2 Cleo=1}
    - title: Committing one participant by hand
      steps: [{do: "break n1 --at 'receive Vote' --then kill"}, {do: do n5 pay Amy Bob=2 Cleo=1, wait_ms: 8000}, {do: do n4 decide 1 commit}]
