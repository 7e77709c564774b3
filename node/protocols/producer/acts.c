/* Where transactions begin and end, between the records: as a user wants it, or after as many as
 * the settings say. */
#include "protocols/producer/state.h"

struct item *take_ordered(struct producer *p)
{
    struct item *first = p->ordered;
    if (first) {
        p->ordered = first->next;
        first->next = NULL;
    }
    return first;
}

static enum act wanted(const struct producer *p)
{
    if (p->ordered)
        return p->ordered->act;
    if (!p->settings->by_itself)
        return ACT_REST;
    if (!producer_transacts(p))
        return ACT_SEND;
    return p->writer.state != WRITER_OPEN                ? ACT_BEGIN
           : p->in_it < p->settings->transaction_records ? ACT_SEND
                                                         : ACT_COMMIT;
}

/* A transaction ends once all is confirmed, or given up. */
enum act next_act(const struct producer *p)
{
    enum act act = wanted(p);
    if (p->client.n_partitions == 0)
        return ACT_REST;
    if (act == ACT_REST || !producer_transacts(p))
        return act;
    enum writer_state needs = act == ACT_BEGIN ? WRITER_READY : WRITER_OPEN;
    bool ends = act == ACT_COMMIT || act == ACT_ABORT;
    bool waits = ends && p->waiting > 0 && !(p->hasty && sender_has_sent_all(p));
    return p->writer.state != needs || waits ? ACT_REST : act;
}

bool is_open_then(const struct producer *p)
{
    bool open = p->writer.state == WRITER_OPEN;
    for (const struct item *i = p->ordered; i; i = i->next)
        open = i->act == ACT_SEND ? open : i->act == ACT_BEGIN;
    return open;
}

void do_act(struct producer *p, enum act act, struct out *out)
{
    bool by_order = p->ordered;
    memory_free(p->memory, take_ordered(p));
    if (act == ACT_BEGIN) {
        uint32_t hasty = by_order ? 0 : p->settings->hasty_aborts;
        p->hasty = hasty > 0 && out_random(out, 100) < hasty;
        p->in_it = 0;
        kafka_writer_begin(&p->writer, p->now, out);
        return;
    }
    if (!by_order && p->settings->aborts > 0 && out_random(out, 100) < p->settings->aborts)
        act = ACT_ABORT;
    if (p->hasty) {
        sender_abandon(p, out);
        act = ACT_ABORT;
    }
    kafka_writer_end(&p->writer, act == ACT_COMMIT, p->renews, out);
}
