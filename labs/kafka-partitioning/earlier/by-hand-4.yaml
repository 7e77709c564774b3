by_hand:
  intro: Each record turns a lamp on or off. The topic has three partitions, each with its own consumer, and you decide which consumer works next.
  strip: hide
  groups:
    - name: broker
      protocol: kafka
      count: 1
      settings: [default_replication_factor=1, num_partitions=3]
      peers: [broker, producer, consumers]
      roles: [{name: the broker, label: B}]
    - name: producer
      protocol: producer
      count: 1
      settings: [request_timeout_ms=2500, autostart=false, rate=1000, batch_size=1]
      peers: [broker, producer]
      roles: [{name: the producer, label: P}]
    - name: consumers
      protocol: consumer
      count: 3
      settings: [assignment=place, request_timeout_ms=2500, paused=true, record_ms_min=0, record_ms_max=0, fetch_max_wait_ms=1]
      peers: [broker, consumers]
      roles: [{name: consumer 1, label: C1}, {name: consumer 2, label: C2}, {name: consumer 3, label: C3}]
  prepare: {until: [{event: producer.Learned partitions=3, after: run}], within_ms: 20000}
