#include "registry/version.h"

#include <string.h>

char version_number[] = ORRERY_VERSION;

/* The programs override this with the file that cmake/commit.cmake writes. The tests do not, so a
 * new commit does not relink them. */
__attribute__((weak)) char *version_commit(void)
{
    static char unknown[] = "";
    return unknown;
}

bool version_is_newer(const char *version)
{
    return strverscmp(version, version_number) > 0;
}
