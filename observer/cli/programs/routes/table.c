#include "cli/programs/routes/mit_raft.h"
#include "cli/programs/routes/route.h"

/* The last route accepts every command. */
static const struct route *const routes[] = {
    &route_mit_raft,   &route_go,     &route_cargo,  &route_wasi, &route_python,
    &route_javascript, &route_native, &route_direct, NULL,
};

const struct route *const *route_table(void)
{
    return routes;
}

char **route_prepare(const char *const *argv, bool simulated, char *why, size_t why_size)
{
    const struct route *const *route = routes;
    while (!(*route)->accepts(argv, simulated))
        route++;
    return (*route)->prepare(argv, simulated, why, why_size);
}
