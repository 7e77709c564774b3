# Share links from version 1.2.0 replay this revision, so its commands and waits must not change.
sandbox:
  shape: race
  faults_start_race: true
  revision: 4
  intro: >-
    The writer is close to replica A, and the reader is close to replica C. Choose how many replicas each of them waits for.
  hint: Changing a setting writes a new version. The network delays are exaggerated.
  strip: hide
  groups:
    - protocol: quorum
      count: 5
      settings: [n=3, r=1, w=1, read_first=false, read_repair=false, hinted_handoff=false, timeout_ms=1200]
      roles: [{name: replica A}, {name: replica B}, {name: replica C}, {name: the writer, label: Wr}, {name: the reader, label: Rd}]
  invariants:
    - {text: Every acknowledged write is stored on at least W replicas, checker: quorum, invariant: confirmed}
  prepare:
    - {do: do n4 ask SET x draft W 3, until: [{event: quorum.Confirmed}]}
    - {do: do n5 ask GET x, until: [{event: quorum.Answered}]}
    - do: [link n4 n1 --delay 20ms, link n4 n2 --delay 80ms, link n4 n3 --delay 400ms]
    - do: [link n5 n3 --delay 20ms, link n5 n2 --delay 80ms, link n5 n1 --delay 400ms]
  dials:
    - as: w
      label: Write quorum (W)
      start: 2
      choices: [{label: "1", value: 1}, {label: "2", value: 2}, {label: "3", value: 3}]
      do: set all w=$w
    - as: r
      label: Read quorum (R)
      start: 2
      choices: [{label: "1", value: 1}, {label: "2", value: 2}, {label: "3", value: 3}]
      do: set all r=$r
    - {as: repair, label: Read repair, choices: [{label: "Off", value: "false"}, {label: "On", value: "true"}], do: set all read_repair=$repair}
  actions:
    - name: write
      label: Write, then read
      setup: {if: "{changed} = 1", wait_ms: 150} # A node that has just restarted reconnects.
      restore:
        # The previous write reaches every replica.
        - {if: "{put} > 0 and {disturbed} = 0", until: [{event: quorum.Stored call=$put, count: 3, after: began}], within_ms: 400}
        # To replace the values from before its restart, the writer must read the key first.
        - if: "{siblings} > 0"
          do: [set n4 read_first=true, do n4 ask SET x edit$attempt, set n4 read_first=false]
          until: [{event: reply node=n4}]
          within_ms: 2300
      steps:
        - do: do n4 ask SET x edit$attempt
          until: [{event: quorum.Writes node=n4, as: began, catch: "put = call"}, {event: reply node=n4, as: wrote}]
          within_ms: 1400
          optional: true
        - do: do n5 ask GET x
          until: [{event: quorum.Asked node=n5, as: asked, catch: "get = call"}, {event: reply node=n5, as: read}]
          within_ms: 1400
          optional: true
      hold: read
      readings:
        - {as: acked, measure: "count event='quorum.Confirmed node=n4 call=$put'", to: wrote}
        - {as: answered, measure: "count event='quorum.Answered node=n5 call=$get'", to: read}
        - {as: version, measure: field of=answered name=writes}
        - {as: fresh, measure: "count event='quorum.Answered node=n5 call=$get versions.value=edit$attempt'"}
        - {as: siblings, measure: "count event='quorum.Answered node=n5 call=$get versions.value=edit$attempt versions.value!=edit$attempt'"}
        - {as: repaired, measure: "count event='quorum.Answered node=n5 call=$get repaired'"}
        - {as: acks, measure: "count event='receive Done node=n4 call=$put'", to: wrote}
      explains: "{acked} >= 0 and {answered} >= 0 and {siblings} = 0"
      found:
        - {if: "{answered} = 0", say: The read did not reach its quorum}
        - {if: "{acked} = 0", say: The write did not reach its quorum}
        - {if: "{fresh} = 1", say: The read returned the new value}
        - The read missed the write
      tell:
        - {of: wrote, at: writer, if: "{acked} = 1", say: "The writer sent a new version, v{began.writes}, to every replica and reported success after {w|acknowledgment|acknowledgments}."}
        - {at: writer, if: "{acked} = 0", say: "The writer needed {w|acknowledgment|acknowledgments} but got {acks}. A failed write is not rolled back, so readers may still see v{began.writes}."}
        - {of: read, at: reader, if: "{answered} = 1", say: "The reader waited for {r|reply|replies} and returned the highest version it saw, v{version}."}
        - {at: reader, if: "{repaired} = 1", say: "Read repair first wrote that version back to a stale replica."}
        - {at: reader, if: "{answered} = 0", say: "The reader timed out waiting for {r|replica|replicas}. A larger quorum tolerates fewer failures."}
        - {at: sizes, if: "{acked} = 1 and {answered} = 1 and {fresh} = 0", say: "The quorums did not overlap, so this was a [stale read]. Only R + W > N guarantees an overlap."}
        - at: sizes
          if: "{acked} = 1 and {fresh} = 1 and {w} = 1 and {r} < 3 or {acked} = 1 and {fresh} = 1 and {w} = 2 and {r} = 1"
          say: R + W ≤ N, so with all three replicas running, a read can still miss the write.
        - at: sizes
          if: "{acked} = 1 and {fresh} = 1 and {w} = 2 and {r} = 2"
          say: R + W > N, so the quorums always overlap. Two [majorities] also tolerate one crashed replica.
        - at: sizes
          if: "{acked} = 1 and {fresh} = 1 and {w} = 3 or {acked} = 1 and {fresh} = 1 and {r} = 3"
          say: R + W > N, so the quorums always overlap. But a quorum of 3 waits for the slowest replica, and one crash blocks it.
      row: [{if: "{repair} = 2", say: "W = {w}, R = {r}, repair"}, "W = {w}, R = {r}"]
    - name: read
      label: Read
      manual: true
      steps:
        do: do n5 ask GET x
        until: [{event: quorum.Asked node=n5, as: asked, catch: "get = call"}, {event: reply node=n5, as: read}]
        within_ms: 1400
        optional: true
      readings:
        - {as: answered, measure: "count event='quorum.Answered node=n5 call=$get'", to: read}
        - {as: version, measure: field of=answered name=writes}
      explains: "{answered} = 1"
      found: The read returned v{version}
      tell:
        - {of: asked, at: writer, say: "Any earlier write has had time to reach the replicas outside its quorum, unless a fault stopped it."}
        - {of: read, at: reader, say: "The reader waited for {r|reply|replies} and returned the highest version it saw."}
      row: "Read, R = {r}"
  results:
    - {title: Write latency, better: lower, noise: 30, say: [{if: "{acked} = 1", say: "{wrote - began}"}, {if: "{acked} = 0", say: failed}]}
    - {title: Read latency, better: lower, noise: 30, say: [{if: "{answered} = 1", say: "{read - asked}"}, failed]}
    - title: Read result
      say:
        - {if: "{siblings} = 1", say: siblings}
        - {if: "{acked} = 0 and {fresh} = 1", say: failed write}
        - {if: "{fresh} = 1 and {w} = 1 and {r} < 3 or {fresh} = 1 and {w} = 2 and {r} = 1", say: fresh this time}
        - {if: "{fresh} = 1", say: always fresh}
        - {if: "{answered} = 1 and {acked} = 1", say: stale}
        - v{version}
  experiments:
    - {goal: Change the quorums so that the read misses the write., reached: "{acked} = 1 and {answered} = 1 and {fresh} = 0", show_me: w=1 r=1}
    - {goal: Guarantee a fresh read from a single reply., reached: "{acked} = 1 and {fresh} = 1 and {r} = 1 and {w} = 3", show_me: w=3 r=1}
    - goal: Click a replica and kill it. Which quorums still guarantee a fresh read?
      reached: "{nodes_down} = 1 and {acked} = 1 and {fresh} = 1 and {w} = 2 and {r} = 2"
      do: kill n2
      show_me: w=2 r=2
