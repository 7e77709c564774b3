/* Arbitrary lines from a user's program, on stdout and on stderr. Whatever the proxy passes on must
 * be valid JSON, and whatever it says about a mistake must be printable. */
#include "base/check.h"
#include "base/utf8.h"
#include "codec/json.h"
#include "core/envelope.h"
#include "core/registry.h"
#include "external.pb-c.h"

#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static struct arena arena;

static void check_printable(const char *text)
{
    CHECK(utf8_valid(bytes_str(text)));
    for (; *text; text++)
        CHECK((uint8_t)*text >= ' ' || *text == '\n');
}

static void on_event(void *host, struct bytes packed)
{
    Orrery__Event *e = orrery__event__unpack(NULL, packed.len, packed.base);
    CHECK(e != NULL);
    if (e->body_case == ORRERY__EVENT__BODY_LOG_LINE)
        check_printable(e->log_line->text);
    if (e->body_case == ORRERY__EVENT__BODY_TRACE &&
        e->trace->type ==
            host_trace_type(*(struct host **)host, 1, &external__mistake__descriptor)) {
        External__Mistake *m =
            external__mistake__unpack(NULL, e->trace->body.len, e->trace->body.data);
        check_printable(m->text);
        check_printable(m->line);
        external__mistake__free_unpacked(m, NULL);
    }
    orrery__event__free_unpacked(e, NULL);
}

static void on_send(void *ctx, node_id to, enum transport t, struct bytes frame, uint64_t event)
{
    struct envelope e;
    (void)ctx;
    (void)t;
    (void)event;
    CHECK(to >= 2 && to <= 4 && envelope_unpack(frame, &e) == 0);
    External__Message *m = external__message__unpack(NULL, e.body.len, e.body.base);
    CHECK(json_is(json_parse(&arena, bytes_str(m->body), 0, NULL), JSON_OBJECT));
    check_printable(m->type);
    external__message__free_unpacked(m, NULL);
}

static void on_feed(void *ctx, struct bytes line)
{
    (void)ctx;
    CHECK(json_is(json_get(json_parse(&arena, line, 1, NULL), "body"), JSON_OBJECT) ||
          line.len > JSON_DEPTH_MAX); /* A load puts the values one level deeper. */
}

static void on_append(void *ctx, uint32_t instance, uint32_t log, lsn at, uint8_t type,
                      const struct body *body, struct place *place)
{
    (void)instance;
    (void)log;
    (void)at;
    (void)type;
    (void)ctx;
    CHECK(json_parse(&arena, body->slices[0].memory, 0, NULL) != NULL);
    *place = (struct place){0};
}

/* Each value's span is that value, and so is its canonical form. */
static void check_spans(const struct json *value)
{
    struct buf canonical = {0};
    json_canonical(value, &canonical);
    const struct json *again = json_parse(&arena, buf_bytes(&canonical), JSON_ALL, NULL);
    CHECK(!again || json_equal(value, again)); /* A lone surrogate has no valid unescaped form. */
    buf_free(&canonical);
    for (const struct json *m = value->first; m; m = m->next)
        CHECK(json_equal(m, json_parse(&arena, m->raw, JSON_ALL, NULL)));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const struct host_io io = {
        .event = on_event, .send = on_send, .feed = on_feed, .append = on_append};
    struct host_instance instance = {.number = 1, .ops = registry_find("external")};
    struct host_config config = {.self = 1,
                                 .name = "n1",
                                 .boot = 1,
                                 .members = (const node_id[]){1, 2},
                                 .n_members = 2,
                                 .instances = &instance,
                                 .n_instances = 1};
    char why[200];
    struct host *h = host_new(&config, &io, &h, why, sizeof why);
    struct moment at = {NSEC_PER_S, 0};
    arena_init(&arena, 256 << 20);
    host_begin(h, at);
    host_start(h, at);
    for (size_t from = 0; from < size;) {
        const uint8_t *newline = memchr(data + from, '\n', size - from);
        struct bytes line =
            bytes_of(data + from, newline ? (size_t)(newline - data) - from : size - from);
        host_program(h, at, &(struct program_output){.kind = OUTPUT_LINE, .text = line});
        const struct json *value = json_parse(&arena, line, JSON_ALL, NULL);
        if (value)
            check_spans(value);
        from += line.len + 1;
    }
    host_program_log(h, at, bytes_of(data, size));
    host_program_log_end(h, at);
    host_program(h, at, &(struct program_output){.kind = OUTPUT_EXIT, .signal = (int32_t)size});
    host_free(h);
    arena_free(&arena);
    return 0;
}
