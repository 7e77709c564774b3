title: Billed twice
promise: Find out why a customer is billed twice even though the pipeline is configured for exactly-once processing.

groups:
  - name: broker
    protocol: kafka
    count: 1
    roles: [{name: the broker, label: B}]
    settings: [num_partitions=1, default_replication_factor=1]
    peers: [broker, shop, worker, uncommitted, committed]
  - name: shop
    protocol: producer
    count: 1
    roles: [{name: the producer, label: P}]
    settings: [topic=orders, autostart=false, "keys=", "values=tea cake soup bun milk rice nuts jam pie figs eggs ham", request_timeout_ms=2000, delivery_timeout_ms=600000, metadata_max_age_ms=600000]
    flaws: [$producer_bug]
    peers: [broker, shop]
  - name: worker
    protocol: worker
    count: 1
    roles: [{name: the worker, label: W}]
    settings: [topic=orders, results=bills, group_id=billing, processing_guarantee=exactly-once, transactional_id=billing, transaction_timeout_ms=900000, record_ms=200]
    flaws: [$worker_bug]
    peers: [broker, worker]
  - name: uncommitted
    protocol: consumer
    count: 1
    roles: [{name: the read_uncommitted consumer, label: RU}]
    settings: [topic=bills, record_ms_min=0, record_ms_max=0]
    peers: [broker, uncommitted]
  - name: committed
    protocol: consumer
    count: 1
    roles: [{name: the read_committed consumer, label: RC}]
    settings: [topic=bills, isolation_level=read-committed, record_ms_min=0, record_ms_max=0]
    peers: [broker, committed]

controls:
  - {kind: command, title: Place an order, line: do n2 send 1}
  - {kind: command, title: Hold acks, line: hold n1 n2}
  - {kind: command, title: Release acks, line: hold n1 n2 --off}
  - {kind: command, title: Kill after write, line: break n3 --at worker.Wrote --then kill}
  - {kind: command, title: Kill after commit, line: break n3 --at writer.Ended --then kill}
  - {kind: command, title: Restart n3, line: restart n3}

task:
  kind: diagnose
  revision: 1
  variants:
    - bug=no-idempotence, producer_bug=no-idempotence, worker_bug=, invariant=once
    - bug=offsets-outside-the-transaction, producer_bug=, worker_bug=offsets-outside-the-transaction, invariant=results
  goal: >-
    A producer sends orders, and a worker bills them. Idempotence and transactions are enabled, but the read_committed
    consumer sometimes receives two bills for one order. Make it happen, and then identify the bug.
  prepare:
    - do: link all all --delay 20ms
      until:
        - {event: producer.Learned partitions=1, after: run, then: do n2 send 1}
        - {event: consumer.Read node=n5}
        - {event: worker.Marked, after: start}
  conditions:
    - text: The pipeline duplicates an order or its committed bill
      violated: kafka/$invariant
      missing: The checker has found no duplicate yet. Two orders for the same item are not duplicates. An aborted bill does not count.
    - text: The broker, the worker and the read_committed consumer are running
      since: 1
      running: [n1, n3, n5]
    - text: The settings do not change
      since: 1
      unless: operator command.set
      failed: You changed a setting. This task can be solved with the original settings.
  hold_ms: 2000
  answer: $bug
  causes:
    - name: no-idempotence
      text: The producer sends its orders without sequence numbers.
      symptom: With that bug, the broker cannot recognize a retry, so a late acknowledgment puts the same order into the log twice.
    - name: reads-aborted
      text: The read_committed consumer does not skip aborted records.
      symptom: With that bug, one of the two bills would belong to a transaction that ended with an ABORT marker.
    - name: offsets-outside-the-transaction
      text: The worker commits its offset outside the transaction.
      symptom: With that bug, a crash just after the transaction leaves the bill committed but not the offset, so the worker bills the same order again.
    - name: new-id
      text: The worker uses a new transactional ID after every restart.
      symptom: With that bug, a restart would not abort the open transaction, so the read_committed consumer would have to wait for it to time out.
  hints:
    - A duplicate can arise when the producer retries or when the worker repeats its work. Test each possibility separately.
    - Hold the acks for more than two seconds to make the producer retry an order, and watch the orders log. To test the worker, click a crash button before you place an order, and then restart the worker.
    - Hold the acks, place an order, wait three seconds, and release the acks. If the order is stored twice, the sequence numbers are missing. Otherwise, click “Kill after commit”, place an order, and restart the worker. It bills that order again because the offset was not part of the transaction.
  lesson: >-
    Exactly-once processing needs both an idempotent producer and a transaction that includes the worker's offset.
    A transaction cannot remove a duplicate that is already in its input, and idempotence cannot recognize work that is repeated after a crash.
  solution:
    steps:
      - {do: [hold n1 n2, do n2 send 1], wait_ms: 8000}
      - {do: hold n1 n2 --off, wait_ms: 4000}
      - {only: offsets-outside-the-transaction, do: [break n3 --at writer.Ended --then kill, do n2 send 1], wait_ms: 3000}
      - {only: offsets-outside-the-transaction, do: restart n3}
  mistakes:
    - title: Crashing the worker in the middle of a transaction
      steps: [{do: [break n3 --at worker.Wrote --then kill, do n2 send 1], wait_ms: 3000}, {do: restart n3}]
    - title: Turning off idempotence
      steps: [{do: set n2 enable_idempotence=false, wait_ms: 1000}, {do: hold n1 n2}, {do: do n2 send 1, wait_ms: 8000}, {do: hold n1 n2 --off}]
