/* Usage: links LINE... Checks each hash in these lines of tests/sim/links/PROTOCOL.txt once, in the
 * first edition that has it. */
#include "sim/pinned_link.h"

#include <inttypes.h>
#include <stdio.h>

int main(int argc, char **argv)
{
    int code = argc > 1 ? 0 : 2;
    for (int line = 1; line < argc; line++) {
        const struct pinned_link link = pinned_link_parse(argv[line]);
        for (uint32_t edition = 1; edition <= EDITION; edition++) {
            if (link.hashes[edition] == link.hashes[edition - 1])
                continue;
            const uint64_t hash = pinned_link_replay(&link, edition);
            (void)printf("line %d, edition %" PRIu32 ": got %016" PRIx64 ", expected %016" PRIx64
                         "\n",
                         line, edition, hash, link.hashes[edition]);
            if (hash != link.hashes[edition])
                code = 1;
        }
    }
    return code;
}
