/* Draws Raft's messages. Only a message that changes something stands out, and the replies to
 * heartbeats are not drawn. */
#include "subjects/raft/story_state.h"

#include <string.h>

#define MAJOR   EDIT__ARROW__WEIGHT__MAJOR
#define MINOR   EDIT__ARROW__WEIGHT__MINOR
#define ROUTINE EDIT__ARROW__WEIGHT__ROUTINE
#define HIDDEN  EDIT__ARROW__WEIGHT__HIDDEN

const char *tale_identify(const struct story_message *m, struct arena *pool)
{
    const Raft__RequestVote *request = STORY_AS(m, raft__request_vote);
    const Raft__Vote *vote = STORY_AS(m, raft__vote);
    const Raft__AppendEntries *entries = STORY_AS(m, raft__append_entries);
    const Raft__Appended *reply = STORY_AS(m, raft__appended);
    if (request || vote)
        return POOL_JOIN(pool, ",term=", pool_number(pool, request ? request->term : vote->term));
    if (entries)
        return POOL_JOIN(pool, ",term=", pool_number(pool, entries->term),
                         ",round=", pool_number(pool, entries->round));
    return reply ? POOL_JOIN(pool, ",term=", pool_number(pool, reply->term),
                             ",match=", pool_number(pool, reply->match))
                 : NULL;
}

static bool is_edited(const struct tale *t, const struct story_message *m)
{
    for (size_t i = 0; i < t->run->plan->n_faults; i++)
        if (strcmp(t->run->plan->faults[i]->message, m->arrow->name) == 0)
            return true;
    return false;
}

/* Names an entry of the sender's log, as in "prev (1, 2)". */
static const char *entry_label(const struct tale *t, const struct story_message *m,
                               const char *word, uint64_t index, uint64_t term)
{
    const unsigned position = tale_position(t->servers[m->arrow->from].log, index);
    return position ? story_text(t->run, "%s (%u, %u)", word, position, (unsigned)term)
                    : story_text(t->run, "%s none", word);
}

static void send_entries(struct tale *t, const struct story_event *e, const Raft__AppendEntries *m)
{
    struct story_run *run = t->run;
    struct tale_follower *f = &t->servers[e->node].followers[e->sent->arrow->to];
    const char *names = NULL;
    enum tone tone = TONE_BEAT;
    for (size_t i = 0; i < m->n_entries; i++) {
        const struct tale_entry entry = tale_read_entry(t, m->entries[i], m->prev_index + 1 + i);
        if (entry.label)
            names = names ? story_text(run, "%s, %s", names, entry.label) : entry.label;
        tone = tone == TONE_BEAT && entry.request ? tale_tone(t, entry.request) : tone;
    }
    const uint64_t last = m->prev_index + m->n_entries;
    const bool is_retry = m->prev_index + 1 < f->next;
    if (is_retry) {
        f->next = m->prev_index + 1;
        t->servers[e->node].has_changed = true;
    }
    if (names && (last > f->sent || is_retry || is_edited(t, e->sent))) {
        const bool is_spelled_out = story_shows(run, "commit-index");
        story_arrow(e->sent, MAJOR, tone,
                    is_spelled_out ? story_text(run, "AppendEntries: %s", names) : names);
    } else if (!f->is_greeted && story_shows(run, "progress")) {
        story_arrow(e->sent, MAJOR, TONE_DATA,
                    entry_label(t, e->sent, "prev", m->prev_index, m->prev_term));
    } else if (!f->is_greeted && story_shows(run, "heartbeats")) {
        story_arrow(e->sent, MINOR, TONE_DATA, "heartbeat");
    } else if (is_edited(t, e->sent)) {
        story_arrow(e->sent, MINOR, TONE_BEAT, "heartbeat");
    } else {
        story_arrow(e->sent, ROUTINE, TONE_BEAT, names ? names : ""); /* In case it is stressed. */
    }
    f->sent = m->n_entries ? last : f->sent;
    f->is_greeted = true;
}

static void send_reply(struct tale *t, const struct story_event *e, const Raft__Appended *m)
{
    struct story_run *run = t->run;
    struct tale_server *s = &t->servers[e->node];
    const Raft__AppendEntries *asked =
        s->received ? STORY_AS(s->received, raft__append_entries) : NULL;
    const bool is_mismatch = m->refused && asked && asked->term == m->term;
    const bool confirms = !m->refused && s->unconfirmed && m->match >= s->unconfirmed;
    if (is_mismatch)
        tale_note_first(&t->rejection, e, e->sent->arrow->to, m->term);
    if (is_mismatch && story_shows(run, "last-entries") && s->received->arrow->weight < MINOR)
        story_arrow(s->received, MINOR, TONE_DATA,
                    entry_label(t, s->received, "prev", asked->prev_index, asked->prev_term));
    if (is_mismatch && story_shows(run, "indexes"))
        story_arrow(e->sent, MAJOR, TONE_VOTE, "reject");
    else if (m->refused)
        story_arrow(e->sent, ROUTINE, TONE_BEAT, "");
    else if ((confirms || is_edited(t, e->sent)) && story_shows(run, "indexes"))
        story_arrow(e->sent, MAJOR, TONE_DATA,
                    story_text(run, "OK %u", tale_position(s->log, m->match)));
    else if ((confirms && story_shows(run, "commits")) || is_edited(t, e->sent))
        story_arrow(e->sent, MAJOR, TONE_DATA, "OK");
    s->unconfirmed = confirms ? 0 : s->unconfirmed;
}

static void receive_reply(struct tale *t, const struct story_event *e, const Raft__Appended *m)
{
    struct tale_server *s = &t->servers[e->node];
    struct tale_follower *f = &s->followers[e->received->arrow->from];
    if (s->role != TALE_LEADER || m->term != s->term || m->refused || m->match <= f->match)
        return;
    f->match = m->match;
    f->next = m->match + 1;
    if (!story_shows(t->run, "progress"))
        return;
    s->has_changed = true;
    const unsigned position = tale_position(s->log, m->match);
    if (s->elected_at >= 0)
        story_arrow(e->received, MAJOR, TONE_DATA, story_text(t->run, "OK %u", position));
}

static void send_message(struct tale *t, const struct story_event *e)
{
    const Raft__RequestVote *request = STORY_AS(e, raft__request_vote);
    const Raft__Vote *vote = STORY_AS(e, raft__vote);
    const Raft__AppendEntries *entries = STORY_AS(e, raft__append_entries);
    const Raft__Appended *reply = STORY_AS(e, raft__appended);
    const Raft__Forward *forward = STORY_AS(e, raft__forward);
    const Edit__Request *forwarded =
        forward && forward->n_commands ? tale_request_of(t, forward->commands[0]) : NULL;
    if (request && !request->pre && story_shows(t->run, "last-entries"))
        story_arrow(e->sent, MAJOR, TONE_VOTE,
                    entry_label(t, e->sent, "last", request->last_index, request->last_term));
    else if (request)
        story_arrow(e->sent, MAJOR, TONE_VOTE, request->pre ? "PreVote" : "RequestVote");
    else if (vote && vote->granted)
        story_arrow(e->sent, MAJOR, TONE_VOTE, "YES");
    else if (vote)
        story_arrow(e->sent, MINOR, TONE_BEAT, "NO");
    else if (entries)
        send_entries(t, e, entries);
    else if (reply)
        send_reply(t, e, reply);
    else if (forwarded)
        story_arrow(e->sent, MINOR, tale_tone(t, forwarded), "forward");
    else
        story_arrow(e->sent, ROUTINE, TONE_BEAT, "");
}

void tale_draw_message(struct tale *t, const struct story_event *e)
{
    const Raft__Appended *reply = STORY_AS(e, raft__appended);
    if (e->sent)
        send_message(t, e);
    else if (reply)
        receive_reply(t, e, reply);
}

void tale_stress_cause(struct tale *t, const struct story_event *e, enum tone tone,
                       const char *label)
{
    /* The events of a real process's step can have slightly different times. */
    struct story_message *m = t->servers[e->node].received;
    if (m && e->at - m->arrow->received_ms < 1 && m->arrow->weight < MINOR)
        story_arrow(m, MINOR, tone, *m->arrow->label ? m->arrow->label : label);
}

/* A message that the scene dooms, or that goes to a dead server, is not what the text is about. */
static bool is_doomed(const struct tale *t, const Edit__Arrow *a)
{
    const Edit__Plan *plan = t->run->plan;
    if (a->fate == EDIT__ARROW__FATE__BLOCKED)
        return plan->faults[a->blocker]->fixed;
    const Edit__Fault *outage = plan_outage_at(plan, a->to, a->left_ms + a->flight_ms);
    return outage && (outage->fixed || !isfinite(fault_end(outage))) && !isfinite(a->received_ms);
}

void tale_thin_arrows(const struct tale *t)
{
    for (size_t i = 0; i < t->run->n_messages; i++) {
        struct story_message *m = t->run->messages[i];
        if (m->arrow->weight == ROUTINE)
            story_arrow(m, ROUTINE, TONE_BEAT, "");
        const bool is_noise = m->arrow->weight == ROUTINE && !story_shows(t->run, "heartbeats");
        if ((is_noise || is_doomed(t, m->arrow)) && !is_edited(t, m))
            m->arrow->weight = HIDDEN;
    }
}
