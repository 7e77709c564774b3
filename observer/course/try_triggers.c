#include "course/try_triggers.h"

#include "codec/json.h"
#include "course/replay.h"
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

/* Appends a line about the input of the step that led to the replay's event. */
static void put_trigger(const struct replay *r, struct arena *arena, struct buf *into)
{
    const size_t trigger = replay_find_trigger(r);
    const struct program_input *in = &r->steps[trigger].input;
    const struct json *message = in->line.len ? json_parse(arena, in->line, 1, NULL) : NULL;
    const struct json *src = json_get(message, "src"), *body = json_get(message, "body");
    /* The account has already described a client's request. */
    if (in->line.len ? !src || !body || is_client(src->text) : r->steps[trigger].first)
        return;
    buf_printf(into, "  e%-6" PRIu64 " At %.3f s, %s %s", r->event, (double)in->now / 1e9,
               timeline_lane(r->timeline, r->node),
               message ? "handled this message from " : "woke up for a timer");
    if (message)
        notice_put_text(src->text, into);
    if (trigger < r->target)
        buf_printf(into, ", and then waited for its disk");
    if (message)
        put_body(body->raw, into);
    else
        buf_printf(into, ".\n");
}

void try_triggers_put(struct timeline *t, const Orrery__Incident *account, struct buf *into)
{
    struct buf lines = {0};
    struct arena arena;
    struct replay r;
    char why[600];
    arena_init(&arena, ARENA_BYTES);
    for (size_t i = 0; i < account->n_steps; i++) {
        /* If the program's output comes after the event, the event is itself the input. */
        if (replay_open(&r, t, (uint64_t)account->steps[i]->event, why, sizeof why) &&
            !r.unanswered && r.output && r.output <= r.event)
            put_trigger(&r, &arena, &lines);
        replay_free(&r);
        arena_clear(&arena);
    }
    if (lines.len)
        buf_printf(into, "These inputs triggered the events that the check cites:\n%.*s\n",
                   (int)lines.len, (const char *)lines.base);
    arena_free(&arena);
    buf_free(&lines);
}
