/* Parses and validates the options that `orrery try` and `orrery maelstrom test` share. */
#include "course/try_options.h"

#include "base/roster.h"
#include "cluster/units.h"
#include "history/transactions/isolation.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { CLIENTS_MAX = 10000, RATE_MAX = 1000000, KEYS_MAX = 10000, TXN_LENGTH_MAX = 1000 };
static const nsec day = UINT64_C(86400000000000), millisecond = 1000000;

__attribute__((format(printf, 3, 4))) static bool fail_with_message(char *why, size_t why_size,
                                                                    const char *format, ...)
{
    va_list args;
    va_start(args, format);
    (void)vsnprintf(why, why_size, format, args);
    va_end(args);
    return false;
}

bool try_parse_names(struct try_options *options, const char *names, char *why, size_t why_size)
{
    uint32_t count = 1;
    for (const char *at = names; (at = strchr(at, ',')); at++)
        count++;
    if (!*names)
        return fail_with_message(why, why_size, "the list of node names is empty");
    options->names = names;
    options->nodes = count;
    return roster_accept(names, why, why_size);
}

bool try_parse_concurrency(struct try_options *options, const char *text, char *why,
                           size_t why_size)
{
    size_t digits = strspn(text, "0123456789");
    bool per_node = strcmp(text + digits, "n") == 0;
    unsigned long count = digits < 9 ? strtoul(text, NULL, 10) : 0;
    if (count == 0 || (text[digits] && !per_node))
        return fail_with_message(
            why, why_size,
            "--concurrency takes a number of clients, such as 4, or a number of clients "
            "per node, such as 2n, not '%.40s'",
            text);
    options->clients_per_node = per_node ? (uint32_t)count : 0;
    options->clients = per_node ? 0 : (uint32_t)count;
    return true;
}

bool try_parse_availability(struct try_options *options, const char *text, char *why,
                            size_t why_size)
{
    options->availability = 1;
    return strcmp(text, "total") == 0 || share_parse(text, &options->availability) ||
           fail_with_message(
               why, why_size,
               "--availability takes 'total' or a fraction between 0 and 1, not '%.40s'", text);
}

static bool is_among(const char *word, const char *const *words)
{
    while (*words && strcmp(*words, word) != 0)
        words++;
    return *words != NULL;
}

static bool validate_consistency_models(const char *list, char *why, size_t why_size)
{
    for (;; list += strcspn(list, ",") + 1) {
        char name[64];
        size_t n = strcspn(list, ",");
        (void)snprintf(name, sizeof name, "%.*s", (int)n, list);
        if (!isolation_known(name))
            return fail_with_message(
                why, why_size,
                "there is no consistency model '%s'; use one such as "
                "strict-serializable, serializable, snapshot-isolation, read-committed "
                "or read-uncommitted",
                name);
        if (!list[n])
            return true;
    }
}

static bool validate_text_options(const struct try_options *o, char *why, size_t why_size)
{
    static const char *const distributions[] = {"constant", "uniform", "exponential", NULL};
    static const char *const topologies[] = {"grid",  "line",  "total", "tree",
                                             "tree2", "tree3", "tree4", NULL};
    if (!is_among(o->latency_distribution, distributions))
        return fail_with_message(
            why, why_size, "--latency-dist takes constant, uniform, or exponential, not '%.40s'",
            o->latency_distribution);
    if (!is_among(o->topology, topologies))
        return fail_with_message(
            why, why_size,
            "--topology takes grid, line, total, tree, tree2, tree3 or tree4, not '%.40s'",
            o->topology);
    for (size_t i = 0; i < o->n_settings; i++)
        if (!strchr(o->settings[i], '='))
            return fail_with_message(why, why_size, "--set takes KEY=VALUE, not '%.60s'",
                                     o->settings[i]);
    /* Settings reach only the clients, but the nodes must learn of their groups too. */
    for (size_t i = 0; i < o->n_settings; i++)
        if (strncmp(o->settings[i], "groups=", strlen("groups=")) == 0)
            return fail_with_message(
                why, why_size, "groups is not a setting; use the scenario key groups instead");
    return validate_consistency_models(o->consistency, why, why_size);
}

static bool validate_numeric_options(const struct try_options *o, char *why, size_t why_size)
{
    if (o->nodes < 1 || o->nodes > TRY_NODES_MAX)
        return fail_with_message(why, why_size, "the number of nodes must be between 1 and %d",
                                 TRY_NODES_MAX);
    if (o->clients + (uint64_t)o->clients_per_node * o->nodes > CLIENTS_MAX)
        return fail_with_message(why, why_size, "--concurrency allows at most %d clients",
                                 CLIENTS_MAX);
    if (!(o->rate >= 0 && o->rate <= RATE_MAX))
        return fail_with_message(why, why_size, "--rate must be between 0 and %d", RATE_MAX);
    if (o->duration > day || (o->duration && o->duration < millisecond))
        return fail_with_message(why, why_size,
                                 "the length of the test must be between 1 ms and 24 hours");
    if (o->recovery > day || o->max_latency > day || o->max_median_latency > day)
        return fail_with_message(why, why_size, "a duration must be between 0 and 24 hours");
    if (o->latency > 60000 * millisecond || o->latency % millisecond)
        return fail_with_message(
            why, why_size, "--latency must be a whole number of milliseconds between 0 and 60000");
    if (o->nemesis.interval < 10 * millisecond || o->nemesis.interval > day)
        return fail_with_message(why, why_size,
                                 "the interval between faults must be between 10 ms and 24 hours");
    if (o->key_count < 1 || o->key_count > KEYS_MAX)
        return fail_with_message(why, why_size, "--key-count must be between 1 and %d", KEYS_MAX);
    if (o->max_txn_length < 1 || o->max_txn_length > TXN_LENGTH_MAX)
        return fail_with_message(why, why_size, "--max-txn-length must be between 1 and %d",
                                 TXN_LENGTH_MAX);
    if (o->max_writes_per_key < 1)
        return fail_with_message(why, why_size, "--max-writes-per-key must be at least 1");
    if (!(o->max_msgs_per_op >= 0))
        return fail_with_message(why, why_size, "--max-msgs-per-op must not be negative");
    return true;
}

static bool validate_groups(const struct try_options *o, char *why, size_t why_size)
{
    const uint32_t groups = o->nemesis.groups;
    if (groups > ROSTER_GROUPS_MAX)
        return fail_with_message(why, why_size, "groups is %u, but the limit is %d", groups,
                                 ROSTER_GROUPS_MAX);
    if (groups && o->nodes % groups != 0)
        return fail_with_message(
            why, why_size, "%u nodes cannot form %u equally large groups; use a multiple of %u",
            o->nodes, groups, groups);
    if (groups < 2 && (o->nemesis.faults & NEMESIS_GROUP_PARTITION))
        return fail_with_message(why, why_size,
                                 "the fault group-partition needs a scenario with several groups");
    return true;
}

bool try_options_check(const struct try_options *options, char *why, size_t why_size)
{
    return validate_text_options(options, why, why_size) &&
           validate_numeric_options(options, why, why_size) &&
           validate_groups(options, why, why_size);
}
