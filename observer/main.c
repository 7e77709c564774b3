#include "cli/common/cli.h"

#include <malloc.h>

int main(int argc, char **argv)
{
    /* A huge block gets its own mapping, so only its used pages take memory. By default, glibc
     * stops doing that once it has freed such a block, and calloc() then touches every page. */
    mallopt(M_MMAP_THRESHOLD, 16 << 20);
    mallopt(M_TRIM_THRESHOLD, 32 << 20);
    return cli_main(argc, argv);
}
