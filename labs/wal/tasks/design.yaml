title: Design a database’s log
promise: Choose a sync policy and a checkpoint interval for a database that you have not seen before.

groups:
  - protocol: kv
    count: 1
    roles: [{name: the database, label: DB}]
    settings: [sync=$sync, pages=3, checkpoint_bytes=$(1000 * $interval)]

# The values have random sizes up to value_bytes, and the rest of a record takes about 22 bytes.
load: {clients: 1, rate: 100, keys: 8, value_bytes: $(2 * ($record - 22)), mix: [set 100]}

task:
  kind: tune
  goal: Choose a sync policy and a checkpoint interval.
  design:
    situations:
      - story: A ticket shop records its sales on one server. A sold seat must never be sold again.
        answer: group
        values: [fsync=10, latency=30, record=400, most=5, replay=60]
      - story: A game server often crashes and must keep its players’ moves. Losing a few to a rare power failure is acceptable.
        answer: never
        values: [fsync=10, latency=5, record=200, most=4, replay=70]
      - story: A pharmacy logs prescriptions on a computer under its counter, which has no battery.
        answer: group
        values: [fsync=20, latency=60, record=450, most=4, replay=70]
      - story: A build server indexes its cache. It can rebuild the index after a power failure, but not after every crash.
        answer: never
        values: [fsync=20, latency=10, record=400, most=6, replay=50]
      - story: A toll booth charges passing cars, and storms often cut its power.
        answer: group
        values: [fsync=5, latency=15, record=300, most=6, replay=55]
      - story: A web shop stores login sessions. Its process is killed at every release, and users must stay signed in.
        answer: never
        values: [fsync=5, latency=2, record=350, most=4, replay=70]
      - story: A ferry records its bookings on board, where the generator sometimes stalls.
        answer: group
        values: [fsync=15, latency=50, record=400, most=4, replay=70]
      - story: A metrics agent often runs out of memory and restarts. It must never slow down the application that it watches.
        answer: never
        values: [fsync=15, latency=5, record=300, most=3, replay=90]
    values:
      - power=($answer = group)
      - shortest=$(ceil(200 / $most * $record / 1000))
      - longest=$(floor($replay * $record / 1000))
      - best=$(floor(($shortest + $longest) / 2))
      - between=(1000 * $interval / $record)
    facts:
      - Each fsync takes **$fsync ms**, and up to **6 writes** can arrive together.
      - Writes vary in size, and add **roughly $record bytes** each to the log.
      - {if: $power, say: The process can crash or the **power can fail** at any moment.}
      - {if: not $power, say: "The **process can crash** at any moment, but you need not plan for a power failure."}
      - The interval is the amount of log between two checkpoints.
    worked_solution:
      - if: $power
        say: Only fsync protects against a power failure. Six calls would take $(6 * $fsync) ms, so the writes must share calls through **group commit**. The first write starts one fsync, and the other five share the next.
      - if: not $power
        say: Even one fsync is too slow. The page cache survives a process crash, so this database needs **no fsync**.
      - Two hundred writes fill about $(200 * $record / 1000) kB, so an interval of $shortest kB or more causes at most $most checkpoints.
      - Recovery may replay a whole interval, and $replay records fill about $($replay * $record / 1000) kB. An interval of **$best kB** meets both limits.
  dials:
    - {name: sync, title: Sync policy, start: each, choices: [each, group, never], labels: [One fsync per write, Group commit, No fsync]}
    - {name: interval, title: Checkpoint interval, start: 5, min: 2, max: 80, unit: kB of log}
  prepare:
    - do: disk n1 --slow $($fsync)ms
  workload:
    - until: [{event: append log=wal type=1, count: 200}]
      readings: [{as: checkpoints, measure: count event='move machine=checkpoint from=idle'}]
    # Recovery replays the most records if the failure comes just as a checkpoint begins.
    - do: break n1 --at 'move machine=checkpoint from=idle' --then kill
      until: [{event: exit, then: traffic off}]
      within_ms: 60000
    - do: restart n1
      until: [{event: kv.RecoveryDone, as: recovered}]
      wait_ms: 500
    # No checkpoint may be about to begin, because it would sync the log.
    - {do: do n1 checkpoint, wait_ms: 300}
    - do: [do n1 ask SET a 1, do n1 ask SET b 1, do n1 ask SET c 1, do n1 ask SET d 1, do n1 ask SET e 1, do n1 ask SET f 1]
      until: [{event: operator, as: sent}, {event: reply, count: 6, as: answered}]
    - {if: $power, do: power n1 --lose all, until: [{event: exit}]}
    - {if: not $power, do: kill n1, until: [{event: exit}]}
    - do: restart n1
      until: [{event: kv.RecoveryDone}]
      readings:
        - {as: acknowledged, measure: acknowledged on=n1, from: sent}
        - {as: kept, measure: survivors on=n1, from: sent}
  conditions:
    - text: Every acknowledged write survives the failure
      check: "{kept} = {acknowledged}"
      rule: $sync != never or not $power
      found: Recovery found {kept} of the last {acknowledged} writes.
      headline: The failure erased writes that had been acknowledged.
      hint: Without fsync, a log record is only in the page cache. Does that memory survive this kind of failure?
      taught_by: step 5
      evidence:
        - {kind: picture, title: The write-ahead log, note: "Each cell is a record. The crash comes at the worst moment, just before a checkpoint.", show: [tests]}
    - text: Six simultaneous writes finish within $latency ms
      check: "{answered - sent} <= $latency ms"
      rule: $sync = never or ($sync = group and 2 * $fsync < $latency)
      found: The last reply took {answered - sent}.
      headline: The writes waited too long for the disk.
      hint: Count the fsync calls that the last write waits for. Can the writes share a call, and does this failure need one at all?
      taught_by: puzzle one-fsync
      evidence:
        - {kind: chart, title: Latency, bars: [{label: Last OK, value: "{answered - sent}"}], limit: $latency, limit_label: "Limit: $latency ms"}
    - text: A series of 200 writes causes at most $most checkpoints
      check: "{checkpoints} <= $most"
      rule: 200 / $between < $most + 1
      borderline: abs($between * ($most + 1) / 200 - 1) < 0.15
      found: The writes caused {checkpoints|checkpoint|checkpoints}.
      headline: The database saved its pages too often.
      hint: How much log do 200 writes produce, and how many of your intervals fit into it?
      taught_by: step 4
      evidence:
        - {kind: chart, title: Checkpoints in 200 writes, bars: [{label: Taken, value: "{checkpoints}"}], limit: $most, limit_label: "Limit: $most"}
    - text: Recovery replays at most $replay log records
      check: "{recovered.replayed} <= $replay"
      rule: $between <= $replay
      borderline: abs($between / $replay - 1) < 0.25
      found: The first recovery replayed {recovered.replayed|record|records}.
      headline: Recovery had too much of the log to replay.
      hint: If the failure comes just before a checkpoint, recovery replays a whole interval. How many records is that?
      taught_by: puzzle checkpoint
      evidence:
        - {kind: chart, title: The first recovery, bars: [{label: Replayed, value: "{recovered.replayed}"}], limit: $replay, limit_label: "Limit: $replay records"}
  lesson: >-
    Only fsync protects a write from a power failure, and group commit shares its cost.
    Frequent checkpoints shorten recovery, but each one writes pages to disk.
  solution:
    settings: [sync=$answer, interval=$best]
  mistakes:
    - {title: Syncing every write to be safe, settings: [sync=each, interval=$best]}
    - {if: $power, title: Skipping fsync for speed, settings: [sync=never, interval=$best]}
    - {if: not $power, title: Always using group commit, settings: [sync=group, interval=$best]}
    - {title: Taking checkpoints as often as possible, settings: [sync=$answer, interval=2]}
    - {title: Copying the number of records, settings: [sync=$answer, interval=$(min(80, $replay))]}
