/* Runs curl, and runs it again if the connection drops. */
#include "cli/model/model.h"

#include "cli/common/cli.h"
#include "cluster/progress.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

enum { ATTEMPTS_MAX = 20, MESSAGE_SIZE = 300 };
enum { CURL_STOPPED = -1, CURL_CANNOT_WRITE = 23, CURL_CANNOT_RESUME = 33, CURL_NOT_STARTED = 127 };

size_t download_received(const struct download *d)
{
    struct stat info;
    return stat(d->path, &info) == 0 ? (size_t)info.st_size : 0;
}

void download_report(struct download *d)
{
    size_t received = download_received(d), total = d->file->size;
    progress("downloading %s: %zu of %zu MB", d->file->name, received / MEGABYTE,
             (total + MEGABYTE / 2) / MEGABYTE);
    if (d->json && received > 0 && received / MEGABYTE != d->reported_mb) {
        printf("{\"received\": %zu, \"total\": %zu}\n", received, total);
        (void)cli_flush();
    }
    d->reported_mb = received / MEGABYTE;
}

/* curl retries a busy server and honors Retry-After. Its retries discard what the attempt had
 * received, so their time limit expires before a stalled transfer does. */
static _Noreturn void become_curl(const struct download *d, int errors)
{
    /* An orphan would keep appending to the file while the next installation does. */
    (void)prctl(PR_SET_PDEATHSIG, SIGTERM);
    (void)dup2(errors, STDERR_FILENO);
    (void)dup2(errors, STDOUT_FILENO); /* A ~/.curlrc may make curl print there. */
    (void)execlp("curl", "curl", "--fail", "--silent", "--show-error", "--location", "--globoff",
                 "--no-include", "--connect-timeout", "20", "--speed-limit", "1", "--speed-time",
                 "30", "--retry", "5", "--retry-delay", "2", "--retry-max-time", "30",
                 "--continue-at", "-", "--output", d->path, "--url", d->url, (char *)NULL);
    _exit(CURL_NOT_STARTED);
}

/* Reports progress until curl exits, and keeps its last error message. */
static void watch_curl(struct download *d, pid_t curl, int errors, char message[MESSAGE_SIZE])
{
    struct buf output = {0};
    char chunk[4096];
    for (ssize_t n = 1; n > 0;) {
        struct pollfd readable = {.fd = errors, .events = POLLIN};
        if (poll(&readable, 1, REPORT_EVERY_MS) > 0 && (n = read(errors, chunk, sizeof chunk)) > 0)
            buf_append(&output, bytes_of(chunk, (size_t)n));
        if (download_received(d) > d->file->size)
            (void)kill(curl, SIGTERM);
        else
            download_report(d);
    }
    progress_end();
    buf_append(&output, bytes_of("", 1));
    (void)snprintf(message, MESSAGE_SIZE, "curl was stopped");
    for (const char *at = (const char *)output.base; (at = strstr(at, "curl: ")); at++)
        (void)snprintf(message, MESSAGE_SIZE, "%.*s", (int)strcspn(at, "\n"), at);
    buf_free(&output);
}

/* Returns curl's exit code. */
static int run_curl(struct download *d, char message[MESSAGE_SIZE])
{
    int errors[2], status = 0;
    if (pipe2(errors, O_CLOEXEC) != 0)
        return CURL_NOT_STARTED;
    pid_t curl = fork();
    if (curl == 0)
        become_curl(d, errors[1]);
    (void)close(errors[1]);
    if (curl > 0) {
        watch_curl(d, curl, errors[0], message);
        (void)waitpid(curl, &status, 0);
    }
    (void)close(errors[0]);
    if (curl < 0)
        return CURL_NOT_STARTED;
    return WIFEXITED(status) ? WEXITSTATUS(status) : CURL_STOPPED;
}

static const char *advice_for(const char *message)
{
    static const char before_status[] = "returned error: ";
    const char *at = strstr(message, before_status);
    if (!at)
        return "check your connection and try again";
    long status = strtol(at + strlen(before_status), NULL, 10);
    return status == 429 || status >= 500 ? "the server is busy, so try again in a few minutes"
                                          : "set HF_ENDPOINT to another mirror, or use --from";
}

static int explain_failure(const struct download *d, int code, const char *message)
{
    if (code == CURL_NOT_STARTED)
        return cli_fail(EXIT_BAD_USAGE,
                        "cannot run curl to download the model; install curl, or use --from");
    if (code == CURL_CANNOT_WRITE)
        return cli_fail(EXIT_RUN_FAILED,
                        "cannot write %s (%s); check your free space and quota, and try again",
                        cli_clean(d->path), cli_clean(message));
    return cli_fail(EXIT_RUN_FAILED, "the download of %s %s (%s); %s", cli_clean(d->url),
                    download_received(d) ? "was interrupted" : "failed", cli_clean(message),
                    advice_for(message));
}

int download_run(struct download *d)
{
    char message[MESSAGE_SIZE] = "";
    bool can_resume = true;
    for (int attempt = 1; download_received(d) < d->file->size; attempt++) {
        size_t before = download_received(d);
        int code = run_curl(d, message);
        size_t after = download_received(d);
        /* Newer versions of curl exit with 0 when they give up on a busy server. */
        if ((code == 0 && after > before) || after >= d->file->size)
            break;
        if (code == CURL_CANNOT_RESUME && can_resume) {
            can_resume = false;
            (void)unlink(d->path);
        } else if (after <= before || !can_resume || code == CURL_CANNOT_WRITE ||
                   attempt >= ATTEMPTS_MAX) {
            return explain_failure(d, code, message);
        }
    }
    return EXIT_DONE;
}
