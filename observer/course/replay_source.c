/* Turns a stack that a launcher has reported into excerpts of the user's source files. */
#include "course/replay.h"

#include "base/lines.h"
#include "base/must.h"
#include "base/utf8.h"
#include "codec/json.h"
#include "source.pb-c.h"
#include "storage/files.h"

#include <stdlib.h>

enum { FRAMES_MAX = 3, LINES_BEFORE = 8, LINES_AFTER = 3, TEXT_MAX = 400, FILE_MAX = 4 << 20 };

static char *printable_copy(struct bytes text)
{
    text.len = text.len < TEXT_MAX ? text.len : TEXT_MAX;
    return utf8_printable(text, false, must_alloc(text.len + 1, 1));
}

static void *new_message(const ProtobufCMessageDescriptor *type)
{
    void *m = must_alloc(1, type->sizeof_message);
    protobuf_c_message_init(type, m);
    return m;
}

static void add_line(Orrery__SourceFunction *f, struct bytes text)
{
    Orrery__SourceLine *line = f->lines[f->n_lines++] =
        new_message(&orrery__source_line__descriptor);
    text.len -= text.len > 0 && text.base[text.len - 1] == '\r';
    line->tokens = must_alloc(1, sizeof(Orrery__SourceToken *));
    line->tokens[line->n_tokens++] = new_message(&orrery__source_token__descriptor);
    line->tokens[0]->text = printable_copy(text);
}

static Orrery__SourceFunction *read_excerpt(const char *path, uint32_t marked)
{
    Orrery__SourceFunction *f = new_message(&orrery__source_function__descriptor);
    const char *slash = strrchr(path, '/');
    struct buf file = {0};
    char why[600];
    (void)file_read(path, FILE_MAX, &file, why, sizeof why);
    f->path = must_copy(slash ? slash + 1 : path);
    f->first_line = marked > LINES_BEFORE ? marked - LINES_BEFORE : 1;
    f->lines = must_alloc(LINES_BEFORE + 1 + LINES_AFTER, sizeof(Orrery__SourceLine *));
    struct bytes rest = buf_bytes(&file), text;
    for (uint32_t i = 1; i <= marked + LINES_AFTER && lines_next(&rest, &text); i++)
        if (i >= f->first_line)
            add_line(f, text);
    buf_free(&file);
    return f;
}

static void add_frame(Orrery__SourceSite *site, const struct json *reported)
{
    int64_t line = 0;
    const struct json *file = reported->n == 3 ? reported->first : NULL;
    if (!file || !json_int(file->next, &line) || line < 1 || line > FILE_MAX)
        return;
    char *path = printable_copy(file->text);
    Orrery__SourceFrame *frame = new_message(&orrery__source_frame__descriptor);
    frame->line = (uint32_t)line;
    frame->function = read_excerpt(path, frame->line);
    frame->function->name = printable_copy(file->next->next->text);
    site->frames[site->n_frames++] = frame;
    free(path);
}

Orrery__SourceSite *replay_read_source(const struct replay_pass *pass)
{
    if (pass->stack.len == 0)
        return NULL;
    struct arena arena;
    arena_init(&arena, 1 << 20);
    const struct json *frames = json_parse(&arena, buf_bytes(&pass->stack), JSON_ALL, NULL);
    Orrery__SourceSite *site = new_message(&orrery__source_site__descriptor);
    site->frames = must_alloc(FRAMES_MAX, sizeof(Orrery__SourceFrame *));
    for (const struct json *f = frames ? frames->first : NULL; f && site->n_frames < FRAMES_MAX;
         f = f->next)
        add_frame(site, f);
    arena_free(&arena);
    if (site->n_frames > 0)
        return site;
    orrery__source_site__free_unpacked(site, NULL);
    return NULL;
}
