/* The page that lists exported runs: a file for any static server. */
#ifndef ORRERY_WEB_GALLERY_H
#define ORRERY_WEB_GALLERY_H

#include "base/bytes.h"

enum { GALLERY_FILE_MAX = 80 };

/* Texts may come from a recording, and are NULL where there is none; they are the card's own. */
struct gallery_card {
    char file[GALLERY_FILE_MAX]; /* Beside the page: "heartbeat.html", a plain word; "": none. */
    char *name;    /* The file's: "anna/raft.orr"; NULL: the card goes by its lab's title. */
    char *by;      /* Whose work it is. */
    char *trouble; /* Why it has no page, or what of it is missing. */
    char *title;   /* The lab's, or the run's name. */
    char *promise;
    char *group;      /* As in Lab; any other is shown last. */
    char *glyph;      /* The lab's stage or name. */
    uint32_t seconds; /* 0: it has no walkthrough. */
    uint32_t checks, proven;
    int64_t began_wall_ns;
    uint32_t predictions, met;
    uint32_t held, refuted, unknown; /* Of what its protocols promise. */
    size_t bytes;                    /* Of the file. */
};

void html_put_text(const char *text, struct buf *into); /* Escaped. `text` may be NULL. */
void gallery_card_free(struct gallery_card *c);

/* Appends the page: cards, and above them a table of those with a name. False and a sentence. */
bool gallery_page_make(const struct gallery_card *cards, size_t n, struct buf *into, char *why,
                       size_t why_size);

#endif
