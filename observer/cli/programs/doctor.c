/* `orrery doctor` lists the kinds of programs that this machine can simulate. */
#include "cli/common/cli.h"
#include "cli/programs/routes/route.h"
#include "cli/programs/routes/wrapper.h"
#include "cluster/wrap.h"
#include "sim/program/program_process.h"

#include <stdio.h>

static void print_file_watching(void)
{
    static const char checks[] = "Checks for shared and unsynced files";
    const char *obstacle = program_process_watch_obstacle();
    if (obstacle)
        wrap_printf("%-8s %s: Orrery skips them, because %s. A test that depends on them is "
                    "inconclusive.\n",
                    "absent", checks, obstacle);
    else
        printf("%-8s %s\n", "ok", checks);
}

int doctor_main(const struct cli_command *c, int argc, char **argv)
{
    static const char wrappers[] = "Scripts and Cargo runners that start an executable";
    struct opt_words words;
    char why[400];
    if (!options_parse(no_opts, argc, argv, 0, &words, why, sizeof why))
        return cli_bad_usage(c, why);
    printf("To simulate your own program:\n");
    for (const struct route *const *route = route_table(); *route; route++) {
        const char *obstacle = (*route)->find_obstacle ? (*route)->find_obstacle() : NULL;
        if (obstacle)
            wrap_printf("%-8s %s: %s\n", "absent", (*route)->programs, obstacle);
        else
            printf("%-8s %s\n", "ok", (*route)->programs);
    }
    if (wrapper_can_trace())
        printf("%-8s %s\n", "ok", wrappers);
    else
        wrap_printf("%-8s %s: They need ptrace(), which this machine forbids. Give the path of the "
                    "executable instead.\n",
                    "absent", wrappers);
    print_file_watching();
    return EXIT_DONE;
}
