#include "sim/program/program_file.h"

#include "cluster/native_launcher.h"

#include <elf.h>
#include <fcntl.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

/* The file is mapped instead of read, because a debug build can have hundreds of megabytes. */
static bool starts_with_or_contains(const char *path, const char *text, bool anywhere)
{
    int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    if (fd < 0)
        return false;
    const off_t end = lseek(fd, 0, SEEK_END);
    const size_t size = end > 0 ? (size_t)end : 0, len = strlen(text);
    void *file = size >= len ? mmap(NULL, size, PROT_READ, MAP_PRIVATE, fd, 0) : MAP_FAILED;
    close(fd);
    if (file == MAP_FAILED)
        return false;
    bool found = memmem(file, anywhere ? size : len, text, len) != NULL;
    (void)munmap(file, size);
    return found;
}

bool program_file_is_executable(const char *path)
{
    return starts_with_or_contains(path, ELFMAG, false);
}

bool program_file_contains(const char *path, const char *text)
{
    return starts_with_or_contains(path, text, true);
}

static bool read_at(int fd, void *into, size_t size, uint64_t offset)
{
    return pread(fd, into, size, (off_t)offset) == (ssize_t)size;
}

/* Searching for the name would not do, because Rust's standard library contains it too. */
bool program_file_has_section(const char *path, const char *name)
{
    Elf64_Ehdr file;
    Elf64_Shdr names, section;
    char text[64];
    const size_t size = strlen(name) + 1;
    bool found = false;
    int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    if (fd < 0)
        return false;
    bool valid = size <= sizeof text && read_at(fd, &file, sizeof file, 0) &&
                 read_at(fd, &names, sizeof names, file.e_shoff + file.e_shstrndx * sizeof names);
    for (size_t i = 0; valid && !found && i < file.e_shnum; i++)
        found = read_at(fd, &section, sizeof section, file.e_shoff + i * sizeof section) &&
                read_at(fd, text, size, names.sh_offset + section.sh_name) &&
                memcmp(text, name, size) == 0;
    close(fd);
    return found;
}

bool program_file_is_native_launcher(const char *path)
{
    return strcmp(basename(path), NATIVE_LAUNCHER) == 0;
}
