/* Checkers: pure judges over the events of a run, of a recording or of a simulation alike.
 *
 * They are fed entries in causal order and say of each invariant whether the events prove it,
 * refute it, or leave it open. They know what the protocols promise and what the user did to the
 * cluster, but never which flaw is switched on. Events may come from a hostile recording: what
 * makes no sense is skipped. */
#ifndef ORRERY_CHECK_CHECK_H
#define ORRERY_CHECK_CHECK_H

#include "history/verdict.h"
#include "registry/subject.h"
#include "timeline/timeline.h"

#include <stdatomic.h>
#include <string.h>

const char *verdict_name(enum verdict v); /* For JSON: "proven". */
/* For people: "passed", "not tested", "inconclusive" or "failed"; at most 12 characters. */
const char *verdict_word(enum verdict v);
const char *checker_word(const char *checker); /* For text. JSON and labs use the name itself. */

enum { FINDING_EVENTS_MAX = 8, FINDING_EXCUSES_MAX = 3 };

/* Something that breaks an invariant's wording, but that the protocol's design allows. */
struct excuse {
    const char *one, *many; /* What happened, after a count: "key was lost", "keys were lost". */
    const char *why;        /* The clause after "because". */
};

struct excused {
    const struct excuse *excuse;
    uint64_t count;
};

/* An excuse for lost data, with the words for a phrase such as "the latest write to two keys". */
struct loss {
    struct excuse excuse;
    const char *part, *unit;
};

struct excused_loss {
    const struct loss *loss;
    uint64_t count;
    uint32_t node; /* The data was lost when this node crashed or was removed. */
};

/* An excused case in which a client or a node saw a guarantee broken. */
struct excused_harm {
    const struct finding *finding;
    const struct excuse *excuse;
    uint64_t earlier, later; /* The two events that show it. `earlier` may be 0. */
};

struct finding {
    const char *checker;   /* "heartbeat" */
    const char *invariant; /* "completeness" */
    enum verdict verdict;
    uint64_t judged; /* Cases that the verdict rests on. */
    uint64_t failed; /* Of these; the events and the sentence are of the first. */
    uint64_t at_ns;  /* Cluster time up to which it was looked at; of a refutation, of that. */
    uint32_t n_events;
    uint64_t events[FINDING_EVENTS_MAX]; /* Ordinals that show it, in their order. */
    char sentence[FINDING_SENTENCE_MAX];
    uint32_t n_excused;
    struct excused excused[FINDING_EXCUSES_MAX];
};

const char *excused_what(const struct excused *e);
/* Writes what was excused and why, or an empty string. */
void finding_describe_excuses(const struct finding *f, char into[FINDING_SENTENCE_MAX]);
/* Returns whether that text is the finding's sentence, as it is if nothing else was found. */
bool finding_states_excuses(const struct finding *f);
/* Returns whether there was nothing to check because every case was excused. */
bool finding_is_only_excused(const struct finding *f);
const char *finding_word(const struct finding *f); /* Returns "excused" or the verdict's word. */

/* `name` is CHECKER/INVARIANT. */
static inline bool finding_is_about(const struct finding *f, const char *name)
{
    size_t n = strlen(f->checker);
    return strncmp(name, f->checker, n) == 0 && name[n] == '/' &&
           strcmp(name + n + 1, f->invariant) == 0;
}

/* The i-th invariant there is, and its checker's name; NULL past the last. */
const struct invariant *check_invariant(size_t i, const char **checker);
const struct invariant *finding_invariant(const struct finding *f); /* Or NULL. */

struct check;
struct cluster_group;
struct history; /* history/history.h */

struct check *check_new(void);
/* Like check_new(), but creates only the checkers that the nodes of these groups need. Nodes may be
 * added to the groups later. */
struct check *check_new_for(const struct cluster_group *groups, size_t n_groups);
void check_free(struct check *c);
void check_entry(struct check *c, const struct entry *e); /* `e` is borrowed for the call. */
/* What follows is missing, and why: no entry counts any more, and nothing is proven. */
void check_mark_truncated(struct check *c, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
const char *check_truncation_reason(const struct check *c); /* Why; NULL: it is not. */
/* No entry follows; the run went on until cluster time `end_ns` (0: until the last entry). */
void check_end(struct check *c, uint64_t end_ns);

/* All of a timeline up to an ordinal (0: the newest), to its end; how many entries that were is
 * told. False where `stop` came true meanwhile; that may be NULL. */
bool check_feed_timeline(struct check *c, struct timeline *t, uint64_t upto, uint64_t end_ns,
                         const atomic_bool *stop, uint64_t *entries);
/* The same of a check of its own, which judges histories at the end. NULL where it was stopped. */
struct check *check_timeline(struct timeline *t, uint64_t upto, uint64_t end_ns,
                             const atomic_bool *stop, uint64_t *entries);

/* After check_end(); they live with `c`. */
uint32_t check_findings(const struct check *c, const struct finding **findings);
/* What is found so far, before check_end(). A refutation is withdrawn where events turn out to be
 * missing since before it, and it says that something did not happen; all else is open yet. */
uint32_t check_peek(const struct check *c, const struct finding **findings);
/* Returns each excused loss once, as soon as it is known. Returns false if there is no new one. */
bool check_take_loss(struct check *c, struct excused_loss *lost);
/* Likewise for the harms that the latest event has revealed. */
bool check_take_harm(struct check *c, struct excused_harm *harm);
/* Refuted if one is, else unknown if one is, else proven if one is; else nothing. */
enum verdict check_verdict(const struct check *c);

/* A period in which a lab violates an invariant on purpose. */
struct staged_violation {
    const char *name; /* CHECKER/INVARIANT. It must outlive the check. */
    uint64_t from_ns, to_ns;
};
/* Excuses the violations that are found in this period, so that later ones still fail the check. */
void check_excuse_staged(struct check *c, struct staged_violation staged);

/* Before the first entry: the history of all clients is kept, and is not judged as it goes on. */
void check_keep_history(struct check *c);
/* Before the first entry: nobody looks on, so histories may be judged at the end, whole: more can
 * be said of them then. */
void check_at_the_end(struct check *c);
/* Before the first entry: holds a store that promises nothing to this guarantee. */
void check_demand(struct check *c, enum promise guarantee);
/* Gives each search through a history a time limit, in addition to or instead of its step limit. */
void check_limit_searches(struct check *c, double seconds, bool unlimited_steps);
/* After check_end(): it lives with `c`. NULL and a sentence when it is not whole. */
struct history *check_history(struct check *c, char *why, size_t why_size);

/* `orrery check FILE`; argv[0] is "check". Exit code: 0 proven, 1 refuted, 3 unknown (or nothing to
 * judge), 2 bad usage, no such file, or no history. */
int check_command(int argc, char **argv);

#endif
