/* What a rate limiter promises, held against what it let pass: of each key under one rule, wherever
 * its state is kept. Each verdict is judged by the definition of its algorithm alone, from the
 * passes before it; what the gateway says of its own state is not believed.
 *
 *   token-bucket     in every interval no more than burst + rate * length
 *   leaky-bucket     as a queue, one after the other at the rate; as a meter, as the token bucket
 *   fixed-window     in every window no more than the limit
 *   sliding-log      in every interval of the window's length no more than the limit
 *   sliding-counter  no more than the limit, by the weighted counts of this window and the last
 *   shared-limit     the same, over all gateways that share it exactly
 *   no-needless-refusal   none was refused that these bounds would have let pass */
#include "subjects/limiter/check.h"

#include "base/check.h"
#include "check/checker.h"
#include "subjects/limiter/limiter.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { BUCKETS = 1024, LANES_MAX = 200000, KEY_SHOWN = 24, QUANTITY_MAX = 1000000 };

struct limiter_check {
    struct check *check;
    struct limiter_lane *lanes[BUCKETS];
    uint32_t n;
    bool too_many;
};

static void *begin(struct check *c)
{
    struct limiter_check *l = calloc(1, sizeof *l);
    CHECK(l);
    l->check = c;
    return l;
}

static void end_all(void *judge)
{
    struct limiter_check *l = judge;
    for (int i = 0; i < BUCKETS; i++)
        for (struct limiter_lane *lane = l->lanes[i]; lane;) {
            struct limiter_lane *next = lane->next;
            limiter_lane_free(lane);
            lane = next;
        }
    free(l);
}

static bool same(const struct limiter_lane *a, const struct limiter_lane *b)
{
    return a->node == b->node && a->boot == b->boot && a->algorithm == b->algorithm &&
           a->exact == b->exact && a->rule.count == b->rule.count &&
           a->rule.period_ns == b->rule.period_ns && a->rule.burst == b->rule.burst &&
           a->rule.queue == b->rule.queue && a->rule.meter == b->rule.meter &&
           a->key_len == b->key_len && memcmp(a->key, b->key, a->key_len) == 0;
}

static uint32_t bucket_of(const struct limiter_lane *lane)
{
    uint64_t h = UINT64_C(14695981039346656037) ^ lane->node;
    for (uint32_t i = 0; i < lane->key_len; i++)
        h = (h ^ lane->key[i]) * UINT64_C(1099511628211);
    return (uint32_t)((h ^ h >> 32 ^ lane->rule.count) % BUCKETS);
}

static struct finding *bound_of(struct limiter_check *l, const struct limiter_lane *lane)
{
    static const char *const names[] = {"token-bucket", "leaky-bucket", "fixed-window",
                                        "sliding-log", "sliding-counter"};
    return check_find(l->check, "limiter", lane->exact ? "shared-limit" : names[lane->algorithm]);
}

static void excuse_restart(struct limiter_check *l, const struct limiter_lane *fresh)
{
    static const struct excuse restarted = {"key's count started over", "keys' counts started over",
                                            "a gateway loses its counts when it restarts"};
    for (const struct limiter_lane *lane = fresh->next; lane; lane = lane->next) {
        struct limiter_lane earlier = *fresh;
        earlier.boot = lane->boot;
        if (same(lane, &earlier)) {
            check_excuse_harm(l->check, bound_of(l, fresh), &restarted, 0, l->check->ordinal);
            return;
        }
    }
}

/* The lane like `like`, found or made. */
static struct limiter_lane *lane_of(struct limiter_check *l, const struct limiter_lane *like)
{
    struct limiter_lane **at = &l->lanes[bucket_of(like)];
    for (struct limiter_lane *lane = *at; lane; lane = lane->next)
        if (same(lane, like))
            return lane;
    l->too_many |= l->n == LANES_MAX;
    if (l->too_many)
        return NULL;
    struct limiter_lane *lane = malloc(sizeof *lane);
    CHECK(lane);
    *lane = *like;
    lane->next = *at;
    *at = lane;
    l->n++;
    excuse_restart(l, lane);
    return lane;
}

static const char *rule_text(const struct limiter_lane *lane, char *into, size_t size)
{
    const struct limiter_lane_rule *r = &lane->rule;
    double s = (double)r->period_ns / 1e9;
    if (limiter_lane_is_queue(lane))
        (void)snprintf(into, size, "one every %.4g s", s / (double)r->count);
    else if (lane->algorithm <= LIMITER__ALGORITHM__LEAKY_BUCKET)
        (void)snprintf(into, size, "a burst of %" PRIu64 ", then %.4g per second", r->burst,
                       (double)r->count / s);
    else
        (void)snprintf(into, size, "%" PRIu64 " per %.4g s", r->count, s);
    return into;
}

static int shown(const struct limiter_lane *lane, char into[KEY_SHOWN + 1])
{
    int n = 0;
    for (; n < (int)lane->key_len && n < KEY_SHOWN; n++)
        into[n] = lane->key[n] > ' ' && lane->key[n] < 127 ? (char)lane->key[n] : '?';
    into[n] = '\0';
    return n;
}

static void pass(struct limiter_check *l, struct limiter_lane *lane, const struct limiter_pass *p)
{
    struct finding *f = bound_of(l, lane);
    struct limiter_excess e;
    f->judged++;
    if (limiter_lane_pass(lane, p, &e))
        return;
    char key[KEY_SHOWN + 1], rule[64];
    (void)shown(lane, key);
    finding_refute(f, (uint64_t[]){e.since, p->ordinal}, 2,
                   "%" PRIu64
                   " requests for '%s' were admitted by %s%u within %.3f s, but the limit is %s",
                   e.passed, key, lane->exact ? "the gateways of owner n" : "n", lane->node,
                   (double)e.within_ns / 1e9, rule_text(lane, rule, sizeof rule));
}

static void refused(struct limiter_check *l, struct limiter_lane *lane,
                    const struct limiter_pass *p)
{
    struct finding *f = check_find(l->check, "limiter", "no-needless-refusal");
    f->judged++;
    if (!limiter_lane_allows(lane, p))
        return;
    if (l->check->holes) {
        finding_unknown(f, "events are missing, and they may include admitted requests");
        return;
    }
    char key[KEY_SHOWN + 1], rule[64];
    (void)shown(lane, key);
    finding_refute(f, (uint64_t[]){lane->newest, p->ordinal}, 2,
                   "n%u rejected a request for '%s' that was within its limit of %s", lane->node,
                   key, rule_text(lane, rule, sizeof rule));
}

static bool read_rule(const Limiter__Rule *m, struct limiter_lane_rule *r)
{
    const uint64_t most = INT64_MAX, requests = 1000000000;
    if (!m || m->count < 1 || m->burst < 1 || m->period_ns < 1 || m->count > requests ||
        m->burst > requests || m->queue > requests || m->count > most / m->period_ns ||
        m->burst + m->queue > most / m->period_ns)
        return false;
    *r = (struct limiter_lane_rule){m->count, m->period_ns, m->burst, m->queue, m->meter};
    return true;
}

static bool read_lane(struct limiter_check *l, const struct entry *e, ProtobufCBinaryData key,
                      Limiter__Algorithm algorithm, const Limiter__Rule *rule,
                      struct limiter_lane *into)
{
    *into = (struct limiter_lane){.node = e->node, .boot = e->boot, .algorithm = algorithm};
    if ((unsigned)algorithm > LIMITER__ALGORITHM__SLIDING_COUNTER || key.len > sizeof into->key ||
        !read_rule(rule, &into->rule) || l->too_many)
        return false;
    into->key_len = (uint32_t)key.len;
    if (key.len > 0)
        memcpy(into->key, key.data, key.len);
    return true;
}

/* Reports the decisions that the limit itself did not make. */
static void excuse_fallback(struct limiter_check *l, const Limiter__Decision *m)
{
    static const struct excuse failed_open = {
        "request was admitted without being counted",
        "requests were admitted without being counted",
        "the key's owner did not respond and fail_open is set"};
    static const struct excuse failed_closed = {
        "request was rejected regardless of the limit",
        "requests were rejected regardless of the limit",
        "the key's owner did not respond or the gateway could not track another key"};
    if (m->outcome == LIMITER__OUTCOME__ADMITTED)
        finding_excuse(check_find(l->check, "limiter", "shared-limit"), &failed_open, 1);
    else
        finding_excuse(check_find(l->check, "limiter", "no-needless-refusal"), &failed_closed, 1);
}

static void take_decision(struct limiter_check *l, const struct entry *e)
{
    struct bytes body = trace_body(e->head.payload);
    Limiter__Decision *m = limiter__decision__unpack(NULL, body.len, body.base);
    struct limiter_lane like;
    if (m && m->reason != LIMITER__REASON__RULE)
        excuse_fallback(l, m);
    if (m && m->reason == LIMITER__REASON__RULE && m->quantity > 0 && m->quantity <= QUANTITY_MAX &&
        read_lane(l, e, m->key, m->algorithm, m->rule, &like)) {
        like.exact = m->share == LIMITER__SHARE__EXACT;
        const struct witness *owner = m->owner ? check_witness(l->check, m->owner) : NULL;
        if (owner) {
            like.node = m->owner;
            like.boot = owner->boot;
        }
        struct limiter_pass p = {m->at_ns, m->quantity, e->ordinal};
        struct limiter_lane *lane = lane_of(l, &like);
        if (lane && m->outcome == LIMITER__OUTCOME__ADMITTED)
            pass(l, lane, &p);
        else if (lane && m->outcome == LIMITER__OUTCOME__DELAYED)
            lane->waiting += m->quantity;
        else if (lane && m->share != LIMITER__SHARE__LOCAL) /* Others' counts may forbid it. */
            refused(l, lane, &p);
    }
    if (m)
        limiter__decision__free_unpacked(m, NULL);
}

static void take_release(struct limiter_check *l, const struct entry *e)
{
    struct bytes body = trace_body(e->head.payload);
    Limiter__Release *m = limiter__release__unpack(NULL, body.len, body.base);
    struct limiter_lane like;
    if (m && m->quantity > 0 && m->quantity <= QUANTITY_MAX &&
        read_lane(l, e, m->key, m->algorithm, m->rule, &like)) {
        struct limiter_pass p = {m->at_ns, m->quantity, e->ordinal};
        struct limiter_lane *lane = lane_of(l, &like);
        if (lane) {
            lane->waiting -= lane->waiting < m->quantity ? lane->waiting : m->quantity;
            pass(l, lane, &p);
        }
    }
    if (m)
        limiter__release__free_unpacked(m, NULL);
}

enum { DECISION, RELEASE };
static const char *const traces[] = {
    [DECISION] = "limiter.Decision", [RELEASE] = "limiter.Release", NULL};

static const struct invariant invariants[] = {
    {.name = "token-bucket",
     .holds = "no interval admitted more requests than the burst size and the rate allow"},
    {.name = "leaky-bucket",
     .holds = "admitted requests were spaced at least as far apart as the rate requires"},
    {.name = "fixed-window", .holds = "no window admitted more requests than its limit"},
    {.name = "sliding-log",
     .holds = "no interval as long as the window admitted more requests than the limit"},
    {.name = "sliding-counter", .holds = "no request was admitted that the weighted count forbids"},
    {.name = "shared-limit",
     .holds = "the gateways together admitted no more than a single gateway would have"},
    {.name = "no-needless-refusal",
     .holds = "every rejection was necessary to stay within the limit",
     .by_absence = true},
    {0},
};

static void take_entry(void *judge, const struct entry *e, int trace)
{
    struct limiter_check *l = judge;
    if (trace == DECISION)
        take_decision(l, e);
    else if (trace == RELEASE)
        take_release(l, e);
    else if (e->node && e->head.body == ORRERY__EVENT__BODY_START &&
             witness_instance(check_witness(l->check, e->node), "limiter"))
        for (int i = 0; invariants[i].name; i++)
            (void)check_find(l->check, "limiter", invariants[i].name);
}

static void judge_rest(void *judge)
{
    const struct limiter_check *l = judge;
    for (int i = 0; l->too_many && invariants[i].name; i++)
        finding_unknown(check_find(l->check, "limiter", invariants[i].name),
                        "the checker supports at most %d keys", LANES_MAX);
}

const struct checker limiter_checker = {
    .invariants = invariants,
    .traces = traces,
    .begin = begin,
    .entry = take_entry,
    .end = judge_rest,
    .free = end_all,
};
