#include "cli/common/script_file.h"

#include "base/must.h"
#include "cli/classroom/csv.h"
#include "cli/common/cli.h"
#include "cli/common/names.h"
#include "cli/common/protocols.h"
#include "output/output.h"
#include "sim/world/modules.h"
#include "storage/files.h"

#include <stdio.h>
#include <stdlib.h>

const char script_file_stuck[] =
    "held messages have stopped the clock, so the script cannot reach its end; name the nodes in "
    "its 'hold' command";

bool script_file_read(const char *path, struct buf *text, char *why, size_t why_size)
{
    struct buf file = {0};
    bool ok = file_read(path, RUN_SCRIPT_BYTES_MAX, &file, why, why_size);
    if (ok && file.len > RUN_SCRIPT_BYTES_MAX) {
        (void)snprintf(why, why_size, "%s is too large for a script; the limit is %d MiB", path,
                       RUN_SCRIPT_BYTES_MAX >> 20);
        ok = false;
    }
    if (ok) {
        output_protect_input(path);
        csv_decode(buf_bytes(&file), text);
        text->len--; /* The terminator is not part of the script. */
    }
    buf_free(&file);
    return ok;
}

bool script_file_load(struct run_script *script, const char *path, struct bytes text,
                      const struct run_script_flags *flags, char *why, size_t why_size)
{
    if (!run_script_parse(script, path, text, flags, why, why_size))
        return false;
    if (!script->protocol) {
        (void)snprintf(why, why_size,
                       "%s names no protocol; name one on the command line, or add a line such as "
                       "'protocol: gossip'",
                       path);
        return false;
    }
    char *protocol = must_copy(names_resolve_protocol(script->protocol));
    free(script->protocol);
    script->protocol = protocol;
    if (!script->setup.len && !sim_find(protocol) && !protocols_have(protocol, why, why_size))
        return run_script_blame(script, script->protocol_line, why, why_size);
    return run_script_check(script, why, why_size);
}

void script_file_tell_if_similar(const struct run_script *script, bool simulated)
{
    if (script->from_real_run)
        cli_fail(0,
                 "%s comes from a run of real processes, so this run is similar but not the same",
                 script->path);
    else if (script->edition && !simulated)
        cli_fail(0,
                 "%s comes from a simulation, so real processes give only a similar run; add "
                 "--sim to repeat it exactly",
                 script->path);
}
