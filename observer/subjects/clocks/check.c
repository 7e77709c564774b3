/* Compares what the nodes conclude from their own clocks with the true time of their events. A case
 * in which the user has broken an assumption about the clocks is excused instead of failed. */
#include "subjects/clocks/check_assumptions.h"

#include "base/must.h"
#include "clocks.pb-c.h"

#include <inttypes.h>
#include <stdlib.h>

enum { JOINED, SERVED, ESTIMATED, GRANTED, ACQUIRED, CHECKED, EXPIRED, STORED, STAMPED, ACKED };
enum { ROUNDING_NS = 1000 };
enum { LATE_TIMER_MS = 500 }; /* A real process may handle a timer this late. */

static const char drift_excuse[] =
    "the assumption that clocks drift by at most max_drift_ppm was broken";

const struct excuse clocks_jump_excuse = {"commit was out of order", "commits were out of order",
                                          "the server's wall clock had jumped"};

struct point {
    uint64_t event, ns; /* The event is 0 if there has been none. */
};

struct member {
    uint32_t server;
    /* The highest token that the server has granted, or that a storage node has accepted. */
    uint64_t token, token_event;
    /* A client's latest grant, and the basis of its latest range. */
    struct point acquired;
    bool holds;
    uint32_t boot;         /* The incarnation that acquired the lease. */
    uint64_t remaining_ns; /* The time that it had left then, on its own clock. */
    uint64_t overlapped;   /* The latest grant to another client that was counted as an overlap. */
    struct reliance lease, range;
    /* The server's latest reading, and its cluster's highest acknowledged commit. */
    struct point served, acknowledged;
    int64_t served_reading, timestamp;
    struct reliance commit;
};

struct audit {
    struct check *check;
    struct assumptions assumptions;
    struct member members[CLOCKS_SLOTS];
    bool has_ended; /* The user has ended the run, so a client's silence means nothing. */
};

/* Returns a true time that is not later than `age_ns` ago on a node's own clock. */
static uint64_t time_ago(const struct entry *e, uint64_t age_ns)
{
    const uint64_t longest_ns = age_ns + age_ns / 8; /* A clock can be at most 10% slow. */
    return e->head.mono_ns > longest_ns ? e->head.mono_ns - longest_ns : 0;
}

static struct reliance reliance_of(const struct audit *a, const struct entry *e, uint64_t age_ns,
                                   uint32_t bound_ppm)
{
    return (struct reliance){e->node, a->members[e->node].server, time_ago(e, age_ns), bound_ppm};
}

/* A real process also loses its accumulated drift when it restarts. */
static bool server_clock_jumped(const struct audit *a, struct reliance r)
{
    const struct assumptions *s = &a->assumptions;
    const struct witness *w = check_witness(a->check, r.server);
    return assumptions_changed_since(s, r.server, s->jumped_ns[r.server], r.since_ns) ||
           (!a->check->simulated && s->rate_changed_ns[r.server] && w && w->up_at > r.since_ns);
}

static void on_estimated(struct audit *a, const struct entry *e, const Clocks__Estimated *m)
{
    static const struct excuse drifted = {"range missed the server's time",
                                          "ranges missed the server's time", drift_excuse};
    const struct reliance r = reliance_of(a, e, m->age_ns, m->max_drift_ppm);
    const struct assumptions *s = &a->assumptions;
    const struct member *server = &a->members[r.server];
    a->members[e->node].range = r;
    /* The server's time is known only while its clock has run evenly since its latest reading. */
    if (!server->served.event || server_clock_jumped(a, r) ||
        assumptions_changed_since(s, r.server, s->rate_changed_ns[r.server], r.since_ns))
        return;
    const double elapsed = (double)e->head.mono_ns - (double)server->served.ns;
    const double time =
        (double)server->served_reading + elapsed * (1 + assumptions_drift_ppm(s, r.server) / 1e6);
    const double early = (double)m->earliest_ns - time, late = time - (double)m->latest_ns;
    struct finding *f = check_find(a->check, "clocks", "interval");
    f->judged++;
    if (early <= ROUNDING_NS && late <= ROUNDING_NS)
        return;
    if (assumptions_drift_broken(s, r))
        check_excuse_harm(a->check, f, &drifted, server->served.event, e->ordinal);
    else
        finding_refute(f, (uint64_t[]){server->served.event, e->ordinal}, 2,
                       "the server's time was %.3f ms outside the range of n%u",
                       (early > late ? early : late) / 1e6, e->node);
}

/* Handles evidence that a client still considered itself the holder at the true time `held_ns`. */
static void check_holder(struct audit *a, uint32_t client, uint64_t held_ns)
{
    static const struct excuse drifted = {"lease overlapped another", "leases overlapped others",
                                          drift_excuse};
    struct member *holder = &a->members[client];
    for (uint32_t node = 1; node < CLOCKS_SLOTS && holder->holds; node++) {
        const struct member *other = &a->members[node];
        if (node == client || other->server != holder->server ||
            other->acquired.event <= holder->overlapped ||
            other->acquired.ns < holder->acquired.ns || other->acquired.ns + ROUNDING_NS >= held_ns)
            continue;
        struct finding *f = check_find(a->check, "clocks", "one-holder");
        holder->overlapped = other->acquired.event;
        if (assumptions_drift_broken(&a->assumptions, holder->lease))
            check_excuse_harm(a->check, f, &drifted, holder->acquired.event, other->acquired.event);
        else
            finding_refute(f, (uint64_t[]){holder->acquired.event, other->acquired.event}, 2,
                           "n%u acquired the lease while n%u still considered itself the holder",
                           node, client);
    }
}

/* Returns the earliest true time at which the client's timer for its lease can end. */
static uint64_t timer_end(const struct audit *a, uint32_t client)
{
    const struct member *holder = &a->members[client];
    const double ppm = assumptions_fastest_ppm(&a->assumptions, client, holder->acquired.ns);
    return holder->acquired.ns + (uint64_t)((double)holder->remaining_ns / (1 + ppm / 1e6));
}

static bool is_holding(const struct audit *a, uint32_t client)
{
    const struct witness *w = a->members[client].holds ? check_witness(a->check, client) : NULL;
    return w && w->alive && w->boot == a->members[client].boot;
}

/* A running client reports the end of its lease on time, so its silence shows that it still holds
 * the lease. A real process can be stalled, so it is suspected only if its clock has been set. */
static bool silence_counts(const struct audit *a, uint32_t client)
{
    return !check_witness(a->check, client)->paused &&
           (a->check->simulated ||
            a->assumptions.jumped_ns[client] > a->members[client].lease.since_ns);
}

/* Finds an overlap without waiting for the next event of the earlier holder. */
static void check_silent_holders(struct audit *a)
{
    const uint64_t now = a->check->now,
                   late_ns = a->check->simulated ? 0 : LATE_TIMER_MS * NS_PER_MS;
    for (uint32_t node = 1; node < CLOCKS_SLOTS; node++) {
        if (!is_holding(a, node))
            continue;
        const uint64_t end_ns = timer_end(a, node);
        const bool is_overdue = silence_counts(a, node) && now > end_ns + late_ns &&
                                now > check_witness(a->check, node)->disturbed_at + late_ns;
        check_holder(a, node, is_overdue ? now - late_ns + 2 * (uint64_t)ROUNDING_NS : end_ns);
    }
}

/* A real run can end before a client's silence has lasted long enough to count. */
static void check_last_holders(struct audit *a)
{
    check_silent_holders(a);
    for (uint32_t node = 1; node < CLOCKS_SLOTS; node++) {
        const struct member *holder = &a->members[node];
        if (!is_holding(a, node) || !silence_counts(a, node))
            continue;
        for (const struct member *other = a->members; other < a->members + CLOCKS_SLOTS; other++)
            if (other->server == holder->server && other->acquired.event > holder->acquired.event &&
                other->acquired.event > holder->overlapped && !a->check->simulated)
                finding_unknown(check_find(a->check, "clocks", "one-holder"),
                                "the run ended before n%u had reported the end of its lease, "
                                "which another client had already acquired",
                                node);
    }
}

static void on_acquired(struct audit *a, const struct entry *e, const Clocks__Acquired *m)
{
    struct member *client = &a->members[e->node];
    const struct reliance earlier = client->lease;
    const bool renews = client->holds;
    check_holder(a, e->node, e->head.mono_ns);
    check_find(a->check, "clocks", "one-holder")->judged++;
    client->holds = true;
    client->boot = e->boot;
    client->remaining_ns =
        m->remaining_ms ? (m->remaining_ms - 1) * NS_PER_MS : 0; /* Rounded up. */
    client->acquired = (struct point){e->ordinal, e->head.mono_ns};
    client->lease = reliance_of(a, e, m->age_ns, m->max_drift_ppm);
    /* A renewal never shortens a lease, so the earlier grant may still decide when it ends. */
    if (renews && assumptions_drift_broken(&a->assumptions, earlier))
        client->lease = earlier;
}

static void on_granted(struct audit *a, const struct entry *e, const Clocks__Granted *m)
{
    struct member *server = &a->members[e->node];
    struct finding *f = check_find(a->check, "clocks", "tokens");
    if (m->renewal)
        return;
    f->judged++;
    if (m->token <= server->token) {
        finding_refute(f, (uint64_t[]){server->token_event, e->ordinal}, 2,
                       "n%u granted token %" PRIu64 " after it had granted token %" PRIu64, e->node,
                       m->token, server->token);
        return;
    }
    server->token = m->token;
    server->token_event = e->ordinal;
}

static void on_stored(struct audit *a, const struct entry *e, const Clocks__Stored *m)
{
    static const struct excuse unfenced = {"write with an outdated token was accepted",
                                           "writes with outdated tokens were accepted",
                                           "fencing was turned off"};
    struct member *storage = &a->members[e->node];
    struct finding *f = check_find(a->check, "clocks", "fenced");
    f->judged++;
    if (m->token >= storage->token) {
        storage->token = m->token;
        storage->token_event = e->ordinal;
    } else if (!m->fencing) {
        check_excuse_harm(a->check, f, &unfenced, storage->token_event, e->ordinal);
    } else {
        finding_refute(f, (uint64_t[]){storage->token_event, e->ordinal}, 2,
                       "n%u accepted token %" PRIu64 " after it had accepted token %" PRIu64,
                       e->node, m->token, storage->token);
    }
}

static void on_stamped(struct audit *a, const struct entry *e, const Clocks__Stamped *m)
{
    static const struct excuse drifted = {"commit was out of order", "commits were out of order",
                                          drift_excuse};
    const struct member *client = &a->members[e->node], *server = &a->members[client->server];
    struct finding *f = check_find(a->check, "clocks", "commit-order");
    if (!server->acknowledged.event || server->acknowledged.ns > e->head.mono_ns)
        return;
    f->judged++;
    if (m->timestamp_ns > server->timestamp)
        return;
    if (server_clock_jumped(a, client->range) || server_clock_jumped(a, server->commit))
        check_excuse_harm(a->check, f, &clocks_jump_excuse, server->acknowledged.event, e->ordinal);
    else if (assumptions_drift_broken(&a->assumptions, client->range) ||
             assumptions_drift_broken(&a->assumptions, server->commit))
        check_excuse_harm(a->check, f, &drifted, server->acknowledged.event, e->ordinal);
    else
        finding_refute(f, (uint64_t[]){server->acknowledged.event, e->ordinal}, 2,
                       "n%u chose a timestamp %.3f ms below that of a commit that n%u had already "
                       "acknowledged",
                       e->node, ((double)server->timestamp - (double)m->timestamp_ns) / 1e6,
                       server->commit.client);
}

/* A commit whose wait the user has chosen has no guarantee. */
static void on_acknowledged(struct audit *a, const struct entry *e, const Clocks__Acknowledged *m)
{
    const struct member *client = &a->members[e->node];
    struct member *server = &a->members[client->server];
    if (m->fixed_wait || (server->acknowledged.event && m->timestamp_ns < server->timestamp))
        return;
    server->acknowledged = (struct point){e->ordinal, e->head.mono_ns};
    server->timestamp = m->timestamp_ns;
    server->commit = client->range;
}

static void handle_trace(struct audit *a, const struct entry *e, int trace, const void *m)
{
    struct member *member = &a->members[e->node];
    if (trace == JOINED) {
        member->server = ((const Clocks__Joined *)m)->server;
        member->holds = false;
    } else if (trace == SERVED) {
        member->served = (struct point){e->ordinal, e->head.mono_ns};
        member->served_reading = ((const Clocks__Served *)m)->t3_ns;
    } else if (trace == ESTIMATED) {
        on_estimated(a, e, m);
    } else if (trace == GRANTED) {
        on_granted(a, e, m);
    } else if (trace == ACQUIRED) {
        on_acquired(a, e, m);
    } else if (trace == CHECKED) {
        check_holder(a, e->node, e->head.mono_ns);
    } else if (trace == EXPIRED) {
        check_holder(a, e->node, time_ago(e, ((const Clocks__Expired *)m)->late_ns));
        member->holds = false;
    } else if (trace == STORED) {
        on_stored(a, e, m);
    } else if (trace == STAMPED) {
        on_stamped(a, e, m);
    } else {
        on_acknowledged(a, e, m);
    }
}

static void check_event(void *state, const struct entry *e, int trace)
{
    static const ProtobufCMessageDescriptor *const types[] = {
        [JOINED] = &clocks__joined__descriptor,       [SERVED] = &clocks__served__descriptor,
        [ESTIMATED] = &clocks__estimated__descriptor, [GRANTED] = &clocks__granted__descriptor,
        [ACQUIRED] = &clocks__acquired__descriptor,   [CHECKED] = &clocks__checked__descriptor,
        [EXPIRED] = &clocks__expired__descriptor,     [STORED] = &clocks__stored__descriptor,
        [STAMPED] = &clocks__stamped__descriptor,     [ACKED] = &clocks__acknowledged__descriptor};
    struct audit *a = state;
    if (e->head.body == ORRERY__EVENT__BODY_OPERATOR) {
        const Orrery__Operator *o = check_unpack_event(a->check, e, &orrery__operator__descriptor);
        if (o && o->command && o->command->verb_case == ORRERY__COMMAND__VERB_CLOCK)
            assumptions_handle_command(&a->assumptions, o->command->clock);
    }
    const void *m = trace < 0 ? NULL : check_unpack_trace(a->check, e, types[trace]);
    const Clocks__Joined *joined = trace == JOINED ? m : NULL;
    if (joined && joined->role == CLOCKS__ROLE__SPARE)
        return;
    if (m && (e->node >= CLOCKS_SLOTS || (joined && joined->server >= CLOCKS_SLOTS)))
        check_give_up(a->check, &clocks_checker, "only nodes n1 to n8 can be checked");
    else if (m)
        handle_trace(a, e, trace, m);
    if (a->check->shutting_down && !a->has_ended)
        check_last_holders(a);
    a->has_ended = a->check->shutting_down;
    if (!a->has_ended && (trace == ACQUIRED || !a->check->simulated))
        check_silent_holders(a);
}

static void *create_checker(struct check *c)
{
    struct audit *a = must_alloc(1, sizeof *a);
    a->check = a->assumptions.check = c;
    return a;
}

static void free_checker(void *state)
{
    struct audit *a = state;
    free(a->assumptions.history);
    free(a);
}

static const char *const traces[] = {
    [JOINED] = "clocks.Joined",
    [SERVED] = "clocks.Served",
    [ESTIMATED] = "clocks.Estimated",
    [GRANTED] = "clocks.Granted",
    [ACQUIRED] = "clocks.Acquired",
    [CHECKED] = "clocks.Checked",
    [EXPIRED] = "clocks.Expired",
    [STORED] = "clocks.Stored",
    [STAMPED] = "clocks.Stamped",
    [ACKED] = "clocks.Acknowledged",
    NULL,
};

static const struct invariant invariants[] = {
    {.name = "interval",
     .holds = "each client's range contained the server's time",
     .harm = "A client's range missed the server's time"},
    {.name = "one-holder",
     .holds = "no two clients considered themselves the holder of the lease at the same time",
     .harm = "Two clients held the lease at the same time"},
    {.name = "tokens",
     .holds = "each new lease had a higher token than all earlier ones",
     .harm = "The server reused a token"},
    {.name = "fenced",
     .holds = "no storage node accepted a token below one that it had accepted",
     .harm = "A storage node accepted an outdated token"},
    {.name = "commit-order",
     .holds = "each commit had a higher timestamp than those acknowledged before it began",
     .harm = "A later commit got an earlier timestamp"},
    {0},
};

const struct checker clocks_checker = {.invariants = invariants,
                                       .traces = traces,
                                       .needs_all = true,
                                       .begin = create_checker,
                                       .entry = check_event,
                                       .free = free_checker};
