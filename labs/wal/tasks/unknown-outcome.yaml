title: No reply, two outcomes
promise: Interrupt two writes before they are acknowledged, so that one is lost and the other survives.

groups:
  - protocol: kv
    count: 1
    roles: [{name: the database, label: DB}]
    settings: [sync=group, pages=3, checkpoint_bytes=0]

controls:
  - {kind: command, title: Increment $lost, line: do n1 ask INCR $lost}
  - {kind: command, title: Increment $kept, line: do n1 ask INCR $kept}
  - {kind: command, title: Cut power, line: power n1}
  - {kind: command, title: Cut before next fsync, line: "break n1 --at 'written log=wal' --then power"}
  - {kind: command, title: Cut after next fsync, line: "break n1 --at 'durable log=wal' --then power"}
  - {kind: restart, title: Restart}

task:
  kind: cause
  variants: ["lost=x, kept=y", "lost=y, kept=z", "lost=z, kept=x"]
  goal: >-
    Crash the database during two writes, so that the client receives no reply to either of them.
    The write to $lost must be lost, but the write to $kept must survive.
  prepare:
    - do: do n1 ask MSET x 1 y 1 z 1
      until: [{event: history.Complete}]
  conditions:
    - text: An unacknowledged write to $lost is lost
      until:
        - {event: history.Invoke ops.key=$lost ops.f!=get}
        - {event: append log=wal, as: dropped, unless: history.Complete ops.key=$lost}
        - {event: exit, unless: history.Complete ops.key=$lost}
        - {event: kv.RecoveryDone, as: without}
      check: "{without.last_lsn} < {dropped.lsn}"
      missing:
        - No crash has interrupted a write to $lost yet.
        - The write is not in the log yet.
        - The write is in progress, but the database has not crashed.
        - The database is down. Restart it to see what survived.
      failed: The write to $lost survived, because its log record was already safe. Try again.
      found: Recovery did not find log record {dropped.lsn}.
    - text: An unacknowledged write to $kept survives
      until:
        - {event: history.Invoke ops.key=$kept ops.f!=get}
        - {event: append log=wal, as: saved, unless: history.Complete ops.key=$kept}
        - {event: exit, unless: history.Complete ops.key=$kept}
        - {event: kv.RecoveryDone, as: with}
      check: "{with.last_lsn} >= {saved.lsn}"
      missing:
        - No crash has interrupted a write to $kept yet.
        - The write is not in the log yet.
        - The write is in progress, but the database has not crashed.
        - The database is down. Restart it to see what survived.
      failed: The write to $kept was lost, because its log record had not reached the disk. Try again.
      found: Recovery replayed log record {saved.lsn}, although the client never received a reply.
  hints:
    - The database writes a log record, calls fsync, and then replies. At which point does the write become durable?
    - A write finishes too quickly for you to interrupt it by hand. Schedule the power failure first, and then send the write.
    - >-
      Click "Cut before next fsync", "Increment $lost", and "Restart".
      Then click "Cut after next fsync", "Increment $kept", and "Restart".
  lesson: >-
    A write becomes durable when fsync finishes, before the client receives the reply.
    A client that receives no reply cannot know whether its write took effect, so retrying an increment may apply it twice.
  essential: 'power|^disk'
  solution:
    steps:
      - {do: "break n1 --at 'written log=wal' --then power", wait_ms: 2000}
      - {do: do n1 ask INCR $lost, wait_ms: 2000}
      - {do: restart n1, wait_ms: 2000}
      - {do: "break n1 --at 'durable log=wal' --then power", wait_ms: 2000}
      - {do: do n1 ask INCR $kept, wait_ms: 2000}
      - {do: restart n1}
  mistakes:
    - title: Cutting the power after the second reply
      steps:
        - {do: "break n1 --at 'written log=wal' --then power", wait_ms: 2000}
        - {do: do n1 ask INCR $lost, wait_ms: 2000}
        - {do: restart n1, wait_ms: 2000}
        - {do: do n1 ask INCR $kept, wait_ms: 2000}
        - {do: power n1, wait_ms: 2000}
        - {do: restart n1}
    - title: Cutting the power before fsync both times
      steps:
        - {do: "break n1 --at 'written log=wal' --then power", wait_ms: 2000}
        - {do: do n1 ask INCR $lost, wait_ms: 2000}
        - {do: restart n1, wait_ms: 2000}
        - {do: "break n1 --at 'written log=wal' --then power", wait_ms: 2000}
        - {do: do n1 ask INCR $kept, wait_ms: 2000}
        - {do: restart n1}
