title: Later, but with a smaller timestamp
promise: Make one Lamport clock jump ahead, and then give a later event a smaller timestamp.

groups:
  - protocol: lamport
    count: 3
    roles: [{name: Store, label: St}, {name: Billing, label: B}, {name: Shipping, label: Sh}]

# The stage has its own buttons for local events and messages.
controls:
  - {kind: clock, title: Wall clock offset, setting: skew, min: -10, max: 10, step: 1, unit: s}

task:
  kind: cause
  variants:
    - jumper=1, busy=2, idle=3
    - jumper=2, busy=3, idle=1
    - jumper=3, busy=1, idle=2
  goal: >-
    Make $n$jumper's Lamport clock increase by exactly 5 in a single event.
    Then create a later event, on any node, whose timestamp is smaller than $n$jumper's timestamp after the jump.
  prepare:
    - do: link all all --delay 300ms --jitter 0
  conditions:
    - text: $N$jumper's clock increases by exactly 5 in one event
      until: [{event: lamport.Happened node=n$jumper, as: jumped}]
      readings: [{as: gain, measure: gained of=jumped}]
      check: "{gain} = 5"
      missing: No event has happened at $n$jumper yet.
      failed: The last event moved $n$jumper's clock from {jumped.own} to {jumped.number}, an increase of {gain}.
      found: The clock jumped from {jumped.own} to {jumped.number}.
    - text: A later event gets a timestamp below $n$jumper's timestamp after the jump
      needs_previous: true
      until: [{event: lamport.Happened, as: later}]
      check: "{later.number} < {jumped.number}"
      missing: No event has happened since the jump.
      failed: The last event got timestamp {later.number}, which is not below {jumped.number}. Try another node, or start over if every clock is too high.
      found: The later event got timestamp {later.number}, which is below {jumped.number}.
  hints:
    - A local event adds only one to the clock, and the wall clock has no effect on it. Which kind of event can add more?
    - >-
      A receiver takes the larger of its own clock and the message's timestamp, and then adds one. Sending is an event too.
      Keep the third node out of the conversation, so that its clock stays low.
    - >-
      Start over, select $n$busy, click “Local event at $n$busy” three times, and click “Tell $n$jumper”.
      When the message has arrived, select $n$idle and click “Local event at $n$idle”.
  lesson: >-
    The clock jumped because a receiver sets its clock to max(its own clock, the message's timestamp) + 1.
    A node that has not heard about the jump keeps its low clock, so a later event can have a smaller timestamp, but only if the two events are concurrent.
  essential: 'send'
  solution:
    steps:
      - {do: [do n$busy note work, do n$busy note work, do n$busy note work], wait_ms: 2000}
      - {do: do n$busy send n$jumper, wait_ms: 2000}
      - {do: do n$idle note work}
  mistakes:
    - title: Moving the wall clock
      steps: [{do: clock n$jumper --skew 5s}, {do: do n$jumper note work, wait_ms: 2000}, {do: do n$idle note work}]
    - title: Forgetting that the send and the receive each add one
      steps:
        - {do: [do n$busy note work, do n$busy note work, do n$busy note work, do n$busy note work, do n$busy note work], wait_ms: 2000}
        - {do: do n$busy send n$jumper, wait_ms: 2000}
        - {do: do n$idle note work}
