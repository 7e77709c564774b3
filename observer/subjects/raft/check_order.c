/* Finds the log position of each client request. When many clients wait for one election, their
 * requests have too many possible orders for a search, but the log says which order to try.
 *
 * A node answers its own clients' commands as it applies them, so the completions of a step belong
 * to the node's own entries that the step applied. Any other completion is a read of the state
 * after the last applied entry. A wrong position costs only time, because the order is verified. */
#include "subjects/raft/check_internal.h"

#include "base/wire.h"

/* Field numbers in event.proto and raft.proto. */
enum { SEND_BODY = 4, RECEIVE_BODY = 6, RECORD_LOG = 1, RECORD_LSN = 2, APPEND_BODY = 7 };
enum { TRUNCATE_SUFFIX = 3, RECOVERED_SNAPSHOT = 5, MESSAGE_FORWARD = 8, FORWARD_SESSION = 1 };
enum { ENTRY_COMMAND = 4, ENTRY_SESSION = 7, ENTRY_SEQUENCE = 8 };

struct proposal {
    uint64_t index;
    uint64_t sequence; /* 0 for a user's command, which the leader appends without a session. */
};

static struct proposal *proposals(const struct raft_replies *p, size_t *n)
{
    *n = p->proposals.len / sizeof(struct proposal);
    return (struct proposal *)(void *)p->proposals.base;
}

void raft_order_reset(struct raft_node *n)
{
    buf_free(&n->replies.proposals);
    buf_free(&n->replies.completions);
    buf_free(&n->replies.held);
    n->replies = (struct raft_replies){0};
}

static uint64_t forwarded_session(struct bytes message)
{
    return wire_number(wire_bytes(message, MESSAGE_FORWARD), FORWARD_SESSION);
}

static void use_session(struct raft_replies *p, uint64_t session)
{
    if (session && session != p->session) {
        p->session = session;
        p->sequence = 0;
    }
}

static void take_send(struct raft_check *r, struct raft_node *n, const struct entry *e)
{
    struct bytes message = wire_bytes(e->head.payload, SEND_BODY);
    uint64_t session = forwarded_session(message);
    use_session(&n->replies, session);
    struct witness *w = check_witness(r->check, e->node);
    w->tracks_proposals = n->told;
    if (session || message.len == 0) /* An event omits a large message, which may be a Forward. */
        w->proposed_at = e->ordinal;
}

static void take_append(struct raft_node *n, struct bytes append)
{
    struct raft_replies *p = &n->replies;
    struct bytes entry = wire_bytes(append, APPEND_BODY);
    uint64_t session = wire_number(entry, ENTRY_SESSION);
    bool leads = n->term != 0;
    if (leads && session != p->forwarded)
        use_session(p, session);
    bool own = session ? session == p->session : leads && wire_bytes(entry, ENTRY_COMMAND).len > 0;
    if (!own)
        return;
    struct proposal mine = {wire_number(append, RECORD_LSN), wire_number(entry, ENTRY_SEQUENCE)};
    buf_append(&p->proposals, bytes_of(&mine, sizeof mine));
}

static void drop_proposals_from(struct raft_replies *p, uint64_t index)
{
    size_t n;
    const struct proposal *all = proposals(p, &n);
    while (n > 0 && all[n - 1].index >= index)
        n--;
    p->proposals.len = n * sizeof *all;
}

void raft_order_event(struct raft_check *r, struct raft_node *n, const struct entry *e)
{
    struct raft_replies *p = &n->replies;
    struct bytes m = e->head.payload;
    if (e->head.body < ORRERY__EVENT__BODY_SEND) { /* An input begins the next step. */
        buf_clear(&p->completions);
        p->forwarded = 0;
        if (p->releases_held)
            buf_clear(&p->held);
        p->releases_held =
            e->head.body == ORRERY__EVENT__BODY_DURABLE && wire_number(m, RECORD_LOG) != n->log;
    }
    switch ((int)e->head.body) {
    case ORRERY__EVENT__BODY_RECEIVE:
        if (n->term)
            p->forwarded = forwarded_session(wire_bytes(m, RECEIVE_BODY));
        break;
    case ORRERY__EVENT__BODY_SEND:
        take_send(r, n, e);
        break;
    case ORRERY__EVENT__BODY_APPEND:
        check_witness(r->check, e->node)->proposed_at = e->ordinal;
        if (wire_number(m, RECORD_LOG) == n->log)
            take_append(n, m);
        break;
    case ORRERY__EVENT__BODY_TRUNCATE:
        if (wire_number(m, RECORD_LOG) == n->log && wire_number(m, TRUNCATE_SUFFIX))
            drop_proposals_from(p, wire_number(m, RECORD_LSN));
        break;
    case ORRERY__EVENT__BODY_RECOVERED:
        if (wire_number(m, RECORD_LOG) == n->log && wire_number(m, RECOVERED_SNAPSHOT))
            p->applied = wire_number(m, RECORD_LSN);
        break;
    default:
        break;
    }
}

/* Entry i has position 2i, and a read of the state after it has position 2i + 1. */
void raft_order_completed(struct raft_check *r, struct raft_node *n, const struct entry *e)
{
    struct raft_replies *p = &n->replies;
    uint64_t position = 2 * p->applied + 1;
    if (p->releases_held && p->held.len > 0) {
        position = 2 * get_u64(p->held.base);
        buf_consume(&p->held, sizeof(uint64_t));
    } else {
        put_u64(buf_extend(&p->completions, sizeof(uint64_t)), e->ordinal);
    }
    clients_check_set_position(r->check->clients, e->ordinal, position);
}

void raft_order_applied(struct raft_check *r, struct raft_node *n, uint64_t index)
{
    struct raft_replies *p = &n->replies;
    size_t waiting, applied = 0, answered = 0;
    struct proposal *all = proposals(p, &waiting);
    for (; applied < waiting && all[applied].index <= index; applied++) {
        struct proposal one = all[applied];
        if (one.sequence && one.sequence <= p->sequence)
            continue; /* A retransmitted command gets no second reply. */
        p->sequence = one.sequence ? one.sequence : p->sequence;
        all[answered++] = one;
    }
    for (size_t i = 0; p->completions.len == 0 && i < answered; i++)
        put_u64(buf_extend(&p->held, sizeof(uint64_t)), all[i].index);
    /* Match from the end, because the step may have begun by failing requests that timed out. */
    for (size_t at = p->completions.len; at > 0 && answered > 0;) {
        at -= sizeof(uint64_t);
        uint64_t ordinal = get_u64(p->completions.base + at);
        clients_check_set_position(r->check->clients, ordinal, 2 * all[--answered].index);
    }
    buf_consume(&p->proposals, applied * sizeof *all);
    buf_clear(&p->completions);
    p->applied = index;
}
