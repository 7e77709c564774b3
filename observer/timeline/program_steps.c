#include "timeline/program_steps.h"

#include "timeline/inside.h"

#include <string.h>

enum { FIRST_BLOB_ID = 1 << 24, BLOB_BYTES = 1 << 20, BYTES_MAX = PROGRAM_STEPS_MIB_MAX << 20 };

void program_steps_save(struct timeline *t, uint64_t now_us, Orrery__ProgramStep *step)
{
    struct program_steps_writer *w = &t->steps;
    Orrery__ProgramSteps one = ORRERY__PROGRAM_STEPS__INIT;
    one.steps = &step;
    one.n_steps = 1;
    step->elapsed_us = now_us - w->last_us;
    w->last_us = now_us;
    size_t size = orrery__program_steps__get_packed_size(&one);
    w->bytes += size;
    /* Concatenating packed messages concatenates their lists. */
    if (w->bytes <= BYTES_MAX)
        (void)orrery__program_steps__pack(&one, buf_extend(&w->pending, size));
    if (w->pending.len >= BLOB_BYTES)
        program_steps_flush(t);
}

void program_steps_flush(struct timeline *t)
{
    struct program_steps_writer *w = &t->steps;
    if (w->pending.len > 0)
        (void)timeline_put_blob(t, FIRST_BLOB_ID + w->blobs++,
                                orrery__program_steps__descriptor.name, buf_bytes(&w->pending));
    buf_free(&w->pending);
}

static bool is_valid_message(ProtobufCBinaryData m)
{
    return m.len == 0 || (m.data[0] == '{' && !memchr(m.data, '\n', m.len));
}

void program_steps_read(struct timeline *t,
                        void (*each)(void *ctx, uint64_t now_us, const Orrery__ProgramStep *step),
                        void *ctx)
{
    struct buf type = {0}, body = {0};
    uint64_t now_us = 0, bytes = 0;
    bool valid = true;
    program_steps_flush(t);
    for (uint64_t id = FIRST_BLOB_ID; valid && timeline_blob(t, id, &type, &body) == 0; id++) {
        bytes += body.len;
        /* A blob exceeds BLOB_BYTES by at most one step, whose input may be a whole disk. */
        bool fits = bytes <= BYTES_MAX && body.len <= BYTES_MAX / 3;
        Orrery__ProgramSteps *all =
            fits ? orrery__program_steps__unpack(NULL, body.len, body.base) : NULL;
        valid = all != NULL;
        for (size_t i = 0; valid && i < all->n_steps; i++) {
            now_us += all->steps[i]->elapsed_us;
            valid = is_valid_message(all->steps[i]->message);
            if (valid)
                each(ctx, now_us, all->steps[i]);
        }
        orrery__program_steps__free_unpacked(all, NULL);
    }
    buf_free(&type);
    buf_free(&body);
}
