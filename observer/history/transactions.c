#include "history/transactions.h"

#include "base/must.h"
#include "history/serial.h"
#include "history/transactions_inner.h"

#include <stdio.h>
#include <stdlib.h>

void transactions_free(struct transactions *t)
{
    if (!t)
        return;
    for (int i = 0; i < ANOMALIES; i++)
        free(t->circles[i].steps);
    dependencies_free(&t->dependencies);
    versions_free(&t->versions);
    free(t);
}

static bool has_circle(struct transactions *t, enum anomaly a)
{
    static const struct way ways[ANOMALIES] = {
        [ANOMALY_G0] = {.kinds = KINDS_G0},
        [ANOMALY_G1C] = {.kinds = KINDS_G1},
        [ANOMALY_G_SINGLE] = {.kinds = KINDS_ALL, .one_read = true},
        [ANOMALY_G_NONADJACENT] = {.kinds = KINDS_ALL, .apart = true},
        [ANOMALY_G2] = {.kinds = KINDS_ALL},
        [ANOMALY_PROCESS] = {.kinds = KINDS_PROCESS},
        [ANOMALY_REALTIME] = {.kinds = KINDS_ALL, .realtime = true},
    };
    if (!ways[a].kinds)
        return false;
    if (!t->depends)
        dependencies_find(&t->dependencies, &t->versions);
    t->depends = true;
    if (!t->sought[a])
        circle_find(&t->dependencies, ways[a], &t->circles[a]);
    t->sought[a] = true;
    return t->circles[a].n > 0;
}

static bool has_order(struct transactions *t, enum serial kind)
{
    if (!t->tried[kind])
        t->serial[kind] = serial_find(&t->versions, kind);
    t->tried[kind] = true;
    return t->serial[kind];
}

/* The worst that the level forbids (Adya; of snapshots: Cerone and Gotsman, "Analysing Snapshot
 * Isolation", 2016). */
static enum anomaly find_worst(struct transactions *t, enum consistency c)
{
    static const enum anomaly weakest[] = {
        [CONSISTENCY_READ_COMMITTED] = ANOMALY_G1C,
        [CONSISTENCY_SNAPSHOT_ISOLATION] = ANOMALY_G_NONADJACENT,
        [CONSISTENCY_SERIALIZABLE] = ANOMALY_G2,
        [CONSISTENCY_SEQUENTIAL] = ANOMALY_PROCESS,
        [CONSISTENCY_STRICT_SERIALIZABLE] = ANOMALY_REALTIME,
    };
    for (enum anomaly a = ANOMALY_GARBAGE; a < ANOMALY_G0; a++)
        if (t->versions.odd[a].count)
            return a;
    if (c == CONSISTENCY_STRICT_SERIALIZABLE && !t->versions.ordered && !t->timed)
        versions_hold_against_time(&t->versions);
    t->timed = true;
    if (!t->versions.odd[ANOMALY_REALTIME].count && has_order(t, SERIAL_REALTIME))
        return ANOMALY_NONE;
    bool any = has_circle(t, ANOMALY_G2); /* What is a circle of fewer kinds is one of all. */
    for (enum anomaly a = ANOMALY_G0; a <= weakest[c]; a++) {
        bool odd = t->versions.odd[a].count, of_all = a <= ANOMALY_G2;
        if (a == ANOMALY_PROCESS && c != CONSISTENCY_SEQUENTIAL)
            continue;
        if (((any || !of_all) && has_circle(t, a)) || odd)
            return a;
    }
    return ANOMALY_NONE;
}

/* Where all orders of versions are known, what has no circle has an order. */
static bool is_proven(struct transactions *t, enum consistency c)
{
    bool timely = !t->versions.odd[ANOMALY_REALTIME].count;
    if (c == CONSISTENCY_READ_COMMITTED || (timely && has_order(t, SERIAL_REALTIME)))
        return true;
    if (c == CONSISTENCY_SNAPSHOT_ISOLATION)
        return is_proven(t, CONSISTENCY_SERIALIZABLE) || has_order(t, SERIAL_SNAPSHOTS);
    return t->versions.ordered || (c == CONSISTENCY_SERIALIZABLE && has_order(t, SERIAL_ANY));
}

static void prove(const struct history *h, enum consistency c, struct judgement *into)
{
    static const char *const how[] = {
        [CONSISTENCY_STRICT_SERIALIZABLE] =
            "can have happened one after another, each between its invocation and its completion",
        [CONSISTENCY_SEQUENTIAL] =
            "can have happened one after another, those of each client in their order",
        [CONSISTENCY_SERIALIZABLE] = "can have happened one after another",
        [CONSISTENCY_SNAPSHOT_ISOLATION] =
            "can have read at one point and written at a later one, and no other wrote it between",
        [CONSISTENCY_READ_COMMITTED] = "read only what was committed",
    };
    into->verdict = VERDICT_PROVEN;
    (void)snprintf(into->sentence, sizeof into->sentence, "all %u transactions %s", h->operations.n,
                   how[c]);
}

/* Nobody can say whose write was read. Of registers a search does without; to it, as to Knossos, a
 * read of nil tells nothing, and what was there at first is not known. */
static bool judge_repeated(const struct transactions *t, enum consistency c, struct judgement *into)
{
    struct history *h = t->versions.history;
    const struct version *v = &t->versions.all[t->versions.repeated];
    struct buf text = {0};
    for (uint32_t i = 0; i < h->operations.n && h->initial == VALUE_ABSENT; i++)
        for (uint32_t k = 0; k < h->operations.all[i]->n; k++) {
            struct action *a = &h->operations.all[i]->actions[k];
            h->unread += a->told && a->value == VALUE_ABSENT;
            a->told = a->told && a->value != VALUE_ABSENT;
        }
    h->initial = h->initial == VALUE_ABSENT ? VALUE_ANY : h->initial;
    if (!t->versions.lists && c != CONSISTENCY_SNAPSHOT_ISOLATION &&
        c != CONSISTENCY_READ_COMMITTED)
        return false;
    history_print_value(h, v->value, &text);
    buf_printf(&text, " was written to");
    history_print_key(h, v->key, &text);
    into->verdict = VERDICT_UNKNOWN;
    (void)snprintf(into->sentence, sizeof into->sentence,
                   "%.*s more than once, so nobody can say whose it was when it was read",
                   (int)text.len, (const char *)text.base);
    buf_free(&text);
    return true;
}

bool transactions_judge(struct history *h, enum consistency c, struct judgement *into)
{
    if (!h->judged) {
        h->judged = must_alloc(1, sizeof *h->judged);
        versions_find(&h->judged->versions, h);
    }
    struct transactions *t = h->judged;
    into->judged = h->operations.n;
    if (t->versions.repeated)
        return judge_repeated(t, c, into);
    enum anomaly a = find_worst(t, c);
    if (a != ANOMALY_NONE)
        transactions_refute(t, a, into);
    else if (is_proven(t, c))
        prove(h, c, into);
    else
        return false;
    return true;
}
