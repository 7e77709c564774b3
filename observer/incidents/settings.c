/* Tracks each node's settings. It starts from the protocol's own defaults, and parses a change with
 * the same code as the node. */
#include "incidents/internal.h"

#include "cluster/aliases.h"
#include "core/listing.h"
#include "core/settings.h"
#include "registry/preset.h"
#include "registry/subject.h"
#include "sim/world/modules.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

/* Returns 0 for a string, because its text lives in the arena and does not outlast the event. */
static uint64_t field_bits(const ProtobufCMessage *m, const ProtobufCFieldDescriptor *field)
{
    if (!field || field->label == PROTOBUF_C_LABEL_REPEATED || field->type > PROTOBUF_C_TYPE_ENUM)
        return 0;
    uint64_t wide = 0;
    uint32_t narrow = 0;
    const char *value = (const char *)m + field->offset;
    if ((field->type >= PROTOBUF_C_TYPE_INT64 && field->type <= PROTOBUF_C_TYPE_SFIXED64) ||
        field->type == PROTOBUF_C_TYPE_UINT64 || field->type == PROTOBUF_C_TYPE_FIXED64 ||
        field->type == PROTOBUF_C_TYPE_DOUBLE)
        memcpy(&wide, value, sizeof wide);
    else
        memcpy(&narrow, value, sizeof narrow);
    return wide | narrow;
}

static const ProtobufCFieldDescriptor *find_field(const struct node_settings *s, const char *key)
{
    return s->current ? protobuf_c_message_descriptor_get_field_by_name(s->current->descriptor, key)
                      : NULL;
}

uint64_t tracker_setting(const struct tracker *t, uint32_t node, const char *key)
{
    const struct node_settings *s = &t->settings[node_bit(node) ? node : 0];
    return field_bits(s->current, find_field(s, key));
}

struct incident *cause_of_setting(const struct tracker *t, uint32_t node, const char *key)
{
    const struct node_settings *s = &t->settings[node_bit(node) ? node : 0];
    const ProtobufCFieldDescriptor *field = key ? find_field(s, key) : NULL;
    if (!key)
        return incident_get(t, s->command);
    return field && field->id < TRACKED_SETTINGS_MAX ? incident_get(t, s->set_by[field->id]) : NULL;
}

struct causes causes_of_setting(const struct tracker *t, uint32_t node, const char *key,
                                uint64_t least, uint64_t most)
{
    const struct node_settings *s = &t->settings[node_bit(node) ? node : 0];
    const ProtobufCFieldDescriptor *field = s->n_changes ? find_field(s, key) : NULL;
    uint64_t value = field_bits(s->current, field);
    for (size_t i = field && (value < least || value > most) ? s->n_changes : 0; i-- > 0;) {
        const struct setting_change *change = &s->changes[i];
        if (change->field != field->id || change->before < least || change->before > most)
            continue;
        struct causes set = causes_of_action(incident_get(t, change->incident));
        set.all->from = (uint8_t)node;
        set.all->setting = (uint8_t)field->id;
        return set;
    }
    return (struct causes){0};
}

struct causes causes_of_increase(const struct tracker *t, uint32_t node, const char *key)
{
    return causes_of_setting(t, node, key, 0, tracker_setting(t, node, key) / 2);
}

static const struct setting_change *find_change(const struct node_settings *s, uint32_t field,
                                                uint32_t incident)
{
    for (const struct setting_change *c = s->changes; c < s->changes + s->n_changes; c++)
        if (c->field == field && c->incident == incident)
            return c;
    return NULL;
}

static const ProtobufCFieldDescriptor *changed_field(const struct node_settings *s,
                                                     const struct setting_change *change)
{
    return protobuf_c_message_descriptor_get_field(s->current->descriptor, change->field);
}

bool setting_cause_lasts(const struct tracker *t, const struct cause *c)
{
    const struct node_settings *s = &t->settings[c->from];
    const struct setting_change *change = find_change(s, c->setting, c->incident);
    if (!change)
        return s->set_by[c->setting] == c->incident;
    uint64_t value = field_bits(s->current, changed_field(s, change));
    return change->after > change->before ? value >= change->after : value <= change->after;
}

static struct clause describe_change(const struct node_settings *s,
                                     const struct setting_change *change)
{
    const ProtobufCFieldDescriptor *field = changed_field(s, change);
    const char *standard = setting_standard(s->protocol, field->name);
    const char *name = standard ? standard : field->name;
    if (field->type == PROTOBUF_C_TYPE_BOOL)
        return clause_of("%s was turned %s", name, change->after ? "on" : "off");
    const ProtobufCEnumValue *named =
        field->type == PROTOBUF_C_TYPE_ENUM
            ? protobuf_c_enum_descriptor_get_value(field->descriptor, (int)change->after)
            : NULL;
    if (named) {
        struct phrase value = phrase_of("%s", named->name);
        for (char *c = value.text; *c; c++)
            *c = *c == '_' ? '-' : (char)tolower((unsigned char)*c);
        return clause_of("%s was set to %s", name, value.text);
    }
    if (field->type == PROTOBUF_C_TYPE_DOUBLE) {
        double before, after;
        memcpy(&before, &change->before, sizeof before);
        memcpy(&after, &change->after, sizeof after);
        return clause_of("%s was %s from %g to %g", name, after > before ? "raised" : "lowered",
                         before, after);
    }
    if (change->before == UINT64_MAX) /* A signed limit of -1 means that there is none. */
        return clause_of("%s was set to %" PRIu64, name, change->after);
    return clause_of("%s was %s from %" PRIu64 " to %" PRIu64, name,
                     change->after > change->before ? "raised" : "lowered", change->before,
                     change->after);
}

struct clause setting_cause_describe(const struct tracker *t, const struct cause *c)
{
    const struct node_settings *s = &t->settings[c->from];
    const struct setting_change *change = find_change(s, c->setting, c->incident);
    const struct setting_change *other = find_change(s, c->other_setting, c->incident);
    if (!change)
        return clause_of("a setting was changed");
    return other ? clause_of("%s and %s", describe_change(s, change).text,
                             describe_change(s, other).text)
                 : describe_change(s, change);
}

bool settings_remain_of(const struct tracker *t, const struct incident *x)
{
    FOR_NODES (node, x->nodes & t->all) {
        const struct node_settings *s = &t->settings[node];
        for (const struct setting_change *c = s->changes; c < s->changes + s->n_changes; c++)
            if (c->incident == x->id && s->set_by[c->field] == x->id &&
                c->after != field_bits(s->initial, changed_field(s, c)))
                return true;
    }
    return false;
}

bool settings_replaced_by(const struct tracker *t, const struct incident *x,
                          const struct incident *later)
{
    FOR_NODES (node, x->id < later->id ? x->nodes & later->nodes : 0) {
        const struct node_settings *s = &t->settings[node];
        for (const struct setting_change *c = s->changes; c < s->changes + s->n_changes; c++)
            if (c->incident == x->id && find_change(s, c->field, later->id))
                return true;
    }
    return false;
}

static void remember_change(struct tracker *t, struct node_settings *s,
                            struct setting_change change)
{
    const struct incident *x = incident_get(t, change.incident);
    if (!x || x->hidden)
        return;
    if (s->n_changes == TRACKED_CHANGES_MAX)
        memmove(s->changes, s->changes + 1, --s->n_changes * sizeof change);
    s->changes[s->n_changes++] = change;
    t->settings_changed = true;
}

static void apply(struct tracker *t, ProtobufCMessage *m, Orrery__KeyValue *const *list, size_t n)
{
    char why[80];
    for (size_t i = 0; i < n; i++)
        (void)settings_set(m, bytes_str(list[i]->key), bytes_str(list[i]->value), &t->arena, why,
                           sizeof why);
}

static bool is_modeled(const struct tracker *t, const char *key)
{
    for (const char *const *name = t->narrator->modeled_settings; name && *name; name++)
        if (strcmp(*name, key) == 0)
            return true;
    return false;
}

/* Returns the name of a setting that differs from `usual` with an unknown effect, or NULL. */
static const char *find_unusual(const struct tracker *t, const struct node_settings *s,
                                const ProtobufCMessage *usual)
{
    const ProtobufCMessageDescriptor *type = usual->descriptor;
    for (const ProtobufCFieldDescriptor *f = type->fields; f < type->fields + type->n_fields; f++)
        if (field_bits(s->current, f) != field_bits(usual, f) && !is_modeled(t, f->name) &&
            (!t->in_lab_sandbox || setting_effect(s->protocol, f->name) == SETTING_APPLIES_NOW)) {
            const char *standard = setting_standard(s->protocol, f->name);
            return standard ? standard : f->name;
        }
    return NULL;
}

/* Returns whether the node started with a duration that is neither the default nor the preset's. */
static bool has_custom_timing(const Orrery__Instance *instance)
{
    const struct subject *subject = subject_find(instance->protocol);
    for (size_t i = 0; subject && subject->preset && i < instance->n_settings; i++) {
        const Orrery__KeyValue *given = instance->settings[i];
        bool custom = strstr(given->key, "_ms") || strstr(given->key, "-ms");
        const char *standard = setting_standard(instance->protocol, given->key);
        for (size_t k = 0; k < PRESET_LIST_MAX && subject->preset->settings[k]; k++)
            custom &= strcmp(subject->preset->settings[k],
                             PHRASE("%s=%s", standard ? standard : given->key, given->value)) != 0;
        if (custom)
            return true;
    }
    return false;
}

/* A setting that a node reads only when it starts takes effect with the restart. */
static void remember_deferred_changes(struct tracker *t, struct node_settings *s,
                                      const ProtobufCMessage *before)
{
    const ProtobufCMessageDescriptor *type = before->descriptor;
    for (const ProtobufCFieldDescriptor *f = type->fields; f < type->fields + type->n_fields; f++) {
        if (f->id >= TRACKED_SETTINGS_MAX || !s->requested_by[f->id] ||
            field_bits(before, f) == field_bits(s->current, f))
            continue;
        remember_change(t, s,
                        (struct setting_change){f->id, s->requested_by[f->id],
                                                field_bits(before, f), field_bits(s->current, f)});
    }
}

void settings_on_start(struct tracker *t, const Orrery__Instance *instance)
{
    struct node_settings *s = &t->settings[t->now.node];
    const struct core_ops *ops = sim_find(instance->protocol);
    if (!ops || !ops->settings || !ops->defaults ||
        (s->initial && s->initial->descriptor != ops->settings))
        return;
    ProtobufCMessage *before = s->current;
    s->protocol = ops->name;
    s->current = listing_usual(ops);
    apply(t, s->current, instance->settings, instance->n_settings);
    if (before)
        remember_deferred_changes(t, s, before);
    free(before);
    if (!s->initial) {
        s->initial = memcpy(listing_usual(ops), s->current, ops->settings->sizeof_message);
        t->custom_timing |= has_custom_timing(instance);
    } else if (t->in_lab_sandbox && !s->command && !s->unusual) {
        /* The node was restarted with the sandbox's own settings. */
        memcpy(s->initial, s->current, ops->settings->sizeof_message);
    }
    s->unusual = find_unusual(t, s, s->initial);
}

void settings_on_command(struct tracker *t, uint32_t node, const Orrery__Set *set, uint32_t id)
{
    struct node_settings *s = &t->settings[node];
    s->command = id;
    for (size_t i = 0; i < set->n_settings; i++) {
        const char *given = set->settings[i];
        const ProtobufCFieldDescriptor *f =
            find_field(s, PHRASE("%.*s", (int)strcspn(given, "="), given));
        if (f && f->id < TRACKED_SETTINGS_MAX)
            s->requested_by[f->id] = id;
    }
}

void settings_on_change(struct tracker *t, const struct entry *e)
{
    struct node_settings *s = &t->settings[t->now.node];
    const Orrery__Setting *m = tracker_unpack(t, &orrery__setting__descriptor, e->head.payload);
    s->helper_changed |= e->head.instance != 1 && s->command;
    if (!m || !s->current || e->head.instance != 1)
        return;
    const ProtobufCMessageDescriptor *type = s->current->descriptor;
    ProtobufCMessage *before = arena_alloc(&t->arena, type->sizeof_message);
    if (!before)
        return;
    memcpy(before, s->current, type->sizeof_message);
    for (size_t i = 0; i < m->n_settings; i++)
        if (setting_effect(s->protocol, m->settings[i]->key) == SETTING_APPLIES_NOW)
            apply(t, s->current, m->settings + i, 1);
    if (!s->command) /* The change is part of the run's setup. */
        apply(t, s->initial, m->settings, m->n_settings);
    for (const ProtobufCFieldDescriptor *f = type->fields; f < type->fields + type->n_fields; f++) {
        if (f->id >= TRACKED_SETTINGS_MAX || field_bits(before, f) == field_bits(s->current, f))
            continue;
        s->set_by[f->id] = s->requested_by[f->id] ? s->requested_by[f->id] : s->command;
        s->requested_by[f->id] = 0;
        remember_change(t, s,
                        (struct setting_change){f->id, s->set_by[f->id], field_bits(before, f),
                                                field_bits(s->current, f)});
        if (t->in_lab_sandbox && set_has(t->members, t->now.node) &&
            (strstr(f->name, "timeout") || strstr(f->name, "election"))) {
            t->custom_timing = true;
            t->ever_succeeded = false;
        }
    }
    s->unusual = find_unusual(t, s, s->initial);
}

struct phrase settings_find_doubt(const struct tracker *t)
{
    FOR_NODES (node, tracker_running(t)) {
        const struct node_settings *s = &t->settings[node];
        if (s->unusual || s->helper_changed)
            return phrase_of("%s has been changed",
                             s->unusual ? PHRASE("the setting %s", s->unusual) : "a setting");
    }
    /* With no time for two round trips, a success may have been a request that needed fewer. */
    uint64_t timeout_ns = t->custom_timing ? settings_shortest_timeout_ns(t) : 0;
    bool is_tight = timeout_ns && timeout_ns / 4 <= timeline_info(t->timeline)->base_latency_ns;
    if (!t->custom_timing || (t->ever_succeeded && !is_tight))
        return (struct phrase){""};
    return phrase_of("the timing settings %s",
                     t->in_lab_sandbox ? "have been adjusted" : "differ from the defaults");
}

uint64_t settings_shortest_timeout_ns(const struct tracker *t)
{
    uint64_t shortest = 0;
    FOR_NODES (node, tracker_running(t)) {
        const ProtobufCMessage *m = t->settings[node].current;
        for (unsigned i = 0; m && i < m->descriptor->n_fields; i++) {
            const ProtobufCFieldDescriptor *f = &m->descriptor->fields[i];
            uint64_t ms = strstr(f->name, "timeout_ms") ? field_bits(m, f) : 0;
            shortest = ms && (!shortest || ms < shortest) ? ms : shortest;
        }
    }
    return MILLISECONDS(shortest);
}

void settings_forget(struct tracker *t)
{
    for (size_t node = 0; node < NODE_SET_SIZE; node++) {
        free(t->settings[node].current);
        free(t->settings[node].initial);
    }
}
