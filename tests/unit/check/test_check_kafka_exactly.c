/* Tests the checker of Kafka transactions and processing guarantees on handwritten events. */
#include "unit/support/check_tale.h"

#include "consumer.pb-c.h"
#include "kafka.pb-c.h"
#include "worker.pb-c.h"

enum { LED, APPENDED, MARKER, TOOK, READ, RECORD };
enum { BROKER = 1, WORKER, READER, WRITER = 5 };

static void start_node(struct tale *t, uint32_t node, const char *protocol, const char *key,
                       const char *value)
{
    static char *names[] = {(char *)"kafka.Led",     (char *)"kafka.Appended",
                            (char *)"kafka.Marker",  (char *)"worker.Took",
                            (char *)"consumer.Read", (char *)"kafka.Record"};
    uint32_t members[] = {1, 2, 3};
    Orrery__KeyValue topic = ORRERY__KEY_VALUE__INIT, setting = ORRERY__KEY_VALUE__INIT;
    Orrery__KeyValue *settings[] = {&setting, &topic};
    Orrery__Instance instance = ORRERY__INSTANCE__INIT;
    Orrery__Instance *instances[] = {&instance};
    Orrery__Start start = ORRERY__START__INIT;
    setting.key = (char *)(uintptr_t)key;
    setting.value = (char *)(uintptr_t)value;
    topic.key = (char *)"topic";
    topic.value = (char *)(uintptr_t)(node == READER ? "results" : "orders");
    instance.number = 1;
    instance.protocol = (char *)(uintptr_t)protocol;
    instance.members = members;
    instance.n_members = node == BROKER;
    instance.settings = settings;
    instance.n_settings = node == BROKER ? 0 : 2;
    start.types = names;
    start.n_types = sizeof names / sizeof names[0];
    start.instances = instances;
    start.n_instances = 1;
    start.members = members;
    start.n_members = 3;
    begin_life(t, node, &start);
}

static struct tale start_cluster(const char *guarantee)
{
    struct tale t = begin();
    Kafka__Led m = KAFKA__LED__INIT;
    start_node(&t, BROKER, "kafka", NULL, NULL);
    start_node(&t, WORKER, "worker", "processing_guarantee", guarantee);
    start_node(&t, READER, "consumer", "isolation_level", "read-committed");
    m.topic = (char *)"results";
    m.leader = BROKER;
    trace(&t, BROKER, LED, &m.base);
    return t;
}

static void append(struct tale *t, int64_t offset, int32_t epoch)
{
    Kafka__Appended m = KAFKA__APPENDED__INIT;
    m.topic = (char *)"results";
    m.offset = offset;
    m.count = 1;
    m.producer = WRITER;
    m.epoch = epoch;
    trace(t, BROKER, APPENDED, &m.base);
}

static void append_marker(struct tale *t, int64_t offset, int32_t epoch, bool committed)
{
    Kafka__Marker m = KAFKA__MARKER__INIT;
    m.topic = (char *)"results";
    m.offset = offset;
    m.producer = WRITER;
    m.epoch = epoch;
    m.committed = committed;
    trace(t, BROKER, MARKER, &m.base);
}

static void consume_input(struct tale *t, int64_t offset)
{
    Worker__Took m = WORKER__TOOK__INIT;
    m.offsets = &offset;
    m.n_offsets = 1;
    trace(t, WORKER, TOOK, &m.base);
}

static void read_result(struct tale *t, int64_t offset, const char *key)
{
    Consumer__Read m = CONSUMER__READ__INIT;
    m.offset = offset;
    m.key = (ProtobufCBinaryData){strlen(key), (uint8_t *)(uintptr_t)key};
    trace(t, READER, READ, &m.base);
}

static void one_result_per_input_record_passes(void **state)
{
    (void)state;
    struct tale t = start_cluster("exactly-once");
    consume_input(&t, 0);
    consume_input(&t, 0); /* The worker reads the record again after a crash. */
    consume_input(&t, 2); /* Offset 1 holds a transaction marker. */
    read_result(&t, 0, "0/0");
    read_result(&t, 2, "0/2");
    end(&t, "results", VERDICT_PROVEN);
}

static void duplicates_and_losses_are_checked_against_the_guarantee(void **state)
{
    static const struct {
        const char *guarantee;
        enum verdict twice, lost;
    } all[] = {{"exactly-once", VERDICT_REFUTED, VERDICT_REFUTED},
               {"at-least-once", VERDICT_PROVEN, VERDICT_REFUTED},
               {"at-most-once", VERDICT_REFUTED, VERDICT_PROVEN}};
    (void)state;
    for (int i = 0; i < 3; i++) {
        struct tale t = start_cluster(all[i].guarantee);
        consume_input(&t, 0);
        read_result(&t, 0, "0/0");
        read_result(&t, 1, "0/0");
        end(&t, "results", all[i].twice);
        t = start_cluster(all[i].guarantee);
        consume_input(&t, 0);
        consume_input(&t, 1);
        read_result(&t, 0, "0/1");
        end(&t, "results", all[i].lost);
    }
}

static void a_stronger_guarantee_does_not_apply_to_earlier_records(void **state)
{
    (void)state;
    struct tale t = start_cluster("at-least-once");
    consume_input(&t, 0);
    start_node(&t, WORKER, "worker", "processing_guarantee", "exactly-once");
    read_result(&t, 0, "0/0");
    read_result(&t, 1, "0/0");
    end(&t, "results", VERDICT_PROVEN);
}

static void read_committed_consumers_must_see_only_committed_records(void **state)
{
    enum { RIGHT, ABORTED, TOO_EARLY, CASES };
    (void)state;
    for (int i = 0; i < CASES; i++) {
        struct tale t = start_cluster("exactly-once");
        append(&t, 0, 0);
        if (i == TOO_EARLY)
            read_result(&t, 0, "a");
        append_marker(&t, 1, 0, i != ABORTED);
        append(&t, 2, 0);
        append_marker(&t, 3, 0, true);
        read_result(&t, 0, "a");
        read_result(&t, 2, "b");
        end(&t, "committed", i == RIGHT ? VERDICT_PROVEN : VERDICT_REFUTED);
    }
}

static void a_fenced_producer_must_not_write(void **state)
{
    (void)state;
    for (int32_t epoch = 0; epoch < 2; epoch++) {
        struct tale t = start_cluster("exactly-once");
        append(&t, 0, 0);
        append_marker(&t, 1, 1, false); /* A new producer fences the old one. */
        append(&t, 2, epoch);
        end(&t, "fenced", epoch ? VERDICT_PROVEN : VERDICT_REFUTED);
    }
}

/* Appends a result from an external program. A NULL key stands for a batch that is too large for
 * its records to be traced. */
static void write_result(struct tale *t, int64_t offset, const char *key)
{
    Kafka__Record m = KAFKA__RECORD__INIT;
    append(t, offset, (int32_t)offset);
    if (!key)
        return;
    m.topic = (char *)"results";
    m.offset = offset;
    m.key = (ProtobufCBinaryData){strlen(key), (uint8_t *)(uintptr_t)key};
    trace(t, BROKER, RECORD, &m.base);
}

/* Each of three transactions writes one result. The first and the last always commit. */
static void external_workers_are_checked_from_the_log(void **state)
{
    static const struct {
        const char *keys[3];
        bool committed;
        enum verdict verdict;
    } all[] = {{{"orders/0/4", "orders/0/5", "orders/0/6"}, true, VERDICT_PROVEN},
               {{"orders/0/4", "orders/0/5", "orders/0/5"}, false, VERDICT_PROVEN},
               {{"orders/0/4", "orders/0/5", "orders/0/5"}, true, VERDICT_REFUTED},
               {{"orders/0/4", "orders/0/5", "orders/0/6"}, false, VERDICT_REFUTED},
               {{"orders/0/4", NULL, "orders/0/6"}, true, VERDICT_PROVEN},
               {{"dates/12/24", "dates/12/24", "orders/0/6th"}, true, VERDICT_NOTHING}};
    (void)state;
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        struct tale t = start_cluster("exactly-once");
        Kafka__Led orders = KAFKA__LED__INIT;
        orders.topic = (char *)"orders";
        orders.leader = BROKER;
        trace(&t, BROKER, LED, &orders.base);
        for (int64_t k = 0; k < 3; k++) {
            write_result(&t, 2 * k, all[i].keys[k]);
            append_marker(&t, 2 * k + 1, 2 * (int32_t)k, k != 1 || all[i].committed);
        }
        end(&t, "results", all[i].verdict);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(one_result_per_input_record_passes),
        cmocka_unit_test(duplicates_and_losses_are_checked_against_the_guarantee),
        cmocka_unit_test(a_stronger_guarantee_does_not_apply_to_earlier_records),
        cmocka_unit_test(read_committed_consumers_must_see_only_committed_records),
        cmocka_unit_test(a_fenced_producer_must_not_write),
        cmocka_unit_test(external_workers_are_checked_from_the_log),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
