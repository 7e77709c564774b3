/* Arbitrary messages for the clients and the services of a user's program. The first byte picks the
 * workload. Each line holds the fields of a body, which answers the open request and also goes to
 * every service. Whatever the clients and the services send must be valid JSON. */
#include "base/check.h"
#include "codec/json.h"
#include "core/registry.h"
#include "service.pb-c.h"
#include "workload.pb-c.h"

#include <stdio.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static struct arena arena;
static struct random generator;
static struct out out = {.arena = &arena, .random = &generator};
static char client[24], msg_id[24]; /* Of the last request. */
static nsec now;

static void step(const struct core_ops *ops, void *core, struct input in)
{
    in.now = now;
    out.ops = ops;
    out.n = 0;
    ops->step(core, &in, &out);
    for (uint32_t i = 0; i < out.n; i++) {
        if (out.effects[i].kind != EFFECT_SEND)
            continue;
        const External__Message *m = (const External__Message *)out_unpack(
            &out, ops->message, out.effects[i].body.slices[0].memory);
        const struct json *body = json_parse(&arena, bytes_str(m->body), 1, NULL);
        CHECK(json_is(body, JSON_OBJECT));
        if (m->src[0] == 'c') {
            (void)snprintf(client, sizeof client, "%s", m->src);
            (void)snprintf(msg_id, sizeof msg_id, "%s", strrchr(m->body, ':'));
        }
    }
    arena_clear(&arena);
}

static void deliver(const struct core_ops *ops, void *core, const char *dest, struct bytes fields)
{
    struct buf body = {0};
    char type[32] = "";
    buf_printf(&body, "{%.*s,\"in_reply_to\"%s%c", (int)fields.len, (const char *)fields.base,
               msg_id, 0);
    const struct json *label =
        json_get(json_parse(&arena, bytes_str((char *)body.base), 1, NULL), "type");
    if (json_is(label, JSON_STRING) && label->text.len > 0 && label->text.len < sizeof type)
        memcpy(type, label->text.base, label->text.len);
    External__Message m = EXTERNAL__MESSAGE__INIT;
    m.src = (char *)(uintptr_t) "n1";
    m.dest = (char *)(uintptr_t)dest;
    m.type = type;
    m.body = (char *)body.base;
    struct bytes packed = out_pack(&out, &m.base).slices[0].memory;
    buf_free(&body);
    step(ops, core, (struct input){.kind = INPUT_MESSAGE, .message = {.from = 1, .body = packed}});
}

static void *begin(const struct core_ops *ops, struct core_config config)
{
    void *core = memory_alloc(config.memory, ops->size);
    ops->init(core, &config);
    return core;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const char *const stores[] = {"lin-kv", "seq-kv", "lww-kv", "lin-tso"};
    const struct core_ops *workload = registry_find("workload"),
                          *service = registry_find("service");
    Workload__Settings load = WORKLOAD__SETTINGS__INIT;
    Service__Settings plain = SERVICE__SETTINGS__INIT;
    struct memory memory;
    if (!arena.cap)
        arena_init(&arena, 64 << 20);
    memory_init(&memory, 64 << 20);
    random_seed(&generator, 1);
    now = 0;
    strcpy(client, "c1");
    strcpy(msg_id, ":1}");
    workload->defaults(&load.base);
    const ProtobufCEnumDescriptor *all = &workload__workload__descriptor;
    load.workload =
        (Workload__Workload)all->values[size ? (uint8_t)(data[0] - '0') % all->n_values : 0].value;
    load.time_limit_ms = 3000;
    void *clients =
        begin(workload, (struct core_config){.self = 2, .settings = &load.base, .memory = &memory});
    void *services =
        begin(service, (struct core_config){.self = 3, .settings = &plain.base, .memory = &memory});
    deliver(workload, clients, "c0", bytes_str("\"type\":\"init_ok\""));
    for (size_t from = 1; from < size;) {
        const uint8_t *newline = memchr(data + from, '\n', size - from);
        struct bytes line =
            bytes_of(data + from, newline ? (size_t)(newline - data) - from : size - from);
        deliver(workload, clients, client, line);
        for (size_t i = 0; i < sizeof stores / sizeof stores[0]; i++)
            deliver(service, services, stores[i], line);
        nsec due = workload->deadline(clients);
        now = due != NSEC_NEVER && due > now ? due : now;
        step(workload, clients, (struct input){.kind = INPUT_WAKE});
        workload->check(clients);
        from += line.len + 1;
    }
    memory_clear(&memory);
    return 0;
}
