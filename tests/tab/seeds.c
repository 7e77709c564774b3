/* Usage: seeds PROTOCOL COUNT. Simulates that many seeds for tests/bench/site.mjs. */
#include "sim/campaign/trial.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

int main(int argc, char **argv)
{
    if (argc != 3)
        return 2;
    const struct trial_wish wish = {.protocol = argv[1]};
    const uint64_t seeds = strtoull(argv[2], NULL, 10);
    for (uint64_t seed = 1; seed <= seeds; seed++) {
        struct trial t;
        struct outcome o;
        char why[300];
        if (!trial_draw(&t, seed, &wish, why, sizeof why) ||
            trial_run(&t, NULL, &o, why, sizeof why) != 0) {
            (void)fprintf(stderr, "%s\n", why);
            return 1;
        }
        (void)printf("%" PRIu64 " %016" PRIx64 "\n", seed, o.hash);
        trial_free(&t);
    }
    return 0;
}
