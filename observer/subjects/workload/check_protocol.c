/* Turns the events that report a violation of the protocol into failed properties. */
#include "subjects/workload/check_internal.h"

#include "base/lines.h"
#include "cluster/units.h"
#include "external.pb-c.h"
#include "timeline/merged_log.h"

/* A long stack trace is shortened to its first and last FRAMES_AT_EACH_END frames. Both ends are
 * kept, because languages differ in which end shows the error. So is the program's own
 * innermost frame. */
enum { LINES_MAX = 32, FRAMES_AT_EACH_END = 6, STORM_MESSAGES = 1000 };

static const char *next_line(const char *text)
{
    text += strcspn(text, "\n");
    return text + (*text != 0);
}

static bool is_own_frame(struct bytes line)
{
    static const char *const libraries[] = {
        "/orrery.py",    "/orrery.js", "/orrery.go", "/launchers/",    "/lib/python",
        "/lib64/python", "File \"<",   "node:",      "/node_modules/", "/src/runtime/"};
    for (size_t i = 0; i < sizeof libraries / sizeof *libraries; i++)
        if (line_contains(line, libraries[i]))
            return false;
    return log_line_is_stack_frame(line);
}

/* Returns the program's own innermost frame in the first `lines` lines, or "". Python prints that
 * frame last, followed by its source code, and the other languages print it first. */
static struct bytes find_own_frame(const char *text, size_t lines)
{
    struct bytes found = bytes_of(text, 0);
    for (; lines > 0; lines--, text = next_line(text)) {
        const char *end = next_line(text);
        const struct bytes line = bytes_of(text, strcspn(text, "\n"));
        if (!is_own_frame(line))
            continue;
        if (!line_contains(line, "File \""))
            return line;
        end = strspn(end, " ") > strspn(text, " ") ? next_line(end) : end;
        found = bytes_of(text, (size_t)(end - text));
    }
    return found;
}

static bool is_within(const char *line, struct bytes part)
{
    return line >= (const char *)part.base && line < (const char *)part.base + part.len;
}

/* Appends the text without the middle of each long stack trace. Returns the number of lines. */
static size_t shorten_traces(const char *text, struct buf *into)
{
    size_t lines = 0;
    while (*text) {
        size_t frames = 0;
        for (const char *line = text; *line == ' ' || *line == '\t'; line = next_line(line))
            frames++;
        const struct bytes own = find_own_frame(text, frames);
        bool kept_previous = true;
        for (size_t i = 0; i == 0 || i < frames; i++, text = next_line(text)) {
            bool kept =
                i < FRAMES_AT_EACH_END || i + FRAMES_AT_EACH_END >= frames || is_within(text, own);
            if (kept)
                buf_append(into, bytes_of(text, (size_t)(next_line(text) - text)));
            else if (kept_previous)
                buf_printf(into, "    ...\n");
            lines += kept || kept_previous;
            kept_previous = kept;
        }
    }
    return lines;
}

void property_quote_lines(struct property *p, const char *whole, const char *indent)
{
    struct buf shortened = {0};
    size_t left = shorten_traces(whole, &shortened);
    buf_append(&shortened, bytes_of("", 1));
    const struct bytes own = find_own_frame((const char *)shortened.base, left);
    for (const char *text = (const char *)shortened.base; *text; text = next_line(text), left--) {
        char clean[600];
        text_clean(clean, sizeof clean, bytes_of(text, strcspn(text, "\n")));
        if (left <= LINES_MAX || is_within(text, own))
            property_explain(p, "%s%s", indent, clean);
        /* Keep the first line of a Go panic even if it is among the omitted lines. shorten_traces()
         * cannot shorten Go's stack traces, because not all of their lines are indented. */
        else if (strncmp(text, "panic: ", 7) == 0 || strncmp(text, "fatal error: ", 13) == 0)
            property_explain(p, "%s%s\n%s...", indent, clean, indent);
    }
    buf_free(&shortened);
}

/* Looks for the "file not found" messages of common interpreters and build tools. */
static bool reports_missing_file(const char *log)
{
    static const char *const phrases[] = {
        "not found",   "such file",        "o module named", "ould not find", "ouldn't find",
        "cannot find", "MODULE_NOT_FOUND", "no Go files",    "not locate",    "Unable to access",
        "no POM",      "No rule to make",  "NoClassDefFound"};
    for (size_t i = 0; i < sizeof phrases / sizeof *phrases; i++)
        if (strstr(log, phrases[i]))
            return true;
    return false;
}

static bool reports_missing_import(const char *log)
{
    return strstr(log, "Require stack:") || strstr(log, "ERR_MODULE_NOT_FOUND");
}

static struct property *report_mistake(struct run *r, uint32_t node, External__MistakeKind kind)

{
    static const char *const kinds[] = {"wrote a line that is not a JSON object",
                                        "wrote output without a newline",
                                        "sent a message with a missing or invalid field",
                                        "sent a message with an extra top-level key",
                                        "used an unknown name in a message",
                                        "did not answer init",
                                        "could not be started",
                                        "exited",
                                        "wrote a line that is too long",
                                        "stopped reading its input",
                                        "wrote too much output",
                                        "wrote an invalid annotation to stderr",
                                        "used a service that is not allowed",
                                        "had to be stopped"};
    if (kind == EXTERNAL__MISTAKE_KIND__SIMULATOR_LIMIT) {
        r->at_limit = true;
        return property_set_verdict(
            r, PROPERTY_PROTOCOL, VERDICT_UNKNOWN, "%s could not continue to run the program on %s",
            r->check->simulated ? "the simulator" : "Orrery", phrase_node(r, node).text);
    }
    const char *what =
        (size_t)kind < sizeof kinds / sizeof kinds[0] ? kinds[kind] : "broke the protocol";
    /* A malformed annotation fails only a strict run, because Maelstrom allows any text on
     * stderr. */
    return (kind == EXTERNAL__MISTAKE_KIND__BAD_ANNOTATION ? property_fail_if_strict
                                                           : property_fail)(
        r, PROPERTY_PROTOCOL, "the program on %s %s", phrase_node(r, node).text, what);
}

void protocol_handle_mistake(struct run *r, const struct entry *e, struct bytes body)
{
    External__Mistake *m = external__mistake__unpack(NULL, body.len, body.base);
    if (!m)
        return;
    struct property *p = report_mistake(r, e->node, m->kind);
    property_quote_lines(p, m->text, "");
    property_quote_lines(p, m->line, "  ");
    bool at_start =
        m->kind == EXTERNAL__MISTAKE_KIND__EXITED && r->phase == WORKLOAD__PHASE__WAITING;
    if (at_start && strstr(m->line, "ModuleNotFoundError"))
        property_explain(p, "Check the module's name, and that the module is installed or in your "
                            "program's folder. To use a virtual environment, run its interpreter, "
                            "such as .venv/bin/python.");
    else if (at_start && reports_missing_import(m->line))
        property_explain(p, "Check the module's name, and that the module is installed or in your "
                            "program's folder.");
    else if (at_start && reports_missing_file(m->line))
        property_explain(
            p, "Each node runs in its own folder. If your program needs files from the current "
               "folder, use absolute paths, or build the program first and test the result.");
    else if (at_start && strstr(m->text, "exited with code 0"))
        property_explain(p, "If you use Orrery's library, end your program with node.run(), which "
                            "is node_run() in C and node.Run() in Go.");
    if (m->kind == EXTERNAL__MISTAKE_KIND__STOPPED && r->report.servers.sent > STORM_MESSAGES)
        property_set_tracer(p, diagnose_excess_traffic, NULL);
    property_cite_event(p, e->ordinal);
    external__mistake__free_unpacked(m, NULL);
}

void protocol_handle_setup_failure(struct run *r, const struct entry *e, struct bytes body)
{
    Workload__SetupFailed *m = workload__setup_failed__unpack(NULL, body.len, body.base);
    if (!m)
        return;
    /* Ignore a timeout after a restart, because another fault may have caused it. */
    if (r->phase == WORKLOAD__PHASE__WAITING || m->failure != WORKLOAD__FAILURE__TIMEOUT) {
        struct property *p =
            property_fail(r, PROPERTY_REPLIES, "%s did not accept the topology request",
                          phrase_node(r, m->node).text);
        property_quote_lines(p, m->why, "");
        property_cite_event(p, e->ordinal);
    }
    workload__setup_failed__free_unpacked(m, NULL);
}

void protocol_handle_ignored(struct run *r, const struct entry *e, struct bytes body)
{
    Workload__Ignored *m = workload__ignored__unpack(NULL, body.len, body.base);
    if (!m)
        return;
    if (!m->late) {
        struct property *p = property_fail_if_strict(
            r, PROPERTY_REPLIES, "%s sent a message to a client that answers no request",
            phrase_node(r, m->node).text);
        property_quote_lines(p, m->why, "");
        property_explain(p, "  %s", phrase_text(bytes_of(m->body.data, m->body.len)).text);
        property_cite_event(p, e->ordinal);
    }
    workload__ignored__free_unpacked(m, NULL);
}
