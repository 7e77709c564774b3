/* Measures the time without a leader. The cluster has a leader while the winner of the latest
 * election is running and has not stepped down. */
#include "subjects/raft/measures.h"

#include "raft.pb-c.h"
#include "timeline/processes.h"

#include <math.h>

struct leadership {
    uint64_t term;
    uint32_t leader; /* 0 once it has crashed or stepped down. */
    bool paused;
};

static void follow_process(void *ctx, uint32_t node, enum process_change change)
{
    struct leadership *l = ctx;
    if (node == l->leader && change == PROCESS_ENDED)
        l->leader = 0;
    else if (node == l->leader && (change == PROCESS_HALTED || change == PROCESS_RESUMED))
        l->paused = change == PROCESS_HALTED;
}

static bool has_leader_after(const struct taking *t, const struct entry *e, struct leadership *l)
{
    process_each_change(e, follow_process, l);
    if (e->node == l->leader && taking_trace_is(t, e, "raft.SteppedDown"))
        l->leader = 0;
    if (taking_trace_is(t, e, "raft.Elected")) {
        const struct bytes body = trace_body(e->head.payload);
        Raft__Elected *m = raft__elected__unpack(NULL, body.len, body.base);
        if (m && m->term >= l->term)
            *l = (struct leadership){.term = m->term, .leader = e->node};
        raft__elected__free_unpacked(m, NULL);
    }
    return l->leader && !l->paused;
}

static void measure_time_without_leader(struct taking *t)
{
    struct leadership l = {0};
    struct entry e;
    uint64_t lost = 0, lost_ns = 0, shown[2] = {0};
    double longest = 0;
    bool had_leader = false;
    for (uint64_t at = timeline_oldest(t->source->timeline); taking_step(t, &at, &e);) {
        const bool has_leader = has_leader_after(t, &e, &l);
        if (had_leader && !has_leader && e.ordinal >= t->source->from) {
            lost = e.ordinal;
            lost_ns = e.head.mono_ns;
        } else if (has_leader && lost) {
            const double ms = fmax(0, ((double)e.head.mono_ns - (double)lost_ns) / 1e6);
            taking_sample(t, ms, lost);
            if (ms >= longest) {
                longest = ms;
                shown[0] = lost;
                shown[1] = e.ordinal;
            }
            lost = 0;
        }
        had_leader = has_leader;
    }
    if (lost || l.term == 0) {
        taking_sample(t, INFINITY, lost);
        taking_unknown(t, "the cluster has no leader at the end");
        return;
    }
    taking_shows(t, shown[0]);
    taking_shows(t, shown[1]);
    taking_is(t, longest, "the cluster was without a leader for at most %.0f ms at a time",
              longest);
}

const struct measure raft_measures[] = {
    {"leaderless",
     "ms",
     {{0}},
     measure_time_without_leader,
     OF_THE_LIFE,
     "the longest time from a leader's crash, pause or resignation until there is a leader again; "
     "an isolated leader counts until it steps down or is replaced"},
    {0},
};
