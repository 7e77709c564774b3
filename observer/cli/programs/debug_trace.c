#include "cli/programs/debug_trace.h"

#include "base/lines.h"
#include "course/try_notice.h"
#include "history/words.h"

#include <stdlib.h>

enum { TEXT_MAX = 400, DEPTH_MAX = 12, REPEATS_MAX = 5, RECORDS_MAX = 20000 };

struct trace {
    const struct replay *replay;
    size_t begun, hidden; /* Numbers of steps. */
    struct words lines;   /* The places that have run in any step. */
    struct words repeats; /* The records of this step, each with its number of repetitions. */
    struct buf text, waits;
    bool has_new_line, skipping;
};

static void put_shortened_line(struct bytes text, struct buf *into)
{
    notice_put_text(bytes_of(text.base, text.len < TEXT_MAX ? text.len : TEXT_MAX), into);
    buf_printf(into, "%s\n", text.len > TEXT_MAX ? " ..." : "");
}

void debug_print_step(const struct replay *r, size_t step)
{
    const struct replay_step *s = &r->steps[step];
    struct buf text = {0};
    put_shortened_line(s->input.line, &text);
    printf("At %.3f s, %s %s%.*s", (double)s->input.now / 1e9, timeline_lane(r->timeline, r->node),
           s->input.line.len ? "receives this message:\n  "
           : s->first        ? "starts."
                             : "wakes up for a timer.",
           (int)text.len, (const char *)text.base);
    buf_free(&text);
}

static bool add_if_new(struct words *all, const char *word)
{
    uint32_t before = all->n;
    return words_add(all, bytes_str(word)) >= before;
}

static void end_step(struct trace *t)
{
    size_t step = t->replay->first_related + t->begun - 1;
    if (t->begun && (t->has_new_line || step == t->replay->target)) {
        debug_print_step(t->replay, step);
        if (t->text.len == 0)
            buf_printf(&t->text, "  This step runs none of your code, apart from libraries.\n");
        if (t->replay->steps[step].exited)
            buf_printf(&t->text, "  The program exits in this step.\n");
        printf("%.*s\n", (int)t->text.len, (const char *)t->text.base);
    } else if (t->begun) {
        t->hidden++;
    }
    buf_clear(&t->text);
    words_free(&t->repeats);
    t->has_new_line = t->skipping = false;
}

static bool is_repeated_too_often(struct trace *t, const char *kind, const char *place)
{
    char key[TEXT_MAX];
    for (int i = 0; i < REPEATS_MAX; i++) {
        (void)snprintf(key, sizeof key, "%d %s %s", i, kind, place);
        if (add_if_new(&t->repeats, key))
            return false;
    }
    return true;
}

static void add_record(struct trace *t, const char *record)
{
    char kind[8], digits[8], place[200];
    int end = 0;
    if (sscanf(record, "@trace %7s %7[0-9]\t%199[^\t]%n", kind, digits, place, &end) != 3)
        return;
    bool waits = strcmp(kind, "wait") == 0, is_line = strcmp(kind, "line") == 0;
    bool is_call = strcmp(kind, "call") == 0, was_skipping = t->skipping;
    t->skipping =
        !waits && (is_repeated_too_often(t, kind, place) || (was_skipping && !is_line && !is_call));
    if (t->skipping && !was_skipping)
        buf_printf(&t->text, "  (further repetitions are omitted)\n");
    if (t->skipping)
        return;
    t->has_new_line |= is_line && add_if_new(&t->lines, place);
    struct buf *into = waits ? &t->waits : &t->text, row = {0};
    long depth = strtol(digits, NULL, 10);
    buf_printf(&row, "  %-16s %*s%s", is_line || waits ? place : "",
               4 * (int)(depth < DEPTH_MAX ? depth : DEPTH_MAX), "",
               is_call || waits ? "in "
               : is_line        ? "  "
                                : "  => ");
    buf_append(&row, line_trim(bytes_of(record + end, strcspn(record + end, "\n"))));
    put_shortened_line(buf_bytes(&row), into);
    buf_free(&row);
}

bool debug_print_trace(const struct replay *r, FILE *records)
{
    struct trace t = {.replay = r};
    char *record = NULL;
    size_t room = 0, n = 0;
    words_init(&t.lines);
    words_init(&t.repeats);
    for (; n < RECORDS_MAX && getline(&record, &room, records) > 0; n++) {
        if (strcmp(record, "@trace step\n") != 0) {
            add_record(&t, record);
        } else if (r->first_related + t.begun <= r->last_related) {
            end_step(&t);
            words_init(&t.repeats);
            t.begun++;
        }
    }
    end_step(&t);
    if (t.hidden)
        printf("The trace omits %zu step%s that ran no new lines.\n\n", t.hidden,
               t.hidden == 1 ? "" : "s");
    if (n == RECORDS_MAX)
        printf("The trace ends here, because the program ran too many lines.\n\n");
    if (t.waits.len && (r->unanswered || t.lines.n <= 1))
        printf("After that, the tasks and threads of %s are waiting at these lines:\n%.*s\n",
               timeline_lane(r->timeline, r->node), (int)t.waits.len, (const char *)t.waits.base);
    free(record);
    words_free(&t.lines);
    buf_free(&t.text);
    buf_free(&t.waits);
    return n < RECORDS_MAX;
}
