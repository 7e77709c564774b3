/* Reading histories, inside: lines of any form become what a client said, and that operations. */
#ifndef ORRERY_HISTORY_HISTORY_INNER_H
#define ORRERY_HISTORY_HISTORY_INNER_H

#include "history/edn.h"
#include "history/history_read.h"

/* One line of a history, as values of the reader; 0: it is not there. */
struct said {
    uint32_t process, type, f, key, value, time;
    uint32_t whole; /* The map, for whatever else is in it. */
};

struct reading;

/* What makes operations of lines that mean something else than one action of a store. */
struct form {
    struct operation *(*open)(struct reading *r, const struct said *s); /* NULL: refused. */
    bool (*answer)(struct reading *r, const struct said *s, struct operation *o);
    bool (*end)(struct reading *r); /* There is no more. */
    bool unasked;                   /* Some only tell what became of it. */
    bool always;                    /* What failed has an answer, too. */
};

struct reading {
    struct history *history;
    struct edn edn;
    enum history_model model;
    bool unordered; /* It was asked for: a queue gives out what it likes. */
    uint64_t moment;
    uint64_t stride;         /* Between two moments. */
    uint32_t line;           /* Of what is being taken. */
    bool parts;              /* They are transactions, [[:r 1 nil] [:w 2 3]], whatever :f says. */
    const struct form *form; /* NULL: one action a line, or a txn of such. */
    bool unasked;            /* Of some only the answer is told. */
    struct operation **open; /* By client; */
    uint64_t *over;          /* when its last one was answered. */
    uint32_t n_open;
    bool bytes; /* The words are Redis', where all values are strings: 1 and "1" are one. */
    bool wrote_empty;
    char *why;
    size_t why_size;
};

/* False, and a sentence with the line, unless there is one already. */
bool refuse(struct reading *r, const char *format, ...) __attribute__((format(printf, 2, 3)));
enum edn_kind kind_of(const struct reading *r, uint32_t value);

/* A number, string or keyword as a word of these; false: it is none. */
bool take_word(const struct reading *r, uint32_t value, struct words *words, uint32_t *word);

bool take_number(struct reading *r, uint32_t value, int64_t *number); /* Or refuses it. */
/* What the file says, fit for a sentence. */
const char *quoted(const struct reading *r, uint32_t value, char into[64]);

/* The word of a part behind the bracket before `at`, as :r or "r"; empty: it is none. */
struct bytes part_at(struct bytes text, size_t at);

/* history_bank.c */
bool bank_in(struct bytes text);
extern const struct form bank_form;

/* history_transactions.c */
bool transactions_in(struct bytes text);
extern const struct form transactions_form;
void end_operations(struct reading *r); /* Fates are known, and what says nothing goes. */
bool end_transactions(struct reading *r);

/* history_log.c */
bool log_in(struct bytes text);
extern const struct form log_form;

/* history_take.c */
bool take_said(struct reading *r, const struct said *s);
bool take_end(struct reading *r); /* There is no more. */

#endif
