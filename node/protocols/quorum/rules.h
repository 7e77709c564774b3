/* Settings, read once. */
#ifndef ORRERY_QUORUM_RULES_H
#define ORRERY_QUORUM_RULES_H

#include "core/core.h"
#include "quorum.pb-c.h"

enum { REPLICAS_MAX = 15 };

struct sizes {
    uint32_t n;
    uint32_t r;
    uint32_t w;
};

struct named { /* Replicas by their names; none: the first N members. */
    node_id all[REPLICAS_MAX];
    uint32_t n;
};

struct quorum_rules {
    struct sizes sizes;
    bool sloppy;
    bool read_repair;
    bool hinted_handoff;
    bool read_first;
    nsec timeout_ns;
    nsec missing_ns;
    nsec handoff_ns;
    nsec window_ns;
    nsec store_ns;
    Quorum__Legs legs;
    uint32_t legs_times;
    struct named replicas;
    struct named former;
    uint64_t snapshot_bytes;
    /* Flaws. */
    bool no_overlap;
    bool count_substitutes;
    bool plain_vectors;
    bool reuse_actor;
    bool no_read_repair;
    bool confirm_early;
    bool resend_old_values;
    bool shared_context;
};

void quorum_defaults(ProtobufCMessage *settings);
bool quorum_accept(const ProtobufCMessage *settings, char *why, size_t size);
void quorum_rules_read(struct quorum_rules *r, const ProtobufCMessage *settings);

#endif
