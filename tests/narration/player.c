/* Plays a script in a simulated sandbox, or opens a recording, and gives run.py its incidents and
 * events as lines of JSON.
 *
 *   narration_player PROTOCOL SEED NODES fast|slow|lab [SETTING...]
 *   narration_player RECORDING [lab]
 *
 * `slow` selects the watchable preset, and `lab` also selects the wording of a lab's sandbox.
 * The player answers each line of input with one line:
 *
 *   wait MS      lets time pass, and prints [time, newest event, changed incidents]
 *   events TYPE  prints the events of one kind, such as "send", or type, such as "raft.Elected"
 *   deliveries   prints [ordinal, receiver, sender, cause] for each event of the kind "receive"
 *   event N      prints one event
 *   why          prints the answer of `orrery why`
 *   COMMAND      prints null, or why the cluster rejected the command */
#include "base/check.h"
#include "incidents/incidents.h"
#include "schema_incident.h"
#include "session/sandbox.h"
#include "timeline/schema/text.h"
#include "viewers/reasons.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct player {
    struct session *session; /* NULL for a recording. */
    struct timeline *timeline;
    struct tracker *tracker;
    struct schema *schema;
    uint64_t now_ns, newest, revision;
    struct buf types; /* A pointer to the name of each event's kind or type, by ordinal. */
    struct buf answer;
};

static void pass_time(struct player *p, uint64_t ms)
{
    uint64_t read = p->newest;
    p->now_ns += ms * 1000000;
    /* A call simulates at most a millisecond, and nothing while a plain `hold` has stopped time. */
    for (uint64_t calls = 0;
         p->session && calls <= ms && cluster_now(session_cluster(p->session)) < p->now_ns; calls++)
        session_advance(p->session, p->now_ns);
    p->now_ns = p->session ? cluster_now(session_cluster(p->session)) : p->now_ns;
    p->newest = p->session ? timeline_newest(p->timeline) : timeline_at(p->timeline, p->now_ns) - 1;
    (void)incidents_read(p->tracker, p->newest - read);

    struct buf packed = {0};
    Orrery__Incidents *update = incidents_changes_since(p->tracker, &p->revision);
    buf_reserve(&packed, 1);
    if (update)
        (void)orrery__incidents__pack(
            update, buf_extend(&packed, orrery__incidents__get_packed_size(update)));
    buf_printf(&p->answer, "[%" PRIu64 ",%" PRIu64 ",", p->now_ns, p->newest);
    schema_json(schema_find(p->schema, "orrery.Incidents"), buf_bytes(&packed), &p->answer);
    buf_printf(&p->answer, "]");
    orrery__incidents__free_unpacked(update, NULL);
    buf_free(&packed);
}

/* Reading an event is slow, and the audit asks for dozens of types. */
static void index_types(struct player *p)
{
    struct entry e;
    while (timeline_get(p->timeline, p->types.len / sizeof(const char *) + 1, &e)) {
        const char *type = e.head.body == ORRERY__EVENT__BODY_TRACE
                               ? schema_name(timeline_trace_type(p->timeline, &e))
                               : timeline_kind(e.head.body);
        buf_append(&p->types, bytes_of(&type, sizeof type));
    }
}

static void print_delivery(struct timeline *timeline, const struct entry *e, struct buf *into)
{
    (void)timeline;
    buf_printf(into, "[%" PRIu64 ",%" PRIu32 ",%" PRIu32 ",%" PRIu64 "]", e->ordinal, e->node,
               e->head.peer, e->cause);
}

static void list_events(struct player *p, const char *wanted,
                        void (*print)(struct timeline *, const struct entry *, struct buf *))
{
    struct entry e;
    index_types(p);
    const char *const *types = (const void *)p->types.base;
    buf_printf(&p->answer, "[");
    for (size_t i = 0; i < p->types.len / sizeof *types; i++) {
        if (strcmp(types[i], wanted) != 0)
            continue;
        CHECK(timeline_get(p->timeline, i + 1, &e));
        buf_append(&p->answer, bytes_str(p->answer.len > 1 ? "," : ""));
        print(p->timeline, &e, &p->answer);
    }
    buf_printf(&p->answer, "]");
}

static void explain(struct player *p)
{
    Orrery__Why *why = reasons_explain_latest(p->timeline, NULL, 0);
    if (!why)
        return;
    buf_printf(&p->answer, "[");
    text_json(bytes_str(why->lead), &p->answer);
    for (size_t i = 0; i < why->n_turns; i++) {
        buf_printf(&p->answer, ",");
        text_json(bytes_str(why->turns[i]->head), &p->answer);
        buf_printf(&p->answer, ",");
        text_json(bytes_str(why->turns[i]->detail), &p->answer);
    }
    for (size_t i = 0; i < why->n_notes; i++) {
        buf_printf(&p->answer, ",");
        text_json(bytes_str(why->notes[i]), &p->answer);
    }
    buf_printf(&p->answer, "]");
    orrery__why__free_unpacked(why, NULL);
}

static void answer(struct player *p, const char *line)
{
    char why[400];
    uint64_t number;
    struct entry e;
    const char *argument = line + strcspn(line, " ");
    if (strncmp(line, "wait ", 5) == 0) {
        pass_time(p, strtoull(argument, NULL, 10));
    } else if (strncmp(line, "events ", 7) == 0) {
        list_events(p, argument + 1, timeline_json);
    } else if (strcmp(line, "deliveries") == 0) {
        list_events(p, "receive", print_delivery);
    } else if (strncmp(line, "event ", 6) == 0) {
        if (timeline_get(p->timeline, strtoull(argument, NULL, 10), &e))
            timeline_json(p->timeline, &e, &p->answer);
    } else if (strcmp(line, "why") == 0) {
        explain(p);
    } else if (session_act(p->session, line, NULL, &number, why, sizeof why) < 0) {
        text_json(bytes_str(why), &p->answer);
    }
    if (!p->answer.len)
        buf_printf(&p->answer, "null");
}

static void exit_unless(void *ctx, bool ready, const char *why)
{
    (void)ctx;
    if (ready)
        return;
    text_json_print(why);
    exit(2);
}

int main(int argc, char **argv)
{
    static struct player p;
    static struct sandbox_plan plan;
    char why[600] = "expected a recording, or a protocol, a seed, a size and a speed", line[4096];
    if (argc >= 5) {
        struct cluster_instance instance = {.protocol = argv[1],
                                            .settings = (const char *const *)argv + 5,
                                            .n_settings = (size_t)argc - 5};
        struct session_options options = {.simulated = true,
                                          .seed = strtoull(argv[2], NULL, 10),
                                          .watchable = strcmp(argv[4], "fast") != 0,
                                          .ready = exit_unless};
        sandbox_plan(&plan, &instance, (uint32_t)strtoul(argv[3], NULL, 10), &options);
        p.session = session_detached(&options, why, sizeof why);
        p.timeline = p.session ? session_timeline(p.session) : NULL;
    } else if (argc >= 2) {
        p.timeline = timeline_open(argv[1], why, sizeof why);
    }
    exit_unless(NULL, p.timeline, why);
    bool in_lab = strcmp(argv[p.session ? 4 : argc - 1], "lab") == 0;
    p.tracker = incidents_new(p.timeline, in_lab ? INCIDENTS_LAB_SANDBOX : 0);
    p.schema = schema_new();
    CHECK(schema_add(p.schema, schema_incident()) == 0);
    while (fgets(line, sizeof line, stdin)) {
        line[strcspn(line, "\n")] = 0;
        buf_clear(&p.answer);
        answer(&p, line);
        printf("%.*s\n", (int)p.answer.len, (const char *)p.answer.base);
        (void)fflush(stdout);
    }
    return 0;
}
