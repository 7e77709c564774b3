/* What differs between the languages of client ports: where a request ends, how a refusal is
 * worded, and what becomes of the connection behind it. */
#ifndef ORRERY_CLIENTS_LANGUAGE_H
#define ORRERY_CLIENTS_LANGUAGE_H

#include "codec/resp.h"
#include "core/core.h"

enum heard {
    HEARD_PART,    /* The rest is still to come. */
    HEARD_REQUEST, /* `frame` is a whole one, or empty: it says nothing. */
    HEARD_LAST,    /* The same, and the client wants to be left behind it. */
    HEARD_WRONG,   /* `frame` is what is answered, maybe nothing; then the connection ends. */
};

/* Where the reader of one connection stands; zeroed to begin. */
struct hearing {
    struct resp_scan scan;
    struct buf text; /* What a frame may point to, beside the input. */
    size_t weight;   /* Bytes that a request and its answer take; 0: little. */
};

struct language {
    /* Looks for a request at the beginning of `in`, which is given again, with more, until it is
     * whole. `frame` is valid until the next call, and as long as `in`. */
    enum heard (*hear)(struct hearing *h, struct bytes in, size_t *used, struct bytes *frame);
    const char *too_many; /* Said to a client for whom there is no room. */
    /* Whether the protocol needs to know where this request came from. The client's IP address is
     * then appended to the request as text, so recordings keep it too. NULL means never. */
    bool (*needs_address)(struct bytes frame);
};

const struct language *language_of(enum client_language language); /* Not of CLIENTS_NONE. */

#endif
