#include "session/limits.h"

#include "base/now.h"
#include "io/shutdown.h"
#include "session/session_internal.h"
#include "sim/world/usage.h"
#include "viewers/narration.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum { STORED_MIB_MAX = 32, STORED_MIB_PER_NODE = 4 };

/* A shorter step is always completed, so that a fork can repeat the run up to its last event. */
static const uint64_t long_step_ns = 50000000;

bool limits_allow_nodes(const struct session *s, uint64_t nodes, char *why, size_t why_size)
{
    bool local_processes = !s->options.simulated && !s->options.agents;
    return s->groups.n == 0 ||
           cluster_fits_memory(s->groups.all[0].instances, nodes, local_processes, why, why_size);
}

bool limits_allow_start(const struct session *s, char *why, size_t why_size)
{
    if (s->options.disks && (s->options.simulated || s->options.agents)) {
        (void)snprintf(why, why_size, "--disk cannot keep the data of this cluster, because %s",
                       s->options.simulated
                           ? "simulated disks exist only in memory; remove --disk or --sim"
                           : "its nodes store their disks on the agents; remove --disk");
        return false;
    }
    return limits_allow_nodes(s, groups_nodes(s->groups.all, s->groups.n), why, why_size);
}

static bool must_end_now(void *ctx)
{
    const struct session *s = ctx;
    uint64_t now = now_awake(), deadline = s->options.deadline_ns;
    return now - s->step_began_ns > long_step_ns &&
           (shutdown_is_requested() || (deadline && now >= deadline));
}

void limits_simulate(struct session *s, uint64_t until_ns)
{
    s->step_began_ns = now_awake();
    if (!s->viewers.loop) /* The owner of a detached session decides when it ends. */
        cluster_sim_run(s->cluster, until_ns);
    else if (!cluster_sim_run_unless(s->cluster, until_ns, must_end_now, s))
        session_end(s);
}

void limits_tick(struct session *s)
{
    if (!s->options.simulated || s->options.replay || s->options.rushed || s->reliving ||
        s->ending || !(s->cluster->ops->pace(s->cluster) > 0))
        return;
    uint64_t mib = cluster_sim_stored_bytes(s->cluster) >> 20;
    /* A user who resumes the run has accepted its size, so the next pause comes at twice that. */
    s->limits.paused = mib >= STORED_MIB_MAX && mib >= 2 * s->limits.paused_at_mib &&
                       mib / STORED_MIB_PER_NODE >= s->cluster->ops->nodes(s->cluster);
    if (!s->limits.paused)
        return;
    char why[200];
    s->limits.paused_at_mib = mib;
    (void)act_by_itself(s, "pace 0", "", why, sizeof why);
}

const char *limits_notice(struct session *s)
{
    char paused[160], *notice = s->limits.notice;
    (void)snprintf(paused, sizeof paused,
                   "the run was paused because its simulated disks hold %" PRIu64
                   " MiB, which are kept in memory ('pace 1' resumes it)",
                   s->limits.paused_at_mib);
    struct unchecked unchecked = narration_unchecked(&s->viewers);
    const char *parts[] = {
        s->limits.paused ? paused : NULL,
        timeline_trouble(s->timeline),
        unchecked.from && !unchecked.is_brief ? unchecked.notice : NULL,
    };
    notice[0] = 0;
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        size_t used = strlen(notice);
        if (parts[i])
            (void)snprintf(notice + used, sizeof s->limits.notice - used, "%s%s", used ? "; " : "",
                           parts[i]);
    }
    return notice[0] ? notice : NULL;
}
