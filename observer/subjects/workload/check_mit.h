/* What the checks of MIT's Raft lab and of its key/value labs have in common. */
#ifndef ORRERY_SUBJECTS_WORKLOAD_CHECK_MIT_H
#define ORRERY_SUBJECTS_WORKLOAD_CHECK_MIT_H

#include "subjects/workload/check_reports.h"

/* Groups count from 0. Without shards, there is only one. */
static inline uint32_t mit_group_of(const struct run *r, uint32_t node)
{
    return r->sharded ? (node - 1) / ADAPTER_GROUP_SIZE : 0;
}

/* Returns a string field, or "" if there is none. The result lasts until r->arena is cleared. */
const char *mit_read_text(struct run *r, const struct json *body, const char *key);
/* Compares the leaders and the applied commands within each group. Returns false if events are
 * missing. */
bool mit_check_replicas(struct run *r);

/* Adds a diagnosis of the adapter to a warning about gob (see check_mit_gob.c). */
void mit_warn_about_gob(struct run *r, const struct json *body, uint64_t event);
/* Checks the Clerks' results against the course's model (see check_mit_kv_history.c). */
void mit_kv_check_history(struct run *r);

/* The functions below are defined in check_mit_kv.c. */
const char *mit_kv_read_field(struct run *r, struct stored message, const char *key);
/* Returns one of the texts that the adapter adds to a reply for the sake of explanations. */
const char *mit_kv_read_detail(struct run *r, const struct call *c, const char *key);
bool mit_kv_has_detail(struct run *r, const struct call *c, const char *key);
/* Returns -1 if the request has no key. */
int64_t mit_kv_read_key(struct run *r, const struct call *c);
/* Returns the server that had the last word in a call, or 0. */
uint32_t mit_kv_find_server(struct run *r, const struct call *c);
/* Quotes the RPCs that the reply to `c` lists, and later cites the server's side of the last. */
void mit_kv_explain_attempts(struct run *r, struct property *p, const struct call *c);
/* Lists the last moves of a key's shard by changes that ended after `after` and began before
 * `before`. Both are events. */
void mit_kv_explain_moves(struct run *r, struct property *p, int64_t key, uint64_t after,
                          uint64_t before);

#endif
