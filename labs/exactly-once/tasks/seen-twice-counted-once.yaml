title: Make two consumers disagree about a duplicate
promise: Make one consumer receive a bill several times while another consumer of the same topic receives it once.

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
    settings: [topic=orders, autostart=false, rate=50]
    peers: [broker, shop]
  - name: worker
    protocol: worker
    count: 1
    roles: [{name: the worker, label: W}]
    settings: [topic=orders, results=bills, group_id=billing, processing_guarantee=exactly-once, transactional_id=billing, transaction_timeout_ms=900000, autostart=false, record_ms=200]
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
  - {kind: command, title: Process an order, line: do n3 work 1}
  - {kind: command, title: Kill after the next read, line: break n3 --at worker.Took --then kill}
  - {kind: command, title: Kill after the next write, line: break n3 --at worker.Wrote --then kill}
  - {kind: command, title: Kill after the next commit, line: break n3 --at writer.Ended --then kill}
  - {kind: command, title: Restart n3, line: restart n3}

task:
  kind: cause
  revision: 1
  variants:
    - item=cake, orders=- tea - cake - soup, times=twice, repeats=1, spared=1, crashes=one such crash
    - item=tea, orders=- soup - tea - cake, times=three times, repeats=2, spared=0, crashes=two such crashes
    - item=soup, orders=- cake - soup - tea, times=twice, repeats=1, spared=1, crashes=one such crash
  goal: >-
    A transactional worker reads each order, writes a bill, and then commits. Three orders are waiting, and the second is for $item.
    Make the read_uncommitted consumer receive the $item bill $times, and the read_committed consumer only once.
  prepare:
    - do: link all all --delay 20ms
      until:
        - {event: producer.Learned partitions=1, after: run, then: do n2 send $orders}
        - {event: producer.Confirmed numbers=3}
  conditions:
    - text: The read_uncommitted consumer receives the $item bill at least $times
      until: [{event: consumer.Read node=n4 key=0/1}, {event: consumer.Read node=n4 key=0/1, count: $repeats}]
      unless: [exit node=n4, order node=n4 verb=seek] # Reading the same record again does not count.
      missing:
        - This consumer has not received a bill for the $item yet.
        - This consumer has not received enough copies of that bill. If the worker has already committed the bill, start over.
    - text: The read_committed consumer receives the $item bill once
      until: [{event: consumer.Read node=n5 key=0/1}]
      missing: This consumer has not received that bill yet. It receives only committed bills.
    - text: The settings do not change
      since: 1
      unless: operator command.set
      failed: You changed a setting. This task can be solved with the original settings.
  hints:
    - A read_uncommitted consumer receives every record in the log, even if the record's transaction is later aborted.
    - The worker must crash after it has written the bill but before it commits. A “Kill after” button only sets a breakpoint, so click it before you process the order.
    - Process the first order. Then click “Kill after the next write” and “Process an order”, wait for the crash, and restart $n3. After $crashes, process the order normally.
  lesson: >-
    Aborting a transaction does not remove its records from the log; it only adds a marker that tells read_committed consumers to skip them.
    Exactly-once processing therefore works only if every downstream consumer uses read_committed, which is not the Java client's default.
  essential: '^(break|kill|power|restart|stop) n[13]'
  solution:
    steps:
      - {do: do n3 work 1, wait_ms: 2000}
      - {do: [break n3 --at worker.Wrote --then kill, do n3 work 1], wait_ms: 2000}
      - {do: restart n3, wait_ms: 2000}
      - {do: [break n3 --at worker.Wrote --skip $spared --then kill, do n3 work 1], wait_ms: 2000}
      - {do: restart n3, wait_ms: 2000}
      - {do: [break n3 --clear, do n3 work 1]}
  mistakes:
    - title: Crashing before the bill is written
      steps:
        - {do: do n3 work 1, wait_ms: 2000}
        - {do: [break n3 --at worker.Took --then kill, do n3 work 1], wait_ms: 2000}
        - {do: restart n3, wait_ms: 2000}
        - {do: do n3 work 1}
    - title: Crashing after the commit
      steps:
        - {do: do n3 work 1, wait_ms: 2000}
        - {do: [break n3 --at writer.Ended --then kill, do n3 work 1], wait_ms: 2000}
        - {do: restart n3, wait_ms: 2000}
        - {do: do n3 work 1}
    - title: Restarting the consumer so that it reads the log again
      steps: [{do: do n3 work 2, wait_ms: 3000}, {do: restart n4, wait_ms: 3000}, {do: restart n4}]
