/* `orrery notebook` prints the learner's predictions and results. --export writes them to an HTML
 * page together with a run. --save and --add move them between installations. */
#include "cli/common/cli.h"
#include "cli/common/export_html.h"

#include "base/must.h"
#include "cluster/wrap.h"
#include "course/results.h"
#include "lab/catalog/design_progress.h"
#include "storage/completions.h"
#include "storage/files.h"
#include "storage/recordings.h"
#include "storage/student.h"
#include "web/single.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

static struct {
    const char *out, *recording, *name, *save, *add, *student, *formerly;
} given;

const struct opt notebook_opts[] = {
    {"--export", OPT_TEXT, &given.out, "FILE",
     "Export your notebook, along with a recorded run, as a single HTML page"},
    {"--name", OPT_TEXT, &given.name, "NAME", "Your name, which is shown on the exported page"},
    {"--recording", OPT_TEXT, &given.recording, "FILE",
     "With --export, include this recording (default: the last run in which you made a "
     "prediction)"},
    {"--save", OPT_TEXT, &given.save, "FILE",
     "Save the notebook to a file that you can hand in or use on another machine"},
    {"--student", OPT_TEXT, &given.student, "NAME",
     "Set your name or ID, which determines whose work is saved, exported and listed"},
    {"--formerly", OPT_TEXT, &given.formerly, "NAME",
     "State that NAME was an earlier spelling of your own name"},
    {"--add", OPT_TEXT, &given.add, "FILE", "Merge a file created with --save into your notebook"},
    {NULL, 0, NULL, NULL, NULL}};

const char *cli_notebook_path(void)
{
    static char path[PATH_ROOM + 16];
    struct paths paths;
    char why[300];
    if (paths_make(&paths, why, sizeof why))
        (void)snprintf(path, sizeof path, "%s/notebook", paths.state);
    return path;
}

void cli_report_notebook_damage(const char *path, size_t line)
{
    static bool reported;
    if (reported || strcmp(path, cli_notebook_path()) != 0)
        return;
    reported = true;
    cli_fail(
        0,
        "line %zu of your notebook %s is damaged, so some work may be missing. If you have a "
        "saved copy, restore it with 'orrery notebook --add FILE'. Delete the line to end this "
        "warning.",
        line, path);
}

static size_t count_entries(const Orrery__Notebook *book)
{
    return book->n_entries + book->n_attempts;
}

/* Returns a summary such as "3 predictions", which also mentions any tasks. */
static const char *describe_contents(const Orrery__Notebook *book)
{
    static char text[120];
    int n = snprintf(text, sizeof text, "%zu predictions", book->n_entries);
    if (book->n_attempts)
        (void)snprintf(text + n, sizeof text - (size_t)n, " and your work on exercises");
    return text;
}

static void print_completion(const Orrery__NotebookEntry *entry)
{
    bool has_goal = strstr(entry->lab, "puzzle:") || strstr(entry->lab, "experiment:") ||
                    strstr(entry->lab, "practice:") || strstr(entry->lab, "challenge:");
    const char *verb = strstr(entry->lab, "guide:")         ? "read"
                       : has_goal && entry->attempt->passed ? "solved"
                                                            : "watched";
    wrap_printf("%s %s: %s\n", verb, cli_clean(entry->lab), cli_clean(entry->ask));
}

/* The results of "Check yourself" follow the student's last action in the design problem. */
static void print_design_action(const Orrery__Notebook *book, const Orrery__NotebookEntry *e,
                                bool is_last)
{
    char self_check[DESIGN_SELF_CHECK_MAX];
    if (e->attempt->passed)
        wrap_printf("passed situation %u of %s (%s)\n", e->attempt->design->situation,
                    cli_clean(e->lab), cli_clean(e->mine));
    if (!is_last)
        return;
    struct design_progress progress = design_progress_read(book, e->lab, student_of(book));
    design_describe_self_check(&progress, self_check);
    wrap_printf("%s the exercise %s%s%s\n", design_is_complete(&progress) ? "solved" : "started",
                cli_clean(e->lab), *self_check ? ". " : "", self_check);
}

/* Attempts with the same key are work on one item. A copied assignment has the same checksum. */
static const char *item_key(const Orrery__NotebookEntry *entry)
{
    const char *checksum = is_programming_result(entry) ? strchr(entry->lab, '@') : NULL;
    return checksum ? checksum : entry->lab;
}

static int compare_by_item(const void *one, const void *other, void *ctx)
{
    const Orrery__Notebook *book = ctx;
    size_t a = *(const size_t *)one, b = *(const size_t *)other;
    int order = strcmp(item_key(book->attempts[a]), item_key(book->attempts[b]));
    return order ? order : (a > b) - (a < b);
}

/* `item` has the attempts at one item, and `indexes` says where the whole notebook has them. */
static void mark_item_summaries(const Orrery__Notebook *book, const Orrery__Notebook *item,
                                const size_t *indexes, const char *student, bool *is_summary)
{
    const Orrery__NotebookEntry *result = NULL, *design = NULL, *completion = NULL;
    const char *owner = NULL;
    for (size_t i = 0; i < item->n_attempts; i++) {
        const Orrery__NotebookEntry *e = item->attempts[i];
        if (is_programming_result(e) && !(result && result->attempt->passed) &&
            student_has_done(book, student, e))
            result = e;
        if (design_is_work_on(e, e->lab) && student_has_done(book, student, e))
            design = e;
    }
    for (size_t i = 0; i < item->n_attempts; i++) {
        const Orrery__NotebookEntry *e = item->attempts[i];
        if (is_completion(e) && (!owner || strcmp(owner, e->owner) != 0)) {
            owner = e->owner;
            completion = completion_find(item, owner, e->lab);
        }
        is_summary[indexes[i]] = e == result || e == design || e == completion;
    }
}

/* Marks the attempt that stands for each item: the best result, or the last action in a design
 * problem. Sorting the attempts by item avoids searching the whole notebook for each of them. */
static bool *find_summaries(Orrery__Notebook *book)
{
    const char *student = student_of(book);
    size_t n = book->n_attempts, *indexes = must_alloc(n + 1, sizeof *indexes);
    bool *is_summary = must_alloc(n + 1, sizeof *is_summary);
    Orrery__Notebook item = ORRERY__NOTEBOOK__INIT;
    item.attempts = must_alloc(n + 1, sizeof(void *));
    for (size_t i = 0; i < n; i++)
        indexes[i] = i;
    qsort_r(indexes, n, sizeof *indexes, compare_by_item, book);
    for (size_t first = 0, end = 0; first < n; first = end) {
        const char *key = item_key(book->attempts[indexes[first]]);
        for (; end < n && strcmp(item_key(book->attempts[indexes[end]]), key) == 0; end++)
            item.attempts[end - first] = book->attempts[indexes[end]];
        item.n_attempts = end - first;
        mark_item_summaries(book, &item, indexes + first, student, is_summary);
    }
    free(item.attempts);
    free(indexes);
    return is_summary;
}

static int print_notebook(Orrery__Notebook *book)
{
    bool *is_summary = find_summaries(book);
    for (size_t i = 0; i < book->n_attempts; i++) {
        const Orrery__NotebookEntry *e = book->attempts[i];
        if (is_programming_result(e) && is_summary[i])
            wrap_printf("%s (%s): %s\n", cli_clean(e->lab), cli_clean(e->ask),
                        cli_clean(e->measured));
        else if (is_completion(e) && is_summary[i])
            print_completion(e);
        else if (e->attempt->design)
            print_design_action(book, e, is_summary[i]);
        else if (!is_programming_result(e) && !is_completion(e) && e->attempt->passed)
            wrap_printf("solved %s with %u hint%s: %s\n", cli_clean(e->lab), e->attempt->hints,
                        e->attempt->hints == 1 ? "" : "s", cli_clean(e->ask));
    }
    free(is_summary);
    if (count_entries(book) == 0)
        wrap_printf(
            "Your notebook is empty. It collects the predictions that you make in labs; 'orrery "
            "labs' lists them.");
    for (size_t i = 0; i < book->n_entries; i++) {
        const Orrery__NotebookEntry *e = book->entries[i];
        char when[32] = "";
        time_t wall = (time_t)(e->wall_ns / 1000000000);
        struct tm local;
        if (localtime_r(&wall, &local))
            (void)strftime(when, sizeof when, "%Y-%m-%d %H:%M", &local);
        wrap_printf("%s  %s, run %s\n  %s\n  predicted %s\n  result    %s%s\n", when,
                    cli_clean(e->lab), cli_clean(e->run), cli_clean(e->ask), cli_clean(e->mine),
                    cli_clean(e->measured), e->met ? "  (correct)" : "");
        if (*e->wrong)
            wrap_printf("            %s\n", cli_clean(e->wrong));
    }
    return EXIT_DONE;
}

/* Returns the last recording that the notebook mentions and that still exists, or NULL. */
static const char *latest_referenced_recording(const Orrery__Notebook *book)
{
    for (size_t i = book->n_entries; i-- > 0;)
        if (*book->entries[i]->recording && access(book->entries[i]->recording, R_OK) == 0)
            return book->entries[i]->recording;
    return NULL;
}

/* Appends the serialized notebook to `carried`, the data that is embedded in an exported page.
 * Local paths are omitted for privacy. */
static void put_notebook(Orrery__Notebook *book, struct buf *carried)
{
    static char none[] = "";
    char **paths = must_alloc(book->n_entries, sizeof *paths);
    Orrery__Carried more = ORRERY__CARRIED__INIT;
    for (size_t i = 0; i < book->n_entries; i++) {
        paths[i] = book->entries[i]->recording;
        book->entries[i]->recording = none;
    }
    char *by = book->by;
    book->by = given.name ? (char *)(uintptr_t)given.name : none;
    size_t attempts = book->n_attempts;
    /* Omit the task attempts, because the page cannot replay them and they contain local paths. */
    book->n_attempts = 0;
    more.notebook = book;
    orrery__carried__pack(&more, buf_extend(carried, orrery__carried__get_packed_size(&more)));
    book->by = by;
    book->n_attempts = attempts;
    for (size_t i = 0; i < book->n_entries; i++)
        book->entries[i]->recording = paths[i];
    free(paths);
}

/* A confirmation would become part of a file that was sent to /dev/stdout. */
static bool is_standard_output(const char *path)
{
    struct stat file, out;
    return stat(path, &file) == 0 && fstat(STDOUT_FILENO, &out) == 0 && file.st_dev == out.st_dev &&
           file.st_ino == out.st_ino;
}

static int write_html_page(Orrery__Notebook *book, const char *recording)
{
    struct buf carried = {0}, page = {0};
    struct carried_figures figures;
    char why[600];
    output_protect_input(recording);
    if (!output_check(given.out, &exported_page_kind, why, sizeof why))
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    struct timeline *t = timeline_open(recording, why, sizeof why);
    if (!t)
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    cli_tell_trouble(t);
    uint64_t end = export_html_end(t);
    timeline_free(t);
    bool made = export_carried(recording, end, &carried, &figures, why, sizeof why);
    if (made) {
        put_notebook(book, &carried);
        made = single_page_make(buf_bytes(&carried), &page, why, sizeof why);
    }
    buf_free(&carried);
    made = made && output_write(given.out, &exported_page_kind, buf_bytes(&page), why, sizeof why);
    buf_free(&page);
    if (!made)
        return cli_fail(EXIT_RUN_FAILED, "%s", why);
    if (is_standard_output(given.out))
        return EXIT_DONE;
    const char *slash = strrchr(recording, '/');
    wrap_printf(
        "%s contains your notebook (%zu predictions) and the run %s%s. It opens in any browser.\n",
        cli_clean(given.out), book->n_entries, cli_clean(slash ? slash + 1 : recording),
        end ? ", limited to the 100000 events that a page can hold" : "");
    return EXIT_DONE;
}

/* Finds the newest recording, even if its run is still active. */
static bool find_newest_recording(const char *folder, char *path, size_t size)
{
    Orrery__Recordings *all = recordings_list(folder);
    size_t i = 0;
    while (i < all->n_recordings && !all->recordings[i]->run)
        i++;
    bool found = i < all->n_recordings;
    if (found)
        snprintf(path, size, "%s/%s", folder, all->recordings[i]->name);
    orrery__recordings__free_unpacked(all, NULL);
    return found;
}

static int export_notebook(Orrery__Notebook *book, const char *recordings)
{
    char newest[PATH_ROOM + RECORDING_NAME_MAX];
    const char *recording =
        given.recording ? cli_recording(given.recording) : latest_referenced_recording(book);
    if (!recording && find_newest_recording(recordings, newest, sizeof newest))
        recording = newest;
    if (recording)
        return write_html_page(book, recording);
    return cli_fail(EXIT_BAD_USAGE, "there is no recording to include with your notebook; choose "
                                    "one with --recording ('orrery recordings' lists them)");
}

static void report_other_student(const char *path, const Orrery__Notebook *file)
{
    Orrery__Notebook *own = notebook_read(path);
    if (*student_of(file) && !student_is_known_as(own, student_of(file)))
        cli_fail(0,
                 "this file has the work of %s, but you are still working as %s. To change your "
                 "name, run 'orrery notebook --student NAME'.",
                 cli_clean(student_of(file)), cli_clean(student_of(own)));
    orrery__notebook__free_unpacked(own, NULL);
}

static int merge_notebook_file(const char *path)
{
    char why[600];
    size_t added;
    int code = EXIT_DONE;
    if (access(given.add, R_OK) != 0)
        return cli_fail(EXIT_BAD_USAGE, "cannot read %s: %s", given.add, strerror(errno));
    Orrery__Notebook *other = notebook_read(given.add);
    if (count_entries(other) == 0)
        code =
            cli_fail(EXIT_BAD_USAGE,
                     "%s contains no predictions; --add needs a file that was written with --save",
                     given.add);
    else if (!student_import(path, other, &added, why, sizeof why))
        code = cli_fail(EXIT_RUN_FAILED, "%s", why);
    else
        printf("Added %zu of %zu %s to your notebook\n", added, count_entries(other),
               other->n_attempts ? "entries" : "predictions");
    if (code == EXIT_DONE)
        report_other_student(path, other);
    if (code == EXIT_DONE && other->damaged)
        cli_fail(0, "part of %s is damaged, so some work may be missing; save the file again",
                 given.add);
    orrery__notebook__free_unpacked(other, NULL);
    return code;
}

/* Finds an unused name beside the --save file, such as week-earlier-1.notebook. */
static void name_earlier_file(char *into, size_t size)
{
    const char *slash = strrchr(given.save, '/'), *base = slash ? slash + 1 : given.save;
    const char *dot = strrchr(base, '.');
    const char *extension = dot && dot > base ? dot : base + strlen(base);
    unsigned number = 0;
    do
        (void)snprintf(into, size, "%.*s-earlier-%u%s", (int)(extension - given.save), given.save,
                       ++number, extension);
    while (access(into, F_OK) == 0);
}

static Orrery__Notebook *parse_notebook(struct bytes text)
{
    Orrery__Notebook *book = notebook_read("");
    if (text.len > 0)
        notebook_read_stream(book, fmemopen((void *)(uintptr_t)text.base, text.len, "r"));
    return book;
}

static bool is_notebook(struct bytes start)
{
    Orrery__Notebook *book = parse_notebook(start);
    bool has_entries = count_entries(book) > 0;
    orrery__notebook__free_unpacked(book, NULL);
    return has_entries;
}

static const struct file_kind notebook_kind = {"a notebook", .matches = is_notebook,
                                               .access = OUTPUT_PRIVATE};

/* Merges the notebook with the student's own work in `old`, the contents of the --save file. If the
 * file has anything else, a copy of it is kept under another name. */
static int write_notebook_file(const Orrery__Notebook *book, struct bytes old)
{
    char why[600], earlier[PATH_MAX + 32];
    struct buf others = {0};
    Orrery__Notebook *there = parse_notebook(old);
    const char *owner = student_of(there);
    bool is_foreign = *student_of(book) && *owner && !student_is_known_as(book, owner);
    student_drop_classmates(there, book, &others);
    bool keeps_copy = others.len > 0 || there->damaged;
    student_merge(there, book);
    char *text = notebook_text(is_foreign ? book : there);
    name_earlier_file(earlier, sizeof earlier);
    bool copied = keeps_copy && output_write(earlier, &notebook_kind, old, why, sizeof why);
    bool saved = copied == keeps_copy &&
                 output_write(given.save, &notebook_kind, bytes_str(text), why, sizeof why);
    if (copied && !saved)
        (void)unlink(earlier);
    else if (copied && others.len > 0)
        cli_fail(0, "%s had the work of %.*s, which is now in %s", given.save, (int)others.len,
                 (const char *)others.base, earlier);
    else if (copied)
        cli_fail(0, "part of %s is damaged, so it was written again; the old file is now %s",
                 given.save, earlier);
    free(text);
    buf_free(&others);
    orrery__notebook__free_unpacked(there, NULL);
    return saved ? EXIT_DONE : cli_fail(EXIT_RUN_FAILED, "%s", why);
}

static int save_notebook_file(const Orrery__Notebook *book)
{
    char why[600];
    struct buf old = {0};
    struct stat file;
    if (!output_check(given.save, &notebook_kind, why, sizeof why))
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    if (count_entries(book) == 0)
        return cli_fail(EXIT_BAD_USAGE, "your notebook is empty, so there is nothing to save");
    bool exists = stat(given.save, &file) == 0 && S_ISREG(file.st_mode);
    int code = exists && !file_read(given.save, SIZE_MAX, &old, why, sizeof why)
                   ? cli_fail(EXIT_RUN_FAILED, "%s", why)
                   : write_notebook_file(book, buf_bytes(&old));
    buf_free(&old);
    if (code != EXIT_DONE || is_standard_output(given.save))
        return code;
    printf("Saved your notebook to %s (%s)\n", cli_clean(given.save), describe_contents(book));
    if (!*student_of(book))
        wrap_printf(
            "The notebook has no name. You can add one with --student NAME, but exercises that you "
            "have already solved will then count only if your teacher accepts them.");
    return EXIT_DONE;
}

/* Only the student knows whether another name was their own, so this says what was left out. */
static void drop_classmates(Orrery__Notebook *book)
{
    struct buf others = {0};
    student_drop_classmates(book, book, &others);
    if (others.len > 0)
        cli_fail(0,
                 "this is the work of %s, and it leaves out the work of %.*s. If you are someone "
                 "else, run this command again with --student NAME. If one of those names was "
                 "also yours, run it with --formerly NAME.",
                 *student_of(book) ? student_of(book) : "a student without a name",
                 (int)(others.len < 600 ? others.len : 600), (const char *)others.base);
    buf_free(&others);
}

static bool update_names(const char *path, char *why, size_t why_size)
{
    return (!given.student || student_rename(path, given.student, why, why_size)) &&
           (!given.formerly || student_add_former_name(path, given.formerly, why, why_size));
}

int notebook_main(const struct cli_command *c, int argc, char **argv)
{
    struct opt_words words;
    struct paths paths;
    char why[600];
    if (!options_parse(notebook_opts, argc, argv, 0, &words, why, sizeof why))
        return cli_bad_usage(c, why);
    if (!given.out && (given.name || given.recording))
        return cli_bad_usage(c, "--name and --recording can only be used with --export FILE");
    if ((given.out != NULL) + (given.save != NULL) + (given.add != NULL) > 1)
        return cli_bad_usage(c, "use only one of --export, --save and --add");
    if (!paths_make(&paths, why, sizeof why))
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    const char *path = cli_notebook_path();
    if (!update_names(path, why, sizeof why))
        return cli_fail(EXIT_RUN_FAILED, "%s", why);
    if (given.add)
        return merge_notebook_file(path);
    Orrery__Notebook *book = notebook_read(path);
    output_protect_input(path);
    if (given.student || given.save || given.out)
        drop_classmates(book);
    int code = given.out    ? export_notebook(book, paths.recordings)
               : given.save ? save_notebook_file(book)
                            : print_notebook(book);
    orrery__notebook__free_unpacked(book, NULL);
    return code;
}
