#include "course/try_slow.h"

#include "base/now.h"
#include "base/wire.h"
#include "cluster/progress.h"
#include "codec/json.h"
#include "course/try_notice.h"
#include "course/try_options.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* A node that sends FLOOD_RATE messages in a simulated second is slow mainly because of them. */
enum { COUNT_AFTER_S = 3, NOTE_AFTER_S = 6, FLOOD_RATE = 500, ADVANCES_PER_LOOK = 16 };
/* Parsing every message would slow the seed further. The interval is prime, so that a regular
 * pattern of messages rarely biases the sample. */
enum { SAMPLE_INTERVAL = 23 };

void slow_seed_init(struct slow_seed *s, uint64_t seed, uint32_t nodes)
{
    *s = (struct slow_seed){.seed = seed, .nodes = nodes, .began_ns = now_awake()};
}

/* Types that do not fit in the table count only toward the total. */
static void count_type(struct slow_seed *s, struct bytes name)
{
    for (struct slow_type *type = s->types; type < s->types + SLOW_TYPES_MAX; type++) {
        if (type->count == 0)
            memcpy(type->name, name.base, name.len);
        if (bytes_equal(bytes_str(type->name), name)) {
            type->count++;
            return;
        }
    }
}

void slow_seed_observe(struct slow_seed *s, const struct entry *e)
{
    enum { OUTPUT_TEXT = 3 };
    if (!s->counting || e->head.body != ORRERY__EVENT__BODY_OUTPUT ||
        s->messages++ % SAMPLE_INTERVAL != 0)
        return;
    struct arena arena;
    arena_init(&arena, 1 << 16);
    const struct json *message =
        json_parse(&arena, wire_bytes(e->head.payload, OUTPUT_TEXT), 2, NULL);
    const struct json *type = json_get(json_get(message, "body"), "type");
    s->samples++;
    if (type && type->raw.len < SLOW_TYPE_SIZE)
        count_type(s, type->raw);
    arena_free(&arena);
}

static void describe_messages(const struct slow_seed *s, double seconds, struct buf *into)
{
    const struct slow_type *commonest = s->types;
    for (size_t i = 1; i < SLOW_TYPES_MAX; i++)
        if (s->types[i].count > commonest->count)
            commonest = &s->types[i];
    const double rate = (double)s->messages / s->nodes / seconds;
    buf_printf(into, " On average, a node sends %.0f messages per simulated second", rate);
    if (commonest->count > 0) {
        buf_printf(into, ", and %" PRIu64 "%% of them have the type ",
                   100 * commonest->count / s->samples);
        notice_put_text(bytes_str(commonest->name), into);
    }
    buf_printf(into, ". %s",
               rate >= FLOOD_RATE
                   ? "Many messages slow a test down, but they are not an error. If you expected "
                     "fewer, look for a retry that never ends or that has a very short interval."
                   : "Short timers, busy loops and unoptimized builds also slow a test down.");
}

void slow_seed_advance(struct slow_seed *s, nsec simulated)
{
    /* Most calls follow an idle millisecond, so reading the real clock each time is wasteful. */
    if (++s->advances % ADVANCES_PER_LOOK != 0)
        return;
    const uint64_t elapsed_s = (now_awake() - s->began_ns) / NSEC_PER_S;
    if (!s->counting && elapsed_s >= COUNT_AFTER_S) {
        s->counting = true;
        s->counted_from = simulated;
    }
    if (elapsed_s < NOTE_AFTER_S || !progress_note_is_due())
        return;
    struct buf note = {0};
    buf_printf(&note, "Seed %" PRIu64 " has simulated %.1f s in %" PRIu64 " s of real time.",
               s->seed, (double)simulated / 1e9, elapsed_s);
    /* A few messages in a short time say nothing about a rate. */
    const double counted_s = (double)(simulated - s->counted_from) / 1e9;
    if (s->nodes > 0 && (counted_s >= 1 || (counted_s > 0 && s->messages >= FLOOD_RATE)))
        describe_messages(s, counted_s, &note);
    buf_append(&note, bytes_of("", 1));
    progress_note((const char *)note.base);
    buf_free(&note);
}
