/* Loads a node's saved steps and finds the one to which an event belongs. */
#include "course/replay.h"

#include "base/lines.h"
#include "base/must.h"
#include "base/wire.h"
#include "check/checker.h"
#include "check/try_traits.h"
#include "cluster/native_launcher.h"
#include "cluster/wrap.h"
#include "codec/json.h"
#include "course/try_notice.h"
#include "timeline/program_steps.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum { RECEIVE_BODY = 6, MESSAGE_SRC = 1, MESSAGE_DEST = 2, MESSAGE_BODY = 4, SPAWN_NODE = 1 };
enum { RELATED_STEPS_MAX = 60 };

static bool runs_program(struct timeline *t, uint32_t node)
{
    const Orrery__Start *start = node ? timeline_start(t, node) : NULL;
    return start && start->n_instances && strcmp(start->instances[0]->protocol, "external") == 0;
}

/* Moves to an earlier event. A damaged recording could otherwise lead in a cycle. */
static bool go_back(struct timeline *t, uint64_t ordinal, struct entry *e)
{
    return ordinal < e->ordinal && timeline_get(t, ordinal, e);
}

static bool go_to_receive(struct timeline *t, struct entry *e)
{
    for (uint64_t send = e->ordinal, i = send + 1; timeline_get(t, i, e); i++)
        if (e->head.body == ORRERY__EVENT__BODY_RECEIVE && e->cause == send)
            return true;
    return false;
}

/* Moves from the start or the timeout of a client's operation to the sending of its request. */
static bool go_to_request(struct timeline *t, const struct notice_operation *op, struct entry *e)
{
    struct notice_operation other = *op;
    while (other.id != op->id || !other.starts) {
        if (!go_back(t, e->previous, e))
            return false;
        other = notice_read_operation(t, e);
    }
    uint32_t clients = e->node;
    for (uint64_t i = e->ordinal + 1; timeline_get(t, i, e); i++)
        if (e->node == clients && e->head.body == ORRERY__EVENT__BODY_SEND)
            return true;
    return false;
}

/* Moves from a restart command or a new process to the first event of that incarnation. */
static bool go_to_start(struct timeline *t, struct entry *e)
{
    uint64_t node = wire_number(e->head.payload, SPAWN_NODE);
    if (e->head.body == ORRERY__EVENT__BODY_OPERATOR) {
        Orrery__Operator *o =
            orrery__operator__unpack(NULL, e->head.payload.len, e->head.payload.base);
        bool restarts = o && o->command && o->command->verb_case == ORRERY__COMMAND__VERB_RESTART;
        node = restarts && o->n_nodes ? o->nodes[0] : 0;
        orrery__operator__free_unpacked(o, NULL);
    }
    for (uint64_t i = e->ordinal + 1; node && timeline_get(t, i, e); i++)
        if (e->node == node && e->head.body == ORRERY__EVENT__BODY_START)
            return runs_program(t, e->node);
    return false;
}

/* Moves from an event of the network, a client or a service to the program's part in it. */
static bool go_to_program(struct timeline *t, struct entry *e)
{
    if (e->head.body == ORRERY__EVENT__BODY_OPERATOR || e->head.body == ORRERY__EVENT__BODY_SPAWN)
        return go_to_start(t, e);
    if (e->head.body == ORRERY__EVENT__BODY_DROP && !go_back(t, e->cause, e))
        return false;
    if (runs_program(t, e->node))
        return true;
    const struct notice_operation op = notice_read_operation(t, e);
    if (op.id && !op.answered && !go_to_request(t, &op, e))
        return false;
    while (e->head.body == ORRERY__EVENT__BODY_TRACE)
        if (!go_back(t, e->previous, e))
            return false;
    bool found = e->head.body == ORRERY__EVENT__BODY_SEND
                     ? go_to_receive(t, e)
                     : e->head.body == ORRERY__EVENT__BODY_RECEIVE && go_back(t, e->cause, e);
    return found && runs_program(t, e->node);
}

static void add_step(void *ctx, uint64_t now_us, const Orrery__ProgramStep *saved)
{
    struct replay *r = ctx;
    r->saved_until_us = now_us;
    if (saved->node != r->node)
        return;
    if (r->n == r->capacity) {
        r->capacity = 2 * r->capacity + 256;
        r->steps = must_grow(r->steps, r->n, r->capacity, sizeof *r->steps);
    }
    uint8_t *line = saved->message.len ? must_alloc(saved->message.len, 1) : NULL;
    if (line)
        memcpy(line, saved->message.data, saved->message.len);
    bool first = r->n == 0 || r->steps[r->n - 1].boot != saved->boot;
    uint64_t previous_seq = (first ? 0 : r->steps[r->n - 1].last_seq) + saved->events_before;
    r->steps[r->n++] = (struct replay_step){
        .input = {.now = now_us * 1000,
                  .clock_offset_us = saved->clock_offset_us,
                  .wall_ns = (int64_t)((now_us + (uint64_t)saved->wall_offset_us) * 1000),
                  .seed = saved->seed,
                  .line = bytes_of(line, saved->message.len)},
        .boot = saved->boot,
        .first = first,
        .empty_folder = first && saved->empty_folder,
        .lost_power = saved->lost_power,
        .exited = saved->exited,
        .interrupted = saved->interrupted,
        .previous_seq = previous_seq,
        .last_seq = previous_seq + saved->events};
}

/* Finds the events of each step. Returns how many steps have all their events in the recording. */
static size_t find_events(struct replay *r)
{
    struct entry e;
    size_t at = 0;
    for (uint64_t i = 1; at < r->n && timeline_get(r->timeline, i, &e); i++) {
        if (e.node != r->node)
            continue;
        while (at < r->n && r->steps[at].boot < e.boot)
            at++;
        for (; at < r->n && r->steps[at].boot == e.boot; at++) {
            struct replay_step *s = &r->steps[at];
            if (e.head.seq > s->previous_seq && e.head.seq <= s->last_seq) {
                s->first_event = s->first_event ? s->first_event : i;
                s->last_event = i;
            }
            if (e.head.seq < s->last_seq)
                break;
        }
    }
    return at;
}

/* Returns the step that loads an incarnation's disk, or else its first message, or `n`. */
static size_t find_recovery(const struct replay *r, size_t n, uint32_t boot)
{
    size_t init = n;
    for (size_t i = 0; i < n; i++) {
        struct bytes line = r->steps[i].input.line;
        if (r->steps[i].boot != boot || line.len == 0)
            continue;
        if (line_contains(line, "\"src\":\"disk\"") && line_contains(line, "\"load_ok\""))
            return i;
        init = init < i ? init : i;
    }
    return init;
}

/* Returns the step that emitted the event or delivered its message, or `n`. */
static size_t find_step(const struct replay *r, size_t n, const struct entry *e)
{
    struct buf ending = {0};
    if (e->head.body == ORRERY__EVENT__BODY_START)
        return find_recovery(r, n, e->boot);
    if (e->head.body == ORRERY__EVENT__BODY_RECEIVE) {
        struct bytes message = wire_bytes(e->head.payload, RECEIVE_BODY);
        const struct bytes parts[] = {bytes_str("\""),
                                      wire_bytes(message, MESSAGE_SRC),
                                      bytes_str("\",\"dest\":\""),
                                      wire_bytes(message, MESSAGE_DEST),
                                      bytes_str("\",\"body\":"),
                                      wire_bytes(message, MESSAGE_BODY),
                                      bytes_str("}")};
        for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
            buf_append(&ending, parts[i]);
    }
    size_t i = 0;
    for (; i < n; i++) {
        const struct replay_step *s = &r->steps[i];
        struct bytes line = s->input.line;
        if (s->boot != e->boot || s->last_seq < e->head.seq)
            continue;
        if (ending.len ? line.len > ending.len &&
                             memcmp(line.base + line.len - ending.len, ending.base, ending.len) == 0
                       : s->previous_seq < e->head.seq)
            break;
    }
    buf_free(&ending);
    return i;
}

static void find_range_and_output(struct replay *r, size_t n, struct entry *e)
{
    for (r->incarnation = r->target; !r->steps[r->incarnation].first;)
        r->incarnation--;
    for (r->begin = r->incarnation; r->begin > 0 && !r->steps[r->begin].empty_folder;)
        r->begin--;
    for (r->end = r->target + 1; r->end < n && !r->steps[r->end].first;)
        r->end++;
    while (e->head.seq > r->steps[r->target].previous_seq && !r->output) {
        if (e->head.body == ORRERY__EVENT__BODY_OUTPUT ||
            e->head.body == ORRERY__EVENT__BODY_LOG_LINE)
            r->output = e->ordinal;
        else if (!go_back(r->timeline, e->previous, e))
            break;
    }
    const struct replay_step *s = &r->steps[r->target];
    for (uint64_t i = s->first_event;
         !r->output && i <= s->last_event && timeline_get(r->timeline, i, e); i++)
        if (e->node == r->node && e->head.body == ORRERY__EVENT__BODY_OUTPUT)
            r->output = i;
}

/* Reads a number from a message's body, if the message's `party` is the disk. */
static bool read_disk_message(struct bytes line, const char *party, const char *key, int64_t *id)
{
    struct arena arena;
    arena_init(&arena, 1 << 16);
    const struct json *m = line.len ? json_parse(&arena, line, 2, NULL) : NULL;
    bool found = json_is_text(json_get(m, party), "disk") &&
                 json_int(json_get(json_get(m, "body"), key), id);
    arena_free(&arena);
    return found;
}

static bool sends_disk_request(const struct replay *r, const struct replay_step *s, int64_t id)
{
    enum { OUTPUT_TEXT = 3 };
    struct entry e;
    int64_t sent;
    for (uint64_t i = s->first_event; i <= s->last_event && timeline_get(r->timeline, i, &e); i++)
        if (e.node == r->node && e.head.body == ORRERY__EVENT__BODY_OUTPUT &&
            read_disk_message(wire_bytes(e.head.payload, OUTPUT_TEXT), "dest", "msg_id", &sent) &&
            sent == id)
            return true;
    return false;
}

size_t replay_find_trigger(const struct replay *r)
{
    size_t trigger = r->target;
    int64_t id;
    for (size_t i = r->target; i > r->incarnation && i + RELATED_STEPS_MAX > r->target; i--) {
        if (!read_disk_message(r->steps[trigger].input.line, "src", "in_reply_to", &id))
            break;
        if (sends_disk_request(r, &r->steps[i - 1], id))
            trigger = i - 1;
    }
    return trigger;
}

/* A node decides before it writes to its disk, but reports the decision only afterward. */
static void include_disk_requests(struct replay *r)
{
    r->first_related = replay_find_trigger(r);
    r->after_disk = r->first_related < r->target;
}

static void find_related_steps(struct replay *r)
{
    struct timeline *t = r->timeline;
    struct entry e;
    r->first_related = r->last_related = r->target;
    if (!timeline_get(t, r->event, &e))
        return;
    const struct notice_operation op = notice_read_operation(t, &e);
    r->stuck = r->steps[r->target].interrupted && notice_read(t, &e).kind == NOTICE_LIMIT;
    r->unanswered = op.id && !op.answered;
    while (r->unanswered && r->last_related + 1 < r->end &&
           r->last_related < r->target + RELATED_STEPS_MAX &&
           r->steps[r->last_related + 1].input.now < e.head.mono_ns)
        r->last_related++;
    if (!op.id || !op.answered || !go_to_request(t, &op, &e) || !go_to_receive(t, &e) ||
        e.node != r->node)
        return;
    size_t first = find_step(r, r->target, &e);
    if (first >= r->incarnation)
        r->first_related =
            first + RELATED_STEPS_MAX < r->target ? r->target - RELATED_STEPS_MAX : first;
}

static void note_scheduling_rules(void *ctx, uint64_t now_us, const Orrery__ProgramStep *step)
{
    (void)now_us;
    if (step->scheduling_rules)
        *(uint32_t *)ctx = step->scheduling_rules;
}

/* The clients' lane follows those of the program. */
static bool ran_older_adapter(struct timeline *t)
{
    uint32_t lane = 1;
    while (runs_program(t, lane))
        lane++;
    const Orrery__Start *clients = timeline_start(t, lane);
    return clients && clients->n_instances && clients->edition < ADAPTER_OLDEST_EDITION &&
           try_traits(instance_setting(clients->instances[0], "workload"))->adapter;
}

bool replay_check_repeatable(struct timeline *t, char *why, size_t why_size)
{
    uint32_t version = SCHEDULING_RULES;
    if (ran_older_adapter(t)) {
        (void)snprintf(why, why_size,
                       "this recording cannot be debugged or forked, because Orrery scheduled the "
                       "goroutines of MIT's labs differently before version 1.8.0. You can still "
                       "open and check it. Run the test again to make a new recording");
        return false;
    }
    program_steps_read(t, note_scheduling_rules, &version);
    if (version == SCHEDULING_RULES)
        return true;
    (void)snprintf(why, why_size,
                   "this recording cannot be debugged or forked, because its native program ran "
                   "under version %" PRIu32 " of the scheduling rules, and this release has only "
                   "version %d. You can still open and check it. Run the test again to make a new "
                   "recording",
                   version, SCHEDULING_RULES);
    return false;
}

static bool refuse_recording(const char *reason, char *why, size_t why_size)
{
    (void)snprintf(
        why, why_size,
        wrap_format("this recording cannot be debugged, because %s. To make one that can, run "
                    "'orrery try NAME --seeds 20 -- COMMAND' or use --sim"),
        reason);
    return false;
}

static bool refuse_event(struct replay *r, char *why, size_t why_size)
{
    r->unrelated = true;
    (void)snprintf(why, why_size, "your program did not cause or handle e%" PRIu64, r->event);
    return false;
}

bool replay_open(struct replay *r, struct timeline *t, uint64_t event, char *why, size_t why_size)
{
    struct entry e;
    *r = (struct replay){.timeline = t, .event = event};
    if (!runs_program(t, 1))
        return refuse_recording("its nodes did not run your own program", why, why_size);
    if (!timeline_info(t)->simulated)
        return refuse_recording("it was made on real processes", why, why_size);
    if (!replay_check_repeatable(t, why, why_size))
        return false;
    if (!timeline_get(t, event, &e)) {
        (void)snprintf(why, why_size,
                       "cannot read e%" PRIu64 "; the recording contains e1 to e%" PRIu64, event,
                       timeline_newest(t));
        return false;
    }
    r->node = go_to_program(t, &e) ? e.node : 0;
    program_steps_read(t, add_step, r);
    if (r->saved_until_us == 0)
        return refuse_recording("it has no saved steps. It was cut short, or an older version of "
                                "Orrery made it",
                                why, why_size);
    size_t n = find_events(r);
    if (!r->node || !timeline_get(t, e.ordinal, &e))
        return refuse_event(r, why, why_size);
    r->target = find_step(r, n, &e);
    if (r->target < n) {
        find_range_and_output(r, n, &e);
        find_related_steps(r);
        if (r->first_related == r->last_related)
            include_disk_requests(r);
        return true;
    }
    if (e.head.mono_ns / 1000 <= r->saved_until_us)
        return refuse_event(r, why, why_size);
    (void)snprintf(why, why_size,
                   "the saved steps end at %.3f s, before e%" PRIu64 ". A recording keeps at most "
                   "%d MiB of steps, so choose an earlier event or record a shorter test",
                   (double)r->saved_until_us / 1e6, event, PROGRAM_STEPS_MIB_MAX);
    return false;
}

void replay_free(struct replay *r)
{
    for (size_t i = 0; i < r->n; i++)
        free((void *)(uintptr_t)r->steps[i].input.line.base);
    free(r->steps);
}
