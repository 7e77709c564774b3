#include "course/try_traits.h"

#include <string.h>

static const struct try_traits ordinary = {0};
static const struct try_traits special[] = {
    {"lin-kv", .directs_clients = true},
    {"leader-election", .recovery_is_optional = true},
    {"raft-kv", .directs_clients = true, .recovery_is_optional = true},
    {"mit-raft", .directs_clients = true, .has_adapter = true, .repeats_only_failures = true,
     .needs_three_nodes = true},
};

const struct try_traits *try_traits(const char *workload)
{
    for (size_t i = 0; i < sizeof special / sizeof *special; i++)
        if (strcmp(special[i].workload, workload) == 0)
            return &special[i];
    return &ordinary;
}
