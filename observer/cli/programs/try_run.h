/* Runs a test of the user's program on real processes or in the simulator. It plays the fault plan,
 * prints progress and protocol mistakes as they happen, and checks the events. */
#ifndef ORRERY_CLI_TRY_RUN_H
#define ORRERY_CLI_TRY_RUN_H

#include "check/report.h"
#include "course/try_options.h"

struct run_script_player;
struct session;
struct session_options;

struct try_result {
    const char *run; /* The name of the run. */
    uint64_t seed;
    const char *recording; /* The path of the recording, or "" if there is none. */
    const struct check *check;
    struct timeline *timeline;
    bool finished; /* The workload reached its end. */
    bool broken;   /* A program crashed, or it never became ready. */
};

/* Returns the test's verdict. A test that was stopped early can fail, but it cannot pass. */
enum verdict try_result_verdict(const struct try_result *result);
/* Returns a summary such as "The test passed." */
const char *try_result_sentence(const struct try_result *result);

struct try_client {
    /* Reports the test's result and returns the exit code. It is called once, and `result` is valid
     * only during the call. */
    int (*report)(void *ctx, const struct try_result *result);
    /* The following callbacks may be NULL. */
    void (*history)(void *ctx, struct bytes text);
    void (*logged)(void *ctx, uint32_t node, struct bytes line);
    /* Replaces the lines that introduce a test. */
    void (*heading)(void *ctx, struct session *session, const char *url);
    /* Called regularly. `finishing` is true once the clients have stopped sending requests. */
    void (*ticked)(void *ctx, struct session *session, bool finishing);
    void *ctx;
    /* Whether to print every sent message and every received message. */
    bool log_sends, log_receives;
    struct run_script_player *player; /* Plays a script in the run, or is NULL. */
    /* NULL, or the cluster of a recorded run, whose script then gives every command. */
    const struct session_options *recorded;
    bool rushes; /* Simulate a sandbox as fast as possible. */
};

/* Runs the test and returns the exit code from `client->report`. If the cluster cannot start, this
 * prints the reason and returns -1. */
int try_run(const struct try_options *options, const struct try_client *client);

#endif
