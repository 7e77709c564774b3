/* A preset makes a protocol's sandbox easy to watch, and lists the buttons that the sandbox offers.
 *
 * Commands are written as a user types them, with three placeholders: {node} is a running node, {n}
 * is a number that increases with each use, and {last} is the cluster's last initial node. */
#ifndef ORRERY_REGISTRY_PRESET_H
#define ORRERY_REGISTRY_PRESET_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { PRESET_LIST_MAX = 12, PRESET_ACTIONS_MAX = 6 };

/* Where the sandbox shows an action's button. The values match the protobuf enum
 * SandboxAction.Place. */
enum action_place { ACTION_FIRST_STEP, ACTION_TOOLBAR, ACTION_NODE_MENU };

struct preset_action {
    enum action_place place;
    const char *label;
    const char *role; /* The role that {node} must have, or "" for any node. */
    const char *command;
};

struct preset_step {
    uint32_t at_ms; /* When to run the command, in cluster time since the nodes started. */
    const char *command;
};

/* The sentences with which the terminal explains the protocol's terms. Each may be NULL. */
struct preset_primer {
    const char *traffic; /* Shown above the routine traffic, and above a request. */
    const char *summary; /* Shown above the summary of a fault or a repair. */
    const char *details; /* Shown above the whole incident. */
};

/* A sandbox's settings, startup commands and buttons. Each array ends at its first empty entry. */
struct preset {
    uint32_t nodes; /* The number of nodes, or 0 for the protocol's default. */
    /* The most nodes that the protocol's tables hold, or 0 if they grow. Commands refuse a larger
     * cluster, but one that an earlier release has stored still opens. */
    uint32_t nodes_max;
    uint32_t latency_ms;
    double pace;
    /* The cluster runs at full speed until this time, and at `pace` afterward. */
    uint32_t formed_ms;
    const char *settings[PRESET_LIST_MAX];
    /* The settings of a simulated sandbox that is not watchable. Its clients write constantly and
     * its disks are in memory, so its logs must be compacted early. */
    const char *busy_settings[PRESET_LIST_MAX];
    struct preset_step setup[PRESET_LIST_MAX];
    /* `traffic on` alternates between these two commands. The first goes to the second-to-last
     * server, and the second goes to the last server. */
    const char *traffic[2];
    uint32_t traffic_interval_ms;
    bool starts_with_traffic;
    /* If client nodes generate the traffic, `traffic off` and `traffic on` run these commands. */
    const char *stop_clients, *start_clients;
    struct preset_action actions[PRESET_ACTIONS_MAX];
    struct preset_primer primer;
};

struct preset_values {
    uint32_t node;
    uint32_t last;
    uint64_t n;
};

/* Replaces the placeholders in `text`, except those whose value is 0. */
void preset_expand(const char *text, struct preset_values values, char *into, size_t size);

/* Returns false and a sentence if a new cluster of the protocol cannot have that many nodes. */
bool preset_allows_nodes(const char *protocol, uint64_t nodes, char *why, size_t why_size);

#endif
