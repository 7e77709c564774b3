/* Runs a user's program as a child process of the simulator, which drives it through stdin and
 * stdout (see docs/simulator.md). Child processes are reused between runs. They always end with the
 * simulator, even if the simulator is killed. */
#ifndef ORRERY_SIM_PROGRAM_PIPES_H
#define ORRERY_SIM_PROGRAM_PIPES_H

#include "sim/world/program.h"

/* Prepares to run a program, without starting a process yet. `argv` comes from program_resolve()
 * and must outlive the result. */
struct sim_programs *program_pipes_new(const char *const *argv);
/* The same for a replay, in which the launchers report stacks and ignore breakpoints. */
struct sim_programs *program_pipes_for_replay(const char *const *argv);
/* Returns the program's working directory. */
const char *program_pipes_folder(const struct sim_program *p);
/* Returns the version of Python that has run the program, or "" if none has. */
const char *program_pipes_python(const struct sim_programs *programs);
/* Stops the processes and frees `programs`. First free every simulation that uses them. */
void program_pipes_free(struct sim_programs *programs);

enum greeting {
    GREETING_RECEIVED,
    GREETING_MISSING, /* The program waits for input, or writes something else. */
    GREETING_FAILED,  /* The program does not start, exits, or says that it cannot be simulated. */
};
/* Starts the program only to see whether it speaks the step protocol. `why` receives the text of
 * program_step.why. */
enum greeting program_pipes_greet(const char *const *argv, char why[STEP_WHY_MAX]);

/* Appends the line of the step protocol. Only an incarnation's `first` step has the seed. */
void program_input_print(const struct program_input *in, bool first, struct buf *into);

#endif
