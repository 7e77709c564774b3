#include "cluster/program.h"

#include "base/bytes.h"
#include "base/comma_list.h"
#include "base/must.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* Makes the path absolute without resolving symbolic links, which Python virtual environments rely
 * on. */
static char *absolute_path(const char *path)
{
    char here[PATH_MAX];
    if (path[0] == '/' || !getcwd(here, sizeof here))
        return must_copy(path);
    struct buf joined = {0};
    buf_printf(&joined, "%s/%s", here, strncmp(path, "./", 2) == 0 ? path + 2 : path);
    *buf_extend(&joined, 1) = '\0';
    return (char *)joined.base;
}

static bool is_file(const char *path)
{
    struct stat st;
    return stat(path, &st) == 0 && S_ISREG(st.st_mode);
}

static char *search_path(const char *name, char *why, size_t why_size)
{
    const char *list = getenv("PATH");
    for (list = list ? list : "/usr/bin:/bin";; list += strcspn(list, ":") + 1) {
        int len = (int)strcspn(list, ":");
        char path[PATH_MAX];
        snprintf(path, sizeof path, "%.*s/%s", len ? len : 1, len ? list : ".", name);
        if (is_file(path) && access(path, X_OK) == 0)
            return absolute_path(path);
        if (!list[len])
            break;
    }
    if (is_file(name))
        snprintf(why, why_size,
                 "the program '%.100s' was not found in PATH. To run the file in this directory, "
                 "write ./%.100s",
                 name, name);
    else
        snprintf(why, why_size,
                 "the program '%.100s' was not found in PATH. Install it, or give its full path",
                 name);
    return NULL;
}

static char *find_program(const char *name, char *why, size_t why_size)
{
    if (!strchr(name, '/'))
        return search_path(name, why, why_size);
    if (access(name, F_OK) != 0)
        snprintf(why, why_size, "the program '%.200s' does not exist. Check its path, or build it",
                 name);
    else if (!is_file(name))
        snprintf(why, why_size, "the program '%.200s' is not a file. Name the executable itself",
                 name);
    else if (access(name, X_OK) != 0)
        snprintf(why, why_size, "the program '%.100s' is not executable. Run: chmod +x %.100s",
                 name, name);
    else
        return absolute_path(name);
    return NULL;
}

/* Returns whether an argument is a path. A directory counts only if its name has a dot or a slash,
 * because a plain word such as "broadcast" may be a subcommand. */
static bool is_path_argument(const char *word)
{
    return is_file(word) || (strpbrk(word, "./") && access(word, F_OK) == 0);
}

static bool program_exists(const char *name, char *why, size_t why_size)
{
    char *path = find_program(name, why, why_size);
    bool found = path != NULL;
    free(path);
    return found;
}

static const char *file_name(const char *path)
{
    const char *slash = strrchr(path, '/');
    return slash ? slash + 1 : path;
}

static bool validate_shebang(const char *program, char *why, size_t why_size)
{
    char line[256] = "", name[256] = "", argument[256] = "";
    FILE *f = fopen(program, "re");
    bool has_mark = f && fgets(line, sizeof line, f) && strncmp(line, "\xef\xbb\xbf#!", 5) == 0;
    if (f)
        (void)fclose(f);
    if (!has_mark && sscanf(line, "#! %255s %255s", name, argument) < 1)
        return true;
    /* Only these programs ignore a carriage return after their options. */
    bool accepts_crlf = strstr(line, "env -S") || strstr(line, "perl -") || strstr(line, "ruby -");
    if (has_mark)
        snprintf(why, why_size,
                 "'%.200s' has a byte order mark before its #! line. Save the file as UTF-8 "
                 "without a BOM",
                 program);
    else if (strchr(line, '\r') && !accepts_crlf)
        snprintf(why, why_size,
                 "the #! line of '%.200s' ends with a carriage return. Save the file with Unix "
                 "line endings (LF)",
                 program);
    else if (access(name, F_OK) != 0)
        snprintf(why, why_size,
                 "the interpreter '%.200s' does not exist. Install it, or change the #! line of "
                 "'%.200s'",
                 name, program);
    else
        return strcmp(file_name(name), "env") != 0 || *argument == '-' ||
               program_exists(argument, why, why_size);
    return false;
}

/* Returns the file that the command tells an interpreter to run, or NULL if that is not certain. */
static const char *find_script(const char *const *argv)
{
    char name[16] = "";
    (void)sscanf(file_name(argv[0]), "%15[^0-9]", name);
    /* A path may name the user's own executable, which is often called "node". */
    bool certain = !strchr(argv[0], '/') && strcmp(name, "java") != 0;
    if (!comma_list_matches("python,pypy,node,nodejs,ruby,perl,php,bash,sh,java", name))
        return NULL;
    for (size_t i = 1; argv[i] && !comma_list_matches("-c,-e,-m,-C,-S,-cp,-classpath", argv[i]);
         i++) {
        const char *dot = strrchr(argv[i], '.');
        if (argv[i][0] == '-' || comma_list_matches("-X,-W,-r,--require,--import", argv[i - 1]))
            continue;
        bool is_source = dot && !strchr(argv[i], ' ') &&
                         comma_list_matches("py,js,mjs,cjs,ts,rb,pl,php,sh,jar,java", dot + 1);
        return is_source || (certain && i == 1) ? argv[i] : NULL;
    }
    return NULL;
}

char **program_resolve(const char *const *argv, char *why, size_t why_size)
{
    const char *script = find_script(argv);
    if (script && access(script, F_OK) != 0) {
        snprintf(why, why_size,
                 "the file '%.200s' does not exist. Check its name and the current folder", script);
        return NULL;
    }
    char *program = find_program(argv[0], why, why_size);
    if (!program || !validate_shebang(program, why, why_size)) {
        free(program);
        return NULL;
    }
    size_t n = 1;
    while (argv[n])
        n++;
    char **resolved = must_alloc(n + 1, sizeof *resolved);
    resolved[0] = program;
    for (size_t i = 1; i < n; i++)
        resolved[i] = argv[i] == script || is_path_argument(argv[i]) ? absolute_path(argv[i])
                                                                     : must_copy(argv[i]);
    return resolved;
}

void program_argv_free(char **argv)
{
    for (size_t i = 0; argv && argv[i]; i++)
        free(argv[i]);
    free(argv);
}
