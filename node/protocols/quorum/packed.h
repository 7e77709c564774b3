/* What goes with every request, packed by hand: the library took a quarter of a coordinator's
 * instructions for it. The bytes are those that it would make of the same message, and live as long
 * as the step. What comes from others is still read by the library.
 *
 * Where there is a `struct dvv`, it takes the place of the message's own list of entries. */
#ifndef ORRERY_QUORUM_PACKED_H
#define ORRERY_QUORUM_PACKED_H

#include "core/core.h"
#include "modules/dvv.h"
#include "quorum.pb-c.h"

/* Each within a Message. */
struct bytes packed_store(const Quorum__Store *m, const struct dvv *versions, struct out *out);
struct bytes packed_done(const Quorum__Done *m, struct out *out);
struct bytes packed_fetch(const Quorum__Fetch *m, struct out *out);
struct bytes packed_found(const Quorum__Found *m, const struct dvv *versions, struct out *out);

/* Traces. */
struct bytes packed_asked(const Quorum__Asked *m, struct out *out);
struct bytes packed_writes(const Quorum__Writes *m, const struct dvv *seen, struct out *out);
struct bytes packed_stored(const Quorum__Stored *m, struct out *out);
struct bytes packed_confirmed(const Quorum__Confirmed *m, struct out *out);
struct bytes packed_answered(const Quorum__Answered *m, struct out *out);

#endif
