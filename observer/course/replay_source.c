/* Turns a launcher's stack or a crash's stack trace into excerpts of the user's source files. */
#include "course/replay.h"

#include "base/lines.h"
#include "base/must.h"
#include "base/utf8.h"
#include "codec/json.h"
#include "source.pb-c.h"
#include "storage/files.h"

#include <stdio.h>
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
    struct buf file = {0};
    char why[600];
    (void)file_read(path, FILE_MAX, &file, why, sizeof why);
    f->path = must_copy(path);
    f->first_line = marked > LINES_BEFORE ? marked - LINES_BEFORE : 1;
    f->lines = must_alloc(LINES_BEFORE + 1 + LINES_AFTER, sizeof(Orrery__SourceLine *));
    struct bytes rest = buf_bytes(&file), text;
    for (uint32_t i = 1; i <= marked + LINES_AFTER && lines_next(&rest, &text); i++)
        if (i >= f->first_line)
            add_line(f, text);
    buf_free(&file);
    return f;
}

static void add_frame(Orrery__SourceSite *site, struct bytes file, int64_t line, struct bytes name)
{
    if (line < 1 || line > FILE_MAX || site->n_frames == FRAMES_MAX)
        return;
    char *path = printable_copy(file);
    Orrery__SourceFrame *frame = new_message(&orrery__source_frame__descriptor);
    frame->line = (uint32_t)line;
    frame->function = read_excerpt(path, frame->line);
    frame->function->name = printable_copy(name);
    site->frames[site->n_frames++] = frame;
    free(path);
}

static void add_reported_frames(Orrery__SourceSite *site, struct bytes stack)
{
    struct arena arena;
    int64_t line;
    arena_init(&arena, 1 << 20);
    const struct json *frames = json_parse(&arena, stack, JSON_ALL, NULL);
    for (const struct json *f = frames ? frames->first : NULL; f; f = f->next)
        if (f->n == 3 && f->first && json_int(f->first->next, &line))
            add_frame(site, f->first->text, line, f->first->next->next->text);
    arena_free(&arena);
}

struct printed_frame {
    char path[TEXT_MAX + 1], line[10], name[100];
};

/* Parses a line of a Python or Node.js stack trace. Returns false unless it is the user's code. */
static bool parse_own_frame(struct bytes line, struct printed_frame *f)
{
    static const char *const libraries[] = {"/lib/python",    "/lib64/python", "-packages/",
                                            "/node_modules/", "/launchers/",   "/orrery.py",
                                            "/orrery.js"};
    char *text = printable_copy(line);
    const char *path = strchr(text, '/'), *name_end = strstr(text, " (");
    *f = (struct printed_frame){.name = "<anonymous>"};
    bool own =
        sscanf(text, " File \"%400[^\"]\", line %9[0-9], in %99s", f->path, f->line, f->name) >= 2;
    if (!own && line_starts_with(line, "    at ") && path && strchr(" (:", path[-1])) {
        const char *name = text + strlen("    at ");
        own = sscanf(path, "%400[^:]:%9[0-9]", f->path, f->line) == 2;
        if (name_end && name_end > name && name_end < path)
            (void)snprintf(f->name, sizeof f->name, "%.*s", (int)(name_end - name), name);
    }
    for (size_t i = 0; i < sizeof libraries / sizeof *libraries; i++)
        own = own && !strstr(f->path, libraries[i]);
    free(text);
    return own && f->path[0] == '/';
}

/* Adds the innermost frames of the log's last stack trace. Python prints them last, and Node.js
 * prints them first. */
static void add_crash_frames(Orrery__SourceSite *site, struct bytes log, bool innermost_last)
{
    struct printed_frame kept[FRAMES_MAX] = {0}, f; /* The innermost frame is kept[0]. */
    size_t n = 0;
    bool in_trace = false;
    for (struct bytes line; lines_next(&log, &line);) {
        in_trace = in_trace && line_starts_with(line, " ");
        if (!parse_own_frame(line, &f))
            continue;
        n = in_trace ? n : 0;
        in_trace = true;
        if (innermost_last)
            memmove(kept + 1, kept, sizeof kept - sizeof *kept);
        if (innermost_last || n < FRAMES_MAX)
            kept[innermost_last ? 0 : n] = f;
        n += n < FRAMES_MAX;
    }
    while (n-- > 0)
        add_frame(site, bytes_str(kept[n].path), strtol(kept[n].line, NULL, 10),
                  bytes_str(kept[n].name));
}

/* Makes a path relative to the program's folder. A file outside it keeps only its name. */
static void shorten_path(char *path, struct bytes folder)
{
    const char *slash = strrchr(path, '/'), *rest = slash ? slash + 1 : path;
    if (folder.len > 1 && strlen(path) > folder.len && memcmp(path, folder.base, folder.len) == 0)
        rest = path + folder.len;
    memmove(path, rest, strlen(rest) + 1);
}

Orrery__SourceSite *replay_read_source(const struct replay_pass *pass)
{
    Orrery__SourceSite *site = new_message(&orrery__source_site__descriptor);
    site->frames = must_alloc(FRAMES_MAX, sizeof(Orrery__SourceFrame *));
    if (pass->crash_log.len > 0)
        add_crash_frames(site, buf_bytes(&pass->crash_log), pass->launcher == REPLAY_PYTHON);
    else if (pass->stack.len > 0)
        add_reported_frames(site, buf_bytes(&pass->stack));
    for (size_t i = 0; i < site->n_frames; i++)
        shorten_path(site->frames[i]->function->path, buf_bytes(&pass->folder));
    if (site->n_frames > 0)
        return site;
    orrery__source_site__free_unpacked(site, NULL);
    return NULL;
}
