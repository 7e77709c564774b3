/* Sessions (Terry et al.: "Session Guarantees for Weakly Consistent Replicated Data", 1994): who
 * goes on at another replica with what it has seen, is answered once that one has seen it, too. So
 * it reads its own writes, never reads backwards, and its writes come after what it had read. The
 * price is a wait. */
#include "protocols/eventual/state.h"

#include "base/check.h"

#include <string.h>

struct waiting {
    struct waiting *next;
    client_id client;
    uint64_t request;
    nsec since;
    bool then_reset; /* RESET came after this request, which still belongs to the session. */
    uint32_t len;
    uint8_t frame[];
};

static struct bytes name_of(const client_id *client)
{
    return bytes_of(client, sizeof *client);
}

static bool find(const struct eventual *e, client_id client, struct dots *seen, struct out *out)
{
    const struct entry *at = table_find(&e->sessions, name_of(&client));
    return at && read_text(entry_value(at), seen, out);
}

static void set(struct eventual *e, client_id client, const struct dots *seen, struct out *out)
{
    struct bytes name = name_of(&client);
    CHECK(table_put(&e->sessions, table_hash(name), name, text_of_seen(seen, out), 0, 0));
}

bool sessions_has(const struct ask *a)
{
    return table_find(&a->e->sessions, name_of(&a->client)) != NULL;
}

void sessions_saw(const struct ask *a, const struct dots *seen)
{
    struct dots all;
    if (!find(a->e, a->client, &all, a->out) || !dots_lacks(&all, seen))
        return;
    CHECK(dots_join(&all, seen, a->out->arena, &all));
    set(a->e, a->client, &all, a->out);
}

static bool waits(const struct eventual *e, client_id client, const struct waiting *before)
{
    const struct waiting *w = e->waiting;
    while (w && w != before && w->client != client)
        w = w->next;
    return w && w != before;
}

bool sessions_wait(const struct ask *a, struct bytes frame)
{
    struct eventual *e = a->e;
    struct dots seen = {0};
    const struct dot *lacks =
        find(e, a->client, &seen, a->out) ? dots_lacks(&e->seen, &seen) : NULL;
    if (!lacks && !waits(e, a->client, NULL))
        return false;
    struct waiting *w = eventual_alloc(e, sizeof *w + frame.len);
    struct waiting **end = &e->waiting;
    while (*end)
        end = &(*end)->next;
    *end = w;
    w->client = a->client;
    w->request = a->request;
    w->since = e->now;
    w->len = (uint32_t)frame.len;
    memcpy(w->frame, frame.base, frame.len);
    Eventual__Waits t = EVENTUAL__WAITS__INIT;
    t.client = a->client;
    t.key = binary(a->args[1]);
    t.lacks = lacks ? wire_dot(*lacks, a->out) : NULL;
    out_trace(a->out, &t.base);
    return true;
}

void sessions_tell_late(const struct ask *a)
{
    Eventual__Waits t = EVENTUAL__WAITS__INIT;
    t.client = a->client;
    t.key = binary(a->args[1]);
    t.waited_ns = a->waited;
    out_trace(a->out, &t.base);
}

/* Requests of one client are answered in their order. */
void sessions_wake(struct eventual *e, struct out *out)
{
    for (struct waiting **at = &e->waiting; *at && out_has_room(out);) {
        struct waiting *w = *at;
        struct dots seen;
        bool late = e->now >= w->since + e->rules.wait_ns;
        if (waits(e, w->client, w) ||
            (!late && find(e, w->client, &seen, out) && dots_lacks(&e->seen, &seen))) {
            at = &w->next;
            continue;
        }
        struct bytes frame = step_copy(out, bytes_of(w->frame, w->len));
        struct input in = {.kind = INPUT_REQUEST, .now = e->now};
        in.request.client = w->client;
        in.request.id = w->request;
        in.request.body = frame;
        nsec waited = e->now - w->since;
        bool then_reset = w->then_reset;
        *at = w->next;
        memory_free(e->memory, w);
        port_go_on(e, &in, waited, late, out);
        if (then_reset)
            (void)table_remove(&e->sessions, name_of(&in.request.client));
    }
}

nsec sessions_deadline(const struct eventual *e)
{
    nsec due = NSEC_NEVER;
    for (const struct waiting *w = e->waiting; w; w = w->next)
        due = w->since + e->rules.wait_ns < due ? w->since + e->rules.wait_ns : due;
    return due;
}

void sessions_reset(struct eventual *e, client_id client)
{
    struct waiting *last = NULL;
    for (struct waiting *w = e->waiting; w; w = w->next)
        last = w->client == client ? w : last;
    if (last)
        last->then_reset = true;
    else
        (void)table_remove(&e->sessions, name_of(&client));
}

void sessions_close(struct eventual *e, client_id client)
{
    for (struct waiting **at = &e->waiting; *at;) {
        struct waiting *w = *at;
        if (w->client != client) {
            at = &w->next;
            continue;
        }
        *at = w->next;
        memory_free(e->memory, w);
    }
    (void)table_remove(&e->sessions, name_of(&client));
}

void run_session(struct ask *a)
{
    struct dots seen = a->e->seen;
    if (a->n > 2) {
        reply_error(a, "ERR syntax error");
        return;
    }
    if (a->n == 2 && !read_text(a->args[1], &seen, a->out)) {
        reply_error(a, "ERR this is no session: SESSION tells one");
        return;
    }
    struct bytes text = text_of_seen(&seen, a->out);
    set(a->e, a->client, &seen, a->out);
    for (struct waiting *w = a->e->waiting; w; w = w->next) /* This session follows that RESET. */
        w->then_reset = w->then_reset && w->client != a->client;
    Eventual__Told t = EVENTUAL__TOLD__INIT;
    Eventual__Holds now = EVENTUAL__HOLDS__INIT;
    now.value = binary(text);
    t.now = &now;
    t.client = a->client;
    t.goes_on = a->n == 2;
    out_trace_held(a->out, &t.base);
    reply_value(a, &text);
}
