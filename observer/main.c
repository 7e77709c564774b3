#include "cli/common/cli.h"

#include "base/exhausted.h"

#include <malloc.h>
#include <signal.h>
#include <stdio.h>
#include <unistd.h>

static void exit_out_of_memory(void)
{
    (void)fputs("orrery: out of memory; use fewer nodes or a shorter run, or allow more memory\n",
                stderr);
    _exit(EXIT_BAD_USAGE);
}

static void ignore_signal(int number)
{
    (void)number;
}

int main(int argc, char **argv)
{
    /* A huge block gets its own mapping, so only its used pages take memory. By default, glibc
     * stops doing that once it has freed such a block, and calloc() then touches every page. */
    mallopt(M_MMAP_THRESHOLD, 16 << 20);
    mallopt(M_TRIM_THRESHOLD, 32 << 20);
    memory_on_exhaustion(exit_out_of_memory);
    /* A limit on file sizes then causes an ordinary write error. Unlike SIG_IGN, a handler is not
     * inherited by the programs that Orrery starts. */
    (void)signal(SIGXFSZ, ignore_signal);
    return cli_main(argc, argv);
}
