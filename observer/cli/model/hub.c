#include "cli/model/model.h"

#include "cli/common/cli.h"
#include "cluster/progress.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <sodium.h>

enum { MEGABYTE = 1000000 };

static const char repository[] = "distilbert/distilbert-base-uncased";
static const char revision[] = "12040accade4e8a0f71eabdb258fecc2e7e948be";

/* `origin` names the file in messages. */
static int map_and_verify(const struct hub_file *file, int fd, const char *origin,
                          struct bytes *into)
{
    uint8_t hash[crypto_hash_sha256_BYTES];
    char hex[2 * sizeof hash + 1];
    struct stat info;
    if (fstat(fd, &info) != 0 || !S_ISREG(info.st_mode))
        return cli_fail(EXIT_RUN_FAILED, "%s is not a regular file", origin);
    if ((size_t)info.st_size != file->size)
        return cli_fail(EXIT_RUN_FAILED,
                        "%s is incomplete or damaged, because it has %zu bytes instead of %zu; "
                        "download it again",
                        origin, (size_t)info.st_size, file->size);
    const void *contents = mmap(NULL, file->size, PROT_READ, MAP_PRIVATE, fd, 0);
    if (contents == MAP_FAILED)
        return cli_fail(EXIT_RUN_FAILED, "cannot read %s: %s", origin, strerror(errno));
    (void)crypto_hash_sha256(hash, contents, file->size);
    if (strcmp(sodium_bin2hex(hex, sizeof hex, hash, sizeof hash), file->sha256) != 0)
        return cli_fail(EXIT_RUN_FAILED,
                        "%s is damaged, because its SHA-256 checksum is %s instead of %s; download "
                        "it again",
                        origin, hex, file->sha256);
    *into = bytes_of(contents, file->size);
    return EXIT_DONE;
}

int hub_read_copy(const struct hub_file *file, const char *folder, struct bytes *into)
{
    char path[PATH_MAX];
    (void)snprintf(path, sizeof path, "%s/%s", folder, file->name);
    int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    if (fd < 0)
        return cli_fail(EXIT_BAD_USAGE,
                        "cannot read %s: %s; --from needs a folder with model.safetensors and "
                        "vocab.txt from %s",
                        cli_clean(path), strerror(errno), repository);
    int code = map_and_verify(file, fd, cli_clean(path), into);
    (void)close(fd);
    return code;
}

struct download {
    const struct hub_file *file;
    bool json;
    char url[PATH_MAX];
    pid_t curl;
    int body, errors; /* The pipes from curl's stdout and stderr. */
    size_t received;
};

/* Returns 0 or an errno value. */
static int start_curl(struct download *d)
{
    /* The speed limit ends a download that has stalled for 30 seconds. */
    const char *words[] = {"curl",
                           "--fail",
                           "--silent",
                           "--show-error",
                           "--location",
                           "--globoff",
                           "--connect-timeout",
                           "20",
                           "--speed-limit",
                           "1",
                           "--speed-time",
                           "30",
                           "--url",
                           d->url,
                           NULL};
    int body[2], errors[2];
    if (pipe2(body, O_CLOEXEC) != 0 || pipe2(errors, O_CLOEXEC) != 0)
        return errno;
    posix_spawn_file_actions_t actions;
    (void)posix_spawn_file_actions_init(&actions);
    (void)posix_spawn_file_actions_adddup2(&actions, body[1], STDOUT_FILENO);
    (void)posix_spawn_file_actions_adddup2(&actions, errors[1], STDERR_FILENO);
    int error = posix_spawnp(&d->curl, "curl", &actions, NULL, (char **)(uintptr_t)words, environ);
    (void)posix_spawn_file_actions_destroy(&actions);
    (void)close(body[1]);
    (void)close(errors[1]);
    d->body = body[0];
    d->errors = errors[0];
    return error;
}

static void report_progress(const struct download *d)
{
    progress("downloading %s: %zu of %zu MB", d->file->name, d->received / MEGABYTE,
             (d->file->size + MEGABYTE / 2) / MEGABYTE);
    if (d->json) {
        printf("{\"received\": %zu, \"total\": %zu}\n", d->received, d->file->size);
        (void)cli_flush();
    }
}

/* Copies the response, but stops if it grows too large. Returns 0, or the errno of a failed write.
 */
static int receive(struct download *d, FILE *into)
{
    char chunk[1 << 16];
    for (ssize_t n; d->received <= d->file->size && (n = read(d->body, chunk, sizeof chunk)) > 0;) {
        if (fwrite(chunk, 1, (size_t)n, into) != (size_t)n)
            return errno;
        size_t before = d->received;
        d->received += (size_t)n;
        if (before / MEGABYTE != d->received / MEGABYTE)
            report_progress(d);
    }
    return fflush(into) == 0 ? 0 : errno;
}

static int download_into(struct download *d, FILE *into, const char *scratch)
{
    char message[300] = "";
    int status = 0, error = start_curl(d);
    if (error)
        return cli_fail(EXIT_BAD_USAGE,
                        "cannot run curl to download the model: %s; install curl, or use --from",
                        strerror(error));
    error = receive(d, into);
    bool too_large = d->received > d->file->size;
    progress_end();
    if (error || too_large)
        (void)kill(d->curl, SIGTERM);
    (void)waitpid(d->curl, &status, 0);
    if (read(d->errors, message, sizeof message - 1) <= 0)
        (void)snprintf(message, sizeof message, "curl was stopped");
    message[strcspn(message, "\n")] = 0;
    (void)close(d->body);
    (void)close(d->errors);
    if (error)
        return cli_fail(EXIT_RUN_FAILED,
                        "cannot save the download in %s: %s; installing needs 340 MB of free space",
                        cli_clean(scratch), strerror(error));
    if (status == 0 || too_large)
        return EXIT_DONE; /* The caller verifies the size. */
    return cli_fail(
        EXIT_RUN_FAILED, "the download of %s %s (%s); check your connection and try again",
        cli_clean(d->url), d->received ? "was interrupted" : "failed", cli_clean(message));
}

int hub_download(const struct hub_file *file, const char *scratch, bool json, struct bytes *into)
{
    struct download d = {.file = file, .json = json};
    char path[PATH_MAX + 32], origin[100];
    const char *hub = getenv("HF_ENDPOINT");
    hub = hub && *hub ? hub : "https://huggingface.co";
    (void)snprintf(d.url, sizeof d.url, "%s%s%s/resolve/%s/%s", hub,
                   hub[strlen(hub) - 1] == '/' ? "" : "/", repository, revision, file->name);
    (void)snprintf(path, sizeof path, "%s/download-XXXXXX", scratch);
    int fd = mkostemp(path, O_CLOEXEC);
    FILE *copy = fd >= 0 && unlink(path) == 0 ? fdopen(fd, "w+") : NULL;
    if (!copy)
        return cli_fail(EXIT_RUN_FAILED, "cannot write to %s: %s", cli_clean(scratch),
                        strerror(errno));
    (void)snprintf(origin, sizeof origin, "the downloaded %s", file->name);
    int code = download_into(&d, copy, scratch);
    if (code == EXIT_DONE)
        code = map_and_verify(file, fd, origin, into);
    (void)fclose(copy);
    return code;
}
