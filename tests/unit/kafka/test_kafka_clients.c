/* Tests the built-in producer and consumer against a mock broker. */
#include "unit/support/kafka_client_rig.h"
#include "unit/support/speed.h"

#include <stdlib.h>
#include <time.h>

/* --- producers --- */

static void keys_choose_their_partition(void **state)
{
    static const char *const config[] = {"topic", "t", "by_itself", "false", "rate", "1000", NULL};
    static const uint32_t hashes[] = {281495187, 1408521619, 1360618547};
    (void)state;
    struct scene s = start_scene("producer", config);
    send_command(&s, "send hall on kitchen on stairs on");
    send_command(&s, "send-to 2 hall off");
    run_for_ms(&s, 20);
    for (uint32_t i = 0; i < 4; i++) {
        Producer__Chose *m = nth_event(&s, &producer__chose__descriptor, i);
        assert_non_null(m);
        assert_int_equal(m->hash, i < 3 ? hashes[i] : 0);
        assert_int_equal(m->partition, i < 3 ? hashes[i] % MOCK_PARTITIONS : 2);
        producer__chose__free_unpacked(m, NULL);
    }
    assert_int_equal(count_events(&s, &producer__confirmed__descriptor), 4);
    send_command(&s, "send-to 9 hall off");
    assert_int_equal(count_events(&s, &producer__order_refused__descriptor), 1);
    free_scene(&s);
}

/* With these settings, each record gets its own batch. */
static const char *const one_by_one[] = {"topic",
                                         "t",
                                         "by_itself",
                                         "false",
                                         "rate",
                                         "1000",
                                         "batch_size",
                                         "1",
                                         "delivery_timeout_ms",
                                         "600",
                                         "request_timeout_ms",
                                         "100",
                                         NULL};

static void assert_sent(size_t i, const char *value, int32_t sequence)
{
    assert_true(i < n_sent);
    assert_memory_equal(sent[i].value.base, value, sent[i].value.len);
    assert_int_equal(sent[i].sequence, sequence);
}

/* The second batch is rejected only because the first was, and the third waits for both. */
static void rejected_batches_are_retried_in_order(void **state)
{
    (void)state;
    struct scene s = start_scene("producer", one_by_one);
    refusals[0] = KAFKA_NOT_ENOUGH_REPLICAS;
    refusals[1] = KAFKA_OUT_OF_ORDER_SEQUENCE;
    n_refusals = 2;
    send_command(&s, "send hall a hall b hall c");
    run_for_ms(&s, 300);
    assert_int_equal(n_sent, 5);
    assert_sent(0, "a", 0);
    assert_sent(1, "b", 1);
    assert_sent(2, "a", 0);
    assert_sent(3, "b", 1);
    assert_sent(4, "c", 2);
    assert_int_equal(count_events(&s, &producer__failed__descriptor), 2);
    assert_int_equal(count_events(&s, &producer__confirmed__descriptor), 3);
    free_scene(&s);
}

/* The abandoned batch leaves a gap in the sequence, which would block all later batches. */
static void abandoned_batch_forces_new_producer_id(void **state)
{
    (void)state;
    struct scene s = start_scene("producer", one_by_one);
    for (n_refusals = 0; n_refusals < 4;)
        refusals[n_refusals++] = NO_RESPONSE;
    send_command(&s, "send hall a");
    run_for_ms(&s, 700);
    assert_int_equal(count_events(&s, &producer__gave_up__descriptor), 1);
    n_refusals = 0;
    int asked = mock.asked[KAFKA_INIT_PRODUCER_ID];
    send_command(&s, "send hall b");
    run_for_ms(&s, 300);
    assert_int_equal(mock.asked[KAFKA_INIT_PRODUCER_ID], 2);
    assert_true(asked <= 2);
    assert_sent(n_sent - 1, "b", 0);
    assert_int_equal(count_events(&s, &producer__confirmed__descriptor), 1);
    free_scene(&s);
}

static void acks_0_is_not_answered(void **state)
{
    static const char *const config[] = {"topic", "t", "by_itself", "false", "acks", "0", NULL};
    (void)state;
    struct scene s = start_scene("producer", config);
    send_command(&s, "send 3");
    run_for_ms(&s, 1000);
    assert_int_equal(count_events(&s, &producer__sent__descriptor), 3);
    assert_int_equal(count_events(&s, &producer__confirmed__descriptor), 0);
    assert_int_equal(count_events(&s, &producer__gave_up__descriptor), 0);
    free_scene(&s);
}

/* This would take minutes if the cost of a record grew with the length of the queue. */
static void producer_queues_100000_records(void **state)
{
    static const char *const config[] = {"topic",
                                         "t",
                                         "by_itself",
                                         "false",
                                         "rate",
                                         "1000000",
                                         "batch_size",
                                         "1",
                                         "delivery_timeout_ms",
                                         "600000",
                                         "request_timeout_ms",
                                         "600000",
                                         NULL};
    (void)state;
    clock_t began = clock();
    struct scene s = start_scene("producer", config);
    for (n_refusals = 0; n_refusals < REQUESTS_MAX;)
        refusals[n_refusals++] = NO_RESPONSE;
    send_command(&s, "send 100000");
    for (size_t emitted = 0; emitted < 100000; s.client->n_events = 0) {
        run_for_ms(&s, 1);
        assert_true(s.client->n_events > 0);
        for (size_t i = 0; i < s.client->n_events; i++)
            free((void *)(uintptr_t)s.client->events[i].base);
        emitted += s.client->n_events;
    }
    assert_int_equal(n_sent, refused);
    report_speed("a producer queues 100,000 unanswered records",
                 (double)(clock() - began) * 1e3 / CLOCKS_PER_SEC, 5000);
    free_scene(&s);
}

/* --- consumers --- */

static void append_record(int32_t partition, const char *key, const char *value)
{
    struct record r = {.key = bytes_str(key),
                       .value = value ? bytes_str(value) : bytes_of(NULL, 0)};
    struct record_batch b = {.producer_id = -1, .base_sequence = -1, .count = 1};
    (void)mock_append(&mock, partition, record_batch_write(&b, &r, &mock.arena));
}

static void assert_read(struct scene *s, size_t i, uint32_t partition, int64_t offset,
                        const char *value)
{
    Consumer__Read *m = nth_event(s, &consumer__read__descriptor, i);
    assert_non_null(m);
    assert_int_equal(m->partition, partition);
    assert_int_equal(m->offset, offset);
    assert_int_equal(m->tombstone, !value);
    if (value)
        assert_memory_equal(m->value.data, value, m->value.len);
    consumer__read__free_unpacked(m, NULL);
}

static void a_consumer_reads_its_partition_in_order(void **state)
{
    static const char *const config[] = {
        "topic", "t", "assignment", "place", "record_ms_min", "20", "record_ms_max", "20", NULL};
    (void)state;
    struct scene s = start_scene("consumer", config);
    append_record(0, "hall", "on");
    append_record(0, "hall", NULL);
    append_record(1, "kitchen", "on"); /* This partition is not assigned to the consumer. */
    append_record(0, "stairs", "on");
    run_for_ms(&s, 50);
    assert_int_equal(count_events(&s, &consumer__read__descriptor), 2);
    run_for_ms(&s, 100);
    assert_int_equal(count_events(&s, &consumer__read__descriptor), 3);
    assert_read(&s, 0, 0, 0, "on");
    assert_read(&s, 1, 0, 1, NULL);
    assert_read(&s, 2, 0, 2, "on");
    send_command(&s, "seek 1 0");
    run_for_ms(&s, 60);
    assert_read(&s, 3, 0, 1, NULL);
    send_command(&s, "seek nowhere");
    assert_int_equal(count_events(&s, &consumer__order_refused__descriptor), 1);
    free_scene(&s);
}

/* --- consumer groups --- */

static void assert_request_count(enum kafka_api api, int times)
{
    assert_int_equal(mock.asked[api], times);
}

static struct scene start_member(const char *strategy)
{
    static const char *config[] = {"topic",
                                   "t",
                                   "group_id",
                                   "readers",
                                   "record_ms_min",
                                   "20",
                                   "record_ms_max",
                                   "20",
                                   "heartbeat_interval_ms",
                                   "50",
                                   "auto_commit_interval_ms",
                                   "3600000",
                                   "partition_assignment_strategy",
                                   NULL,
                                   NULL};
    config[13] = strategy;
    struct scene s = start_scene("consumer", config);
    append_record(0, "hall", "on");
    append_record(1, "kitchen", "on");
    run_for_ms(&s, 100);
    assert_int_equal(count_events(&s, &consumer__read__descriptor), 2);
    assert_request_count(KAFKA_JOIN_GROUP, 1);
    return s;
}

static void eager_rebalance_revokes_all_partitions(void **state)
{
    (void)state;
    struct scene s = start_member("range");
    assert_request_count(KAFKA_OFFSET_COMMIT, 0);
    heartbeat_error = KAFKA_REBALANCE_IN_PROGRESS;
    run_for_ms(&s, 100);
    assert_request_count(KAFKA_OFFSET_COMMIT, 1);
    assert_request_count(KAFKA_JOIN_GROUP, 2);
    assert_int_equal(count_events(&s, &consumer__gave_back__descriptor), MOCK_PARTITIONS);
    send_command(&s, "leave");
    run_for_ms(&s, 100);
    assert_request_count(KAFKA_LEAVE_GROUP, 1);
    assert_int_equal(count_events(&s, &consumer__gave_back__descriptor), 2 * MOCK_PARTITIONS);
    send_command(&s, "join");
    run_for_ms(&s, 50);
    assert_request_count(KAFKA_JOIN_GROUP, 3);
    free_scene(&s);
}

static void cooperative_rebalance_keeps_partitions(void **state)
{
    (void)state;
    struct scene s = start_member("cooperative-sticky");
    heartbeat_error = KAFKA_REBALANCE_IN_PROGRESS;
    run_for_ms(&s, 100);
    assert_request_count(KAFKA_JOIN_GROUP, 2);
    assert_int_equal(count_events(&s, &consumer__gave_back__descriptor), 0);
    /* The member has been evicted, so its partitions are lost. */
    heartbeat_error = KAFKA_UNKNOWN_MEMBER_ID;
    run_for_ms(&s, 100);
    assert_request_count(KAFKA_JOIN_GROUP, 3);
    assert_int_equal(count_events(&s, &consumer__gave_back__descriptor), MOCK_PARTITIONS);
    heartbeat_error = KAFKA_FENCED_INSTANCE_ID;
    run_for_ms(&s, 200);
    assert_int_equal(count_events(&s, &consumer__refused__descriptor), 1);
    assert_request_count(KAFKA_JOIN_GROUP, 3);
    free_scene(&s);
}

static void changed_settings_make_member_rejoin(void **state)
{
    static const char *const changes[] = {"partition_assignment_strategy=cooperative-sticky",
                                          "group_instance_id=fixed", "group_instance_id="};
    (void)state;
    struct scene s = start_member("range");
    for (int i = 0; i < 3; i++) {
        change_setting(&s, changes[i]);
        run_for_ms(&s, 100);
        assert_request_count(KAFKA_OFFSET_COMMIT, i + 1);
        assert_request_count(KAFKA_LEAVE_GROUP, i + 1);
        assert_request_count(KAFKA_JOIN_GROUP, i + 2);
        assert_int_equal(count_events(&s, &consumer__gave_back__descriptor),
                         (i + 1) * MOCK_PARTITIONS);
    }
    free_scene(&s);
}

/* --- single steps --- */

static void a_producer_gives_up_after_its_retries(void **state)
{
    (void)state;
    struct scene s = start_scene("producer", one_by_one);
    change_setting(&s, "retries=1");
    refusals[0] = refusals[1] = refusals[2] = KAFKA_NOT_ENOUGH_REPLICAS;
    n_refusals = 3;
    send_command(&s, "send hall a");
    run_for_ms(&s, 400);
    assert_int_equal(n_sent, 2);
    assert_int_equal(count_events(&s, &producer__gave_up__descriptor), 1);
    free_scene(&s);
}

static void each_poll_processes_one_record(void **state)
{
    static const char *const config[] = {
        "topic", "t", "paused", "true", "record_ms_min", "0", "record_ms_max", "0", NULL};
    (void)state;
    struct scene s = start_scene("consumer", config);
    append_record(1, "hall", "a");
    append_record(1, "hall", "b");
    append_record(1, "hall", "c");
    send_command(&s, "poll 1");
    send_command(&s, "poll 1");
    run_for_ms(&s, 50);
    assert_int_equal(count_events(&s, &consumer__read__descriptor), 2);
    assert_read(&s, 1, 1, 1, "b");
    send_command(&s, "poll"); /* Partition 0 is empty, and the poll does not wait for a record. */
    run_for_ms(&s, 50);
    append_record(0, "porch", "d");
    send_command(&s, "poll 9");
    send_command(&s, "poll x");
    send_command(&s, "commit");
    run_for_ms(&s, 50);
    assert_int_equal(count_events(&s, &consumer__read__descriptor), 2);
    assert_int_equal(count_events(&s, &consumer__order_refused__descriptor), 4);
    free_scene(&s);
}

static void without_auto_commit_only_the_command_commits(void **state)
{
    (void)state;
    struct scene s = start_member("range");
    change_setting(&s, "enable_auto_commit=false");
    send_command(&s, "commit");
    run_for_ms(&s, 10);
    assert_request_count(KAFKA_OFFSET_COMMIT, 1);
    send_command(&s, "commit");
    assert_int_equal(count_events(&s, &consumer__order_refused__descriptor), 1);
    append_record(0, "hall", "off");
    run_for_ms(&s, 100);
    send_command(&s, "leave");
    run_for_ms(&s, 100);
    assert_request_count(KAFKA_LEAVE_GROUP, 1);
    assert_request_count(KAFKA_OFFSET_COMMIT, 1);
    free_scene(&s);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(keys_choose_their_partition),
        cmocka_unit_test(rejected_batches_are_retried_in_order),
        cmocka_unit_test(abandoned_batch_forces_new_producer_id),
        cmocka_unit_test(acks_0_is_not_answered),
        cmocka_unit_test(producer_queues_100000_records),
        cmocka_unit_test(a_consumer_reads_its_partition_in_order),
        cmocka_unit_test(eager_rebalance_revokes_all_partitions),
        cmocka_unit_test(cooperative_rebalance_keeps_partitions),
        cmocka_unit_test(changed_settings_make_member_rejoin),
        cmocka_unit_test(a_producer_gives_up_after_its_retries),
        cmocka_unit_test(each_poll_processes_one_record),
        cmocka_unit_test(without_auto_commit_only_the_command_commits),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
