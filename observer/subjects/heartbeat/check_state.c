#include "subjects/heartbeat/check_internal.h"

#include "base/check.h"
#include "base/must.h"
#include "timeline/state_meaning.h"

#include <stdlib.h>
#include <string.h>

void *heartbeat_check_new(struct check *c)
{
    struct heartbeat_check *h = must_alloc(1, sizeof *h);
    h->check = c;
    h->next_due = NS_NEVER;
    return h;
}

static void forget_pairs(struct watcher *w)
{
    for (uint32_t i = 0; i < w->n; i++)
        free(w->pairs[i].beats);
    free(w->pairs);
    w->pairs = NULL;
    w->n = 0;
}

void heartbeat_check_free(void *judge)
{
    struct heartbeat_check *h = judge;
    for (uint32_t i = 0; i < h->n; i++)
        forget_pairs(&h->watchers[i]);
    for (int d = 0; d < HEARTBEAT_DETECTORS; d++)
        free(h->measures[d].detection_ns);
    free(h->roster.places);
    free(h->watchers);
    free(h);
}

const struct heartbeat_measure *check_heartbeat_measures(const struct check *c)
{
    const struct heartbeat_check *h = check_subject_state(c, &heartbeat_checker);
    return h->measures;
}

struct watcher *heartbeat_watcher(struct heartbeat_check *h, uint32_t node)
{
    if (node > h->n) {
        uint32_t n = h->check->n > node ? h->check->n : node;
        h->watchers = realloc(h->watchers, n * sizeof *h->watchers);
        CHECK(h->watchers);
        memset(h->watchers + h->n, 0, (n - h->n) * sizeof *h->watchers);
        h->n = n;
    }
    return &h->watchers[node - 1];
}

/* NULL for a peer that cannot be: events may be hostile. */
struct pair *heartbeat_pair(struct heartbeat_check *h, uint32_t node, uint32_t peer)
{
    struct watcher *w = heartbeat_watcher(h, node);
    if (peer < 1 || peer > h->check->n || peer == node)
        return NULL;
    if (peer > w->n) {
        uint32_t n = h->check->n;
        w->pairs = realloc(w->pairs, n * sizeof *w->pairs);
        CHECK(w->pairs);
        memset(w->pairs + w->n, 0, (n - w->n) * sizeof *w->pairs);
        w->n = n;
    }
    return &w->pairs[peer - 1];
}

static uint64_t ms(double v)
{
    return v > 0 && v < 1e12 ? (uint64_t)(v * 1e6) : 0;
}

static int detector_of(const char *name)
{
    static const char *const names[] = {"fixed", "phi-accrual", "adaptive", "link"};
    for (int d = 0; name && d < HEARTBEAT_DETECTORS; d++)
        if (strcmp(names[d], name) == 0)
            return d;
    return 0;
}

static bool setting_is(const Orrery__Instance *i, const char *key, const char *value)
{
    const char *text = instance_setting(i, key);
    return text && strcmp(text, value) == 0;
}

static void read_machines(struct rules *r, const Orrery__Instance *i)
{
    r->machine = UINT32_MAX;
    for (size_t k = 0; k < i->n_machines; k++) {
        if (strcmp(i->machines[k]->name, "peer") != 0)
            continue;
        r->machine = (uint32_t)k;
        for (size_t s = 0; s < i->machines[k]->n_states && s < 32; s++)
            if (state_meaning(i->machines[k], (uint32_t)s) >= ORRERY__MEANS__MEANS_SUSPECTED)
                r->bad |= UINT32_C(1) << s;
    }
}

/* What the node said that it was told; the rest is what heartbeat does by default. */
void heartbeat_read_rules(struct rules *r, const Orrery__Instance *i)
{
    *r = (struct rules){.told = true, .instance = i->number};
    r->interval_ns = ms(instance_number(i, "interval_ms", 250));
    r->timeout_ns = ms(instance_number(i, "timeout_ms", 1000));
    r->margin_ns = ms(instance_number(i, "margin_ms", 350));
    r->min_deviation_ns = ms(instance_number(i, "min_deviation_ms", 50));
    r->dead_after_ns = ms(instance_number(i, "dead_after_ms", 10000));
    r->phi = instance_number(i, "phi", 8);
    double window = instance_number(i, "window", 100);
    r->window = window >= 2 && window < 1e6 ? (uint32_t)window : 100;
    double neighbours = instance_number(i, "neighbours", 2);
    r->neighbours = neighbours >= 1 && neighbours < 1e6 ? (uint32_t)neighbours : 2;
    r->ring = setting_is(i, "watch", "ring");
    r->tcp = setting_is(i, "transport", "tcp");
    r->detector = detector_of(instance_setting(i, "detector"));
    read_machines(r, i);
}

/* Running nodes learn of every added node, so the newest node's member list applies to all. */
static uint32_t newest_member(const struct check *c, uint32_t self)
{
    const Orrery__Start *own = c->witnesses[self - 1].start;
    for (uint32_t node = c->n; own->edition >= 5 && own->n_members && node > self; node--) {
        const Orrery__Start *other = c->witnesses[node - 1].start;
        if (other && other->n_members >= own->n_members && other->members[0] == own->members[0])
            return node;
    }
    return self;
}

static void read_roster(struct roster *r, const struct check *c, uint32_t node)
{
    const Orrery__Start *s = c->witnesses[node - 1].start;
    free(r->places);
    *r = (struct roster){node, c->roster_version, must_alloc(c->n, sizeof *r->places), c->n, 0};
    for (size_t i = 0; i < s->n_members; i++) {
        uint32_t member = s->members[i];
        if (member < 1 || member > c->n)
            r->members++;
        else if (!c->witnesses[member - 1].removed)
            r->places[member - 1] = ++r->members;
    }
}

/* The result is cached, because it is needed for every pair of nodes. */
static const struct roster *roster_of(struct heartbeat_check *h, uint32_t node)
{
    const struct check *c = h->check;
    struct watcher *w = heartbeat_watcher(h, node);
    struct roster *r = &h->roster;
    if (w->roster_version != c->roster_version) {
        w->roster_node = newest_member(c, node);
        w->roster_version = c->roster_version;
    }
    if (r->node != w->roster_node || r->version != c->roster_version || r->n_places != c->n)
        read_roster(r, c, w->roster_node);
    return r;
}

bool heartbeat_watches(struct heartbeat_check *h, uint32_t node, uint32_t peer)
{
    const struct rules *r = &heartbeat_watcher(h, node)->rules;
    const struct witness *s = check_witness(h->check, node);
    const struct pair *p = heartbeat_pair(h, node, peer);
    if (!r->told || !s->start || !p || s->removed || check_witness(h->check, peer)->removed)
        return false;
    const struct roster *roster = roster_of(h, node);
    uint32_t me = roster->places[node - 1], other = roster->places[peer - 1];
    if (!me || !other)
        return p->heard && !r->ring;
    uint32_t behind = (me + roster->members - other) % roster->members;
    return !r->ring || behind <= r->neighbours;
}

/* A steady delay does not change the gaps between heartbeats, so it excuses no suspicion. */
static void read_path(struct pair *p, const struct faults *f, uint32_t from, uint32_t to)
{
    const Orrery__LinkFault l = faults_between(f, from, to);
    const Orrery__LinkFault typed = faults_of_types(f, from, to, NULL);
    p->dirty = l.cut || l.loss > 0 || l.bandwidth || typed.loss > 0 || typed.delay_ns;
    p->delay_ns = l.delay_ns;
    p->spread_ns = l.jitter_ns * JITTER_DEVIATIONS * 2 + (l.reorder > 0 ? l.delay_ns : 0);
    for (size_t i = 0; i < f->n_holds; i++)
        if ((!f->holds[i].from || f->holds[i].from == from) &&
            (!f->holds[i].to || f->holds[i].to == to))
            p->dirty = true;
}

void heartbeat_check_path(void *judge, uint32_t from, uint32_t to)
{
    struct heartbeat_check *h = judge;
    for (uint32_t a = from ? from : 1; a <= (from ? from : h->check->n); a++)
        for (uint32_t b = to ? to : 1; b <= (to ? to : h->check->n); b++) {
            struct pair *p = heartbeat_pair(h, b, a);
            if (!p)
                continue;
            read_path(p, &h->check->faults, a, b);
            p->dirty_at = h->check->now;
            if (!h->check->witnesses[a - 1].alive && p->due)
                heartbeat_expect(h, b, a);
        }
}
