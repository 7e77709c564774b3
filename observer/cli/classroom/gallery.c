/* `orrery gallery DIR` writes one HTML page per run, and an index. The runs come from the given
 * recordings and exported pages, or else from simulating every lab. */
#include "cli/common/cli.h"
#include "cli/common/gallery_run.h"

#include "base/lines.h"
#include "base/must.h"
#include "cli/common/child.h"
#include "cli/common/export_html.h"
#include "cluster/progress.h"
#include "cluster/units.h"
#include "cluster/wrap.h"
#include "lab/catalog/labs.h"

#include <ctype.h>
#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { WHY_MAX = 1600, PATH_MAX_OURS = 4096, STEM_MAX = 60 };
/* A folder that contains a file with this name is a gallery, which this command may overwrite. */
static const char marker_file[] = ".orrery-gallery";

static struct {
    bool force;
    uint64_t seed;
} given;

const struct opt gallery_opts[] = {
    {"--force", OPT_FLAG, &given.force, NULL, "Write to DIR even if it contains other files"},
    {"--seed", OPT_WHOLE, &given.seed, "NUMBER", "Random seed (default: each lab's own seed)"},
    {NULL, 0, NULL, NULL, NULL}};

struct gallery {
    const char *folder;
    struct gallery_card *cards;
    size_t n;
};

static bool folder_is_empty(const char *folder)
{
    DIR *d = opendir(folder);
    size_t n = 0;
    for (const struct dirent *e; d && (e = readdir(d));)
        n += strcmp(e->d_name, ".") != 0 && strcmp(e->d_name, "..") != 0;
    if (d)
        closedir(d);
    return d && n == 0;
}

static bool is_index(struct bytes start)
{
    return line_contains(start, "<title>Orrery: recorded ");
}

static const struct file_kind index_kind = {"a gallery's index", .matches = is_index};

static bool write_file(const char *folder, const char *name, const struct file_kind *kind,
                       struct bytes contents, char *why, size_t why_size)
{
    char path[PATH_MAX_OURS];
    (void)snprintf(path, sizeof path, "%s/%s", folder, name);
    return output_write(path, kind, contents, why, why_size);
}

static bool prepare_output_folder(const char *folder, char *why, size_t why_size)
{
    static const struct file_kind marker_kind = {"a gallery's marker", .prefix = "Made by "};
    char path[PATH_MAX_OURS];
    snprintf(path, sizeof path, "%s/%s", folder, marker_file);
    if (mkdir(folder, 0777) != 0 && errno != EEXIST) {
        snprintf(why, why_size, "cannot create %s: %s", folder, strerror(errno));
        return false;
    }
    if (!given.force && access(path, F_OK) != 0 && !folder_is_empty(folder)) {
        snprintf(
            why, why_size,
            "%s contains files that are not part of a gallery; choose a new folder, or add --force",
            folder);
        return false;
    }
    (void)snprintf(path, sizeof path, "%s/index.html", folder);
    return output_check(path, &index_kind, why, why_size) &&
           write_file(folder, marker_file, &marker_kind, bytes_str("Made by orrery gallery.\n"),
                      why, why_size);
}

static bool page_name_is_taken(const struct gallery *g, const char *file)
{
    char path[PATH_MAX_OURS];
    (void)snprintf(path, sizeof path, "%s/%s", g->folder, file);
    bool taken = strcmp(file, "index.html") == 0 || output_is_input(path);
    for (size_t i = 0; i < g->n; i++)
        taken |= strcmp(g->cards[i].file, file) == 0;
    return taken;
}

/* Makes a portable file name: "Anna/raft (2).orr" becomes "anna-raft-2.html". A number is appended
 * if the name is taken. */
static void choose_page_name(const struct gallery *g, const char *name, char file[GALLERY_FILE_MAX])
{
    char stem[STEM_MAX + 1];
    const char *dot = strrchr(name, '.');
    const char *end =
        dot && (strcmp(dot, ".orr") == 0 || strcmp(dot, ".html") == 0) ? dot : name + strlen(name);
    size_t n = 0;
    for (; name < end && n < STEM_MAX; name++) {
        if (isascii(*name) && isalnum(*name))
            stem[n++] = (char)tolower(*name);
        else if (n > 0 && stem[n - 1] != '-')
            stem[n++] = '-';
    }
    while (n > 0 && stem[n - 1] == '-')
        n--;
    snprintf(file, GALLERY_FILE_MAX, "%.*s.html", n ? (int)n : 3, n ? stem : "run");
    for (unsigned i = 2; page_name_is_taken(g, file); i++)
        snprintf(file, GALLERY_FILE_MAX, "%.*s-%u.html", n ? (int)n : 3, n ? stem : "run", i);
}

/* Writes the HTML page for the run at `path` and adds its card to the gallery. The page's file name
 * is derived from `name`. */
static bool add_page(struct gallery *g, const char *path, const char *name, char *why,
                     size_t why_size)
{
    struct gallery_card *c = &g->cards[g->n];
    struct buf page = {0};
    char file[GALLERY_FILE_MAX];
    choose_page_name(g, name, file);
    bool made = gallery_read_run(path, c, &page, why, why_size) &&
                write_file(g->folder, file, &exported_page_kind, buf_bytes(&page), why, why_size);
    c->bytes = page.len;
    buf_free(&page);
    if (!made)
        return false;
    snprintf(c->file, sizeof c->file, "%s", file);
    progress_clear();
    printf("%s/%s  %.1f MB\n", cli_clean(g->folder), file, (double)c->bytes / 1e6);
    fflush(stdout);
    g->n++;
    return true;
}

/* Returns whether another path also ends with `name`. */
static bool suffix_is_ambiguous(const char *const *paths, size_t n, size_t i, const char *name)
{
    size_t length = strlen(name);
    for (size_t k = 0; k < n; k++) {
        size_t whole = strlen(paths[k]);
        if (whole < length || strcmp(paths[k], paths[i]) == 0)
            continue;
        const char *end = paths[k] + whole - length;
        if (strcmp(end, name) == 0 && (end == paths[k] || end[-1] == '/'))
            return true;
    }
    return false;
}

/* Returns the file name with as many parent folders as it needs to be unique: "anna/raft.orr". */
static const char *shortest_unique_suffix(const char *const *paths, size_t n, size_t i)
{
    const char *name = paths[i] + strlen(paths[i]);
    do {
        name -= name > paths[i]; /* Step over the preceding slash. */
        while (name > paths[i] && name[-1] != '/')
            name--;
    } while (name > paths[i] && suffix_is_ambiguous(paths, n, i, name));
    return name;
}

/* Compares two cards by name in natural order, so "student 9" sorts before "Student 10". */
static int compare_names(const void *a, const void *b)
{
    const char *x = ((const struct gallery_card *)a)->name;
    const char *y = ((const struct gallery_card *)b)->name;
    while (*x && *y) {
        bool numbers = isdigit((unsigned char)*x) && isdigit((unsigned char)*y);
        char *x_end = (char *)(uintptr_t)x + 1, *y_end = (char *)(uintptr_t)y + 1;
        unsigned long m =
            numbers ? strtoul(x, &x_end, 10) : (unsigned long)tolower((unsigned char)*x);
        unsigned long n =
            numbers ? strtoul(y, &y_end, 10) : (unsigned long)tolower((unsigned char)*y);
        if (m != n)
            return m < n ? -1 : 1;
        x = x_end;
        y = y_end;
    }
    return *x ? 1 : *y ? -1 : 0;
}

/* Removes the path from an error message, because the index already shows the file's name. */
static const char *strip_path_prefix(const char *why, const char *path)
{
    size_t n = strlen(path);
    if (strncmp(why, path, n) != 0)
        return why;
    return why + n + strspn(why + n, ": ");
}

/* Adds each file to the gallery, and returns how many could not be added. Each failure gets a row
 * that shows its error. */
static size_t add_files(struct gallery *g, const char *const *paths, size_t n)
{
    char why[WHY_MAX];
    size_t bad = 0;
    for (size_t i = 0; i < n; i++) {
        struct gallery_card *c = &g->cards[g->n];
        char *name = must_copy(shortest_unique_suffix(paths, n, i)), path[PATH_MAX_OURS];
        snprintf(path, sizeof path, "%s", cli_recording(paths[i]));
        progress("%zu of %zu files are in the gallery", i, n);
        if (!add_page(g, path, name, why, sizeof why)) {
            progress_clear();
            gallery_card_free(c);
            c->trouble = must_copy(strip_path_prefix(why, path));
            cli_fail(0, "%s: %s", paths[i], c->trouble);
            bad++;
            g->n++;
        }
        c->name = name;
    }
    qsort(g->cards, g->n, sizeof *g->cards, compare_names);
    return bad;
}

static int exec_orrery(void *arguments)
{
    char self[PATH_MAX_OURS] = "";
    if (readlink("/proc/self/exe", self, sizeof self - 1) > 0)
        execv(self, arguments);
    return EXIT_RUN_FAILED;
}

/* Runs `orrery run` in a child process and returns its exit code. */
static int record_walkthrough(const char *lab, const char *recording)
{
    struct child child;
    char seed[32];
    snprintf(seed, sizeof seed, "%llu", (unsigned long long)given.seed);
    const char *seed_flag = given.seed ? "--seed" : NULL;
    const char *arguments[] = {"orrery",     "run",       lab,    "--sim",
                               "--headless", "--chapter", "core", "--record",
                               recording,    seed_flag,   seed,   NULL};
    (void)child_start(&child, false, exec_orrery, arguments);
    return child_finish(&child, NULL, NULL);
}

/* Records the lab's walkthrough and adds it to the gallery. The temporary recording always has the
 * same name, so interrupted commands leave at most one file behind. */
static bool add_lab(struct gallery *g, const char *lab, char *why, size_t why_size)
{
    char recording[PATH_MAX_OURS + 64];
    snprintf(recording, sizeof recording, "%s/.walk.orr", g->folder);
    int code = record_walkthrough(lab, recording);
    bool added = code == EXIT_DONE && add_page(g, recording, lab, why, why_size);
    if (code != EXIT_DONE)
        snprintf(why, why_size,
                 wrap_format(
                     "the lab %s did not finish; to see why, run 'orrery run %s --sim --headless'"),
                 lab, lab);
    unlink(recording);
    return added;
}

static bool add_labs(struct gallery *g, char *why, size_t why_size)
{
    struct labs labs;
    bool all = labs_open(&labs, why, why_size);
    for (size_t i = 0; all && i < labs.n; i++) {
        progress("%zu of %zu labs recorded", i, labs.n);
        all = add_lab(g, labs.labs[i].name, why, why_size);
    }
    return all;
}

static bool write_index(const struct gallery *g, char *why, size_t why_size)
{
    struct buf page = {0}, folder = {0};
    bool made = gallery_page_make(g->cards, g->n, &page, why, why_size) &&
                write_file(g->folder, "index.html", &index_kind, buf_bytes(&page), why, why_size);
    buf_free(&page);
    word_quote(g->folder, &folder);
    if (made)
        printf("%s/index.html\n\nTo view it, use any static web server: python3 -m http.server -d "
               "%.*s\n",
               cli_clean(g->folder), (int)folder.len, (const char *)folder.base);
    buf_free(&folder);
    return made;
}

int gallery_main(const struct cli_command *c, int argc, char **argv)
{
    struct opt_words words;
    char why[WHY_MAX];
    if (!options_parse(gallery_opts, argc, argv, OPT_WORDS_MAX, &words, why, sizeof why))
        return cli_bad_usage(c, why);
    if (words.n == 0)
        return cli_bad_usage(
            c, wrap_commands("gallery needs an output folder, as in 'orrery gallery site'"));
    if (strlen(words.words[0]) > PATH_MAX_OURS / 2)
        return cli_bad_usage(c, "the folder's path is too long; choose a shorter one");
    for (size_t i = 1; i < words.n; i++)
        output_protect_input(words.words[i]);
    if (!prepare_output_folder(words.words[0], why, sizeof why))
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    size_t files = words.n - 1, bad = 0;
    struct gallery g = {.folder = words.words[0],
                        .cards = must_alloc(files + LABS_MAX, sizeof *g.cards)};
    bool done = true;
    if (files)
        bad = add_files(&g, words.words + 1, files);
    else
        done = add_labs(&g, why, sizeof why);
    progress_end();
    done = done && write_index(&g, why, sizeof why);
    for (size_t i = 0; i < g.n; i++)
        gallery_card_free(&g.cards[i]);
    free(g.cards);
    if (done && bad)
        snprintf(why, sizeof why,
                 "%zu of %zu files could not be read; the index page gives the reasons", bad,
                 files);
    return done && !bad ? EXIT_DONE : cli_fail(EXIT_RUN_FAILED, "%s", why);
}
