#include "storage/paths.h"

#include "cluster/folder.h"
#include "storage/run_files.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

static bool joined(char *into, const char *folder, const char *name)
{
    int n = snprintf(into, PATH_ROOM, "%s/%s", folder, name);
    return n > 0 && n < PATH_ROOM;
}

/* A folder of ours that nobody else can look into. */
static bool private_folder(const char *path, char *why, size_t why_size)
{
    struct stat st;
    if (mkdir(path, 0700) < 0 && errno != EEXIST) {
        snprintf(why, why_size, "cannot create the folder %s: %s", path, strerror(errno));
        return false;
    }
    if (lstat(path, &st) < 0 || !S_ISDIR(st.st_mode)) {
        snprintf(why, why_size, "%s is not a folder: move or delete it", path);
        return false;
    }
    if (st.st_uid != geteuid()) {
        snprintf(why, why_size, "the folder %s belongs to another user", path);
        return false;
    }
    if ((st.st_mode & 077) && chmod(path, 0700) < 0) {
        snprintf(why, why_size, "other users can access %s: run 'chmod 700 %s'", path, path);
        return false;
    }
    if (access(path, W_OK | X_OK) < 0) {
        snprintf(why, why_size, "cannot write to %s: %s", path, strerror(errno));
        return false;
    }
    return true;
}

/* Folders above ours, which may be anybody's. */
static void make_parents(const char *path)
{
    char part[PATH_ROOM];
    snprintf(part, sizeof part, "%s", path);
    for (char *at = strchr(part + 1, '/'); at; at = strchr(at + 1, '/')) {
        *at = '\0';
        (void)mkdir(part, 0700); /* What fails here is told where the last one fails. */
        *at = '/';
    }
}

static bool state_path(char *into, char *why, size_t why_size)
{
    const char *state = getenv("XDG_STATE_HOME"), *home = getenv("HOME");
    int n;
    if (!home || !*home) {
        const struct passwd *user = getpwuid(geteuid());
        home = user ? user->pw_dir : NULL;
    }
    if (state && *state == '/')
        n = snprintf(into, PATH_ROOM, "%s/orrery", state);
    else
        n = home ? snprintf(into, PATH_ROOM, "%s/.local/state/orrery", home) : -1;
    if (n > 0 && n < PATH_ROOM - 64)
        return true;
    snprintf(why, why_size, "there is no folder for Orrery's data: set XDG_STATE_HOME to one");
    return false;
}

bool paths_make(struct paths *p, char *why, size_t why_size)
{
    const char *runtime = getenv("XDG_RUNTIME_DIR");
    if (!state_path(p->state, why, why_size))
        return false;
    make_parents(p->state);
    if (!private_folder(p->state, why, why_size)) {
        size_t n = strlen(why);
        snprintf(why + n, why_size - n, " (set XDG_STATE_HOME to use a different folder)");
        return false;
    }
    if (!joined(p->recordings, p->state, "recordings") || !joined(p->runs, p->state, "runs") ||
        !private_folder(p->recordings, why, why_size) || !private_folder(p->runs, why, why_size))
        return false;
    if (runtime && *runtime == '/' && strlen(runtime) < 60 &&
        joined(p->sockets, runtime, "orrery") && private_folder(p->sockets, why, why_size))
        return true;
    return joined(p->sockets, p->state, "run") && private_folder(p->sockets, why, why_size);
}

bool paths_socket(const struct paths *p, const char *name, char *into, size_t size)
{
    int n = snprintf(into, size, "%s/%s.sock", p->sockets, name);
    return n > 0 && (size_t)n < size && (size_t)n < sizeof((struct sockaddr_un *)0)->sun_path;
}

bool run_has_socket(const struct paths *p, const char *name)
{
    char path[PATH_ROOM];
    return paths_socket(p, name, path, sizeof path) && access(path, F_OK) == 0;
}

int run_connect(const struct paths *p, const char *name)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    if (!run_name_ok(name) || !paths_socket(p, name, address.sun_path, sizeof address.sun_path))
        return -1;
    int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (fd < 0)
        return -1;
    if (connect(fd, (const struct sockaddr *)&address, sizeof address) == 0)
        return fd;
    close(fd);
    return -1;
}

static int by_name(const void *a, const void *b)
{
    return strcmp(a, b);
}

static void clear_away(const struct paths *p, const char *name)
{
    char path[PATH_ROOM];
    if (paths_socket(p, name, path, sizeof path))
        unlink(path);
    if (joined(path, p->runs, name))
        folder_remove(path);
}

static bool run_of_socket(const char *file, char name[RUN_NAME_MAX])
{
    static const char end[] = ".sock";
    size_t length = strlen(file), behind = sizeof end - 1;
    if (length <= behind || length - behind >= RUN_NAME_MAX ||
        strcmp(file + length - behind, end) != 0)
        return false;
    memcpy(name, file, length - behind);
    name[length - behind] = '\0';
    return run_name_ok(name);
}

size_t runs_named(const struct paths *p, char names[RUNS_LISTED_MAX][RUN_NAME_MAX])
{
    size_t n = 0;
    DIR *folder = opendir(p->sockets);
    const struct dirent *file;
    while (folder && n < RUNS_LISTED_MAX && (file = readdir(folder)))
        n += run_of_socket(file->d_name, names[n]);
    if (folder)
        closedir(folder);
    return n;
}

size_t runs_list(const struct paths *p, char names[RUNS_LISTED_MAX][RUN_NAME_MAX])
{
    size_t n = 0, all = runs_named(p, names);
    for (size_t i = 0; i < all; i++) {
        int fd = run_connect(p, names[i]);
        if (fd >= 0) {
            close(fd);
            memmove(names[n++], names[i], RUN_NAME_MAX);
        } else if (errno == ECONNREFUSED) {
            clear_away(p, names[i]);
        }
    }
    run_files_remove_abandoned_disks(p);
    qsort(names, n, RUN_NAME_MAX, by_name);
    return n;
}
