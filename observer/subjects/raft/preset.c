#include "registry/preset.h"
#include "subjects/raft/raft.h"

/* The sandbox's defaults. Pre-vote is off, so an election takes the single round of voting that the
 * Raft paper describes. */
const struct preset raft_preset = {
    .latency_ms = 20,
    .pace = 0.05,
    .formed_ms = 1000,
    .settings = {"pre_vote=false"},
    .setup = {{600, "do n1 ask SET x 7"}, {750, "do n1 ask SET y 3"}},
    .busy_settings = {"snapshot_bytes=1048576", "keep_bytes=262144", "segment_bytes=1048576"},
    .traffic = {"do {node} ask SET bg v{n}", "do {node} ask GET bg"},
    .traffic_interval_ms = 200,
    .actions = {{ACTION_FIRST_STEP, "Kill the leader", "", "kill leader"},
                {ACTION_TOOLBAR, "Write", "leader", "ask {node} SET x {n}"},
                {ACTION_TOOLBAR, "Read", "leader", "ask {node} GET x"},
                {ACTION_NODE_MENU, "Send a write here", "", "ask {node} SET x {n}"},
                {ACTION_NODE_MENU, "Send a read here", "", "ask {node} GET x"},
                {ACTION_NODE_MENU, "Start an election", "follower", "do {node} campaign"}},
    .primer = {.traffic = "The leader sends each write to its followers in an AppendEntries "
                          "message, and commits the write once a majority has stored it. It also "
                          "sends heartbeats, which show that it is alive.",
               .summary = "A follower waits a limited time for the leader's next heartbeat. When "
                          "this election timeout runs out, it starts an election. Each election "
                          "begins a new term, which is a numbered period with at most one leader.",
               .details = "Before an election, a node may hold a pre-vote to test whether it could "
                          "win. A new leader announces itself with an AppendEntries message."},
};
