# Share links from version 1.2.0 replay this revision, so its commands and waits must not change.
sandbox:
  shape: recovery
  revision: 4
  intro: Three servers exchange heartbeats with a monitor every 100 ms. Choose how long the monitor waits before it suspects one.
  hint: Each new timeout is tested by crashing C and pausing B.
  strip: show
  # Each server knows only the monitor, as in the picture.
  groups:
    - name: monitor
      protocol: heartbeat
      count: 1
      roles: [{name: the monitor, label: M}]
      peers: [monitor, a, b, c]
      settings: [interval_ms=100, dead_after_ms=6000]
    - {name: a, protocol: heartbeat, count: 1, roles: [{name: server A}], peers: [monitor, a], settings: [interval_ms=100, dead_after_ms=6000]}
    - {name: b, protocol: heartbeat, count: 1, roles: [{name: server B}], peers: [monitor, b], settings: [interval_ms=100, dead_after_ms=6000]}
    - {name: c, protocol: heartbeat, count: 1, roles: [{name: server C}], peers: [monitor, c], settings: [interval_ms=100, dead_after_ms=6000]}
  show: [n2, n3, n4, silence, belief, detection]
  prepare:
    - {do: link all all --delay 40ms, until: [{event: heartbeat.Gap node=n1, count: 6, after: run}]}
    - {pace: 0.5}
  dials:
    - {as: timeout, label: Timeout, start: 2000, slider: {min: 200, max: 2000, step: 200, unit: ms}, do: set all timeout_ms=$timeout}
    - {as: a, label: Server A, input: true, choices: [{label: Running, value: running, do: resume n2}, {label: Paused, value: paused, do: pause n2}]}
  actions:
    - name: crash
      label: Crash C and pause B
      setup:
        - {if: "{attempt} > 1", pace: 1, do: [link all all --no-cut, resume n3, restart n4]}
        # If no heartbeat from B follows the one from C, the learner has killed B.
        - until: [{event: heartbeat.Gap node=n1 peer=4, catch: "latest = peer"}, {event: heartbeat.Gap node=n1 peer=3, catch: "latest = peer"}]
          within_ms: 600
          optional: true
        - {if: "{latest} = 4", do: restart n3, wait_ms: 200}
        - {until: [{event: heartbeat.Gap node=n1 peer=4, count: 3, as: heard}], within_ms: 1000, optional: true}
      steps:
        - {pace: 0.5, do: [pause n3, kill n4], until: [{event: operator, as: began}, {event: exit node=4, as: crash}], wait_ms: 400, within_ms: 400, optional: true}
        - do: resume n3
          until:
            - {event: heartbeat.Gap node=n1 peer=3 gap_ns>300ms, after: began, as: resumed}
            - {event: heartbeat.Opinion node=n1 peer=4 detector=fixed suspected=true, after: crash}
          within_ms: 2000
          optional: true
        - {wait_ms: 150}
      restore: {do: resume n3}
      explains: "{disturbed} = 0 and {heard.peer} = 4"
      readings:
        - {as: detected, measure: "count event='heartbeat.Opinion node=n1 peer=4 detector=fixed suspected=true'"}
        - {as: mistakes, measure: "count event='heartbeat.Opinion node=n1 peer=3 detector=fixed suspected=true'"}
      found:
        - {if: "{detected} > 0 and {mistakes} > 0", say: "The monitor detected the crash, but it also suspected B"}
        - {if: "{detected} > 0", say: "The monitor detected the crash after {detected - crash}"}
        - The monitor is waiting for a heartbeat
      tell:
        - {of: began, at: n4, say: "Server C crashed and server B paused for 400 ms. To the monitor, both are just silent."}
        - {of: resumed, at: n3, if: "{mistakes} = 0 and {resumed.gap_ns} <= {timeout}", say: "B's next [heartbeat] ended a silence of {resumed.gap_ns}, within the timeout."}
        - {of: detected, at: crash, if: "{detected} > 0", say: "The [timeout] of {timeout} expired, so the monitor suspected C."}
        - {of: resumed, at: n3, if: "{mistakes} > 0 and {resumed.gap_ns} > 0 ms", say: "B was silent for {resumed.gap_ns} but had not crashed, so suspecting it was a [false positive]."}
      row: "{timeout} timeout"
    # The narrator explains the learner's own crash, and this action measures it.
    - name: detect
      label: Kill a server
      manual: true
      same_as: [kill n2, kill n3, kill n4]
      steps:
        - {pace: 0.5, until: [{event: exit, as: crash, catch: "victim = node"}], within_ms: 500}
        - {until: [{event: heartbeat.Opinion node=n1 peer=$victim detector=fixed suspected=true, after: crash}], within_ms: 2300, optional: true}
      readings:
        - {as: detected, measure: "count event='heartbeat.Opinion node=n1 peer=$victim detector=fixed suspected=true'"}
      row: "{timeout} timeout, {victim} killed"
    - name: silence
      label: Silence a server
      manual: true
      same_as: [pause n2, pause n3, pause n4, resume, link n2 all --cut, link n3 all --cut, link n4 all --cut,
                "cut n2/n1,n3,n4", "cut n3/n1,n2,n4", "cut n4/n1-n3"]
      steps:
        - pace: 0.5
          until:
            - {event: operator command.pause.nodes>0, catch: "victim = command.pause.nodes.0"}
            - {event: operator command.link.cut=true, after: start, catch: "victim = command.link.from"}
            - {event: operator command.cut.a>0, after: start, catch: "victim = command.cut.a.0"}
          within_ms: 100
          optional: true
        - {if: "{victim} > 1", until: [{event: heartbeat.Opinion node=n1 peer=$victim detector=fixed suspected=true}], within_ms: 2300, optional: true}
      readings:
        - {as: mistakes, measure: "count event='heartbeat.Opinion node=n1 peer=$victim detector=fixed suspected=true'"}
      row: "{timeout} timeout, silent server"
  results:
    - {title: Detection time, better: lower, noise: 100, say: [{if: "{detected} > 0", say: "{detected - crash}"}]}
    - {title: False positives, better: lower, say: "{mistakes}"}
  experiments:
    - {goal: "Crash a server. How long does the monitor take to notice?", reached: "{detected} > 0", show_me: crash}
    - {goal: Make the monitor suspect a server that has not crashed., reached: "{mistakes} > 0 and {nodes_down} = 0", show_me: timeout=200}
    - goal: Detect C's crash within a second, but tolerate B's pause.
      reached: "{action} = 1 and {timeout} <= 1000 ms and {detected} > 0 and {mistakes} = 0 and {resumed.gap_ns} <= {timeout}"
      show_me: timeout=800
