/* The command line: one table of commands, one of verbs (cluster/command.h). */
#ifndef ORRERY_CLI_CLI_H
#define ORRERY_CLI_CLI_H

#include "base/bytes.h"
#include "cli/common/options.h"
#include "storage/paths.h"

enum { EXIT_DONE = 0, EXIT_RUN_FAILED = 1, EXIT_BAD_USAGE = 2, EXIT_UNKNOWN = 3 };

struct cli_command {
    const char *name;
    const char *group; /* Heading in `orrery help --all`. */
    const char *usage; /* What follows the name. */
    const char *summary;
    const char *examples; /* Lines. */
    const struct opt *opts;
    int (*run)(const struct cli_command *c, int argc, char **argv);
    bool own_help;       /* Reads --help itself. */
    const char *details; /* A paragraph for its help page; may be NULL. */
};

const struct cli_command *cli_commands(size_t *n);
const struct cli_command *cli_find(const char *name); /* NULL when there is none. */
const char *cli_alias(const char *name); /* Of a command or a verb; NULL if it has none. */
int cli_main(int argc, char **argv);

/* Says it on stderr, "orrery: ...", and returns the code. */
int cli_fail(int code, const char *format, ...) __attribute__((format(printf, 2, 3)));
int cli_unknown_command(const char *word); /* Reports the word, with a suggestion if possible. */
int cli_bad_usage(const struct cli_command *c, const char *why);
/* What is no file here may be one of the state folder's: its path, or the word as it is.
 * If a run still writes it, it has all that the run has told so far. */
const char *cli_recording(const char *word);
struct timeline;
void cli_tell_trouble(struct timeline *t); /* On stderr: what of an opened recording is missing. */
int64_t cli_modified_ns(const char *path); /* On the wall clock; 0 if there is no such file. */
/* Of that run, or (NULL) of any when none is on. False when there is none. */
bool cli_newest_recording(const char *run, char path[PATH_ROOM]);
/* "orrery replay PATH", for a shell and a terminal. */
void cli_say_recorded(const char *path);
/* How the user starts Orrery, quoted for a shell. It is "orrery" unless the launcher of a source
 * checkout has put its own path in ORRERY_COMMAND. */
const char *cli_invocation(void);
/* Text of a user, fit for a terminal. It lives until a few more were asked for. */
const char *cli_clean(const char *text);
const char *cli_notebook_path(void); /* "" if there is no state folder. */
/* Warns once if `path` is that notebook. Commands that read other notebooks report their damage. */
void cli_report_notebook_damage(const char *path, size_t line);
bool cli_flush(void); /* False when nobody reads our output any more. */

/* help.c */
void help_command(const struct cli_command *c);
bool help_verb(const char *verb);
extern const char help_nodes[]; /* How to name nodes. */
extern const char help_exit_codes[];
extern const char help_about[]; /* What Orrery does, after its name. */
extern const struct opt help_opts[], verb_opts[];

/* manual.c */
void manual_print(void);

/* act.c */
int act_main(int argc, char **argv); /* kill n2 and its like */

/* open.c */
int open_main(int argc, char **argv); /* orrery [FLAGS], with no command */
extern const struct opt open_opts[];

/* The entries of the table. */
extern const struct opt agent_opts[], try_opts[], maelstrom_opts[];
extern const struct opt labs_opts[], run_opts[], tasks_opts[], task_opts[], grade_opts[];
extern const struct opt incidents_opts[];
extern const struct opt sandbox_opts[], status_opts[], show_opts[], why_opts[], timeline_opts[],
    log_opts[], runs_opts[], replay_opts[], fork_opts[], share_opts[], link_opts[],
    recordings_opts[], export_opts[], gallery_opts[], notebook_opts[], end_opts[], no_opts[],
    sim_opts[], check_opts[], figure_opts[];
int agent_main(const struct cli_command *c, int argc, char **argv);
int labs_main(const struct cli_command *c, int argc, char **argv);
extern const struct opt guide_opts[];
int guide_main(const struct cli_command *c, int argc, char **argv);
int run_main(const struct cli_command *c, int argc, char **argv);
int tasks_main(const struct cli_command *c, int argc, char **argv);
int task_main(const struct cli_command *c, int argc, char **argv);
int grade_main(const struct cli_command *c, int argc, char **argv);
int sandbox_main(const struct cli_command *c, int argc, char **argv);
int try_main(const struct cli_command *c, int argc, char **argv);
void try_print_workloads(void); /* For its help. */
extern const struct opt debug_opts[];
int doctor_main(const struct cli_command *c, int argc, char **argv);
int debug_main(const struct cli_command *c, int argc, char **argv);
int maelstrom_main(const struct cli_command *c, int argc, char **argv);
int status_main(const struct cli_command *c, int argc, char **argv);
int show_main(const struct cli_command *c, int argc, char **argv);
int incidents_main(const struct cli_command *c, int argc, char **argv);
int why_main(const struct cli_command *c, int argc, char **argv);
int timeline_main(const struct cli_command *c, int argc, char **argv);
int log_main(const struct cli_command *c, int argc, char **argv);
int runs_main(const struct cli_command *c, int argc, char **argv);
int recordings_main(const struct cli_command *c, int argc, char **argv);
int replay_main(const struct cli_command *c, int argc, char **argv);
int fork_main(const struct cli_command *c, int argc, char **argv);
int share_main(const struct cli_command *c, int argc, char **argv);
int open_link_main(const struct cli_command *c, int argc, char **argv); /* orrery open LINK */
int export_main(const struct cli_command *c, int argc, char **argv);
int gallery_main(const struct cli_command *c, int argc, char **argv);
int notebook_main(const struct cli_command *c, int argc, char **argv);
extern const struct opt new_opts[], assignments_opts[];
int assignments_main(const struct cli_command *c, int argc, char **argv);
int new_main(const struct cli_command *c, int argc, char **argv);
int sim_main(const struct cli_command *c, int argc, char **argv);
extern const struct opt explore_opts[];
int explore_main(const struct cli_command *c, int argc, char **argv);
int check_main(const struct cli_command *c, int argc, char **argv);
int figure_main(const struct cli_command *c, int argc, char **argv);
extern const struct opt model_opts[];
int model_main(const struct cli_command *c, int argc, char **argv);
int end_main(const struct cli_command *c, int argc, char **argv);
int completion_main(const struct cli_command *c, int argc, char **argv);
int help_main(const struct cli_command *c, int argc, char **argv);

#endif
