/* The parent process forks one child for each incarnation of the node. It never loads the program
 * and never reads a step, so every child starts from the same state. */
#include "cluster/native_launcher.h"
#include "cpu.h"
#include "files.h"
#include "loader.h"
#include "steps.h"
#include "world.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

struct world world;

static _Noreturn void run_incarnation(char **command, bool *wants_reset)
{
    steps_open(wants_reset);
    cpu_trap_calls();
    steps_greet(files_open_standard());
    struct program_start start = loader_load(command);
    orrery_step();
    cpu_run(start.entry, start.stack);
}

/* Runs incarnations until one ends without a request for a reset, and then ends in the same way. */
static int supervise(char **command)
{
    bool *wants_reset =
        mmap(NULL, sizeof(bool), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    int status = 0;
    do {
        pid_t child = wants_reset == MAP_FAILED ? -1 : fork();
        if (child < 0)
            steps_die(SIGKILL); /* The simulator takes this for a lack of resources. */
        if (child == 0) {
            (void)prctl(PR_SET_PDEATHSIG, SIGKILL);
            *wants_reset = false;
            run_incarnation(command, wants_reset);
        }
        while (waitpid(child, &status, 0) < 0 && errno == EINTR) {
        }
    } while (*wants_reset && status == 0);
    if (WIFSIGNALED(status))
        steps_die(WTERMSIG(status));
    return WEXITSTATUS(status);
}

int main(int argc, char **argv)
{
    world.probing = argc > 1 && strcmp(argv[1], NATIVE_PROBE) == 0;
    world.debugging = argc > 1 && strcmp(argv[1], NATIVE_DEBUG) == 0;
    char **command = argv + 1 + (world.probing || world.debugging);
    if (!*command || **command == '-' || !getenv("ORRERY_STEP")) {
        (void)fputs(NATIVE_LAUNCHER " runs a native program in Orrery's simulator, which starts it "
                                    "when needed.\nTo test a program, run: orrery try WORKLOAD "
                                    "--seeds 10 -- PROGRAM\n",
                    stderr);
        return 2;
    }
    /* A core dump would show the launcher instead of the program. */
    (void)setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
    if (world.debugging)
        run_incarnation(command, &(bool){false});
    return supervise(command);
}
