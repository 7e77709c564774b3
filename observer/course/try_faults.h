/* Plays a test's fault plan. Every way of running a test uses this, so a seed has the same faults
 * in all of them. */
#ifndef ORRERY_COURSE_TRY_FAULTS_H
#define ORRERY_COURSE_TRY_FAULTS_H

#include "course/try_notice.h"
#include "course/try_options.h"

struct session;

/* Do not move this struct, because the adversary points to the plan. */
struct try_faults {
    const struct try_options *options;
    struct session *session;
    void (*injected)(void *ctx, const char *description);
    void *ctx;

    struct trial plan;
    struct adversary *adversary;
    struct trial_line *lines;
    size_t n_lines, played, commands;
    nsec started_ns; /* When the clients started. */
    bool started, recovering, ended;
    bool repairs_disks; /* Undoing the manual faults must also repair the disks. */
};

void try_faults_init(struct try_faults *f, const struct try_options *o, struct session *s,
                     void (*injected)(void *ctx, const char *description), void *ctx);
/* Call this for every event, with its notice. */
void try_faults_observe(struct try_faults *f, const struct entry *e, enum notice_kind notice);
/* Injects the faults that are due. Once the clients stop, which may be early, it cancels the
 * remaining faults and repairs the cluster for the final reads. Returns true in that one call. */
bool try_faults_advance(struct try_faults *f);
void try_faults_free(struct try_faults *f);

#endif
