# Share links from version 1.4.0 replay this revision, in which only step 4 differs.
beats:
  - {}
  - {}
  - {}
  - title: Save the pages later
    watch: The database saves its dirty pages.
    show: [log]
    do: [disk n1 --slow 200ms, do n1 ask SET x 2]
    until:
      - {event: history.Complete ops.f=set, as: second_ok, then: do n1 checkpoint}
      - {event: kv.Checkpoint done=true, as: flushed}
      - event: durable log=wal
        then: do n1 ask SET x 3
      - event: history.Complete ops.f=set
        then: ["break n1 --at 'written log=wal' --then pause", do n1 ask SET x 4]
      - {event: halt}
    within_ms: 30000
    tell:
      - {of: second_ok, at: fsync, pause: true, show: [order], say: "We repeat the write. **A log record must reach the disk before its page,** so that recovery can finish a partly saved change."}
      - {of: flushed, at: flush, pause: true, show: [checkpoint], say: "Later, a [checkpoint] saves the dirty pages, so their log records are no longer needed."}
    shot: {from: second_ok, to: flushed, pace: 0.15}
