title: Design a replicated store
promise: Choose the number of replicas and both quorums for a system that you have not seen before.

groups:
  - name: replicas
    protocol: quorum
    count: $n
    roles: [{name: replica A}, {name: replica B}, {name: replica C}, {name: replica D}, {name: replica E}, {name: replica F}, {name: replica G}]
    settings: [$quorums]
  - name: clients
    protocol: quorum
    count: 2
    roles: [{name: the writer, label: Wr}, {name: the reader, label: Rd}]
    settings: [$quorums]

task:
  kind: tune
  goal: Choose the number of replicas and the size of each quorum.
  design:
    situations:
      - story: A login service checks a password on every request. An old password must stop working at once.
        answer: fast-reads
        values: [write_down=1, read_down=3, read_ms=50, write_ms=110, best_n=5, best_w=4, best_r=2]
      - story: A photo site stores comments. Readers may briefly miss a new comment, but it must not be lost.
        answer: small-quorums
        values: [lost=1, write_down=2, read_down=2, read_ms=30, budget=5, best_n=4, best_w=2, best_r=1]
      - story: An airline stores seat assignments. Agents must see every change, even during an outage.
        answer: majorities
        values: [write_down=2, read_down=2, read_ms=70, write_ms=70, best_n=5, best_w=3, best_r=3]
      - story: A hospital’s bedside sensors write constantly, and a doctor must always get the latest reading.
        answer: fast-writes
        values: [write_down=3, read_down=1, write_ms=50, read_ms=110, best_n=5, best_w=2, best_r=4]
      - story: Every page view reads a feature flag, which must be current. A change can wait for an outage to end.
        answer: write-all
        values: [read_down=3, read_ms=30, write_ms=110, best_n=4, best_w=4, best_r=1]
      - story: A newspaper may briefly show an old version of an article, but it must never lose an edit.
        answer: small-quorums
        values: [lost=2, write_down=2, read_down=4, write_ms=70, budget=6, best_n=5, best_w=3, best_r=1]
      - story: A bank stores its card limits. They must stay current and available when a whole region fails.
        answer: majorities
        values: [write_down=3, read_down=3, read_ms=110, write_ms=110, best_n=7, best_w=4, best_r=4]
      - story: A courier’s vans report their positions all day, and a dispatcher must see the latest one.
        answer: fast-writes
        values: [write_down=4, read_down=2, write_ms=70, read_ms=130, best_n=7, best_w=3, best_r=5]
    # A value of 0 leaves the requirement out. A situation that sets `lost` allows stale reads.
    values:
      - lost=0
      - write_down=0
      - write_ms=0
      - read_ms=0
      - budget=0
      - writer=n$($n + 1)
      - reader=n$($n + 2)
      - quorums=n=$n, r=$r, w=$w, read_first=false, read_repair=false, hinted_handoff=false, timeout_ms=1000
    facts:
      - Normally, replica A replies in about **20 ms**, B in **40 ms**, C in **60 ms**, and so on.
      - During an incident, any replica can be slow, unreachable or down.
    invalid:
      - {if: $w > $n, say: "W is $w, but N is only $n. A quorum cannot be larger than N."}
      - {if: $r > $n, say: "R is $r, but N is only $n. A quorum cannot be larger than N."}
    worked_solution:
      - if: $lost > 0
        say: A write must reach one more replica than you can lose, so **W = $best_w**. That many must remain when $write_down are down, so **N = $best_n**.
      - if: $lost > 0
        say: Stale reads are allowed, so the quorums need not overlap. **R = 1** is the fastest and the most available choice.
      - if: $lost = 0 and $write_down > 0
        say: A write can miss $write_down of the replicas, so a read must wait for one more than that. This gives **R = $best_r**.
      - if: $write_down = 0
        say: Only the nearest replica replies within $read_ms ms, so **R = 1**.
      - if: $lost = 0
        say: R replicas must still be running with $read_down down, so **N = $best_n** is the smallest cluster that works. The quorums overlap if R + W > N, so **W = $best_w**.
      - A request waits for the slowest replica in its quorum. Writes take about $(20 * $best_w) ms, and reads about $(20 * $best_r) ms.
  dials:
    - {name: n, title: Replicas (N), start: 3, min: 1, max: 7}
    - {name: w, title: Write quorum (W), start: 1, min: 1, max: 7}
    - {name: r, title: Read quorum (R), start: 1, min: 1, max: 7}
  prepare:
    - {do: do $writer ask SET x first W $n, until: [{event: quorum.Confirmed}]}
    - {do: do $writer ask SET y first W $n, until: [{event: quorum.Confirmed}]}
    - {do: do $writer ask SET y second W $n, until: [{event: quorum.Confirmed}]}
    - {do: do $writer ask SET z first W $n, until: [{event: quorum.Confirmed}]}
    - {do: link n1 all --delay 10ms}
    - {if: $n >= 2, do: link n2 all --delay 20ms}
    - {if: $n >= 3, do: link n3 all --delay 30ms}
    - {if: $n >= 4, do: link n4 all --delay 40ms}
    - {if: $n >= 5, do: link n5 all --delay 50ms}
    - {if: $n >= 6, do: link n6 all --delay 60ms}
    - {if: $n >= 7, do: link n7 all --delay 70ms}
  workload:
    - do: do $writer ask SET timed first
      until:
        - {event: quorum.Asked, as: write_sent}
        - {event: quorum.Confirmed, as: written}
        - {event: receive Done, count: $n, after: write_sent, as: last_ack}
    - do: do $reader ask GET timed
      until:
        - {event: quorum.Asked, as: read_sent}
        - {event: quorum.Answered, as: read}
        - {event: receive Found, count: $n, after: read_sent, as: last_reply}
    # From here on, the replicas that are closest to the writer are the slowest to answer the reader.
    - {do: link n1 $reader --delay 70ms}
    - {if: $n >= 2, do: link n2 $reader --delay 60ms}
    - {if: $n >= 3, do: link n3 $reader --delay 50ms}
    - {if: $n >= 4, do: link n4 $reader --delay 40ms}
    - {if: $n >= 5, do: link n5 $reader --delay 30ms}
    - {if: $n >= 6, do: link n6 $reader --delay 20ms}
    - {if: $n >= 7, do: link n7 $reader --delay 10ms}
    - if: $write_down > 0
      do: kill n$(max(1, $n - $write_down + 1))-n$n
      wait_ms: 100
    - do: do $writer ask SET z second
      until: [{event: quorum.Asked, as: outage_write}, {event: reply node=$writer, as: write_ended}]
      readings: [{as: writes, measure: count event='quorum.Confirmed'}]
    - {do: restart n1-n$n, wait_ms: 2000}
    - do: kill n1-n$(min($read_down, $n))
      wait_ms: 100
    - do: do $reader ask GET y
      until: [{event: quorum.Asked, as: outage_read}, {event: reply node=$reader, as: read_ended}]
      readings: [{as: reads, measure: count event='quorum.Answered'}]
    - {do: restart n1-n$n, wait_ms: 2000}
    # In the worst case, only W replicas have received a write when it is read or they crash.
    - {if: $w < $n, do: cut $writer/n$($w + 1)-n$n}
    - do: do $writer ask SET x second
      until: [{event: quorum.Asked, as: race}, {event: quorum.Confirmed}]
      readings: [{as: copies, measure: count event='quorum.Stored'}]
    - if: $lost = 0
      do: do $reader ask GET x
      until: [{event: quorum.Answered, as: raced}]
    - if: $lost > 0
      do: kill n1-n$(min($lost, $n))
      until:
        - event: exit
          count: $(min($lost, $n))
          as: raced
  conditions:
    - if: $lost = 0
      text: A read always sees the latest acknowledged write
      check: "{raced.writes} = 2"
      rule: $r + $w > $n
      found: The quorums overlapped, so the read returned v2.
      failed: The quorums did not overlap, so the read returned v1.
      headline: A read missed an acknowledged write.
      hint: Your write can skip $($n - $w) of the replicas. How many must a read ask to be sure of reaching one of the others?
      taught_by: step 2
      evidence: [{kind: picture, title: "Write, then read", from: race, to: raced, show: [reader, quorums, overlap]}]
    - if: $lost > 0
      text: An acknowledged write survives the loss of any $lost of the replicas
      check: "{copies} > $lost"
      rule: $w > $lost
      found: A surviving replica had v2.
      failed: Every replica that had v2 was lost.
      headline: No surviving replica had the acknowledged write.
      hint: When a write is acknowledged, only W replicas are sure to have it.
      taught_by: puzzle acknowledge
      evidence: [{kind: picture, title: "Write, then crash", from: race, to: raced, show: [quorums]}]
    - if: $write_down > 0
      text: Writes succeed with $write_down of the replicas down
      check: "{writes} = 1"
      rule: $w <= $n - $write_down
      found: The write reached its quorum of $w.
      failed: Too few replicas were running for a quorum of $w.
      headline: A write failed during the outage.
      hint: The write quorum must fit among the replicas that are still running. You can lower W or raise N.
      taught_by: step 4
      evidence: [{kind: picture, title: Write with $write_down down, from: outage_write, to: write_ended, show: [quorums]}]
    - text: Reads succeed with $read_down of the replicas down
      check: "{reads} = 1"
      rule: $r <= $n - $read_down
      found: The read reached its quorum of $r.
      failed: Too few replicas were running for a quorum of $r.
      headline: A read failed during the outage.
      hint: The read quorum must fit among the replicas that are still running. You can lower R or raise N.
      taught_by: puzzle two-crashes
      evidence: [{kind: picture, title: Read with $read_down down, from: outage_read, to: read_ended, show: [reader, quorums, no-writer]}]
    - if: $write_ms > 0
      text: A write normally takes at most $write_ms ms
      check: "{written - write_sent} <= $write_ms ms"
      rule: 20 * $w < $write_ms
      found: The write took {written - write_sent}.
      headline: The write waited too long for a distant replica.
      hint: A write waits for the W fastest replicas. How many of them can reply within $write_ms ms?
      taught_by: step 4
      evidence:
        - kind: strip
          title: Write latency
          from: write_sent
          to: last_ack
          marks: [{event: receive Done, label: acknowledgment}]
          spans: [{from: write_sent, to: written, label: "waited {written - write_sent}"}]
          limit: $write_ms
          limit_label: "Limit: $write_ms ms"
    - if: $read_ms > 0
      text: A read normally takes at most $read_ms ms
      check: "{read - read_sent} <= $read_ms ms"
      rule: 20 * $r < $read_ms
      found: The read took {read - read_sent}.
      headline: The read waited too long for a distant replica.
      hint: A read waits for the R fastest replicas. How many of them can reply within $read_ms ms?
      taught_by: step 4
      evidence:
        - kind: strip
          title: Read latency
          from: read_sent
          to: last_reply
          marks: [{event: receive Found, label: reply, style: request}]
          spans: [{from: read_sent, to: read, label: "waited {read - read_sent}"}]
          limit: $read_ms
          limit_label: "Limit: $read_ms ms"
    - if: $budget > 0
      text: The store fits a budget of $budget replicas
      check: "{write_sent.n} <= $budget"
      rule: $n <= $budget
      found: The store uses {write_sent.n|replica|replicas}.
      headline: The store has more replicas than you can afford.
      hint: Overlapping quorums need extra replicas. Does this system need every read to be fresh?
      taught_by: step 4
      evidence:
        - kind: chart
          title: Cost
          to: written
          bars: [{label: Replicas, value: "{write_sent.n}"}]
          limit: $budget
          limit_label: "Budget: $budget"
  lesson: >-
    A smaller quorum is faster and tolerates more crashes.
    To rule out stale reads, you need R + W > N, so shrinking one quorum means enlarging the other.
  solution:
    settings: [n=$best_n, w=$best_w, r=$best_r]
  mistakes:
    - {title: Using majorities of three, settings: [n=3, w=2, r=2]}
    - {if: $answer != majorities, title: Using majorities of five, settings: [n=5, w=3, r=3]}
    - {if: $answer != write-all, title: Writing to every replica, settings: [n=$best_n, w=$best_n, r=1]}
    - {if: $lost = 0, title: Making R + W equal to N, settings: [n=$best_n, w=$($best_w - 1), r=$best_r]}
    - {if: $write_down > 0, title: Copying the numbers of crashes, settings: [n=$best_n, w=$write_down, r=$read_down]}
    - {title: Using the smallest quorums, settings: [n=$best_n, w=1, r=1]}
    - {title: Waiting for as many replicas as possible, settings: [n=7, w=7, r=7]}
