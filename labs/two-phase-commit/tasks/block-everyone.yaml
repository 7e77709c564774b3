title: Block every participant, and choose the outcome
promise: Crash the coordinator at the right moment, and control the outcome of the blocked payment.

groups:
  - name: bank
    protocol: twopc
    count: 4
    roles: [{name: the coordinator, label: Co}, {name: Amy's DB, label: A}, {name: Bob's DB, label: B},
            {name: Cleo's DB, label: C}]
    settings: ["accounts=Amy:100 Bob:100 Cleo:100", vote_timeout_ms=5000, inquiry_ms=700, idle_ms=0]
    peers: [bank, clients]
  - name: clients
    protocol: teller
    count: 1
    roles: [{name: the client, label: App}]
    settings: [every_ms=0, think_ms=0, timeout_ms=8000]
    peers: [bank, clients]

controls:
  - {kind: command, title: Send a payment, line: do n5 pay Amy Bob=2 Cleo=1}
  - {kind: command, title: Restart n1, line: restart n1}
  - kind: command
    title: Crash n1 before
    line: break n1 --at 'VALUE' --then kill
    choices: [send Prepare, receive Vote, send Commit, receive Ack]

task:
  kind: cause
  variants:
    - outcome=COMMITTED, verb=commit, other=ABORTED, other_verb=abort, action=send, moment=Sending, message=Commit, wrong=receive Vote
    - outcome=ABORTED, verb=abort, other=COMMITTED, other_verb=commit, action=receive, moment=Receiving, message=Vote, wrong=send Commit
  goal: >-
    Crash the coordinator so that all three participants are blocked. Choose the moment so that the payment will $verb
    when you restart the coordinator. Leave it down until every participant has asked for the decision.
  prepare:
    - until: [{event: twopc.Recovered, count: 4, after: run}]
    - {do: link all all --delay 200ms --jitter 0, wait_ms: 500}
  conditions:
    - text: $N2 asks for the decision while the coordinator is down
      until: [{event: exit node=1}, {event: send Question node=2, unless: spawn node=1}]
      unless: twopc.Finished outcome=$other
      missing:
        - Choose a crash point, send a payment, and leave $n1 down for a few seconds. If the participants $other_verb the payment, try another point while $n1 is running.
        - Wait a few seconds. If no participant is in doubt, restart $n1 and try again.
    - text: $N3 also asks while the coordinator is down
      until: [{event: exit node=1}, {event: send Question node=3, unless: spawn node=1}]
      unless: twopc.Finished outcome=$other
      missing: Only a participant that is in doubt asks.
    - text: $N4 also asks while the coordinator is down
      until: [{event: exit node=1}, {event: send Question node=4, unless: spawn node=1}]
      unless: twopc.Finished outcome=$other
      missing: Only a participant that is in doubt asks.
    - text: All three participants $verb the blocked payment
      needs_previous: true
      until: [{event: twopc.Finished outcome=$outcome why!=OPERATOR, count: 3}]
      missing: Not every participant has learned the decision. They can learn it only from a running coordinator.
  hints:
    - A participant is in doubt from the moment it votes yes until it receives the decision.
    - After a restart, the coordinator commits only if it finds COMMIT in its log. Should it crash before or after the commit point?
    - Crash $n1 before “$moment $message”, and send a payment. When all three participants have asked, click Restart $n1.
  lesson: >-
    A crash just before the commit point and a crash just after it look the same to the participants, but the outcomes are opposite.
    Only the coordinator's log can tell the two apart, so the participants must keep their locks and wait.
  essential: '^(break|kill|power|stop) n1'
  solution:
    steps:
      - {do: ["break n1 --at '$wrong' --then kill", do n5 pay Amy Bob=2 Cleo=1], wait_ms: 6000}
      - {do: restart n1, wait_ms: 3000}
      - {do: ["break n1 --at '$action $message' --then kill", do n5 pay Amy Bob=2 Cleo=1], wait_ms: 12000}
      - {do: restart n1}
  mistakes:
    - title: Crashing on the wrong side of the commit point
      steps: [{do: ["break n1 --at '$wrong' --then kill", do n5 pay Amy Bob=2 Cleo=1], wait_ms: 6000}, {do: restart n1}]
    - title: Crashing before the participants vote
      steps: [{do: ["break n1 --at 'send Prepare' --then kill", do n5 pay Amy Bob=2 Cleo=1], wait_ms: 6000}, {do: restart n1}]
    - title: Crashing after the decision has arrived
      steps: [{do: ["break n1 --at 'receive Ack' --then kill", do n5 pay Amy Bob=2 Cleo=1], wait_ms: 6000}, {do: restart n1}]
    - title: Deciding by hand instead of restarting the coordinator
      steps: [{do: "break n1 --at '$action $message' --then kill"}, {do: do n5 pay Amy Bob=2 Cleo=1, wait_ms: 8000}, {do: do n2-n4 decide 1 $verb}]
