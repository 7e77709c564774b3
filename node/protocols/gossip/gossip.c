#include "protocols/gossip/gossip.h"

#include "base/check.h"
#include "protocols/gossip/state.h"
#include "schema_gossip.h"

enum {
    NUMBERS_MAX = 1 << 30,
    MOST_LATE = 2, /* Part of a ping's time-out. */
    SEGMENT_BYTES = 4096,
};

/* Those that the cluster began with. The first few are known as seeds, of whom nothing is known
 * yet; or all are, as what a first life says of itself. */
static void found(struct gossip *n, struct out *out)
{
    bool all = n->rules.seeds == 0;
    member_reserve(n, all ? n->n_founders : 0);
    for (uint32_t i = 0; i < n->n_founders; i++) {
        node_id id = n->founders[i];
        if (member_find(n, id) || (!all && i >= n->rules.seeds && id != n->self))
            continue;
        struct member *m = member_add(n, id, out);
        if (!all || id == n->self)
            continue;
        m->generation = m->incarnation = 1;
        m->state = MEMBER_ALIVE;
        n->there++;
    }
    self_introduce(n, out);
}

/* Even schedules, each node with a phase of its own; or all together. */
static nsec first_slot(const struct gossip *n, nsec every, struct out *out)
{
    if (every == NSEC_NEVER)
        return NSEC_NEVER;
    return n->rules.in_step ? gossip_slot(0, every, n->now) : n->now + out_random(out, every);
}

static void start(struct gossip *n, struct out *out)
{
    n->started = true;
    self_start(n, out);
    if (n->rules.membership)
        found(n, out);
    n->next_call = first_slot(n, n->rules.interval_ns, out);
    n->next_ping = first_slot(n, n->rules.ping_ns, out);
    n->next_exchange = n->now + out_random(out, n->rules.interval_ns);
    n->next_dead_call = first_slot(n, n->rules.call_dead_ns, out);
}

static bool statement_sane(const Gossip__Statement *s)
{
    return s->about != NODE_NONE && s->about < GOSSIP_NODES_MAX && s->generation > 0 &&
           s->generation < NUMBERS_MAX && s->incarnation > 0 && s->incarnation < NUMBERS_MAX &&
           s->rank <= GOSSIP__RANK__FORGOTTEN && s->name.len <= NAME_SIZE &&
           s->n_accusers <= ACCUSERS_MAX;
}

static bool news_sane(Gossip__News *const *news, size_t n)
{
    for (size_t i = 0; i < n; i++)
        if (news[i]->origin == NODE_NONE || news[i]->origin >= GOSSIP_NODES_MAX ||
            news[i]->generation == 0 || news[i]->number == 0 || news[i]->number >= NUMBERS_MAX ||
            news[i]->hops >= NUMBERS_MAX || news[i]->text.len > TEXT_SIZE)
            return false;
    return n <= STATEMENTS_MAX;
}

static bool kind_sane(const Gossip__Message *m)
{
    switch (m->kind_case) {
    case GOSSIP__MESSAGE__KIND_CALL:
        return news_sane(m->call->news, m->call->n_news);
    case GOSSIP__MESSAGE__KIND_ANSWER:
        return news_sane(m->answer->news, m->answer->n_news) &&
               news_sane(m->answer->known, m->answer->n_known);
    case GOSSIP__MESSAGE__KIND_EXCHANGE:
        return news_sane(m->exchange->news, m->exchange->n_news) && m->exchange->first > 0 &&
               m->exchange->first <= m->exchange->last;
    case GOSSIP__MESSAGE__KIND_CORRECTION:
        return statement_sane(m->correction);
    case GOSSIP__MESSAGE__KIND__NOT_SET:
        return false;
    default:
        return true;
    }
}

static bool sane(const Gossip__Message *m, node_id from)
{
    if (!m || m->n_members > STATEMENTS_MAX || !kind_sane(m))
        return false;
    for (size_t i = 0; i < m->n_members; i++)
        if (!statement_sane(m->members[i]))
            return false;
    return !m->sender || (statement_sane(m->sender) && m->sender->about == from);
}

static void hear_members(struct gossip *n, const Gossip__Message *m, node_id from, struct out *out)
{
    if (m->sender)
        member_hear(n, m->sender, from, out);
    if (m->kind_case == GOSSIP__MESSAGE__KIND_CORRECTION) {
        n->owed =
            NODE_NONE; /* Only who contradicts answers, or two would correct each other for ever. */
        member_hear(n, m->correction, from, out);
    }
    for (size_t i = 0; i < m->n_members; i++)
        member_hear(n, m->members[i], from, out);
}

static void on_message(struct gossip *n, const struct input *in, struct out *out)
{
    node_id from = in->message.from;
    Gossip__Message *m =
        (Gossip__Message *)out_unpack(out, &gossip__message__descriptor, in->message.body);
    if (!sane(m, from)) {
        out_violation(out, from, "not a gossip message", in->message.body);
        return;
    }
    n->owed = NODE_NONE;
    if (n->rules.membership)
        hear_members(n, m, from, out);
    if (m->kind_case == GOSSIP__MESSAGE__KIND_PING && self_deadline(n) == NSEC_NEVER)
        ping_receive(n, m->ping, from, out);
    if (!self_silent(n)) {
        if (m->kind_case == GOSSIP__MESSAGE__KIND_CALL)
            call_receive(n, m->call, from, out);
        else if (m->kind_case == GOSSIP__MESSAGE__KIND_ANSWER)
            call_answered(n, m->answer, from, out);
        else if (m->kind_case == GOSSIP__MESSAGE__KIND_ACK)
            ping_ack(n, m->ack, from, out);
        else if (m->kind_case == GOSSIP__MESSAGE__KIND_PING_REQUEST)
            ping_request(n, m->ping_request, from, out);
        else if (m->kind_case == GOSSIP__MESSAGE__KIND_NACK)
            ping_nack(n, m->nack, from);
        else if (m->kind_case == GOSSIP__MESSAGE__KIND_EXCHANGE)
            exchange_receive(n, m, from, out);
    }
    if (n->owed != NODE_NONE && self_deadline(n) == NSEC_NEVER)
        letter_correct(n, n->owed, out);
}

static void on_link(struct gossip *n, const struct input *in)
{
    struct member *m = member_find(n, in->link.peer);
    if (in->link.reason != LINK_REMOVED || !m || m->id == n->self || m->removed)
        return;
    m->removed = true;
    n->there -= member_there(m);
    suspicion_end(n, m->id);
    if (n->probe.about == m->id)
        n->probe.stage = PROBE_NONE;
}

static void on_settings(struct gossip *n, const struct input *in, struct out *out)
{
    gossip_rules_read(&n->rules, in->settings);
    if (n->n_founders > NODES_MAX_USUAL) /* So many cannot keep who is there. */
        n->rules.membership = false;
    if (!n->started)
        return;
    ping_none(n);
    if (n->rules.membership && !member_find(n, n->self))
        found(n, out);
    n->next_call = first_slot(n, n->rules.interval_ns, out);
    n->next_ping = first_slot(n, n->rules.ping_ns, out);
    n->next_exchange = first_slot(n, n->joined ? n->rules.exchange_ns : n->rules.ping_ns, out);
    n->next_dead_call = first_slot(n, n->rules.call_dead_ns, out);
}

static nsec judgement(const struct gossip *n)
{
    nsec at = ping_deadline(n);
    for (uint32_t i = 0; i < n->n_suspicions; i++)
        at = n->suspicions[i].until < at ? n->suspicions[i].until : at;
    return at;
}

/* Whoever was stopped has not read yet what came meanwhile. It judges nobody by that silence, or it
 * would accuse all whom it had asked. */
static void wake_up(struct gossip *n)
{
    nsec due = judgement(n);
    if (n->now <= due || n->now - due <= n->rules.ping_timeout_ns / MOST_LATE)
        return;
    nsec slept = n->now - due + n->rules.ping_timeout_ns;
    n->probe.due += slept;
    for (uint32_t i = 0; i < n->n_relays; i++)
        n->relays[i].due += slept;
    for (uint32_t i = 0; i < n->n_suspicions; i++)
        n->suspicions[i].until += slept;
}

static void wake(struct gossip *n, struct out *out)
{
    suspicion_wake(n, out);
    self_wake(n, out);
    if (!self_silent(n)) {
        if (n->rules.membership)
            ping_wake(n, out);
        exchange_wake(n, out);
    }
    call_wake(n, out);
}

static void gossip_init(void *core, const struct core_config *config)
{
    struct gossip *n = core;
    n->memory = config->memory;
    n->self = config->self;
    n->founders = config->members;
    n->n_founders = config->n_members;
    gossip_rules_read(&n->rules, config->settings);
}

static void recover(struct gossip *n, const struct input *in, struct out *out)
{
    Gossip__Life *life =
        (Gossip__Life *)out_unpack(out, &gossip__life__descriptor, in->record.body);
    CHECK(life); /* Our own record, whose checksum was right. */
    n->generation = life->generation;
}

static void gossip_step(void *core, const struct input *in, struct out *out)
{
    struct gossip *n = core;
    n->now = in->now;
    if (n->started) {
        wake_up(n);
        if (!call_due(n)) /* Its schedule goes on while there is nothing to call for. */
            n->next_call = gossip_slot(n->next_call, n->rules.interval_ns, n->now);
    }
    switch (in->kind) {
    case INPUT_RECORD:
        recover(n, in, out);
        break;
    case INPUT_START:
        start(n, out);
        break;
    case INPUT_MESSAGE:
        on_message(n, in, out);
        break;
    case INPUT_LINK:
        on_link(n, in);
        break;
    case INPUT_WAKE:
        wake(n, out);
        break;
    case INPUT_SETTINGS:
        on_settings(n, in, out);
        break;
    case INPUT_ORDER:
        self_order(n, in, out);
        break;
    default:
        break;
    }
}

/* Who is there each keeps of all others; without that, memory does not grow with the square. */
static uint32_t gossip_nodes_max(const ProtobufCMessage *settings)
{
    const Gossip__Settings *s = (const Gossip__Settings *)settings;
    return s->membership ? NODES_MAX_USUAL : GOSSIP_NODES_MAX;
}

/* A record a life: a hundred nodes on one machine need no room for more. */
static void gossip_log_options(const ProtobufCMessage *settings, uint32_t log,
                               struct log_options *options)
{
    (void)settings;
    (void)log;
    options->segment_bytes = SEGMENT_BYTES;
}

static nsec earlier(nsec a, nsec b)
{
    return a < b ? a : b;
}

static nsec gossip_deadline(const void *core)
{
    const struct gossip *n = core;
    if (!n->started)
        return NSEC_NEVER;
    nsec at = earlier(judgement(n), self_deadline(n));
    if (call_due(n))
        at = earlier(at, n->next_call);
    if (self_silent(n))
        return at;
    at = earlier(at, n->next_exchange);
    return n->rules.membership ? earlier(at, earlier(n->next_ping, n->next_dead_call)) : at;
}

static void gossip_check(const void *core)
{
    const struct gossip *n = core;
    CHECK(n->hot_members.n <= n->n_members);
    CHECK(n->hot_news.n <= n->n_news);
    CHECK(n->n_news <= NEWS_MAX);
    CHECK(n->there <= n->n_members);
    CHECK(n->health <= n->rules.health_max || n->rules.health_max == 0);
    const struct member *m = member_find(n, n->self);
    CHECK(!m || !n->started || m->generation == n->generation);
    CHECK(!m || !n->started || m->incarnation == n->incarnation);
    for (uint32_t i = 0; i < n->n_suspicions; i++)
        CHECK(member_find(n, n->suspicions[i].about)->state == MEMBER_SUSPECTED);
}

static const ProtobufCMessageDescriptor *const traces[] = {
    &gossip__told__descriptor,
    &gossip__heard__descriptor,
    &gossip__belief__descriptor,
    &gossip__confirmed__descriptor,
    &gossip__said__descriptor,
    &gossip__unanswered__descriptor,
    &gossip__health__descriptor,
    &gossip__conflict__descriptor,
    &gossip__compared__descriptor,
    &gossip__order_refused__descriptor,
    NULL,
};

static const char *const logs[] = {"life", NULL};
static const char *const orders[] = {"tell", "leave", "join", "name", "forget", NULL};
static const struct fsm_table *const machines[] = {&gossip_member_machine, NULL};

const struct core_ops gossip_ops = {
    .name = "gossip",
    .summary = "epidemic broadcast and SWIM membership, without a coordinator",
    .usual_nodes = 16,
    .size = sizeof(struct gossip),
    .message = &gossip__message__descriptor,
    .settings = &gossip__settings__descriptor,
    .view_type = &gossip__node_view__descriptor,
    .traces = traces,
    .logs = logs,
    .machines = machines,
    .orders = orders,
    .schema = schema_gossip,
    .defaults = gossip_defaults,
    .accept = gossip_accept,
    .nodes_max = gossip_nodes_max,
    .log_options = gossip_log_options,
    .init = gossip_init,
    .step = gossip_step,
    .deadline = gossip_deadline,
    .view = gossip_view,
    .check = gossip_check,
};
