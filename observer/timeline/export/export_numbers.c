/* Exports each event as a line of JSON, with its Lamport timestamp and vector clock. */
#include <inttypes.h>

#include "base/wire.h"
#include "timeline/export/export.h"
#include "timeline/export/export_window.h"
#include "timeline/export/vector_clocks.h"
#include "timeline/schema/text.h"

struct numbers {
    struct timeline *t;
    FILE *out;
    struct logical_clocks *clocks;
    struct buf vector;
};

/* Returns the type of the message that a send event carries, or NULL. */
static const char *sent_message_type(struct timeline *t, const struct entry *e, char *label)
{
    enum { SEND_BODY_FIELD = 4 };
    if (e->head.body != ORRERY__EVENT__BODY_SEND)
        return NULL;
    const struct schema_type *type = timeline_message_type(t, e);
    return type ? schema_label(type, wire_bytes(e->head.payload, SEND_BODY_FIELD), label) : NULL;
}

/* A vector has an entry for every node, and calling fprintf() for each would dominate the export.
 */
static void print_vector(struct numbers *s, const struct logical_time *c)
{
    buf_clear(&s->vector);
    for (uint32_t node = 1, lanes = timeline_lanes(s->t); node < lanes; node++) {
        size_t place = logical_clocks_index(s->clocks, node, 0);
        if (place >= c->n || c->vector[place] == 0)
            continue;
        char count[16], *end = count + sizeof count, *at = end;
        for (uint32_t rest = c->vector[place]; rest > 0; rest /= 10)
            *--at = (char)('0' + rest % 10);
        *--at = ':';
        *--at = '"';
        buf_append(&s->vector, bytes_str(s->vector.len ? ",\"" : "\""));
        buf_append(&s->vector, bytes_str(timeline_lane(s->t, node)));
        buf_append(&s->vector, bytes_of(at, (size_t)(end - at)));
    }
    if (s->vector.len > 0)
        (void)fwrite(s->vector.base, 1, s->vector.len, s->out);
}

static void print_event_json(struct numbers *s, const struct entry *e, const struct logical_time *c)
{
    struct buf text = {0}, quoted = {0};
    timeline_describe(s->t, e, &text);
    text_json(buf_bytes(&text), &quoted);
    (void)fprintf(s->out,
                  "{\"event\":%" PRIu64 ",\"node\":\"%s\",\"ms\":%.3f,\"kind\":\"%s\","
                  "\"number\":%" PRIu64 ",\"own\":%" PRIu64 ",\"heard\":%" PRIu64
                  ",\"from\":%" PRIu64 ",\"vector\":{",
                  e->ordinal, timeline_lane(s->t, e->node), (double)e->head.mono_ns / 1e6,
                  timeline_kind(e->head.body), c->number, c->own, c->heard, c->from);
    print_vector(s, c);
    (void)fprintf(s->out, "},\"text\":%.*s", (int)quoted.len, (const char *)quoted.base);
    char label[SCHEMA_LABEL_SIZE];
    const char *message = sent_message_type(s->t, e, label);
    if (message) {
        quoted.len = 0;
        text_json(bytes_str(message), &quoted);
        (void)fprintf(s->out, ",\"message\":%.*s", (int)quoted.len, (const char *)quoted.base);
    }
    (void)fputs("}\n", s->out);
    buf_free(&text);
    buf_free(&quoted);
}

static void export_event(void *ctx, const struct entry *e, bool wanted)
{
    struct numbers *s = ctx;
    struct logical_time c = logical_clocks_advance(s->clocks, e, wanted);
    /* Copy the entry, because printing it reads other events, which may overwrite `e`. */
    struct entry copy = *e;
    if (wanted)
        print_event_json(s, &copy, &c);
}

int export_logical_clocks(struct timeline *t, const struct export_options *options, FILE *out,
                          struct export_done *done, char *why, size_t why_size)
{
    struct numbers s = {.t = t, .out = out, .clocks = logical_clocks_new(CLOCK_PER_NODE)};
    export_walk(t, options, export_event, &s, done);
    logical_clocks_free(s.clocks);
    buf_free(&s.vector);
    int status = export_some(done, why, why_size);
    return status ? status : export_written(out, why, why_size);
}
