by_hand:
  puzzles:
    - {name: detect, title: Detect a crash}
    - {name: false-positive, title: Cause a false positive}
    - {name: same-verdict, title: Make a live server look like a dead one}
    - {name: tolerate, title: Tolerate a pause}
  intro: Two servers exchange heartbeats with a monitor twice a second. The monitor suspects a server whose silence outlasts the timeout.
  strip: hide
  groups:
    - name: monitor
      protocol: heartbeat
      count: 1
      roles: [{name: the monitor, label: M}]
      peers: [monitor, a, b]
      settings: [interval_ms=500, timeout_ms=2000, dead_after_ms=3600000]
    - {name: a, protocol: heartbeat, count: 1, roles: [{name: server A}], peers: [monitor, a], settings: [interval_ms=500, timeout_ms=30000, dead_after_ms=3600000]}
    - {name: b, protocol: heartbeat, count: 1, roles: [{name: server B}], peers: [monitor, b], settings: [interval_ms=500, timeout_ms=30000, dead_after_ms=3600000]}
  prepare: {do: link all all --delay 150ms --jitter 0}
