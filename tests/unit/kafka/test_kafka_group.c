/* Tests the consumer group state machine without a broker. */
#include "unit/support/unit.h"

#include "base/memory.h"
#include "base/random.h"
#include "protocols/kafka/group/group.h"
#include "protocols/kafka/kafka.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    SESSION_MS = 1000,
    REBALANCE_MS = 2000,
    DELAY_MS = 100,
    SEEDS = 300 / SLOWNESS,
    STEPS = 3000
};

struct world {
    struct out out;
    struct arena arena;
    struct random random;
    struct memory memory;
    struct group *g;
    nsec now;
    uint32_t edition;
};

static struct world *create_world(uint64_t seed)
{
    struct world *w = calloc(1, sizeof *w);
    assert_non_null(w);
    arena_init(&w->arena, 1 << 20);
    random_seed(&w->random, seed);
    memory_init(&w->memory, 64 << 20);
    w->out.ops = &kafka_ops;
    w->out.arena = &w->arena;
    w->out.random = &w->random;
    w->g = group_new(&w->memory, "readers");
    w->now = NSEC_PER_S;
    w->edition = EDITION;
    return w;
}

static void free_world(struct world *w)
{
    group_free(w->g);
    assert_int_equal(w->memory.used, 0);
    arena_free(&w->arena);
    free(w);
}

/* Discards the effects of earlier calls, which these tests do not inspect. */
static struct out *fresh_out(struct world *w)
{
    w->out.n = 0;
    arena_clear(&w->arena);
    return &w->out;
}

static void advance_to(struct world *w, nsec until)
{
    for (nsec due = group_deadline(w->g); due <= until; due = group_deadline(w->g)) {
        w->now = due > w->now ? due : w->now;
        group_handle_timeouts(w->g, w->now, fresh_out(w));
        group_check(w->g);
        assert_true(group_deadline(w->g) > w->now);
    }
    w->now = until;
}

static enum kafka_error join(struct world *w, const char *id, const char *instance,
                             const char *protocols, struct group_member **m)
{
    struct kafka_join_group_protocol all[4];
    struct join_request q = {.member_id = bytes_str(id),
                             .instance_id = instance ? bytes_str(instance) : bytes_of(NULL, 0),
                             .client = bytes_str("c"),
                             .edition = w->edition,
                             .protocol_type = bytes_str("consumer"),
                             .protocols = {all, 0},
                             .session_timeout = SESSION_MS * NSEC_PER_MS,
                             .rebalance_timeout = REBALANCE_MS * NSEC_PER_MS,
                             .initial_delay = DELAY_MS * NSEC_PER_MS};
    for (; *protocols; protocols++, q.protocols.n++)
        all[q.protocols.n] =
            (struct kafka_join_group_protocol){bytes_of(protocols, 1), bytes_str("topics")};
    enum kafka_error error = group_join(w->g, &q, w->now, m, fresh_out(w));
    group_check(w->g);
    return error;
}

static void wait_ms(struct world *w, uint64_t ms)
{
    advance_to(w, w->now + ms * NSEC_PER_MS);
}

/* Completes a rebalance whose join phase has ended. */
static void sync_all_members(struct world *w)
{
    struct group *g = w->g;
    assert_int_equal(g->state, GROUP_COMPLETING);
    for (struct group_member *m = g->members; m; m = m->next)
        assert_int_equal(
            group_sync(g, m, g->generation, (struct kafka_sync_group_assignment_list){0}, w->now),
            KAFKA_NONE);
    group_complete_rebalance(g, w->now, fresh_out(w));
    assert_int_equal(g->state, GROUP_STABLE);
}

/* --- scenarios --- */

static void test_new_member_triggers_rebalance(void **state)
{
    struct world *w = create_world(1);
    struct group_member *a, *b;
    (void)state;
    assert_int_equal(join(w, "", NULL, "r", &a), KAFKA_NONE);
    wait_ms(w, DELAY_MS - 1);
    assert_int_equal(w->g->state, GROUP_PREPARING); /* The initial delay has not ended. */
    wait_ms(w, 1);
    sync_all_members(w);
    assert_int_equal(join(w, "", NULL, "r", &b), KAFKA_NONE);
    assert_true(b->awaiting_join);
    assert_int_equal(group_heartbeat(w->g, a, 1, w->now), KAFKA_REBALANCE_IN_PROGRESS);
    assert_int_equal(group_validate_commit(w->g, a, 1, w->now), KAFKA_NONE);
    assert_int_equal(join(w, a->id, NULL, "r", &a), KAFKA_NONE);
    assert_int_equal(w->g->generation, 2);
    assert_ptr_equal(w->g->leader, a);
    assert_int_equal(group_validate_commit(w->g, a, 1, w->now), KAFKA_ILLEGAL_GENERATION);
    assert_int_equal(group_validate_commit(w->g, a, 2, w->now), KAFKA_REBALANCE_IN_PROGRESS);
    sync_all_members(w);
    assert_int_equal(join(w, b->id, NULL, "r", &b), KAFKA_NONE);
    assert_false(b->awaiting_join); /* An unchanged follower does not cause a rebalance. */
    group_leave(w->g, a, w->now, fresh_out(w));
    assert_int_equal(w->g->state, GROUP_PREPARING);
    wait_ms(w, SESSION_MS);
    assert_int_equal(w->g->state, GROUP_EMPTY); /* The other member's session has expired. */
    assert_int_equal(w->g->generation, 3);
    free_world(w);
}

static void test_rebalance_evicts_member_that_does_not_rejoin(void **state)
{
    struct world *w = create_world(1);
    struct group_member *a, *b, *c;
    (void)state;
    assert_int_equal(join(w, "", NULL, "r", &a), KAFKA_NONE);
    assert_int_equal(join(w, "", NULL, "r", &b), KAFKA_NONE);
    wait_ms(w, DELAY_MS);
    sync_all_members(w);
    assert_int_equal(join(w, "", NULL, "r", &c), KAFKA_NONE);
    assert_int_equal(join(w, a->id, NULL, "r", &a), KAFKA_NONE);
    /* Heartbeats keep b's session alive, but they do not extend the rebalance timeout. */
    for (int ms = 0; ms < REBALANCE_MS; ms += SESSION_MS / 2) {
        assert_int_equal(w->g->state, GROUP_PREPARING);
        assert_int_equal(group_heartbeat(w->g, b, 1, w->now), KAFKA_REBALANCE_IN_PROGRESS);
        wait_ms(w, SESSION_MS / 2);
    }
    assert_int_equal(w->g->state, GROUP_COMPLETING);
    assert_int_equal(group_count_members(w->g), 2);
    free_world(w);
}

static void test_members_vote_for_a_common_protocol(void **state)
{
    struct world *w = create_world(1);
    struct group_member *m;
    (void)state;
    assert_int_equal(join(w, "", NULL, "abc", &m), KAFKA_NONE);
    assert_int_equal(join(w, "", NULL, "cb", &m), KAFKA_NONE);
    assert_int_equal(join(w, "", NULL, "a", &m), KAFKA_INCONSISTENT_GROUP_PROTOCOL);
    assert_int_equal(join(w, "", NULL, "cxb", &m), KAFKA_NONE);
    wait_ms(w, DELAY_MS);
    assert_string_equal(w->g->protocol, "c"); /* It wins by two votes to one. */
    free_world(w);
}

static void test_static_member_restarts_before_its_assignment(void **state)
{
    (void)state;
    for (uint32_t edition = 1; edition <= EDITION; edition++) {
        struct world *w = create_world(1);
        struct group_member *leader, *follower;
        w->edition = edition;
        assert_int_equal(join(w, "", "a", "r", &leader), KAFKA_NONE);
        assert_int_equal(join(w, "", "b", "r", &follower), KAFKA_NONE);
        wait_ms(w, DELAY_MS);
        assert_int_equal(w->g->state, GROUP_COMPLETING);
        assert_int_equal(join(w, "", "b", "r", &follower), KAFKA_NONE);
        /* The leader's assignment cannot include the follower's new ID. */
        assert_int_equal(
            group_sync(w->g, leader, 1, (struct kafka_sync_group_assignment_list){0}, w->now),
            edition == 1 ? KAFKA_NONE : KAFKA_REBALANCE_IN_PROGRESS);
        assert_int_equal(join(w, leader->id, "a", "r", &leader), KAFKA_NONE);
        sync_all_members(w);
        assert_int_equal(w->g->generation, edition == 1 ? 1 : 2);
        free_world(w);
    }
}

static void test_static_member_restarts_without_rebalance(void **state)
{
    struct world *w = create_world(1);
    struct group_member *a, *again, *found;
    char old[64];
    (void)state;
    assert_int_equal(join(w, "", "place", "r", &a), KAFKA_NONE);
    wait_ms(w, DELAY_MS);
    sync_all_members(w);
    snprintf(old, sizeof old, "%s", a->id);
    assert_int_equal(join(w, "", "place", "r", &again), KAFKA_NONE);
    assert_int_equal(w->g->state, GROUP_STABLE); /* The restart caused no rebalance. */
    assert_int_equal(w->g->generation, 1);
    assert_string_not_equal(again->id, old);
    assert_int_equal(group_find_member(w->g, bytes_str(old), bytes_str("place"), &found),
                     KAFKA_FENCED_INSTANCE_ID);
    assert_int_equal(join(w, old, "place", "r", &found), KAFKA_FENCED_INSTANCE_ID);
    wait_ms(w, SESSION_MS);
    assert_int_equal(w->g->state, GROUP_EMPTY);
    free_world(w);
}

/* --- random schedules --- */

enum { CONSUMERS = 5, PARTITIONS = 6 };

struct consumer {
    enum { OUT, JOINING, SYNCING, READING } state;
    char id[96];
    int32_t generation;
    uint8_t owns; /* A bit mask of partitions. */
    int64_t positions[PARTITIONS];
    nsec paused_until; /* The consumer is paused until this time. */
};

struct consumers {
    struct world *w;
    struct consumer all[CONSUMERS];
    int64_t committed[PARTITIONS];
    int32_t generation; /* The generation that `owners` describes. */
    int owners[PARTITIONS];
    uint32_t refused; /* Counts rejected commits that would have moved an offset backward. */
};

static void lose_partitions(struct consumer *r, enum kafka_error error)
{
    r->state = OUT;
    r->owns = 0;
    if (error == KAFKA_UNKNOWN_MEMBER_ID)
        r->id[0] = 0;
}

static void commit_offsets(struct consumers *all, struct consumer *r)
{
    struct world *w = all->w;
    struct group_member *m;
    enum kafka_error error = group_find_member(w->g, bytes_str(r->id), bytes_of(NULL, 0), &m);
    if (!error)
        error = group_validate_commit(w->g, m, r->generation, w->now);
    for (int p = 0; p < PARTITIONS; p++) {
        bool back = r->positions[p] < all->committed[p];
        if (!(r->owns >> p & 1))
            continue;
        all->refused += back && error;
        assert_false(back && !error);
        all->committed[p] = error ? all->committed[p] : r->positions[p];
    }
}

static void receive_assignment(struct consumers *all, struct consumer *r,
                               const struct group_member *m)
{
    if (all->generation != r->generation)
        for (int p = 0; p < PARTITIONS; p++)
            all->owners[p] = -1;
    all->generation = r->generation;
    r->state = READING;
    r->owns = m->assignment.len > 0 ? m->assignment.base[0] : 0;
    for (int p = 0; p < PARTITIONS; p++) {
        if (!(r->owns >> p & 1))
            continue;
        int self = (int)(r - all->all);
        assert_true(all->owners[p] == -1 || all->owners[p] == self);
        all->owners[p] = self;
        r->positions[p] = all->committed[p];
    }
}

static void send_sync_group(struct consumers *all, struct consumer *r, struct group_member *m)
{
    struct world *w = all->w;
    struct kafka_sync_group_assignment parts[CONSUMERS * 4];
    uint8_t owns[CONSUMERS * 4] = {0};
    uint32_t n = 0;
    for (const struct group_member *o = w->g->members; o && m == w->g->leader; o = o->next)
        if (!o->pending && n < CONSUMERS * 4)
            n++;
    for (uint32_t p = 0; n > 0 && p < PARTITIONS; p++)
        owns[p % n] |= (uint8_t)(1 << p);
    uint32_t i = 0;
    for (const struct group_member *o = w->g->members; o && i < n; o = o->next)
        if (!o->pending) {
            parts[i] = (struct kafka_sync_group_assignment){bytes_str(o->id), {&owns[i], 1}};
            i++;
        }
    r->generation = w->g->generation;
    r->state = SYNCING;
    struct kafka_sync_group_assignment_list list = {parts, n};
    assert_int_equal(group_sync(w->g, m, r->generation, list, w->now), KAFKA_NONE);
}

static void advance_consumer(struct consumers *all, struct consumer *r)
{
    struct world *w = all->w;
    struct group *g = w->g;
    struct group_member *m;
    enum kafka_error error = KAFKA_NONE;
    if (r->state == OUT) {
        error = join(w, r->id, NULL, "r", &m);
        if (!error)
            snprintf(r->id, sizeof r->id, "%s", m->id);
        r->state = error ? OUT : JOINING;
    } else {
        error = group_find_member(g, bytes_str(r->id), bytes_of(NULL, 0), &m);
    }
    if (error) {
        lose_partitions(r, error);
    } else if (r->state == JOINING && !m->awaiting_join) {
        if (g->state == GROUP_COMPLETING || g->state == GROUP_STABLE)
            send_sync_group(all, r, m);
        else
            lose_partitions(r, KAFKA_REBALANCE_IN_PROGRESS);
    } else if (r->state == SYNCING && g->state != GROUP_COMPLETING) {
        if (g->state == GROUP_STABLE && g->generation == r->generation)
            receive_assignment(all, r, m);
        else
            lose_partitions(r, KAFKA_REBALANCE_IN_PROGRESS);
    } else if (r->state == READING) {
        error = group_heartbeat(g, m, r->generation, w->now);
        if (error == KAFKA_REBALANCE_IN_PROGRESS)
            commit_offsets(all, r);
        if (error)
            lose_partitions(r, error);
    }
}

static void random_step(struct consumers *all, bool with_faults)
{
    struct world *w = all->w;
    struct consumer *r = &all->all[random_below(&w->random, CONSUMERS)];
    advance_to(w, w->now + random_below(&w->random, 60) * NSEC_PER_MS);
    if (w->g->has_assignment && random_chance(&w->random, 0.3))
        group_complete_rebalance(w->g, w->now, fresh_out(w));
    if (w->now < r->paused_until)
        return;
    for (int p = 0; p < PARTITIONS; p++)
        r->positions[p] += r->state == READING ? (int64_t)random_below(&w->random, 3) : 0;
    if (r->state == READING && random_chance(&w->random, 0.5))
        commit_offsets(all, r);
    struct group_member *m;
    if (with_faults && random_chance(&w->random, 0.03))
        r->paused_until = w->now + random_below(&w->random, REBALANCE_MS) * 2 * NSEC_PER_MS;
    else if (with_faults && random_chance(&w->random, 0.01) &&
             !group_find_member(w->g, bytes_str(r->id), bytes_of(NULL, 0), &m)) {
        group_leave(w->g, m, w->now, fresh_out(w));
        lose_partitions(r, KAFKA_UNKNOWN_MEMBER_ID);
    } else
        advance_consumer(all, r);
    group_check(w->g);
}

static bool all_are_consuming(const struct consumers *all)
{
    uint8_t owned = 0;
    for (int i = 0; i < CONSUMERS; i++) {
        if (all->all[i].state != READING || all->all[i].generation != all->w->g->generation)
            return false;
        owned |= all->all[i].owns;
    }
    return owned == (1 << PARTITIONS) - 1;
}

/* Consumers join, leave, pause, and resume with stale assignments. A partition must have one owner
 * per generation, and committed offsets must never decrease. The group must become stable once the
 * faults stop. */
static void test_single_owner_and_monotonic_commits(void **state)
{
    uint32_t refused = 0;
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct consumers all = {.w = create_world(seed)};
        for (int i = 0; i < STEPS; i++)
            random_step(&all, true);
        int left = STEPS;
        while (left > 0 && !all_are_consuming(&all)) {
            random_step(&all, false);
            left--;
        }
        if (left == 0)
            fail_msg("seed %d: not all read in the end", (int)seed);
        refused += all.refused;
        free_world(all.w);
    }
    assert_true(refused > 0); /* The schedules must include stale commits. */
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_new_member_triggers_rebalance),
        cmocka_unit_test(test_rebalance_evicts_member_that_does_not_rejoin),
        cmocka_unit_test(test_members_vote_for_a_common_protocol),
        cmocka_unit_test(test_static_member_restarts_before_its_assignment),
        cmocka_unit_test(test_static_member_restarts_without_rebalance),
        cmocka_unit_test(test_single_owner_and_monotonic_commits),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
