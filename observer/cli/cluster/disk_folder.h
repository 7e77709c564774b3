/* The folder behind `sandbox --disk`. Its file cluster.txt records the protocol, the members and
 * the settings that place the data, because a different cluster would misread or miss that data. */
#ifndef ORRERY_CLI_DISK_FOLDER_H
#define ORRERY_CLI_DISK_FOLDER_H

#include "cli/classroom/string_list.h"
#include "session/session.h"

struct added_node {
    uint32_t node;
    char group[32]; /* Empty for the first group, which holds the servers. */
};

/* What a folder says about the cluster that uses it. */
struct stored_cluster {
    char protocol[64]; /* Empty if it is unknown. */
    uint32_t founders; /* The number of servers that the cluster started with, or 0. */
    struct added_node *added;
    size_t n_added;
    struct strings removed;  /* Node names. */
    struct strings settings; /* KEY=VALUE for each key of subject.layout whose value is known. */
};

struct disk_folder {
    const char *path;
    struct stored_cluster stored;
    struct strings settings; /* The user's settings and the stored ones. */
    uint32_t more_servers;   /* How many servers the user has asked for beyond the stored ones. */
    bool shared;             /* Several protocols have data here, so none may claim the folder. */
    bool recording;          /* The stored members are back, so further commands are recorded. */
};

/* Reads the folder, which need not exist, and completes `wanted` and `nodes` (0 if not given) from
 * it. Returns false and a sentence if they contradict it. Nothing is written. */
bool disk_folder_open(struct disk_folder *f, const char *path, struct cluster_instance *wanted,
                      uint32_t *nodes, char *why, size_t why_size);
/* Adds and removes the nodes that earlier runs did, and writes cluster.txt. Call this before the
 * session's event loop runs, so that no node starts with an incomplete list of members. */
bool disk_folder_restore(struct disk_folder *f, struct session *s, char *why, size_t why_size);
/* Records a command that the session has just carried out. */
bool disk_folder_record(struct disk_folder *f, struct session *s, const Orrery__Command *command,
                        char *why, size_t why_size);
void disk_folder_close(struct disk_folder *f);

void stored_cluster_add(struct stored_cluster *c, uint32_t node, const char *group);

/* disk_contents.c */

struct disk_contents {
    bool has_data;
    bool shared; /* As in struct disk_folder. */
};

/* Infers the cluster from the nodes' files, for a folder from before 1.9.0. If the files fit
 * several protocols, `wanted` is preferred. */
struct disk_contents disk_contents_read(const char *path, const char *wanted,
                                        struct stored_cluster *into);
/* Adds the settings that place the data and that `c` lacks. Returns false and a sentence that asks
 * for them if the files leave them in doubt. */
bool disk_contents_infer_layout(const char *path, struct stored_cluster *c, char *why,
                                size_t why_size);

#endif
