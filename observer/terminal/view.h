/* What the user sees and does: the diagram with its status line, the pane below, keys, prompts.
 * Pure: keys and entries in, a canvas and commands out. screen.c gives it a real terminal. */
#ifndef ORRERY_TERMINAL_VIEW_H
#define ORRERY_TERMINAL_VIEW_H

#include "terminal/layout.h"
#include "terminal/step_diagram.h"

struct subject;

enum view_key { /* Other keys are their character. */
                VIEW_UP = 0x110000,
                VIEW_DOWN,
                VIEW_LEFT,
                VIEW_RIGHT,
                VIEW_PAGE_UP,
                VIEW_PAGE_DOWN,
                VIEW_HOME,
                VIEW_END,
                VIEW_ENTER,
                VIEW_ESCAPE,
                VIEW_BACKSPACE,
};

enum view_prompt { PROMPT_NONE, PROMPT_FIND, PROMPT_COMMAND };

enum { VIEW_WIDTH_MIN = 40, VIEW_HEIGHT_MIN = 10, VIEW_CONE_MAX = 20000, VIEW_SAID_FOR = 60 };

struct lesson {
    char *title, *text, *prompt; /* All NULL outside a lab. */
    bool continues;
    const char *answer_keys;
    node_set nodes, watchers;
    bool is_walkthrough, has_replay;
    struct step_diagram *diagram; /* NULL before the first replay. */
    size_t drawn_length;          /* As in struct terminal_lesson. */
    size_t skipped;               /* The bytes at the start of the text that are now left out. */
    size_t changed_at;            /* One past the first byte of text that is new; 0 once drawn. */
    int top;                      /* The first visible line of the text. */
    int text_lines, page_lines;   /* As last drawn. */
};

struct overview {
    uint32_t incident; /* The incident that was last drawn, or 0. */
    int scroll;        /* 0 shows the summary, and n shows the whole diagram from line n on. */
    int page_lines;
    uint32_t example; /* The built-in client's request that is shown until the user acts, or 0. */
    uint64_t example_ns; /* When that request was chosen. */
};

struct view {
    struct terminal_options options;
    struct model model;
    struct terminal_status status; /* Its strings are in `words`. */
    char words[4][160];
    bool timeline;     /* The user has asked for the events instead of the overview. */
    bool live;         /* The newest row is shown, nothing is selected. */
    uint64_t selected; /* Row id. */
    uint64_t top;      /* Row id of the first line, when not live. */
    int lines;         /* Of the diagram, when it was last drawn. */
    int width;         /* Of the window, when it was last drawn. */
    uint32_t chosen;   /* Node that k, p, r and x mean; 0 none. */
    uint32_t first;    /* Lane scrolled to. */
    struct geometry geometry;
    struct cone cone;
    Orrery__Incidents *incidents; /* All updates, merged; NULL before the first. */
    struct overview overview;
    struct lesson lesson;
    enum view_prompt prompt;
    char typed[200];
    char find[200];
    char said[600];
    int said_for; /* Statuses until it goes. */
    bool refused;
    bool help;
    bool done;
    bool dirty; /* Something changed since it was last drawn. */
};

void view_init(struct view *v, const struct terminal_options *options);
void view_free(struct view *v);
void view_entry(struct view *v, const struct entry *e);
void view_status(struct view *v, const struct terminal_status *status);
void view_say(struct view *v, const char *sentence, bool refused);
void view_key(struct view *v, uint32_t key);
void view_render(struct view *v, struct canvas *c); /* All of it. */

/* A recording, a task and a lab's sandbox have no overview, and always show the timeline. */
bool view_has_overview(const struct view *v);
bool view_shows_overview(const struct view *v);

/* Row that the keys mean: the selected one, or the newest; NULL when there is none. */
const struct row *view_row(const struct view *v);
void view_select(struct view *v, uint64_t ordinal); /* Goes there, reading the past if need be. */
void view_live(struct view *v);
void view_show_nodes(struct view *v, node_set nodes); /* Leaves the others out of the diagram. */

/* pane.c: the parts around the diagram. */
const struct subject *view_subject(const struct view *v); /* Returns NULL if it is unknown. */
void pane_status(const struct view *v, struct canvas *c, int y);
void pane_rule(const struct view *v, struct canvas *c, int y);
void pane_suggest_command(const struct view *v, struct buf *into); /* May append nothing. */
void pane_story(const struct view *v, struct canvas *c, int y, int lines);
void pane_detail(const struct view *v, struct canvas *c, int y, int lines);
int pane_said_height(const struct view *v, int width); /* At least 1, the line of the keys. */
void pane_keys(const struct view *v, struct canvas *c, int y);
void pane_help(const struct view *v, struct canvas *c);

/* incidents.c */
void view_merge_incidents(struct view *v, Orrery__Incidents *update); /* As terminal_incidents(). */
const Orrery__Incident *view_focus(const struct view *v); /* Returns NULL if there is none. */
void incident_heading(const Orrery__Incident *x, char *text, size_t size);
/* Returns the number of lines that the current incident needs in a window of this width. */
int pane_incident_height(const struct view *v, int width);
/* Returns false, and draws nothing, if no incident has the focus. */
bool pane_draw_incidents(const struct view *v, struct canvas *c, int y, int lines);

/* overview.c */
void overview_draw(struct view *v, struct canvas *c, int y, int lines);
bool overview_scroll(struct overview *o, uint32_t key); /* Returns false for any other key. */

/* lesson.c */
void view_lesson(struct view *v, const struct terminal_lesson *lesson);
void lesson_free(struct lesson *l);
int lesson_height(const struct lesson *l, int width); /* The lines needed to show all of it. */
void lesson_draw(struct lesson *l, struct canvas *c, int y, int lines);
void lesson_next_page(struct lesson *l); /* The first page follows the last. */

/* act.c */
void view_act(struct view *v, const char *line);
void view_act_on_chosen(struct view *v, char key); /* k, p, r, x */
void view_ask(struct view *v, enum view_prompt prompt);
void view_type(struct view *v, uint32_t key);

/* find.c */
bool view_find(struct view *v, int direction); /* From the selected row on; false: nothing there. */

#endif
