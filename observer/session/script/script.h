/* A script describes a run as text: an optional header, and the commands of `orrery help`, each
 * with its time.
 *
 *     protocol: gossip
 *     var: pause=800ms
 *     5s   pause n4 --for $pause
 *     20s  kill n7
 *
 * Scripts are untrusted, and they cannot name a program. Every function that takes `why` returns
 * false on failure, and explains there which line is wrong. */
#ifndef ORRERY_SESSION_SCRIPT_H
#define ORRERY_SESSION_SCRIPT_H

#include "base/bytes.h"

enum { RUN_SCRIPT_BYTES_MAX = 16 << 20, RUN_SCRIPT_ITEMS_MAX = 512, RUN_SCRIPT_WORDS_MAX = 128 };

enum run_script_item_kind {
    ITEM_SETTING,
    ITEM_BUG,
    ITEM_VARIABLE,
    ITEM_VARIED, /* A variable if the script has one of that name, and otherwise a setting. */
};

struct run_script_item {
    enum run_script_item_kind kind;
    char *text;    /* "NAME=VALUE", or the name of a bug. */
    uint32_t line; /* 0 if a flag gave the item. */
    bool used;     /* The script refers to this variable. */
};

struct run_script_step {
    uint64_t ns;
    char *command; /* With the values of its variables. */
    uint32_t line;
};

/* What the command line gives in place of the header. Zero leaves the header's value. */
struct run_script_flags {
    const char *protocol;
    uint64_t nodes, seed, duration_ns;
    bool slow;
    struct {
        enum run_script_item_kind kind;
        const char *text;
    } items[RUN_SCRIPT_ITEMS_MAX];
    size_t n_items;
};

struct run_script {
    const char *path; /* Borrowed, and used only in messages. */
    char *protocol;   /* NULL if neither the header nor a flag names it. */
    uint64_t nodes, seed, edition;
    uint64_t duration_ns;
    bool has_duration; /* Otherwise, `duration_ns` leaves time for the effects of the last line. */
    bool slow;
    bool from_real_run;
    /* A packed SimulatedCluster, if a sandbox with the other values would be a different cluster.
     * It lacks the settings and bugs that `items` holds. */
    struct buf setup;
    uint32_t protocol_line, nodes_line, setup_line;
    struct run_script_item *items; /* Those from flags come last, so they take precedence. */
    size_t n_items;
    struct run_script_step *steps; /* In the order of their times. */
    size_t n_steps;
};

void run_script_flags_add(struct run_script_flags *flags, enum run_script_item_kind kind,
                          const char *const *texts, size_t n);

/* Reads UTF-8 text. The commands are checked later, by run_script_check(). Call run_script_free()
 * even after a failure. */
bool run_script_parse(struct run_script *script, const char *path, struct bytes text,
                      const struct run_script_flags *flags, char *why, size_t why_size);
void run_script_free(struct run_script *script);

/* Puts "PATH:LINE: " before the sentence in `why`, unless `line` is 0. Always returns false. */
bool run_script_blame(const struct run_script *script, uint32_t line, char *why, size_t why_size);

#endif
