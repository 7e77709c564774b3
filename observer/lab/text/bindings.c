#include "lab/text/bindings.h"

#include "check/measure.h"
#include "cluster/units.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

size_t binding_name_length(const char *text)
{
    size_t n = 0;
    if (isalpha((unsigned char)text[0]))
        while (isalnum((unsigned char)text[n]) || text[n] == '_')
            n++;
    return n < BINDING_NAME_MAX ? n : 0;
}

bool binding_name_ok(const char *name)
{
    size_t n = binding_name_length(name);
    return n > 0 && name[n] == 0;
}

const struct binding *bindings_find(const struct bindings *b, const char *name)
{
    for (size_t i = 0; i < b->n; i++)
        if (strcmp(b->all[i].name, name) == 0)
            return &b->all[i];
    return NULL;
}

static struct binding *place(struct bindings *b, const char *name)
{
    struct binding *old = (struct binding *)(uintptr_t)bindings_find(b, name);
    if (old)
        return old;
    if (b->n == BINDINGS_MAX)
        return NULL;
    snprintf(b->all[b->n].name, BINDING_NAME_MAX, "%s", name);
    return &b->all[b->n++];
}

void bindings_event(struct bindings *b, const char *name, const struct entry *e)
{
    struct binding *at = place(b, name);
    if (!at)
        return;
    at->is_event = true;
    at->text = at->label = NULL;
    at->ordinal = e->ordinal;
    at->mono_ns = e->head.mono_ns;
    at->node = e->node;
}

void bindings_value(struct bindings *b, const char *name, double value, enum number_unit unit,
                    const struct entry *e)
{
    struct binding *at = place(b, name);
    if (!at)
        return;
    at->is_event = false;
    at->ordinal = e->ordinal;
    at->mono_ns = e->head.mono_ns;
    at->node = e->node;
    at->value = value;
    at->unit = unit;
    at->text = at->label = NULL;
}

void bindings_text(struct bindings *b, const char *name, const char *text, bool quoted)
{
    struct binding *at = place(b, name);
    if (!at)
        return;
    at->text = text;
    at->quoted = quoted;
}

void bindings_label(struct bindings *b, const char *name, const char *label)
{
    struct binding *at = place(b, name);
    if (at)
        at->label = label;
}

bool catch_read(const char *text, char name[BINDING_NAME_MAX], char field[64])
{
    size_t n = binding_name_length(text);
    if (n == 0)
        return false;
    memcpy(name, text, n);
    name[n] = 0;
    const char *at = text + n + strspn(text + n, " ");
    if (*at++ != '=')
        return false;
    at += strspn(at, " ");
    size_t len = strlen(at);
    if (len == 0 || len >= 64 || strcspn(at, " ") != len)
        return false;
    memcpy(field, at, len + 1);
    return true;
}

static bool names_node(const char *field)
{
    static const char *const fields[] = {"node", "peer", "from", "of", "to"};
    const char *last = strrchr(field, '.');
    for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++)
        if (strcmp(last ? last + 1 : field, fields[i]) == 0)
            return true;
    return false;
}

bool bindings_catch(struct bindings *b, const char *text, struct timeline *t, const struct entry *e)
{
    char name[BINDING_NAME_MAX], field[64];
    double value;
    if (!catch_read(text, name, field))
        return false;
    if (!measure_number(t, e, field, &value)) {
        if (strcmp(field, "node") != 0)
            return false;
        value = e->node;
    }
    enum number_unit unit = number_unit_for_field(field);
    if (names_node(field))
        unit = NUMBER_NODE;
    else if (unit == NUMBER_PLAIN)
        unit = number_unit_for_field(name);
    bindings_value(b, name, value, unit, e);
    return true;
}

bool dollars_each(const char *text, bool (*each)(void *ctx, const char *name), void *ctx)
{
    char name[BINDING_NAME_MAX];
    for (const char *at = strchr(text, '$'); at; at = strchr(at + 1, '$')) {
        size_t n = binding_name_length(at + 1);
        memcpy(name, at + 1, n);
        name[n] = 0;
        if (!each(ctx, name))
            return false;
    }
    return true;
}

bool bindings_fill(const struct bindings *b, const char *text, struct buf *into, char *why,
                   size_t why_size)
{
    char name[BINDING_NAME_MAX];
    buf_clear(into);
    while (*text) {
        size_t n = strcspn(text, "$");
        buf_append(into, bytes_of(text, n));
        text += n;
        if (!*text)
            break;
        n = binding_name_length(text + 1);
        memcpy(name, text + 1, n);
        name[n] = 0;
        const struct binding *found = bindings_find(b, name);
        if (!found || found->is_event) {
            snprintf(why, why_size,
                     "$%s has no value, because no earlier event has a catch with that name", name);
            return false;
        }
        if (!found->text)
            buf_printf(into, "%.15g", found->value);
        else if (found->quoted)
            word_quote(found->text, into);
        else
            buf_append(into, bytes_str(found->text));
        text += n + 1;
    }
    buf_append(into, bytes_of("", 1));
    return true;
}
