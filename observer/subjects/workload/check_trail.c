/* Follows one value through the messages between nodes. If it is unclear which messages carry the
 * value, the explanation leaves out the cause. */
#include "subjects/workload/check_trail.h"

#include "base/must.h"
#include "base/wire.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum { HOPS_NAMED_MAX = 10 };

bool entry_read_message(const struct entry *e, struct message *into)
{
    enum { SEND_TO = 1, SEND_BODY = 4, RECEIVE_BODY = 6 };
    bool sent = e->head.body == ORRERY__EVENT__BODY_SEND;
    if (!sent && e->head.body != ORRERY__EVENT__BODY_RECEIVE)
        return false;
    uint64_t to = e->node;
    if (sent) {
        struct wire recipients = wire_of(wire_bytes(e->head.payload, SEND_TO));
        if (!wire_take(&recipients, &to))
            to = wire_number(e->head.payload, SEND_TO);
    }
    struct wire m = wire_of(wire_bytes(e->head.payload, sent ? SEND_BODY : RECEIVE_BODY));
    *into = (struct message){.from = sent ? e->node : e->head.peer, .to = (uint32_t)to};
    struct bytes *const fields[] = {&into->src, &into->dest, &into->type, &into->body};
    for (struct wire_field f; wire_step(&m, &f) > 0;)
        if (f.type == WIRE_BYTES && f.number <= sizeof fields / sizeof *fields)
            *fields[f.number - 1] = f.bytes;
    return true;
}

bool body_mentions(const struct json *v, struct bytes value)
{
    if (bytes_equal(v->key, bytes_str("msg_id")) || bytes_equal(v->key, bytes_str("in_reply_to")))
        return false;
    if (bytes_equal(v->key, value) || bytes_equal(v->type == JSON_STRING ? v->text : v->raw, value))
        return true;
    for (const struct json *child = v->first; child; child = child->next)
        if (body_mentions(child, value))
            return true;
    return false;
}

static void record_send(struct trail *t, const struct entry *e, const struct message *m)
{
    struct holder *sender = &t->holders[m->from];
    uint32_t clients = roster_clients(&t->r->roster);
    if (m->from == clients || (m->to == clients && !bytes_equal(m->type, bytes_str("read_ok"))))
        return;
    sender->answered_final_read |=
        m->to == clients && t->r->final_ns && e->head.mono_ns >= t->r->final_ns;
    enum mention mention = fields_find(t->fields, m, t->value);
    t->holders[m->to].doubtful |=
        sender->has && (mention == MENTION_DOUBTFUL || !t->fields->any_carrier);
    if (mention != MENTION_VALUE)
        return;
    t->unexplained |= !sender->ever;
    /* A node that sends the value must have it. Even after a crash, the node may have recovered the
     * value from its disk. */
    sender->has = true;
    if (m->to == clients) {
        sender->read_event = e->ordinal;
        sender->read_ns = e->head.mono_ns;
        return;
    }
    const uint64_t id[] = {e->node, e->boot, e->head.seq};
    if (words_add(&t->sends, bytes_of(id, sizeof id)) <= t->n)
        return;
    if (t->n == t->cap) {
        t->cap = 2 * t->cap + 64;
        t->copies = must_grow(t->copies, t->n, t->cap, sizeof *t->copies);
    }
    t->copies[t->n++] =
        (struct copy){.from = m->from, .to = m->to, .event = e->ordinal, .ns = e->head.mono_ns};
}

/* Returns the index + 1 of the message that a receive or drop event refers to. */
static uint32_t find_copy(const struct trail *t, const struct entry *e)
{
    const uint64_t id[] = {e->head.peer, e->head.peer_boot, e->head.peer_seq};
    return words_find(&t->sends, bytes_of(id, sizeof id));
}

static void record_receive(struct trail *t, const struct entry *e, const struct message *m)
{
    struct holder *h = &t->holders[m->to];
    uint32_t copy = find_copy(t, e);
    bool request = m->to == t->origin && m->from == roster_clients(&t->r->roster) && !h->ever &&
                   fields_find(t->fields, m, t->value) == MENTION_VALUE;
    if (copy)
        t->copies[copy - 1].arrived = true;
    if (h->has || (!copy && !request))
        return;
    h->has = h->ever = true;
    h->too_late = h->answered_final_read;
    h->copy = copy;
    h->got_event = e->ordinal;
    h->got_ns = e->head.mono_ns;
    if (copy && !t->copies[copy - 1].type) {
        t->copies[copy - 1].type = must_alloc(1, sizeof(struct phrase));
        *t->copies[copy - 1].type = phrase_text(m->type);
    }
}

static void record_entry(struct trail *t, const struct entry *e)
{
    struct message m;
    if (entry_read_message(e, &m)) {
        if (m.from < t->lanes && m.to < t->lanes)
            (e->head.body == ORRERY__EVENT__BODY_SEND ? record_send : record_receive)(t, e, &m);
    } else if (e->head.body == ORRERY__EVENT__BODY_DROP && find_copy(t, e)) {
        struct copy *c = &t->copies[find_copy(t, e) - 1];
        c->drop_event = e->ordinal;
        c->reason = (Orrery__DropReason)wire_number(e->head.payload, 1);
    } else if (e->head.body == ORRERY__EVENT__BODY_EXIT) {
        uint64_t node = wire_number(e->head.payload, 1);
        struct holder *h = &t->holders[node < t->lanes ? node : 0];
        h->lost_event = h->has ? e->ordinal : h->lost_event;
        h->lost_ns = h->has ? e->head.mono_ns : h->lost_ns;
        h->has = false;
    }
}

bool trail_follow(struct trail *t, struct timeline *timeline, const struct call *add,
                  uint64_t until)
{
    t->name = phrase_text(t->value);
    t->origin = add->node;
    t->lanes = roster_services(&t->r->roster) + 1;
    t->holders = must_alloc(t->lanes, sizeof *t->holders);
    words_init(&t->sends);
    t->fields = fields_learn(t->r, timeline);
    if (!t->fields)
        return false;
    struct entry e;
    for (uint64_t i = add->invoke_event; i <= until; i++) {
        if (!timeline_get(timeline, i, &e))
            return false;
        record_entry(t, &e);
    }
    return t->r->check->holes == 0 && !t->unexplained;
}

void trail_free(struct trail *t)
{
    for (uint32_t i = 0; i < t->n; i++)
        free(t->copies[i].type);
    words_free(&t->sends);
    free(t->copies);
    free(t->holders);
}

/* --- a lost value --- */

/* The messages with the value that were sent to one node but never arrived. */
struct attempts {
    uint32_t n, cut, lost, down, n_senders;
    const struct copy *first, *last;
    struct phrase senders;
};

static struct attempts find_failed_deliveries(const struct trail *t, uint32_t node)
{
    struct attempts a = {0};
    bool *senders = must_alloc(t->lanes, sizeof *senders);
    for (size_t i = 0; i < t->n; i++) {
        const struct copy *c = &t->copies[i];
        if (c->to != node || c->arrived || c->event < t->holders[node].lost_event)
            continue;
        a.n_senders += !senders[c->from] && c->from <= t->r->roster.nodes;
        senders[c->from] = true;
        a.first = a.n++ ? a.first : c;
        a.last = c;
        if (c->drop_event && c->reason == ORRERY__DROP_REASON__DROP_CUT)
            a.cut++;
        else if (c->drop_event && c->reason == ORRERY__DROP_REASON__DROP_LOSS)
            a.lost++;
        else
            a.down += run_find_crash(t->r, node, 0, UINT64_MAX) != NULL;
    }
    a.senders = phrase_nodes(t->r, senders);
    if (a.last && !a.senders.text[0])
        a.senders = phrase_node(t->r, a.last->from);
    free(senders);
    return a;
}

static struct phrase phrase_attempts(const struct attempts *a)
{
    struct phrase text = phrase_times(a->n);
    if (a->n_senders > 1 && a->n == a->n_senders)
        (void)snprintf(text.text, sizeof text.text, "once each");
    else if (a->n_senders > 1)
        (void)snprintf(text.text, sizeof text.text, "%u times in total", a->n);
    return text;
}

static void explain_attempts(const struct trail *t, struct property *p, uint32_t node,
                             const struct attempts *a)
{
    struct phrase target = phrase_node(t->r, node);
    const char *them = a->n == 1 ? "it" : "every copy";
    char fate[2 * sizeof target];
    if (a->cut == a->n)
        (void)snprintf(fate, sizeof fate, "The partition dropped %s", them);
    else if (a->lost == a->n)
        (void)snprintf(fate, sizeof fate, "The network lost %s", them);
    else if (a->down == a->n)
        (void)snprintf(fate, sizeof fate, "%s was down and missed %s", target.text, them);
    else if (a->cut + a->lost + a->down == a->n)
        (void)snprintf(fate, sizeof fate, "Faults dropped %s", them);
    else
        (void)snprintf(fate, sizeof fate, "Nothing had arrived by the final read");
    if (a->n == 1)
        property_explain(p, "%s sent %s to %s once. %s, and no node sent it again.",
                         a->senders.text, t->name.text, target.text, fate);
    else
        property_explain(p,
                         "%s sent %s to %s %s, most recently at %s. %s, and no node sent it again.",
                         a->senders.text, t->name.text, target.text, phrase_attempts(a).text,
                         phrase_time(a->last->ns).text, fate);
    property_cite_event(p, a->last->event);
    property_cite_event(p, a->last->drop_event);
    property_cite_event(p, a->first->event);
    property_cite_event(p, a->first->drop_event);
    const struct holder *sender = &t->holders[a->last->from];
    if (sender->lost_event > a->last->event) {
        property_explain(p, "%s went down at %s and forgot any retry that it had planned.",
                         phrase_node(t->r, a->last->from).text, phrase_time(sender->lost_ns).text);
        property_cite_event(p, sender->lost_event);
    }
}

static void explain_source(const struct trail *t, struct property *p, uint32_t node)
{
    const struct holder *h = &t->holders[node];
    const struct copy *c = h->copy ? &t->copies[h->copy - 1] : NULL;
    if (c)
        property_explain(p, "%s received %s from %s at %s, in a message of type '%s'.",
                         phrase_node(t->r, node).text, t->name.text,
                         phrase_node(t->r, c->from).text, phrase_time(h->got_ns).text,
                         c->type->text);
    property_cite_event(p, h->got_event);
}

static void explain_forgotten(const struct trail *t, struct property *p, uint32_t node)
{
    const struct holder *h = &t->holders[node];
    struct attempts a = find_failed_deliveries(t, node);
    explain_source(t, p, node);
    property_explain(p, "%s went down at %s and lost %s%s.%s", phrase_node(t->r, node).text,
                     phrase_time(h->lost_ns).text, t->name.text,
                     t->r->appends ? "" : ", because it kept the value only in memory",
                     a.n ? "" : " No node sent it the value after the restart.");
    property_cite_event(p, h->lost_event);
    if (a.n)
        explain_attempts(t, p, node, &a);
}

static void explain_omitted(const struct trail *t, struct property *p, uint32_t node)
{
    const struct holder *h = &t->holders[node];
    struct phrase name = phrase_node(t->r, node);
    explain_source(t, p, node);
    if (h->too_late) {
        property_explain(
            p,
            "That was too late, because %s had already answered its final read. A node that delays "
            "messages needs a timer to send them once the requests have stopped.",
            name.text);
    } else if (h->lost_event > h->got_event) {
        property_explain(
            p, "%s still had %s after it restarted, but its final read left the value out.",
            name.text, t->name.text);
    } else if (h->read_event > h->got_event) {
        property_explain(p,
                         "%s still returned %s at %s and did not restart, so it later removed the "
                         "value or replaced its set with another one.",
                         name.text, t->name.text, phrase_time(h->read_ns).text);
        property_cite_event(p, h->read_event);
    } else {
        property_explain(
            p,
            "%s did not restart after receiving %s, so it either did not store the value "
            "or left it out of its reply.",
            name.text, t->name.text);
    }
}

static void explain_never_sent(const struct trail *t, struct property *p, uint32_t node)
{
    bool *reached = must_alloc(t->lanes, sizeof *reached);
    uint32_t n = 0;
    for (uint32_t lane = 1; lane <= t->r->roster.nodes; lane++) {
        reached[lane] = t->holders[lane].ever;
        n += reached[lane];
    }
    if (n > 1)
        property_explain(p, "%s reached %s, but none of them sent it to %s.", t->name.text,
                         phrase_nodes(t->r, reached).text, phrase_node(t->r, node).text);
    else
        property_explain(p, "%s never sent a message that contains %s to %s.",
                         phrase_node(t->r, t->origin).text, t->name.text,
                         t->n ? phrase_node(t->r, node).text : "another node");
    free(reached);
    for (uint32_t lane = 1; lane <= t->r->roster.nodes; lane++) {
        if (!t->holders[lane].lost_event)
            continue;
        property_explain(p, "%s went down at %s, before it had passed the value on.",
                         phrase_node(t->r, lane).text, phrase_time(t->holders[lane].lost_ns).text);
        property_cite_event(p, t->holders[lane].lost_event);
        break;
    }
}

void explain_lost_value(struct run *r, struct property *p, struct timeline *timeline,
                        const struct call *add, struct bytes value, const bool *lacking)
{
    struct trail t = {.r = r, .value = value};
    if (!trail_follow(&t, timeline, add, p->subject->complete_event) ||
        !t.holders[add->node].ever) {
        trail_free(&t);
        return;
    }
    /* Explain the loss at the node that came closest to receiving the value. */
    bool *addressed = must_alloc(t.lanes, sizeof *addressed);
    for (uint32_t i = 0; i < t.n; i++)
        addressed[t.copies[i].to] = true;
    uint32_t node = p->subject->node;
    for (int best = 0, lane = 1; lane <= (int)r->roster.nodes; lane++) {
        int rank = t.holders[lane].ever ? 2 + (lane == (int)t.origin) : addressed[lane];
        if (lacking[lane] && rank > best) {
            best = rank;
            node = (uint32_t)lane;
        }
    }
    struct attempts a = find_failed_deliveries(&t, node);
    if (t.holders[node].has)
        explain_omitted(&t, p, node);
    else if (t.holders[node].ever)
        explain_forgotten(&t, p, node);
    else if (a.n)
        explain_attempts(&t, p, node, &a);
    else if (!t.holders[node].doubtful)
        explain_never_sent(&t, p, node);
    free(addressed);
    trail_free(&t);
}

/* --- a slow value --- */

void explain_slow_value(struct run *r, struct property *p, struct timeline *timeline,
                        const struct call *add, struct bytes value)
{
    struct trail t = {.r = r, .value = value};
    uint32_t node = p->subject->node, hops = 0, path[HOPS_NAMED_MAX];
    if (!trail_follow(&t, timeline, add, timeline_newest(timeline)) || !t.holders[node].copy) {
        trail_free(&t);
        return;
    }
    uint64_t network_ns = 0, waiting_ns = 0;
    for (uint32_t at = node; t.holders[at].copy && hops < t.lanes; hops++) {
        const struct copy *c = &t.copies[t.holders[at].copy - 1];
        uint64_t had_ns = t.holders[c->from].got_ns;
        network_ns += t.holders[at].got_ns > c->ns ? t.holders[at].got_ns - c->ns : 0;
        waiting_ns += c->ns > had_ns ? c->ns - had_ns : 0;
        property_cite_event(p, t.holders[at].got_event);
        if (hops < HOPS_NAMED_MAX)
            path[hops] = at;
        at = c->from;
    }
    property_explain(p,
                     "It took %s from %s to %s. It spent %" PRIu64
                     " ms in the network and waited %" PRIu64 " ms on nodes.",
                     counted(hops, "hop").text, phrase_node(r, t.origin).text,
                     phrase_node(r, node).text, network_ns / NS_PER_MS, waiting_ns / NS_PER_MS);
    if (hops > 1 && hops <= HOPS_NAMED_MAX) {
        buf_printf(&p->explanation, "  %s", phrase_node(r, t.origin).text);
        while (hops-- > 0)
            buf_printf(&p->explanation, " -> %s", phrase_node(r, path[hops]).text);
        buf_printf(&p->explanation, "\n");
    }
    trail_free(&t);
}

/* --- a repeated value --- */

void explain_repeated_value(struct run *r, struct property *p, struct timeline *timeline,
                            const struct call *add, struct bytes value)
{
    struct trail t = {.r = r, .value = value};
    uint32_t node = p->subject->node, received = node == add->node;
    bool complete = trail_follow(&t, timeline, add, p->subject->complete_event);
    for (uint32_t i = 0; complete && i < t.n; i++) {
        if (t.copies[i].to != node || !t.copies[i].arrived)
            continue;
        if (received++ < 2)
            property_cite_event(p, t.copies[i].event);
    }
    if (received > 1)
        property_explain(p, "By %s, %s had received %s in %u different messages.",
                         phrase_time(p->subject->complete_ns).text, phrase_node(r, node).text,
                         t.name.text, received);
    property_explain(p,
                     "A value can arrive again along another path, in a retry or in a duplicated "
                     "message. A node must not store or forward a value that it already has.");
    trail_free(&t);
}

const struct json *entry_read_disk_append(struct run *r, const struct entry *e)
{
    enum { OUTPUT_TEXT = 3 };
    if (e->head.body != ORRERY__EVENT__BODY_OUTPUT)
        return NULL;
    arena_clear(&r->arena);
    const struct json *m =
        json_parse(&r->arena, wire_bytes(e->head.payload, OUTPUT_TEXT), JSON_ALL, NULL);
    const struct json *body = json_get(m, "body");
    return json_is_text(json_get(m, "dest"), "disk") &&
                   json_is_text(json_get(body, "type"), "append")
               ? body
               : NULL;
}
