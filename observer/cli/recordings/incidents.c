/* `orrery incidents [FILE]` prints the effects of each fault, repair and client request in a
 * run. */
#include "cli/common/cli.h"
#include "cli/common/client.h"

#include "base/check.h"
#include "base/crc32c.h"
#include "base/must.h"
#include "cluster/wrap.h"
#include "schema_incident.h"
#include "viewers/narration.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { REMEMBERED = 1024, LINES_MAX = 16 };

static struct {
    const char *run;
    bool json, follow, messages, all;
} given;

const struct opt incidents_opts[] = {
    {"--all", OPT_FLAG, &given.all, NULL, "Also list the requests of the built-in clients"},
    {"--follow", OPT_FLAG, &given.follow, NULL, "Keep printing new sentences until the run ends"},
    {"--messages", OPT_FLAG, &given.messages, NULL, "Also list the messages of each incident"},
    {"--run", OPT_TEXT, &given.run, "NAME", "The run to use, if several are active"},
    {"--json", OPT_FLAG, &given.json, NULL, "Print the result as JSON, with one line per update"},
    {NULL, 0, NULL, NULL, NULL}};

/* Checksums of the lines that have already been printed for an incident. */
struct printed {
    uint32_t id;
    uint32_t lines[LINES_MAX];
    size_t n;
    uint32_t waiting;
};

struct printer {
    struct schema *schema;
    struct printed printed[REMEMBERED];
    uint32_t last_id;
    double now_ns;
    bool was_unchecked;
};

static bool record_line_and_check_if_new(const struct printed *before, struct printed *now,
                                         const char *line)
{
    uint32_t checksum = crc32c(0, line, strlen(line));
    if (now->n < LINES_MAX)
        now->lines[now->n++] = checksum;
    for (size_t i = 0; before->id == now->id && i < before->n; i++)
        if (before->lines[i] == checksum)
            return false;
    return *line != 0;
}

static void print_heading(struct printer *p, const Orrery__Incident *x)
{
    wrap_printf("%s%s at %.3f s (e%.0f), %s: %s\n", p->last_id ? "\n" : "", x->label,
                x->at_ns / 1e9, x->event, x->display_state, x->headline);
    p->last_id = x->id;
}

static const char *lane_name(const Orrery__Incident *x, uint32_t node)
{
    for (size_t i = 0; i < x->n_lanes; i++)
        if (x->lanes[i]->node == node)
            return x->lanes[i]->name;
    return "?";
}

static void print_messages(const Orrery__Incident *x)
{
    static const char *const fates[] = {", not delivered yet", "", ", dropped", ", receiver down"};
    for (size_t i = 0; i < x->n_messages; i++) {
        const Orrery__IncidentMessage *m = x->messages[i];
        printf("     %+10.1f ms  %s -> %s  %s%s", (m->sent_ns - x->at_ns) / 1e6,
               lane_name(x, m->from), lane_name(x, m->to), m->label,
               (unsigned)m->fate < 4 ? fates[m->fate] : "");
        if (m->repeats)
            printf(", and %u more", m->repeats);
        printf("\n");
    }
}

/* Prints the incident's new lines. To keep changing counts from flooding the output, a step is
 * reprinted only if it gains a node, and the status line only along with another change. */
static void print_incident(struct printer *p, const Orrery__Incident *x)
{
    struct printed *before = &p->printed[x->id % REMEMBERED], now = {.id = x->id};
    bool changed = record_line_and_check_if_new(before, &now, x->headline);
    changed = record_line_and_check_if_new(before, &now, x->display_state) || changed;
    if (changed)
        print_heading(p, x);
    for (size_t i = 0; i < x->n_steps; i++) {
        const Orrery__IncidentStep *s = x->steps[i];
        char identity[64];
        (void)snprintf(identity, sizeof identity, "%.0f %zu", s->event, s->n_nodes);
        bool spread = record_line_and_check_if_new(before, &now, identity),
             reworded = record_line_and_check_if_new(before, &now, s->sentence);
        if (!reworded || (!spread && p->now_ns > s->at_ns + 1e9))
            continue;
        if (p->last_id != x->id)
            print_heading(p, x);
        wrap_printf("  %zu. %s%s%s%s\n", i + 1, s->sentence, *s->offset ? " (" : "", s->offset,
                    *s->offset ? ")" : "");
        changed = true;
    }
    now.waiting = changed ? crc32c(0, x->waiting, strlen(x->waiting)) : before->waiting;
    if (*x->waiting && (before->id != now.id || now.waiting != before->waiting))
        wrap_printf("  %s\n", x->waiting);
    if (given.messages)
        print_messages(x);
    *before = now;
}

static void print_json(const struct printer *p, const Orrery__Incidents *update)
{
    struct buf packed = {0}, json = {0};
    buf_reserve(&packed, 1);
    (void)orrery__incidents__pack(update,
                                  buf_extend(&packed, orrery__incidents__get_packed_size(update)));
    schema_json(schema_find(p->schema, "orrery.Incidents"), buf_bytes(&packed), &json);
    printf("%.*s\n", (int)json.len, (const char *)json.base);
    buf_free(&packed);
    buf_free(&json);
}

static bool is_routine(const Orrery__Incident *x)
{
    return x->background && x->request && x->state != ORRERY__INCIDENT__STATE__HARMED;
}

/* A follower hears when checking falls behind and when it has caught up. */
static void print_unchecked(struct printer *p, const Orrery__Incidents *update)
{
    bool unchecked = *update->unchecked;
    if (unchecked && !p->was_unchecked)
        wrap_printf("\nNote: %s.\n", update->unchecked);
    else if (!unchecked && p->was_unchecked)
        printf("\nLive checking has caught up.\n");
    p->was_unchecked = unchecked;
}

static void print_update(struct printer *p, const Orrery__Incidents *update)
{
    if (given.json) {
        print_json(p, update);
        return;
    }
    p->now_ns = update->now_ns;
    double unlisted = update->unlisted_requests, failed = update->unlisted_failures;
    for (size_t i = 0; i < update->n_incidents; i++) {
        const Orrery__Incident *x = update->incidents[i];
        if (given.all || !is_routine(x)) {
            print_incident(p, x);
            continue;
        }
        unlisted++;
        failed += x->state == ORRERY__INCIDENT__STATE__FAILED;
    }
    if (given.follow) {
        print_unchecked(p, update);
        return;
    }
    if (update->n_incidents == 0)
        printf("This run has had no faults or client requests.\n");
    if (unlisted > 0)
        wrap_printf("\nClient requests that are not listed: %.0f, of which %.0f failed.%s\n",
                    unlisted, failed,
                    unlisted > update->unlisted_requests ? " Add --all to see the latest." : "");
    if (update->discarded > 0)
        printf("\nEarlier incidents that are no longer listed: %.0f.\n", update->discarded);
    for (size_t i = 0; i < update->n_outcomes; i++)
        wrap_printf("%s%s\n", i ? "" : "\n", update->outcomes[i]->sentence);
    print_unchecked(p, update);
}

static int print_recorded_incidents(struct printer *p, const char *path)
{
    char why[600];
    struct timeline *t = timeline_open(path, why, sizeof why);
    if (!t)
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    cli_tell_trouble(t);
    Orrery__Incidents *all = narration_find_recorded_incidents(t, 0);
    print_update(p, all);
    orrery__incidents__free_unpacked(all, NULL);
    timeline_free(t);
    return EXIT_DONE;
}

static int print_live_incidents(struct printer *p, struct client *client)
{
    bool answered = false;
    for (bool more = client_ask_incidents(client, given.follow) != 0; more;
         more = given.follow && cli_flush()) {
        Orrery__Tell *reply = client_hear(client);
        if (!reply)
            break;
        answered = reply->kind_case == ORRERY__TELL__KIND_INCIDENTS;
        if (answered)
            print_update(p, reply->incidents);
        else if (reply->kind_case == ORRERY__TELL__KIND_REFUSED)
            cli_fail(0, "%s", reply->refused->sentence);
        orrery__tell__free_unpacked(reply, NULL);
        if (!answered)
            return EXIT_RUN_FAILED;
    }
    return answered ? EXIT_DONE
                    : cli_fail(EXIT_RUN_FAILED, "the run %s ended before it answered", client->run);
}

static int print_run_incidents(struct printer *p)
{
    struct client client = {.fd = -1};
    char why[600], path[PATH_ROOM];
    if (client_open(&client, given.run, why, sizeof why)) {
        int code = print_live_incidents(p, &client);
        client_close(&client);
        return code;
    }
    if (given.follow || !cli_newest_recording(given.run, path))
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    cli_fail(0, "the run has ended, so these incidents come from its recording, %s",
             strrchr(path, '/') + 1);
    return print_recorded_incidents(p, path);
}

int incidents_main(const struct cli_command *c, int argc, char **argv)
{
    struct opt_words words;
    char why[600];
    if (!options_parse(c->opts, argc, argv, 1, &words, why, sizeof why))
        return cli_bad_usage(c, why);
    if (words.n && (given.run || given.follow))
        return cli_bad_usage(c, "--run and --follow apply to an active run, not to a recording");
    if (given.follow && given.messages)
        return cli_bad_usage(c, "--messages cannot be combined with --follow; use --json instead");
    struct printer *p = must_alloc(1, sizeof *p);
    p->schema = schema_new();
    CHECK(schema_add(p->schema, schema_incident()) == 0);
    int code = words.n ? print_recorded_incidents(p, cli_recording(words.words[0]))
                       : print_run_incidents(p);
    schema_free(p->schema);
    free(p);
    return code;
}
