/* Each event of a process gets its numbers here, by three clocks at once. */
#include "protocols/lamport/state.h"

#include <string.h>

enum { RESERVED_AT_ONCE = 100 };
static const uint64_t number_max = UINT64_C(1) << 62; /* A peer must not make ours wrap. */

/* Enough for ordinary clock skew, and less than what peers accept by default (ahead_ms_max). */
static const int64_t usual_lead_ns = 400 * (int64_t)NSEC_PER_MS;

/* Nobody can set this clock, and it keeps counting while the process is down. */
static int64_t monotonic_ns(const struct lamport *l)
{
    return l->epoch_ns + (int64_t)l->now;
}

/* The lead to have on the disk. It changes only when the hybrid clock passes it or falls far behind
 * it, and then with room to spare. */
static int64_t lead_to_reserve(const struct lamport *l)
{
    int64_t lead = l->stamp.hybrid.time_ns - monotonic_ns(l);
    int64_t reserved = l->lead_ns ? l->lead_ns : usual_lead_ns;
    if (l->stale_hybrid || (lead <= reserved && lead >= reserved - 2 * usual_lead_ns))
        return l->lead_ns;
    return lead > 0 ? lead + usual_lead_ns : 0;
}

/* A restarted process must continue above everything that it may have sent. So the disk holds an
 * upper bound for each clock, and a message waits until the bound for its stamp is durable. Numbers
 * are reserved by the hundred. The hybrid clock is bounded by its lead over the monotonic clock; a
 * bound on its time would have to be rewritten every moment. */
void events_reserve(struct lamport *l, struct out *out)
{
    uint64_t needed = l->stamp.number + RESERVED_AT_ONCE / 2;
    int64_t lead_ns = lead_to_reserve(l);
    if (needed <= l->reserved && lead_ns == l->lead_ns)
        return;
    if (needed > l->reserved)
        l->reserved = (needed + RESERVED_AT_ONCE - 1) / RESERVED_AT_ONCE * RESERVED_AT_ONCE;
    Lamport__Reserved m = LAMPORT__RESERVED__INIT;
    m.number = l->reserved;
    m.hybrid_ns = l->stamp.hybrid.time_ns;
    m.lead_ns = l->lead_ns = lead_ns;
    lsn at = out_append(out, 0, 1, out_pack(out, &m.base));
    out_truncate_before(out, 0, at);
}

void events_recover(struct lamport *l, struct bytes record, struct out *out)
{
    const Lamport__Reserved *m =
        (const Lamport__Reserved *)out_unpack(out, &lamport__reserved__descriptor, record);
    if (!m)
        return;
    if (m->number > l->reserved)
        l->reserved = m->number;
    if (m->hybrid_ns > l->stamp.hybrid.time_ns)
        l->stamp.hybrid.time_ns = m->hybrid_ns;
    l->stamp.number = l->stamp.vector.of[place_of(l, l->self)] = l->reserved;
    l->lead_ns = m->lead_ns;
    l->recovered = true;
}

void events_start(struct lamport *l, struct out *out)
{
    int64_t bound = monotonic_ns(l) + (l->lead_ns ? l->lead_ns : usual_lead_ns);
    if (l->recovered && !l->stale_hybrid && bound > l->stamp.hybrid.time_ns)
        l->stamp.hybrid.time_ns = bound;
    events_reserve(l, out);
}

void event_stamp(const struct lamport *l, Lamport__Stamp *into)
{
    lamport__stamp__init(into);
    into->number = l->stamp.number;
    into->vector = (uint64_t *)(uintptr_t)l->stamp.vector.of;
    for (uint32_t i = 0; i < PROCESSES_MAX; i++)
        if (l->processes[i].known || l->stamp.vector.of[i])
            into->n_vector = i + 1;
    into->hybrid_ns = l->stamp.hybrid.time_ns;
    into->hybrid_count = l->stamp.hybrid.count;
}

/* A clock that is far ahead would take all others along. So it is not followed, and is named; who
 * is behind does no harm. */
static void tick_hybrid(struct lamport *l, const struct stamp *heard, node_id from, struct out *out)
{
    struct hybrid *h = &l->stamp.hybrid;
    int64_t ahead = heard ? heard->hybrid.time_ns - l->wall_ns : 0;
    if (ahead <= (int64_t)(l->settings->ahead_ms_max * NSEC_PER_MS)) {
        *h = heard ? hybrid_hear(*h, heard->hybrid, l->wall_ns) : hybrid_next(*h, l->wall_ns);
        return;
    }
    *h = hybrid_next(*h, l->wall_ns);
    Lamport__TooFarAhead m = LAMPORT__TOO_FAR_AHEAD__INIT;
    m.from = from;
    m.ahead_ns = (uint64_t)ahead;
    out_trace(out, &m.base);
}

/* `heard` came with the message; NULL: there is none. */
static void happen(struct lamport *l, Lamport__Happened *m, const struct stamp *heard,
                   struct out *out)
{
    m->own = l->stamp.number;
    m->heard = heard ? heard->number : 0;
    l->stamp.number =
        lamport_next(l->stamp.number, l->without_max ? 0 : m->heard, l->settings->adds);
    if (heard)
        vector_hear(&l->stamp.vector, &heard->vector);
    l->stamp.vector.of[place_of(l, l->self)]++;
    tick_hybrid(l, heard, m->from, out);
    events_reserve(l, out);

    Lamport__Stamp s;
    event_stamp(l, &s);
    m->number = s.number;
    m->n_vector = s.n_vector;
    m->vector = s.vector;
    m->clock_ns = l->wall_ns - l->epoch_ns;
    m->ahead_ns = (uint64_t)(s.hybrid_ns - l->wall_ns); /* Never behind. */
    m->count = s.hybrid_count;
    out_trace(out, &m->base);
}

void event_here(struct lamport *l, Lamport__What what, const char *word, node_id from,
                struct out *out)
{
    Lamport__Happened m = LAMPORT__HAPPENED__INIT;
    m.what = what;
    m.word = (char *)(uintptr_t)word;
    m.from = from;
    happen(l, &m, NULL, out);
}

void event_send(struct lamport *l, uint32_t to, const char *word, Lamport__Message *message,
                struct out *out)
{
    node_id nodes[PROCESSES_MAX];
    if (!to) { /* There is nobody else. */
        event_here(l, LAMPORT__WHAT__DO, word, NODE_NONE, out);
        return;
    }
    Lamport__Happened m = LAMPORT__HAPPENED__INIT;
    m.what = LAMPORT__WHAT__SEND;
    m.word = (char *)(uintptr_t)word;
    m.to = nodes;
    for (uint32_t i = 0; i < PROCESSES_MAX; i++)
        if (to >> i & 1)
            nodes[m.n_to++] = l->first + i;
    if (message->kind_case == LAMPORT__MESSAGE__KIND_ORDER)
        m.round = message->order->round;
    happen(l, &m, NULL, out);
    Lamport__Stamp stamp;
    event_stamp(l, &stamp);
    message->stamp = &stamp;
    out_send_many(out, nodes, (uint32_t)m.n_to,
                  l->reordering ? TRANSPORT_DATAGRAM : TRANSPORT_STREAM, &message->base);
}

static bool read_stamp(const Lamport__Stamp *m, struct stamp *into)
{
    if (!m || m->number == 0 || m->number > number_max || m->n_vector > PROCESSES_MAX)
        return false;
    *into = (struct stamp){.number = m->number, .hybrid = {m->hybrid_ns, m->hybrid_count}};
    for (size_t i = 0; i < m->n_vector; i++) {
        into->vector.of[i] = m->vector[i];
        if (m->vector[i] > number_max)
            return false;
    }
    return m->hybrid_ns >= 0;
}

bool event_receive(struct lamport *l, const struct input *in, const char *word,
                   const Lamport__Message *message, struct out *out)
{
    struct stamp heard;
    if (!read_stamp(message->stamp, &heard) || strlen(word) > WORD_MAX)
        return false;
    Lamport__Happened m = LAMPORT__HAPPENED__INIT;
    m.what = LAMPORT__WHAT__RECEIVE;
    m.word = (char *)(uintptr_t)word;
    m.from = in->message.from;
    if (message->kind_case == LAMPORT__MESSAGE__KIND_ORDER)
        m.round = message->order->round;
    happen(l, &m, &heard, out);
    return true;
}
