#include "cli/labs/outcome.h"

#include "cli/common/cli.h"
#include "timeline/schema/text.h"

#include <stdio.h>

static void print_outcome_json_fields(const char *name, enum lab_outcome outcome, double seconds,
                                      uint64_t events)
{
    static const char *const names[] = {"interrupted", "proven", "refuted", "failed"};
    printf("{\"lab\":\"%s\",\"outcome\":\"%s\",\"seconds\":%.2f,\"events\":%llu", name,
           names[outcome], seconds, (unsigned long long)events);
}

/* Prints the lab's result as JSON. The top-level `events` and `recording` fields describe parts[0],
 * because later parts are not recorded. */
static void print_json(const struct part_result *parts, size_t n, double seconds)
{
    print_outcome_json_fields(parts[0].name, parts[n - 1].outcome, seconds, parts[0].events);
    (void)fputs(",\"recording\":", stdout);
    text_json_print(parts[0].recording);
    (void)fputs(",\"chapters\":[", stdout);
    for (size_t i = 1; i < n; i++) {
        print_outcome_json_fields(parts[i].name, parts[i].outcome, parts[i].seconds,
                                  parts[i].events);
        (void)fputs(i + 1 < n ? "}," : "}", stdout);
    }
    puts("]}");
}

int outcome_finish(const struct part_result *parts, size_t n, bool json)
{
    const struct part_result *last = &parts[n - 1];
    int code = last->outcome == LAB_PROVEN ? EXIT_DONE : EXIT_RUN_FAILED;
    double seconds = 0;
    for (size_t i = 0; i < n; i++)
        seconds += parts[i].seconds;
    if (json)
        print_json(parts, n, seconds);
    if (last->outcome == LAB_RUNNING)
        cli_fail(code, "%s was interrupted", parts[0].name);
    else if (code != EXIT_DONE && n > 1)
        cli_fail(code, "%s; to record this chapter, run 'orrery run %s --headless'", last->sentence,
                 last->name);
    else if (code != EXIT_DONE)
        cli_fail(code, "%s", last->sentence);
    else if (!json)
        printf("%s: %s, in %.1f s\n", parts[0].name, last->sentence, seconds);
    if (!json && *parts[0].recording)
        cli_say_recorded(parts[0].recording);
    return code;
}
