/* `orrery new` copies a language's library into a folder and writes a starter beside it. The
 * starter is the language's template, filled in with the workload's part of workloads.txt. */
#include "cli/cli.h"

#include "cluster/installed.h"
#include "cluster/units.h"
#include "storage/files.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { SOURCE_MAX = 1 << 20 };

struct language {
    const char *name, *starter, *library;
    /* In these commands, a word that starts with @ is a file in the starter's folder. */
    const char *build; /* NULL for a script. */
    const char *command;
};

static const struct language languages[] = {
    {"python", "node.py", "orrery.py", NULL, "python3 @node.py"},
    {"javascript", "node.js", "orrery.js", NULL, "node @node.js"},
    {"c", "node.c", "orrery.h", "cc -o @node @node.c", "@node"},
    {"go", "node.go", "orrery.go", "go build -o @node @node.go @orrery.go", "@node"},
};

static const char *language_name;

const struct opt new_opts[] = {
    {"--language", OPT_TEXT, &language_name, "LANGUAGE",
     "Language of the starter program: python (default), javascript, c, or go"},
    {NULL, 0, NULL, NULL, NULL},
};

static const char *next_line(const char *line)
{
    line = strchrnul(line, '\n');
    return line + (*line != 0);
}

static int line_length(const char *line)
{
    return (int)strcspn(line, "\n");
}

static bool starts_with(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0;
}

/* `workload` and `heading` point at lines of workloads.txt, "= NAME" or "> TYPE". A line with
 * @TEXT@ is written once for each line below the heading. */
static void expand_line(struct buf *out, const char *line, const char *workload,
                        const char *heading)
{
    const char *end = next_line(line), *text = strstr(line, "@TEXT@");
    if (text && text < end) {
        for (const char *at = next_line(heading); !strchr("=>\n", *at); at = next_line(at))
            buf_printf(out, "%.*s%.*s\n", (int)(text - line), line, line_length(at), at);
        return;
    }
    for (const char *at = line; at < end; at++) {
        const char *name = starts_with(at, "@WORKLOAD@") ? workload
                           : starts_with(at, "@TYPE@")   ? heading
                                                         : NULL;
        if (name) {
            buf_printf(out, "%.*s", line_length(name + 2), name + 2);
            at = strchr(at + 1, '@');
        } else {
            buf_printf(out, "%c", *at);
        }
    }
}

/* The lines between @EACH@ and @END@ are written once for each type of request. */
static void expand(struct buf *out, const char *template, const char *workload)
{
    for (const char *line = template; *line; line = next_line(line)) {
        const char *end = starts_with(line, "@EACH@") ? strstr(line, "@END@") : NULL;
        if (!end) {
            expand_line(out, line, workload, workload);
            continue;
        }
        for (const char *type = next_line(workload); *type && *type != '='; type = next_line(type))
            for (const char *at = next_line(line); *type == '>' && at < end; at = next_line(at))
                expand_line(out, at, workload, type);
        line = end;
    }
}

/* Reads a file of the starters folder and ends it with a zero byte, which `len` does not count. */
static bool read_source(const char *subfolder, const char *name, struct buf *into)
{
    char folder[PATH_ROOM], path[2 * PATH_ROOM], why[PATH_ROOM];
    installed_folder("starters", folder, sizeof folder);
    snprintf(path, sizeof path, "%s/%s/%s", folder, subfolder, name);
    if (!file_read(path, SOURCE_MAX, into, why, sizeof why)) {
        cli_fail(EXIT_BAD_USAGE, "%s; Orrery's starters are missing, so reinstall Orrery", why);
        return false;
    }
    *buf_extend(into, 1) = 0;
    into->len--;
    return true;
}

static const char *text_of(const struct buf *b)
{
    return (const char *)buf_bytes(b).base;
}

/* Returns the workload's heading, or reports an error and returns NULL. */
static const char *find_workload(const char *workloads, const char *name)
{
    char known[400] = "";
    for (const char *line = workloads; *line; line = next_line(line)) {
        if (!starts_with(line, "= "))
            continue;
        int length = line_length(line + 2);
        if ((size_t)length == strlen(name) && starts_with(line + 2, name))
            return line;
        size_t used = strlen(known);
        snprintf(known + used, sizeof known - used, "%s%.*s", used ? ", " : "", length, line + 2);
    }
    cli_fail(EXIT_BAD_USAGE, "there is no workload called '%s'; the workloads are %s",
             cli_clean(name), known);
    return NULL;
}

static int create_file(const char *path, const struct buf *contents, mode_t mode)
{
    int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
    if (fd < 0 && errno == EEXIST)
        return cli_fail(EXIT_BAD_USAGE,
                        "%s already exists, so nothing was written; name another folder",
                        cli_clean(path));
    if (fd < 0 || close(fd) != 0 || !cli_write_file(path, buf_bytes(contents)))
        return cli_fail(EXIT_RUN_FAILED, "cannot write %s: %s", cli_clean(path), strerror(errno));
    return EXIT_DONE;
}

static int create_files(const char *folder, const struct language *language,
                        const struct buf *starter, const struct buf *library)
{
    char first[2 * PATH_ROOM], second[2 * PATH_ROOM];
    if (strlen(folder) >= PATH_ROOM)
        return cli_fail(EXIT_BAD_USAGE, "the folder's path is too long; choose a shorter one");
    if (mkdir(folder, 0777) != 0 && errno != EEXIST)
        return cli_fail(EXIT_RUN_FAILED, "cannot create the folder '%s': %s", cli_clean(folder),
                        strerror(errno));
    snprintf(first, sizeof first, "%s/%s", folder, language->starter);
    snprintf(second, sizeof second, "%s/%s", folder, language->library);
    int code = create_file(first, starter, language->build ? 0666 : 0777);
    if (code == EXIT_DONE && (code = create_file(second, library, 0666)) != EXIT_DONE)
        unlink(first);
    return code;
}

/* Prints a command of `struct language` so that it works in the current folder. */
static void print_command(const char *command, const char *folder)
{
    struct buf line = {0};
    for (const char *at = command; *at; at++) {
        if (*at != '@') {
            buf_printf(&line, "%c", *at);
            continue;
        }
        buf_printf(&line, "%s", *folder == '-' ? "./" : "");
        word_quote(folder, &line);
        buf_printf(&line, "%s", folder[strlen(folder) - 1] == '/' ? "" : "/");
    }
    printf("%.*s\n", (int)line.len, text_of(&line));
    buf_free(&line);
}

static void print_next_steps(const char *folder, const char *workload,
                             const struct language *language)
{
    printf("Created the starter %s and its library %s in %s.\n\n", language->starter,
           language->library, cli_clean(folder));
    printf("The starter runs, but it fails because its handlers are not written yet. Try it:\n\n");
    if (language->build) {
        printf("  ");
        print_command(language->build, folder);
    }
    printf("  %s try %s -- ", cli_invocation(), workload);
    print_command(language->command, folder);
    printf("\nThen write the handlers in %s%s, and test your node in the simulator:\n\n",
           language->starter, language->build ? ", build it again" : "");
    printf("  %s try %s --seeds 20 -- ", cli_invocation(), workload);
    print_command(language->command, folder);
}

static int create(const char *name, const char *folder, const struct language *language)
{
    struct buf workloads = {0}, template = {0}, library = {0}, starter = {0};
    const char *workload = NULL;
    int code = EXIT_BAD_USAGE;
    if (read_source(".", "workloads.txt", &workloads) &&
        read_source(language->name, "template.txt", &template) &&
        read_source(language->name, language->library, &library))
        workload = find_workload(text_of(&workloads), name);
    if (workload) {
        expand(&starter, text_of(&template), workload);
        code = create_files(folder, language, &starter, &library);
    }
    if (code == EXIT_DONE)
        print_next_steps(folder, name, language);
    buf_free(&workloads);
    buf_free(&template);
    buf_free(&library);
    buf_free(&starter);
    return code;
}

int new_main(const struct cli_command *c, int argc, char **argv)
{
    struct opt_words words;
    char why[400];
    language_name = "python";
    if (!options_parse(new_opts, argc, argv, 2, &words, why, sizeof why))
        return cli_bad_usage(c, why);
    if (words.n == 0)
        return cli_bad_usage(c, "new needs the name of a workload, such as echo or broadcast");
    for (size_t i = 0; i < sizeof languages / sizeof *languages; i++)
        if (strcmp(languages[i].name, language_name) == 0)
            return create(words.words[0], words.words[words.n - 1], &languages[i]);
    return cli_fail(
        EXIT_BAD_USAGE,
        "there is no starter for the language '%s'; choose python, javascript, c, or go",
        cli_clean(language_name));
}
