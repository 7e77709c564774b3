#include "viewers/narration.h"

#include "base/must.h"
#include "base/now.h"
#include "incidents/checking.h"
#include "timeline/view/view.h"
#include "viewers/story.h"

enum { EVENTS_PER_PUMP = 50000, UPDATE_EVERY_NS = 50000000 };
enum { EVENTS_PER_SLICE = 1000, RATE_WINDOW_NS = 100000000, OVERLOAD_LAG_NS = 20000000 };
/* A run stays busy for this long, because even then the timeline may wait a second for an event. */
enum { CALM_NS = 1500000000 };
/* How long the checks may hold up the run while they catch up, by themselves or for a question. */
enum { CATCH_UP_NS = 4000000, QUESTION_NS = 1000000000 };
/* After catching up or a review, the checks rest for this multiple of the time that it took. */
enum { REST_WHILE_BUSY = 24, REST_AFTER_REVIEW = 10 };

static unsigned incident_flags_for_lab(const Orrery__Lab *lab)
{
    unsigned flags = !lab                        ? 0
                     : lab->task || lab->n_beats ? INCIDENTS_SCRIPTED
                                                 : INCIDENTS_LAB_SANDBOX;
    if (lab && lab->task && lab->task->n_causes)
        flags |= INCIDENTS_HIDDEN_BUG;
    return lab && lab->task ? flags | INCIDENTS_TASK : flags;
}

/* Only a task with dials gives further commands after its setup. */
static size_t count_setup_commands(const Orrery__Task *task)
{
    size_t n = 0;
    for (size_t i = 0; i < task->n_prepare; i++) {
        n += task->prepare[i]->n_do_;
        for (size_t k = 0; k < task->prepare[i]->n_until; k++)
            n += task->prepare[i]->until[k]->n_then;
    }
    return task->n_dials ? n : SIZE_MAX;
}

static struct tracker *new_lab_tracker(struct timeline *t, const Orrery__Lab *lab, unsigned flags)
{
    flags |= incident_flags_for_lab(lab);
    struct tracker *tracker = incidents_new(t, flags);
    /* In a walkthrough's explore view, the picture and the timeline label nodes by number. */
    for (uint32_t i = 0, first = 1; lab && !lab->n_beats && i < lab->n_groups; i++) {
        const Orrery__LabGroup *group = lab->groups[i];
        uint32_t count = group->count ? group->count : 1;
        for (uint32_t k = 0; k < group->n_roles && k < count; k++)
            incidents_name_node(tracker, first + k, group->roles[k]->name);
        first += count;
    }
    for (size_t i = 0; lab && (flags & INCIDENTS_LAB_SANDBOX) && i < lab->n_breaks; i++)
        incidents_expect_violation(tracker, lab->breaks[i]);
    if (lab && lab->task)
        incidents_hide_setup(tracker, count_setup_commands(lab->task));
    return tracker;
}

static struct tracker *new_recording_tracker(struct timeline *t, unsigned flags)
{
    struct story story = {0};
    story_read(&story, t);
    struct tracker *tracker = new_lab_tracker(t, story.lab, flags);
    story_free(&story);
    return tracker;
}

Orrery__Incidents *narration_find_recorded_incidents(struct timeline *t, uint64_t until)
{
    return incidents_read_recording(new_recording_tracker(t, INCIDENTS_CHECKED), until);
}

struct tracker *narration_new_unchecked_tracker(struct timeline *t, const Orrery__Lab *lab)
{
    return lab ? new_lab_tracker(t, lab, 0) : new_recording_tracker(t, 0);
}

struct tracker *narration_new_checked_tracker(struct timeline *t, const Orrery__Lab *lab)
{
    return lab ? new_lab_tracker(t, lab, INCIDENTS_CHECKED)
               : new_recording_tracker(t, INCIDENTS_CHECKED);
}

struct tracker *narration_tracker(struct viewers *all)
{
    if (all->incidents)
        return all->incidents;
    if (!all->on_demand)
        all->on_demand = narration_new_unchecked_tracker(all->timeline, all->lab.lab);
    return all->on_demand;
}

static void measure_load(struct viewers *all)
{
    struct check_schedule *s = &all->checks;
    uint64_t now = now_awake(), newest = timeline_newest(all->timeline);
    if (now - s->window_ns < RATE_WINDOW_NS)
        return;
    double seconds = (double)(now - s->window_ns) / 1e9;
    if (s->window_ns && (double)(newest - s->window_newest) > seconds * BUSY_EVENTS_PER_SECOND)
        s->busy_until_ns = now + CALM_NS;
    s->busy = now < s->busy_until_ns;
    s->window_ns = now;
    s->window_newest = newest;
}

/* Returns true if the checks have caught up with the narration. */
static bool catch_up(struct viewers *all, uint64_t duration_ns)
{
    uint64_t start = now_awake();
    bool done;
    do
        done = incidents_catch_up(all->incidents, EVENTS_PER_SLICE);
    while (!done && now_awake() - start < duration_ns);
    uint64_t now = now_awake();
    all->checks.next_catch_up_ns = now + (now - start) * (all->checks.busy ? REST_WHILE_BUSY : 1);
    return done;
}

static void review(struct viewers *all, uint64_t rest)
{
    struct check_schedule *s = &all->checks;
    uint64_t start = now_awake();
    if (start < s->reviewed_ns + rest * s->review_took_ns)
        return;
    incidents_review(all->incidents);
    s->reviewed_ns = now_awake();
    s->review_took_ns = s->reviewed_ns - start;
}

/* Nodes drop events if the observer cannot keep up, which would spoil the recording's check too. */
static bool is_overloaded(const struct viewers *all)
{
    return all->checks.busy &&
           cluster_now(all->cluster) > timeline_view_newest_ns(all->view) + OVERLOAD_LAG_NS;
}

/* A review can take seconds, so a busy run gets none. */
static void check_in_background(struct viewers *all)
{
    if (now_awake() < all->checks.next_catch_up_ns || is_overloaded(all))
        return;
    if (catch_up(all, CATCH_UP_NS) && !all->checks.busy)
        review(all, REST_AFTER_REVIEW);
}

static void check_for_question(struct viewers *all)
{
    bool may_drop_events = all->checks.busy && !timeline_info(all->timeline)->simulated;
    if (all->recorded) {
        incidents_finish(all->incidents);
    } else if (!may_drop_events && catch_up(all, QUESTION_NS)) {
        review(all, 1);
        incidents_check_program(all->incidents);
    }
}

/* Passes the new events and `more` older ones to the incident tracker, so that any backlog shrinks.
 * Returns true once every event has been read. */
static bool read_events(struct viewers *all, uint64_t more)
{
    /* Wait until the run has started, because only then is it known whether the run is a task. */
    if (!all->narrates || !all->up)
        return false;
    if (!all->incidents)
        all->incidents = all->recorded ? new_recording_tracker(all->timeline, INCIDENTS_CHECKED)
                                       : new_lab_tracker(all->timeline, all->lab.lab,
                                                         INCIDENTS_CHECKED | INCIDENTS_LIVE);
    uint64_t newest = timeline_newest(all->timeline);
    uint64_t arrived = all->narrated_newest ? newest - all->narrated_newest : 0;
    all->narrated_newest = newest;
    incidents_set_busy(all->incidents, all->checks.busy);
    return incidents_read(all->incidents, arrived + more);
}

struct tracker *narration_read_present(struct viewers *all)
{
    all->narrates |= !all->ending;
    if (read_events(all, EVENTS_PER_QUESTION))
        check_for_question(all);
    else if (!all->incidents)
        (void)incidents_read(narration_tracker(all), EVENTS_PER_QUESTION);
    return narration_tracker(all);
}

struct unchecked narration_unchecked(const struct viewers *all)
{
    return all->incidents && !all->recorded ? incidents_unchecked(all->incidents)
                                            : (struct unchecked){0};
}

/* Frees the message. Only a follower is spared the news that the checks are a moment behind. */
static void send_incidents(struct viewer *v, uint64_t ask, Orrery__Incidents *message, bool follows)
{
    Orrery__Tell tell = ORRERY__TELL__INIT;
    struct unchecked unchecked = narration_unchecked(v->of);
    if (unchecked.from && !(follows && unchecked.is_brief))
        message->unchecked = must_copy(unchecked.notice);
    tell.kind_case = ORRERY__TELL__KIND_INCIDENTS;
    tell.incidents = message;
    viewer_send_reply(v, ask, &tell);
    orrery__incidents__free_unpacked(message, NULL);
}

/* A report must be small, because the run closes its connections right after sending it. */
static void keep_only_violations(Orrery__Incidents *all)
{
    size_t kept = 0;
    for (size_t i = 0; i < all->n_incidents; i++) {
        if (all->incidents[i]->kind == ORRERY__INCIDENT__KIND__VIOLATION)
            all->incidents[kept++] = all->incidents[i];
        else
            orrery__incident__free_unpacked(all->incidents[i], NULL);
    }
    all->n_incidents = kept;
}

static void send_update(struct viewer *v)
{
    Orrery__Incidents *update = incidents_changes_since(v->of->incidents, &v->incidents.revision);
    if (!update)
        return;
    if (v->incidents.is_report)
        keep_only_violations(update);
    v->incidents.on = v->incidents.follows;
    send_incidents(v, v->incidents.ask, update, v->incidents.follows);
}

static bool awaits_update(const struct viewer *v)
{
    return v->incidents.on && !v->incidents.is_report && v->ops->waiting(v->ctx) < QUEUE_MAX;
}

static bool has_question(const struct viewers *all)
{
    for (const struct viewer *v = all->first; v; v = v->next)
        if (awaits_update(v) && !v->incidents.follows)
            return true;
    return false;
}

void narration_send_updates(struct viewers *all)
{
    measure_load(all);
    if (!read_events(all, EVENTS_PER_PUMP))
        return;
    check_in_background(all);
    /* Send a new sentence at once, but limit the rate of other changes, such as countdowns. */
    size_t steps = incidents_count_steps(all->incidents);
    if (steps == all->narrated_steps && now_awake() < all->next_narration_ns)
        return;
    all->narrated_steps = steps;
    all->next_narration_ns = now_awake() + UPDATE_EVERY_NS;
    if (all->recorded || has_question(all))
        check_for_question(all);
    for (struct viewer *v = all->first; v; v = v->next)
        if (awaits_update(v))
            send_update(v);
}

void narration_subscribe(struct viewer *v, uint64_t ask, const Orrery__IncidentsAsk *request)
{
    if (request->condition_only) {
        send_incidents(v, ask, incidents_condition(narration_read_present(v->of)), false);
        return;
    }
    v->incidents = (struct incident_watch){.on = true, .follows = request->follow, .ask = ask};
    v->of->next_narration_ns = 0;
    v->of->narrates |= !v->of->ending;
    narration_send_updates(v->of);
}

Orrery__Incidents *narration_poll(struct viewers *all, uint64_t *revision)
{
    all->narrates |= !all->ending;
    return read_events(all, EVENTS_PER_PUMP) ? incidents_changes_since(all->incidents, revision)
                                             : NULL;
}

void narration_request_report(struct viewer *v, uint64_t ask)
{
    struct timeline *t = v->of->timeline;
    if (v->of->recorded || (timeline_recorded(t) && !timeline_trouble(t)))
        return;
    v->incidents = (struct incident_watch){.on = true, .is_report = true, .ask = ask};
    v->of->narrates |= !timeline_recorded(t);
}

static void send_last_update(struct viewer *v)
{
    /* Nobody can check the events of a report later, so they are worth a wait. */
    uint64_t limit = v->incidents.is_report ? UINT32_MAX : EVENTS_PER_PUMP;
    if (!read_events(v->of, limit))
        return;
    (void)incidents_catch_up(v->of->incidents, limit);
    incidents_finish(v->of->incidents);
    send_update(v);
}

void narration_end(struct viewers *all)
{
    for (struct viewer *v = all->first; v; v = v->next)
        if (v->incidents.on)
            send_last_update(v);
    incidents_free(all->incidents);
    incidents_free(all->on_demand);
    all->incidents = all->on_demand = NULL;
    all->narrates = false;
}
