name: lamport-clock
title: Lamport Clocks
revision: 2
group: distributed-systems
promise: How a simple counter keeps causes ahead of their effects when machines disagree about the time.
question: How can machines order their events when their clocks disagree?
seconds: 104
strip: hide

groups:
  - protocol: lamport
    count: 3
    roles:
      - {name: the store, label: St}
      - {name: Billing, label: B}
      - {name: Shipping, label: Sh}

chapters: [vector-clocks, lock, real-time]

terms:
  - {name: clock skew, say: "The difference between two machines' wall clocks. Synchronization with NTP reduces it, but never to zero."}
  - {name: logical clock, say: "A clock that counts events instead of measuring time."}
  - {name: timestamp, say: "The value of a clock at an event. Each message carries the timestamp of the event that sent it.", words: [timestamps]}
  - {name: Lamport clock, say: "A counter that increases at every event and jumps past the timestamp of every message that arrives."}
  - {name: happens-before, say: "Event A happens before event B if a chain of events and messages leads from A to B, so that A could have caused B.", words: [happens before]}
  - {name: concurrent, say: "Two events are concurrent if neither happens before the other. They need not occur at the same time."}
  - {name: total order, say: "An order in which, for any two events, one of them comes first."}

ending:
  what: >-
    If A happens before B, then A has the smaller Lamport timestamp. However, a smaller timestamp does not prove that
    one event happens before another, because the two events may be concurrent.
  alternatives:
    - {name: Wall clock, when: You need the time of day and can tolerate skew.}
    - {name: Lamport clock, when: You need to sort events so that causes come before their effects.}
    - {name: Vector clock, when: You need to detect concurrent events and can afford one counter per service.}
    - {name: Hybrid logical clock, when: You need timestamps that put causes first and also stay close to real time.}
  real_systems: Serf, a cluster membership tool, orders its events with Lamport clocks. The CockroachDB database uses hybrid logical clocks.
  show: [timestamps, chain, concurrent, rules]
  at: refund
  next:
    - {say: Eventual Consistency, hint: "What happens when two writes are concurrent?", lab: eventual-consistency}
    - {say: Raft Consensus, hint: "How does a leader put all writes in one order?", lab: raft}

beats:
  - title: Shipped before it was paid for?
    show: [clocks]
    do:
      - link all all --delay 200ms --jitter 0
      - set all work-ms=150
      - clock n2 --skew 2s
      - do n1 order after 100
    until:
      - {event: lamport.Happened node=n1 word=ordered, as: ordered}
      - {event: lamport.Happened node=n2 word=ordered, as: order_received}
      - {event: lamport.Happened node=n2 word=paid, as: paid}
      - {event: lamport.Happened node=n3 word=paid, as: payment_received}
      - {event: lamport.Happened node=n3 word=shipped, as: shipped}
      - {event: lamport.Happened node=n1 word=shipped, as: done}
    within_ms: 10000
    tell:
      - {of: ordered, say: "Three services handle a purchase. The item is ordered, paid for, and then shipped."}
      - {of: shipped, say: "Each service logs the time from its own wall clock, but Billing's clock is two seconds fast. This difference is called [clock skew].", show: [skew], at: skew}
      - {of: done, at: wall-log, show: [wall-log], pause: true, say: "Sorted by time, the combined log says that the item shipped before it was paid for."}
    shot: {pace: 0.09}

  - title: Count events instead
    show: [timestamps, rules]
    tell:
      - {of: ordered, pause: true, say: "A [logical clock] counts events instead of seconds. Each service increments its counter at every event."}
      - {of: ordered, pause: true, show: [carried], say: "Every message carries the sender's counter as a [timestamp]."}
      - {of: order_received, show: [sums], say: "The receiver compares the timestamp with its own counter, keeps the larger number, and adds one."}
      - {of: done, pause: true, say: "This algorithm is called a [Lamport clock]."}
    shot: {pace: 0.15}
    why: Why is the store's counter {done.number}?

  - title: Causes come first
    show: [timestamps, chain, skew, wall-log]
    tell:
      - {of: paid, say: "A chain of events and messages leads from the payment to the shipment, so we say that the payment [happens before] the shipment."}
      - {of: payment_received, at: by-wall-clock, show: [by-wall-clock], say: "According to the wall clocks, Billing's message arrived before it was sent."}
      - {of: shipped, at: lamport-log, show: [lamport-log], check: "{paid.number} < {shipped.number}", say: "**Lamport timestamps increase along every chain**, so sorting by them puts causes before their effects."}
    shot: {to: done, still: true}

  - title: A sender that is behind

  - title: What timestamps cannot tell you
    show: [timestamps]
    do: do n1 note price-change after 150
    until:
      - event: lamport.Happened word=price-change
        as: price
        then: do n2 note refund after 100
      - {event: lamport.Happened word=refund, as: refund}
    within_ms: 10000

  - title: Sorting all the events
    show: [timestamps, total-order]
    tell:
      - {at: total-order, say: "Sorting by timestamp and breaking ties by service ID gives a [total order] that every service agrees on."}
      - {of: refund, show: [concurrent], say: "The total order hides which events are concurrent. To detect concurrency, use a vector clock, which keeps one counter per service."}
    shot: {from: refund, still: true}

exercises:
  - name: receiver-is-ahead
    after_beat: 4
    situation: Billing is about to send the store an invoice with timestamp 4. The store's counter is {done.number}.
    ask: What will the store's counter be after the invoice arrives?
    choices: ["5", "6", "7", "11"]
    show: [timestamps, carried, last-sum, rules]
    hide: [rules, last-sum]
    do: do n2 send n1 invoice after 150
    until:
      - {event: lamport.Happened node=n2 word=invoice, as: invoice}
      - {event: lamport.Happened node=n1 word=invoice, as: invoice_received}
    within_ms: 10000
    measure: field of=invoice_received name=number
    when: ["= 5", "= 6", "= 7", "= 11"]
    prove: [invoice, invoice_received]
    found: The counter is {invoice_received.number}
    wrong:
      - The store's own counter is larger than the timestamp.
      - Receiving a message is an event too, so the counter must increase.
      - ""
      - The receiver takes the maximum, not the sum.
    tell:
      - {of: invoice_received, pause: true, say: "The store keeps the larger number, {invoice_received.own}, and adds one. A Lamport clock never goes backward."}
    shot: {from: invoice, pace: 0.09}

  - name: what-timestamps-imply
    after_beat: 5
    situation: A price change has timestamp {price.number}, and a refund has timestamp {refund.number}.
    ask: Which statement must be true?
    choices:
      - The refund occurred earlier in real time
      - The price change did not cause the refund
      - The refund caused the price change
    show: [timestamps, new-events]
    measure: ratio of=price to=refund name=number
    when: ["= 1", "> 1", "< 1"]
    prove: [price, refund]
    found: Timestamps can rule out a cause
    wrong:
      - Billing has simply counted fewer events.
      - ""
      - A smaller timestamp does not make an event a cause.
    tell:
      - {of: price, check: "{price.number} > {refund.number}", say: "The price change has the larger timestamp, so it cannot have caused the refund."}
      - {of: refund, show: [concurrent], say: "The price change occurred first in real time. However, no chain links the two events, so they are called [concurrent]."}
    shot: {still: true}

goals:
  - ask: Make two services wait for the lock while the third one holds it.
    hint: Request the lock at each service. The queues show which request is next.
    until:
      - {event: lamport.Entered, as: goal_inside}
      - {event: lamport.Asked, count: 2, as: goal_waiting, unless: lamport.Left}

invariants:
  - {text: A cause always has a smaller timestamp than its effect, checker: lamport, invariant: clock-condition}
  - {text: Vector clocks capture the happens-before relation exactly, checker: lamport, invariant: vectors}

flaws:
  - flaw: receive-without-max
    title: The receiver ignores the timestamp
    text: A receiver only increments its own counter, so an effect can get a smaller timestamp than its cause.
    refutes: lamport/clock-condition
    do: do n1 order
    until:
      - {event: lamport.Happened node=n1 word=shipped}
  - flaw: reordering-links
    title: Messages arrive out of order
    text: Billing's reply overtakes its own earlier lock request, so both Billing and the store acquire the lock.
    refutes: lamport/exclusion
    do: [link n2 n1 --delay 400ms --reorder 0, do n1 note books, do n2 request]
    until:
      - event: send Request node=n2 to=1
        then: [link n2 n1 --reorder 1, do n2 note waits]
      # Once this event occurs, Billing has applied the change to its link.
      - event: lamport.Happened node=n2 word=waits
        then: do n1 request
      - {event: lamport.Entered, count: 2}

figure:
  name: lamport-clock
  caption: The share of messages that appear to arrive before they were sent, according to wall clocks and to Lamport clocks.

controls:
  - {kind: clock, title: Clock skew, setting: skew, min: -3000, max: 3000, step: 100, unit: ms}
  - {kind: link, title: Message delay, setting: delay, min: 0, max: 400, step: 10, unit: ms}
  - {kind: do, title: Place an order, setting: order}
  - {kind: do, title: Request the lock, setting: request}
  - {kind: setting, title: Time between random events, setting: talk_ms, min: 0, max: 2000, step: 100, unit: ms}
  - {kind: setting, title: Lock hold time, setting: inside_ms, min: 100, max: 3000, step: 100, unit: ms}
  - {kind: pause, title: Pause}
  - {kind: resume, title: Resume}
  - {kind: pace, title: Pace, min: 0.05, max: 2, step: 0.05, log_scale: true}
