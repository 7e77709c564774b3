/* The commands of other rooms, which read their flags themselves; here they are named for help and
 * completion. */
#include "cli/common/cli.h"
#include "cli/common/names.h"
#include "figure/figure.h"
#include "sim/commands/sim.h"

const struct opt sim_opts[] = {
    {"--seeds", OPT_WHOLE, NULL, "N", "Run N simulations, each with a different seed"},
    {"--from", OPT_WHOLE, NULL, "S", "First seed for --seeds (default: 1)"},
    {"--seed", OPT_WHOLE, NULL, "S",
     "Run one simulation with this seed and print a hash of the run's events"},
    {"--edition", OPT_TEXT, NULL, "N|latest",
     "Run this edition of the protocols (default: latest)"},
    {"--nodes", OPT_WHOLE, NULL, "N", "Number of nodes (default: chosen by the seed)"},
    {"--seconds", OPT_WHOLE, NULL, "N",
     "Length of each run in simulated seconds (default: chosen by the seed)"},
    {"--set", OPT_LIST, NULL, "KEY=VALUE",
     "Specify a protocol setting instead of letting the seed determine it (repeatable)"},
    {"--bug", OPT_LIST, NULL, "BUG", "Inject a known bug (repeatable)"},
    {"--record", OPT_TEXT, NULL, "FILE",
     "Record the run selected by --seed, or the first run that fails"},
    {"--shrink", OPT_FLAG, NULL, NULL,
     "Reduce a failing run to a minimal set of faults that still causes the failure"},
    {"--jobs", OPT_WHOLE, NULL, "N", "Number of parallel processes (default: one per processor)"},
    {"--first", OPT_FLAG, NULL, NULL, "Stop at the first seed that fails"},
    {"--verbose", OPT_FLAG, NULL, NULL,
     "Print each seed's result; with --seed, also print the run's faults and checks"},
    {"--json", OPT_FLAG, NULL, NULL, "Print the result as JSON"},
    {NULL, 0, NULL, NULL, NULL}};

const struct opt figure_opts[] = {
    {"--svg", OPT_TEXT, NULL, "FILE", "Draw the result as an SVG chart"},
    {"--json", OPT_FLAG, NULL, NULL, "Print the table as JSON"},
    {"--simulated", OPT_FLAG, NULL, NULL, "Skip the measurements that need real processes"},
    {"--trials", OPT_WHOLE, NULL, "N",
     "Number of trials for experiments that take repeated measurements"},
    {NULL, 0, NULL, NULL, NULL}};

int sim_main(const struct cli_command *c, int argc, char **argv)
{
    (void)c;
    const char *typed_name = argc > 1 && argv[1][0] != '-' ? argv[1] : NULL;
    if (typed_name)
        argv[1] = (char *)(uintptr_t)names_resolve_protocol(typed_name);
    return sim_command(argc, argv, typed_name && lab_name_ok(typed_name) ? typed_name : NULL);
}

int figure_main(const struct cli_command *c, int argc, char **argv)
{
    (void)c;
    return figure_command(argc, argv);
}
