/* Compares the replicas with the expected state and with each other. */
#include "subjects/eventual/check_internal.h"

const struct reported_state *eventual_reported_state(const struct key_model *k, uint32_t node)
{
    static const struct reported_state nothing = {.absent = true};
    return node < k->n_reports ? &k->reports[node] : &nothing;
}

static uint64_t updates_seen(const struct replica *r, uint32_t writer)
{
    return writer < r->n_seen ? r->seen[writer] : 0;
}

static bool is_running(const struct eventual_check *c, uint32_t node)
{
    const struct witness *w = &c->check->witnesses[node - 1];
    return c->replicas[node].started && w->alive && !w->paused && !w->removed;
}

static uint32_t replica_count(const struct eventual_check *c)
{
    return c->check->n < REPLICAS_TRACKED ? c->check->n : REPLICAS_TRACKED;
}

static bool has_all_updates(const struct eventual_check *c, uint32_t node)
{
    for (uint32_t i = 0; i < c->n_writers; i++)
        if (updates_seen(&c->replicas[node], i) < c->writers[i].made)
            return false;
    return true;
}

static bool reports_entry(const struct reported_state *s, struct update_id dot)
{
    for (uint32_t i = 0; i < s->n_places; i++)
        if (s->places[i].dot.actor == dot.actor && s->places[i].dot.count == dot.count)
            return true;
    return false;
}

bool eventual_is_last_writer_wins(Eventual__Kind kind)
{
    return kind == EVENTUAL__KIND__LATEST || kind == EVENTUAL__KIND__MAP;
}

static const struct expected_entry *find_live_entry(const struct key_model *k, struct update_id dot)
{
    for (uint32_t i = 0; i < k->n_expected; i++) {
        const struct expected_entry *f = &k->expected[i];
        if (f->dot.actor == dot.actor && f->dot.count == dot.count && f->removers == 0)
            return f;
    }
    return NULL;
}

static void check_counter_sum(struct eventual_check *c, const struct key_model *k, uint32_t node)
{
    const struct reported_state *s = eventual_reported_state(k, node);
    struct finding *f = eventual_count_check(c, "counted");
    uint64_t events[SHOWN + 1];
    uint32_t n = 0;
    if (s->number == k->sum)
        return;
    for (uint32_t i = k->n_counts < SHOWN ? 0 : k->n_counts - SHOWN; i < k->n_counts; i++)
        events[n++] = k->counts[i % SHOWN];
    events[n++] = s->event;
    finding_refute(f, events, n,
                   "n%u has received all updates of %s, which add up to %lld, but reports %lld",
                   node, k->text, (long long)k->sum, (long long)s->number);
}

/* Checks that the replica holds every expected entry of the key, such as a set element, and no
 * entry that was removed or replaced. */
static void check_entries(struct eventual_check *c, const struct key_model *k, uint32_t node)
{
    const struct reported_state *s = eventual_reported_state(k, node);
    bool any = false;
    for (uint32_t i = 0; i < k->n_expected; i++) {
        const struct expected_entry *f = &k->expected[i];
        if (eventual_is_last_writer_wins(f->kind) || f->removers > 0)
            continue;
        any = true;
        if (!reports_entry(s, f->dot))
            finding_refute(
                eventual_count_check(c, "removed"), (uint64_t[]){f->event, s->event}, 2,
                "n%u has received all updates of %s but lacks an element that was never removed",
                node, k->text);
    }
    for (uint32_t i = 0; i < s->n_places; i++) {
        const struct expected_entry *f = find_live_entry(k, s->places[i].dot);
        if (f)
            continue;
        bool was_latest = s->places[i].latest;
        finding_refute(
            eventual_count_check(c, was_latest ? "replaced" : "removed"), (uint64_t[]){s->event}, 1,
            was_latest
                ? "n%u has received all updates of %s but still holds a value that a later write "
                  "replaced"
                : "n%u has received all updates of %s but still holds an element that was removed",
            node, k->text);
    }
    if (any)
        (void)eventual_count_check(c, "removed");
}

static void check_replicas_agree(struct eventual_check *c, const struct key_model *k, uint32_t node,
                                 uint32_t other)
{
    const struct reported_state *a = eventual_reported_state(k, node),
                                *b = eventual_reported_state(k, other);
    struct finding *f = eventual_count_check(c, "converged");
    if (a->digest != b->digest)
        finding_refute(f, (uint64_t[]){b->event, a->event}, 2,
                       "n%u and n%u have both received all updates of %s but hold different values",
                       other, node, k->text);
}

/* Removes the values that lost a last-writer-wins conflict from the key's expected state. Call this
 * once all replicas have been checked. */
static void drop_conflict_losers(struct key_model *k, const struct reported_state *s)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < k->n_expected; i++)
        if (!eventual_is_last_writer_wins(k->expected[i].kind) ||
            reports_entry(s, k->expected[i].dot))
            k->expected[n++] = k->expected[i];
    k->n_expected = n;
    k->changed = false;
}

/* Until an update is durable, a crash can undo it and bring back the value that it replaced. */
static bool has_pending_update(const struct eventual_check *c, uint32_t key)
{
    for (uint32_t i = 0; i < c->n_pending; i++)
        if (c->pending[i].key == key)
            return true;
    return false;
}

void eventual_check_replica(struct eventual_check *c, uint32_t node)
{
    uint32_t n = replica_count(c), complete[REPLICAS_TRACKED], n_complete = 0, alive = 0;
    if (check_has_given_up(c->check, &eventual_checker) || !has_all_updates(c, node))
        return;
    for (uint32_t i = 1; i <= n; i++) {
        alive += is_running(c, i);
        if (i != node && is_running(c, i) && has_all_updates(c, i))
            complete[n_complete++] = i;
    }
    uint32_t left = 0;
    for (uint32_t i = 0; i < c->n_changed; i++) {
        struct key_model *k = &c->keys[c->changed[i]];
        const struct reported_state *s = eventual_reported_state(k, node);
        for (uint32_t o = 0; o < n_complete; o++)
            check_replicas_agree(c, k, node, complete[o]);
        if (!k->preexisting && k->only_counted)
            check_counter_sum(c, k, node);
        if (!k->preexisting && !s->partly)
            check_entries(c, k, node);
        if (n_complete + 1 == alive && !has_pending_update(c, c->changed[i]))
            drop_conflict_losers(k, s);
        else
            c->changed[left++] = c->changed[i];
    }
    c->n_changed = left;
}

/* --- Eventual delivery --- */

static bool are_links_healthy(const struct faults *f)
{
    for (uint32_t i = 0; i < f->nodes; i++)
        for (size_t k = 0; k < f->links[i].n; k++) {
            const Orrery__LinkFault *l = &f->links[i].rules[k];
            if (l->cut || l->delay_ns > NS_PER_S || l->jitter_ns > NS_PER_S || l->loss > 0 ||
                l->bandwidth)
                return false;
        }
    return f->n_holds == 0 && f->n_breaks == 0;
}

static void check_updates_received(struct eventual_check *c, uint32_t node, uint32_t n)
{
    struct finding *f = eventual_count_check(c, "heard");
    for (uint32_t w = 0; w < c->n_writers; w++)
        for (uint32_t i = 1; i <= n; i++)
            if (is_running(c, i) &&
                updates_seen(&c->replicas[i], w) > updates_seen(&c->replicas[node], w)) {
                finding_refute(f, (uint64_t[]){c->writers[w].event}, 1,
                               "long after the last update and the last fault, n%u still lacks "
                               "updates from n%u that n%u has",
                               node, c->writers[w].node, i);
                return;
            }
}

/* Ending a run stops every replica. In that case, only the removed ones count as unavailable. */
static bool is_available(const struct eventual_check *c, uint32_t node)
{
    for (uint32_t i = 1; i <= replica_count(c); i++)
        if (is_running(c, i))
            return is_running(c, node);
    return !c->check->witnesses[node - 1].removed;
}

/* Counts the updates that no available replica has, so that none can pass them on. */
void eventual_excuse_stranded_updates(struct eventual_check *c)
{
    static const struct loss stranded = {{"update is missing from every running replica",
                                          "updates are missing from every running replica",
                                          "only stopped or removed replicas have a copy"},
                                         "",
                                         "update"};
    for (uint32_t w = 0; w < c->n_writers; w++) {
        uint64_t most = 0;
        bool may_return = false;
        for (uint32_t i = 1; i <= replica_count(c); i++) {
            uint64_t seen = is_available(c, i) ? updates_seen(&c->replicas[i], w) : 0;
            most = seen > most ? seen : most;
            may_return |= c->replicas[i].started && !c->check->witnesses[i - 1].removed &&
                          !is_available(c, i);
        }
        if (most >= c->writers[w].made || is_available(c, c->writers[w].node))
            continue;
        struct finding *f = check_find(c->check, "eventual", "heard");
        struct excused_loss lost = {&stranded, c->writers[w].made - most, c->writers[w].node};
        if (may_return)
            finding_excuse(f, &stranded.excuse, lost.count);
        else
            check_excuse_loss(c->check, f, lost);
    }
}

void eventual_check_delivery(struct eventual_check *c)
{
    uint32_t n = replica_count(c);
    double quiet = (double)(c->check->now - c->quiet_at) / 1e9;
    if (c->sync_seconds == 0 || quiet < 4 + 2 * c->sync_seconds * n ||
        !are_links_healthy(&c->check->faults))
        return;
    /* A replica compares Merkle trees with one peer at a time, in up to ten message delays. */
    uint64_t delay_ns = c->check->base_latency_ns + faults_longest_delay(&c->check->faults);
    if (quiet < 4 + n * (2 * c->sync_seconds + 10 * (double)delay_ns / 1e9))
        return;
    c->checked_at = c->quiet_at;
    if (check_has_given_up(c->check, &eventual_checker) || c->n_writers == 0)
        return;
    for (uint32_t i = 1; i <= n; i++)
        if (is_running(c, i))
            check_updates_received(c, i, n);
}
