/* What a user has a node ask, as a client of its own would: `ask SET x 7`. It is asked once and
 * never again, so a leader needs no session for it: it writes the command into its log as it is,
 * and knows the answer by its place there. Whoever does not lead passes it on like its clients'
 * requests. */
#include "raft_impl.h"

void ask_order(struct raft *r, const struct input *in, struct out *out)
{
    struct input request;
    if (!order_request(in, r->asked + 1, &request, out)) {
        refuse_order(r, "expected a command, such as: ask SET x 7", out);
        return;
    }
    r->asked++;
    raft_request(r, &request, out);
}

void write_once(struct raft *r, uint64_t request, struct bytes command, struct out *out)
{
    const struct session_ticket none = {0};
    struct once *o = &r->once[request % ONCE_MAX]; /* What is older is answered no more. */
    take_command(r, &none, 0, command, out);
    *o = (struct once){.at = entries_last(&r->entries), .term = r->term, .request = request};
}

void once_applied(struct raft *r, const struct entry_parts *e, lsn index,
                  const struct machine_result *did, struct out *out)
{
    for (struct once *o = r->once; o < r->once + ONCE_MAX; o++) {
        if (o->at != index)
            continue;
        const struct history h = {CLIENT_USER, o->request, did->ops, did->n_ops, did->partial, 0};
        if (o->term == e->term) { /* Else another's entry stands there: nobody knows. */
            out_reply(out, CLIENT_USER, o->request, did->reply);
            history_complete(out, &h, true);
        }
        *o = (struct once){0};
    }
}
