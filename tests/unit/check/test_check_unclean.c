/* An unclean election may lose acknowledged records only where the user has allowed it. */
#include "unit/support/check_tale.h"

#include "codec/kafka.h"
#include "kafka.pb-c.h"

enum { APPENDED, CONFIRMED, LED };
enum { RESOURCE_TOPIC = 2, RESOURCE_BROKER = 4, SET = 0, DELETE = 1, PREFERRED = 0, UNCLEAN = 1 };

#define TEXT(literal) ((char *)(uintptr_t)(literal))
#define UNCLEAN_KEY   "unclean.leader.election.enable"

static struct tale start_brokers(Orrery__Level level)
{
    char *types[] = {TEXT("kafka.Appended"), TEXT("kafka.Confirmed"), TEXT("kafka.Led")};
    uint32_t members[] = {1, 2};
    Orrery__Instance broker = ORRERY__INSTANCE__INIT, *instances[] = {&broker};
    Orrery__Start start = ORRERY__START__INIT;
    struct tale t = begin();
    broker.number = 1;
    broker.protocol = TEXT("kafka");
    start.types = types;
    start.n_types = 3;
    start.instances = instances;
    start.n_instances = 1;
    start.members = members;
    start.n_members = 2;
    start.level = level;
    begin_life(&t, 1, &start);
    begin_life(&t, 2, &start);
    return t;
}

/* Makes `node` the leader and only in-sync replica of lamps/0, and appends a record at offset 0. */
static void lead_and_append(struct tale *t, uint32_t node, bool clean)
{
    Kafka__Led led = KAFKA__LED__INIT;
    Kafka__Appended appended = KAFKA__APPENDED__INIT;
    led.topic = appended.topic = TEXT("lamps");
    led.leader = appended.checksum = node;
    led.epoch = appended.leader_epoch = (int32_t)node;
    led.in_sync = &node;
    led.n_in_sync = 1;
    led.clean = clean;
    appended.count = 1;
    appended.producer = appended.sequence = -1;
    trace(t, node, LED, &led.base);
    trace(t, node, APPENDED, &appended.base);
}

static void lose_a_record(struct tale t, enum verdict expected)
{
    Kafka__Confirmed ack = KAFKA__CONFIRMED__INIT;
    ack.topic = TEXT("lamps");
    ack.count = 1;
    ack.acks = -1;
    lead_and_append(&t, 1, true);
    trace(&t, 1, CONFIRMED, &ack.base);
    leave(&t, 1, 9, 0, 1);
    lead_and_append(&t, 2, false);
    end(&t, "confirmed", expected);
}

static struct tale after_frame(Orrery__Level level, struct bytes frame)
{
    struct tale t = start_brokers(level);
    Orrery__Event e = ORRERY__EVENT__INIT;
    Orrery__Request request = ORRERY__REQUEST__INIT;
    request.body = (ProtobufCBinaryData){frame.len, (uint8_t *)(uintptr_t)frame.base};
    e.instance = 1;
    e.body_case = ORRERY__EVENT__BODY_REQUEST;
    e.request = &request;
    tell(&t, 1, &e);
    return t;
}

static enum verdict verdict_if(bool allowed)
{
    return allowed ? VERDICT_PROVEN : VERDICT_REFUTED;
}

static void expect_request(int16_t api, const void *body, bool allows)
{
    struct arena arena;
    arena_init(&arena, 4096);
    const struct kafka_message m = {.api = api, .version = 1, .body = body};
    lose_a_record(after_frame(ORRERY__LEVEL__LEVEL_FULL, kafka_write(KAFKA_REQUEST, &m, &arena)),
                  verdict_if(allows));
    arena_free(&arena);
}

static void expect_command(const char *topic, const char *name, const char *value, bool allows)
{
    struct tale t = start_brokers(ORRERY__LEVEL__LEVEL_FULL);
    char setting[80], *words[] = {TEXT(topic), setting};
    Orrery__Event e = ORRERY__EVENT__INIT;
    Orrery__Order order = ORRERY__ORDER__INIT;
    (void)snprintf(setting, sizeof setting, "%s=%s", name, value);
    order.verb = TEXT("config");
    order.words = words;
    order.n_words = 2;
    e.instance = 1;
    e.body_case = ORRERY__EVENT__BODY_ORDER;
    e.order = &order;
    tell(&t, 1, &e);
    lose_a_record(t, verdict_if(allows));
}

static void expect_setting(const char *topic, const char *name, const char *value, bool allows)
{
    print_message("%s %s=%s\n", topic, name, value);
    expect_command(topic, name, value, allows);
    const struct kafka_config config = {bytes_str(name), bytes_str(value)};
    struct kafka_config_edit edit = {config.name, SET, config.value};
    struct kafka_create_topics_topic created = {bytes_str(topic), 1, 2, .configs = {&config, 1}};
    struct kafka_alter_configs_resource altered = {RESOURCE_TOPIC, created.name, {&config, 1}};
    struct kafka_config_edits edited = {RESOURCE_TOPIC, created.name, {&edit, 1}};
    struct kafka_create_topics_request create = {.topics = {&created, 1}};
    struct kafka_alter_configs_request alter = {.resources = {&altered, 1}};
    struct kafka_incremental_alter_configs_request edits = {.resources = {&edited, 1}};
    for (int validates = 1; validates >= 0; validates--) {
        create.validate_only = alter.validate_only = edits.validate_only = validates;
        expect_request(KAFKA_CREATE_TOPICS, &create, allows && !validates);
        expect_request(KAFKA_ALTER_CONFIGS, &alter, allows && !validates);
        expect_request(KAFKA_INCREMENTAL_ALTER_CONFIGS, &edits, allows && !validates);
    }
    altered.type = RESOURCE_BROKER;
    expect_request(KAFKA_ALTER_CONFIGS, &alter, false);
    edit.operation = DELETE;
    expect_request(KAFKA_INCREMENTAL_ALTER_CONFIGS, &edits, false);
}

static void a_setting_applies_only_to_its_topic(void **state)
{
    (void)state;
    expect_setting("lamps", UNCLEAN_KEY, "true", true);
    expect_setting("lamps", UNCLEAN_KEY, " TRUE ", true);
    expect_setting("lamps", UNCLEAN_KEY, "false", false);
    expect_setting("lamps", "preallocate", "true", false);
    expect_setting("doors", UNCLEAN_KEY, "true", false);
}

static void expect_election(int8_t type, const char *topic, int32_t partition, bool allows)
{
    const struct kafka_topic_partitions named = {bytes_str(topic ? topic : ""), {&partition, 1}};
    const struct kafka_elect_leaders_request m = {type, {topic ? &named : NULL, topic != NULL}, 0};
    expect_request(KAFKA_ELECT_LEADERS, &m, allows);
}

static void a_requested_election_applies_only_to_its_partition(void **state)
{
    (void)state;
    expect_election(UNCLEAN, "lamps", 0, true);
    expect_election(UNCLEAN, NULL, 0, true);
    expect_election(UNCLEAN, "lamps", 1, false);
    expect_election(UNCLEAN, "lamps", -1, false);
    expect_election(UNCLEAN, "doors", 0, false);
    expect_election(PREFERRED, "lamps", 0, false);
    expect_election(PREFERRED, NULL, 0, false);
}

static void a_loss_is_inconclusive_if_a_permission_may_be_hidden(void **state)
{
    (void)state;
    lose_a_record(start_brokers(ORRERY__LEVEL__LEVEL_SUMMARY), VERDICT_REFUTED);
    lose_a_record(after_frame(ORRERY__LEVEL__LEVEL_SUMMARY, bytes_of(NULL, 0)), VERDICT_UNKNOWN);
    lose_a_record(start_brokers(ORRERY__LEVEL__LEVEL_OFF), VERDICT_UNKNOWN);
    struct tale reused_disk = start_brokers(ORRERY__LEVEL__LEVEL_FULL);
    recovered_from_disk(&reused_disk, 1);
    lose_a_record(reused_disk, VERDICT_UNKNOWN);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_setting_applies_only_to_its_topic),
        cmocka_unit_test(a_requested_election_applies_only_to_its_partition),
        cmocka_unit_test(a_loss_is_inconclusive_if_a_permission_may_be_hidden),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
