/* labs/NAME/lab.yaml into the lab's message, through its descriptor: keys are the names of
 * proto/lab.proto, a list may stand as a single text. Every fault is named with its line and
 * column, and reading goes on behind it.
 *
 * The file is hostile until read: its size, the number and depth of its nodes and all texts are
 * bounded; anchors, aliases, tags and control characters are refused. What the texts mean is judged
 * by lab/catalog/lint.h. */
#ifndef ORRERY_LAB_READ_H
#define ORRERY_LAB_READ_H

#include "base/bytes.h"
#include "lab.pb-c.h"

enum {
    LAB_FILE_MAX = 256 << 10, /* Bytes. */
    LAB_TEXT_MAX = 2000,      /* Bytes of a text in it. */
    LAB_LIST_MAX = 64,        /* Elements of a list. */
    LAB_STEPS_MAX = 500,
    LAB_FAULTS_MAX = 50, /* Then no more are told. */
};

struct lab_place {    /* Where something in the lab came from. */
    const void *what; /* A message, a text, or the field of a message. */
    uint32_t line;    /* Both from 1. */
    uint32_t column;
};

struct lab_file {
    char shown[256]; /* What faults call the file. */
    Orrery__Lab *lab;
    bool is_chapter;          /* See lab/catalog/chapter.h. */
    bool is_figure;           /* See lab/guide/figure_file.h. */
    bool by_hand;             /* It is the chapter that is made from the `by_hand` section. */
    struct lab_place *places; /* In the order of the file. */
    size_t n_places;
    struct buf faults; /* "labs/x/lab.yaml:12:5: sentence\n" each; not terminated. */
    uint32_t n_faults;
    struct buf warnings; /* As faults; it can be played all the same. */
    uint32_t n_warnings;
};

/* The lab is there in any case, with what could be read. */
void lab_read(struct lab_file *f, const char *shown, struct bytes text);
/* Reads another type of message by the same rules. It belongs to the caller, and may be NULL. */
void *lab_read_as(struct lab_file *f, const char *shown, struct bytes text,
                  const ProtobufCMessageDescriptor *type);
/* lab_read() of a file. False and a sentence if the file cannot be read. */
bool lab_read_file(struct lab_file *f, const char *path, char *why, size_t why_size);
void lab_file_free(struct lab_file *f);

/* Whether a field was said, also as what it is when it is not. */
bool lab_said(const struct lab_file *f, const void *field);
/* A fault at the place of `what`; of the file as a whole where that has none. */
void lab_fault(struct lab_file *f, const void *what, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* The same of what may be meant, and is probably not good. */
void lab_warn(struct lab_file *f, const void *what, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

#endif
