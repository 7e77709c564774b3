/* A folder with a raft.go is a solution of MIT's Raft lab, and one with a client.go belongs to a
 * later lab. It becomes a WASI module, or else an executable. */
#include "cli/programs/routes/mit_raft.h"

#include "base/lines.h"
#include "check/try_traits.h"
#include "cluster/installed.h"
#include "cluster/program.h"
#include "cluster/wrap.h"
#include "sim/program/program_pipes.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

enum { TRIAL_STEPS_MAX = 20000 };

static int module = -1; /* The descriptor of the compiled program. */

static const char *find_obstacle(void)
{
    return route_go.find_obstacle() ? "Install Go 1.21 or later, and Node.js 18 or later." : NULL;
}

static int run_builder(const char *folder)
{
    char adapters[PATH_MAX], script[PATH_MAX + 30];
    installed_folder("adapters", adapters, sizeof adapters);
    (void)snprintf(script, sizeof script, "%s/mit/compile.sh", adapters);
    char **command = argv_concat((const char *[]){"bash", script, folder, NULL}, NULL, 0);
    if (isatty(STDERR_FILENO))
        (void)fputs("Building your solution...\n", stderr);
    int code = route_run_builder(command, &module);
    program_argv_free(command);
    return code;
}

static bool build_module(const char *folder, char *why, size_t why_size)
{
    const char *obstacle = find_obstacle();
    if (obstacle) {
        (void)snprintf(why, why_size, "this machine cannot simulate the lab. %s", obstacle);
        return false;
    }
    int code = run_builder(folder);
    if (code < 0)
        (void)snprintf(why, why_size, "cannot start bash to build your solution: %s",
                       strerror(-code));
    else if (code > 0)
        (void)snprintf(why, why_size, "your solution could not be built. Fix the errors above");
    return code == 0;
}

const struct try_adapter *mit_raft_find_adapter(const char *folder)
{
    static const char *const workloads[] = {"mit-raft", "mit-kv"};
    char path[PATH_MAX];
    for (size_t i = 0; i < sizeof workloads / sizeof *workloads; i++) {
        const struct try_adapter *adapter = try_traits(workloads[i])->adapter;
        (void)snprintf(path, sizeof path, "%s/%s", folder, adapter->file);
        if (access(path, F_OK) == 0)
            return adapter;
    }
    return NULL;
}

static bool accepts(const char *const *argv, bool simulated)
{
    (void)simulated;
    return !argv[1] && mit_raft_find_adapter(argv[0]);
}

static char **prepare(const char *const *argv, bool simulated, char *why, size_t why_size)
{
    char path[64];
    if (!simulated) {
        (void)snprintf(
            why, why_size,
            wrap_format(
                "MIT's labs run only in the simulator, so use 'orrery try' without --real"));
        return NULL;
    }
    if (module < 0 && !build_module(argv[0], why, why_size))
        return NULL;
    (void)snprintf(path, sizeof path, "/proc/%d/fd/%d", (int)getpid(), module);
    return route_prepare((const char *[]){path, NULL}, true, why, why_size);
}

/* Reads the adapter's reports, such as "final 2/4 ADVICE" for two written parts of four. Each one
 * replaces the previous one. A key/value lab first writes a line such as "service 2 versions=true
 * speed=true", with its first part and the traits of its edition. Returns true at the last report.
 */
static bool read_progress(struct bytes lines, struct mit_raft_progress *progress)
{
    enum { WRITTEN_AT = 6, IN_EDITION_AT = 8, ADVICE_AT = 10 };
    const size_t first_part_at = strlen("service ");
    for (struct bytes line; lines_next(&lines, &line);) {
        if (line_starts_with(line, "service ") && line.len > first_part_at) {
            progress->first_part = (size_t)(line.base[first_part_at] - '0');
            progress->has_versions = line_contains(line, "versions=true");
            progress->has_speed_test = line_contains(line, "speed=true");
        }
        const bool is_final = line_starts_with(line, "final ");
        if ((!is_final && !line_starts_with(line, "early ")) || line.len < ADVICE_AT ||
            (unsigned)(line.base[IN_EDITION_AT] - '0') > ADAPTER_PARTS)
            continue;
        progress->parts_written = (size_t)(line.base[WRITTEN_AT] - '0');
        progress->parts_in_edition = (size_t)(line.base[IN_EDITION_AT] - '0');
        (void)snprintf(progress->advice, sizeof progress->advice, "%.*s", (int)line.len - ADVICE_AT,
                       (const char *)line.base + ADVICE_AT);
        if (is_final)
            return true;
    }
    return false;
}

/* If the trial run ends early, all parts count as written, and their tests will show the cause. */
bool mit_raft_try_out(const char *folder, struct mit_raft_progress *progress, char *why,
                      size_t why_size)
{
    char **argv = prepare((const char *[]){folder, NULL}, true, why, why_size);
    if (!argv)
        return false;
    struct sim_programs *programs = program_pipes_new((const char *const *)argv);
    struct sim_program *program = programs->start(programs, NULL);
    struct program_input in = {.seed = 1, .line = bytes_str("{\"body\":{\"type\":\"trial\"}}")};
    *progress = (struct mit_raft_progress){.parts_written = ADAPTER_PARTS,
                                           .parts_in_edition = ADAPTER_PARTS};
    for (int steps = 0; steps < TRIAL_STEPS_MAX && in.now != NSEC_NEVER; steps++) {
        struct program_step out;
        in.wall_ns = (int64_t)in.now;
        programs->step(program, &in, &out);
        if (read_progress(out.lines, progress) || out.end != STEP_DONE)
            break;
        in = (struct program_input){.now = out.wake};
    }
    programs->stop(programs, program);
    program_pipes_free(programs);
    program_argv_free(argv);
    return true;
}

const struct route route_mit_raft = {"The labs of MIT 6.5840", accepts, prepare, find_obstacle};
