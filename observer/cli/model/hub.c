/* Finds the model's files on Hugging Face or on this machine, and verifies them. */
#include "cli/model/model.h"

#include "cli/common/cli.h"

#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <sodium.h>

enum { WHY_SIZE = 300 };

static const char repository[] = "distilbert/distilbert-base-uncased";
static const char revision[] = "12040accade4e8a0f71eabdb258fecc2e7e948be";

/* Recognizes the mistakes that another download would only repeat. Returns NULL otherwise. */
static const char *recognize_mistake(int fd)
{
    char start[100] = "";
    if (pread(fd, start, sizeof start - 1, 0) <= 0)
        return NULL;
    if (strstr(start, "git-lfs"))
        return "is only a Git LFS pointer; run 'git lfs pull' in its repository";
    if (strstr(start, "[PAD]\r\n"))
        return "has Windows line endings; convert it with dos2unix";
    if (strcasestr(start, "<html") || strcasestr(start, "<!doctype"))
        return "is a web page; sign in to your network or proxy, and download it again";
    return NULL;
}

static bool map_if_intact(const struct hub_file *file, int fd, struct bytes *into,
                          char why[WHY_SIZE])
{
    uint8_t hash[crypto_hash_sha256_BYTES];
    char hex[2 * sizeof hash + 1];
    struct stat info;
    if (fstat(fd, &info) != 0 || !S_ISREG(info.st_mode)) {
        (void)snprintf(why, WHY_SIZE, "is not a regular file");
        return false;
    }
    if ((size_t)info.st_size != file->size) {
        (void)snprintf(why, WHY_SIZE,
                       "is incomplete or damaged, because it has %zu bytes instead of %zu; "
                       "download it again",
                       (size_t)info.st_size, file->size);
        return false;
    }
    void *contents = mmap(NULL, file->size, PROT_READ, MAP_PRIVATE, fd, 0);
    if (contents == MAP_FAILED) {
        (void)snprintf(why, WHY_SIZE, "cannot be read: %s", strerror(errno));
        return false;
    }
    (void)crypto_hash_sha256(hash, contents, file->size);
    if (strcmp(sodium_bin2hex(hex, sizeof hex, hash, sizeof hash), file->sha256) != 0) {
        (void)snprintf(
            why, WHY_SIZE,
            "is damaged, because its SHA-256 checksum is %s instead of %s; download it again", hex,
            file->sha256);
        (void)munmap(contents, file->size);
        return false;
    }
    *into = bytes_of(contents, file->size);
    return true;
}

/* On failure, `why` continues a sentence that starts with the file's name. */
static bool read_verified(const struct hub_file *file, const char *path, struct bytes *into,
                          char why[WHY_SIZE])
{
    int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    if (fd < 0) {
        (void)snprintf(why, WHY_SIZE, "cannot be read: %s", strerror(errno));
        return false;
    }
    bool intact = map_if_intact(file, fd, into, why);
    const char *mistake = intact ? NULL : recognize_mistake(fd);
    if (mistake)
        (void)snprintf(why, WHY_SIZE, "%s", mistake);
    (void)close(fd);
    return intact;
}

int hub_read_copy(const struct hub_file *file, const char *folder, struct bytes *into)
{
    char path[PATH_MAX], why[WHY_SIZE];
    (void)snprintf(path, sizeof path, "%s/%s", folder, file->name);
    if (access(path, R_OK) != 0)
        return cli_fail(EXIT_BAD_USAGE,
                        "cannot read %s: %s; --from needs a folder with model.safetensors and "
                        "vocab.txt from %s, or a copy of an installed model",
                        cli_clean(path), strerror(errno), repository);
    return read_verified(file, path, into, why)
               ? EXIT_DONE
               : cli_fail(EXIT_RUN_FAILED, "%s %s", cli_clean(path), why);
}

/* As in the huggingface_hub library, the first of these variables that is set decides. */
static bool find_hub_cache(char folder[PATH_MAX])
{
    static const struct {
        const char *variable, *subfolder;
    } places[] = {{"HF_HUB_CACHE", ""},
                  {"HUGGINGFACE_HUB_CACHE", ""},
                  {"HF_HOME", "/hub"},
                  {"XDG_CACHE_HOME", "/huggingface/hub"},
                  {"HOME", "/.cache/huggingface/hub"}};
    for (size_t i = 0; i < sizeof places / sizeof *places; i++) {
        const char *value = getenv(places[i].variable);
        if (value && *value)
            return snprintf(folder, PATH_MAX, "%s%s", value, places[i].subfolder) < PATH_MAX;
    }
    return false;
}

bool hub_read_cached(const struct hub_file *file, struct bytes *into)
{
    char folder[PATH_MAX], pattern[2 * PATH_MAX], why[WHY_SIZE];
    glob_t copies = {0};
    bool found = false;
    if (!find_hub_cache(folder))
        return false;
    /* The repository is also known without its owner, and other revisions have the same files. */
    (void)snprintf(pattern, sizeof pattern, "%s/models--*%s/snapshots/*/%s", folder,
                   strchr(repository, '/') + 1, file->name);
    (void)glob(pattern, GLOB_TILDE, NULL, &copies);
    for (size_t i = 0; i < copies.gl_pathc && !found; i++)
        found = read_verified(file, copies.gl_pathv[i], into, why);
    globfree(&copies);
    return found;
}

struct download hub_plan_download(const struct hub_file *file, const char *folder, bool json)
{
    struct download d = {.file = file, .json = json};
    const char *hub = getenv("HF_ENDPOINT");
    hub = hub && *hub ? hub : "https://huggingface.co";
    (void)snprintf(d.url, sizeof d.url, "%s%s%s/resolve/%s/%s", hub,
                   hub[strlen(hub) - 1] == '/' ? "" : "/", repository, revision, file->name);
    (void)snprintf(d.path, sizeof d.path, "%s/%s.partial", folder, file->name);
    return d;
}

int hub_download(struct download *d, struct bytes *into)
{
    char why[WHY_SIZE];
    int code = download_run(d);
    if (code != EXIT_DONE || read_verified(d->file, d->path, into, why))
        return code;
    (void)unlink(d->path);
    return cli_fail(
        EXIT_RUN_FAILED,
        "the downloaded %s %s. If this keeps happening, check HF_ENDPOINT and ~/.curlrc",
        d->file->name, why);
}
