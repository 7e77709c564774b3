/* A leader election, as in section 5.2 of the Raft paper. A node that hears no heartbeat starts a
 * new term and requests votes. Each node votes at most once per term, and a candidate needs a
 * majority, so no term can have two leaders. */
#include "base/check.h"
#include "core/fsm.h"
#include "core/settings.h"
#include "election.pb-c.h"
#include "schema_election.h"

enum { FOLLOWER, CANDIDATE, LEADER };
enum { VOTE_LOG = 0, VOTE_RECORD = 1, VOTERS_MAX = 64, HEARTBEATS_PER_TIMEOUT = 3 };

struct election {
    struct core_config config;
    nsec timeout;
    bool ignores_majority; /* The injected bug. */
    uint8_t role;
    uint64_t term;
    uint64_t voted_term; /* The latest term in which this node has voted. */
    uint64_t votes;      /* Bit i is set if config.members[i] has voted for this candidate. */
    node_id leader;
    nsec timer_started, deadline;
};

static const struct fsm_state role_states[] = {
    [FOLLOWER] = {"follower", 1U << CANDIDATE, STATE_PLAIN},
    [CANDIDATE] = {"candidate", 1U << FOLLOWER | 1U << LEADER, STATE_TRYING},
    [LEADER] = {"leader", 1U << FOLLOWER, STATE_IN_CHARGE},
};
static const struct fsm_table roles = {"role", role_states, 3};

static void become(struct election *e, uint8_t role, struct out *out)
{
    if (e->role != role)
        fsm_move(&e->role, role, &roles, 0, out);
}

/* The timeout is random, so that two nodes rarely become candidates at the same time. */
static void reset_timer(struct election *e, nsec now, struct out *out)
{
    e->timer_started = now;
    e->deadline = now + e->timeout + out_random(out, e->timeout);
}

/* The members include this node, so a candidate gets its own vote like any other. */
static void broadcast(const struct election *e, const Election__Message *m, struct out *out)
{
    out_send_many(out, e->config.members, e->config.n_members, TRANSPORT_DATAGRAM, &m->base);
}

static void start_election(struct election *e, nsec now, struct out *out)
{
    Election__Candidacy event = ELECTION__CANDIDACY__INIT;
    Election__RequestVote request = ELECTION__REQUEST_VOTE__INIT;
    Election__Message m = ELECTION__MESSAGE__INIT;
    request.term = event.term = ++e->term;
    event.leader = e->leader;
    event.waited_ns = now - e->timer_started;
    out_trace(out, &event.base);
    become(e, CANDIDATE, out);
    e->votes = 0;
    m.kind_case = ELECTION__MESSAGE__KIND_REQUEST_VOTE;
    m.request_vote = &request;
    broadcast(e, &m, out);
    reset_timer(e, now, out);
}

static void send_heartbeats(struct election *e, nsec now, struct out *out)
{
    Election__Heartbeat heartbeat = ELECTION__HEARTBEAT__INIT;
    Election__Message m = ELECTION__MESSAGE__INIT;
    heartbeat.term = e->term;
    m.kind_case = ELECTION__MESSAGE__KIND_HEARTBEAT;
    m.heartbeat = &heartbeat;
    broadcast(e, &m, out);
    e->deadline = now + e->timeout / HEARTBEATS_PER_TIMEOUT;
}

static void follow(struct election *e, uint64_t term, nsec now, struct out *out)
{
    e->term = term;
    become(e, FOLLOWER, out);
    reset_timer(e, now, out);
}

/* A send waits until the log is durable, so a node that restarts cannot vote twice. */
static void on_request_vote(struct election *e, const struct input *in, uint64_t term,
                            struct out *out)
{
    Election__Voted voted = ELECTION__VOTED__INIT;
    Election__Vote vote = ELECTION__VOTE__INIT;
    Election__Message m = ELECTION__MESSAGE__INIT;
    if (term > e->term)
        follow(e, term, in->now, out);
    if (term < e->term || term == e->voted_term)
        return;
    vote.term = voted.term = e->voted_term = term;
    voted.candidate = in->message.from;
    out_append(out, VOTE_LOG, VOTE_RECORD, out_pack(out, &voted.base));
    out_trace(out, &voted.base);
    m.kind_case = ELECTION__MESSAGE__KIND_VOTE;
    m.vote = &vote;
    out_send(out, in->message.from, TRANSPORT_DATAGRAM, &m.base);
}

/* Only the founders' votes count, because every node agrees on who the founders are. */
static void on_vote(struct election *e, const struct input *in, uint64_t term, struct out *out)
{
    Election__Elected event = ELECTION__ELECTED__INIT;
    uint32_t count = 0, needed = e->ignores_majority ? 1 : e->config.n_founders / 2 + 1;
    if (e->role != CANDIDATE || term != e->term)
        return;
    for (uint32_t i = 0; i < e->config.n_founders; i++) {
        if (e->config.members[i] == in->message.from)
            e->votes |= UINT64_C(1) << i;
        count += e->votes >> i & 1;
    }
    if (count < needed)
        return;
    event.term = term;
    out_trace(out, &event.base);
    become(e, LEADER, out);
    e->leader = e->config.self;
    send_heartbeats(e, in->now, out);
}

static void on_heartbeat(struct election *e, const struct input *in, uint64_t term, struct out *out)
{
    if (term < e->term || in->message.from == e->config.self)
        return;
    follow(e, term, in->now, out);
    e->leader = in->message.from;
}

static void on_message(struct election *e, const struct input *in, struct out *out)
{
    const Election__Message *m =
        (Election__Message *)out_unpack(out, &election__message__descriptor, in->message.body);
    switch (m ? m->kind_case : ELECTION__MESSAGE__KIND__NOT_SET) {
    case ELECTION__MESSAGE__KIND_REQUEST_VOTE:
        on_request_vote(e, in, m->request_vote->term, out);
        break;
    case ELECTION__MESSAGE__KIND_VOTE:
        on_vote(e, in, m->vote->term, out);
        break;
    case ELECTION__MESSAGE__KIND_HEARTBEAT:
        on_heartbeat(e, in, m->heartbeat->term, out);
        break;
    default:
        out_violation(out, in->message.from, "the message is malformed", in->message.body);
    }
}

static void recover_vote(struct election *e, struct bytes record, struct out *out)
{
    const Election__Voted *voted =
        (Election__Voted *)out_unpack(out, &election__voted__descriptor, record);
    if (voted)
        e->term = e->voted_term = voted->term;
}

static void step(void *core, const struct input *in, struct out *out)
{
    struct election *e = core;
    if (in->kind == INPUT_RECORD)
        recover_vote(e, in->record.body, out);
    else if (in->kind == INPUT_START)
        reset_timer(e, in->now, out);
    else if (in->kind == INPUT_MESSAGE)
        on_message(e, in, out);
    else if (in->kind == INPUT_SETTINGS)
        e->timeout = ((const Election__Settings *)in->settings)->timeout_ms * NSEC_PER_MS;
    else if (in->kind == INPUT_WAKE && e->role == LEADER)
        send_heartbeats(e, in->now, out);
    else if (in->kind == INPUT_WAKE)
        start_election(e, in->now, out);
}

static void init(void *core, const struct core_config *config)
{
    const Election__Settings *settings = (const Election__Settings *)config->settings;
    *(struct election *)core = (struct election){.config = *config,
                                                 .timeout = settings->timeout_ms * NSEC_PER_MS,
                                                 .ignores_majority = settings->n_flaws > 0,
                                                 .deadline = NSEC_NEVER};
}

static void defaults(ProtobufCMessage *settings)
{
    ((Election__Settings *)settings)->timeout_ms = 600;
}

static bool accept(const ProtobufCMessage *settings, char *why, size_t size)
{
    uint32_t timeout_ms = ((const Election__Settings *)settings)->timeout_ms;
    return settings_within("timeout_ms", timeout_ms, 10, 60000, why, size);
}

static uint32_t nodes_max(const ProtobufCMessage *settings)
{
    (void)settings;
    return VOTERS_MAX;
}

static nsec deadline(const void *core)
{
    return ((const struct election *)core)->deadline;
}

static void view(const void *core, struct out *out)
{
    Election__NodeView v = ELECTION__NODE_VIEW__INIT;
    v.term = ((const struct election *)core)->term;
    out_view(out, &v.base);
}

static void check(const void *core)
{
    const struct election *e = core;
    CHECK(e->voted_term <= e->term);
}

static const struct fsm_table *const machines[] = {&roles, NULL};
static const char *const logs[] = {[VOTE_LOG] = "vote", NULL};
static const ProtobufCMessageDescriptor *const traces[] = {&election__candidacy__descriptor,
                                                           &election__voted__descriptor,
                                                           &election__elected__descriptor, NULL};

const struct core_ops election_ops = {
    .name = "election",
    .summary = "a leader election by majority vote",
    .usual_nodes = 3,
    .size = sizeof(struct election),
    .message = &election__message__descriptor,
    .settings = &election__settings__descriptor,
    .view_type = &election__node_view__descriptor,
    .traces = traces,
    .machines = machines,
    .logs = logs,
    .schema = schema_election,
    .defaults = defaults,
    .accept = accept,
    .nodes_max = nodes_max,
    .init = init,
    .step = step,
    .deadline = deadline,
    .view = view,
    .check = check,
};
