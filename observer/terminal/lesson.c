/* Draws a lab's current step or a task's checklist in the pane below the diagram. The prompt is
 * always visible, and text that does not fit above it is shown a page at a time. */
#include "terminal/view.h"

#include "base/must.h"

#include <stdlib.h>
#include <string.h>

enum { PARAGRAPH_LINES_MAX = 40, PROMPT_LINES_MAX = 3 };

static bool replace_text(char **kept, const char *text)
{
    bool changed = !*kept || strcmp(*kept, text) != 0;
    free(*kept);
    *kept = must_copy(text);
    return changed;
}

static node_set nodes_of(const struct terminal_lesson *lesson)
{
    node_set nodes = 0;
    for (size_t i = 0; i < lesson->n_nodes; i++) {
        if (!node_bit(lesson->nodes[i]))
            return ALL_LANES;
        nodes |= node_bit(lesson->nodes[i]);
    }
    return nodes;
}

void view_lesson(struct view *v, const struct terminal_lesson *lesson)
{
    struct lesson *l = &v->lesson;
    size_t same = 0;
    while (l->text && l->text[same] && l->text[same] == lesson->text[same])
        same++;
    if (replace_text(&l->text, lesson->text))
        l->changed_at = same + 1;
    replace_text(&l->title, lesson->title);
    replace_text(&l->prompt, lesson->prompt);
    l->continues = lesson->continues;
    l->answer_keys = lesson->answer_keys;
    if (l->nodes != nodes_of(lesson)) {
        l->nodes = nodes_of(lesson);
        view_show_nodes(v, l->nodes);
    }
    l->watchers = lesson->replay.watchers;
    l->is_walkthrough = lesson->is_walkthrough;
    l->drawn_length = lesson->drawn_length;
    l->has_replay = lesson->replay.n_captions > 0;
    l->diagram = l->diagram ? l->diagram : step_diagram_new();
    if (l->has_replay)
        step_diagram_update(l->diagram, &v->model, &lesson->replay,
                            sequence_lanes_that_fit(v->width));
    v->dirty = true;
}

void lesson_free(struct lesson *l)
{
    free(l->title);
    free(l->text);
    free(l->prompt);
    step_diagram_free(l->diagram);
}

static int paragraph_style(const char *text)
{
    if (text[0] == '!' || strncmp(text, "[!]", 3) == 0)
        return STYLE_FAULT;
    if (strncmp(text, "[x]", 3) == 0)
        return STYLE_PROVEN;
    return strchr("?=>", text[0]) ? STYLE_INK | STYLE_BOLD : STYLE_INK;
}

/* Draws the paragraphs that start within the first `length` bytes, and returns their height. If
 * there is no canvas, it only measures them. */
static int draw_text(const char *text, size_t length, struct canvas *c, int width)
{
    char *copy = must_copy(text), *rest = copy;
    int y = 0;
    while (rest && *rest && (size_t)(rest - copy) < length) {
        const char *paragraph = strsep(&rest, "\n");
        y += canvas_wrap(c, 1, y, width - 2, PARAGRAPH_LINES_MAX, paragraph,
                         paragraph_style(paragraph));
    }
    free(copy);
    return y;
}

static int draw_prompt(const struct lesson *l, struct canvas *c, int y, int width)
{
    return canvas_wrap(c, 1, y, width - 2, PROMPT_LINES_MAX, l->prompt, STYLE_BRASS);
}

int lesson_height(const struct lesson *l, int width)
{
    return draw_text(l->text + l->skipped, SIZE_MAX, NULL, width) + draw_prompt(l, NULL, 0, width);
}

void lesson_next_page(struct lesson *l)
{
    l->top = l->top + l->page_lines < l->text_lines ? l->top + l->page_lines : 0;
}

/* Scrolls just far enough to show what has changed, such as a new hint. */
static void scroll_to_change(struct lesson *l, int width)
{
    if (l->changed_at)
        l->top =
            draw_text(l->text + l->skipped,
                      l->changed_at > l->skipped ? l->changed_at - l->skipped : 0, NULL, width) -
            l->page_lines;
    l->changed_at = 0;
    if (l->top > l->text_lines - l->page_lines)
        l->top = l->text_lines - l->page_lines;
    if (l->top < 0)
        l->top = 0;
}

void lesson_draw(struct lesson *l, struct canvas *c, int y, int lines)
{
    struct canvas whole;
    int prompt_lines = draw_prompt(l, NULL, 0, c->width);
    l->text_lines = draw_text(l->text + l->skipped, SIZE_MAX, NULL, c->width);
    l->page_lines = lines > prompt_lines ? lines - prompt_lines : l->text_lines > 0;
    scroll_to_change(l, c->width);
    canvas_init(&whole, c->width, l->text_lines + l->page_lines + 1, c->ascii);
    draw_text(l->text + l->skipped, SIZE_MAX, &whole, c->width);
    memcpy(c->cells + (ptrdiff_t)y * c->width, whole.cells + (ptrdiff_t)l->top * c->width,
           (size_t)l->page_lines * (size_t)c->width * sizeof *c->cells);
    canvas_free(&whole);
    draw_prompt(l, c, y + l->page_lines, c->width);
}
