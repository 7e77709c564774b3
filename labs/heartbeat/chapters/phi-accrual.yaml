title: The phi accrual detector
promise: See how a detector learns a separate timeout for each server from recent heartbeats.
revision: 2
seconds: 90

groups:
  - name: nodes
    protocol: heartbeat
    count: 3
    roles:
      - {name: the monitor, label: M}
      - {name: server A}
      - {name: server B}
    # The fixed timeout runs only for comparison. It equals the timeout that phi accrual learns on a steady link.
    settings: [interval_ms=100, detector=phi-accrual, phi=8, min_deviation_ms=20, timeout_ms=212, dead_after_ms=6000]

invariants:
  - {text: Every crashed node is eventually suspected by all nodes that monitor it, checker: heartbeat, invariant: completeness}
  - {text: No node is suspected unless a fault explains it, checker: heartbeat, invariant: accuracy}

terms:
  - name: jitter
    say: Jitter is random variation in a delay, such as the time that messages take to cross a link.
  - name: phi accrual
    say: A phi accrual failure detector reports a suspicion level, φ, which is −log₁₀ of the probability that a heartbeat would be this late.
  - name: threshold
    say: The threshold is the value of φ at which the monitor suspects a node. Akka Cluster uses 8 by default.

ending:
  what: >-
    A phi accrual detector compares the current silence with earlier gaps on the same link. It reacts quickly on a steady
    link and waits longer on a jittery one. Its timeouts change with each heartbeat, so those shown here differ from the ones at the crash.
  show: [n2, n3, gaps, curve, threshold]
  at: sampled

beats:
  - title: One timeout does not fit every link
    nodes: n1-n3
    watch: The monitor is measuring the gaps between heartbeats.
    show: [n2, n3, gaps]
    do: link n3 n1 --jitter 60ms --delay 150ms --one-way
    until:
      # Repeating the command marks the start of the comparison, after the detector has had time to learn.
      - event: heartbeat.Gap node=n1 peer=3
        count: 30
        as: learned
        then: link n3 n1 --jitter 60ms --one-way
      - {event: heartbeat.Gap node=n1 peer=3, count: 10, as: counted}
    within_ms: 30000
    tell:
      - {of: learned, at: n2, say: "The monitor records the gaps between heartbeats. Server A's gaps are all close to 100 ms."}
      - {of: counted, at: n3, say: "Server B's gaps vary widely, because its network delay keeps changing. This variation is called [jitter]."}
    shot: {from: learned, to: counted, pace: 0.2}

  - title: How unusual is this silence?
    nodes: n1-n3
    show: [n2, n3, gaps, curve]
    until:
      - {event: heartbeat.Opinion node=n1 peer=3 detector=fixed suspected=true, after: counted, as: late}
    within_ms: 60000
    tell:
      - {of: late, at: curve, pause: true, say: "A [phi accrual] detector fits a bell curve to each server's gaps."}
      - {at: n2, pause: true, say: "A's gaps vary less than its curve shows. The detector assumes a standard deviation of at least 20 ms."}
      - {at: silence, show: [score], pause: true, say: "B has now been silent for {late.silent_ns}. The shaded tail is the probability of a gap at least this long."}
      - {at: score, pause: true, say: "The score φ is 1 when that probability is one in 10, and 2 when it is one in 100."}
    shot: {pace: 0.05}

  - title: Two crashes at once
    nodes: n1-n3
    show: [n2, n3, gaps, curve, score, threshold]
    until:
      - {event: heartbeat.Opinion node=n1 peer=3 detector=fixed suspected=true, after: learned, count: 3}
      - {event: heartbeat.Gap node=n1 peer=3, count: 4, as: sampled}
    within_ms: 60000

  - title: Compared with a fixed timeout
    nodes: n1,n3
    show: [n3, both-detectors, silence, belief, false-positives]
    readings:
      - {as: fixed, measure: count event='heartbeat.Opinion node=n1 peer=3 detector=fixed suspected=true', from: learned, to: sampled}
      - {as: accrual, measure: count event='heartbeat.Opinion node=n1 peer=3 detector=phi_accrual suspected=true', from: learned, to: sampled}
    tell:
      - {of: learned, at: monitor, say: "A fixed 212 ms timeout would also detect A's crash quickly. We replay B's earlier heartbeats under both detectors."}
      - {of: sampled, at: second-monitor, pause: true, if: "{accrual} = 0", say: "**On the same heartbeats, the fixed timeout raised {fixed} false positives, and phi accrual raised none.**"}
      - {of: sampled, at: second-monitor, pause: true, if: "{accrual} > 0", say: "On the same heartbeats, the fixed timeout raised {fixed} false positives, and phi accrual raised {accrual}."}
    shot: {from: learned, to: sampled, pace: 2}

exercises:
  - name: steady-or-jittery
    after_beat: 3
    situation: The monitor suspects a server when its φ reaches a threshold of 8. We are about to kill both servers at the same moment.
    ask: Which server will the monitor suspect first?
    choices:
      - Server A, on the steady link
      - Server B, on the link with jitter
      - Both at the same time
    hide: [threshold]
    until:
      - event: heartbeat.Gap node=n1 peer=2
        then: kill n2,n3
      - {event: exit node=2, as: killed}
      - {event: heartbeat.Opinion node=n1 peer=2 detector=phi_accrual suspected=true, as: steady}
      - {event: heartbeat.Opinion node=n1 peer=3 detector=phi_accrual suspected=true, after: killed, as: jittery}
    within_ms: 15000
    measure: between a=steady b=jittery
    when: [">= 15 ms", "<= -15 ms", "> -15 ms and < 15 ms"]
    found: The monitor suspects server A first
    wrong:
      - ""
      - Long gaps are normal for B, so its φ rises more slowly.
      - The threshold is the same, but each server's φ depends on its own history.
    tell:
      - {of: steady, at: threshold, pause: true, say: "A long gap is very unusual for A, so its φ reaches the [threshold] after {steady.limit_ns} of silence."}
      - {at: silence, pause: true, say: "B's silence is shorter, because each silence counts from the last heartbeat to arrive, and B's link is slower."}
      - {of: jittery, at: threshold, pause: true, say: "B's heartbeats have often been late, so the monitor waits {jittery.limit_ns} for B."}
    shot: {from: killed, to: jittery, pace: 0.09}
