#include "registry/wording.h"

static const struct event_wording events[] = {
    {"Checkpoint done", "Checkpoint finished", 0,
     "{node} finished a checkpoint, so recovery will replay the log from LSN {replay_from}"},
    {"Checkpoint", "Checkpoint started", 0,
     "{node} started a checkpoint with {dirty dirty page/dirty pages}"},
    {"PageFlush", "Page flush", 0,
     "{node} flushed page {page}, which includes changes up to LSN {page_lsn}"},
    {"RecoveryDone", "Recovery", 0,
     "{node} recovered {keys key/keys} by loading {pages page/pages} and replaying {replayed log "
     "record/log records}[, and dropped {malformed unreadable record/unreadable records}]"},
    {0},
};

static const struct state_wording states[] = {
    {"checkpoint", NULL, "idle", NULL, "{node} no longer has a checkpoint in progress"},
    {"checkpoint", NULL, "writing images", NULL, "{node} started writing its dirty pages"},
    {"checkpoint", NULL, "waiting for the disk", NULL,
     "{node} is waiting for its flushed pages to become durable"},
    {0},
};

static const struct command_wording commands[] = {
    {"checkpoint", "starts a checkpoint"},
    {"ask COMMAND", "sends this node a Redis command, as in `ask SET x 7`"},
    {"sync", "syncs the log"},
    {0},
};

const struct wording kv_wording = {.events = events, .states = states, .commands = commands};
