title: Sharing an fsync
promise: See how group commit raises throughput without giving up durability.
seconds: 40
revision: 2

groups:
  - {name: single, protocol: kv, count: 1, peers: single, settings: [sync=each, pages=3, checkpoint_bytes=0]}
  - {name: grouped, protocol: kv, count: 1, peers: grouped, settings: [sync=group, pages=3, checkpoint_bytes=0]}

load: {clients: 12, rate: 8, keys: 8, value_bytes: 16, mix: [set 100]}

invariants:
  - {text: Neither database crashes, checker: lives, invariant: survival}

terms:
  - {name: group commit, say: Making the log records of several concurrent writes durable with one fsync.}

ending:
  what: >-
    With one fsync per write, the disk's sync rate limits throughput. Group commit lets all waiting writes share the next
    fsync, so it helps more as the number of concurrent clients grows. PostgreSQL and MySQL both use it.

beats:
  - title: The disk sets the pace
    watch: Twelve clients write to each database.
    show: [batches]
    do: disk all --slow 200ms
    until:
      - {event: durable log=wal node=n1 sync_ns>190ms, as: first}
      - {event: durable log=wal node=n1, count: 6, as: limited}
    within_ms: 30000
    tell:
      - {of: first, at: left, say: "Twelve clients are writing at once. This database calls fsync separately for every write, so the other clients wait in line."}
      - {of: limited, at: left, pause: true, say: "We slowed each fsync to 200 ms, so the database manages only about five writes per second, however many clients it has."}
    shot: {from: first, to: limited, pace: 0.25}

  - title: One fsync for many writes
    watch: Watch the database on the right.
    show: [batches, grouped]
    until:
      - {event: written log=wal node=n2 records>1, as: together}
      - {event: durable log=wal node=n2, count: 4, as: shared}
    within_ms: 30000
    readings:
      - {as: alone, measure: count event='history.Complete node=n1 ops.f=set', from: together, to: shared}
      - {as: batched, measure: count event='history.Complete node=n2 ops.f=set', from: together, to: shared}
    tell:
      - {of: together, at: right, say: "A second database collects the writes that arrive during an fsync, and its next fsync covers them all. This is [group commit]."}
      - {of: shared, at: right, pause: true, check: "{batched} > {alone}", say: "With an equally slow disk, this database handles several times as many writes."}
      - {at: right, pause: true, say: "**Every write is still durable**, because each client receives OK only after the fsync that covers its record."}
    shot: {from: together, to: shared, pace: 0.12}
