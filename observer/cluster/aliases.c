#include "cluster/aliases.h"

#include "base/comma_list.h"
#include "base/must.h"
#include "registry/subject.h"
#include "timeline/schema/text.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

const char *flag_standard(const char *flag)
{
    return strcmp(flag, "--well") == 0 ? "--repair" : flag;
}

bool flag_matches(const char *flag, const char *typed, size_t length)
{
    struct bytes name = bytes_of(typed, length);
    return bytes_equal(name, bytes_str(flag)) || bytes_equal(name, bytes_str(flag_standard(flag)));
}

static const struct setting_alias *protocol_aliases(const char *protocol)
{
    static const struct setting_alias none[] = {{0}};
    const struct subject *subject = subject_find(protocol);
    return subject && subject->aliases ? subject->aliases : none;
}

const char *setting_standard(const char *protocol, const char *key)
{
    for (const struct setting_alias *a = protocol_aliases(protocol); a->standard; a++)
        if (strcmp(a->original, key) == 0)
            return a->standard;
    return NULL;
}

static char key_letter(char typed)
{
    return (char)(typed == '-' ? '_' : tolower((unsigned char)typed));
}

/* Returns whether a "KEY=VALUE" setting has this key. Case is ignored, and a dash matches an
 * underscore. */
static bool has_key(const char *setting, const char *key)
{
    for (; *key; key++, setting++)
        if (key_letter(*setting) != *key)
            return false;
    return *setting == '=';
}

char *setting_original(const char *protocol, const char *setting)
{
    for (const struct setting_alias *a = protocol_aliases(protocol); a->standard; a++) {
        if (!has_key(setting, a->standard))
            continue;
        const char *value = setting + strlen(a->standard);
        size_t size = strlen(a->original) + strlen(value) + 1;
        char *copy = must_alloc(size, 1);
        (void)snprintf(copy, size, "%s%s", a->original, value);
        return copy;
    }
    return must_copy(setting);
}

/* The repeated field is the list of injected bugs. */
static bool is_setting(const ProtobufCFieldDescriptor *field)
{
    return field->label != PROTOBUF_C_LABEL_REPEATED;
}

bool setting_exists(const char *protocol, const ProtobufCMessageDescriptor *settings,
                    const char *setting, char *why, size_t why_size)
{
    size_t length = strcspn(setting, "=");
    /* Let a setting without a value pass, because the node reports that error itself. */
    if (!setting[length])
        return true;
    for (unsigned i = 0; i < settings->n_fields; i++)
        if (is_setting(&settings->fields[i]) && has_key(setting, settings->fields[i].name))
            return true;
    struct buf text = {0};
    buf_printf(&text, "there is no setting '");
    text_put(bytes_of(setting, length < 60 ? length : 60), &text);
    const char *separator = "'; the settings are: ";
    for (unsigned i = 0; i < settings->n_fields; i++) {
        const char *key = settings->fields[i].name, *standard = setting_standard(protocol, key);
        if (!is_setting(&settings->fields[i]))
            continue;
        buf_printf(&text, "%s%s", separator, standard ? standard : key);
        separator = ", ";
    }
    (void)snprintf(why, why_size, "%.*s", (int)text.len, (const char *)text.base);
    buf_free(&text);
    return false;
}

bool setting_is_listed(const char *keys, const char *setting)
{
    char key[64] = "";
    for (size_t i = 0; i + 1 < sizeof key && setting[i] && setting[i] != '='; i++)
        key[i] = key_letter(setting[i]);
    return keys && comma_list_matches(keys, key);
}

enum setting_effect setting_effect(const char *protocol, const char *setting)
{
    const struct subject *subject = subject_find(protocol);
    if (subject && setting_is_listed(subject->read_at_start, setting))
        return SETTING_NEEDS_RESTART;
    if (subject && setting_is_listed(subject->read_at_first_start, setting))
        return SETTING_NEEDS_EMPTY_DISK;
    return SETTING_APPLIES_NOW;
}
