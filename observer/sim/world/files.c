#include "sim/world/files.h"

#include "base/crc32c.h"
#include "base/must.h"
#include "cluster/installed.h"
#include "ml/distilbert/engine/weights.h"

#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

/* A cache of memory-mapped data files. It is shared by all simulated runs, which may be on
 * different threads. A file that is replaced gets a new entry, because a run may use the old one.
 */
static struct mapped_file {
    struct core_file file;
    ino_t inode;
    struct mapped_file *next;
} * mapped;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

static int open_in(const char *folder, const char *name)
{
    char path[PATH_MAX + NAME_MAX + 2];
    (void)snprintf(path, sizeof path, "%s/%s", folder, name);
    return open(path, O_RDONLY | O_CLOEXEC);
}

static int open_data_file(const char *name)
{
    char folder[PATH_MAX];
    installed_folder("data", folder, sizeof folder);
    int fd = open_in(folder, name);
    return fd < 0 && cache_folder(folder, sizeof folder) ? open_in(folder, name) : fd;
}

static const struct core_file *map_file(int fd, const char *name)
{
    struct stat st;
    if (fstat(fd, &st) != 0 || st.st_size <= 0)
        return NULL;
    size_t size = (size_t)st.st_size;
    for (const struct mapped_file *m = mapped; m; m = m->next)
        if (m->inode == st.st_ino && m->file.bytes.len == size && strcmp(m->file.name, name) == 0)
            return &m->file;
    const void *at = mmap(NULL, size, PROT_READ, MAP_PRIVATE, fd, 0);
    if (at == MAP_FAILED)
        return NULL;
    struct mapped_file *m = must_alloc(1, sizeof *m);
    *m = (struct mapped_file){
        {must_copy(name), bytes_of(at, size), crc32c(0, at, size)}, st.st_ino, mapped};
    mapped = m;
    return &m->file;
}

const struct core_file *sim_file(const char *name)
{
    int fd = strlen(name) <= NAME_MAX && !strchr(name, '/') ? open_data_file(name) : -1;
    if (fd < 0)
        return NULL;
    (void)pthread_mutex_lock(&lock);
    const struct core_file *file = map_file(fd, name);
    (void)pthread_mutex_unlock(&lock);
    (void)close(fd);
    return file;
}

bool sim_has_model(void)
{
    int fd = open_data_file(weight_files[WEIGHT_FILES - 1]); /* It is installed last. */
    if (fd >= 0)
        (void)close(fd);
    return fd >= 0;
}
