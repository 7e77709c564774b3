/* Each measure on a small run whose events are told here one by one. */
#include "unit/support/unit.h"

#include <string.h>

#include "check/condition.h"
#include "check/measure_inner.h"
#include "heartbeat.pb-c.h"
#include "history.pb-c.h"
#include "kafka.pb-c.h"
#include "kv.pb-c.h"
#include "quorum.pb-c.h"
#include "registry/subject.h"
#include "schema_history.h"
#include "schema_kafka.h"
#include "schema_quorum.h"
#include "unit/support/starts.h"

enum {
    TYPE_OPINION,
    TYPE_INVOKE,
    TYPE_COMPLETE,
    TYPE_RECOVERY,
    TYPE_GAP,
    TYPE_ASKED,
    TYPE_RACED,
    TYPE_MEMBER,
    TYPE_GROUP,
    TYPE_APPENDED,
    TYPE_FETCHED,
    TYPES
};

struct story {
    struct timeline *timeline;
    uint64_t seq[4];
    uint32_t boot[4];
    uint64_t at_ms;
    uint64_t named;
    uint64_t from; /* Of the span that is measured. */
};

static void ingest(struct story *s, uint32_t node, Orrery__Event *e)
{
    struct buf packed = {0};
    e->seq = ++s->seq[node];
    e->mono_ns = s->at_ms * 1000000;
    e->lamport = e->seq;
    orrery__event__pack(e, buf_extend(&packed, orrery__event__get_packed_size(e)));
    timeline_ingest(s->timeline, node, s->boot[node], buf_bytes(&packed));
    timeline_flush(s->timeline);
    buf_free(&packed);
}

static void starts(struct story *s, uint32_t node)
{
    struct starts words;
    char *types[] = {starts_text("heartbeat.Opinion"), starts_text("history.Invoke"),
                     starts_text("history.Complete"),  starts_text("kv.RecoveryDone"),
                     starts_text("heartbeat.Gap"),     starts_text("quorum.Asked"),
                     starts_text("quorum.Raced"),      starts_text("kafka.Member"),
                     starts_text("kafka.Group"),       starts_text("kafka.Appended"),
                     starts_text("kafka.Fetched")};
    starts_fill(&words, node, ++s->boot[node]);
    buf_append(&words.schemas, schema_history());
    buf_append(&words.schemas, schema_kafka());
    buf_append(&words.schemas, schema_quorum());
    words.start.types = types;
    words.start.n_types = TYPES;
    words.start.schemas.data = words.schemas.base;
    words.start.schemas.len = words.schemas.len;
    s->seq[node] = 0;
    Orrery__Event e = ORRERY__EVENT__INIT;
    e.body_case = ORRERY__EVENT__BODY_START;
    e.start = &words.start;
    ingest(s, node, &e);
    starts_free(&words);
}

static void trace(struct story *s, uint32_t node, uint32_t type, const ProtobufCMessage *m)
{
    uint8_t body[512];
    Orrery__Trace t = ORRERY__TRACE__INIT;
    Orrery__Event e = ORRERY__EVENT__INIT;
    t.type = type;
    t.body.data = body;
    t.body.len = protobuf_c_message_pack(m, body);
    e.instance = type == TYPE_OPINION || type == TYPE_GAP ? 1 : 2;
    e.body_case = ORRERY__EVENT__BODY_TRACE;
    e.trace = &t;
    ingest(s, node, &e);
}

static void opinion_of(struct story *s, uint32_t node, uint32_t peer, Heartbeat__Detector detector,
                       bool suspected)
{
    Heartbeat__Opinion o = HEARTBEAT__OPINION__INIT;
    o.peer = peer;
    o.detector = detector;
    o.suspected = suspected;
    trace(s, node, TYPE_OPINION, &o.base);
}

/* After so much silence. */
static void opinion_after(struct story *s, uint32_t node, uint32_t peer, uint64_t silent_ms)
{
    Heartbeat__Opinion o = HEARTBEAT__OPINION__INIT;
    o.peer = peer;
    o.detector = HEARTBEAT__DETECTOR__FIXED;
    o.suspected = true;
    o.silent_ns = silent_ms * 1000000;
    trace(s, node, TYPE_OPINION, &o.base);
}

static void gap(struct story *s, uint32_t node, uint32_t peer, uint64_t ms)
{
    Heartbeat__Gap g = HEARTBEAT__GAP__INIT;
    g.peer = peer;
    g.gap_ns = ms * 1000000;
    trace(s, node, TYPE_GAP, &g.base);
}

static void moves(struct story *s, uint32_t node, uint32_t peer, uint32_t from, uint32_t to)
{
    Orrery__Move m = ORRERY__MOVE__INIT;
    Orrery__Event e = ORRERY__EVENT__INIT;
    m.of = peer;
    m.from = from;
    m.to = to;
    e.instance = 1;
    e.body_case = ORRERY__EVENT__BODY_MOVE;
    e.move = &m;
    ingest(s, node, &e);
}

static void outside(struct story *s, Orrery__Event *e)
{
    timeline_operator(s->timeline, s->at_ms * 1000000, 0, e);
    timeline_flush(s->timeline);
}

static void ends(struct story *s, uint32_t node, uint64_t lost_bytes)
{
    Orrery__Exit x = ORRERY__EXIT__INIT;
    Orrery__Event e = ORRERY__EVENT__INIT;
    x.node = node;
    x.boot = s->boot[node];
    x.signal = 9;
    x.lost_bytes = lost_bytes;
    e.body_case = ORRERY__EVENT__BODY_EXIT;
    e.exit = &x;
    timeline_stream_end(s->timeline, node, s->boot[node], 0);
    outside(s, &e);
}

static void begin(struct story *s)
{
    char why[200];
    struct timeline_options options = {.window_bytes = 1 << 20};
    *s = (struct story){.from = 1};
    orrery__run_info__init(&options.info);
    s->timeline = timeline_new(&options, why, sizeof why);
    assert_non_null(s->timeline);
    for (uint32_t node = 1; node <= 3; node++)
        starts(s, node);
}

static uint64_t named(void *ctx, const char *name)
{
    const struct story *s = ctx;
    return strcmp(name, "there") == 0 ? s->named : strcmp(name, "first") == 0 ? 1 : 0;
}

/* Stands for the patterns: as many matches as the pattern has letters. */
static uint64_t matching(void *ctx, const char *pattern, uint64_t from, uint64_t to,
                         uint64_t events[MEASURED_EVENTS_MAX])
{
    (void)ctx, (void)to;
    events[0] = from;
    return strlen(pattern);
}

static struct measured measured(struct story *s, const char *text)
{
    struct measured m;
    struct measure_source source = {.timeline = s->timeline,
                                    .from = s->from,
                                    .to = UINT64_MAX,
                                    .named = named,
                                    .matching = matching,
                                    .ctx = s};
    measure_take(text, &source, &m);
    return m;
}

static void is(struct story *s, const char *text, double value)
{
    struct measured m = measured(s, text);
    if (!m.known || m.value < value - 1e-9 || m.value > value + 1e-9)
        fail_msg("%s: %s (%g)", text, m.sentence, m.value);
}

static void detection(void **state)
{
    (void)state;
    struct story s;
    begin(&s);
    assert_false(measured(&s, "detection of=n3").known);
    s.at_ms = 1000;
    ends(&s, 3, 0);
    assert_false(measured(&s, "detection of=n3").known);
    s.at_ms = 1200;
    opinion_of(&s, 1, 3, HEARTBEAT__DETECTOR__PHI_ACCRUAL, true);
    s.at_ms = 1500;
    moves(&s, 1, 3, 0, 1);
    s.at_ms = 1700;
    moves(&s, 2, 3, 0, 1);
    s.at_ms = 9000;
    moves(&s, 2, 3, 1, 2); /* Dead: it was suspected before. */
    is(&s, "detection of=n3", 500);
    is(&s, "detection", 500);
    is(&s, "detection stage=dead", 8000);
    assert_false(measured(&s, "detection by=all stage=dead").known);
    is(&s, "detection of=n3 by=first", 500);
    is(&s, "detection of=n3 by=n2", 700);
    is(&s, "detection of=n3 by=all", 700);
    is(&s, "detection of=n3 by=n1 detector=phi-accrual", 200);
    assert_false(measured(&s, "detection of=n3 detector=fixed").known);
    struct measured m = measured(&s, "detection of=n3");
    assert_string_equal(m.unit, "ms");
    assert_int_equal(m.n_events, 2);
    assert_true(m.events[0] < m.events[1]);
    timeline_free(s.timeline);
}

static void mistakes(void **state)
{
    (void)state;
    struct story s;
    begin(&s);
    s.at_ms = 10;
    moves(&s, 1, 2, 0, 1);
    moves(&s, 1, 2, 1, 0);
    moves(&s, 3, 2, 0, 1);
    moves(&s, 3, 1, 0, 1); /* Of another one. */
    opinion_of(&s, 1, 2, HEARTBEAT__DETECTOR__PHI_ACCRUAL, true);
    ends(&s, 2, 0);
    s.at_ms = 20;
    moves(&s, 1, 2, 0, 1); /* No mistake any more. */
    is(&s, "mistakes of=n2", 2);
    is(&s, "mistakes of=n2 detector=phi-accrual", 1);
    is(&s, "mistakes of=n3", 0);
    timeline_free(s.timeline);
}

static void mistakes_of_earlier_silences(void **state)
{
    (void)state;
    struct story s;
    begin(&s);
    s.at_ms = 1000;
    moves(&s, 3, 1, 0, 1);
    s.from = timeline_newest(s.timeline);
    s.at_ms = 1500;
    opinion_after(&s, 1, 2, 800); /* Since 700 ms: before the span. */
    moves(&s, 1, 2, 0, 1);
    is(&s, "mistakes of=n2 detector=fixed", 0);
    is(&s, "mistakes of=n2", 0);
    s.at_ms = 3000;
    opinion_of(&s, 1, 2, HEARTBEAT__DETECTOR__FIXED, false);
    moves(&s, 1, 2, 1, 0);
    opinion_after(&s, 1, 2, 800);
    moves(&s, 1, 2, 0, 1);
    opinion_after(&s, 1, 3, 900);
    opinion_after(&s, 3, 2, 900);
    is(&s, "mistakes of=n2 detector=fixed", 2);
    is(&s, "mistakes of=n2", 1);
    is(&s, "mistakes of=n2 by=n1 detector=fixed", 1);
    is(&s, "mistakes by=n1 detector=fixed", 2);
    ends(&s, 3, 0);
    opinion_after(&s, 1, 3, 900);
    is(&s, "mistakes by=n1 detector=fixed", 2);
    timeline_free(s.timeline);
}

/* What was not told is not counted: then nothing is known, but of what needs no counting. */
static void of_what_is_missing(void **state)
{
    (void)state;
    struct story s;
    begin(&s);
    s.at_ms = 10;
    moves(&s, 1, 2, 0, 1);
    s.seq[3] += 4;
    moves(&s, 3, 2, 0, 1);
    s.named = timeline_newest(s.timeline);
    assert_false(measured(&s, "mistakes of=n2").known);
    assert_false(measured(&s, "count event=abc").known);
    is(&s, "between a=first b=there", 10);
    s.from = timeline_newest(s.timeline) + 1;
    moves(&s, 1, 2, 1, 0);
    moves(&s, 1, 2, 0, 1);
    is(&s, "mistakes of=n2", 1); /* Behind it all is there. */
    timeline_free(s.timeline);
}

static void the_longest_silence(void **state)
{
    (void)state;
    struct story s;
    begin(&s);
    assert_false(measured(&s, "silence of=n2 by=n1").known);
    gap(&s, 1, 2, 100);
    gap(&s, 1, 2, 400);
    gap(&s, 1, 2, 300);
    gap(&s, 1, 3, 900);
    gap(&s, 3, 2, 900);
    is(&s, "silence of=n2 by=n1", 400);
    assert_int_equal(measured(&s, "silence of=n2 by=n1").n_events, 1);
    timeline_free(s.timeline);
}

static void of_names_and_patterns(void **state)
{
    (void)state;
    struct story s;
    begin(&s);
    s.at_ms = 250;
    ends(&s, 3, 77);
    s.named = timeline_newest(s.timeline);
    is(&s, "between a=first b=there", 250);
    is(&s, "between a=there b=first", -250);
    is(&s, "field of=there name=lost_bytes", 77);
    assert_false(measured(&s, "field of=there name=nonsense").known);
    assert_false(measured(&s, "between a=first b=elsewhere").known);
    is(&s, "count event=abc", 3);
    is(&s, "share event=a of=abcd", 25);
    is(&s, "first event=a", 0);
    timeline_free(s.timeline);
}

static void writes(struct story *s, uint64_t request, uint64_t lsn, bool told)
{
    History__Op op = HISTORY__OP__INIT, *ops[] = {&op};
    History__Invoke invoke = HISTORY__INVOKE__INIT;
    Orrery__Append append = ORRERY__APPEND__INIT;
    Orrery__Event e = ORRERY__EVENT__INIT;
    op.f = starts_text("set");
    invoke.client = 1;
    invoke.request = request;
    invoke.ops = ops;
    invoke.n_ops = 1;
    trace(s, 1, TYPE_INVOKE, &invoke.base);
    append.lsn = lsn;
    e.instance = 2;
    e.body_case = ORRERY__EVENT__BODY_APPEND;
    e.append = &append;
    ingest(s, 1, &e);
    History__Complete complete = HISTORY__COMPLETE__INIT;
    complete.client = 1;
    complete.request = request;
    if (told)
        trace(s, 1, TYPE_COMPLETE, &complete.base);
}

static void of_writes(void **state)
{
    (void)state;
    struct story s;
    begin(&s);
    for (uint64_t i = 1; i <= 5; i++)
        writes(&s, i, i, true);
    writes(&s, 6, 6, false);
    assert_false(measured(&s, "lost on=n1").known);
    ends(&s, 1, 10);
    assert_false(measured(&s, "lost on=n1").known);
    starts(&s, 1);
    Kv__RecoveryDone done = KV__RECOVERY_DONE__INIT;
    done.last_lsn = 3;
    trace(&s, 1, TYPE_RECOVERY, &done.base);
    is(&s, "acknowledged on=n1", 5);
    is(&s, "survivors on=n1", 3);
    is(&s, "lost on=n1", 2);
    timeline_free(s.timeline);
}

/* Of two reads that overlap, the one that waited for two answers is old. */
static void of_reads_that_overlap(void **state)
{
    (void)state;
    struct story s;
    begin(&s);
    for (uint32_t call = 1; call <= 2; call++) {
        Quorum__Asked m = QUORUM__ASKED__INIT;
        m.call = call;
        m.needed = call + 1;
        trace(&s, 1, TYPE_ASKED, &m.base);
    }
    for (uint32_t call = 1; call <= 2; call++) {
        Quorum__Raced m = QUORUM__RACED__INIT;
        m.read = call;
        m.old = call == 1;
        trace(&s, 1, TYPE_RACED, &m.base);
    }
    is(&s, "never-old", 3);
    timeline_free(s.timeline);
}

/* A record comes to partition 0, and waits so long for reader a; maybe a group plans meanwhile. */
static void waits(struct story *s, int64_t offset, uint64_t ms, const char *planning)
{
    Kafka__Appended appended = KAFKA__APPENDED__INIT;
    Kafka__Group group = KAFKA__GROUP__INIT;
    Kafka__Fetched fetched = KAFKA__FETCHED__INIT;
    appended.offset = fetched.offset = offset;
    appended.count = fetched.count = 1;
    fetched.who = (char *)"a";
    group.group = (char *)(uintptr_t)planning;
    group.state = KAFKA__GROUP__STATE__COMPLETING;
    trace(s, 1, TYPE_APPENDED, &appended.base);
    if (planning)
        trace(s, 1, TYPE_GROUP, &group.base);
    s->at_ms += ms;
    trace(s, 1, TYPE_FETCHED, &fetched.base);
}

static void a_pause_is_the_groups_only_across_its_plan(void **state)
{
    (void)state;
    struct story s;
    Kafka__Member member = KAFKA__MEMBER__INIT;
    member.group = (char *)"g";
    member.client = (char *)"a";
    begin(&s);
    trace(&s, 1, TYPE_MEMBER, &member.base);
    waits(&s, 0, 100, "g");
    waits(&s, 1, 500, NULL);
    waits(&s, 2, 500, "other");
    is(&s, "paused group=g", 0);
    waits(&s, 3, 130, "g");
    is(&s, "paused group=g", 1);
    timeline_free(s.timeline);
}

static void texts(void **state)
{
    (void)state;
    char why[300];
    assert_true(measure_read("detection of=n3 by=all", NULL, NULL, why, sizeof why));
    assert_false(measure_read("detecton of=n3", NULL, NULL, why, sizeof why));
    assert_non_null(strstr(why, "did you mean detection?"));
    assert_true(measure_read("detection", NULL, NULL, why, sizeof why));
    assert_false(measure_read("silence", NULL, NULL, why, sizeof why));
    assert_non_null(strstr(why, "needs of="));
    assert_false(measure_read("detection of=3x", NULL, NULL, why, sizeof why));
    assert_false(measure_read("detection of=n3 on=n1", NULL, NULL, why, sizeof why));
    assert_false(measure_read("count event='abc", NULL, NULL, why, sizeof why));
    assert_false(measure_read("", NULL, NULL, why, sizeof why));
    assert_true(condition_read(">= 1 s and < 3 s", why, sizeof why));
    assert_false(condition_read("about 3", why, sizeof why));
    assert_false(condition_read("< 3 parsecs", why, sizeof why));
    assert_true(condition_holds("< 200 ms", 199.9));
    assert_false(condition_holds("< 200 ms", 200));
    assert_true(condition_holds(">= 1 s and < 3 s", 1000));
    assert_false(condition_holds(">= 1 s and < 3 s", 3000));
    assert_true(condition_holds("= 0", 0));
    assert_true(condition_holds("!= 0", 0.5));
}

/* A lab finds one by its name alone. */
static void each_has_a_name_of_its_own(void **state)
{
    (void)state;
    const struct measure *all[200];
    size_t n = 0;
    for (size_t k = 0; subjects[k]; k++)
        for (const struct measure *m = subjects[k]->measures; m && m->name; m++) {
            assert_in_range(n, 0, 199);
            all[n++] = m;
        }
    assert_in_range(n, 10, 199);
    for (size_t i = 0; i < n; i++)
        for (size_t k = 0; k < i; k++)
            assert_string_not_equal(all[i]->name, all[k]->name);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(detection),
        cmocka_unit_test(mistakes),
        cmocka_unit_test(mistakes_of_earlier_silences),
        cmocka_unit_test(of_what_is_missing),
        cmocka_unit_test(the_longest_silence),
        cmocka_unit_test(of_names_and_patterns),
        cmocka_unit_test(of_writes),
        cmocka_unit_test(of_reads_that_overlap),
        cmocka_unit_test(a_pause_is_the_groups_only_across_its_plan),
        cmocka_unit_test(texts),
        cmocka_unit_test(each_has_a_name_of_its_own),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
