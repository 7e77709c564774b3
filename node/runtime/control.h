/* The socket to the agent: frames of [length, 4 bytes little-endian][message]. */
#ifndef ORRERY_RUNTIME_CONTROL_H
#define ORRERY_RUNTIME_CONTROL_H

#include "base/bytes.h"
#include "node.pb-c.h"
#include "runtime/loop.h"

enum { CONTROL_FRAME_MAX = 16 << 20 };

/* The message is valid only during the call. */
typedef void control_handler(void *ctx, const Orrery__ToNode *message);

struct control {
    struct loop *loop;
    int fd;
    uv_poll_t poll;
    struct buf in;
    size_t taken; /* The number of bytes of `in` that were already passed to `got`. */
    control_handler *got;
    void (*gone)(void *ctx, const char *why); /* The agent ended, or talks nonsense. */
    void *ctx;
};

/* loop, fd, got, gone and ctx are set by the caller. 0, or an error of libuv. */
int control_open(struct control *c);
void control_hear(struct control *c); /* What it was told already, before its turn. */
/* Shows the next waiting messages without consuming them. It may be called from within `got`. */
void control_peek(const struct control *c, control_handler *handle, void *ctx);
void control_close(struct control *c);
void control_send(struct control *c, const Orrery__FromNode *message); /* Waits until it is out. */

#endif
