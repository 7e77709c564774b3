#include "cli/model/model.h"

#include "base/must.h"
#include "cli/common/cli.h"
#include "cluster/installed.h"
#include "cluster/progress.h"
#include "output/output.h"
#include "sim/world/files.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

enum { VOCABULARY, CHECKPOINT, SOURCES };

static const struct hub_file sources[SOURCES] = {
    {"vocab.txt", 231508, "07eced375cec144d27c900241f3e339478dec958f92fddbc551f295c992038a3"},
    {"model.safetensors", 267954768,
     "5e3f1108e3cb34ee048634875d8482665b65ac713291a7e32396fb18f6ff0063"},
};

/* The installed files. A copy from someone else must pass a stronger check than their CRCs. */
static const struct hub_file packed[WEIGHT_FILES] = {
    {"distilbert-tokens.bin", sizeof(struct token_table),
     "33d46485c3fbf9a25e6ce010bc122c7c0246d7ff2323fbd1848a0834871d5709"},
    {"distilbert-lower.bin", sizeof(struct lower_weights),
     "b85f3ae4bc6aab1dd36ae465e348fb2b4339b512605eab87e91ed5412ffe27e8"},
    {"distilbert-upper.bin", sizeof(struct upper_weights),
     "c331579126693112862c7e7f0609538a4ea8c002eecc444f5e6a548a13edc4a7"},
};

const char *model_open(struct weights *weights)
{
    const struct core_file *files[WEIGHT_FILES];
    for (size_t i = 0; i < WEIGHT_FILES; i++)
        files[i] = sim_file(weight_files[i]);
    return weights_open(weights, files);
}

/* Also creates the parents. Sets errno if the folder cannot be created. */
static bool create_folder(char *folder)
{
    for (char *slash = folder; (slash = strchr(slash + 1, '/'));) {
        *slash = 0;
        bool exists = access(folder, F_OK) == 0 || mkdir(folder, 0700) == 0 || errno == EEXIST;
        *slash = '/';
        if (!exists)
            return false;
    }
    return mkdir(folder, 0755) == 0 || errno == EEXIST;
}

/* While another installation holds the lock, this reports the progress of its download. The lock
 * lasts until the process exits. Some network file systems cannot lock a folder. */
static void lock_folder(const char *folder, struct download *checkpoint)
{
    int fd = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    while (fd >= 0 && flock(fd, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK) {
        download_report(checkpoint);
        (void)usleep(REPORT_EVERY_MS * 1000);
    }
    progress_end();
}

static int check_space(const char *folder, size_t download_bytes)
{
    struct statvfs disk;
    size_t needed = download_bytes;
    for (size_t i = 0; i < WEIGHT_FILES; i++)
        needed += packed[i].size;
    if (access(folder, W_OK) != 0)
        return cli_fail(EXIT_RUN_FAILED,
                        "cannot write to %s: %s; set XDG_CACHE_HOME to a writable folder",
                        cli_clean(folder), strerror(errno));
    /* Some file systems report no size. */
    if (statvfs(folder, &disk) != 0 || disk.f_blocks == 0 ||
        disk.f_bavail * disk.f_frsize >= needed)
        return EXIT_DONE;
    return cli_fail(EXIT_RUN_FAILED,
                    "installing needs %zu MB of free space, but %s has only %zu MB; free some "
                    "space, or set XDG_CACHE_HOME to a folder on another disk",
                    (needed + MEGABYTE - 1) / MEGABYTE, cli_clean(folder),
                    (size_t)(disk.f_bavail * disk.f_frsize / MEGABYTE));
}

static int save(const char *folder, const char *name, struct bytes contents)
{
    static const struct file_kind any_kind;
    char path[PATH_MAX + 64], why[600];
    (void)snprintf(path, sizeof path, "%s/%s", folder, name);
    if (output_write(path, &any_kind, contents, why, sizeof why))
        return EXIT_DONE;
    return cli_fail(EXIT_RUN_FAILED, "%s; check your free space and quota, and try again", why);
}

/* The license comes with Orrery, so that a folder given with --from need not contain it. */
static int save_license(const char *folder)
{
    const struct core_file *license = sim_file("distilbert-license.txt");
    return license ? save(folder, "LICENSE.distilbert", license->bytes) : EXIT_DONE;
}

static int pack_and_save(const struct bytes inputs[SOURCES], const char *folder)
{
    void *files[WEIGHT_FILES];
    for (size_t i = 0; i < WEIGHT_FILES; i++)
        files[i] = must_alloc(1, packed[i].size);
    model_pack(inputs[CHECKPOINT], inputs[VOCABULARY], files[0], files[1], files[2]);
    int code = save_license(folder);
    for (size_t i = 0; i < WEIGHT_FILES; i++) {
        if (code == EXIT_DONE)
            code = save(folder, weight_files[i], bytes_of(files[i], packed[i].size));
        free(files[i]);
    }
    return code;
}

static int install_from_hub(const char *folder, struct download downloads[SOURCES], bool json)
{
    struct bytes inputs[SOURCES] = {0};
    size_t missing = 0;
    for (size_t i = 0; i < SOURCES; i++) {
        size_t received = download_received(&downloads[i]);
        if (!hub_read_cached(&sources[i], &inputs[i]) && received < sources[i].size)
            missing += sources[i].size - received;
    }
    int code = check_space(folder, missing);
    if (code == EXIT_DONE && !inputs[CHECKPOINT].len && !json)
        (void)fputs("Downloading DistilBERT (268 MB, Apache License 2.0).\n", stderr);
    for (size_t i = 0; i < SOURCES && code == EXIT_DONE; i++)
        if (!inputs[i].len)
            code = hub_download(&downloads[i], &inputs[i]);
    return code == EXIT_DONE ? pack_and_save(inputs, folder) : code;
}

static int install_from_sources(const char *folder, const char *from)
{
    struct bytes inputs[SOURCES];
    int code = check_space(folder, 0);
    for (size_t i = 0; i < SOURCES && code == EXIT_DONE; i++)
        code = hub_read_copy(&sources[i], from, &inputs[i]);
    return code == EXIT_DONE ? pack_and_save(inputs, folder) : code;
}

static int copy_installation(const char *folder, const char *from)
{
    struct bytes files[WEIGHT_FILES];
    int code = check_space(folder, 0);
    for (size_t i = 0; i < WEIGHT_FILES && code == EXIT_DONE; i++)
        code = hub_read_copy(&packed[i], from, &files[i]);
    for (size_t i = 0; i < WEIGHT_FILES && code == EXIT_DONE; i++)
        code = save(folder, packed[i].name, files[i]);
    return code == EXIT_DONE ? save_license(folder) : code;
}

static bool has_file(const char *folder, const struct hub_file *file)
{
    char path[PATH_MAX];
    (void)snprintf(path, sizeof path, "%s/%s", folder, file->name);
    return access(path, F_OK) == 0;
}

static int install_into(const char *folder, const char *from, struct download downloads[SOURCES],
                        bool json)
{
    struct weights weights;
    int code;
    if (!from)
        code = install_from_hub(folder, downloads, json);
    else if (has_file(from, &packed[0]) && !has_file(from, &sources[CHECKPOINT]))
        code = copy_installation(folder, from);
    else
        code = install_from_sources(folder, from);
    if (code == EXIT_DONE && model_open(&weights))
        return cli_fail(EXIT_RUN_FAILED, "the files written to %s have the wrong checksums",
                        cli_clean(folder));
    return code;
}

int model_install(const char *from, bool json)
{
    char folder[PATH_MAX];
    struct weights weights;
    if (!cache_folder(folder, sizeof folder))
        return cli_fail(EXIT_BAD_USAGE, "there is no cache folder; set HOME or XDG_CACHE_HOME");
    if (!create_folder(folder))
        return cli_fail(EXIT_RUN_FAILED,
                        "cannot create %s: %s; set XDG_CACHE_HOME to a writable folder",
                        cli_clean(folder), strerror(errno));
    struct download downloads[SOURCES];
    for (size_t i = 0; i < SOURCES; i++)
        downloads[i] = hub_plan_download(&sources[i], folder, json);
    lock_folder(folder, &downloads[CHECKPOINT]);
    (void)signal(SIGXFSZ, SIG_IGN); /* A limit on file sizes then causes an ordinary error. */
    bool present = !from && !model_open(&weights);
    int code = present ? EXIT_DONE : install_into(folder, from, downloads, json);
    for (size_t i = 0; i < SOURCES && code == EXIT_DONE; i++)
        (void)unlink(downloads[i].path);
    if (code == EXIT_DONE && json)
        printf("{\"installed\": true}\n");
    else if (code == EXIT_DONE && present)
        printf("DistilBERT is already installed.\n");
    else if (code == EXIT_DONE)
        printf("DistilBERT is installed in %s (72 MB).\n", cli_clean(folder));
    return code;
}
