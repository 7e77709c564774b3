# Share links from version 1.8.0 replay this revision, in which only step 1 differs.
beats:
  - title: Where is the money?
    seconds: 17
    show: [queries, ledger]
    do:
      - link all all --delay 400ms --jitter 0
      - link n1 n2 --delay 550ms --one-way
      - link n1 n3 --delay 2050ms --one-way
      - link n2 n3 --delay 600ms --one-way
      - link n3 n2 --delay 300ms --one-way
      - do n1 poll after 250
      - do n2 pay n1 10 after 120
      - do n3 pay n2 20 after 350
      - do n2 pay n3 40 after 1150
    until:
      - {event: order verb=poll, as: began}
      - {event: snapshots.Polled node=n2, as: asked}
      - {event: snapshots.Polled node=n3, as: polled}
      # These two transfers restore the opening balances, so that the snapshot starts from the same state.
      - {event: snapshots.PollCompleted, as: summed, then: [do n1 pay n2 10, do n3 pay n2 20]}
      - {event: snapshots.Received node=n2, count: 2}
    within_ms: 15000
    tell:
      - {of: asked, at: point-1, pause: true, say: "Three banks share $300 and keep sending each other money. To audit them, bank A polls every balance."}
      - {of: polled, at: total, check: "{summed.total} = 330", say: "The query to C is slow, and the answers add up to ${summed.total}."}
    shot: {from: began, to: polled, pace: 0.5}
