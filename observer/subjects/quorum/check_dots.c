#include "subjects/quorum/check_dots.h"

#include "base/hash.h"
#include "base/must.h"

#include <stdlib.h>

enum { BUCKETS = 1 << 14 };
/* Every write is also recorded under this placeholder key, so that one lookup shows whether a
 * writer has written anything. */
static const uint64_t any_key = 0;

struct counter {
    struct counter *next;  /* In the same bucket. */
    struct counter *older; /* In any bucket. */
    uint64_t key;
    uint64_t actor;
    uint64_t highest;
};

struct written_dots {
    struct counter *buckets[BUCKETS];
    struct counter *newest;
};

struct written_dots *written_dots_new(void)
{
    return must_alloc(1, sizeof(struct written_dots));
}

void written_dots_free(struct written_dots *w)
{
    while (w->newest) {
        struct counter *c = w->newest;
        w->newest = c->older;
        free(c);
    }
    free(w);
}

static size_t bucket_index(uint64_t key, uint64_t actor)
{
    return hash_word(hash_word(0, key), actor) % BUCKETS;
}

static struct counter *find_counter(const struct written_dots *w, uint64_t key, uint64_t actor)
{
    struct counter *c = w->buckets[bucket_index(key, actor)];
    while (c && (c->key != key || c->actor != actor))
        c = c->next;
    return c;
}

static void raise_counter(struct written_dots *w, uint64_t key, const Quorum__Version *version)
{
    uint64_t actor = (uint64_t)version->node << 32 | version->life;
    struct counter *c = find_counter(w, key, actor);
    if (!c) {
        struct counter **first = &w->buckets[bucket_index(key, actor)];
        c = must_alloc(1, sizeof *c);
        *c = (struct counter){.next = *first, .older = w->newest, .key = key, .actor = actor};
        *first = w->newest = c;
    }
    c->highest = version->counter > c->highest ? version->counter : c->highest;
}

void written_dots_add(struct written_dots *w, uint64_t key, const Quorum__Version *version)
{
    raise_counter(w, key, version);
    raise_counter(w, any_key, version);
}

bool is_unwritten_version(const struct written_dots *w, uint64_t key, const Quorum__Entry *seen)
{
    uint64_t actor = (uint64_t)seen->node << 32 | seen->life;
    const struct counter *c = find_counter(w, key, actor);
    return c ? c->highest < seen->counter : find_counter(w, any_key, actor) != NULL;
}
