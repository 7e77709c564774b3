#include "cli/programs/try_log_clues.h"

#include "base/lines.h"
#include "base/wire.h"
#include "course/try_notice.h"
#include "sim/program/native_launcher.h"

enum { SEARCHED_MAX = 200000, PANIC_LINES = 2, LOG_TEXT = 1 };

/* Returns an empty text for any event other than a log line. */
static struct bytes log_text(const struct entry *e)
{
    return e->head.body == ORRERY__EVENT__BODY_LOG_LINE ? wire_bytes(e->head.payload, LOG_TEXT)
                                                        : bytes_of("", 0);
}

/* Recognizes the first line of a Rust panic, or of an uncaught Java exception. */
static bool mentions_panic(struct bytes text)
{
    return line_contains(text, " panicked at ") || line_contains(text, "Exception in thread \"");
}

static bool mentions_unread_input(struct bytes text)
{
    return bytes_equal(text, bytes_str(NATIVE_UNREAD_INPUT));
}

static bool find_line(struct timeline *t, bool (*matches)(struct bytes), struct entry *e)
{
    for (uint64_t i = 1; i <= SEARCHED_MAX && timeline_get(t, i, e); i++)
        if (matches(log_text(e)))
            return true;
    return false;
}

/* Both languages put the message and the source line into the first two lines. */
static void put_panic(struct timeline *t, struct entry e, struct buf *into)
{
    const uint32_t node = e.node;
    buf_printf(into, "A thread of %s failed at %.3f s:\n", timeline_lane(t, node),
               (double)e.head.mono_ns / 1e9);
    for (int lines = 0; lines < PANIC_LINES && e.node == node && log_text(&e).len > 0; lines++) {
        buf_printf(into, "  ");
        notice_put_text(line_trim(log_text(&e)), into);
        buf_printf(into, "\n");
        if (!timeline_get(t, e.ordinal + 1, &e))
            break;
    }
    buf_printf(into, "\n");
}

void try_log_clues_put(struct timeline *t, const char *explanation, struct buf *into)
{
    struct entry e;
    if (!mentions_panic(bytes_str(explanation)) && find_line(t, mentions_panic, &e))
        put_panic(t, e, into);
    if (find_line(t, mentions_unread_input, &e))
        buf_printf(into,
                   "At %.3f s, %s had left its input unread for half a second. If a program waits "
                   "for a reply\ninside its input loop, it never reads that reply. Keep reading "
                   "stdin, and wait in another thread or task.\n\n",
                   (double)e.head.mono_ns / 1e9, timeline_lane(t, e.node));
}
