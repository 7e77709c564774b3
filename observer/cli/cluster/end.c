/* `orrery end` ends a run, and reports the checks that failed anywhere in it. Live checking may be
 * behind or may never have started, so this command checks the recording itself. */
#include "cli/common/cli.h"
#include "cli/common/client.h"

#include "cli/classroom/string_list.h"
#include "cli/cluster/suspicions.h"
#include "cluster/progress.h"
#include "cluster/wrap.h"
#include "viewers/narration.h"

#include <fcntl.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

enum { EVENTS_PER_STEP = 50000 };

static const char *given_run;

const struct opt end_opts[] = {
    {"--run", OPT_TEXT, &given_run, "NAME", "The run to use, if several are active"},
    {NULL, 0, NULL, NULL, NULL}};

static bool is_reported(const struct strings *reported, const char *headline)
{
    for (size_t i = 0; i < reported->n; i++)
        if (strcmp(reported->all[i], headline) == 0)
            return true;
    return false;
}

/* `reported` holds the headlines that have been printed. */
static void report_violations(const Orrery__Incidents *update, struct strings *reported)
{
    for (size_t i = 0; update && i < update->n_incidents; i++) {
        const Orrery__Incident *x = update->incidents[i];
        if (x->kind != ORRERY__INCIDENT__KIND__VIOLATION ||
            x->state != ORRERY__INCIDENT__STATE__FAILED || is_reported(reported, x->headline))
            continue;
        progress_clear();
        wrap_printf("Failed check (e%.0f, at %.3f s): %s.\n", x->event, x->at_ns / 1e9,
                    cli_clean(x->headline));
        (void)fflush(stdout);
        strings_add(reported, x->headline);
    }
}

/* An interruption prints this line too. */
static void show_progress(uint64_t from, uint64_t newest)
{
    progress("the events from e%" PRIu64 " to e%" PRIu64 " are not checked yet", from, newest);
}

static void start_progress(uint64_t newest)
{
    struct sigaction interrupt;
    show_progress(1, newest);
    progress_allow_notes();
    if (sigaction(SIGINT, NULL, &interrupt) == 0)
        (void)sigaction(SIGTERM, &interrupt, NULL);
}

static void end_progress(void)
{
    progress_end();
    (void)signal(SIGTERM, SIG_DFL);
}

/* The run holds a lock on its recording until it has written the index. */
static struct timeline *open_when_complete(const Orrery__Status *status, char *why, size_t why_size)
{
    int fd = open(status->recording, O_RDONLY | O_CLOEXEC);
    if (fd >= 0) {
        (void)flock(fd, LOCK_SH);
        (void)close(fd);
    }
    struct timeline *t = timeline_open(status->recording, why, why_size);
    if (!t || timeline_info(t)->began_wall_ns == status->run->began_wall_ns)
        return t;
    timeline_free(t);
    (void)snprintf(why, why_size, "%.400s holds another run", status->recording);
    return NULL;
}

static struct unchecked check_timeline_in_steps(struct timeline *t, struct strings *reported)
{
    struct tracker *tracker = narration_new_checked_tracker(t, NULL);
    uint64_t revision = 0;
    for (bool done = false, read = false; !done;) {
        done = read;
        if (read)
            incidents_finish(tracker);
        else
            read = incidents_read(tracker, EVENTS_PER_STEP);
        Orrery__Incidents *update = incidents_changes_since(tracker, &revision);
        report_violations(update, reported);
        orrery__incidents__free_unpacked(update, NULL);
        uint64_t from = incidents_unchecked(tracker).from;
        if (from)
            show_progress(from, timeline_newest(t));
    }
    Orrery__Incidents *last = incidents_condition(tracker);
    progress_clear();
    suspicions_print(last->suspicions);
    orrery__incidents__free_unpacked(last, NULL);
    struct unchecked unchecked = incidents_unchecked(tracker);
    incidents_free(tracker);
    return unchecked;
}

static void check_recording(const Orrery__Status *status, struct strings *reported)
{
    char why[600];
    struct timeline *t = open_when_complete(status, why, sizeof why);
    struct unchecked unchecked = t ? check_timeline_in_steps(t, reported) : (struct unchecked){0};
    progress_clear();
    if (!t) {
        wrap_printf("The events from e1 on were not checked: %s.\n", cli_clean(why));
        return;
    }
    if (unchecked.from)
        wrap_printf("Note: %s.\n", cli_clean(unchecked.notice));
    if (timeline_ends_early(t))
        wrap_printf("The events after e%" PRIu64 " were not checked in full, because the recording "
                    "ends there.\n",
                    timeline_newest(t));
    if (timeline_holes(t))
        wrap_printf("The nodes dropped %" PRIu64 " of their events, which could not be checked.\n",
                    timeline_holes(t));
    if (reported->n)
        wrap_printf("To see the violation in detail, run 'orrery check %s'.\n",
                    cli_clean(status->recording));
    timeline_free(t);
}

/* `report` has the results of live checking if the recording is incomplete, and is otherwise NULL.
 */
static void report_checks(const Orrery__Status *status, const Orrery__Incidents *report)
{
    struct strings reported = {0};
    report_violations(report, &reported);
    if (*status->recording && (!report || *report->unchecked)) {
        check_recording(status, &reported);
    } else if (!report) {
        wrap_printf("The events from e1 on were not checked, because the run has no recording.\n");
    } else {
        suspicions_print(report->suspicions);
        if (*report->unchecked)
            wrap_printf("Note: %s.\n", cli_clean(report->unchecked));
    }
    strings_free(&reported);
}

/* Waits until the run hangs up, because its nodes are gone by then. Returns false if it did not
 * accept the request. */
static bool end_run(struct client *client, Orrery__Tell **report)
{
    Orrery__End end = ORRERY__END__INIT;
    Orrery__Ask ask = ORRERY__ASK__INIT;
    bool accepted = false;
    ask.kind_case = ORRERY__ASK__KIND_END;
    ask.end = &end;
    if (!client_ask(client, &ask))
        return false;
    for (Orrery__Tell *tell; (tell = client_hear(client));) {
        accepted |= tell->kind_case == ORRERY__TELL__KIND_DONE;
        if (tell->kind_case == ORRERY__TELL__KIND_INCIDENTS && !*report)
            *report = tell;
        else
            orrery__tell__free_unpacked(tell, NULL);
    }
    return accepted;
}

static bool end_and_report(struct client *client, const Orrery__Status *status)
{
    Orrery__Tell *report = NULL;
    if (!status->recorded)
        start_progress(status->newest);
    bool ended = end_run(client, &report);
    progress_clear();
    if (ended) {
        printf(status->recorded ? "Closed the recording that was open as %s.\n"
                                : "Ended the run %s.\n",
               client->run);
        (void)fflush(stdout);
    }
    if (ended && !status->recorded)
        report_checks(status, report ? report->incidents : NULL);
    end_progress();
    orrery__tell__free_unpacked(report, NULL);
    return ended;
}

int end_main(const struct cli_command *c, int argc, char **argv)
{
    struct client client;
    struct opt_words words;
    char why[600];
    if (!options_parse(end_opts, argc, argv, 0, &words, why, sizeof why))
        return cli_bad_usage(c, why);
    if (!client_open(&client, given_run, why, sizeof why))
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    Orrery__Tell *reply = client_ask_status(&client) ? client_hear(&client) : NULL;
    bool ended = reply && reply->kind_case == ORRERY__TELL__KIND_STATUS &&
                 end_and_report(&client, reply->status);
    orrery__tell__free_unpacked(reply, NULL);
    client_close(&client);
    return ended ? EXIT_DONE
                 : cli_fail(EXIT_RUN_FAILED, "the run %s ended before it answered", client.run);
}
