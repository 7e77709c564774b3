title: Fast writes and a short recovery
promise: Choose a sync policy and a checkpoint interval for a database with a slow disk.

groups:
  - protocol: kv
    count: 1
    roles: [{name: the database, label: DB}]
    settings: [sync=$sync, pages=3, checkpoint_bytes=$checkpoint_bytes]

load: {clients: 8, rate: 5, keys: 8, value_bytes: $value, mix: [set 100]}

task:
  kind: tune
  variants: ["value=100, best=5000", "value=150, best=7000", "value=220, best=10000"]
  goal: >-
    Eight clients write values of up to $value bytes, each fsync takes 100 ms, and the power fails just as a checkpoint begins.
    Keep up with the clients, lose no acknowledged write, and keep recovery short without taking too many checkpoints.
  dials:
    - {name: sync, title: Sync policy, start: each, choices: [each, group, never]}
    - {name: checkpoint_bytes, title: Checkpoint interval, start: 20000, min: 1000, max: 25000, step: 1000, unit: bytes}
  runs: 1
  workload:
    - do: disk n1 --slow 100ms
      wait_ms: 10000
      readings:
        - {as: writes, measure: count event='history.Complete ops.f=set'}
        - {as: checkpoints, measure: count event='kv.Checkpoint done=true'}
    # The worst time for a crash is the start of a checkpoint, when the most records need to be replayed.
    - until:
        - {event: move machine=checkpoint from=idle, then: power n1}
        - {event: exit, then: restart n1}
        - {event: kv.RecoveryDone, as: recovered}
      within_ms: 60000
      readings:
        - {as: erased, measure: lost on=n1}
  conditions:
    - text: At least 170 writes are acknowledged in 10 seconds
      check: "{writes} >= 170"
      found: "The database acknowledged {writes} writes."
    - text: No acknowledged write is lost
      check: "{erased} = 0"
      failed: "The database lost {erased} of the acknowledged writes."
    - text: The database takes at most 4 checkpoints in 10 seconds
      check: "{checkpoints} <= 4"
      found: "The number of checkpoints was {checkpoints}."
    - text: Recovery replays at most 75 log records
      check: "{recovered.replayed} <= 75"
      found: "The number of replayed records was {recovered.replayed}."
  hints:
    - This disk can finish only ten fsync calls per second. Which sync policy lets several writes share one call?
    - Recovery replays everything that was logged since the last checkpoint. About 22 writes arrive per second, and the average value is half as large as the largest.
    - Set the sync policy to "Group commit" and the checkpoint interval to $best bytes.
  lesson: >-
    Group commit lets concurrent writes share one fsync, so it raises throughput without giving up durability.
    Frequent checkpoints shorten recovery, but each checkpoint has to write the dirty pages to disk.
  solution:
    settings: [sync=group, checkpoint_bytes=$best]
  mistakes:
    - {title: Skipping fsync, settings: [sync=never, checkpoint_bytes=$best]}
    - {title: Calling fsync for each write, settings: [sync=each, checkpoint_bytes=$best]}
    - {title: Taking checkpoints too often, settings: [sync=group, checkpoint_bytes=2000]}
    - {title: Taking checkpoints too rarely, settings: [sync=group, checkpoint_bytes=20000]}
