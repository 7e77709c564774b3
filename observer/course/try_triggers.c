#include "course/try_triggers.h"

#include "base/lines.h"
#include "codec/json.h"
#include "course/try_notice.h"

#include <ctype.h>
#include <inttypes.h>

enum { BODY_BYTES_MAX = 240, ARENA_BYTES = 1 << 20 };

static bool is_client(struct bytes name)
{
    return name.len > 1 && name.base[0] == 'c' && isdigit(name.base[1]);
}

static void put_body(struct bytes body, struct buf *into)
{
    size_t shown = body.len < BODY_BYTES_MAX ? body.len : BODY_BYTES_MAX;
    while (shown > 0 && shown < body.len && (body.base[shown] & 0xc0) == 0x80)
        shown--; /* Do not split a UTF-8 character. */
    buf_printf(into, ":\n          ");
    notice_put_text(bytes_of(body.base, shown), into);
    buf_printf(into, "%s\n", shown < body.len ? " ..." : "");
}

/* The adapter adds only fields with lowercase names to those of the RPC's arguments or reply. */
static void put_rpc(const struct json *body, struct buf *into)
{
    const struct json *type = json_get(body, "type");
    const char *separator = "";
    buf_printf(into, ":\n          ");
    notice_put_text(type ? type->text : bytes_str(""), into);
    buf_printf(into, "{");
    for (const struct json *field = body->first; field; field = field->next) {
        if (field->key.len == 0 ||
            (islower(field->key.base[0]) && !line_starts_with(field->key, "len(")))
            continue;
        buf_printf(into, "%s", separator);
        notice_put_text(field->key, into);
        buf_printf(into, ": ");
        notice_put_text(field->raw, into);
        separator = ", ";
    }
    buf_printf(into, "}\n");
}

static void put_trigger(const struct replay *r, bool has_adapter, struct arena *arena,
                        struct buf *into)
{
    const uint32_t levels = has_adapter ? 2 : 1;
    const size_t trigger = replay_find_trigger(r);
    const struct program_input *in = &r->steps[trigger].input;
    const struct json *message = in->line.len ? json_parse(arena, in->line, levels, NULL) : NULL;
    const struct json *src = json_get(message, "src"), *body = json_get(message, "body");
    /* The account has already described a client's request. */
    if (in->line.len ? !src || !body || is_client(src->text) : r->steps[trigger].first)
        return;
    /* The adapter has timers of its own, and only the adapter talks to the disk. */
    if (has_adapter && (!message || json_is_text(src, "disk")))
        return;
    buf_printf(into, "  e%-6" PRIu64 " At %.3f s, %s %s", r->event, (double)in->now / 1e9,
               timeline_lane(r->timeline, r->node),
               message ? "handled this message from " : "woke up for a timer");
    if (message)
        notice_put_text(src->text, into);
    if (trigger < r->target)
        buf_printf(into, ", and then %s", has_adapter ? "called Save" : "waited for its disk");
    if (has_adapter)
        put_rpc(body, into);
    else if (message)
        put_body(body->raw, into);
    else
        buf_printf(into, ".\n");
}

void try_triggers_put_one(const struct replay *r, bool has_adapter, struct buf *into)
{
    struct arena arena;
    arena_init(&arena, ARENA_BYTES);
    put_trigger(r, has_adapter, &arena, into);
    arena_free(&arena);
}

void try_triggers_put(struct timeline *t, const Orrery__Incident *account, bool has_adapter,
                      struct buf *into)
{
    struct buf lines = {0};
    struct replay r;
    char why[600];
    for (size_t i = 0; i < account->n_steps; i++) {
        /* If the program's output comes after the event, the event is itself the input. */
        if (replay_open(&r, t, (uint64_t)account->steps[i]->event, why, sizeof why) &&
            !r.unanswered && r.output && r.output <= r.event)
            try_triggers_put_one(&r, has_adapter, &lines);
        replay_free(&r);
    }
    if (lines.len)
        buf_printf(into, "These inputs triggered the events that the check cites:\n%.*s\n",
                   (int)lines.len, (const char *)lines.base);
    buf_free(&lines);
}
