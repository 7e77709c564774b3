/* Draws a replicated register: the value that each replica holds, the replies that each operation
 * counted, and what each client was told. `shows` may list quorums, which underlines them. */
#include "base/message.h"
#include "event.pb-c.h"
#include "modules/dvv.h"
#include "quorum.pb-c.h"
#include "sim/edit/register.h"
#include "subjects/quorum/quorum.h"

/* --- values --- */

static const char *add_sibling(const struct story_run *run, const char *names, struct bytes value,
                               bool deleted)
{
    if (deleted)
        return names;
    const bool is_first = names == register_no_value.name;
    return story_text(run, "%s%s%.*s", is_first ? "" : names, is_first ? "" : "/", (int)value.len,
                      value.len ? (const char *)value.base : "");
}

static struct register_value value_of_versions(const struct story_run *run,
                                               Quorum__Version *const *all, size_t n,
                                               uint64_t writes)
{
    struct register_value value = {register_no_value.name, (unsigned)writes,
                                   .tone = register_tone((unsigned)writes)};
    for (size_t i = 0; i < n; i++)
        value.name = add_sibling(run, value.name, bytes_of(all[i]->value.data, all[i]->value.len),
                                 all[i]->deleted);
    return value;
}

static struct register_value value_of_entries(const struct story_run *run,
                                              Quorum__Entry *const *all, size_t n)
{
    struct register_value value = register_no_value;
    for (size_t i = 0; i < n; i++) {
        value.version += (unsigned)all[i]->counter;
        for (size_t k = 0; k < all[i]->n_values; k++) {
            const Quorum__Value *one = all[i]->values[k];
            value.name = add_sibling(run, value.name, bytes_of(one->value.data, one->value.len),
                                     one->deleted);
        }
    }
    value.tone = register_tone(value.version);
    return value;
}

static struct register_value value_of_record(const struct story_run *run,
                                             const Quorum__Record *record)
{
    struct register_value value = register_no_value;
    struct dvv dvv;
    if (!dvv_unpack(bytes_of(record->versions.data, record->versions.len), run->pool, &dvv))
        return value;
    value.version = (unsigned)dvv_write_count(&dvv);
    value.tone = register_tone(value.version);
    for (const struct dvv_entry *entry = dvv.entries; entry < dvv.entries + dvv.n; entry++)
        for (uint32_t k = 0; k < entry->n; k++)
            value.name =
                add_sibling(run, value.name, entry->values[k].bytes, entry->values[k].deleted);
    return value;
}

/* --- operations --- */

static uint32_t bits_of(const uint32_t *nodes, size_t n)
{
    uint32_t bits = 0;
    for (size_t i = 0; i < n; i++)
        bits |= 1U << nodes[i];
    return bits;
}

static void follow_operation(const struct story_run *run, const struct register_operations *ops,
                             const struct story_event *e)
{
    const Quorum__Writes *writes = STORY_AS(e, quorum__writes);
    const Quorum__Store *store = e->sent ? STORY_AS(e, quorum__store) : NULL;
    const Quorum__Confirmed *acked = STORY_AS(e, quorum__confirmed);
    const Quorum__Answered *read = STORY_AS(e, quorum__answered);
    const Quorum__Failed *failed = STORY_AS(e, quorum__failed);
    struct register_operation *op;
    if (writes && (op = register_find_call(ops, e->node, writes->call, e->at)))
        op->value = value_of_versions(run, &writes->version, 1, writes->writes);
    if (store && store->purpose == QUORUM__PURPOSE__REPAIR &&
        (op = register_find_call(ops, e->node, store->call, e->at)) && isinf(op->end))
        op->write_back_at = fmin(op->write_back_at, e->at);
    if (acked && (op = register_find_call(ops, e->node, acked->call, e->at))) {
        op->end = e->at;
        op->succeeded = true;
        op->quorum = bits_of(acked->nodes, acked->n_nodes) |
                     bits_of(acked->substitutes, acked->n_substitutes);
    }
    /* A write's query round ends it only if there is nothing to delete. */
    if (read && (op = register_find_call(ops, e->node, read->call, e->at))) {
        op->value = value_of_versions(run, read->versions, read->n_versions, read->writes);
        op->succeeded =
            !read->for_write || (op->is_delete && op->value.name == register_no_value.name);
        op->end = op->succeeded ? e->at : INFINITY;
        op->quorum =
            bits_of(read->nodes, read->n_nodes) | bits_of(read->substitutes, read->n_substitutes);
        op->source = read->by;
    }
    if (failed && (op = register_find_call(ops, e->node, failed->call, e->at))) {
        op->end = e->at;
        op->timed_out = true;
        op->answered = (unsigned)failed->n_nodes;
        op->needed = failed->needed;
        op->quorum = bits_of(failed->nodes, failed->n_nodes);
    }
}

static struct register_operations collect_operations(const struct story_run *run)
{
    struct register_operations ops = {0};
    STORY_EACH(run, e)
    {
        const Quorum__Asked *asked = STORY_AS(e, quorum__asked);
        if (!asked) {
            follow_operation(run, &ops, e);
            continue;
        }
        struct register_operation *op = register_begin(run, &ops, e->node, asked->call, e->at);
        op->is_read = asked->verb == QUORUM__VERB__READ;
        op->is_delete = asked->verb == QUORUM__VERB__DELETE;
        op->key = bytes_of(asked->key.data, asked->key.len);
        op->awaited = asked->needed;
    }
    return ops;
}

/* --- lanes --- */

static void hold(struct story_run *run, uint32_t node, double at, struct register_value value)
{
    story_enter(run, node, at, value.tone, "%s|%s|v%u", register_label(run, value), value.name,
                value.version);
}

/* A restart emits no event of the protocol, so its time comes from the plan. */
static void recover_until(struct story_run *run, uint32_t node, double until,
                          struct register_value on_disk)
{
    while (run->states[node] && run->states[node]->to_ms < until) {
        double at = run->states[node]->to_ms;
        const Edit__Fault *outage;
        while (at < until && (outage = plan_outage_at(run->plan, node, at)) &&
               fault_kind_of(outage) == FAULT_CRASH)
            at = fault_end(outage);
        if (at >= until)
            return;
        hold(run, node, at, on_disk);
    }
}

/* With several keys, the band shows the one that was written last. */
static void draw_replica(struct story_run *run, uint32_t node)
{
    struct register_value on_disk = register_no_value;
    STORY_EACH(run, e)
    {
        const Orrery__Append *append = e->node == node ? STORY_AS(e, orrery__append) : NULL;
        const Quorum__Record *record =
            append ? (const void *)message_unpack(&quorum__record__descriptor,
                                                  bytes_of(append->body.data, append->body.len),
                                                  run->pool)
                   : NULL;
        if (!record)
            continue;
        const struct register_value value = value_of_record(run, record);
        recover_until(run, node, e->at, on_disk);
        const bool is_lost =
            story_write(run, e, record->owner ? "hint" : value.name)->tone == EDIT__TONE__FAULT;
        if (record->owner)
            continue;
        hold(run, node, e->at, value);
        on_disk = is_lost ? on_disk : value;
    }
    recover_until(run, node, run->now, on_disk);
}

static void draw_band(struct story_run *run, uint32_t node, double from, double to, enum tone tone,
                      const char *labels)
{
    if (from < to && to > 0)
        story_mark(run, EDIT__MARK__KIND__BAND, node, from, tone, "%s", labels)->to_ms = to;
}

/* A later operation of the same client takes over the lane. */
static void draw_waiting(struct story_run *run, const struct register_operations *ops,
                         const struct register_operation *op)
{
    double free_until = plan_next_crash(run->plan, op->node, op->start);
    for (const struct register_operation *later = op + 1; later < ops->all + ops->n_all; later++)
        if (later->node == op->node)
            free_until = fmin(free_until, later->start);
    const double end = fmin(op->end, free_until);
    const unsigned n = op->awaited;
    const char *answers = op->is_read ? (n == 1 ? "reply" : "replies") : (n == 1 ? "ack" : "acks");
    draw_band(run, op->node, op->start, fmin(end, op->write_back_at), TONE_BEAT,
              story_text(run, "waits for %u %s|%u %s|waits", n, answers, n, answers));
    draw_band(run, op->node, op->write_back_at, end, TONE_BEAT, "writes back|back");
    if (op->timed_out && op->end < 0 && !op->is_read)
        draw_band(run, op->node, 0, free_until, TONE_CONTROL,
                  story_text(run, "its write of %s has timed out|timed out", op->value.name));
}

static void draw_quorum(struct story_run *run, const struct register_operation *op)
{
    for (uint32_t node = 1; node <= FIGURE_LANES_MAX; node++)
        if (op->quorum >> node & 1)
            story_mark(run, EDIT__MARK__KIND__STRIPE, node, op->start, TONE_REQUEST, "%s quorum",
                       op->is_read ? "read" : "write")
                ->to_ms = op->end;
}

/* --- messages --- */

/* Returns the operation that was still waiting when this reply arrived, or NULL. */
static const struct register_operation *find_receiver(const struct register_operations *ops,
                                                      const Edit__Arrow *reply, uint64_t call)
{
    const struct register_operation *op = register_find_call(ops, reply->to, call, reply->sent_ms);
    return op && isfinite(reply->received_ms) && reply->received_ms <= op->end ? op : NULL;
}

static void draw_message(struct story_run *run, const struct register_operations *ops,
                         struct story_message *m)
{
    const Quorum__Store *store = STORY_AS(m, quorum__store);
    const Quorum__Done *done = STORY_AS(m, quorum__done);
    const Quorum__Found *found = STORY_AS(m, quorum__found);
    const Edit__Arrow__Weight routine = EDIT__ARROW__WEIGHT__ROUTINE;
    const Edit__Arrow__Weight minor = EDIT__ARROW__WEIGHT__MINOR;
    const Edit__Arrow__Weight major = EDIT__ARROW__WEIGHT__MAJOR;
    if (store) {
        const struct register_value value =
            value_of_entries(run, store->versions, store->n_versions);
        const struct register_operation *op =
            register_find_call(ops, m->arrow->from, store->call, m->arrow->sent_ms);
        const bool is_background =
            store->purpose == QUORUM__PURPOSE__REPAIR && op && op->end <= m->arrow->sent_ms;
        story_arrow(m, major, value.tone, is_background ? "repair" : register_label(run, value));
    } else if (found) {
        const struct register_value value =
            value_of_entries(run, found->versions, found->n_versions);
        const struct register_operation *op = find_receiver(ops, m->arrow, found->call);
        const bool counts = op && (!op->is_read || op->quorum >> m->arrow->from & 1);
        story_arrow(m, counts ? major : routine, value.tone, register_label(run, value));
    } else if (done) {
        story_arrow(m, find_receiver(ops, m->arrow, done->call) ? minor : routine, TONE_BEAT,
                    *done->refused ? "refused" : "ack");
    } else if (STORY_AS(m, quorum__fetch)) {
        story_arrow(m, routine, TONE_BEAT, "query");
    }
}

/* A message is named after its operation's number. */
static const char *identify(const struct story_message *m, struct arena *pool)
{
    const Quorum__Store *store = STORY_AS(m, quorum__store);
    const Quorum__Done *done = STORY_AS(m, quorum__done);
    const Quorum__Fetch *fetch = STORY_AS(m, quorum__fetch);
    const Quorum__Found *found = STORY_AS(m, quorum__found);
    const uint64_t call = store   ? store->call
                          : done  ? done->call
                          : fetch ? fetch->call
                          : found ? found->call
                                  : 0;
    return POOL_JOIN(pool, ",call=", pool_number(pool, call));
}

/* --- the verdict --- */

/* Returns the nodes that lost a disk write in a crash before this time. */
static uint32_t forgetful_nodes(const struct story_run *run, double before)
{
    uint32_t nodes = 0;
    for (size_t i = 0; i < run->picture->n_marks; i++) {
        const Edit__Mark *mark = run->picture->marks[i];
        if (mark->kind == EDIT__MARK__KIND__WRITE && mark->tone == EDIT__TONE__FAULT &&
            mark->to_ms < before)
            nodes |= 1U << mark->node;
    }
    return nodes;
}

static void explain_miss(struct story_run *run, const struct register_operation *read,
                         const struct register_operation *missed)
{
    const bool is_stale = !missed->is_read;
    const uint32_t holders = is_stale ? missed->quorum : 1U << missed->source;
    const uint32_t shared = holders & read->quorum;
    const char *heard = story_names(run, read->quorum);
    const uint32_t forgetful = shared & forgetful_nodes(run, read->end);
    story_fact(run, forgetful, "forgotten");
    if (forgetful)
        story_cause(run, "%s answered before %s was on disk, and then lost it in a crash.",
                    story_names(run, forgetful), missed->value.name);
    else if (!shared && is_stale)
        story_cause(run,
                    "The write quorum was %s, but the read quorum was %s. They do not overlap.",
                    story_names(run, holders), heard);
    else if (!shared && missed->source)
        story_cause(run, "The earlier read found %s at %s, but the later read heard only from %s.",
                    missed->value.name, story_names(run, holders), heard);
}

static void tell(struct story_run *run)
{
    const struct register_operations ops = collect_operations(run);
    for (size_t row = 0; row < run->figure->n_lanes; row++)
        draw_replica(run, run->figure->lanes[row]->node);
    for (const struct register_operation *op = ops.all; op < ops.all + ops.n_all; op++) {
        if (!run->states[op->node]) /* A replica's lane shows its value instead. */
            draw_waiting(run, &ops, op);
        register_draw_answer(run, op);
        if (op->succeeded && op->start >= 0 && story_shows(run, "quorums"))
            draw_quorum(run, op);
    }
    for (size_t i = 0; i < run->n_messages; i++)
        if (run->messages[i]->arrow->sent_ms >= 0)
            draw_message(run, &ops, run->messages[i]);
    const struct register_miss miss = register_conclude(run, &ops);
    if (miss.read)
        explain_miss(run, miss.read, miss.missed);
}

/* The protocol's own checks excuse what small quorums allow, but a figure must show it. */
static const char *const harms[] = {"history/linearizable", NULL};

static const char *const parts[] = {"latency", "quorums", NULL};
static const char *const facts[] = {"stale", "back-in-time", "failed-write-read", "forgotten",
                                    NULL};

const struct story quorum_story = {
    .harms = harms, .identify = identify, .parts = parts, .facts = facts, .tell = tell};
