/* Reads arbitrary text as a script, and checks its header and its commands. */
#include "base/check.h"
#include "cluster/groups.h"
#include "session/script/plan.h"

#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

enum { NODES_MAX = 8 }; /* The check starts a simulated cluster, and a large one is slow. */

static bool is_small(const struct run_script *script, char *why, size_t why_size)
{
    struct run_script_plan plan;
    struct session_options o = {.simulated = true};
    const bool small = run_script_plan(&plan, script, &o, why, why_size) && !o.world &&
                       (!o.load || o.load->clients <= NODES_MAX) &&
                       groups_nodes(o.groups, o.n_groups) <= NODES_MAX;
    run_script_plan_free(&plan);
    return small;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const struct run_script_flags no_flags;
    struct run_script script;
    char why[600];
    if (run_script_parse(&script, "fuzz", bytes_of(data, size), &no_flags, why, sizeof why)) {
        for (size_t i = 0; i < script.n_steps; i++)
            CHECK(script.steps[i].ns <=
                  (i + 1 < script.n_steps ? script.steps[i + 1].ns : script.duration_ns));
        (void)run_script_check_for_program(&script, 3, why, sizeof why);
        /* Starting a cluster is slow under a sanitizer, so only some inputs do it. */
        if (size % 8 == 0 && script.protocol && is_small(&script, why, sizeof why))
            (void)run_script_check(&script, why, sizeof why);
    } else {
        CHECK(strncmp(why, "fuzz:", 5) == 0);
    }
    run_script_free(&script);
    return 0;
}
