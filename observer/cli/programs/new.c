/* `orrery new` creates a folder with a starter program and Orrery's library for the chosen
 * language. The program is generated from a template and a section of workloads.txt. For an
 * assignment, the folder also gets the problem statement. */
#include "cli/common/cli.h"
#include "cli/programs/assignments.h"

#include "base/lines.h"
#include "base/must.h"
#include "cluster/installed.h"
#include "cluster/units.h"
#include "cluster/wrap.h"
#include "output/output.h"
#include "storage/files.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { SOURCE_MAX = 1 << 20 };

struct project;

struct language {
    const char *name, *starter, *library;
    /* In `build` and `command`, a word that starts with @ names a file in the new project's
     * folder. */
    /* The command that compiles the program, or NULL for an interpreted language. */
    const char *build;
    const char *command;
    bool (*add_manifest)(struct project *p); /* Adds a file that the tools need. May be NULL. */
};

static bool add_go_module(struct project *p);
static bool add_cargo_manifest(struct project *p);

static const struct language languages[] = {
    {"python", "node.py", "orrery.py", NULL, "python3 @node.py", NULL},
    {"javascript", "node.js", "orrery.js", NULL, "node @node.js", NULL},
    {"c", "node.c", "orrery.h", "cc -g -o @node @node.c", "@node", NULL},
    {"go", "node.go", "orrery.go", NULL, "go run -C @ .", add_go_module},
    {"rust", "src/main.rs", "src/orrery.rs", NULL,
     "cargo run --release --manifest-path @Cargo.toml", add_cargo_manifest},
};

static const char *language_name;

const struct opt new_opts[] = {
    {"--language", OPT_TEXT, &language_name, "LANGUAGE",
     "Language of the starter program: python (default), javascript, c, go, or rust"},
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

/* Expands the placeholders in one template line. `heading` points to a "= NAME" or "> TYPE" line in
 * workloads.txt. A template line with @TEXT@ is repeated for each line under that heading. */
static void expand_line(struct buf *out, const char *line, const char *purpose, const char *heading)
{
    const char *end = next_line(line), *text = strstr(line, "@TEXT@");
    if (text && text < end) {
        for (const char *at = next_line(heading); !strchr("=>\n", *at); at = next_line(at))
            buf_printf(out, "%.*s%.*s\n", (int)(text - line), line, line_length(at), at);
        return;
    }
    for (const char *at = line; at < end; at++) {
        const char *name = starts_with(at, "@PURPOSE@") ? purpose
                           : starts_with(at, "@TYPE@")  ? heading + 2
                                                        : NULL;
        if (name) {
            buf_printf(out, "%.*s", line_length(name), name);
            at = strchr(at + 1, '@');
        } else {
            buf_printf(out, "%c", *at);
        }
    }
}

/* Expands a starter template into `out`. The lines between @EACH@ and @END@ are repeated for each
 * of the workload's request types. A line that starts with @RAFT@ appears only in the starter for
 * Raft. */
static void expand_template(struct buf *out, const char *template, const char *workload,
                            const char *purpose)
{
    for (const char *line = template; *line; line = next_line(line)) {
        if (starts_with(line, "@RAFT@")) {
            if (starts_with(workload, "= raft-kv\n"))
                expand_line(out, line + strlen("@RAFT@"), purpose, workload);
            continue;
        }
        const char *end = starts_with(line, "@EACH@") ? strstr(line, "@END@") : NULL;
        if (!end) {
            expand_line(out, line, purpose, workload);
            continue;
        }
        for (const char *type = next_line(workload); *type && *type != '='; type = next_line(type))
            for (const char *at = next_line(line); *type == '>' && at < end; at = next_line(at))
                expand_line(out, at, purpose, type);
        line = end;
    }
}

/* Reads a file of the starters folder and ends it with a zero byte, which `len` does not count. */
static bool read_starter_file(const char *subfolder, const char *name, struct buf *into)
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

static const char *buffer_text(const struct buf *b)
{
    return (const char *)buf_bytes(b).base;
}

static const char *find_section(const char *workloads, const char *name)
{
    for (const char *line = workloads; *line; line = next_line(line))
        if (starts_with(line, "= ") && (size_t)line_length(line + 2) == strlen(name) &&
            starts_with(line + 2, name))
            return line;
    return NULL;
}

/* A file to create: the starter program, its library, or a problem statement. */
struct new_file {
    char name[LAB_NAME_MAX + 4];
    struct buf contents;
};

struct project {
    /* `word` is the name of the workload or assignment, as the user typed it. */
    const char *word, *folder;
    const struct language *language;
    /* The assignment's stages. The list is empty if the user named a workload instead. */
    struct assignments stages;
    struct new_file *files;
    size_t n_files;
};

static struct buf *add_file(struct project *p, const char *name, const char *suffix)
{
    struct new_file *file = &p->files[p->n_files++];
    (void)snprintf(file->name, sizeof file->name, "%s%s", name, suffix);
    return &file->contents;
}

/* The version in go.mod selects the rules of the language, so it is the installed one, as with
 * `go mod init`. Without Go, it is the first in which each loop iteration has its own variables. */
static bool add_go_module(struct project *p)
{
    char path[2 * PATH_ROOM], version[64] = "", minor[4] = "22";
    (void)snprintf(path, sizeof path, "%s/go.mod", p->folder);
    if (file_is_there(path))
        return true;
    FILE *go = popen("GOTOOLCHAIN=local go env GOVERSION 2>/dev/null", "re");
    if (go && fgets(version, sizeof version, go))
        (void)sscanf(version, "go1.%3[0-9]", minor);
    if (go)
        (void)pclose(go);
    buf_printf(add_file(p, "go.mod", ""), "module node\n\ngo 1.%s\n", minor);
    return true;
}

static bool add_cargo_manifest(struct project *p)
{
    return read_starter_file("rust", "Cargo.toml", add_file(p, "Cargo.toml", ""));
}

static const char *project_name(const struct project *p)
{
    return p->stages.n == 1 && *p->stages.all[0]->path ? p->stages.all[0]->name : p->word;
}

static bool add_starter_files(struct project *p)
{
    const struct language *language = p->language;
    struct buf workloads = {0}, template = {0};
    struct buf *starter = add_file(p, language->starter, "");
    char purpose[LAB_NAME_MAX + 20];
    /* If the assignment has several stages, use the last stage's starter program, which has the
     * handlers for all of them. */
    const char *name = p->stages.n ? p->stages.all[p->stages.n - 1]->file->starter : p->word;
    bool read =
        read_starter_file(".", "workloads.txt", &workloads) &&
        read_starter_file(language->name, "template.txt", &template) &&
        read_starter_file(language->name, language->library, add_file(p, language->library, "")) &&
        (!language->add_manifest || language->add_manifest(p));
    const char *section = read ? find_section(buffer_text(&workloads), name) : NULL;
    (void)snprintf(purpose, sizeof purpose, "%s %s", project_name(p),
                   p->stages.n ? "assignment" : "workload");
    if (section)
        expand_template(starter, buffer_text(&template), section, purpose);
    else if (read)
        cli_fail(0,
                 "there is no starter called '%s'; in assignment.yaml, set starter to a "
                 "workload, such as broadcast",
                 name);
    buf_free(&workloads);
    buf_free(&template);
    return section != NULL;
}

static bool is_same_folder(const char *a, const char *b)
{
    char first[PATH_MAX], second[PATH_MAX];
    return file_resolve(a, first, sizeof first) && file_resolve(b, second, sizeof second) &&
           strcmp(first, second) == 0;
}

/* Appends a line with a build or run command, whose paths are relative to the current folder. */
static void put_command(const char *command, const char *folder, struct buf *into)
{
    for (const char *at = command; *at; at++) {
        if (*at != '@') {
            buf_printf(into, "%c", *at);
            continue;
        }
        buf_printf(into, "%s", *folder == '-' ? "./" : "");
        word_quote(folder, into);
        buf_printf(into, "%s", folder[strlen(folder) - 1] == '/' ? "" : "/");
    }
    buf_printf(into, "\n");
}

/* A statement shows the commands for Python. This appends one of its lines for another language. */
static void translate_line(const char *line, const struct language *language, struct buf *into)
{
    char name[256], folder[256];
    int end = 0;
    const int length = line_length(line);
    if (sscanf(line, "orrery try %255s -- python3 %255[^/]/node.py%n", name, folder, &end) == 2 &&
        end == length) {
        if (language->build)
            put_command(language->build, folder, into);
        buf_printf(into, "orrery try %s -- ", name);
        put_command(language->command, folder, into);
    } else if (sscanf(line, "orrery new %255s%n", name, &end) == 1 && end == length) {
        buf_printf(into, "orrery new %s --language %s\n", name, language->name);
    } else {
        buf_printf(into, "%.*s\n", length, line);
    }
}

static bool add_statement(struct project *p, const struct assignment *a)
{
    char why[LAB_PATH_MAX + 200];
    struct buf original = {0};
    struct buf *text = add_file(p, p->stages.n > 1 ? a->name : "statement", ".md");
    const bool is_python = strcmp(p->language->name, "python") == 0;
    const bool read = assignment_statement(a, is_python ? text : &original, why, sizeof why);
    buf_append(&original, bytes_of("", 1));
    for (const char *line = buffer_text(&original); *line; line = next_line(line))
        translate_line(line, p->language, text);
    buf_free(&original);
    if (!read)
        cli_fail(0, "%s", why);
    return read;
}

static bool add_statements(struct project *p)
{
    for (size_t i = 0; i < p->stages.n; i++) {
        const struct assignment *a = p->stages.all[i];
        if (!is_same_folder(a->folder, p->folder) && !add_statement(p, a))
            return false;
    }
    return true;
}

static int create_file(const char *path, const struct buf *contents, mode_t mode)
{
    static const struct file_kind any_kind;
    char why[600];
    int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
    if (fd < 0 && errno == EEXIST)
        return cli_fail(EXIT_BAD_USAGE,
                        "%s already exists, so nothing was written; name another folder",
                        cli_clean(path));
    if (fd < 0 || close(fd) != 0)
        return cli_fail(EXIT_RUN_FAILED, "cannot write %s: %s", cli_clean(path), strerror(errno));
    if (output_write(path, &any_kind, buf_bytes(contents), why, sizeof why))
        return EXIT_DONE;
    (void)unlink(path);
    return cli_fail(EXIT_RUN_FAILED, "%s", why);
}

static bool create_folder(const char *path)
{
    if (mkdir(path, 0777) == 0 || errno == EEXIST)
        return true;
    cli_fail(0, "cannot create the folder '%s': %s", cli_clean(path), strerror(errno));
    return false;
}

/* Creates the project's files. If one cannot be written, the earlier ones are removed. */
static int create_files(const struct project *p)
{
    char path[2 * PATH_ROOM], sources[2 * PATH_ROOM];
    if (strlen(p->folder) >= PATH_ROOM)
        return cli_fail(EXIT_BAD_USAGE, "the folder's path is too long; choose a shorter one");
    /* The starter may belong in a subfolder, such as Cargo's src. */
    const char *starter = p->language->starter, *slash = strchr(starter, '/');
    snprintf(sources, sizeof sources, "%s/%.*s", p->folder, slash ? (int)(slash - starter) : 0,
             starter);
    if (!create_folder(p->folder) || !create_folder(sources))
        return EXIT_RUN_FAILED;
    for (size_t i = 0; i < p->n_files; i++) {
        snprintf(path, sizeof path, "%s/%s", p->folder, p->files[i].name);
        bool starts_with_shebang = line_starts_with(buf_bytes(&p->files[i].contents), "#!");
        int code = create_file(path, &p->files[i].contents, starts_with_shebang ? 0777 : 0666);
        if (code == EXIT_DONE)
            continue;
        while (i-- > 0) {
            snprintf(path, sizeof path, "%s/%s", p->folder, p->files[i].name);
            unlink(path);
        }
        return code;
    }
    return EXIT_DONE;
}

static void print_command(const char *command, const char *folder)
{
    struct buf line = {0};
    put_command(command, folder, &line);
    printf("%.*s", (int)line.len, buffer_text(&line));
    buf_free(&line);
}

static void print_try_command(const struct project *p, const char *word, const char *flags)
{
    struct buf quoted = {0};
    word_quote(word, &quoted);
    printf("  %s try %.*s%s -- ", cli_invocation(), (int)quoted.len, buffer_text(&quoted), flags);
    print_command(p->language->command, p->folder);
    buf_free(&quoted);
}

static void print_next_steps(const struct project *p)
{
    const struct language *language = p->language;
    const char *again = language->build ? ", build it again," : "";
    printf("Created the starter %s and its library %s in %s.\n", language->starter,
           language->library, cli_clean(p->folder));
    if (p->stages.n == 1)
        wrap_printf("The file statement.md in that folder describes the assignment.\n");
    if (p->stages.n > 1)
        wrap_printf("The folder also has a statement for each stage. Solve them in this order:\n");
    for (size_t i = 0; p->stages.n > 1 && i < p->stages.n; i++)
        printf("  %zu. %s.md\n", i + 1, p->stages.all[i]->name);
    wrap_printf(
        "\nThe starter runs, but it fails because its handlers are not written yet. Try it:\n\n");
    if (language->build) {
        printf("  ");
        print_command(language->build, p->folder);
    }
    print_try_command(p, p->word, "");
    wrap_printf("\nThen write the handlers in %s%s and %s\n", language->starter, again,
                p->stages.n ? "run the same test." : "test your node in the simulator:\n");
    if (p->stages.n == 0)
        print_try_command(p, p->word, " --seeds 20");
    if (p->stages.n > 1) {
        wrap_printf(
            "The test stops at the first stage that fails. To test a single stage, name it:\n\n");
        print_try_command(p, p->stages.all[1]->name, "");
    }
}

static bool find_stages(struct project *p)
{
    struct try_options preset;
    char why[400];
    if (try_options_init(&preset, p->word, why, sizeof why)) {
        if (preset.challenge)
            cli_fail(0, "challenge %s uses the %s workload, so run 'orrery new %s'", p->word,
                     preset.workload, preset.workload);
        return !preset.challenge;
    }
    if (!assignments_open(&p->stages, p->word))
        return false;
    if (p->stages.n == 0) {
        assignments_format_unknown_name(p->word, true, why, sizeof why);
        cli_fail(0, "%s", why);
    }
    return p->stages.n > 0;
}

static int create_project(const char *word, const char *folder, const struct language *language)
{
    struct project p = {.word = word, .language = language};
    if (!find_stages(&p))
        return EXIT_BAD_USAGE;
    p.folder = folder ? folder : project_name(&p);
    p.files = must_alloc(3 + p.stages.n, sizeof *p.files);
    int code = add_starter_files(&p) && add_statements(&p) ? create_files(&p) : EXIT_BAD_USAGE;
    if (code == EXIT_DONE)
        print_next_steps(&p);
    for (size_t i = 0; i < p.n_files; i++)
        buf_free(&p.files[i].contents);
    free(p.files);
    assignments_free(&p.stages);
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
        return cli_bad_usage(c,
                             "new needs an assignment or a workload, such as id-generator or echo");
    for (size_t i = 0; i < sizeof languages / sizeof *languages; i++)
        if (strcmp(languages[i].name, language_name) == 0)
            return create_project(words.words[0], words.n > 1 ? words.words[1] : NULL,
                                  &languages[i]);
    return cli_fail(
        EXIT_BAD_USAGE,
        "there is no starter for the language '%s'; choose python, javascript, c, go, or rust",
        cli_clean(language_name));
}
