#include "lab/serve.h"

#include "base/check.h"
#include "cluster/units.h"
#include "cluster/wrap.h"
#include "lab/catalog/catalog.h"
#include "lab/catalog/chapter.h"
#include "lab/catalog/checklist.h"
#include "lab/catalog/labs.h"
#include "lab/file/groups.h"
#include "lab/guide/figure_play.h"
#include "lab/play.h"
#include "lab/tasks/design_play.h"
#include "storage/completions.h"
#include "storage/notebook.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct served {
    struct runs *runs;
    struct run *run;
    struct lab_file file;
    struct lab_play *play;
    struct buf line;
    struct task_learner learner;
    bool read_only; /* Nothing is written to the notebook. */
};

static void noted(void *ctx, const Orrery__NotebookEntry *entry)
{
    struct served *s = ctx;
    char why[300];
    if (!s->read_only && *runs_notebook(s->runs) &&
        !student_record(runs_notebook(s->runs), entry, why, sizeof why))
        fprintf(stderr, "orrery: %s\n", why);
}

static void note_show_me(const struct served *s)
{
    char id[ITEM_ID_MAX], why[300];
    Orrery__Completion shown = ORRERY__COMPLETION__INIT;
    checklist_task_id(s->file.lab->name, id);
    shown.id = id;
    shown.shown = true;
    if (!s->read_only && *runs_notebook(s->runs) &&
        !completion_record(runs_notebook(s->runs), &shown, s->file.lab->title, why, sizeof why))
        fprintf(stderr, "orrery: %s\n", why);
}

static void put_words(struct buf *line, const char *flag, char *const *words, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        buf_printf(line, " %s ", flag);
        word_quote(words[i], line);
    }
}

static void write_line(struct served *s, const Orrery__Open *open, double pace)
{
    if (s->file.lab->task) {
        buf_printf(&s->line, "orrery task %s", s->file.lab->name);
        put_words(&s->line, "--set", open->settings, open->n_settings);
        buf_printf(&s->line, "%s", open->show_me ? " --headless --solution" : "");
        buf_append(&s->line, bytes_of("", 1));
        return;
    }
    buf_printf(&s->line, "orrery run ");
    char core[LAB_NAME_MAX];
    const char *chapter = chapter_split(s->file.lab->name, core);
    word_quote(labs_run_argument(core), &s->line);
    if (chapter)
        buf_printf(&s->line, " --chapter %s", chapter);
    if (open->nodes)
        buf_printf(&s->line, " --nodes %u", open->nodes);
    if (open->simulated)
        buf_printf(&s->line, " --sim");
    if (open->seed)
        buf_printf(&s->line, " --seed %llu", (unsigned long long)open->seed);
    if (pace < 1 || pace > 1)
        buf_printf(&s->line, " --pace %.10g", pace);
    put_words(&s->line, "--set", open->settings, open->n_settings);
    put_words(&s->line, "--bug", open->flaws, open->n_flaws);
    buf_append(&s->line, bytes_of("", 1));
}

static bool sensible(const Orrery__Lab *lab, const Orrery__Open *open, char *why, size_t why_size)
{
    if (open->linked && (open->linked->revision != lab->revision || lab->task)) {
        snprintf(why, why_size, "the link was created with another revision of the walkthrough");
        return false;
    }
    if (!lab_nodes_allowed(lab, open->nodes, why, why_size))
        return false;
    for (size_t i = 0; i < open->n_settings; i++)
        if (!strchr(open->settings[i], '=')) {
            snprintf(why, why_size, "invalid setting '%.60s': expected KEY=VALUE",
                     open->settings[i]);
            return false;
        }
    return true;
}

static void read_learner(struct served *s, const Orrery__Open *open)
{
    s->read_only = open->review || open->unlisted;
    task_learner_read(&s->learner, open->review ? "" : runs_notebook(s->runs), open->lab,
                      open->student);
    /* A task is given a seed only to show the test run that failed. */
    s->learner.review = open->review || open->seed;
    s->learner.show_me = open->show_me;
    for (size_t i = 0; i < open->n_attempts && !s->learner.resumed && !open->show_me; i++)
        if (strcmp(open->attempts[i]->student, s->learner.student) == 0)
            s->learner.resumed = open->attempts[i];
}

/* Reads the task again as Show me plays it. The commands that expose a hidden bug would give that
 * bug away, so every student sees a diagnosis on the same variant. */
static bool read_solved_task(struct served *s, const struct labs *labs, const char *name, char *why,
                             size_t why_size)
{
    struct lab_file unsolved = s->file;
    const Orrery__Task *task = unsolved.lab->task;
    if (!task || task->design) {
        snprintf(why, why_size, "%.80s has no solution to play", name);
        return false;
    }
    const struct task_selection wish = {.student = s->learner.student,
                                        .variant = task->n_causes ? 1 : 0,
                                        .settings = (const char *const *)task->solution->settings,
                                        .n_settings = task->solution->n_settings};
    s->file = (struct lab_file){0};
    bool loaded = task_load(labs, name, &wish, &s->file, why, why_size);
    lab_file_free(&unsolved);
    return loaded;
}

static bool read_lab(struct served *s, const Orrery__Open *open, char *why, size_t why_size)
{
    struct labs labs;
    read_learner(s, open);
    const struct task_selection wish = {.student = s->learner.student,
                                        .settings = (const char *const *)open->settings,
                                        .n_settings = open->n_settings,
                                        .replay = s->learner.resumed,
                                        .linked = open->linked};
    if (!labs_open(&labs, why, why_size) ||
        !labs_read_to_play(&labs, open->lab, &wish, &s->file, why, why_size))
        return false;
    if (s->file.n_faults)
        snprintf(why, why_size, wrap_format("%s has errors: run 'orrery labs check' to list them"),
                 s->file.shown);
    return s->file.n_faults == 0 &&
           (!open->show_me || read_solved_task(s, &labs, open->lab, why, why_size));
}

static void served_free(struct served *s)
{
    if (s->play)
        lab_play_free(s->play);
    lab_file_free(&s->file);
    buf_free(&s->line);
    free(s);
}

static void *begin(void *ctx, struct run *run, const Orrery__Open *open,
                   struct session_options *into, char *why, size_t why_size)
{
    struct served *s = calloc(1, sizeof *s);
    CHECK(s);
    s->runs = ctx;
    s->run = run;
    if (!read_lab(s, open, why, why_size) || !sensible(s->file.lab, open, why, why_size)) {
        served_free(s);
        return NULL;
    }
    write_line(s, open, into->pace);
    struct lab_play_options options = {
        .lab = s->file.lab,
        .nodes = open->nodes,
        .simulated = open->simulated,
        .seed = open->seed,
        .pace = into->pace,
        .settings = (const char *const *)open->settings,
        .n_settings = open->n_settings,
        .flaws = (const char *const *)open->flaws,
        .n_flaws = open->n_flaws,
        .learner = s->learner,
        .noted = noted,
        .ctx = s,
    };
    s->play = lab_play_new(&options, into, why, why_size);
    if (!s->play) {
        served_free(s);
        return NULL;
    }
    if (open->show_me)
        note_show_me(s);
    into->line = (const char *)s->line.base;
    return s;
}

static void up(void *play)
{
    struct served *s = play;
    lab_play_up(s->play, run_session(s->run));
}

static void told(void *play, const Orrery__LabTold *what)
{
    struct served *s = play;
    lab_play_told(s->play, run_session(s->run), what);
}

static void tick(void *play)
{
    struct served *s = play;
    lab_play_tick(s->play);
}

static void end(void *play)
{
    served_free(play);
}

void lab_serve(struct runs *runs)
{
    struct lab_service table = {.labs = catalog_read,
                                .complete = catalog_complete,
                                .design = design_play,
                                .guide = guide_read,
                                .start_figure = figure_start,
                                .play_figure = figure_play,
                                .end_figure = figure_end,
                                .begin = begin,
                                .up = up,
                                .told = told,
                                .tick = tick,
                                .end = end,
                                .ctx = runs};
    runs_serve_labs(runs, &table);
}
