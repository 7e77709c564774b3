/* With the setting retry_ms, the clients of lin-kv and raft-kv add to counters, and they repeat
 * each request until some node answers it. Network faults never touch clients, so the clients also
 * imitate a network that loses replies and delivers late copies of requests. With several groups,
 * they move shards between the groups. */
#ifndef ORRERY_WORKLOAD_RETRY_H
#define ORRERY_WORKLOAD_RETRY_H

#include "clients.h"

/* Builds the request of an `ask` command for the worker's node. `number` is a key or a shard.
 * Returns NULL and appends the reason to `why` if the request cannot be sent. */
const struct rpc *retry_build_manual(struct clients *c, struct worker *w, struct bytes type,
                                     uint32_t number, struct buf *fields, struct buf *why);

/* Plans the worker's new request, and chooses the node that gets the first attempt. */
void retry_begin(struct clients *c, struct worker *w, struct out *out);

/* These three functions return true if the operation stays open. */
bool retry_handle_timeout(struct clients *c, struct worker *w, struct out *out);
bool retry_handle_error(struct clients *c, struct worker *w, node_id from, int64_t code);
bool retry_handle_success(struct clients *c, struct worker *w, node_id from, struct bytes reply,
                          struct out *out);

void retry_send_due_copies(struct clients *c, struct out *out);

#endif
