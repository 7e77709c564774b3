/* Tests an unchanged solution of MIT 6.5840's Raft, kvraft or shardkv lab. The parts are
 * assignments in adapters/mit/parts. They are not listed with the others, because they have no
 * starter program and no statement of their own. */
#ifndef ORRERY_CLI_PROGRAMS_MIT_RAFT_H
#define ORRERY_CLI_PROGRAMS_MIT_RAFT_H

#include "course/assignment.h"
#include "course/try_case.h"

/* Builds the solution, and loads the parts that `name` selects and that the solution has written.
 * Returns EXIT_DONE if there is at least one. Otherwise, it prints the reason and returns the exit
 * code. */
int mit_raft_open(struct assignments *parts, const char *name, const char *const *program);
/* A part ends with a scenario in which the adapter stages schedules that exploit broken rules. */
bool mit_raft_is_staged(const struct try_options *o);
/* Undoes the flags that choose nodes and faults, because a staged schedule has its own. */
void mit_raft_keep_staging(struct try_options *o);
void mit_raft_note_suspicion(const struct try_warning *warning);
/* Adds crashes to a staged scenario if only a crash can prove an earlier warning right. */
void mit_raft_stage_suspicions(struct try_options *o);
bool mit_raft_suspects_broken_rule(void);
/* Returns false if an earlier warning has named the same line of the solution. */
bool mit_raft_remember_warning(const struct try_warning *warning);
/* Returns how many seeds to add to a test that has passed with a warning. */
uint64_t mit_raft_seeds_after_warning(const struct try_options *o,
                                      const struct try_warning *warning);
/* Says which of the selected parts were left out because they are not written yet. Returns the
 * exit code for the whole test, given the `code` of the parts that ran. */
int mit_raft_finish(int code);

/* Returns whether the failure of a key/value lab in the test `failed` disappears without the
 * adapter's delays of goroutines. `whole` is the same test before shrinking. */
bool mit_raft_needs_delays(const struct try_options *failed, const struct try_options *whole,
                           uint64_t seeds_tried, struct sim_programs *programs);

#endif
