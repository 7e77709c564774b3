/* Starts and stops a program's process group, with pipes for stdin, stdout and stderr. */
#ifndef ORRERY_SIM_PROGRAM_PROCESS_H
#define ORRERY_SIM_PROGRAM_PROCESS_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

struct file_use;

struct program_process {
    pid_t pid; /* The program's process ID, or 0 if there is no process. */
    /* A watchdog process that leads the group, and kills it when the `lifeline` pipe closes. */
    pid_t keeper;
    int lifeline;
    int in, out, err; /* Nonblocking pipes to the program's stdin, stdout and stderr. */
    int listener;     /* See watch/watch.h. It is -1 if the program is not watched. */
};

/* Returns a simulated program's environment as a NULL-terminated list. The caller frees each string
 * and the list. With `replay`, the launchers support `orrery debug`. */
char **program_environment(bool replay);

/* Starts the program in `folder`, in a new process group. Returns 0 or an errno value. If this
 * process is killed, that folder and those of `files` are deleted. */
int program_process_start(struct program_process *p, const char *const *argv, char **environment,
                          const char *folder, struct file_use *files);
/* Returns NULL, or why this machine cannot watch files, in words that follow "because". */
const char *program_process_watch_obstacle(void);
/* Returns whether the machine's process limit leaves room for the threads of a typical runtime. */
bool program_process_has_room(void);
bool program_process_has_exited(const struct program_process *p);
/* Kills the whole group. Returns the program's status, as waitpid() gives it. */
int program_process_end(struct program_process *p);

struct program_usage {
    uint64_t processor_ms; /* The total CPU time of the group's processes. */
    /* A process in the group is running, or is waiting for a processor or the disk. */
    bool runnable;
};
struct program_usage program_process_usage(const struct program_process *p);

void program_folder_empty(const char *folder);

#endif
