/* Turns the events that report a violation of the protocol into failed properties. */
#include "subjects/workload/check_internal.h"

#include "cluster/units.h"
#include "external.pb-c.h"

enum { STDERR_LINES_MAX = 12 };

static void say_lines(struct property *p, const char *text, const char *indent)
{
    size_t lines = 0;
    for (const char *c = text; *c; c++)
        lines += *c == '\n' && c[1];
    for (size_t n; *text; text += n + (text[n] != 0), lines--) {
        char clean[600];
        n = strcspn(text, "\n");
        text_clean(clean, sizeof clean, bytes_of(text, n));
        if (lines < STDERR_LINES_MAX)
            property_say(p, "%s%s", indent, clean);
    }
}

void protocol_take_mistake(struct run *r, const struct entry *e, struct bytes body)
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
                                        "used a service that is not allowed"};
    External__Mistake *m = external__mistake__unpack(NULL, body.len, body.base);
    if (!m)
        return;
    const char *what =
        (size_t)m->kind < sizeof kinds / sizeof kinds[0] ? kinds[m->kind] : "broke the protocol";
    /* Under Maelstrom, stderr is a free log. */
    struct property *p =
        (m->kind == EXTERNAL__MISTAKE_KIND__BAD_ANNOTATION ? property_strict : property_fail)(
            r, PROPERTY_PROTOCOL, "the program on %s %s", phrase_node(r, e->node).text, what);
    say_lines(p, m->text, "");
    say_lines(p, m->line, "  ");
    property_show(p, e->ordinal);
    external__mistake__free_unpacked(m, NULL);
}

void protocol_take_setup_failure(struct run *r, const struct entry *e, struct bytes body)
{
    Workload__SetupFailed *m = workload__setup_failed__unpack(NULL, body.len, body.base);
    if (!m)
        return;
    /* After a restart, another fault may explain a timeout. */
    if (r->phase == WORKLOAD__PHASE__WAITING || m->failure != WORKLOAD__FAILURE__TIMEOUT) {
        struct property *p =
            property_fail(r, PROPERTY_REPLIES, "%s did not accept the topology request",
                          phrase_node(r, m->node).text);
        say_lines(p, m->why, "");
        property_show(p, e->ordinal);
    }
    workload__setup_failed__free_unpacked(m, NULL);
}

void protocol_take_ignored(struct run *r, const struct entry *e, struct bytes body)
{
    Workload__Ignored *m = workload__ignored__unpack(NULL, body.len, body.base);
    if (!m)
        return;
    if (!m->late) {
        struct property *p = property_strict(
            r, PROPERTY_REPLIES, "%s sent a message to a client that answers no request",
            phrase_node(r, m->node).text);
        say_lines(p, m->why, "");
        property_say(p, "  %s", phrase_text(bytes_of(m->body.data, m->body.len)).text);
        property_show(p, e->ordinal);
    }
    workload__ignored__free_unpacked(m, NULL);
}
