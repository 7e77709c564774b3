"""Kafka's brokers, with their producers, consumers and workers."""

from cases import Scenario
from grammar import Rules
from rules import common, common_requests, kafka_brokers, kafka_consumers, kafka_producers, kafka_status

rules = Rules(common.rules, kafka_brokers.rules, kafka_producers.rules, kafka_consumers.rules, kafka_status.rules)
rules.drop(common_requests.unknown_outcome)

# The numbers of the clients depend on the cluster's size. The cluster rejects a command that a node does not know.
PRODUCER, CONSUMER = "{n4|n4|n5|n2|n6}", "{n6|n6|n7|n4|n8}"
scenario = Scenario(
    labs=("consumer-groups", "exactly-once", "kafka-partitioning", "log-compaction", "producer-acks"),
    sizes=(0, 0, 0, 0, 1, 5),
    speeds=("slow",) * 6 + ("lab",) * 3 + ("fast",),
    settings=(
        "producer.acks={0|1|1}", "producer.acks=1", "producer.enable_idempotence=false", "producer.delivery_timeout_ms=2500",
        "producer.autostart=false", "producer.transactional_id=t- consumer.isolation_level=read-committed",
        "min_insync_replicas={2|3}", "auto_leader_rebalance_enable=true",
        "default_replication_factor={1|2} unclean_leader_election_enable={true|false}", "replica_lag_time_max_ms=1500",
        "consumer.group_id=g", "consumer.group_id=g consumer.{autostart=false|group_instance_id=i|auto_commit_interval_ms=4000}",
        "consumer.group_id=g consumer.partition_assignment_strategy=cooperative-sticky",
        "cleanup_policy=compact segment_bytes=100 delete_retention_ms=500 producer.deletes=30",
        "worker.processing_guarantee={at-least-once|at-most-once|exactly-once}",
    ),
    requests=(
        *[f"do {PRODUCER} send {{hall|garage}} ?"] * 2,
        f"do {PRODUCER} {{send 3|send 0|send a 1 b 2|send a|send-to 1 a ?|send-to 9 a ?|delete hall|begin|commit|abort}}",
        f"do {CONSUMER} {{join|leave|leave|join now|seek start|seek end|seek 1 0|seek}}",
        (f"{{kill|pause|isolate|stop}} {CONSUMER}", "{heal|resume all|restart n6,n7}"),
    ),
    commands=(
        "do # {topic orders 2|topic lamps 2|topic|partitions lamps 3|partitions lamps 1|forget lamps|forget orders}",
        "do # config lamps {min.insync.replicas=3|unclean.leader.election.enable=true|retention.ms=1000 segment.bytes=100|x=1}",
        f"set {PRODUCER} {{acks=1|acks=0|acks=all|rate=3|request_timeout_ms=100|linger_ms=1500}}",
        (f"set {CONSUMER} paused=true", "set n6,n7 paused=false"),
        f"set {CONSUMER} {{record_ms_max=900 record_ms_min=900 max_poll_interval_ms=400|session_timeout_ms=600}}",
        "set * {min_insync_replicas=3|broker_session_timeout_ms=150}",
        ("cut $,n4/others", "heal"),
    ),
    scripts=(
        "kafka 60077 5 slow; 7049; kill n1,n3; 80; restart n1-n5; 30; cut n4/others --one-way; 3000",
        "kafka 1 0 slow; 5000; do n1 topic orders 3 1; 1000; kill n3; 6000",
        "kafka 18 0 slow; 5000; power n1-n3; 1000; restart n1-n3; 3000",
        "kafka 32 0 slow consumer.group_id=g; 5000; isolate n6; 3000",
        "kafka 1 0 slow; 4000; kill n1; 2000; do n2 forget lamps; 1000",
        "kafka 24 0 slow producer.autostart=false producer.transactional_id=t- producer.transaction_timeout_ms=1500; 4000; do n4 begin;"
        "do n4 send a 1; do n4 commit; do n4 begin; do n4 abort; do n4 begin; do n4 send a 2; 5000; do n4 commit; 500; kill n7; 100",
        "kafka 2 sandbox log-compaction; delete retention=500 offline=4000",
        "kafka 2 sandbox producer-acks; send crash=leader acks=0",
        "kafka 3 sandbox consumer-groups; kill n1; restart n1; add",
        "kafka 29 0 slow; 4000; disk n1-n3 --slow 3s; 2000; kill n2; 200",
        "kafka 28 1 slow retention_ms=1000 segment_bytes=100; 4000; pause n4; 8000; resume n4; 2000",
        "kafka 40161 1 slow min_insync_replicas=3; 4000; add 2; 3000",
        "kafka 3 0 slow producer.transactional_id=t- consumer.isolation_level=read-committed; 5000; kill n4; 2000; restart n4; 2000",
        "kafka 48 0 slow default_replication_factor=1; 5000; kill n2; 2000",
        "kafka 2 sandbox exactly-once; order crash=after; order guarantee=at-most-once crash=before",
        "kafka 1 1 slow cleanup_policy=compact segment_bytes=100 delete_retention_ms=500 min_cleanable_dirty_ratio=0.1;"
        "4000; set n4,n5 paused=true; 1000; do n2 delete shed; 4000",
        "kafka 10339 0 slow consumer.group_id=g producer.acks=1; 4026; cut n3,n4/others; 6030; restart n1; 3000",
        "kafka 1 0 slow; 4000; do n2 forget lamps; do n1 config lamps retention.ms=5000; 1000",
        "kafka 18 0 slow producer.enable_idempotence=false; 5000; link n1 n4 --delay 1500ms; 2000; heal; 1500",
        "kafka 18 0 slow producer.enable_idempotence=false; 5000; link n1 n4 --delay 1500ms; 5000",
        "kafka 1 1 slow; 4000; add 2; 650; do n2 send a 1; 1000; kill n1; 500",
        "kafka 11 0 slow producer.acks=1; 5000; cut n2,n5/others; 3000",
        "kafka 17 0 slow producer.acks=0; 5000; pause n1; 1000",
        "kafka 26 0 slow; 5000; set n1-n3 broker_session_timeout_ms=50; 2000",
        "kafka 31 0 slow; 5000; do n1 config lamps min.insync.replicas=4; 1500; set n4 acks=1; 1000",
        "kafka 4481 0 slow default_replication_factor=2; 891; power n3; 1500",
        "kafka 3426 5 lab; 4295; power n1 --lose half; 150; do n6 delete hall; 10; restart n1-n5; 3080",
        "kafka 1 sandbox producer-acks; send crash=followers acks=0; link n1 all --cut; send crash=leader",
        "kafka 1 0 slow producer.transactional_id=t- producer.linger_ms=1500; 4000; do n4 send a 1; do n4 send a 2; do n4 send a 3; 5000",
        "kafka 1139 0 slow; 4617; pause n1; 190; restart n2; 3500",
        "kafka 96 1 lab; 4054; pause n1; 2400; resume n1; 6000; power n1 --lose half; 400; restart n1; 4000",
        "kafka 2 0 slow producer.enable_idempotence=false; 5000; link n3 all --delay 300ms; set n4 request_timeout_ms=300; 3000",
        "kafka 1 0 slow consumer.group_id=g; 5000; set n6 record_ms_max=900 record_ms_min=900 max_poll_interval_ms=400; 9000",
        "kafka 1 0 slow; 5000; cut n2,n3/n1 --one-way; 2000",
        "kafka 1 0 slow min_insync_replicas=3; 5000; kill n3; 2000; restart n1; 3000",
        "kafka 1 0 slow; 5000; pause n1; 1500; remove n4; 500",
        "kafka 2 0 slow producer.acks=1; 5000; do n4 send a 1; 1; cut n1,n4/others; 5000; heal; 3000",
        "kafka 2 0 slow consumer.group_id=g; 5000; restart n6; 3000; do n1 partitions lamps 3; 3000",
        "kafka 1 0 slow; 5000; do n1 forget lamps; 3000; kill n1; 3000",
        "kafka 1 0 slow; 4000; do n4 send 3; 10; do n4 send-to 1 a 1; 6000",
        "kafka 1 0 slow; 4000; do n1 config lamps min.insync.replicas=3; 1000; kill n3; 3000; do n4 send a 1; 13000; restart n3; 3000",
        "kafka 1 5 slow default_replication_factor=2; 5000; do n3 config lamps unclean.leader.election.enable=true; 1000;"
        "kill n2; 4000; kill n1; 3000; restart n2; 4000; restart n1; 3000",
        "kafka 1 0 slow; 4000; add 2; 3000; kill n1,n2; 3000",
        "kafka 1 1 lab cleanup_policy=compact segment_bytes=100 delete_retention_ms=500 producer.deletes=50; 4000; pause n4; 9000;"
        "restart n4; 1000; link n2 n3 --cut; 100",
    ),
)
