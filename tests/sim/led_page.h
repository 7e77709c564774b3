/* A stand-in for the page, which leads a simulated lab through its steps. */
#ifndef ORRERY_TESTS_LED_PAGE_H
#define ORRERY_TESTS_LED_PAGE_H

#include "unit/support/unit.h"

#include "lab/serve.h"
#include "runs/runs.h"
#include "sim/state_folder.h"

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
    uint64_t reading_ns; /* How long the cluster runs on before the reader continues, unless it is
                            held. */
};

static inline void replace_message(Orrery__Tell **into, Orrery__Tell *tell)
{
    if (*into)
        orrery__tell__free_unpacked(*into, NULL);
    *into = tell;
}

static inline void on_message(void *ctx, struct buf *message)
{
    struct page *p = ctx;
    Orrery__Tell *tell = orrery__tell__unpack(NULL, message->len, message->base);
    assert_non_null(tell);
    buf_free(message);
    if (tell->kind_case == ORRERY__TELL__KIND_OPENED)
        replace_message(&p->opened, tell);
    else if (tell->kind_case == ORRERY__TELL__KIND_LAB)
        replace_message(&p->lab, tell);
    else if (tell->id == p->asked)
        replace_message(&p->answer, tell);
    else
        orrery__tell__free_unpacked(tell, NULL);
}

static inline size_t none_waiting(void *ctx)
{
    (void)ctx;
    return 0;
}

static inline void ask(struct page *p, Orrery__Ask *a)
{
    a->id = ++p->asked;
    connection_handle_request(p->connection, a);
}

static inline void lab_do(struct page *p, Orrery__LabDo *verb)
{
    Orrery__Ask a = ORRERY__ASK__INIT;
    a.kind_case = ORRERY__ASK__KIND_LAB;
    a.lab = verb;
    ask(p, &a);
}

static inline void act(struct page *p, const char *line)
{
    Orrery__Ask a = ORRERY__ASK__INIT;
    Orrery__Act act = ORRERY__ACT__INIT;
    act.line = (char *)(uintptr_t)line;
    a.kind_case = ORRERY__ASK__KIND_ACT;
    a.act = &act;
    ask(p, &a);
}

static inline void open_page(struct page *p, const char *lab, const char *link)
{
    static const struct connection_ops ops = {on_message, none_waiting};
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

static inline char *request_link(struct page *p)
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

static inline void wait_for_lab_state(const struct page *p)
{
    while (!p->lab)
        uv_run(&loop, UV_RUN_ONCE);
}

static inline void assert_all_came(const Orrery__LabState *s)
{
    if (s->phase == ORRERY__BEAT_PHASE__BEAT_FAILED)
        fail_msg("%s, beat %u: %s", s->lab, s->beat, s->failed);
    for (size_t i = 0; i < s->n_exercises; i++)
        if (s->exercises[i]->state == ORRERY__ANSWER_STATE__ANSWER_FAILED)
            fail_msg("%s: exercise %zu was not measured", s->lab, i + 1);
}

static inline void read_caption(struct page *p)
{
    for (uint64_t until_ns = 0; p->reading_ns; uv_run(&loop, UV_RUN_ONCE)) {
        Orrery__Ask a = ORRERY__ASK__INIT;
        Orrery__StatusAsk status = ORRERY__STATUS_ASK__INIT;
        a.kind_case = ORRERY__ASK__KIND_STATUS;
        a.status = &status;
        ask(p, &a);
        assert_int_equal(p->answer->kind_case, ORRERY__TELL__KIND_STATUS);
        until_ns = until_ns ? until_ns : p->answer->status->now_ns + p->reading_ns;
        if (!(p->answer->status->pace > 0) || p->answer->status->now_ns >= until_ns)
            return;
    }
}

static inline bool has_reached(const struct page *p, uint32_t beat)
{
    const Orrery__LabState *s = p->lab ? p->lab->lab : NULL;
    return s && (s->phase == ORRERY__BEAT_PHASE__BEAT_ENDED ||
                 (s->beat >= beat && s->beats[beat - 1]->done));
}

/* Continues after each step as a reader would, until this step is done or the lab has ended. */
static inline void lead_to(struct page *p, uint32_t beat)
{
    Orrery__LabDo lead = ORRERY__LAB_DO__INIT;
    lead.verb_case = ORRERY__LAB_DO__VERB_LEAD;
    lead.lead = true;
    lab_do(p, &lead);
    while (!has_reached(p, beat)) {
        const Orrery__LabState *s = p->lab ? p->lab->lab : NULL;
        uv_run(&loop, UV_RUN_ONCE);
        if (s != (p->lab ? p->lab->lab : NULL) || !s)
            continue;
        assert_all_came(s);
        Orrery__LabDo verb = ORRERY__LAB_DO__INIT;
        Orrery__Answer answer = ORRERY__ANSWER__INIT;
        if (s->phase == ORRERY__BEAT_PHASE__BEAT_ASKING) {
            verb.verb_case = ORRERY__LAB_DO__VERB_ANSWER;
            verb.answer = &answer;
            while (s->exercises[answer.exercise]->state != ORRERY__ANSWER_STATE__ANSWER_OPEN)
                answer.exercise++;
        } else if (s->phase == ORRERY__BEAT_PHASE__BEAT_CHOOSING) {
            verb.verb_case = ORRERY__LAB_DO__VERB_SHOW_ME;
        } else if (s->phase == ORRERY__BEAT_PHASE__BEAT_READING && s->beats[s->beat - 1]->done &&
                   s->beat < beat) {
            verb.verb_case = ORRERY__LAB_DO__VERB_SEEN;
            verb.seen = s->beat;
        } else {
            continue;
        }
        read_caption(p);
        lab_do(p, &verb);
    }
}

static inline void leave(struct page *p)
{
    connection_free(p->connection);
    replace_message(&p->opened, NULL);
    replace_message(&p->lab, NULL);
    replace_message(&p->answer, NULL);
}

static inline void end_run(struct page *p)
{
    Orrery__Ask a = ORRERY__ASK__INIT;
    Orrery__End end = ORRERY__END__INIT;
    a.kind_case = ORRERY__ASK__KIND_END;
    a.end = &end;
    ask(p, &a);
}

static inline int begin_runs(void **state)
{
    (void)state;
    if (!make_state_folder() || uv_loop_init(&loop) != 0)
        return -1;
    runs = runs_new(&loop);
    lab_serve(runs);
    return 0;
}

static inline void ended(void *ctx)
{
    *(bool *)ctx = true;
}

static inline int end_runs(void **state)
{
    (void)state;
    bool over = false;
    runs_end(runs, ended, &over);
    while (!over)
        uv_run(&loop, UV_RUN_ONCE);
    runs_free(runs);
    return 0;
}

#endif
