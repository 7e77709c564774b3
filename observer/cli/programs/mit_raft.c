#include "cli/programs/mit_raft.h"

#include "cli/common/cli.h"
#include "cli/programs/routes/mit_raft.h"

#include "base/must.h"
#include "cluster/installed.h"
#include "history/words.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>

/* The failures of a Raft depend on exact timing, so more steps seldom make a test smaller. */
enum { SHRINK_STEPS = 15000 };
enum { SEEDS_AFTER_WARNING = 20 };

static const char whole_lab[] = "mit-raft";

/* `evidence` says how the builder recognizes that a part is not written yet. */
static const struct part {
    const char *name, *evidence;
} parts[] = {
    {"mit-raft-election", "its RequestVote handler is empty"},
    {"mit-raft-log", "it never fills in an ApplyMsg"},
    {"mit-raft-persistence", "it never saves its state with the persister"},
    {"mit-raft-snapshots", "its Snapshot method is empty"},
};
enum { PARTS = sizeof parts / sizeof *parts };

static const struct part *first_unwritten;

static bool selects(const char *name, const struct part *part)
{
    return strcmp(name, whole_lab) == 0 || strcmp(name, part->name) == 0;
}

bool mit_raft_is_name(const char *name)
{
    for (size_t i = 0; i < PARTS; i++)
        if (selects(name, &parts[i]))
            return true;
    return false;
}

static bool load_part(struct assignments *list, const struct part *part)
{
    char starters[PATH_MAX], path[PATH_MAX + 100];
    struct buf errors = {0};
    installed_folder("starters", starters, sizeof starters);
    (void)snprintf(path, sizeof path, "%s/mit-raft/parts/%s.yaml", starters, part->name);
    struct assignment *a = assignment_load(path, &errors);
    if (errors.len > 0)
        (void)fwrite(errors.base, 1, errors.len, stderr);
    buf_free(&errors);
    if (!a)
        return false;
    a->path[0] = 0;
    for (size_t i = 0; i < a->file->n_scenarios; i++) {
        /* The last server is named n0, so each name has the number that the solution calls `me`. */
        a->tests[i].from_zero = true;
        a->tests[i].shrink_steps = SHRINK_STEPS;
    }
    list->all = must_grow(list->all, list->n, list->n + 1, sizeof *list->all);
    list->all[list->n++] = a;
    return true;
}

int mit_raft_open(struct assignments *list, const char *name, const char *const *program)
{
    char why[600];
    struct mit_raft_progress progress;
    *list = (struct assignments){0};
    if (!program[0] || program[1] || !route_mit_raft.accepts(program, true))
        return cli_fail(EXIT_BAD_USAGE,
                        "put the folder that holds your raft.go after '--', as in 'orrery try "
                        "mit-raft -- src/raft'");
    if (!mit_raft_build(program[0], &progress, why, sizeof why))
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    for (size_t i = 0; i < progress.parts_in_edition; i++) {
        if (!selects(name, &parts[i]))
            continue;
        if (i >= progress.parts_written)
            first_unwritten = &parts[progress.parts_written];
        else if (!load_part(list, &parts[i]))
            return EXIT_BAD_USAGE;
    }
    if (list->n > 0)
        return EXIT_DONE;
    return first_unwritten ? mit_raft_finish(EXIT_DONE)
                           : cli_fail(EXIT_BAD_USAGE, "your Raft has no Snapshot method, so its "
                                                      "edition of the lab has no such part");
}

/* The checker words a warning as "on NODE, FILE:LINE ...". */
bool mit_raft_remember_warning(const char *warning)
{
    static struct words places;
    char place[100];
    if (sscanf(warning, "on %*s %99s", place) != 1)
        return true;
    if (!places.all)
        words_init(&places);
    const uint32_t known = places.n;
    return words_add(&places, bytes_str(place)) >= known;
}

/* Only a crash can reveal an unsaved vote. Late requests provoke the other warnings, and an aimed
 * partition follows each one. A number of seeds that the user has chosen is left alone. */
uint64_t mit_raft_seeds_after_warning(const struct try_options *o, const char *warning)
{
    const struct assignment *a = o->assignment;
    const char *scenario = strstr(warning, "without saving") ? "crashes" : "reordering";
    return a && o->seeds == a->tests[o->scenario].seeds &&
                   strcmp(a->file->scenarios[o->scenario]->name, scenario) == 0
               ? SEEDS_AFTER_WARNING
               : 0;
}

int mit_raft_finish(int code)
{
    if (!first_unwritten || code == EXIT_BAD_USAGE)
        return code;
    (void)fflush(stdout);
    (void)fprintf(stderr,
                  "Your Raft is not ready for %s yet, because %s.\nOrrery did not test that part "
                  "or any later one.\n",
                  first_unwritten->name, first_unwritten->evidence);
    return code == EXIT_DONE ? EXIT_UNKNOWN : code;
}
