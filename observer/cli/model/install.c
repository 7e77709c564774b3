#include "cli/model/model.h"

#include "base/must.h"
#include "cli/common/cli.h"
#include "cluster/installed.h"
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
#include <unistd.h>

enum { VOCABULARY, CHECKPOINT, SOURCES };

static const struct hub_file sources[SOURCES] = {
    {"vocab.txt", 231508, "07eced375cec144d27c900241f3e339478dec958f92fddbc551f295c992038a3"},
    {"model.safetensors", 267954768,
     "5e3f1108e3cb34ee048634875d8482665b65ac713291a7e32396fb18f6ff0063"},
};

const char *model_open(struct weights *weights)
{
    const struct core_file *files[WEIGHT_FILES];
    for (size_t i = 0; i < WEIGHT_FILES; i++)
        files[i] = sim_file(weight_files[i]);
    return weights_open(weights, files);
}

/* Creates the folder and its parents, and waits until no other installation is using it. The lock
 * lasts until the process exits. */
static bool create_and_lock(char *folder)
{
    for (char *slash = folder; (slash = strchr(slash + 1, '/'));) {
        *slash = 0;
        (void)mkdir(folder, 0700);
        *slash = '/';
    }
    if (mkdir(folder, 0755) != 0 && errno != EEXIST)
        return false;
    int fd = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd >= 0)
        (void)flock(fd, LOCK_EX); /* Some network file systems cannot lock a folder. */
    return fd >= 0;
}

/* Renaming keeps a partial file from being read, and spares a run that has mapped the old file. */
static int save(const char *folder, const char *name, struct bytes contents)
{
    char partial[PATH_MAX + 64], path[PATH_MAX + 64];
    (void)snprintf(partial, sizeof partial, "%s/distilbert.partial", folder);
    (void)snprintf(path, sizeof path, "%s/%s", folder, name);
    if (cli_write_file(partial, contents) && rename(partial, path) == 0)
        return EXIT_DONE;
    return cli_fail(EXIT_RUN_FAILED, "cannot write %s: %s; the model needs 72 MB of free space",
                    cli_clean(path), strerror(errno));
}

/* The license comes with Orrery, so that a folder given with --from need not contain it. */
static int save_license(const char *folder)
{
    const struct core_file *license = sim_file("distilbert-license.txt");
    return license ? save(folder, "LICENSE.distilbert", license->bytes) : EXIT_DONE;
}

static int pack_and_save(const struct bytes inputs[SOURCES], const char *folder)
{
    static const size_t sizes[WEIGHT_FILES] = {
        sizeof(struct token_table), sizeof(struct lower_weights), sizeof(struct upper_weights)};
    void *files[WEIGHT_FILES];
    for (size_t i = 0; i < WEIGHT_FILES; i++)
        files[i] = must_alloc(1, sizes[i]);
    model_pack(inputs[CHECKPOINT], inputs[VOCABULARY], files[0], files[1], files[2]);
    int code = save_license(folder);
    for (size_t i = 0; i < WEIGHT_FILES; i++) {
        if (code == EXIT_DONE)
            code = save(folder, weight_files[i], bytes_of(files[i], sizes[i]));
        free(files[i]);
    }
    return code;
}

static int install_into(const char *folder, const char *from, bool json)
{
    struct bytes inputs[SOURCES];
    struct weights weights;
    int code = EXIT_DONE;
    if (!from && !json)
        (void)fputs("Downloading DistilBERT (268 MB, Apache License 2.0).\n", stderr);
    for (size_t i = 0; i < SOURCES && code == EXIT_DONE; i++)
        code = from ? hub_read_copy(&sources[i], from, &inputs[i])
                    : hub_download(&sources[i], folder, json, &inputs[i]);
    if (code == EXIT_DONE)
        code = pack_and_save(inputs, folder);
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
    if (!create_and_lock(folder))
        return cli_fail(EXIT_RUN_FAILED,
                        "cannot create %s: %s; set XDG_CACHE_HOME to a writable folder",
                        cli_clean(folder), strerror(errno));
    (void)signal(SIGXFSZ, SIG_IGN); /* A limit on file sizes then causes an ordinary error. */
    bool present = !from && !model_open(&weights);
    int code = present ? EXIT_DONE : install_into(folder, from, json);
    if (code == EXIT_DONE && json)
        printf("{\"installed\": true}\n");
    else if (code == EXIT_DONE && present)
        printf("DistilBERT is already installed.\n");
    else if (code == EXIT_DONE)
        printf("DistilBERT is installed in %s (72 MB).\n", cli_clean(folder));
    return code;
}
