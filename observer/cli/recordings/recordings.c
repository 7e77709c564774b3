/* orrery recordings: those in the state folder; and what the page can do to one. */
#include "cli/common/cli.h"
#include "cli/common/client.h"
#include "cli/programs/latest_test.h"

#include "cluster/units.h"
#include "storage/paths.h"
#include "storage/recordings.h"
#include "timeline/schema/text.h"
#include "timeline/timeline.h"

#include <dirent.h>
#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

enum { SETTLE_MS = 5000 }; /* A run that is stopped never answers. */

static void settle(const char *run)
{
    struct client client;
    char why[600];
    Orrery__SettleAsk all = ORRERY__SETTLE_ASK__INIT;
    Orrery__Ask ask = ORRERY__ASK__INIT;
    ask.kind_case = ORRERY__ASK__KIND_SETTLE;
    ask.settle = &all;
    if (client_open(&client, run, why, sizeof why) && client_ask(&client, &ask))
        (void)poll(&(struct pollfd){.fd = client.fd, .events = POLLIN}, 1, SETTLE_MS);
    client_close(&client);
}

/* A run gathers events for a moment before it writes them, and has shown them by then. */
static const char *up_to_date(const char *path)
{
    char run[RUN_NAME_MAX];
    if (recording_writer(path, run, sizeof run))
        settle(run);
    return path;
}

const char *cli_recording(const char *word)
{
    static char path[PATH_ROOM];
    struct paths paths;
    char why[600];
    if (access(word, F_OK) < 0 && recording_name_ok(word) && paths_make(&paths, why, sizeof why) &&
        recording_path(paths.recordings, word, path, sizeof path, why, sizeof why))
        return up_to_date(path);
    return up_to_date(word);
}

void cli_tell_trouble(struct timeline *t)
{
    /* Of a run that is on nobody expects the end. */
    const char *trouble = timeline_goes_on(t) ? timeline_damage(t) : timeline_trouble(t);
    if (trouble)
        cli_fail(0, "%s", trouble);
}

int64_t cli_modified_ns(const char *path)
{
    struct stat file;
    return stat(path, &file) == 0 ? file.st_mtim.tv_sec * 1000000000 + file.st_mtim.tv_nsec : 0;
}

bool cli_newest_recording(const char *run, char path[PATH_ROOM])
{
    static char names[RUNS_LISTED_MAX][RUN_NAME_MAX];
    struct paths paths;
    struct latest_test test;
    char why[600], file[PATH_ROOM];
    int64_t newest = 0;
    if (!paths_make(&paths, why, sizeof why) || (!run && runs_list(&paths, names) > 0) ||
        (run && !run_name_ok(run)))
        return false;
    if (!run && latest_test_find(&test)) {
        newest = test.ended_ns;
        memcpy(path, test.recording, PATH_ROOM);
    }
    DIR *folder = opendir(paths.recordings);
    for (const struct dirent *entry; folder && (entry = readdir(folder));)
        if ((!run || strncmp(entry->d_name, run, strlen(run)) == 0) &&
            recording_path(paths.recordings, entry->d_name, file, sizeof file, why, sizeof why) &&
            cli_modified_ns(file) > newest) {
            newest = cli_modified_ns(file);
            memcpy(path, file, PATH_ROOM);
        }
    if (folder)
        closedir(folder);
    return newest > 0;
}

void cli_say_recorded(const char *path)
{
    struct buf word = {0};
    /* A path that begins like a flag is none with its folder before it. */
    if (*path == '-')
        buf_printf(&word, "./");
    word_quote(path, &word);
    printf("To replay the recording: %s replay %.*s\n", cli_invocation(), (int)word.len,
           (const char *)word.base);
    buf_free(&word);
}

static bool json;

const struct opt recordings_opts[] = {
    {"--json", OPT_FLAG, &json, NULL, "Print one JSON object per line"},
    {NULL, 0, NULL, NULL, NULL}};

static const char *verdict_of(const Orrery__Recording *r)
{
    static const char *const words[] = {
        [ORRERY__CHECK_RESULT__CHECK_OPEN] = "nothing to judge",
        [ORRERY__CHECK_RESULT__CHECK_PROVEN] = "proven",
        [ORRERY__CHECK_RESULT__CHECK_REFUTED] = "refuted",
        [ORRERY__CHECK_RESULT__CHECK_UNKNOWN] = "unknown",
    };
    unsigned i = r->judgement ? (unsigned)r->judgement->verdict : UINT_MAX;
    return i < sizeof words / sizeof *words ? words[i] : "";
}

/* For people. The JSON keeps the words of verdict_of(). */
static const char *result_of(const Orrery__Recording *r)
{
    static const char *const words[] = {
        [ORRERY__CHECK_RESULT__CHECK_OPEN] = "not tested",
        [ORRERY__CHECK_RESULT__CHECK_PROVEN] = "checks passed",
        [ORRERY__CHECK_RESULT__CHECK_REFUTED] = "a check failed",
        [ORRERY__CHECK_RESULT__CHECK_UNKNOWN] = "checks inconclusive",
    };
    unsigned i = r->judgement ? (unsigned)r->judgement->verdict : UINT_MAX;
    return i < sizeof words / sizeof *words ? words[i] : "";
}

static void print_json(const Orrery__Recording *r)
{
    printf("{\"name\":");
    text_json_print(r->name);
    printf(",\"bytes\":%" PRIu64 ",\"changed_wall_ns\":%" PRId64 ",\"events\":%" PRIu64
           ",\"length_ns\":%" PRIu64 ",\"holes\":%" PRIu64 ",\"being_written\":%s,\"run\":",
           r->bytes, r->changed_wall_ns, r->events, r->length_ns, r->holes,
           r->being_written ? "true" : "false");
    text_json_print(r->run ? r->run->name : "");
    printf(",\"line\":");
    text_json_print(r->run ? r->run->line : "");
    printf(",\"verdict\":\"%s\",\"trouble\":", verdict_of(r));
    text_json_print(r->trouble);
    puts("}");
}

static void print_one(const Orrery__Recording *r)
{
    char when[32] = "";
    time_t changed = (time_t)(r->changed_wall_ns / 1000000000);
    struct tm local;
    if (localtime_r(&changed, &local))
        (void)strftime(when, sizeof when, "%Y-%m-%d %H:%M", &local);
    printf("%-40s %s", cli_clean(r->name), when);
    if (r->run)
        printf(" %8.1f s %9" PRIu64 " events  %s", (double)r->length_ns / 1e9, r->events,
               cli_clean(*r->run->line ? r->run->line : r->run->protocol));
    if (r->being_written)
        printf("  (being written)");
    if (*result_of(r))
        printf("  (%s)", result_of(r));
    if (*r->trouble)
        printf("%s%s", r->run ? "\n    " : "  ", cli_clean(r->trouble));
    if (r->holes)
        printf("\n    %" PRIu64
               " events are missing because the nodes emitted them faster than they could be read",
               r->holes);
    putchar('\n');
}

static int list(const char *folder)
{
    Orrery__Recordings *all = recordings_list(folder);
    for (size_t i = 0; i < all->n_recordings; i++)
        (json ? print_json : print_one)(all->recordings[i]);
    if (!json && all->n_recordings == 0)
        printf("There are no recordings yet. Each run saves one in %s\n", cli_clean(folder));
    if (!json && all->more)
        printf("There are %u older recordings in %s\n", (unsigned)all->more, cli_clean(folder));
    orrery__recordings__free_unpacked(all, NULL);
    return EXIT_DONE;
}

static bool copy_into(struct incoming *in, FILE *from, char *why, size_t why_size)
{
    static uint8_t part[1 << 16];
    size_t n;
    while ((n = fread(part, 1, sizeof part, from)) > 0)
        if (incoming_part(in, bytes_of(part, n), why, why_size) < 0)
            return false;
    if (!ferror(from))
        return true;
    snprintf(why, why_size, "the file cannot be read: %s", strerror(errno));
    return false;
}

static int add(const char *folder, const char *path)
{
    const char *slash = strrchr(path, '/');
    char why[600], name[RECORDING_NAME_MAX];
    FILE *from = fopen(path, "rb");
    if (!from)
        return cli_fail(EXIT_BAD_USAGE, "%s cannot be opened: %s", path, strerror(errno));
    struct incoming *in = incoming_new(folder, slash ? slash + 1 : path, why, sizeof why);
    bool ok =
        in && copy_into(in, from, why, sizeof why) && incoming_end(in, name, why, sizeof why) == 0;
    if (in)
        incoming_free(in);
    fclose(from);
    if (!ok)
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    printf("Added %s to the recordings\n", name);
    return EXIT_DONE;
}

static int change(const char *folder, const struct opt_words *words)
{
    char why[600];
    bool removing = strcmp(words->words[0], "delete") == 0;
    int status = removing
                     ? recording_remove(folder, words->words[1], why, sizeof why)
                     : recording_rename(folder, words->words[1], words->words[2], why, sizeof why);
    if (status < 0)
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    printf(removing ? "Deleted %s\n" : "Renamed %s to %s\n", words->words[1],
           removing ? "" : words->words[2]);
    return EXIT_DONE;
}

int recordings_main(const struct cli_command *c, int argc, char **argv)
{
    struct opt_words words;
    struct paths paths;
    char why[600];
    if (!options_parse(recordings_opts, argc, argv, 3, &words, why, sizeof why))
        return cli_bad_usage(c, why);
    if (!paths_make(&paths, why, sizeof why))
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    if (words.n == 0)
        return list(paths.recordings);
    const char *verb = words.words[0];
    if (strcmp(verb, "add") == 0 && words.n == 2)
        return add(paths.recordings, words.words[1]);
    if ((strcmp(verb, "delete") == 0 && words.n == 2) ||
        (strcmp(verb, "rename") == 0 && words.n == 3))
        return change(paths.recordings, &words);
    return cli_bad_usage(
        c, "recordings takes no arguments, or one of: add FILE, rename NAME NEW_NAME, delete NAME");
}
