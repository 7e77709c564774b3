title: Wrong data after a power failure
promise: Find out why a database sometimes has the wrong value after it recovers.

groups:
  - protocol: kv
    count: 1
    roles: [{name: the database, label: DB}]
    settings: [sync=$sync, pages=3, checkpoint_bytes=0]
    flaws: [$flaw]

# The value is longer than a disk block of 512 bytes, so that its log record can be torn.
controls:
  - {kind: command, title: Write a long value, line: do n1 ask SET x AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA}
  - {kind: command, title: Cut power, line: power n1}
  - {kind: command, title: Cut it mid-record, line: power n1 --lose half}
  - {kind: restart, title: Restart}

task:
  kind: diagnose
  revision: 1
  variants:
    - "bug=no-fsync, sync=never, flaw=, damage={erased} > 0"
    - "bug=no-checksum, sync=group, flaw=no-checksum, damage={damaged} > {recovered.malformed}"
  chapters: [torn-write]
  goal: >-
    After a power failure, this database sometimes loses an acknowledged write or returns a corrupt value. Make it happen, and then identify the cause.
    The disk has been slowed so that an fsync takes eight seconds instead of a few milliseconds.
  prepare:
    # The log starts empty, because an acknowledged record that is not synced would give away one of the causes.
    - until: [{event: kv.RecoveryDone, after: run}]
    - do: disk n1 --slow 8s
  conditions:
    - text: The database crashes while a log record is not yet on disk
      until: [{event: exit lost_bytes>0}]
      missing: No power failure has destroyed any unsynced data yet.
    # The durability checker exempts a database with sync=never, so each variant has its own comparison.
    - text: After recovery, an acknowledged write is missing or a value is corrupt
      until: [{event: exit lost_bytes>0}, {event: kv.RecoveryDone, as: recovered}]
      readings:
        - {as: erased, measure: lost on=n1}
        - {as: damaged, measure: damaged on=n1}
      check: "$damage"
      missing: [No power failure has damaged the log yet., The database is down. Restart it.]
      failed: That power failure did not expose the bug. Try damaging the log in a different way.
    - text: The settings do not change
      since: 1
      unless: operator command.set
      failed: You changed a setting. This task can be solved with the original settings.
  answer: $bug
  causes:
    - name: pages-before-log
      text: A page is saved before its log records are on disk.
      symptom: With that bug, a page on disk would have a higher LSN than the last synced log record.
    - name: no-fsync
      text: The database replies without waiting for fsync.
      symptom: With that bug, a record is marked OK while it is still in the page cache, so a power failure loses an acknowledged write.
    - name: no-redo
      text: Recovery loads the saved pages but does not replay the log.
      symptom: With that bug, even a record that was fully synced before the power failure would be lost. This database replays such records.
    - name: no-checksum
      text: Recovery replays records without verifying their checksums.
      symptom: With that bug, recovery replays a record that only partly reached the disk, so the value is corrupt.
  hints:
    - A power failure can damage only the data that is still in the page cache. Cut the power before a new record is synced.
    - Watch when the new record is marked OK. Then cut the power mid-record, restart the database, and check whether recovery replays that record.
    - >-
      Click "Write a long value" and then, within eight seconds, "Cut it mid-record". Then click "Restart".
      If the record was marked OK before it was synced, the database replies too early. If recovery replayed the partly written record, it ignores checksums.
  lesson: >-
    A database must reply only after fsync, and recovery must verify each record's checksum.
    Together, these rules ensure that recovery discards every damaged record without losing an acknowledged write.
  solution:
    steps:
      - {do: do n1 ask SET x AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA, wait_ms: 3000}
      - {do: power n1 --lose half, wait_ms: 2000}
      - {do: restart n1}
  mistakes:
    - title: Blaming the wrong cause
      cause: no-redo
      steps:
        - {do: do n1 ask SET x AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA, wait_ms: 3000}
        - {do: power n1 --lose half, wait_ms: 2000}
        - {do: restart n1}
    - title: Killing the process, which leaves the page cache intact
      steps:
        - {do: do n1 ask INCR x, wait_ms: 2000}
        - {do: kill n1, wait_ms: 2000}
        - {do: restart n1}
    - title: Losing only an unacknowledged record after another one survived
      steps:
        - {do: do n1 ask INCR x, wait_ms: 1000}
        - {do: kill n1, wait_ms: 1000}
        - {do: restart n1, wait_ms: 20000}
        - {do: "break n1 --at 'written log=wal' --then power"}
        - {do: do n1 ask INCR y, wait_ms: 1000}
        - {do: restart n1}
