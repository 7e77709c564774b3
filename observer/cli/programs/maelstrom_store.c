#include "cli/programs/maelstrom_store.h"

#include "base/now.h"
#include "base/roster.h"
#include "check/report.h"
#include "cli/common/cli.h"
#include "output/output.h"

#include <errno.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

enum { PATH_MAX_BYTES = 256 };

static bool report_write_error(const char *path, char *why, size_t why_size)
{
    (void)snprintf(why, why_size, "cannot write the results to %s: %s", path, strerror(errno));
    return false;
}

static bool ensure_folder(const char *path)
{
    return mkdir(path, 0777) == 0 || errno == EEXIST;
}

/* Creates a folder named after the current time. Tests that start in the same millisecond get
 * consecutive names. */
static bool make_folder(struct store *s, const char *workload)
{
    (void)snprintf(s->folder, sizeof s->folder, "store/%s", workload);
    if (!ensure_folder("store") || !ensure_folder(s->folder))
        return false;
    for (int64_t ms = now_wall() / 1000000;; ms++) {
        char date[24], zone[8];
        struct tm local;
        const time_t seconds = (time_t)(ms / 1000);
        localtime_r(&seconds, &local);
        (void)strftime(date, sizeof date, "%Y%m%dT%H%M%S", &local);
        (void)strftime(zone, sizeof zone, "%z", &local);
        (void)snprintf(s->folder, sizeof s->folder, "store/%s/%s.%03d%s", workload, date,
                       (int)(ms % 1000), zone);
        if (mkdir(s->folder, 0777) == 0)
            return true;
        if (errno != EEXIST)
            return false;
    }
}

/* Replaces the symbolic link atomically, so that concurrent tests do not disturb each other. */
static bool replace_symlink(const char *link, const char *target)
{
    char fresh[PATH_MAX_BYTES + 24];
    (void)snprintf(fresh, sizeof fresh, "%s.%ld", link, (long)getpid());
    if (symlink(target, fresh) != 0)
        return false;
    bool moved = rename(fresh, link) == 0;
    int error = errno;
    (void)unlink(fresh);
    errno = error;
    return moved;
}

static const char *path_within_store(const struct store *s)
{
    return s->folder + strlen("store/");
}

bool store_open(struct store *s, const struct try_options *options, char *why, size_t why_size)
{
    char path[PATH_MAX_BYTES], name[ROSTER_NAME_SIZE];
    const struct roster roster = roster_parse(options->nodes, try_node_names(options));
    *s = (struct store){0};
    if (!make_folder(s, options->workload))
        return report_write_error(s->folder, why, why_size);
    /* Ignore errors, because some file systems have no symbolic links. */
    (void)replace_symlink("store/current", path_within_store(s));
    (void)snprintf(s->recording, sizeof s->recording, "%s/" STORE_RECORDING, s->folder);
    (void)snprintf(path, sizeof path, "%s/history.edn", s->folder);
    if (!(s->history = fopen(path, "we")))
        return report_write_error(path, why, why_size);
    (void)snprintf(path, sizeof path, "%s/node-logs", s->folder);
    if (!ensure_folder(path))
        return report_write_error(path, why, why_size);
    for (; s->n_logs < options->nodes; s->n_logs++) {
        (void)snprintf(path, sizeof path, "%s/node-logs/%s.log", s->folder,
                       roster_name(&roster, s->n_logs + 1, name));
        if (!(s->logs[s->n_logs] = fopen(path, "we")))
            return report_write_error(path, why, why_size);
        /* Flush every line, so that `tail -f` works. */
        (void)setvbuf(s->logs[s->n_logs], NULL, _IOLBF, 0);
    }
    return true;
}

static bool close_file(FILE *f)
{
    bool intact = !f || !ferror(f);
    return (!f || fclose(f) == 0) && intact;
}

static bool write_results(const struct store *s, const struct check *check, char *why,
                          size_t why_size)
{
    static const struct file_kind any_kind; /* The folder is new. */
    char path[PATH_MAX_BYTES];
    struct buf text = {0};
    check_write_results(check, &text);
    if (!text.len)
        buf_printf(&text, "{:valid? :unknown}\n");
    (void)snprintf(path, sizeof path, "%s/results.edn", s->folder);
    bool written = output_write(path, &any_kind, buf_bytes(&text), why, why_size);
    buf_free(&text);
    return written;
}

bool store_close(struct store *s, const struct check *check, char *why, size_t why_size)
{
    char link[PATH_MAX_BYTES];
    bool written = close_file(s->history);
    s->history = NULL;
    for (; s->n_logs > 0; s->n_logs--)
        written = close_file(s->logs[s->n_logs - 1]) && written;
    if (!check)
        return true;
    if (!written)
        return report_write_error(s->folder, why, why_size);
    if (!write_results(s, check, why, why_size))
        return false;
    const char *time = strrchr(s->folder, '/') + 1;
    (void)snprintf(link, sizeof link, "%.*slatest", (int)(time - s->folder), s->folder);
    if (!replace_symlink(STORE_LATEST, path_within_store(s)) || !replace_symlink(link, time))
        cli_fail(0, "cannot update the 'latest' link in store: %s", strerror(errno));
    return true;
}
