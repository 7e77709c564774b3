#include "ml/tokenization/settings.h"

#include "base/check.h"

#include <stdio.h>
#include <string.h>

void tokenization_defaults(ProtobufCMessage *settings)
{
    static char text[] = "", watch[] = "mother", beside[] = "";
    Tokenization__Settings *s = (Tokenization__Settings *)settings;
    s->text = s->mix = text;
    s->watch = watch;
    s->beside = beside;
    s->every_ms = 100;
    s->burst = 1;
}

/* Returns the length of the mixed text, and also writes it unless `into` is NULL. */
static size_t mix_parts(const Tokenization__Settings *s, char *into)
{
    size_t total = 0;
    const char *part = s->text;
    for (const char *copies = s->mix; *copies; copies++) {
        size_t length = strcspn(part, "|");
        for (int i = 0; i < *copies - '0'; i++, total += length)
            if (into)
                memcpy(into + total, part, length);
        part += length + (part[length] == '|');
    }
    return total;
}

const char *tokenization_mixed_text(const Tokenization__Settings *s, struct out *out)
{
    if (!*s->mix)
        return s->text;
    char *text = out_alloc(out, mix_parts(s, NULL) + 1);
    CHECK(text);
    text[mix_parts(s, text)] = '\0';
    return text;
}

static bool is_valid_mix(const Tokenization__Settings *s)
{
    size_t parts = 1, length = mix_parts(s, NULL);
    for (const char *at = s->text; *at; at++)
        parts += *at == '|';
    return strspn(s->mix, "0123456789") == parts && !s->mix[parts] && length > 0 &&
           length <= TEXT_MAX;
}

bool tokenization_validate_settings(const ProtobufCMessage *settings, char *why, size_t size)
{
    const Tokenization__Settings *s = (const Tokenization__Settings *)settings;
    const char *wrong =
        strlen(s->watch) >= WATCH_MAX || strlen(s->beside) >= WATCH_MAX
            ? "watch and beside can have at most 99 bytes"
        : strlen(s->text) > TEXT_MAX ? "text can have at most 65536 bytes"
        : *s->mix && !is_valid_mix(s)
            ? "mix needs one digit for each part of text, and must yield 1 to 65536 bytes"
        : s->every_ms < 1 || s->every_ms > 60000 ? "every_ms must be between 1 and 60000"
        : s->burst < 1 || s->burst > BURST_MAX   ? "burst must be between 1 and 20"
                                                 : NULL;
    if (wrong)
        (void)snprintf(why, size, "%s", wrong);
    return !wrong;
}
