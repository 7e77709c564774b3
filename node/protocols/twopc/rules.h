/* What the settings of two-phase commit amount to, in nanoseconds, with the flaws worked in. */
#ifndef ORRERY_TWOPC_RULES_H
#define ORRERY_TWOPC_RULES_H

#include "core/core.h"
#include "twopc.pb-c.h"

struct twopc_rules {
    Twopc__Way way;
    const char *accounts; /* As the setting has them; see accounts_opened(). */
    bool standalone;
    bool read_only;
    bool one_phase;
    bool overdraft;
    bool lazy_ack;
    nsec vote_timeout_ns;
    nsec idle_ns; /* NSEC_NEVER: never. */
    nsec question_ns;
    nsec repeat_ns;
    uint64_t snapshot_bytes; /* UINT64_MAX: never. */
    bool forget_vote;        /* Flaws. */
    bool tell_before_log;
    bool abort_alone;
    bool commit_alone;
    bool prepare_before_log;
    bool never_ask;
    bool commit_after_error;
    bool reset_keeps_transaction;
};

void twopc_defaults(ProtobufCMessage *settings);
/* False and a sentence in `why` when they make no sense. */
bool twopc_accept(const ProtobufCMessage *settings, char *why, size_t size);
void twopc_rules_read(struct twopc_rules *r, const ProtobufCMessage *settings);

/* Takes the next "a:100" off `*rest`. False: there is none, or (*rest not at its end) what stands
 * there is none. */
struct opening {
    struct bytes key;
    struct bytes value;
};
bool twopc_next_opening(const char **rest, struct opening *o);

#endif
