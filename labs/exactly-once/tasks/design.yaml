title: Design a stream processor
promise: Choose a processing guarantee and a batch size for a pipeline that you have not seen before.

groups:
  - name: broker
    protocol: kafka
    count: 1
    roles: [{name: the broker, label: B}]
    settings: [num_partitions=1, default_replication_factor=1]
    peers: [broker, producer, worker, consumer]
  - name: producer
    protocol: producer
    count: 1
    roles: [{name: the producer, label: P}]
    settings: [topic=input, autostart=false, rate=1000, linger_ms=30, "keys=", values=A B C D E F G H I J K L]
    peers: [broker, producer]
  - name: worker
    protocol: worker
    count: 1
    roles: [{name: the worker, label: W}]
    settings: [topic=input, results=output, processing_guarantee=$guarantee, max_poll_records=$batch, record_ms=20, autostart=false, retry_backoff_ms=20]
    peers: [broker, worker]
  - name: consumer
    protocol: consumer
    count: 1
    roles: [{name: the recipient, label: R}]
    settings: [topic=output, record_ms_min=0, record_ms_max=0]
    peers: [broker, consumer]

task:
  kind: tune
  goal: Choose a processing guarantee and a batch size.
  design:
    situations:
      - story: A worker turns payments into ledger entries. The books must balance to the cent.
        answer: exactly-once
        values: [result=entry, results=entries, deadline=1300, first_ms=225, best=4]
      - story: A worker texts discount codes to customers. A missed text hardly matters, but a second code costs money.
        answer: at-most-once
        values: [result=text, results=texts, external=1, may_lose=6, loss_limit=at most 6, deadline=1300, first_ms=125, best=3]
      - story: A worker prepares updates for a search index. Applying an update twice only wastes a little work.
        answer: at-least-once
        values: [result=update, results=updates, may_repeat=8, repeat_limit=at most 8, deadline=900, first_ms=145, best=4]
      - story: A worker turns meter readings into charges, which a billing service adds up.
        answer: exactly-once
        values: [result=charge, results=charges, deadline=900, first_ms=300, best=8]
      - story: A worker sends alerts to a hospital’s pagers. A few repeats are tolerable, but a missed alert is not.
        answer: at-least-once
        values: [result=alert, results=alerts, external=1, may_repeat=3, repeat_limit=at most 3, deadline=1300, first_ms=200, best=2]
      - story: A worker feeds votes to a live counter. The count may be slightly low, but it must never be inflated.
        answer: at-most-once
        values: [result=vote, results=votes, may_lose=8, loss_limit=at most 8, deadline=900, first_ms=165, best=4]
      - story: A worker turns sales into stock changes, from which a warehouse computes its inventory.
        answer: exactly-once
        values: [result=change, results=changes, deadline=2100, first_ms=190, best=2]
      - story: A worker sends commands to fertilizer pumps. A skipped dose is harmless, but a double dose kills the plants.
        answer: at-most-once
        values: [result=command, results=commands, external=1, may_lose=2, loss_limit=at most 2, deadline=1500, first_ms=250, best=2]
    values:
      - external=0
      - may_lose=0
      - may_repeat=0
      - loss_limit=no
      - repeat_limit=no
      - transactional=($guarantee = exactly-once)
      - hides_aborted=($transactional and not $external and $isolation = read-committed)
      - total=$(480 + ceil(24 / $batch) * (60 + 60 * $transactional))
      - best_overhead=$(60 + 60 * ($answer = exactly-once))
    facts:
      - {if: not $external, say: "The $results go to **a Kafka topic**, where a consumer reads them."}
      - {if: $external, say: "The worker sends the $results directly to **a service outside Kafka**."}
      - The worker processes a batch of records, sends their $results together, and commits once per batch.
      - Each record takes **20 ms**. Each batch adds **60 ms**, or **120 ms** if it is a transaction. The $results arrive shortly before the batch ends.
    worked_solution:
      - {if: $answer = exactly-once, say: "Only **exactly-once** processing prevents both losses and duplicates. The consumer needs **read_committed** to skip the aborted $results."}
      - {if: $external, say: "A transaction cannot take back $results that have left Kafka, so it would only add time."}
      - {if: not $external and $answer != exactly-once, say: "With transactions, no batch size meets both time limits."}
      - {if: $answer = at-most-once, say: "**At-most-once** processing commits the offset first, so a crash loses one batch but repeats nothing."}
      - {if: $answer = at-least-once, say: "**At-least-once** processing commits the offset last, so a crash repeats one batch but loses nothing."}
      - A **batch of $best** takes $best × 20 + $best_overhead = $($best * 20 + $best_overhead) ms, and 24 records take about $(480 + ceil(24 / $best) * $best_overhead) ms.
  dials:
    - {name: guarantee, title: Guarantee, start: at-least-once, choices: [at-most-once, at-least-once, exactly-once], labels: [At most once, At least once, Exactly once]}
    - {name: batch, title: Batch size, start: 8, min: 1, max: 12}
    - name: isolation
      if: not $external
      title: Isolation level
      start: read-uncommitted
      choices: [read-uncommitted, read-committed]
      labels: [read_uncommitted, read_committed]
  prepare:
    # A read_uncommitted consumer stands in for an outside service, because both receive whatever the worker sends.
    - {if: $hides_aborted, do: set n4 isolation_level=read-committed}
    # The first record lets the worker find its coordinators before it is timed.
    - until:
        - {event: producer.Learned partitions=1, after: run, then: [do n2 send - warm-up, do n3 work 1]}
        - {event: consumer.Read, then: do n2 send 24}
        - {event: producer.Confirmed numbers=25}
    - {do: link n1 n3 --delay 10ms --jitter 0, wait_ms: 100}
  workload:
    - do: do n3 work 24
      until:
        - {event: order node=n3, as: began}
        - {event: consumer.Read, as: first}
        - {event: consumer.Read key=0/24, as: last}
    - wait_ms: 100
    - do: [break n3 --at worker.Sent, do n2 send - A - B - C - D - E - F - G - H - I - J - K - L]
      until:
        - {event: producer.Chose, as: early}
        - {event: producer.Confirmed, then: do n3 work 12}
        - {event: exit node=n3, then: restart n3}
        - {event: start node=n3, then: set n3 autostart=true}
        - {event: worker.Began}
        - {event: kafka.Bookmark offset=37, after: start}
    - wait_ms: 400
      readings: [{as: early_results, measure: count event='consumer.Read', from: early}]
    - do: [break n3 --at worker.Wrote, do n2 send - M - N - O - P - Q - R - S - T - U - V - W - X]
      until:
        - {event: producer.Chose, as: late}
        - {event: exit node=n3, then: restart n3}
        - {event: start node=n3, then: set n3 autostart=true}
        - {event: worker.Began}
        - {event: kafka.Bookmark offset=49, after: start}
    - wait_ms: 400
      readings: [{as: late_results, measure: count event='consumer.Read', from: late}]
  conditions:
    - text: A crash loses $loss_limit $results
      check: "{early_results} >= $(12 - $may_lose)"
      rule: $guarantee != at-most-once or $batch <= $may_lose
      found: Of 12 $results, {early_results} arrived.
      headline: The restarted worker skipped a batch that it had never sent.
      hint: A worker resumes at its committed offset. If it commits before sending, a crash loses the whole batch.
      taught_by: puzzle never
      evidence: [{kind: picture, title: Crash before sending, from: early, to: late, show: [batch], limit: $may_lose, limit_label: "Limit: $may_lose lost"}]
    # A duplicate has three possible causes, and each gets its own explanation.
    - if: not $transactional
      text: A crash duplicates $repeat_limit $results
      check: "{late_results} <= $(12 + $may_repeat)"
      rule: $guarantee = at-most-once or $batch <= $may_repeat
      found: For 12 records, {late_results} $results arrived.
      headline: The worker crashed before committing, so it sent the batch again.
      hint: A restarted worker repeats the whole batch whose offset it had not committed.
      taught_by: step 4
      evidence: [{kind: picture, title: Crash after sending, from: late, show: [batch], limit: $may_repeat, limit_label: "Limit: $may_repeat duplicated"}]
    - if: $transactional and not $external
      text: A crash duplicates $repeat_limit $results
      check: "{late_results} <= $(12 + $may_repeat)"
      rule: $hides_aborted or $batch <= $may_repeat
      found: For 12 records, {late_results} $results arrived.
      headline: The transaction aborted, but the consumer had already read its $results.
      hint: Aborted records stay in the log. Which consumers wait to learn whether a transaction commits?
      taught_by: step 4
      evidence: [{kind: picture, title: Crash after sending, from: late, show: [batch], limit: $may_repeat, limit_label: "Limit: $may_repeat duplicated"}]
    - if: $transactional and $external
      text: A crash duplicates $repeat_limit $results
      check: "{late_results} <= $(12 + $may_repeat)"
      rule: $batch <= $may_repeat
      found: For 12 records, {late_results} $results arrived.
      headline: The abort could not take back $results that had left Kafka.
      hint: A transaction covers only writes to Kafka. Is a loss or a duplicate less harmful here?
      taught_by: step 4
      evidence: [{kind: picture, title: Crash after sending, from: late, show: [batch, external], limit: $may_repeat, limit_label: "Limit: $may_repeat duplicated"}]
    - text: A burst of 24 records is processed within $deadline ms
      check: "{last - began} <= $deadline ms"
      rule: $total <= $deadline
      borderline: abs($total - 30 - $deadline) < 50
      found: The last $result arrived after {last - began}.
      headline: The worker spent too much time on per-batch overhead.
      hint: Every batch has a fixed cost, which a transaction doubles. Larger batches pay that cost less often.
      evidence:
        - kind: strip
          title: Throughput
          from: began
          to: last
          marks: [{event: consumer.Read, label: $result arrives}]
          spans: [{from: began, to: last, label: "{last - began}"}]
          limit: $deadline
          limit_label: "Limit: $deadline ms"
    - text: The burst’s first $result arrives within $first_ms ms
      check: "{first - began} <= $first_ms ms"
      found: The first $result arrived after {first - began}.
      headline: The first $result waited too long for the rest of its batch.
      hint: Nothing is sent until the whole batch is processed. A read_committed consumer also waits for the commit.
      taught_by: step 4
      evidence:
        - kind: chart
          title: Latency
          bars: [{label: First $result, value: "{first - began}"}]
          limit: $first_ms
          limit_label: "Limit: $first_ms ms"
  lesson: >-
    A crash loses or repeats one batch, depending on when the worker commits its offset.
    A transaction prevents both, but it takes longer and protects only read_committed consumers.
  solution:
    settings: [guarantee=$answer, batch=$best, isolation=read-committed]
  mistakes:
    - {title: Using a transaction for every record, settings: [guarantee=exactly-once, batch=1, isolation=read-committed]}
    - {title: Using the largest batch, settings: [guarantee=$answer, batch=12, isolation=read-committed]}
    - {title: Keeping the default isolation level, settings: [guarantee=exactly-once, batch=$best, isolation=read-uncommitted]}
    - {if: $answer != exactly-once, title: Always using transactions, settings: [guarantee=exactly-once, batch=$($best + 1), isolation=read-committed]}
    - {if: $may_lose + $may_repeat > 3, title: Copying the tolerance, settings: [guarantee=$answer, batch=$($may_lose + $may_repeat)]}
