/* Does the work of execve(), which would discard the launcher's signal handler. It maps the
 * executable and its dynamic linker, and the dynamic linker then loads the shared libraries through
 * ordinary system calls.
 *
 * The strings and the vectors on the first stack have areas of a fixed size, so the addresses of
 * the program's local variables do not depend on its arguments or its environment. */
#include "loader.h"

#include "files.h"
#include "memory.h"
#include "steps.h"
#include "world.h"

#include <elf.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

enum { SEGMENTS_MAX = 64, STRINGS_SIZE = 512 << 10, WORDS_MAX = 8192 };

struct image {
    size_t bias; /* The addresses in memory minus those in the file. */
    size_t entry, headers, n_headers;
    char interpreter[PATH_MAX];
    bool is_go;
};

static void load_segment(int fd, const Elf64_Phdr *segment, size_t bias)
{
    const int protection = (segment->p_flags & PF_R ? PROT_READ : 0) |
                           (segment->p_flags & PF_W ? PROT_WRITE : 0) |
                           (segment->p_flags & PF_X ? PROT_EXEC : 0);
    const size_t start = bias + segment->p_vaddr, skipped = start % PAGE_BYTES;
    const size_t file_end = start + segment->p_filesz;
    long result = 0;
    if (segment->p_memsz > segment->p_filesz)
        result = memory_map(start - skipped, skipped + segment->p_memsz, protection,
                            MAP_PRIVATE | MAP_FIXED | MAP_ANONYMOUS, -1, 0);
    if (result >= 0 && segment->p_filesz > 0)
        result = memory_map(start - skipped, skipped + segment->p_filesz, protection,
                            MAP_PRIVATE | MAP_FIXED, fd, segment->p_offset - skipped);
    if (result < 0)
        steps_refuse("its executable cannot be mapped into memory (%s)", strerror((int)-result));
    /* The zeroed variables begin in the last page that comes from the file. */
    if (segment->p_memsz > segment->p_filesz && protection & PROT_WRITE)
        memset((void *)file_end, 0, round_up_to_page(file_end) - file_end);
}

static bool read_at(int fd, void *into, size_t size, size_t offset)
{
    return pread(fd, into, size, (off_t)offset) == (ssize_t)size;
}

/* Reads the headers, and returns the end of the highest segment, or 0 if the file is unsuitable. */
static size_t read_headers(int fd, Elf64_Ehdr *file, Elf64_Phdr segments[SEGMENTS_MAX])
{
    const off_t file_size = lseek(fd, 0, SEEK_END);
    size_t end = 0;
    if (!read_at(fd, file, sizeof *file, 0) || memcmp(file->e_ident, ELFMAG, SELFMAG) != 0 ||
        file->e_ident[EI_CLASS] != ELFCLASS64 || file->e_machine != CPU_ELF_MACHINE ||
        (file->e_type != ET_EXEC && file->e_type != ET_DYN) || file->e_entry == 0 ||
        file->e_phnum > SEGMENTS_MAX ||
        !read_at(fd, segments, file->e_phnum * sizeof *segments, file->e_phoff))
        return 0;
    for (const Elf64_Phdr *s = segments; s < segments + file->e_phnum; s++) {
        if (s->p_type != PT_LOAD)
            continue;
        if (s->p_filesz > 0 && s->p_offset + s->p_filesz > (size_t)file_size)
            return 0;
        end = s->p_vaddr + s->p_memsz > end ? s->p_vaddr + s->p_memsz : end;
    }
    return end < LOW_MEMORY_END ? end : 0;
}

static bool is_go_note(int fd, const Elf64_Phdr *segment)
{
    char owner[4];
    return read_at(fd, owner, sizeof owner, segment->p_offset + sizeof(Elf64_Nhdr)) &&
           memcmp(owner, "Go\0", sizeof owner) == 0;
}

static void load_image(const char *path, struct image *image)
{
    Elf64_Ehdr file;
    Elf64_Phdr segments[SEGMENTS_MAX];
    int fd = open(path, O_RDONLY);
    if (fd < 0)
        steps_refuse("'%.150s' cannot be read (%s)", path, strerror(errno));
    size_t size = read_headers(fd, &file, segments);
    if (size == 0)
        steps_refuse("'%.150s' is not a complete executable for " CPU_NAME " Linux", path);
    image->bias = file.e_type == ET_DYN ? (size_t)memory_reserve(size) : 0;
    image->entry = image->bias + file.e_entry;
    image->n_headers = file.e_phnum;
    for (const Elf64_Phdr *s = segments; s < segments + file.e_phnum; s++) {
        if (s->p_type == PT_LOAD)
            load_segment(fd, s, image->bias);
        if (s->p_type == PT_LOAD && file.e_phoff - s->p_offset < s->p_filesz)
            image->headers = image->bias + s->p_vaddr + file.e_phoff - s->p_offset;
        if (s->p_type == PT_INTERP && s->p_filesz < sizeof image->interpreter)
            (void)read_at(fd, image->interpreter, s->p_filesz, s->p_offset);
        if (s->p_type == PT_NOTE && is_go_note(fd, s))
            image->is_go = true;
    }
    close(fd);
}

struct first_frame {
    size_t *words, n_words;
    char *strings;
    size_t strings_size;
};

static void push_word(struct first_frame *f, size_t word)
{
    if (f->n_words == WORDS_MAX)
        steps_refuse("it has too many arguments and environment variables");
    f->words[f->n_words++] = word;
}

static void push_string(struct first_frame *f, const char *text)
{
    const size_t size = strlen(text) + 1;
    if (f->strings_size + size > STRINGS_SIZE)
        steps_refuse("its arguments and environment variables are too long");
    push_word(f, (size_t)memcpy(f->strings + f->strings_size, text, size));
    f->strings_size += size;
}

/* The JVM ignores TMPDIR. */
static void push_java_temporary_folder(struct first_frame *f)
{
    char option[PATH_MAX];
    const char *chosen = getenv(NATIVE_SET_PREFIX "TMPDIR");
    (void)snprintf(option, sizeof option, "-Djava.io.tmpdir=%s",
                   chosen ? chosen : TEMPORARY_FOLDER);
    if (files_has_temporary_folder())
        push_string(f, option);
}

static void push_arguments(struct first_frame *f, char **command)
{
    push_word(f, 0); /* The number of arguments goes here. */
    const char *name = getenv(NATIVE_NAME);
    push_string(f, name ? name : command[0]);
    /* The JVM's performance counters are in a file that all processes share, and its optimizing
     * compiler costs more time than it saves in a short run. The user's options override these. */
    if (strcmp(basename(world.executable), "java") == 0) {
        push_string(f, "-XX:-UsePerfData");
        push_string(f, "-XX:TieredStopAtLevel=1");
        push_java_temporary_folder(f);
    }
    while (*++command)
        push_string(f, *command);
    f->words[0] = f->n_words - 1;
    push_word(f, 0);
}

/* Returns NULL if the text does not start with the prefix. */
static const char *skip_prefix(const char *text, const char *prefix)
{
    return *text == *prefix && strncmp(text, prefix, strlen(prefix)) == 0 ? text + strlen(prefix)
                                                                          : NULL;
}

static bool has_any_prefix(const char *text, const char *const *prefixes)
{
    while (*prefixes && !skip_prefix(text, *prefixes))
        prefixes++;
    return *prefixes != NULL;
}

/* These variables differ between a test and its replay, or between two terminals. Some runtimes
 * copy the environment to the heap, where it could shift a garbage collection. */
static bool is_withheld(const char *variable)
{
    static const char *const always[] = {
        "ORRERY_", "NODE_OPTIONS=", "PYTHONPATH=", "_=",       "SHELL=",    "SHLVL=",
        "PWD=",    "OLDPWD=",       "LINES=",      "COLUMNS=", "WINDOWID=", NULL};
    static const char *const of_session[] = {"TERM=",
                                             "TERM_PROGRAM=",
                                             "TERM_PROGRAM_VERSION=",
                                             "TERM_SESSION_ID=",
                                             "TERMINFO=",
                                             "TMUX=",
                                             "TMUX_PANE=",
                                             "SSH_AUTH_SOCK=",
                                             "SSH_CLIENT=",
                                             "SSH_CONNECTION=",
                                             "SSH_TTY=",
                                             "XDG_RUNTIME_DIR=",
                                             "XDG_STATE_HOME=",
                                             "XDG_SESSION_",
                                             NULL};
    return has_any_prefix(variable, always) || has_any_prefix(variable, of_session);
}

/* Returns whether a wrapper has set or removed a variable, which is given as NAME=VALUE. */
static bool is_replaced(const char *variable)
{
    const size_t name_size = strcspn(variable, "=") + 1;
    for (char **other = environ; *other; other++) {
        const char *set = skip_prefix(*other, NATIVE_SET_PREFIX);
        const char *name = set ? set : skip_prefix(*other, NATIVE_UNSET_PREFIX);
        if (name && strncmp(name, variable, name_size) == 0)
            return true;
    }
    return false;
}

static void push_environment(struct first_frame *f)
{
    static const char temporary[] = "TMPDIR=" TEMPORARY_FOLDER;
    const bool sets_temporary = files_has_temporary_folder() && !is_replaced(temporary);
    for (char **variable = environ; *variable; variable++) {
        const char *set = skip_prefix(*variable, NATIVE_SET_PREFIX);
        if (set)
            push_string(f, set);
        else if ((world.probing || !is_withheld(*variable)) && !is_replaced(*variable) &&
                 !(sets_temporary && skip_prefix(*variable, "TMPDIR=")))
            push_string(f, *variable);
    }
    if (sets_temporary)
        push_string(f, temporary);
    push_word(f, 0);
}

/* There is no AT_SYSINFO_EHDR and thus no vDSO, so reading a clock is a real system call. */
static void push_auxiliary_vector(struct first_frame *f, const struct image *program,
                                  size_t linker_bias, const void *random_bytes)
{
    const size_t entries[][2] = {{AT_PHDR, program->headers},
                                 {AT_PHENT, sizeof(Elf64_Phdr)},
                                 {AT_PHNUM, program->n_headers},
                                 {AT_ENTRY, program->entry},
                                 {AT_BASE, linker_bias},
                                 {AT_PAGESZ, PAGE_BYTES},
                                 {AT_RANDOM, (size_t)random_bytes},
                                 {AT_EXECFN, f->words[1]},
                                 {AT_CLKTCK, 100},
                                 {AT_UID, getuid()},
                                 {AT_EUID, getuid()},
                                 {AT_GID, getgid()},
                                 {AT_EGID, getgid()},
                                 {AT_SECURE, 0},
                                 {AT_MINSIGSTKSZ, 2 * sizeof(struct registers)},
                                 {AT_NULL, 0}};
    for (size_t i = 0; i < sizeof entries / sizeof *entries; i++) {
        push_word(f, entries[i][0]);
        push_word(f, entries[i][1]);
    }
}

struct program_start loader_load(char **command)
{
    enum { RANDOM_SIZE = 16 };
    static struct image program, linker;
    const char *folder = getenv(NATIVE_FOLDER);
    files_open_temporary_folder();
    if (folder && chdir(folder) != 0)
        steps_refuse("the folder '%.150s' cannot be entered (%s)", folder, strerror(errno));
    if (!realpath(command[0], world.executable)) /* A file in memory has no real path. */
        (void)snprintf(world.executable, sizeof world.executable, "%s", command[0]);
    load_image(world.executable, &program);
    if (*program.interpreter)
        load_image(program.interpreter, &linker);
    /* With a blocking stdin, Go's monitor thread would wake dozens of times after each message. */
    if (program.is_go)
        files_get(STDIN_FILENO)->blocks = false;

    long stack =
        memory_map(0, MAIN_STACK_SIZE, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (stack < 0)
        steps_die(SIGKILL);
    world.main_stack = (char *)stack;
    struct first_frame f = {.strings = world.main_stack + MAIN_STACK_SIZE - STRINGS_SIZE,
                            .strings_size = RANDOM_SIZE};
    f.words = (size_t *)(void *)f.strings - WORDS_MAX;
    world_fill_random(f.strings, RANDOM_SIZE);
    push_arguments(&f, command);
    push_environment(&f);
    push_auxiliary_vector(&f, &program, linker.bias, f.strings);
    return (struct program_start){*program.interpreter ? linker.entry : program.entry,
                                  (uintptr_t)f.words};
}
