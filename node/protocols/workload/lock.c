/* In the lock workload, a worker acquires the lock, holds it briefly and releases it. The lock and
 * unlock requests count as one operation, so skipping an operation cannot leave the lock held. */
#include "clients.h"

enum { LONG_HOLD_EVERY = 10 };

struct lock_clients {
    uint64_t grants;
    struct rpc first_unlock; /* Its delay is a setting. */
};

static const struct rpc lock = {.type = "lock"};
static const struct rpc unlock = {.type = "unlock", .auxiliary = true, .delay_ms = 20};
static const struct rpc late_unlock = {.type = "unlock", .auxiliary = true, .delay_ms = 4000};

static const struct rpc *generate_request(struct clients *c, const struct worker *w,
                                          struct random *r, struct buf *fields)
{
    (void)c;
    (void)w;
    (void)r;
    (void)fields;
    return &lock;
}

static const struct rpc *unlock_request_if_acquired(struct clients *c, struct worker *w,
                                                    const struct rpc *rpc, Workload__Type type,
                                                    const struct json *request,
                                                    const struct json *reply, struct buf *fields)
{
    struct lock_clients *s = c->state;
    (void)w;
    (void)request;
    (void)reply;
    (void)fields;
    if (rpc != &lock || type != WORKLOAD__TYPE__OK)
        return NULL;
    if (s->grants == 0 && c->settings.first_hold_ms) {
        s->grants++;
        s->first_unlock = unlock;
        s->first_unlock.delay_ms = c->settings.first_hold_ms;
        return &s->first_unlock;
    }
    bool long_hold = s->grants++ % LONG_HOLD_EVERY == 0;
    return long_hold && c->settings.long_holds ? &late_unlock : &unlock;
}

const struct workload workload_lock = {.size = sizeof(struct lock_clients),
                                       .generate = generate_request,
                                       .completed = unlock_request_if_acquired};
