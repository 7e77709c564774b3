/* The past of a fork: what another simulated run was up to an instant.
 *
 * A simulated run hangs on its cluster, its seed and its commands alone. So its past is lived once
 * more, with the same commands at the same instants, and compared with it event by event: it is the
 * same to the bit, or it is refused. From the instant on the comparison tells where the two part.
 *
 * Of a run in a link (shared.h) there is nothing to look at but the hash of what happened. */
#ifndef ORRERY_SESSION_PAST_H
#define ORRERY_SESSION_PAST_H

#include "cluster/cluster.h"
#include "event.pb-c.h"
#include "shared.pb-c.h"
#include "timeline/view/view.h"

struct past;

enum { PAST_SAME, PAST_PARTED, PAST_ALONE }; /* Alone: the other one is not known any further. */

/* Up to an instant of the run that is looked at here, which has got to `now_ns`, and must stay
 * until past_let_go(). `recording`: its file's name, or "". NULL and a sentence: it is of real
 * processes, it did not get that far, or does not tell how it began. */
struct past_end {
    uint64_t ns;    /* All that was at this instant is of the past, */
    uint64_t event; /* but for what came from this one on; 0: nothing. */
};
struct past *past_new(struct timeline_view *of, uint64_t now_ns, const char *recording,
                      struct past_end end, char *why, size_t why_size);
/* Before it is lived: it ends at `ns`, where the other run has not been yet. What lies in between
 * is lived as if that went on by itself, and compared with nothing. */
void past_extend(struct past *p, uint64_t ns);
/* Before it is lived: it has a user's program, which may have been edited since. Only what the
 * program writes to stdout is compared, and a past that differs is played to its end anyway. */
void past_allow_changes(struct past *p);
/* Call this if the other run is still going. When the fork gets ahead of that run, the comparison
 * is deferred to past_catch_up() instead of ending as PAST_ALONE. */
void past_expect_more(struct past *p);
/* Of a run in a link: takes it, also where that fails. */
struct past *past_of_shared(Orrery__SharedRun *run, char *why, size_t why_size);
void past_free(struct past *p);
/* The other run goes. What was found out stays. */
void past_let_go(struct past *p);

/* How the other run began; lives as long as the past. Its load is NULL where it had none. */
struct past_cluster {
    const struct cluster_group *groups;
    size_t n_groups;
    const struct cluster_load *load;
    const struct world_options *world; /* NULL: the usual one. */
    Orrery__Level level;
    uint64_t seed;
    bool older; /* As in cluster_spec. */
    uint32_t edition;
    uint64_t base_latency_ns;
    bool watchable;
};
struct past_cluster past_cluster(const struct past *p);

/* Lives as long; of a run in a link without the other one's name. */
const Orrery__Forked *past_forked(const struct past *p);
const Orrery__SharedRun *past_shared(const struct past *p); /* NULL: it is of none. */
size_t past_commands(const struct past *p); /* How many there are up to the instant. */
/* The next command, and when it was given: NULL when none is left up to the instant. */
const Orrery__Operator *past_command(const struct past *p, uint64_t *ns);
/* What its lab was told next, where that comes before the next command; NULL. */
const Orrery__LabTold *past_told(const struct past *p, uint64_t *ns);
void past_next(struct past *p);

/* For each entry of the fork, in its order. */
void past_compare(struct past *p, const struct entry *e);
/* Compares the deferred events of the fork, as far as the other run has come by now. */
void past_catch_up(struct past *p, struct timeline *fork);
/* The past is over, and the fork's newest entry is this one: nothing that was is missing. */
void past_over(struct past *p, uint64_t newest);
/* PAST_SAME so far, or where it ceased to be: the fork's event, and when that was. */
int past_parted(const struct past *p, uint64_t *ordinal, uint64_t *ns);
/* How many figures had other last digits: the past is of an older version, see
 * base/message_compare.h. */
uint64_t past_figures(const struct past *p);
/* Returns false if the repeated past differs from the original in a way that must end the fork. */
bool past_is_acceptable(const struct past *p);

/* Returns whether `fork` can have been forked from `run`. Names come from seeds and are used again,
 * so the original's start decides. For an older fork that lacks it, any earlier start will do. */
bool past_is_origin(const Orrery__RunInfo *run, const Orrery__RunInfo *fork);
/* Compares a fork's recording with the recording of its original. The result has no commands, and
 * serves only past_parted(). */
struct past *past_of_recordings(struct timeline *original, struct timeline *fork);

#endif
