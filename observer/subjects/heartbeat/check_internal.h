/* What the files of the heartbeat checker share. */
#ifndef ORRERY_HEARTBEAT_CHECK_INTERNAL_H
#define ORRERY_HEARTBEAT_CHECK_INTERNAL_H

#include "check/checker.h"
#include "heartbeat.pb-c.h"
#include "subjects/heartbeat/check.h"
#include "subjects/heartbeat/heartbeat.h"

enum { RING_MAX = 256 };
/* Of schedulers, and of messages under way. */
#define SLACK_NS (500 * NS_PER_MS)

struct beat {
    uint64_t at;
    uint64_t number;
};

/* One node's view of another. */
struct pair {
    bool suspected;
    uint64_t since;        /* When that began, and */
    uint64_t suspected_by; /* the move that said so. */
    bool heard;            /* In this life. */
    uint64_t last_beat;    /* Ordinal of the newest beat's event; 0: none that was told. */
    struct beat *beats;    /* A ring of the newest RING_MAX. */
    uint32_t beats_cap;    /* It grows up to RING_MAX, because there is one for every pair. */
    uint32_t n_beats;      /* Ever, since the last rebirth. */
    bool dirty;            /* The path from it to us may lose or hold back heartbeats. */
    uint64_t dirty_at;     /* Since when it is so, or is so no more. */
    uint64_t delay_ns;     /* The injected delay of that path. */
    uint64_t spread_ns;    /* By how much the delays of two heartbeats can differ. */
    uint64_t due;          /* It must be suspected by then; 0: nothing is due. */
    uint32_t boot;         /* The newest incarnation that was heard, and */
    uint64_t boot_at;      /* when its first message arrived. */
    uint8_t opinions;      /* Bit d: detector d suspects. */
    uint8_t known;         /* Bit d: it did so already when the node crashed. */
    uint64_t opinion_at[HEARTBEAT_DETECTORS];
};

struct rules {
    bool told;
    uint32_t machine; /* Index of "peer" among the instance's machines. */
    uint32_t bad;     /* Bit s: state s is a suspicion. */
    uint32_t instance;
    uint64_t interval_ns;
    uint64_t timeout_ns;
    uint64_t margin_ns;
    uint64_t min_deviation_ns;
    uint64_t dead_after_ns;
    double phi;
    uint32_t window;
    uint32_t neighbours;
    bool ring;
    bool tcp;
    int detector;
};

struct watcher {
    struct rules rules;
    struct pair *pairs; /* By peer - 1. */
    uint32_t n;
    uint64_t started_at;
    bool is_doomed;      /* It has been killed, although its exit may not be reported yet. */
    uint64_t sent_at;    /* Its newest beat. */
    uint64_t held_up_at; /* It beat late: the machine was busy elsewhere. */
    uint64_t next_due;   /* No `due` of its pairs is earlier; 0: none has one. */
    /* The node whose Start event has the member list for this node, as of `roster_version`. */
    uint32_t roster_node;
    uint64_t roster_version;
};

/* The members in one node's Start event, without those that were removed later. */
struct roster {
    uint32_t node;
    uint64_t version; /* The check's roster_version when this was filled in. */
    uint32_t *places; /* By node - 1: its place, counted from 1, or 0 if it is not a member. */
    uint32_t n_places;
    uint32_t members;
};

struct heartbeat_check {
    struct check *check;
    struct watcher *watchers; /* By node - 1. */
    uint32_t n;
    struct roster roster; /* The one that was used last. */
    uint64_t next_due;
    bool seen;
    bool agreement_checked;
    struct heartbeat_measure measures[HEARTBEAT_DETECTORS];
};

/* check_state.c: who watches whom, by which rules. */
void *heartbeat_check_new(struct check *c);
void heartbeat_check_free(void *judge);
void heartbeat_check_path(void *judge, uint32_t from, uint32_t to);
struct watcher *heartbeat_watcher(struct heartbeat_check *h, uint32_t node);
/* NULL for a peer that cannot be: events may be hostile. */
struct pair *heartbeat_pair(struct heartbeat_check *h, uint32_t node, uint32_t peer);
/* What the node said that it was told; the rest is what heartbeat does by default. */
void heartbeat_read_rules(struct rules *r, const Orrery__Instance *i);
bool heartbeat_watches(struct heartbeat_check *h, uint32_t node, uint32_t peer);

/* check_judge.c */
/* i < n_beats: 0 is the newest. */
const struct beat *heartbeat_beat_ago(const struct pair *p, uint32_t i);
/* `peer` is dead and `node` ought to find out, from now on. */
void heartbeat_expect(struct heartbeat_check *h, uint32_t node, uint32_t peer);
void heartbeat_judge_due(struct heartbeat_check *h);
/* Since when two living nodes and the path from peer to node have been undisturbed. NS_NEVER: they
 * are not. */
uint64_t heartbeat_quiet_since(struct heartbeat_check *h, uint32_t node, uint32_t peer);
void heartbeat_judge_suspicion(struct heartbeat_check *h, uint32_t node, uint32_t peer,
                               uint64_t ordinal);
void heartbeat_judge_agreement(struct heartbeat_check *h);
void heartbeat_measure_opinion(struct heartbeat_check *h, uint32_t node,
                               const Heartbeat__Opinion *o);
/* A node that crashed comes back, or all ends: the suspicions that lasted until then count. */
void heartbeat_measure_crash(struct heartbeat_check *h, uint32_t node, uint32_t peer);

#endif
