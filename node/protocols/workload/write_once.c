/* In the write-once workload, clients propose values for keys, and the nodes must choose one value
 * for each key. A key can be decided only once, so the clients keep moving on to new keys. They use
 * key_count keys at a time, and send about max_writes_per_key proposals for each. */
#include "clients.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* Values start at a high number so that they are not mistaken for keys or ballots. */
enum { FIRST_VALUE = 10000 };
/* One proposal in this many goes back to the previous keys, which have usually been decided. */
enum { LATECOMER_ODDS = 5 };
/* Ordinary proposals use lower keys, so they do not disturb the fault interrupted-write. */
enum { FIRST_RIVAL_KEY = 500 };
enum { FINAL_KEYS_MAX = 1000 };
enum { RECENT_KEYS = 1024, REPEATS_MAX = 6 };

struct recent_key {
    int64_t key;
    uint32_t repeats;
};

struct write_once {
    struct recent_key recent[RECENT_KEYS]; /* Indexed by the key modulo RECENT_KEYS. */
    int64_t used[FINAL_KEYS_MAX]; /* The keys that the final phase has yet to ask about again. */
    uint32_t n_used;
    uint64_t n_final; /* The number of final proposals so far. */
};

static const struct rpc propose = {
    .type = "propose", .arguments = "KEY VALUE", .fields = {{"value", &shape_integer}}};

/* The keys depend only on the operation's index, so shrinking a test does not change them. */
static uint64_t first_active_key(const struct clients *c)
{
    const uint64_t keys = c->settings.key_count;
    return c->next_index / (keys * c->settings.max_writes_per_key) * keys;
}

static const struct rpc *build_proposal(int64_t key, uint64_t number, struct buf *fields)
{
    buf_printf(fields, ",\"key\":%" PRId64 ",\"value\":%" PRIu64, key, FIRST_VALUE + number);
    return &propose;
}

static const struct rpc *generate_request(struct clients *c, const struct worker *w,
                                          struct random *r, struct buf *fields)
{
    (void)w;
    const uint32_t keys = c->settings.key_count;
    uint64_t key = first_active_key(c) + random_below(r, keys);
    if (random_below(r, LATECOMER_ODDS) == 0 && key >= keys)
        key -= keys;
    return build_proposal((int64_t)key, c->next_index, fields);
}

static const struct rpc *build_rival_proposal(uint64_t episode, uint64_t value, struct buf *fields)
{
    return build_proposal((int64_t)(FIRST_RIVAL_KEY + episode), value, fields);
}

static void remember_key(struct write_once *s, int64_t key)
{
    for (uint32_t i = s->n_used; i-- > 0;)
        if (s->used[i] == key)
            return;
    if (s->n_used < FINAL_KEYS_MAX)
        s->used[s->n_used++] = key;
}

static bool has_open_proposal(const struct clients *c, int64_t key)
{
    char field[40];
    (void)snprintf(field, sizeof field, "\"key\":%" PRId64 ",", key);
    for (const struct worker *w = c->workers; w < c->workers + c->n_workers; w++)
        if (w->rpc && strstr((const char *)w->request.base, field))
            return true;
    return false;
}

/* Competing proposals may all fail, but a proposal that has the key to itself must not. A client
 * therefore tries again if its failed proposal was the last open one for the key. */
static bool is_repeated(struct clients *c, int64_t key, Workload__Type type)
{
    struct write_once *s = c->state;
    struct recent_key *recent = &s->recent[(uint64_t)key % RECENT_KEYS];
    if (recent->key != key)
        *recent = (struct recent_key){.key = key};
    return c->settings.repeats_proposals && c->phase == WORKLOAD__PHASE__STARTED &&
           type != WORKLOAD__TYPE__OK && !has_open_proposal(c, key) &&
           recent->repeats++ < REPEATS_MAX;
}

static const struct rpc *record_result(struct clients *c, struct worker *w, const struct rpc *rpc,
                                       Workload__Type type, const struct json *request,
                                       const struct json *reply, struct buf *fields)
{
    (void)w, (void)rpc, (void)reply;
    struct write_once *s = c->state;
    int64_t key, value;
    if (c->phase == WORKLOAD__PHASE__FINAL || !json_int(json_get(request, "key"), &key)) {
        if (type != WORKLOAD__TYPE__OK)
            s->n_used = 0; /* The test has failed, so there is no need to wait for more timeouts. */
        return NULL;
    }
    remember_key(s, key);
    if (!is_repeated(c, key, type) || !json_int(json_get(request, "value"), &value))
        return NULL;
    return build_proposal(key, (uint64_t)value - FIRST_VALUE, fields);
}

/* Each node must first decide a new key. The workers then share the keys that were used, and
 * propose one more value for each. No two final proposals compete. */
static const struct rpc *next_final_request(struct clients *c, struct worker *w, struct buf *fields)
{
    struct write_once *s = c->state;
    int64_t key;
    if (w->final_requests == 0 && w->number < c->roster.nodes)
        key = (int64_t)(first_active_key(c) + c->settings.key_count + w->number);
    else if (s->n_used > 0)
        key = s->used[--s->n_used];
    else
        return NULL;
    return build_proposal(key, c->next_index + ++s->n_final, fields);
}

const struct workload workload_write_once = {.size = sizeof(struct write_once),
                                             .timeout_ms = 2000,
                                             .generate = generate_request,
                                             .rival_write = build_rival_proposal,
                                             .completed = record_result,
                                             .final = next_final_request};
