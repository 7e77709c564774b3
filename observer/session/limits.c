#include "session/limits.h"

#include "incidents/incidents.h"
#include "session/session_internal.h"
#include "sim/world/usage.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum { STORED_MIB_MAX = 32, STORED_MIB_PER_NODE = 4 };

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
    const char *parts[] = {
        s->limits.paused ? paused : NULL,
        timeline_trouble(s->timeline),
        s->viewers.incidents ? incidents_unchecked_notice(s->viewers.incidents) : NULL,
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
