/* A sequence diagram of one incident, or of the routine traffic if there is no incident.
 *
 * Each of the incident's sentences is followed by its messages, with one row for each broadcast or
 * round of replies. The lanes are ordered so that each side of a partition stays together. Every
 * row shows the lanes as they were at that row's time. */
#ifndef ORRERY_TERMINAL_SEQUENCE_H
#define ORRERY_TERMINAL_SEQUENCE_H

#include "terminal/model.h"

enum { SEQUENCE_LANES_MAX = 48, SEQUENCE_ROWS_MAX = 96, SEQUENCE_LABEL_SIZE = 64 };

enum sequence_end {
    END_NONE,
    END_SENDER,
    END_WAITING, /* The message is in flight, or its receiver is paused. */
    END_BLOCKED, /* A partition has stopped the message. */
    END_LOST,
    END_DOWN, /* The receiver was not running. */
    END_DELIVERED,
};

enum sequence_row_kind {
    SEQUENCE_SENTENCE,
    SEQUENCE_ARROWS, /* There is only one sender, or only one receiver. */
    SEQUENCE_MARKS,  /* The nodes that a step is about. */
};

struct sequence_row {
    enum sequence_row_kind kind;
    uint32_t after_step; /* The number of sentences above the row, or the sentence's own number. */
    uint32_t step;       /* The number of the step that the row belongs to, or 0. */
    double at_ns;
    uint8_t ends[SEQUENCE_LANES_MAX]; /* An enum sequence_end for each lane. */
    char label[SEQUENCE_LABEL_SIZE];
    uint8_t style;
    bool sent_earlier; /* The messages were sent before the incident, and arrive in this row. */
    bool faint;
    bool is_late; /* The receiver took the step without these messages. */
    int lines;    /* How many lines the row gets on the screen, which may be 0. */
};

struct sequence_lane {
    uint32_t node;
    const char *name;
    const char *short_name; /* Replaces the name if that is too wide. It may be NULL. */
    const char *role;       /* The current role, or "down" or "paused". It may be "". */
    int x;
};

struct sequence {
    const Orrery__Incidents *all;     /* May be NULL. */
    const Orrery__Incident *incident; /* NULL for the routine traffic. */
    struct sequence_lane lanes[SEQUENCE_LANES_MAX];
    size_t n_lanes;
    node_set bystanders; /* Nodes on neither side of the partitions, such as built-in clients. */
    node_set watchers;   /* As in struct terminal_replay. */
    size_t hidden_lanes; /* Those for which the window is too narrow. */
    struct sequence_row rows[SEQUENCE_ROWS_MAX];
    size_t n_rows;
    int width;
    int label_x;
    bool roles_fit; /* Each role fits below its node's name. */
    bool uses_short_names;
};

/* The diagram borrows from the model and the incidents. `incident` may be NULL. */
void sequence_build(struct sequence *s, const struct model *m, const Orrery__Incidents *all,
                    const Orrery__Incident *incident, size_t lanes_max);
/* Chooses the lanes and rows of a diagram whose incidents and bystanders are already set. */
void sequence_fill(struct sequence *s, const struct model *m, size_t lanes_max);
/* Returns whether a heartbeat between these nodes is drawn. */
bool sequence_shows_heartbeat(node_set watchers, uint32_t from, uint32_t to);
/* Returns the index of the node's lane, or n_lanes if it has none. */
size_t sequence_find_lane(const struct sequence *s, uint32_t node);
/* Clients and bystanders come first. The others follow by number, except that each side of a
 * partition stays together, so that one line can divide the sides. */
void sequence_order_lanes(struct sequence *s);
/* Inserts the row below all others that follow the same sentence. */
void sequence_insert_row(struct sequence *s, const struct sequence_row *row);
/* Adds an arrow between two lanes to a row like `row`, or else to a new one. */
void sequence_add_arrow(struct sequence *s, struct sequence_row row, size_t from, size_t to,
                        enum sequence_end end);
/* Returns whether the node has a band of this style at that time, in any incident. */
bool sequence_has_band(const struct sequence *s, uint32_t node, Orrery__IncidentBand__Style style,
                       double at_ns);
bool sequence_is_stopped(const struct sequence *s, uint32_t node, double at_ns); /* Or paused. */
/* Returns whether a partition separates two lanes at any time in the interval. */
bool sequence_separated(const struct sequence *s, size_t a, size_t b, double from_ns, double to_ns);

/* sequence_draw.c */
size_t sequence_lanes_that_fit(int width);
void sequence_place_lanes(struct sequence *s, int width);
/* Draws the names and the current roles, and returns their height. The canvas may be NULL. */
int sequence_draw_header(const struct sequence *s, struct canvas *c, int y, uint32_t chosen);
void sequence_draw_lanes(const struct sequence *s, struct canvas *c, int y, double at_ns);
void sequence_draw_row(const struct sequence *s, struct canvas *c, int y,
                       const struct sequence_row *row); /* Arrows or marks. */

#endif
