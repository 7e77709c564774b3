/* The defaults and limits of the tokenization module's settings. */
#ifndef ORRERY_ML_TOKENIZATION_SETTINGS_H
#define ORRERY_ML_TOKENIZATION_SETTINGS_H

#include "tokenization.pb-c.h"

#include <stdbool.h>

enum { TEXT_MAX = 64 << 10, WATCH_MAX = 100, BURST_MAX = 20 };

void tokenization_defaults(ProtobufCMessage *settings);
bool tokenization_validate_settings(const ProtobufCMessage *settings, char *why, size_t size);

#endif
