/* Describes the anomalies that several replicated stores have in common. */
#ifndef ORRERY_INCIDENTS_HARMS_H
#define ORRERY_INCIDENTS_HARMS_H

#include "incidents/narrator.h"

/* Returns when the client sent the request that the current node has just received. A read that
 * waited for a paused node is not stale for missing the writes that were made in the meantime. */
uint64_t request_sent_ns(const struct tracker *t);

bool disk_rejects_writes(const struct tracker *t, uint32_t node);

/* Reports that the current node returned `value`, although `writer` had acknowledged a newer write
 * before the read began. `read` and `cause` are the incidents that show this, and may be NULL. */
void report_stale_read(struct tracker *t, struct incident *read, struct incident *cause,
                       const char *key, const char *value, uint32_t writer);

/* Opens the outcome of the current node's stale read, or closes it after a fresh read of the same
 * key. `key` is any number that identifies the key. */
void open_stale_read(struct tracker *t, uint32_t key, struct causes causes);
void close_stale_read(struct tracker *t, uint32_t key);

/* Opens the outcome of a stale read that `writer` could not prevent by sending its write, and
 * returns the incident of the newest cause. */
struct incident *report_missed_write_of_key(struct tracker *t, uint32_t key, uint32_t writer,
                                            uint64_t written_ns);

/* Records the faults and settings without which the data that `x` reports as lost would have
 * survived. `x` may be NULL. */
void blame_loss(struct tracker *t, struct incident *x, struct causes causes);

struct overwrite {
    const char *key, *value; /* The acknowledged write that was lost. */
    uint32_t incident, writer;
    uint64_t written_ns;
    uint32_t winner; /* The node that wrote the surviving value without knowing the lost one. */
    bool winner_is_older; /* In real time, the surviving value was written first. */
};

/* Reports that last-write-wins has discarded an acknowledged write on the current node. */
void report_overwrite(struct tracker *t, struct overwrite lost);

/* Reports that the removal `x` took the last copy of a write that `writer` had acknowledged. */
void report_loss_by_removal(struct tracker *t, struct incident *x, uint32_t writer);
/* Likewise, but only warns if the write may still be waiting in a paused replica's socket. */
void report_loss_unless_queued(struct tracker *t, struct incident *x, uint32_t writer,
                               uint64_t written_ns);

#endif
