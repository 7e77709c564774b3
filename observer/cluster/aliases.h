/* Events, recordings and share links store some settings and one flag under their original names,
 * such as --well for --repair. Users type the standard term, which is translated when it is read.
 */
#ifndef ORRERY_CLUSTER_ALIASES_H
#define ORRERY_CLUSTER_ALIASES_H

#include "base/bytes.h"

#include <protobuf-c/protobuf-c.h>

/* Returns the name that help shows for a flag of a fault command, such as `disk`. */
const char *flag_standard(const char *flag);
/* Returns whether the first `length` bytes of `typed` are the flag's original or standard name. */
bool flag_matches(const char *flag, const char *typed, size_t length);

/* Returns the standard name of a protocol's setting, or NULL if the setting has only one name. */
const char *setting_standard(const char *protocol, const char *key);
/* Returns a copy of "KEY=VALUE" in which an alias is replaced by the original key. The caller frees
 * it. */
char *setting_original(const char *protocol, const char *setting);
/* Returns whether the key of "KEY=VALUE" is a field of `settings`. If not, `why` lists the standard
 * names. */
bool setting_exists(const char *protocol, const ProtobufCMessageDescriptor *settings,
                    const char *setting, char *why, size_t why_size);

/* Returns whether the key of "KEY=VALUE" is in a comma-separated list, which may be NULL. */
bool setting_is_listed(const char *keys, const char *setting);

enum setting_effect { SETTING_APPLIES_NOW, SETTING_NEEDS_RESTART, SETTING_NEEDS_EMPTY_DISK };
/* Returns when a change takes effect. `setting` is an original key, with or without "=VALUE". */
enum setting_effect setting_effect(const char *protocol, const char *setting);

#endif
