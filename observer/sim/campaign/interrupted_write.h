/* Plans the fault interrupted-write, which tests what a restarted node remembers about a write or a
 * ballot that was still in progress.
 *
 * The plan needs no knowledge of a program's messages. The first round of a write leaves at once,
 * whereas the round that carries the value must wait for replies. A delay that begins shortly after
 * the request therefore holds back only that second round. */
#ifndef ORRERY_SIM_INTERRUPTED_WRITE_H
#define ORRERY_SIM_INTERRUPTED_WRITE_H

#include "sim/campaign/nemesis.h"

/* Adds the commands for one episode. `order` lists the nodes in random order. The episode is
 * skipped if it is too short or if there are fewer than three nodes. */
void interrupted_write_add(struct trial *t, const struct nemesis_episode *f, const uint32_t *order,
                           uint32_t nodes, struct random *r);

#endif
