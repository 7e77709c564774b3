/* The internals of the history parser. A file is split into entries, and each invocation is paired
 * with its completion to form an operation. */
#ifndef ORRERY_HISTORY_HISTORY_INNER_H
#define ORRERY_HISTORY_HISTORY_INNER_H

#include "history/formats/edn.h"
#include "history/formats/history_read.h"

/* One entry of a history. Each field is the index of an EDN value, or 0 if it is missing. */
struct history_entry {
    uint32_t process, type, f, key, value, time;
    uint32_t whole; /* The EDN map that holds the whole entry, for looking up other fields. */
};

struct history_reader;

/* The parser for a workload whose operations are not plain register, queue or key-value
 * operations. */
struct history_format {
    /* Creates an operation from an invocation entry. Returns NULL on a parse error. */
    struct operation *(*parse_invocation)(struct history_reader *r, const struct history_entry *s);
    bool (*parse_completion)(struct history_reader *r, const struct history_entry *s,
                             struct operation *o);
    /* Completes the history after its last entry has been parsed. */
    bool (*finish)(struct history_reader *r);
    bool invocation_optional; /* True if a completion may appear without an invocation. */
    bool parses_failures;     /* True if :fail and :info entries also carry results. */
};

struct timed_entry {
    long double time;
    size_t offset; /* Where the entry begins in the file. */
    uint32_t line, process, rank;
    bool completes;
};

/* The times of the entries, in the order of the file. */
struct entry_times {
    struct timed_entry *entries;
    size_t n, capacity;
    long double previous;
    uint32_t previous_line, previous_client;
    /* The first line whose time goes back, or 0, and the client entry before it. */
    uint32_t backward_line, forward_line;
    bool interleaved; /* A time is missing, or the file is not a concatenation of logs. */
    bool always_sort; /* Otherwise, only a concatenation of logs is sorted. */
};

struct history_reader {
    struct history *history;
    struct edn edn;
    enum history_model model; /* The simplest model that supports all operations so far. */
    /* The model that the user chose with --model, or MODEL_UNKNOWN to detect it. */
    enum history_model requested_model;
    bool unordered; /* True if the user chose the unordered queue model. */
    uint64_t moment;
    /* The amount by which the logical clock in `moment` advances for each entry. */
    uint64_t stride;
    uint32_t line; /* The line number of the current entry. */
    /* The workload's parser, or NULL for the default parser, which handles registers, queues, locks
     * and key-value stores. */
    const struct history_format *format;
    /* Called for each entry in the file. It returns false to stop reading. */
    bool (*visit)(struct history_reader *r, const struct history_entry *s);
    const struct history_format *detected; /* The best guess of detect_format() so far. */
    /* Jepsen's independent tests wrap each value as [key transaction]. This is the current entry's
     * outer key, or 0 if it has none. */
    uint32_t scope;
    bool any;    /* True once a client operation has been parsed. */
    bool tuples; /* True if any register operation had a value of the form [key value]. */
    /* True if any transaction read a list (not a set) with two or more elements. */
    bool ordered_reads;
    /* For each client, the operation that it has invoked but not completed, or NULL. */
    struct operation **open;
    uint64_t *last_completion; /* The logical time of each client's last completion. */
    uint32_t n_open;
    bool bytes; /* True if all values are strings, as in Redis, so that 1 equals "1". */
    bool wrote_empty;
    uint32_t client; /* The client of the latest entry. */
    struct entry_times times;
    char *why;
    size_t why_size;
};

/* Writes an error message with the line number to r->why, and returns false. */
bool history_parse_error(struct history_reader *r, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
enum edn_kind entry_value_kind(const struct history_reader *r, uint32_t value);

/* Adds a number, string, keyword or symbol to `words`. Returns false for any other value. */
bool intern_scalar(const struct history_reader *r, uint32_t value, struct words *words,
                   uint32_t *word);

bool parse_entry_integer(struct history_reader *r, uint32_t value, int64_t *number);
/* Returns a short, printable excerpt of a value. */
const char *excerpt_for_error(const struct history_reader *r, uint32_t value, char into[64]);

/* Stores the index of a key in *key, adding the key to the history if it is new. Equal keys with
 * different outer keys (r->scope) get different indexes. */
bool parse_entry_key(struct history_reader *r, uint32_t value, uint32_t *key);
/* Notes the time of the entry that history_add_entry() has just added. */
void times_add_entry(struct history_reader *r, const struct history_entry *s, size_t offset,
                     bool is_new_process);
/* Sorts r->times if they contradict the lines and `always_sort` allows it. Returns whether it did.
 */
bool times_sort(struct history_reader *r);
void times_describe_order(const struct entry_times *t, bool sorted, struct history *h);

bool is_client_entry(const struct history_reader *r, const struct history_entry *s);
bool report_completion_mismatch(struct history_reader *r, const struct operation *invoked);

/* The functions below are defined in history_format.c. */
bool matches_any_name(const struct history_reader *r, uint32_t value, const char *const *names);
/* Returns whether the value looks like a transaction, such as [[:r 1 nil] [:w 2 3]]. */
bool is_transaction(const struct history_reader *r, uint32_t value);
/* If *value has the form [key transaction], sets *value to the transaction and returns the key.
 * Otherwise returns 0. */
uint32_t unwrap_independent_key(const struct history_reader *r, uint32_t *value);
/* Updates r->detected from one entry. Returns false once the format is certain. */
bool detect_format(struct history_reader *r, const struct history_entry *s);

/* This parser is defined in history_bank.c. */
extern const struct history_format bank_format;

/* The functions below are defined in history_transactions.c. */
extern const struct history_format transactions_format;
/* Marks pending operations as indeterminate and removes empty ones. */
void finish_operations(struct history_reader *r);
bool finish_transactions(struct history_reader *r);

/* This parser is defined in history_log.c. */
extern const struct history_format log_format;

/* The functions below are defined in history_operations.c. */
bool history_add_entry(struct history_reader *r, const struct history_entry *s);
/* Completes the history after its last entry has been added. Returns false on a parse error. */
bool history_finish_parsing(struct history_reader *r);

#endif
