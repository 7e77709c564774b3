#include "registry/preset.h"
#include "subjects/kafka/kafka.h"

/* The sandbox's defaults. Heartbeats and empty fetches are less frequent than usual, and the
 * brokers' session timeout is shorter. The producers alternate between two keys that hash to
 * different partitions. */
const struct preset kafka_preset = {
    .latency_ms = 40,
    .pace = 0.1,
    .formed_ms = 2500,
    .settings = {"num_partitions=2", "broker_session_timeout_ms=800",
                 "replica_fetch_wait_max_ms=400", "raft.heartbeat_ms=120",
                 "raft.election_ms_min=400", "raft.election_ms_max=800", "raft.pre_vote=false",
                 "producer.rate=1", "producer.keys=hall garage", "producer.draw=in-turn",
                 "producer.values="},
    .stop_clients = "set producers autostart=false",
    .start_clients = "set producers autostart=true",
    .actions = {{ACTION_FIRST_STEP, "Kill broker n1", "", "kill n1"},
                {ACTION_TOOLBAR, "Send a record", "producer", "do {node} send hall {n}"}},
};
