#include "ml/tokenization/settings.h"

#include <stdio.h>
#include <string.h>

void tokenization_defaults(ProtobufCMessage *settings)
{
    static char text[] = "", watch[] = "mother", beside[] = "";
    Tokenization__Settings *s = (Tokenization__Settings *)settings;
    s->text = text;
    s->watch = watch;
    s->beside = beside;
    s->every_ms = 100;
    s->burst = 1;
}

bool tokenization_validate_settings(const ProtobufCMessage *settings, char *why, size_t size)
{
    const Tokenization__Settings *s = (const Tokenization__Settings *)settings;
    const char *wrong = strlen(s->watch) >= WATCH_MAX || strlen(s->beside) >= WATCH_MAX
                            ? "watch and beside can have at most 99 bytes"
                        : strlen(s->text) > TEXT_MAX ? "text can have at most 65536 bytes"
                        : s->every_ms < 1 || s->every_ms > 60000
                            ? "every_ms must be between 1 and 60000"
                        : s->burst < 1 || s->burst > BURST_MAX ? "burst must be between 1 and 20"
                                                               : NULL;
    if (wrong)
        (void)snprintf(why, size, "%s", wrong);
    return !wrong;
}
