# The node n3 stands in for the learner's client if the learner does not start one.
title: Join with your own consumer
promise: Connect kcat, Python or Node.js to the group, or let Orrery start a consumer for you.
revision: 5
seconds: 42

ending:
  what: >
    Orrery's broker speaks the Kafka protocol, so a real client joins the group like any other member. The group
    rebalances when your consumer joins and again when it leaves.

groups:
  - name: readers
    protocol: consumer
    count: 2
    settings: [topic=clicks, session_timeout_ms=2000, heartbeat_interval_ms=300, group_id=analytics, record_ms_min=0, record_ms_max=0]
    peers: [readers, brokers]
    roles: [{name: consumer 1, label: C1}, {name: consumer 2, label: C2}]
  - name: yours
    protocol: consumer
    count: 1
    settings: [topic=clicks, session_timeout_ms=2000, heartbeat_interval_ms=300, client_id=you, group_id=analytics, record_ms_min=0, record_ms_max=0, by_itself=false]
    peers: [yours, brokers]
    roles: [{name: your consumer, label: you}]
  - name: brokers
    protocol: kafka
    count: 1
    settings: [num_partitions=3, default_replication_factor=1, group_initial_rebalance_delay_ms=300, group_min_session_timeout_ms=1000]
    peers: [brokers, producer, readers, yours]
    roles: [{name: the broker, label: B}]
  - name: producer
    protocol: producer
    count: 1
    settings: [client_id=website, topic=clicks, partitioner=round-robin, rate=9, "keys=", "values=click"]
    peers: [brokers, producer]
    roles: [{name: the producer, label: P}]

beats:
  - title: A group of two
    show: [partitions, coordinator]
    do: link all all --delay 40ms
    until:
      - {event: consumer.Read node=n2, after: run, as: reading}
      - {event: consumer.Read node=n2, count: 5, as: steady}
    within_ms: 20000
    tell:
      - {of: reading, at: group, say: "Two consumers share three partitions, so one of them reads two. To join them, a client needs their group.id (analytics) and their assignment strategy (range)."}
    shot: {from: reading, to: steady, pace: 0.3}

  - title: You join the group

  - title: You leave the group
    show: [partitions, coordinator, commits]
    do: do n3 leave
    yours: {say: "Press Ctrl-C in your terminal to close the consumer."}
    until:
      - {event: kafka.Member client=you what=LEFT, as: left}
      - {event: consumer.Began node=n2 partition=2}
      - {event: consumer.Read node=n2, count: 2, as: handed_back}
    within_ms: 40000
    tell:
      - {of: left, at: coordinator, say: "When your consumer closes, it tells the coordinator that it is leaving the group."}
      - {of: handed_back, at: assignment, pause: true, say: "The group returns to its first assignment without waiting for the session timeout."}
    shot: {from: left, to: handed_back, pace: 0.3}

exercises:
  - name: new-assignment
    optional: true
    after_beat: 2
    at: steady
    situation: Your consumer will become the third member. The range strategy hands out partitions in order.
    ask: Which partition will consumer 2 read afterward?
    choices: [Partition 0, Partition 1, Partition 2]
    show: [partitions, coordinator, commits]
    hide: [commits]
    do: do n3 join
    yours:
      say: "Let Orrery start a consumer for you, or run one of these commands in a terminal. KafkaJS has no range assignor, so we register round-robin under that name."
      instead: Start it for me
      lines:
        - {with: kcat, line: "kcat -b BROKER -X client.id=you -X heartbeat.interval.ms=300 -X session.timeout.ms=2000 -G analytics clicks"}
        - {with: Python, line: "python3 -c \"import atexit, kafka; c = kafka.KafkaConsumer('clicks', bootstrap_servers='BROKER', group_id='analytics', client_id='you', session_timeout_ms=2000, heartbeat_interval_ms=300); atexit.register(c.close); [print(r.partition, r.offset) for r in c]\""}
        - {with: Node, line: "node -e \"const {Kafka,PartitionAssigners:{roundRobin}}=require('kafkajs');const c=new Kafka({clientId:'you',brokers:['BROKER']}).consumer({groupId:'analytics',sessionTimeout:2000,heartbeatInterval:300,maxWaitTimeInMs:300,partitionAssigners:[o=>({...roundRobin(o),name:'range'})]});process.once('SIGINT',()=>c.disconnect());c.subscribe({topic:'clicks'}).then(()=>c.run({eachMessage:async m=>console.log(m.partition,m.message.offset)}))\""}
    until:
      - {event: kafka.Member client=you what=JOINED, as: joined}
      - {event: kafka.Plan client=you, as: assigned}
      - {event: consumer.Began node=n2, as: moved}
      - {event: kafka.Fetched who=you, count: 3, as: fetching}
    within_ms: 20000
    measure: field of=moved name=partition
    when: ["= 0", "= 1", "= 2"]
    prove: [assigned, moved]
    found: Consumer 2 moves to partition {moved.partition}
    wrong:
      - The first partition goes to the first member, which is consumer 1.
      - ""
      - A sticky strategy would do that, but range ignores the previous assignment.
    tell:
      - {of: joined, at: coordinator, pause: true, say: "Your consumer sends JoinGroup, which starts a rebalance."}
      - {of: fetching, at: assignment, pause: true, check: "{moved.partition} = 1", say: "The range strategy moves two partitions, although one would be enough. Each new owner starts at the committed offset."}
    shot: {from: joined, to: fetching, pace: 0.3}
