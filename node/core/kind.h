/* What a frame between nodes carries, by the name that its protocol gives it. */
#ifndef ORRERY_CORE_KIND_H
#define ORRERY_CORE_KIND_H

#include "core/host.h"

/* "RequestVote", or the `type` of a message that has this field instead of a oneof; "" when it
 * cannot be told. Lives as long as the program. */
const char *frame_kind(const struct host *h, struct bytes frame);

#endif
