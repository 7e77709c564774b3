#include "protocols/lamport/lamport.h"

#include "base/check.h"
#include "core/settings.h"
#include "protocols/lamport/state.h"
#include "schema_lamport.h"

enum { HOUR_MS = 3600 * 1000 };

/* --- settings --- */

static void defaults(ProtobufCMessage *settings)
{
    Lamport__Settings *s = (Lamport__Settings *)settings;
    s->inside_ms = 300;
    s->work_ms = 60;
    s->again_ms = 2000;
    s->ahead_ms_max = 500;
    s->adds = 1;
}

static bool accept(const ProtobufCMessage *settings, char *why, size_t size)
{
    const Lamport__Settings *s = (const Lamport__Settings *)settings;
    return settings_within("inside_ms", s->inside_ms, 0, HOUR_MS, why, size) &&
           settings_within("work_ms", s->work_ms, 0, HOUR_MS, why, size) &&
           settings_within("again_ms", s->again_ms, 1, HOUR_MS, why, size) &&
           settings_within("ahead_ms_max", s->ahead_ms_max, 0, 24 * HOUR_MS, why, size) &&
           settings_within("adds", s->adds, 1, 1000, why, size) &&
           settings_within("talk_ms", s->talk_ms, 0, HOUR_MS, why, size);
}

static uint32_t nodes_max(const ProtobufCMessage *settings)
{
    (void)settings;
    return PROCESSES_MAX;
}

static void use_settings(struct lamport *l, const ProtobufCMessage *settings)
{
    const Lamport__Settings *s = l->settings = (const Lamport__Settings *)settings;
    l->without_max = l->reordering = l->stale_hybrid = false;
    for (size_t i = 0; i < s->n_flaws; i++) {
        l->without_max |= s->flaws[i] == LAMPORT__FLAW__RECEIVE_WITHOUT_MAX;
        l->reordering |= s->flaws[i] == LAMPORT__FLAW__REORDERING_LINKS;
        l->stale_hybrid |= s->flaws[i] == LAMPORT__FLAW__STALE_HYBRID_CLOCK;
    }
}

/* --- the step --- */

static void init(void *core, const struct core_config *config)
{
    struct lamport *l = core;
    use_settings(l, config->settings);
    l->way = l->settings->lock == LAMPORT__LOCK__LAMPORT ? &way_lamport : &way_ricart;
    l->self = config->self;
    l->first = config->members[0];
    l->epoch_ns = config->epoch_ms * (int64_t)NSEC_PER_MS;
    for (uint32_t i = 0; i < config->n_members; i++)
        if (bit_of(l, config->members[i]))
            l->processes[place_of(l, config->members[i])].known = true;
    l->talks = NSEC_NEVER;
}

static const char *word_of(const Lamport__Message *m)
{
    switch ((int)m->kind_case) {
    case LAMPORT__MESSAGE__KIND_WORD:
        return m->word->word;
    case LAMPORT__MESSAGE__KIND_ORDER:
        return m->order->word;
    case LAMPORT__MESSAGE__KIND_REQUEST:
        return "asks";
    case LAMPORT__MESSAGE__KIND_ANSWER:
        return "answers";
    case LAMPORT__MESSAGE__KIND_RELEASE:
        return "leaves";
    }
    return NULL;
}

/* False: it makes no sense. */
static bool take_message(struct lamport *l, const struct input *in, struct out *out)
{
    const Lamport__Message *m =
        (const Lamport__Message *)out_unpack(out, &lamport__message__descriptor, in->message.body);
    const char *word = m ? word_of(m) : NULL;
    if (!word || !bit_of(l, in->message.from) ||
        (m->kind_case == LAMPORT__MESSAGE__KIND_ORDER && !deeds_fit(l, m->order)))
        return false;
    l->processes[place_of(l, in->message.from)].known = true;
    if (!event_receive(l, in, word, m, out))
        return false;
    if (m->kind_case == LAMPORT__MESSAGE__KIND_ORDER)
        deeds_round(l, m->order, out);
    else if (m->kind_case != LAMPORT__MESSAGE__KIND_WORD)
        lock_heard(l, in->message.from, m, out);
    return true;
}

static void step(void *core, const struct input *in, struct out *out)
{
    struct lamport *l = core;
    l->now = in->now;
    l->wall_ns = in->wall_ns;
    if (!bit_of(l, l->self)) { /* There is no room for it in vectors. */
        if (in->kind == INPUT_ORDER)
            deeds_refuse("a vector clock has room for only the first 16 processes of a group",
                         in->order.number, out);
        return;
    }
    if (in->kind == INPUT_SNAPSHOT || in->kind == INPUT_RECORD) {
        events_recover(l, in->record.body, out);
        return;
    }
    if (in->kind == INPUT_START)
        events_start(l, out);
    else if (in->kind == INPUT_MESSAGE && !take_message(l, in, out))
        out_violation(out, in->message.from, "malformed message", in->message.body);
    else if (in->kind == INPUT_SETTINGS)
        use_settings(l, in->settings);
    else if (in->kind == INPUT_ORDER)
        deeds_order(l, in, out);
    else if (in->kind == INPUT_LINK && in->link.reason == LINK_REMOVED && bit_of(l, in->link.peer))
        l->processes[place_of(l, in->link.peer)] = (struct process){0};
    deeds_go_on(l, out);
    lock_go_on(l, out);
}

static nsec deadline(const void *core)
{
    nsec deeds = deeds_deadline(core), lock = lock_deadline(core);
    return deeds < lock ? deeds : lock;
}

static void view(const void *core, struct out *out)
{
    const struct lamport *l = core;
    Lamport__NodeView m = LAMPORT__NODE_VIEW__INIT;
    Lamport__Stamp stamp;
    struct told queue;
    struct queue_message told;
    event_stamp(l, &stamp);
    lock_queue(l, &queue);
    lock_tell(l, &queue, &told);
    m.stamp = &stamp;
    m.queue = &told.queue;
    m.asks = l->asks;
    m.inside = l->inside;
    out_view(out, &m.base);
}

static void check(const void *core)
{
    const struct lamport *l = core;
    CHECK(l->stamp.number <= l->reserved);
    CHECK(l->n_deeds <= DEEDS_MAX);
    CHECK(!l->inside || l->asks);
}

static const ProtobufCMessageDescriptor *const traces[] = {
    &lamport__happened__descriptor,      &lamport__queue__descriptor,
    &lamport__asked__descriptor,         &lamport__entered__descriptor,
    &lamport__left__descriptor,          &lamport__too_far_ahead__descriptor,
    &lamport__order_refused__descriptor, NULL,
};
static const char *const logs[] = {"numbers", NULL};
static const char *const orders[] = {"order", "note", "send", "call", "request", "release", NULL};

/* Small files: they hold a number. */
static void log_options(const ProtobufCMessage *settings, uint32_t log, struct log_options *options)
{
    (void)settings;
    (void)log;
    *options = (struct log_options){.segment_bytes = 64 << 10};
}

const struct core_ops lamport_ops = {
    .name = "lamport",
    .summary = "logical clocks (Lamport, vector, and hybrid) and distributed mutual exclusion",
    .usual_nodes = 3,
    .size = sizeof(struct lamport),
    .message = &lamport__message__descriptor,
    .settings = &lamport__settings__descriptor,
    .view_type = &lamport__node_view__descriptor,
    .traces = traces,
    .logs = logs,
    .orders = orders,
    .schema = schema_lamport,
    .defaults = defaults,
    .accept = accept,
    .nodes_max = nodes_max,
    .log_options = log_options,
    .init = init,
    .step = step,
    .deadline = deadline,
    .view = view,
    .check = check,
};
