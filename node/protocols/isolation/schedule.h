/* Schedules in textbook notation, such as "x=100 r1(x) r2(x) w1(x+10) c1 w2(x+20) c2". Each one
 * runs on a database of its own, so its result depends only on its text and on the mode. */
#ifndef ORRERY_ISOLATION_SCHEDULE_H
#define ORRERY_ISOLATION_SCHEDULE_H

#include "protocols/isolation/database.h"

enum { SCHEDULE_TXNS_MAX = 6, SCHEDULE_OPERATIONS_MAX = 32, SCHEDULE_KEYS_MAX = 8 };
enum { SCHEDULE_ERROR_SIZE = 200 };

struct operation {
    uint32_t txn;
    Isolation__Action action;
    struct text key, value;
    int32_t amount;
    bool done;
};

struct schedule {
    struct {
        struct text key, value;
    } initial[SCHEDULE_KEYS_MAX];
    uint32_t n_keys;
    struct operation operations[SCHEDULE_OPERATIONS_MAX];
    uint32_t n_operations;
};

struct runner {
    struct database db;
    struct schedule schedule;
    struct txn txns[SCHEDULE_TXNS_MAX];
    uint32_t edition;
    nsec next_step; /* NSEC_NEVER unless a schedule is running. */
};

/* Appends the words to the schedule. On an error, it returns false with a message in `why`, and
 * the caller must discard the schedule. */
bool schedule_parse(struct schedule *schedule, const struct bytes *words, uint32_t n_words,
                    uint32_t edition, char why[SCHEDULE_ERROR_SIZE]);

/* Handles the commands `run` and `continue`. */
void runner_handle_command(struct runner *runner, const struct input *in, struct out *out);
void runner_run_due(struct runner *runner, nsec now, struct out *out);

#endif
