#include "history/transactions/versions.h"

#include "base/must.h"
#include "base/sort.h"

#include <stdlib.h>
#include <string.h>

static uint32_t *find_slot(const struct versions *v, uint32_t key, uint32_t name)
{
    uint64_t hash = ((uint64_t)key << 32 | name) * UINT64_C(0x9e3779b97f4a7c15);
    uint32_t at = (uint32_t)(hash >> 32) & (v->table_cap - 1);
    while (v->table[at] && (v->all[v->table[at]].key != key || v->all[v->table[at]].name != name))
        at = (at + 1) & (v->table_cap - 1);
    return &v->table[at];
}

static void record_anomaly(struct versions *v, enum anomaly a, uint32_t txn, uint32_t other,
                           uint32_t key, uint32_t version)
{
    if (v->anomalies[a].count++ == 0)
        v->anomalies[a] = (struct anomaly_example){1, txn, other, version, key};
}

static bool is_aborted(const struct versions *v, uint32_t version)
{
    uint32_t writer = v->all[version].writer;
    return writer != NOBODY &&
           (v->undone[writer] || v->history->operations.all[writer]->fate == FATE_DROPPED);
}

uint32_t version_after(const struct versions *v, uint32_t version)
{
    do
        version = v->all[version].next;
    while (version && is_aborted(v, version));
    return version;
}

bool version_is_unordered(const struct versions *v, uint32_t version)
{
    const struct version *x = &v->all[version];
    return x->before == 0 && x->writer != NOBODY && v->committed[x->writer];
}

static bool link_versions(struct versions *v, uint32_t before, uint32_t next)
{
    if (v->all[before].next || v->all[next].before)
        return v->all[before].next == next;
    v->all[before].next = next;
    v->all[next].before = before;
    return true;
}

/* --- Writes --- */

/* Returns whether the action is a read by a committed transaction. Other reads are not checked,
 * because an aborted transaction may have read anything. */
static bool is_committed_read(const struct operation *o, const struct action *a)
{
    return o->fate == FATE_OK && a->told && (a->kind == ACTION_READ || a->kind == ACTION_LIST);
}

static bool is_write(const struct action *a)
{
    return a->kind == ACTION_WRITE || a->kind == ACTION_APPEND;
}

/* Handles two transactions that wrote the same version number of a key. If both committed, it
 * records an anomaly. Otherwise, it marks one of them as aborted. Returns true if `txn` becomes the
 * version's writer. */
static bool resolve_reused_number(struct versions *v, uint32_t txn, const struct action *a,
                                  uint32_t version)
{
    struct operation *const *all = v->history->operations.all;
    uint32_t other = v->all[version].writer;
    bool mine = all[txn]->fate == FATE_OK, theirs = all[other]->fate == FATE_OK;
    if (mine && theirs) {
        record_anomaly(v, ANOMALY_DUPLICATE, txn, other, a->key, version);
        return false;
    }
    bool later = mine || (!theirs && (uint64_t)a->by > v->all[version].numbered_at);
    v->undone[later ? other : txn] = true;
    return later;
}

static void index_write(struct versions *v, uint32_t txn, struct action *a)
{
    bool numbered = v->history->numbered;
    enum fate fate = v->history->operations.all[txn]->fate;
    uint32_t name = numbered ? (uint32_t)a->number : a->value;
    /* If the writer never learned the version number, create no version for this write. */
    if (numbered && name == 0) {
        if (fate != FATE_DROPPED)
            v->unnumbered[v->n_unnumbered++] = a;
        return;
    }
    uint32_t *at = find_slot(v, a->key, name), old = *at;
    bool is_new = old == 0 || is_aborted(v, old) || (numbered && v->all[old].writer == txn);
    if (!is_new && numbered && fate != FATE_DROPPED)
        is_new = resolve_reused_number(v, txn, a, old);
    if (is_new) {
        *at = old ? old : v->n++;
        v->all[*at] = (struct version){.key = a->key,
                                       .value = a->value,
                                       .name = name,
                                       .writer = txn,
                                       .numbered_at = numbered ? (uint64_t)a->by : 0,
                                       .first_completed = NEVER};
    }
    a->version = is_new ? *at : 0;
    if (numbered || fate == FATE_DROPPED)
        return;
    v->ambiguous[a->key] |= !is_new && a->kind == ACTION_APPEND;
    v->all[a->key].repeated |= a->value == v->history->initial;
    /* If a value is written twice, create a second version and mark the value as repeated, because
     * a read could have come from either write. */
    if (!is_new && a->kind == ACTION_WRITE) {
        v->all[old].repeated = true;
        a->version = v->n++;
        v->all[a->version] = (struct version){
            .key = a->key, .value = a->value, .writer = txn, .first_completed = NEVER};
    }
}

static void index_writes(struct versions *v)
{
    const struct operations *l = &v->history->operations;
    uint32_t n = v->history->keys.n;
    for (uint32_t i = 0; i < l->n; i++)
        for (uint32_t k = 0; k < l->all[i]->n; k++) {
            struct action *a = &l->all[i]->actions[k];
            a->version = 0;
            a->role = ROLE_INNER;
            n += is_write(a);
            v->lists |= a->kind == ACTION_APPEND || a->kind == ACTION_LIST;
        }
    for (v->table_cap = 64; v->table_cap < 2 * n;)
        v->table_cap *= 2;
    v->table = must_alloc(v->table_cap, sizeof *v->table);
    v->all = must_alloc(n, sizeof *v->all);
    v->unnumbered = must_alloc(v->history->numbered ? n : 0, sizeof(const struct action *));
    for (v->n = 0; v->n < v->history->keys.n; v->n++)
        v->all[v->n] = (struct version){.key = v->n,
                                        .value = v->history->initial,
                                        .writer = NOBODY,
                                        .last = true,
                                        .first_completed = NEVER};
    for (uint32_t i = 0; i < l->n; i++)
        for (uint32_t k = 0; k < l->all[i]->n; k++)
            if (is_write(&l->all[i]->actions[k]))
                index_write(v, i, &l->all[i]->actions[k]);
}

/* --- Lists --- */

/* The longest list that any transaction read from one key. */
struct longest {
    const uint32_t *elements;
    uint32_t n, txn;
    uint32_t *versions;
    /* The index of the first element that an aborted transaction appended, or `n` if there is
     * none. */
    uint32_t first_aborted;
};

static const uint32_t *list_elements(const struct versions *v, const struct action *a)
{
    return v->history->elements + a->by;
}

static void find_longest_reads(struct versions *v, struct longest *longest)
{
    const struct operations *l = &v->history->operations;
    for (uint32_t i = 0; i < l->n; i++)
        for (uint32_t k = 0; k < l->all[i]->n; k++) {
            const struct action *a = &l->all[i]->actions[k];
            struct longest *x = &longest[a->key];
            if (a->kind != ACTION_LIST || v->history->sets)
                continue;
            uint32_t n = (uint32_t)a->number, both = n < x->n ? n : x->n;
            if (both && memcmp(list_elements(v, a), x->elements, both * sizeof *x->elements) != 0)
                record_anomaly(v, ANOMALY_INCOMPATIBLE, x->txn, i, a->key, 0);
            else if (n > x->n)
                *x = (struct longest){list_elements(v, a), n, i, NULL, 0};
        }
}

static void link_list_versions(struct versions *v, uint32_t key, struct longest *x)
{
    uint32_t before = key;
    x->versions = must_alloc(x->n, sizeof *x->versions);
    x->first_aborted = x->n;
    for (uint32_t i = 0; i < x->n; i++) {
        uint32_t one = x->versions[i] = *find_slot(v, key, x->elements[i]);
        if (one == 0) {
            record_anomaly(v, ANOMALY_GARBAGE, x->txn, NOBODY, key, x->elements[i]);
            continue;
        }
        if (v->ambiguous[key])
            continue;
        v->all[one].listed = i + 1;
        if (v->all[one].before)
            record_anomaly(v, ANOMALY_DUPLICATE, x->txn, v->all[one].writer, key, one);
        else if (link_versions(v, before, one))
            before = one;
        if (is_aborted(v, one) && x->first_aborted == x->n)
            x->first_aborted = i;
        v->committed[v->all[one].writer] |= !is_aborted(v, one);
    }
    v->last_listed[key] = before;
    v->longest_reader[key] = x->txn;
}

static void infer_from_lists(struct versions *v)
{
    const struct operations *l = &v->history->operations;
    struct longest *longest = must_alloc(v->history->keys.n, sizeof *longest);
    find_longest_reads(v, longest);
    for (uint32_t key = 1; key < v->history->keys.n; key++)
        link_list_versions(v, key, &longest[key]);
    for (uint32_t i = 0; i < l->n; i++)
        for (uint32_t k = 0; k < l->all[i]->n; k++) {
            struct action *a = &l->all[i]->actions[k];
            const struct longest *x = &longest[a->key];
            if (!is_committed_read(l->all[i], a) || v->ambiguous[a->key])
                continue;
            uint32_t n = a->kind == ACTION_LIST ? (uint32_t)a->number : 0;
            /* The last element identifies the version that was read. A read can be longer than `x`
             * only if the two reads conflict, and then the element is looked up directly. */
            a->version = n == 0      ? a->key
                         : n <= x->n ? x->versions[n - 1]
                                     : *find_slot(v, a->key, list_elements(v, a)[n - 1]);
            if (n > x->first_aborted && x->first_aborted < x->n)
                record_anomaly(v, ANOMALY_G1A, i, v->all[x->versions[x->first_aborted]].writer,
                               a->key, x->versions[x->first_aborted]);
        }
    for (uint32_t key = 1; key < v->history->keys.n; key++)
        free(longest[key].versions);
    free(longest);
}

/* --- Registers --- */

static void resolve_register_read(struct versions *v, uint32_t txn, struct action *a)
{
    a->version = a->value == v->history->initial ? a->key : *find_slot(v, a->key, a->value);
    const struct version *x = &v->all[a->version];
    if (a->version == 0) {
        record_anomaly(v, ANOMALY_GARBAGE, txn, NOBODY, a->key, a->value);
    } else if (x->repeated) {
        a->version = 0;
        v->any_ambiguous = true;
    } else if (is_aborted(v, a->version)) {
        record_anomaly(v, ANOMALY_G1A, txn, x->writer, a->key, a->version);
    } else if (x->writer != NOBODY) {
        v->committed[x->writer] = true;
    }
}

static void infer_from_registers(struct versions *v)
{
    const struct operations *l = &v->history->operations;
    for (uint32_t i = 0; i < l->n; i++)
        for (uint32_t k = 0; k < l->all[i]->n; k++)
            if (is_committed_read(l->all[i], &l->all[i]->actions[k]))
                resolve_register_read(v, i, &l->all[i]->actions[k]);
}

/* --- Explicit version numbers --- */

/* Returns whether the version that was read may come from a write whose reply was lost. Such a
 * write may have reused the version number of a transaction that did not commit. */
static bool may_have_other_writer(const struct versions *v, const struct action *read)
{
    if (v->history->operations.all[v->all[read->version].writer]->fate == FATE_OK)
        return false;
    for (uint32_t i = 0; i < v->n_unnumbered; i++) {
        const struct action *w = v->unnumbered[i];
        if (w->key == read->key &&
            (w->value == read->value || w->value == VALUE_ANY || read->value == VALUE_ANY))
            return true;
    }
    return false;
}

static void resolve_numbered_read(struct versions *v, uint32_t txn, struct action *a)
{
    a->version = a->number ? *find_slot(v, a->key, (uint32_t)a->number) : a->key;
    if (a->number == 0) { /* The read shows the initial value, which explanations quote. */
        v->all[a->key].value = a->value == VALUE_ANY ? v->all[a->key].value : a->value;
        return;
    }
    if (a->version && may_have_other_writer(v, a))
        a->version = 0;
    const struct version *x = &v->all[a->version];
    /* Skip the checks if the writer is unknown, which happens when the reply to a write was
     * lost. */
    if (a->version == 0)
        return;
    if (is_aborted(v, a->version))
        record_anomaly(v, ANOMALY_G1A, txn, x->writer, a->key, a->version);
    else if (a->value != x->value && a->value != VALUE_ANY && x->value != VALUE_ANY)
        record_anomaly(v, ANOMALY_GARBAGE, txn, x->writer, a->key, a->value);
    v->committed[x->writer] |= !is_aborted(v, a->version);
}

static void infer_from_numbers(struct versions *v)
{
    const struct operations *l = &v->history->operations;
    v->ordered = true;
    for (uint32_t i = v->history->keys.n; i < v->n; i++) {
        const struct version *x = &v->all[i];
        uint32_t before = x->name == 1 ? x->key : *find_slot(v, x->key, x->name - 1);
        v->ordered = before && link_versions(v, before, i) && v->ordered;
    }
    for (uint32_t i = 0; i < l->n; i++)
        for (uint32_t k = 0; k < l->all[i]->n; k++)
            if (is_committed_read(l->all[i], &l->all[i]->actions[k]))
                resolve_numbered_read(v, i, &l->all[i]->actions[k]);
}

/* --- The role of each action --- */

/* How the current transaction has accessed one key so far. */
struct key_access {
    /* 1 + the index of the transaction that this entry describes, or 0 if the entry is unused. */
    uint32_t by;
    uint32_t version; /* The version that the transaction last read or wrote. */
    bool wrote;
};

static void record_access_times(struct version *x, const struct operation *o)
{
    x->last_invoked = o->invoked > x->last_invoked ? o->invoked : x->last_invoked;
    x->first_completed = o->completed < x->first_completed ? o->completed : x->first_completed;
}

static bool list_contains(const struct versions *v, const struct action *list, uint32_t value)
{
    for (int64_t i = list->kind == ACTION_LIST ? list->number : 0; i-- > 0;)
        if (list_elements(v, list)[i] == value)
            return true;
    return false;
}

static enum action_role classify_read(struct versions *v, uint32_t txn, const struct action *a,
                                      struct key_access *t)
{
    struct version *x = &v->all[a->version];
    if (a->version == t->version)
        return ROLE_INNER;
    if (t->wrote && !list_contains(v, a, v->all[t->version].value)) {
        record_anomaly(v, ANOMALY_INTERNAL, txn, NOBODY, a->key, t->version);
        return ROLE_INNER;
    }
    if (x->writer == txn) {
        record_anomaly(v, ANOMALY_FUTURE, txn, NOBODY, a->key, a->version);
        return ROLE_INNER;
    }
    if (x->writer != NOBODY && !x->last && !is_aborted(v, a->version))
        record_anomaly(v, ANOMALY_G1B, txn, x->writer, a->key, a->version);
    /* Report a non-repeatable read. If the version order is known, leave it to the cycle search
     * instead. */
    if (t->version && !t->wrote && !v->ordered)
        record_anomaly(v, ANOMALY_G_SINGLE, txn, NOBODY, a->key, a->version);
    x->readers++;
    record_access_times(x, v->history->operations.all[txn]);
    t->version = a->version;
    return ROLE_READS;
}

static bool has_read_version(const struct operation *o, uint32_t version)
{
    for (uint32_t i = 0; i < o->n; i++)
        if (!is_write(&o->actions[i]) && o->actions[i].version == version)
            return true;
    return false;
}

/* Returns the role of a write, and links its version after the version that the transaction last
 * accessed. If another transaction also read and overwrote that version, reports a lost update. */
static enum action_role classify_write(struct versions *v, uint32_t txn, const struct action *a,
                                       struct key_access *t)
{
    bool first = !t->wrote;
    /* Ignore a repeated write of the same version. This occurs when a store gives all of a
     * transaction's writes to a key one version number. */
    if (a->version == t->version)
        return ROLE_INNER;
    if (t->version && !link_versions(v, t->version, a->version)) {
        uint32_t next = version_after(v, t->version);
        uint32_t other = next ? v->all[next].writer : txn;
        if (first && other != txn &&
            has_read_version(v->history->operations.all[other], t->version))
            record_anomaly(v, ANOMALY_LOST_UPDATE, txn, other, a->key, t->version);
    }
    uint32_t place = v->all[a->version].listed, place_before = v->all[t->version].listed;
    if (!first && place && (!place_before || place < place_before))
        record_anomaly(v, ANOMALY_OWN_ORDER, txn, v->longest_reader[a->key], a->key, t->version);
    record_access_times(&v->all[a->version], v->history->operations.all[txn]);
    t->version = a->version;
    t->wrote = true;
    return first ? ROLE_WRITES : ROLE_WRITES_ON;
}

static void assign_action_roles(struct versions *v)
{
    const struct operations *l = &v->history->operations;
    struct key_access *touched = must_alloc(v->history->keys.n, sizeof *touched);
    for (uint32_t i = 0; i < l->n; i++)
        for (uint32_t k = 0; k < l->all[i]->n && v->committed[i]; k++) {
            struct action *a = &l->all[i]->actions[k];
            struct key_access *t = &touched[a->key];
            if (t->by != i + 1)
                *t = (struct key_access){.by = i + 1};
            if (a->version)
                a->role = (uint8_t)(is_write(a) ? classify_write : classify_read)(v, i, a, t);
        }
    free(touched);
}

/* Marks each transaction's final write to each key. Other transactions must not see its earlier
 * writes. */
static void mark_final_writes(struct versions *v)
{
    const struct operations *l = &v->history->operations;
    uint32_t *by = must_alloc(v->history->keys.n, sizeof *by);
    for (uint32_t i = 0; i < l->n; i++)
        for (uint32_t k = l->all[i]->n; k-- > 0;) {
            struct action *a = &l->all[i]->actions[k];
            /* Ignore the action if its key's versions are ambiguous, or if it is a failed write
             * whose version now belongs to a retry. */
            if (v->ambiguous[a->key] || (is_write(a) && v->all[a->version].writer != i))
                a->version = 0;
            if (!is_write(a) || !a->version)
                continue;
            v->all[a->version].last |= by[a->key] != i + 1;
            by[a->key] = i + 1;
        }
    free(by);
}

/* --- Real-time order --- */

static int compare_by_key_and_completion(const void *a, const void *b, void *ctx)
{
    const struct version *all = ctx, *x = &all[*(const uint32_t *)a],
                         *y = &all[*(const uint32_t *)b];
    if (x->key != y->key)
        return x->key < y->key ? -1 : 1;
    return x->first_completed < y->first_completed ? -1 : x->first_completed > y->first_completed;
}

uint32_t *versions_by_completion(const struct versions *v, uint32_t *n)
{
    uint32_t *order = must_alloc(v->n, sizeof *order);
    *n = 0;
    for (uint32_t i = v->history->keys.n; i < v->n; i++)
        if (v->committed[v->all[i].writer] && v->all[i].last)
            order[(*n)++] = i;
    sort_stable(order, *n, sizeof *order, compare_by_key_and_completion, v->all);
    return order;
}

/* Finds a version of one key that was observed both before and after another version. `latest` is
 * scratch space: latest[i] holds the two versions with the highest `last_invoked` among the first i
 * entries of `order`. */
static bool find_reappearing_version(const struct versions *v, const uint32_t *order, uint32_t n,
                                     uint32_t (*latest)[2], uint32_t *one, uint32_t *other)
{
    const struct version *all = v->all;
    uint32_t first = all[order[0]].key;
    /* Start with the key's initial version, which precedes all others. */
    latest[0][0] = latest[0][1] = first;
    for (uint32_t i = 0; i < n; i++) {
        uint32_t *now = latest[i + 1];
        memcpy(now, latest[i], sizeof latest[i]);
        if (all[order[i]].last_invoked > all[now[0]].last_invoked) {
            now[1] = now[0];
            now[0] = order[i];
        } else if (all[order[i]].last_invoked > all[now[1]].last_invoked || now[1] == now[0]) {
            now[1] = order[i];
        }
    }
    for (uint32_t i = 0; i < n; i++) {
        /* Use binary search to count the versions that were observed before the last access to
         * order[i] began. */
        uint32_t least = 0, most = n;
        while (least < most) {
            uint32_t half = (least + most) / 2;
            if (all[order[half]].first_completed < all[order[i]].last_invoked)
                least = half + 1;
            else
                most = half;
        }
        *other = order[i];
        *one = latest[least][0] == order[i] ? latest[least][1] : latest[least][0];
        if (*one == order[i] || all[*one].last_invoked <= all[order[i]].first_completed)
            continue;
        /* Report the older version first. */
        if (all[*other].first_completed < all[*one].first_completed) {
            *one = order[i];
            *other = latest[least][0] == order[i] ? latest[least][1] : latest[least][0];
        }
        return true;
    }
    return false;
}

void versions_check_real_time(struct versions *v)
{
    uint32_t n, one, other;
    uint32_t *order = versions_by_completion(v, &n);
    uint32_t(*latest)[2] = must_alloc((size_t)n + 1, sizeof *latest);
    for (uint32_t from = 0, to = 0; from < n; from = to) {
        while (to < n && v->all[order[to]].key == v->all[order[from]].key)
            to++;
        if (find_reappearing_version(v, order + from, to - from, latest, &one, &other))
            record_anomaly(v, ANOMALY_REALTIME, NOBODY, other, v->all[other].key, one);
    }
    free(latest);
    free(order);
}

void versions_infer(struct versions *v, struct history *h)
{
    *v = (struct versions){.history = h};
    v->undone = must_alloc(h->operations.n, sizeof *v->undone);
    v->ambiguous = must_alloc(h->keys.n, sizeof *v->ambiguous);
    index_writes(v);
    for (uint32_t key = 1; key < h->keys.n; key++) {
        v->ambiguous[key] |= h->sets;
        v->any_ambiguous |= v->ambiguous[key];
    }
    v->longest_reader = must_alloc(h->keys.n, sizeof *v->longest_reader);
    v->last_listed = must_alloc(h->keys.n, sizeof *v->last_listed);
    v->end = must_alloc(h->keys.n, sizeof *v->end);
    v->committed = must_alloc(h->operations.n, sizeof *v->committed);
    for (uint32_t i = 0; i < h->operations.n; i++)
        v->committed[i] = h->operations.all[i]->fate == FATE_OK;
    v->ordered = v->lists;
    (v->lists ? infer_from_lists : h->numbered ? infer_from_numbers : infer_from_registers)(v);
    mark_final_writes(v);
    assign_action_roles(v);
    for (uint32_t key = 1; key < h->keys.n; key++) {
        uint32_t next = v->end[key] = v->last_listed[key] ? v->last_listed[key] : key;
        while ((next = version_after(v, next)))
            v->end[key] = next;
    }
}

void versions_free(struct versions *v)
{
    free(v->all);
    free(v->table);
    free(v->last_listed);
    free(v->end);
    free(v->committed);
    free(v->undone);
    free(v->ambiguous);
    free(v->unnumbered);
    free(v->longest_reader);
    *v = (struct versions){0};
}
