/* `orrery check FILE...` checks recordings and histories. With several files, each is checked in a
 * child process, so a crash affects only that file. */
#include "check/check.h"
#include "base/exhausted.h"
#include "base/must.h"
#include "cli/common/child.h"
#include "cli/common/cli.h"
#include "cluster/progress.h"
#include "timeline/schema/text.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

const struct opt check_opts[] = {
    {"--consistency", OPT_TEXT, NULL, "NAME",
     "Check against only this consistency model, such as 'serializable'"},
    {"--model", OPT_TEXT, NULL, "NAME",
     "Data type that the operations act on, such as 'cas' (a compare-and-set register)"},
    {"--first", OPT_TEXT, NULL, "VALUE", "Initial value of every register"},
    {"--total", OPT_TEXT, NULL, "N", "Expected total balance in the bank workload"},
    {"--no-overdraft", OPT_FLAG, NULL, NULL, "Treat a negative balance as a violation"},
    {"--allow-overdraft", OPT_FLAG, NULL, NULL, "Accept negative balances"},
    {"--seconds", OPT_DECIMAL, NULL, "N",
     "Time limit, in seconds, for each consistency check (default: 60)"},
    {"--json", OPT_FLAG, NULL, NULL, "Print the results as JSON, one line for each file"},
    {NULL, 0, NULL, NULL, NULL}};

enum { CRASHED = EXIT_BAD_USAGE, CODES = 4 };

struct check_batch {
    char **words; /* The arguments for one check: the flags, and then the file. */
    int n_words;
    size_t files, codes[CODES]; /* `codes` counts the files by exit code. */
    bool json;
};

static bool takes_value(const char *flag)
{
    for (const struct opt *o = check_opts; o->flag; o++)
        if (strcmp(o->flag, flag) == 0)
            return o->kind != OPT_FLAG;
    return false;
}

static void trim_newlines(struct buf *text)
{
    while (text->len > 0 && text->base[text->len - 1] == '\n')
        text->len--;
}

static int run_check(void *ctx)
{
    const struct check_batch *batch = ctx;
    (void)signal(SIGINT, SIG_DFL);
    return check_command(batch->n_words, batch->words);
}

/* Runs one check in a child process and returns its exit code. The child's stdout goes to `output`,
 * and its stderr goes to `why`. */
static int check_in_child(struct check_batch *batch, struct buf *output, struct buf *why)
{
    struct child child;
    int error = child_start(&child, true, run_check, batch) ? 0 : errno;
    int code = child_finish(&child, output, why);
    trim_newlines(output);
    trim_newlines(why);
    if (code >= 0 && code < CODES)
        return code;
    buf_clear(output);
    buf_clear(why);
    if (error)
        buf_printf(why, "orrery: cannot create a temporary file or a process: %s", strerror(error));
    else
        buf_printf(why, "orrery: the check was killed or crashed before it finished");
    return CRASHED;
}

/* Removes the leading "orrery: FILE: ", because the result line already names the file. */
static struct bytes strip_error_prefix(const struct buf *why, const char *file)
{
    static const char orrery[] = "orrery: ";
    struct bytes b = buf_bytes(why);
    const char *const before[] = {orrery, file, ": "};
    for (size_t i = 0; i < 3; i++) {
        size_t n = strlen(before[i]);
        if (b.len >= n && memcmp(b.base, before[i], n) == 0)
            b = bytes_of(b.base + n, b.len - n);
    }
    return b;
}

static void print_json(const char *file, int code, const struct buf *output, struct bytes why)
{
    struct buf line = {0};
    buf_printf(&line, "{\"file\":");
    text_json(bytes_str(file), &line);
    buf_printf(&line, ",\"code\":%d", code);
    if (output->len > 0) {
        buf_printf(&line, ",\"result\":");
        buf_append(&line, buf_bytes(output));
    }
    if (why.len > 0) {
        buf_printf(&line, ",\"trouble\":");
        text_json(why, &line);
    }
    buf_printf(&line, "}\n");
    fwrite(line.base, 1, line.len, stdout);
    buf_free(&line);
}

/* Prints the file's verdict, followed by the checks that did not pass or that excused something. */
static void print_text(const char *file, int code, const struct buf *output, struct bytes why)
{
    static const char *const words[CODES] = {"passed", "failed", "not read", "inconclusive"};
    static const char proven[] = "passed ", excused[] = "which is allowed";
    printf("%-12s %s%s%.*s\n", words[code], cli_clean(file), why.len ? ": " : "", (int)why.len,
           (const char *)why.base);
    const char *at = (const char *)output->base, *end = at + output->len;
    while (at < end) {
        const char *next = memchr(at, '\n', (size_t)(end - at));
        next = next ? next + 1 : end;
        if ((code != EXIT_DONE && strncmp(at, proven, sizeof proven - 1) != 0) ||
            memmem(at, (size_t)(next - at), excused, sizeof excused - 1))
            printf("    %.*s%s", (int)(next - at), at, next == end ? "\n" : "");
        at = next;
    }
}

/* Checks one file and prints the result. Returns false on a usage error, so that the caller does
 * not repeat the error for every file. */
static bool check_file(struct check_batch *s, const char *file)
{
    struct buf output = {0}, why = {0};
    int code = check_in_child(s, &output, &why);
    bool usage = why.len > 6 && memcmp(why.base, "usage:", 6) == 0;
    progress_clear();
    if (usage)
        fprintf(stderr, "%.*s\n", (int)why.len, (const char *)why.base);
    else
        (s->json ? print_json : print_text)(file, code, &output,
                                            strip_error_prefix(&why, s->words[s->n_words - 1]));
    fflush(stdout);
    s->codes[code]++;
    buf_free(&output);
    buf_free(&why);
    return !usage;
}

/* Checks all files and returns the exit code of the worst result. A failed check is worst, followed
 * by an unreadable file and an inconclusive check. */
static int check_files(struct check_batch *s, char *const *files)
{
    for (size_t i = 0; i < s->files; i++) {
        char *path = must_copy(cli_recording(files[i]));
        progress("%zu of %zu files, %zu failed", i, s->files, s->codes[EXIT_RUN_FAILED]);
        s->words[s->n_words - 1] = path;
        bool right = check_file(s, files[i]);
        free(path);
        if (!right) {
            progress_end();
            return EXIT_BAD_USAGE;
        }
    }
    progress_end();
    if (!s->json)
        printf("%zu files: %zu proven, %zu refuted, %zu unknown, %zu not read\n", s->files,
               s->codes[EXIT_DONE], s->codes[EXIT_RUN_FAILED], s->codes[EXIT_UNKNOWN],
               s->codes[EXIT_BAD_USAGE]);
    for (int code = 1; code < CODES; code++)
        if (s->codes[code])
            return code;
    return EXIT_DONE;
}

static void exit_out_of_memory(void)
{
    fputs("orrery: inconclusive: the check ran out of memory; try a shorter history or allow more "
          "memory\n",
          stderr);
    _exit(EXIT_UNKNOWN);
}

int check_main(const struct cli_command *c, int argc, char **argv)
{
    char **files = must_alloc((size_t)argc, sizeof *files);
    char **words = must_alloc((size_t)argc + 2, sizeof *words);
    struct check_batch s = {.words = words};
    bool help = false;
    int code, last = 0; /* `last` is the index of the last file in `argv`. */
    (void)c;
    memory_on_exhaustion(exit_out_of_memory);
    for (int i = 0; i < argc; i++) {
        if (i > 0 && argv[i][0] != '-') {
            files[s.files++] = argv[i];
            last = i;
            continue;
        }
        s.json |= strcmp(argv[i], "--json") == 0;
        help |= strcmp(argv[i], "--help") == 0 || strcmp(argv[i], "-h") == 0;
        words[s.n_words++] = argv[i];
        if (takes_value(argv[i]) && i + 1 < argc)
            words[s.n_words++] = argv[++i];
    }
    if (s.files > 1 && !help) {
        s.n_words++;
        code = check_files(&s, files);
    } else {
        if (s.files)
            argv[last] = (char *)(uintptr_t)cli_recording(files[0]);
        code = check_command(argc, argv);
    }
    free(files);
    free(words);
    return code;
}
