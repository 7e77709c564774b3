title: Timestamps that cannot be trusted
promise: Find the bug in a group of services that use Lamport clocks to sort their events and share a lock.

groups:
  - protocol: lamport
    count: 4
    roles: [{name: Store, label: St}, {name: Billing, label: B}, {name: Shipping, label: Sh},
            {name: Inventory, label: In}]
    settings: [hold_ms=0, retry_ms=3600000, work_ms=300]
    flaws: $bug

controls:
  - {kind: command, title: Lock at n1, line: do n1 request}
  - {kind: command, title: Lock at n2, line: do n2 request}
  - {kind: command, title: Delay the link from n2 to n1, line: link n2 n1 --one-way --delay 20s --reorder 0}
  - {kind: command, title: Stop delaying new messages, line: link n2 n1 --one-way --reorder 1}

task:
  kind: diagnose
  variants: ["bug=receive-without-max, invariant=clock-condition", "bug=reordering-links, invariant=exclusion"]
  chapters: [lock]
  goal: >-
    These services sort their events by Lamport timestamp, and they grant a lock to the request with the smallest timestamp.
    Make an effect sort before its cause, or make two services hold the lock at once, and then identify the bug.
  prepare:
    - do: [link all all --delay 200ms --jitter 0, do n1 note sale after 100, do n1 note sale after 400, do n1 note sale after 700, do n2 note audit after 550]
      until: [{event: lamport.Happened, count: 4}]
  conditions:
    - text: A service receives a message
      until: [{event: lamport.Happened what=RECEIVE}]
      missing: No message has arrived yet. Send a message or request the lock.
    - text: An effect sorts before its cause, or two services hold the lock
      violated: lamport/$invariant
      missing: So far, every cause sorts before its effects, and at most one service has held the lock at a time.
  answer: $bug
  causes:
    - name: no-increment
      text: A receiver copies the message's timestamp without adding one.
      symptom: With that bug, both ends of a message would have the same timestamp.
    - name: receive-without-max
      text: A receiver ignores the message's timestamp.
      symptom: With that bug, a receiver only adds one to its own clock, so a receive event can get a smaller timestamp than the matching send event.
    - name: no-tiebreak
      text: Ties between equal timestamps are not broken by service ID.
      symptom: With that bug, two services would hold the lock only if their requests had the same timestamp.
    - name: reordering-links
      text: Messages from one sender can be processed out of order.
      symptom: With that bug, a reply overtakes an earlier lock request, so the receiver takes the lock without knowing about that request.
  hints:
    - Send a message from $n1, whose clock is ahead, and compare the timestamps at both ends of the arrow. If they look right, test the lock.
    - A service takes the lock once every other service has replied, unless it knows of an earlier request. What if that request is still in flight?
    - >-
      Start over and click "Delay the link from $n2 to $n1". Within 20 seconds, click "Lock at $n2", "Stop delaying new messages", and "Lock at $n1".
      If a timestamp decreases along an arrow, the receiver ignores timestamps. If both services get the lock, $n2's reply overtook its request.
  lesson: >-
    Lamport timestamps put causes first only if every receiver moves its clock past the timestamp of each message.
    Lamport's lock also needs each link to deliver messages in order, because only then does a reply prove that no earlier request is still in flight.
  solution:
    steps:
      - {do: link n2 n1 --one-way --delay 20s --reorder 0, wait_ms: 3000}
      - {do: do n2 request, wait_ms: 5000}
      - {do: link n2 n1 --one-way --reorder 1, wait_ms: 5000}
      - {do: do n1 request}
  mistakes:
    - {title: Delaying a link without sending anything, steps: [{do: link n2 n1 --one-way --delay 20s --reorder 0}]}
    - title: Blaming the wrong cause
      cause: no-tiebreak
      steps:
        - {do: link n2 n1 --one-way --delay 20s --reorder 0, wait_ms: 3000}
        - {do: do n2 request, wait_ms: 5000}
        - {do: link n2 n1 --one-way --reorder 1, wait_ms: 5000}
        - {do: do n1 request}
