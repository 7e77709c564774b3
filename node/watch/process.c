#include "watch/process.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { NAME_SIZE = 64, TEXT_SIZE = 512 };

static int open_entry(pid_t pid, const char *name)
{
    char path[2 * NAME_SIZE];
    (void)snprintf(path, sizeof path, "/proc/%d/%s", pid, name);
    return open(path, O_RDONLY | O_CLOEXEC);
}

static void read_text(pid_t pid, const char *name, char text[TEXT_SIZE])
{
    const int fd = open_entry(pid, name);
    const ssize_t n = read(fd, text, TEXT_SIZE - 1);
    text[n > 0 ? n : 0] = 0;
    close(fd);
}

static uint64_t find_number(const char *text, const char *label, int base)
{
    const char *at = strstr(text, label);
    return at ? strtoull(at + strlen(label), NULL, base) : 0;
}

bool process_read_memory(pid_t pid, uint64_t address, void *into, size_t size)
{
    const int fd = open_entry(pid, "mem");
    const ssize_t n = pread(fd, into, size, (off_t)address);
    close(fd);
    return n > 0;
}

static const char *after_prefix(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0 ? text + strlen(prefix) : NULL;
}

bool process_read_path(pid_t pid, int directory, uint64_t address, char path[PATH_MAX])
{
    char name[PATH_MAX] = "";
    if (!process_read_memory(pid, address, name, sizeof name - 1))
        return false;
    const char *in_proc = after_prefix(name, "/proc/self/"),
               *in_dev = after_prefix(name, "/dev/fd/");
    if (in_proc)
        return snprintf(path, PATH_MAX, "/proc/%d/%s", pid, in_proc) < PATH_MAX;
    if (in_dev)
        return snprintf(path, PATH_MAX, "/proc/%d/fd/%s", pid, in_dev) < PATH_MAX;
    if (name[0] == '/')
        return snprintf(path, PATH_MAX, "%s", name) < PATH_MAX;
    if (directory == AT_FDCWD)
        return snprintf(path, PATH_MAX, "/proc/%d/cwd/%s", pid, name) < PATH_MAX;
    return snprintf(path, PATH_MAX, "/proc/%d/fd/%d/%s", pid, directory, name) < PATH_MAX;
}

struct descriptor_state process_descriptor_state(pid_t pid, int fd)
{
    char name[NAME_SIZE], text[TEXT_SIZE];
    (void)snprintf(name, sizeof name, "fdinfo/%d", fd);
    read_text(pid, name, text);
    return (struct descriptor_state){find_number(text, "pos:", 10),
                                     (int)find_number(text, "flags:", 8)};
}

bool process_find_mapping(pid_t pid, uint64_t address, char path[PATH_MAX])
{
    char line[PATH_MAX], *rest;
    FILE *maps = fdopen(open_entry(pid, "maps"), "r");
    path[0] = 0;
    while (maps && !path[0] && fgets(line, sizeof line, maps)) {
        const char *name = strchr(line, '/');
        if (name && strtoull(line, &rest, 16) <= address && address < strtoull(rest + 1, NULL, 16))
            (void)snprintf(path, PATH_MAX, "%.*s", (int)strcspn(name, "\n"), name);
    }
    if (maps)
        (void)fclose(maps);
    return path[0] != 0;
}

bool process_is_hidden(pid_t pid)
{
    const int fd = open_entry(pid, "mem");
    const bool is_hidden = fd < 0 && (errno == EACCES || errno == EPERM);
    close(fd);
    return is_hidden;
}

uint64_t process_bytes_stored(pid_t pid)
{
    char name[NAME_SIZE], text[TEXT_SIZE], *next = text;
    read_text(pid, "io", text);
    uint64_t bytes = find_number(text, "\nwrite_bytes:", 10);
    (void)snprintf(name, sizeof name, "task/%d/children", pid);
    read_text(pid, name, text);
    for (long child; (child = strtol(next, &next, 10)) > 0;)
        bytes += process_bytes_stored((pid_t)child);
    return bytes;
}
