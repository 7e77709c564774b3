#include "watch/tool_files.h"

#include <dirent.h>
#include <fnmatch.h>
#include <stddef.h>

bool tool_files_contain(const char *path)
{
    /* A pattern for a folder also covers everything in it. */
    static const char *const patterns[] = {
        /* Python and uv */
        "*/__pycache__", "*.cpython-[0-9]*.pyc*", "*/.cache/uv",
        /* JavaScript */
        "*/node-compile-cache", "*/node_modules/.cache", "*/tsx-[0-9]*", "*/.cache/deno",
        "*/.bun/install/cache",
        /* The JVM, the locks of java.util.logging, and Gradle */
        "/tmp/hsperfdata_*", "*.log.lck", "*.log.[0-9]*.lck", "*/.gradle",
        /* Compilers, and their coverage profiles */
        "*/.cache/go-build", "*/.cache/ccache", "*/.ccache", "*/.dotnet", "*.gcda", "*.profraw"};
    for (size_t i = 0; i < sizeof patterns / sizeof *patterns; i++)
        if (fnmatch(patterns[i], path, FNM_LEADING_DIR) == 0)
            return true;
    return false;
}

bool tool_files_are_imported_from(const char *folder)
{
    bool has_module = false;
    DIR *entries = opendir(folder);
    for (const struct dirent *e; entries && !has_module && (e = readdir(entries));)
        has_module = fnmatch("*.py", e->d_name, 0) == 0;
    if (entries)
        closedir(entries);
    return has_module;
}
