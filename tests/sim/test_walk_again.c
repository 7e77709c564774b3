/* Walks that a page leads through a simulation: they go alike at any pace, and who opens a link to
 * one stands in the same step, and can go on with it. */
#include "unit/unit.h"

#include "lab/serve.h"
#include "runs/runs.h"
#include "session/shared.h"
#include "sim/state_folder.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uv.h>

static uv_loop_t loop;
static struct runs *runs;

/* A page, as far as a walk needs one. */
struct page {
    struct connection *connection;
    Orrery__Tell *opened;
    Orrery__Tell *lab; /* Its newest state. */
    Orrery__Tell *answer;
    uint64_t asked;
};

static void keep(Orrery__Tell **into, Orrery__Tell *tell)
{
    if (*into)
        orrery__tell__free_unpacked(*into, NULL);
    *into = tell;
}

static void hear(void *ctx, struct buf *message)
{
    struct page *p = ctx;
    Orrery__Tell *tell = orrery__tell__unpack(NULL, message->len, message->base);
    assert_non_null(tell);
    buf_free(message);
    if (tell->kind_case == ORRERY__TELL__KIND_OPENED)
        keep(&p->opened, tell);
    else if (tell->kind_case == ORRERY__TELL__KIND_LAB)
        keep(&p->lab, tell);
    else if (tell->id == p->asked)
        keep(&p->answer, tell);
    else
        orrery__tell__free_unpacked(tell, NULL);
}

static size_t none_waiting(void *ctx)
{
    (void)ctx;
    return 0;
}

static void ask(struct page *p, Orrery__Ask *a)
{
    a->id = ++p->asked;
    connection_asks(p->connection, a);
}

static void lab_do(struct page *p, Orrery__LabDo *verb)
{
    Orrery__Ask a = ORRERY__ASK__INIT;
    a.kind_case = ORRERY__ASK__KIND_LAB;
    a.lab = verb;
    ask(p, &a);
}

static void act(struct page *p, const char *line)
{
    Orrery__Ask a = ORRERY__ASK__INIT;
    Orrery__Act act = ORRERY__ACT__INIT;
    act.line = (char *)(uintptr_t)line;
    a.kind_case = ORRERY__ASK__KIND_ACT;
    a.act = &act;
    ask(p, &a);
}

static void open_page(struct page *p, const char *lab, const char *link)
{
    static const struct connection_ops ops = {hear, none_waiting};
    Orrery__Ask a = ORRERY__ASK__INIT;
    Orrery__Open open = ORRERY__OPEN__INIT;
    *p = (struct page){.connection = connection_new(runs, &ops, p)};
    open.lab = (char *)(uintptr_t)lab;
    open.link = (char *)(uintptr_t)link;
    open.simulated = *lab != 0;
    open.seed = 7;
    a.kind_case = ORRERY__ASK__KIND_OPEN;
    a.open = &open;
    ask(p, &a);
    while (!p->opened && !p->answer)
        uv_run(&loop, UV_RUN_ONCE);
    if (!p->opened)
        fail_msg("%s", p->answer->refused->sentence);
}

static void assert_all_came(const Orrery__LabState *s)
{
    if (s->phase == ORRERY__BEAT_PHASE__BEAT_FAILED)
        fail_msg("%s, beat %u: %s", s->lab, s->beat, s->failed);
    for (size_t i = 0; i < s->n_exercises; i++)
        if (s->exercises[i]->state == ORRERY__ANSWER_STATE__ANSWER_FAILED)
            fail_msg("%s: exercise %zu was not measured", s->lab, i + 1);
}

/* As the page leads: what happened is looked at, and left. */
static void lead_to(struct page *p, uint32_t beat)
{
    Orrery__LabDo lead = ORRERY__LAB_DO__INIT;
    uint32_t seen = 0;
    lead.verb_case = ORRERY__LAB_DO__VERB_LEAD;
    lead.lead = true;
    lab_do(p, &lead);
    while (!p->lab || p->lab->lab->beat < beat || !p->lab->lab->beats[beat - 1]->done) {
        const Orrery__LabState *s = p->lab ? p->lab->lab : NULL;
        uv_run(&loop, UV_RUN_ONCE);
        if (s != (p->lab ? p->lab->lab : NULL) || !s || s->beat == seen)
            continue;
        assert_all_came(s);
        Orrery__LabDo verb = ORRERY__LAB_DO__INIT;
        Orrery__Answer answer = ORRERY__ANSWER__INIT;
        if (s->phase == ORRERY__BEAT_PHASE__BEAT_ASKING) {
            verb.verb_case = ORRERY__LAB_DO__VERB_ANSWER;
            verb.answer = &answer;
            while (s->exercises[answer.exercise]->state != ORRERY__ANSWER_STATE__ANSWER_OPEN)
                answer.exercise++;
        } else if (s->beats[s->beat - 1]->done && s->beat < beat) {
            verb.verb_case = ORRERY__LAB_DO__VERB_SEEN;
            verb.seen = s->beat;
        } else {
            continue;
        }
        lab_do(p, &verb);
    }
}

static char *link_of(struct page *p)
{
    Orrery__Ask a = ORRERY__ASK__INIT;
    Orrery__ShareAsk share = ORRERY__SHARE_ASK__INIT;
    a.kind_case = ORRERY__ASK__KIND_SHARE;
    a.share = &share;
    ask(p, &a);
    if (p->answer->kind_case != ORRERY__TELL__KIND_SHARED)
        fail_msg("%s", p->answer->refused->sentence);
    return strdup(p->answer->shared->link);
}

/* But for what is judged now and then. */
static struct buf stand_of(const struct page *p)
{
    struct buf packed = {0};
    Orrery__LabState s = *p->lab->lab;
    s.n_checks = 0;
    orrery__lab_state__pack(&s, buf_extend(&packed, orrery__lab_state__get_packed_size(&s)));
    return packed;
}

static void assert_stand_alike(const struct page *a, const struct page *b)
{
    struct buf x = stand_of(a), y = stand_of(b);
    assert_true(bytes_equal(buf_bytes(&x), buf_bytes(&y)));
    buf_free(&x);
    buf_free(&y);
}

static void leave(struct page *p)
{
    connection_free(p->connection);
    keep(&p->opened, NULL);
    keep(&p->lab, NULL);
    keep(&p->answer, NULL);
}

static void until_told(const struct page *p)
{
    while (!p->lab)
        uv_run(&loop, UV_RUN_ONCE);
}

static void test_goes_on(void **state)
{
    (void)state;
    struct page first, second;
    open_page(&first, "heartbeat", "");
    act(&first, "pace 20");
    lead_to(&first, 2);
    char *link = link_of(&first);
    assert_in_range(strlen(link), 100, 1000);
    open_page(&second, "", link);
    until_told(&second);
    assert_string_equal(second.opened->opened->lab->name, "heartbeat");
    assert_string_equal(second.opened->opened->note, "");
    assert_true(second.lab->lab->beats[1]->done);
    assert_stand_alike(&first, &second);
    leave(&first);
    lead_to(&second, 3);
    leave(&second);
    free(link);
}

/* The run is there all the same, and it is said. */
static void test_without_lab(void **state)
{
    (void)state;
    struct page first, second;
    char why[400];
    struct buf text = {0};
    static char name[] = "no-such-lab";
    open_page(&first, "heartbeat", "");
    char *link = link_of(&first);
    Orrery__SharedRun *run = shared_read(link, why, sizeof why);
    assert_non_null(run);
    char *was = run->lab->lab;
    run->lab->lab = name;
    assert_true(shared_write(run, &text, why, sizeof why));
    run->lab->lab = was;
    orrery__shared_run__free_unpacked(run, NULL);
    open_page(&second, "", (char *)text.base);
    assert_null(second.opened->opened->lab);
    assert_non_null(strstr(second.opened->opened->note, "without its lab, no-such-lab"));
    leave(&first);
    leave(&second);
    buf_free(&text);
    free(link);
}

/* These links were made with the first revision of each lab. Opening a link fails if the events
 * differ. */
static void test_older_links_replay_without_their_steps(void **state)
{
    (void)state;
    static char line[SHARED_TEXT_MAX];
    FILE *links = fopen(ORRERY_SOURCE "/tests/sim/first-revision-links.txt", "r");
    int n = 0;
    assert_non_null(links);
    for (; fgets(line, sizeof line, links); n++) {
        struct page p;
        print_message("%.*s\n", (int)strcspn(line, " "), line);
        open_page(&p, "", strchr(line, ' ') + 1);
        assert_null(p.opened->opened->lab);
        assert_non_null(strstr(p.opened->opened->note, "another revision of the walkthrough"));
        Orrery__Ask end = ORRERY__ASK__INIT;
        Orrery__End run = ORRERY__END__INIT;
        end.kind_case = ORRERY__ASK__KIND_END;
        end.end = &run;
        ask(&p, &end);
        leave(&p);
    }
    assert_true(n > 0);
    assert_int_equal(fclose(links), 0);
}

/* The lab's crashes must happen at the right events even when a whole transaction takes less than
 * one turn of the loop. */
static void test_acts_in_time(void **state)
{
    (void)state;
    struct page p;
    open_page(&p, "two-phase-commit", "");
    act(&p, "pace 100");
    lead_to(&p, (uint32_t)p.opened->opened->lab->n_beats);
    leave(&p);
}

static void ended(void *ctx)
{
    *(bool *)ctx = true;
}

int main(void)
{
    if (!make_state_folder())
        return 1;
    (void)uv_loop_init(&loop);
    runs = runs_new(&loop);
    lab_serve(runs);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_goes_on), cmocka_unit_test(test_without_lab),
        cmocka_unit_test(test_older_links_replay_without_their_steps),
        cmocka_unit_test(test_acts_in_time)};
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    bool over = false;
    runs_end(runs, ended, &over);
    while (!over)
        uv_run(&loop, UV_RUN_ONCE);
    runs_free(runs);
    return failed;
}
