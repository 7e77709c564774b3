#include "cli/common/export_html.h"

#include "io/loop.h"
#include "session/session.h"
#include "web/single.h"

const struct file_kind exported_page_kind = {"an exported page", .matches = single_page_is};

struct looking {
    struct session *session;
    uint64_t until;
    struct buf *carried;
    struct carried_figures *figures;
    char *why;
    size_t why_size;
    bool made;
};

/* Once the recording is open, all there is to know of it is known. */
static void ready(void *ctx, bool up, const char *sentence)
{
    struct looking *l = ctx;
    (void)up;
    (void)sentence;
    Orrery__Status *status = session_status(l->session);
    l->made = carried_make(session_view(l->session), status, l->until, l->carried, l->figures,
                           l->why, l->why_size);
    orrery__status__free_unpacked(status, NULL);
    session_end(l->session);
}

static void ended(void *ctx)
{
    (void)ctx;
}

bool export_carried(const char *recording, uint64_t until, struct buf *into,
                    struct carried_figures *figures, char *why, size_t why_size)
{
    struct uv_loop_s *loop = event_loop_new();
    struct looking l = {
        .until = until, .carried = into, .figures = figures, .why = why, .why_size = why_size};
    const struct session_options options = {
        .pace = 1, .replay = recording, .ready = ready, .ended = ended, .ctx = &l};
    l.session = session_new(loop, &options, why, why_size);
    event_loop_free(loop);
    if (l.session)
        session_free(l.session);
    return l.made;
}

bool export_html(const char *recording, uint64_t until, struct buf *into,
                 struct carried_figures *figures, char *why, size_t why_size)
{
    struct buf carried = {0};
    bool made = export_carried(recording, until, &carried, figures, why, why_size) &&
                single_page_make(buf_bytes(&carried), into, why, why_size);
    buf_free(&carried);
    return made;
}

uint64_t export_html_end(const struct timeline *t)
{
    uint64_t last = timeline_oldest(t) + CARRIED_ENTRIES_MAX - 1;
    return last < timeline_newest(t) ? last : 0;
}
