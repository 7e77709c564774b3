# Share links from version 1.4.0 replay this revision, in which only step 2 differs.
beats:
  - {}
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
      - {of: votes, at: participants, pause: true, say: "Each [participant] keeps its account locked, logs its change and votes yes. One “no” would [abort] the transaction."}
      - {of: logged, pause: true, at: record, show: [commit-point], say: "The coordinator logs COMMIT. After this [commit point], the decision is final."}
      - {of: done, pause: true, at: total, say: "In the [commit phase], the participants commit and release their locks."}
    shot: {from: locked, to: done, pace: 0.2}
    why: Why did the participants commit?
