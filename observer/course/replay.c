/* Runs saved steps and compares the output. During a replay, the Python and Node.js launchers add
 * three kinds of lines to stdout: "@launcher NAME", "@folder PATH", and "@stack FRAMES<tab>LINE"
 * for each line that the program has written. In a step that never ends, they also report stacks
 * without a line. */
#include "course/replay.h"

#include "base/lines.h"
#include "base/utf8.h"
#include "base/wire.h"
#include "course/try_notice.h"

enum { OUTPUT_KIND = 1, OUTPUT_SIZE = 2, OUTPUT_TEXT = 3, LOG_TEXT = 1 };

static bool is_message(struct bytes line)
{
    return line_starts_with(line_trim(line), "{") && line_contains(line, "\"dest\"");
}

static bool is_event(struct bytes line)
{
    return line_starts_with(line, "@event ");
}

static struct bytes next_compared_line(struct bytes *text, bool messages)
{
    for (struct bytes line; lines_next(text, &line);)
        if (messages ? is_message(line) : is_event(line))
            return line;
    return bytes_of("", 0);
}

static struct bytes recorded_text(const struct entry *e)
{
    return wire_bytes(e->head.payload,
                      e->head.body == ORRERY__EVENT__BODY_OUTPUT ? OUTPUT_TEXT : LOG_TEXT);
}

static bool is_compared_event(const struct entry *e, bool messages)
{
    if (!messages)
        return e->head.body == ORRERY__EVENT__BODY_LOG_LINE && is_event(recorded_text(e));
    return e->head.body == ORRERY__EVENT__BODY_OUTPUT &&
           wire_number(e->head.payload, OUTPUT_KIND) == ORRERY__OUTPUT_KIND__OUTPUT_LINE &&
           (is_message(recorded_text(e)) || wire_number(e->head.payload, OUTPUT_SIZE));
}

/* A later version of an adapter, or the user, may append fields to an event. */
static bool only_adds_fields(struct bytes recorded, struct bytes replayed)
{
    const size_t brace = recorded.len - 1;
    return replayed.len > recorded.len && recorded.base[brace] == '}' &&
           replayed.base[brace] == ',' && memcmp(recorded.base, replayed.base, brace) == 0;
}

static bool matches_event(const struct entry *e, struct bytes line)
{
    struct bytes recorded = recorded_text(e);
    /* Only the size of a very long message is recorded. */
    if (e->head.body == ORRERY__EVENT__BODY_OUTPUT)
        return recorded.len ? bytes_equal(recorded, line)
                            : line.len == wire_number(e->head.payload, OUTPUT_SIZE);
    struct buf copy = {0};
    char *printable =
        utf8_printable(line_trim(line), false, (char *)buf_extend(&copy, line.len + 1));
    bool same = bytes_equal(line_trim(recorded), bytes_str(printable)) ||
                (is_event(recorded) && only_adds_fields(line_trim(recorded), bytes_str(printable)));
    buf_free(&copy);
    return same;
}

static bool report_difference(struct replay_pass *p, struct bytes recorded, struct bytes replayed)
{
    buf_printf(&p->difference, "  recorded: ");
    notice_put_differing_line(recorded, replayed, &p->difference);
    buf_printf(&p->difference, "  replayed: ");
    notice_put_differing_line(replayed, recorded, &p->difference);
    return false;
}

static bool compare_stream(const struct replay *r, struct replay_pass *p,
                           const struct replay_step *s, struct bytes text, bool messages)
{
    struct entry e;
    for (uint64_t i = s->first_event; i <= s->last_event && timeline_get(r->timeline, i, &e); i++) {
        if (e.node != r->node || !is_compared_event(&e, messages))
            continue;
        struct bytes line = next_compared_line(&text, messages);
        if (!matches_event(&e, line))
            return report_difference(p, recorded_text(&e), line);
        p->outputs++;
    }
    struct bytes extra = next_compared_line(&text, messages);
    return extra.len == 0 || report_difference(p, bytes_of("", 0), extra);
}

static void keep_stack_of_output(const struct replay *r, struct replay_pass *p, struct bytes line)
{
    const uint8_t *frames = line.base + strlen("@stack "), *tab = memchr(line.base, '\t', line.len);
    struct entry e;
    if (r->stuck && tab && tab > frames + strlen("[]"))
        buf_clear(&p->stack); /* The last stack is the most likely to be inside the loop. */
    if (!tab || p->stack.len)
        return;
    if (r->stuck ||
        (timeline_get(r->timeline, r->output, &e) &&
         matches_event(&e, bytes_of(tab + 1, (size_t)(line.base + line.len - tab - 1)))))
        buf_append(&p->stack, bytes_of(frames, (size_t)(tab - frames)));
}

static void keep_folder(struct replay_pass *p, struct bytes line)
{
    const size_t prefix = strlen("@folder ");
    buf_clear(&p->folder);
    buf_append(&p->folder, bytes_of(line.base + prefix, line.len - prefix));
}

static void read_other_lines(const struct replay *r, struct replay_pass *p, struct bytes log,
                             struct bytes output)
{
    size_t step = r->begin + p->taken;
    struct bytes line;
    if (step == r->target && r->steps[step].exited)
        buf_append(&p->crash_log, log);
    while (p->printed && lines_next(&log, &line))
        if (!is_event(line) && !line_starts_with(line, "@state "))
            p->printed(p->ctx, step, line);
    while (lines_next(&output, &line)) {
        bool stack = line_starts_with(line, "@stack ");
        if (line_starts_with(line, "@launcher "))
            p->launcher = line_contains(line, "python") ? REPLAY_PYTHON : REPLAY_NODE;
        else if (line_starts_with(line, "@folder "))
            keep_folder(p, line);
        else if (stack && step == r->target && !r->steps[step].exited)
            keep_stack_of_output(r, p, line);
        else if (!stack && p->printed && !is_message(line))
            p->printed(p->ctx, step, line);
    }
}

static bool compare_ending(struct replay_pass *p, const struct replay_step *s,
                           const struct program_step *out)
{
    if (out->end == (s->exited ? STEP_EXITED : STEP_DONE))
        return true;
    p->unsupported = out->end == STEP_UNSUPPORTED;
    buf_printf(&p->difference, "  The program ");
    notice_put_text(bytes_str(out->end == STEP_DONE     ? "no longer exits in this step."
                              : out->end == STEP_EXITED ? "now exits in this step."
                                                        : out->why),
                    &p->difference);
    buf_printf(&p->difference, "\n");
    return false;
}

void replay_prepare_files(struct replay_pass *p, const struct replay_step *first)
{
    if (first->lost_power && p->program && p->programs->lose_power)
        (void)p->programs->lose_power(p->program, true);
}

static bool take_step(const struct replay *r, struct replay_pass *p, const struct replay_step *s)
{
    struct program_input input = s->input;
    struct program_step out = {0};
    if (s->first) {
        replay_prepare_files(p, s);
        p->program = p->programs->start(p->programs, p->program);
        buf_clear(&p->log);
    }
    /* A step that the simulator had to interrupt may never end. */
    input.untimed = p->untimed && !s->interrupted;
    p->programs->step(p->program, &input, &out);
    buf_append(&p->log, out.log);
    struct bytes log = buf_bytes(&p->log);
    while (out.end == STEP_DONE && log.len > 0 && log.base[log.len - 1] != '\n')
        log.len--;
    read_other_lines(r, p, log, out.lines);
    if (r->stuck && s == &r->steps[r->target] && out.end != STEP_LIMIT)
        buf_clear(&p->stack);
    bool same =
        s->interrupted || (compare_ending(p, s, &out) && compare_stream(r, p, s, log, false) &&
                           compare_stream(r, p, s, out.lines, true));
    if (log.len > 0)
        buf_consume(&p->log, log.len);
    p->ended = out.end != STEP_DONE;
    return same;
}

bool replay_advance(const struct replay *r, struct replay_pass *p, size_t until)
{
    for (; r->begin + p->taken < until; p->taken++) {
        const struct replay_step *s = &r->steps[r->begin + p->taken];
        if ((s->first || !p->ended) && !take_step(r, p, s))
            return false;
    }
    return true;
}

void replay_ask_goroutines(const struct replay *r, struct replay_pass *p)
{
    if (p->taken == 0 || p->ended)
        return;
    struct program_input question = r->steps[r->begin + p->taken - 1].input;
    struct program_step out = {0};
    const size_t prefix = strlen("@stack ");
    question.line = bytes_str("{\"stacks\":true}");
    p->programs->step(p->program, &question, &out);
    p->ended = true;
    buf_clear(&p->stack);
    for (struct bytes line; lines_next(&out.lines, &line);)
        if (line_starts_with(line, "@stack "))
            buf_append(&p->stack, bytes_of(line.base + prefix, line.len - prefix));
}

void replay_pass_free(struct replay_pass *p)
{
    if (p->program)
        p->programs->stop(p->programs, p->program);
    buf_free(&p->difference);
    buf_free(&p->stack);
    buf_free(&p->folder);
    buf_free(&p->crash_log);
    buf_free(&p->log);
}
