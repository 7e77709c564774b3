# Share links from version 1.2.0 replay this revision, so its commands and waits must not change.
sandbox:
  shape: recovery
  revision: 4
  intro: >-
    A client increments x, y and z three times each, and then the database fails. Choose when the database calls fsync, and
    restart it to see which writes it recovers.
  hint: Each batch of writes follows a checkpoint. We slowed down fsync, which takes about 1 ms on an SSD.
  strip: hide
  show: [log, lost, waits]
  controls:
    - {kind: command, title: Increment x, line: do NODE ask INCR x}
    - {kind: command, title: Checkpoint, line: do NODE checkpoint}
    - {kind: power, title: Cut power}
  prepare:
    - {do: restart n1, until: [{event: kv.RecoveryDone}]} # A policy takes effect at a restart.
    - {do: [do n1 ask MSET x 0 y 0 z 0, do n1 checkpoint], until: [{event: kv.Checkpoint done=true}, {event: durable log=wal}]}
    - do: disk n1 --slow 300ms
  dials:
    - as: sync
      label: Call fsync
      choices:
        - {label: Per write, value: each, do: [set n1 sync=each, restart n1]}
        - {label: Per group, value: group, do: [set n1 sync=group, restart n1]}
        - {label: Never, value: never, do: [set n1 sync=never, restart n1]}
    - as: failure
      label: Then
      choices: [{label: Cut power, value: power}, {label: Crash, value: kill}, {label: Wait, value: none}]
  actions:
    - name: write
      label: Send nine writes
      manual: true
      same_as: do n1 ask INCR
      restore: {if: "{nodes_down} > 0", do: restart n1, until: [{event: kv.RecoveryDone}]}
      # The checkpoint must be durable under every policy.
      setup:
        - {do: [disk n1 --repair, set n1 sync=group], wait_ms: 100}
        - {do: restart n1, until: [{event: kv.RecoveryDone}], optional: true}
        - do: do n1 checkpoint
          until: [{event: kv.Checkpoint done=true}, {event: durable log=wal}]
          optional: true
        - do: set n1 sync=$sync
        - {do: restart n1, until: [{event: kv.RecoveryDone}], optional: true}
        - do: disk n1 --slow 300ms
      steps:
        - do: [do n1 ask INCR x, do n1 ask INCR y, do n1 ask INCR z, do n1 ask INCR x, do n1 ask INCR y, do n1 ask INCR z, do n1 ask INCR x, do n1 ask INCR y, do n1 ask INCR z]
          until: [{event: append log=wal type=1, as: first}, {event: history.Complete ops.f=incr, count: 9, as: last}]
          optional: true
        - {if: "{last.request} > 0", until: [{event: exit, after: first}], within_ms: 1500, optional: true}
        - {if: "{last.request} > 0 and {nodes_down} = 0 and {failure} = 1", do: power n1}
        - {if: "{last.request} > 0 and {nodes_down} = 0 and {failure} = 2", do: kill n1}
        - {if: "{first.lsn} > 0", until: [{event: exit, after: first, as: failed}], learner_does: kill n1, within_ms: 1000}
        - do: disk n1 --repair # Recovery would otherwise take several seconds.
        - {if: "{first.lsn} > 0", until: [{event: kv.RecoveryDone, after: failed}], learner_does: restart n1, within_ms: 2000, optional: true}
      readings:
        - {as: logged, measure: "count event='append log=wal type=1'"}
        - {as: acked, measure: "count event='history.Complete ops.f=incr outcome=ok'"}
        - {as: syncs, measure: "count event='durable log=wal'", to: last}
        - {as: outages, measure: "count event='operator command.power.nodes>0'"}
        - {as: exits, measure: "count event='exit'"}
        - {as: recovered, measure: "count event='kv.RecoveryDone'"}
        - {as: replayed, measure: field of=recovered name=replayed}
        - {as: lost, measure: lost on=n1}
      explains: "{logged} > 0 or {disturbed} = 0"
      found:
        - {if: "{lost} > 0", say: "The database lost {lost|acknowledged write|acknowledged writes}"}
        - {if: "{lost} = 0", say: No acknowledged write was lost}
        - {if: "{exits} > 0", say: The database is down until you restart it}
        - "The database has acknowledged {acked|write|writes}"
      tell:
        - {of: logged, at: waits, if: "{sync} = 1", say: "Each write waits for its own [fsync], which moves its log record to the disk."}
        - {at: waits, if: "{sync} = 2", say: "All the writes that are waiting share the next [fsync]. This is called group commit."}
        - {at: waits, if: "{sync} = 3", say: "Without [fsync], the database replies while the log records are still in the [page cache]."}
        - {of: exits, at: cache, if: "{exits} > 0 and {outages} > 0", say: "The power failure erased the [buffer pool] and the [page cache]."}
        - {at: cache, if: "{exits} > 0 and {outages} = 0", say: "The crash erased the [buffer pool], but the operating system kept its [page cache]."}
        - {of: recovered, at: outcomes, if: "{recovered} > 0", say: "Recovery loaded the [checkpoint], and found {replayed|log record|log records} to [redo]."}
      row: [{if: "{outages} > 0", say: "{sync}, power cut"}, {if: "{exits} > 0", say: "{sync}, crash"}, "{sync}"]
  results:
    - {title: Time for nine writes, better: lower, noise: 40, say: [{if: "{by_hand} = 0", say: "{last - first}"}]}
    - {title: Writes lost, better: lower, say: "{lost}"}
  experiments:
    - {goal: Lose a write that the database has acknowledged., reached: "{lost} > 0", show_me: sync=never}
    - goal: Make all nine writes survive a power failure with fewer than nine calls to fsync.
      reached: "{outages} > 0 and {lost} = 0 and {sync} = 2 and {acked} >= 9 and {syncs} < 9"
      show_me: sync=group
    - goal: Find a failure that all nine writes survive without any fsync.
      reached: "{sync} = 3 and {acked} >= 9 and {lost} = 0"
      show_me: sync=never failure=kill
