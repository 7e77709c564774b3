/* Follows each server's role, log and timer through the events, and draws them in its lane. The
 * part `last-entries` labels each RequestVote, and `progress` is nextIndex and matchIndex. */
#include "subjects/raft/story_state.h"

#include "base/message.h"
#include "codec/resp.h"
#include "event.pb-c.h"
#include "history.pb-c.h"
#include "machine.pb-c.h"
#include "subjects/raft/raft.h"

#include <string.h>

enum { VOTE_LOG, ENTRY_LOG, COMMAND_WORDS_MAX = 8 };

/* --- requests and logs --- */

static const void *unpack(const struct tale *t, const ProtobufCMessageDescriptor *type,
                          ProtobufCBinaryData packed)
{
    return message_unpack(type, bytes_of(packed.data, packed.len), t->run->pool);
}

static const char *text_of(const struct tale *t, ProtobufCBinaryData text)
{
    return story_text(t->run, "%.*s", (int)text.len, text.len ? (const char *)text.data : "");
}

static bool asks_for(const struct tale *t, const Edit__Request *request, const char *words)
{
    for (size_t i = 0; i < request->n_ask; i++)
        if (strstr(POOL_JOIN(t->run->pool, " ", request->ask[i], " "), words))
            return true;
    return false;
}

static const Edit__Request *find_request(const struct tale *t, const char *words)
{
    const Edit__Figure *figure = t->run->figure;
    for (size_t i = 0; i < figure->n_requests; i++)
        if (asks_for(t, figure->requests[i], words))
            return figure->requests[i];
    return NULL;
}

const Edit__Request *tale_request_of(const struct tale *t, ProtobufCBinaryData command)
{
    const Machine__Command *m = unpack(t, &machine__command__descriptor, command);
    if (!m || m->n_calls == 0)
        return NULL;
    struct bytes words[COMMAND_WORDS_MAX];
    const ProtobufCBinaryData frame = m->calls[0]->frame;
    const int n = resp_parse(bytes_of(frame.data, frame.len), words, COMMAND_WORDS_MAX);
    const char *text = " ";
    for (int i = 0; i < n; i++)
        text = story_text(t->run, "%s%.*s ", text, (int)words[i].len, (const char *)words[i].base);
    return n > 0 ? find_request(t, text) : NULL;
}

/* Returns the key of SET key value NX, or NULL for any other request. */
static const char *claimed_key(const struct tale *t, const Edit__Request *request)
{
    const char *ask = request && request->n_ask == 1 ? request->ask[0] : "";
    if (strncmp(ask, "SET ", strlen("SET ")) != 0 || strcmp(strrchr(ask, ' '), " NX") != 0)
        return NULL;
    const char *key = ask + strlen("SET ");
    return story_text(t->run, "%.*s", (int)strcspn(key, " "), key);
}

static bool is_claim(const struct tale *t, const Edit__Request *request)
{
    const char *key = claimed_key(t, request);
    return key && strcmp(key, t->item) == 0;
}

const char *tale_client(const Edit__Request *request)
{
    return *request->client ? request->client : request->label;
}

uint32_t tale_request_bit(const struct tale *t, const Edit__Request *request)
{
    for (size_t i = 0; i < t->run->figure->n_requests; i++)
        if (t->run->figure->requests[i] == request)
            return 1U << i;
    return 0;
}

enum tone tale_tone(const struct tale *t, const Edit__Request *request)
{
    const uint32_t bit = tale_request_bit(t, request);
    return bit == 1 ? TONE_REQUEST : (bit == 2 ? TONE_CONTROL : TONE_BEAT);
}

/* The first leader's no-op also lists the members. */
struct tale_entry tale_read_entry(const struct tale *t, ProtobufCBinaryData packed, uint64_t index)
{
    const Raft__Entry *m = unpack(t, &raft__entry__descriptor, packed);
    struct tale_entry entry = {.index = index, .term = m ? m->term : 0};
    entry.request = m ? tale_request_of(t, m->command) : NULL;
    if (entry.request)
        entry.label = tale_client(entry.request);
    else if (m && m->kind != RAFT__KIND__COMMAND)
        entry.label = plan_has_flaw(t->run->figure, t->run->plan, "skip-no-op") ? NULL : "no-op";
    else if (index > t->setup_end)
        entry.label = m && m->opener ? "session" : "other";
    return entry;
}

const struct tale_entry *tale_prefix(const struct tale_entry *log, uint64_t index)
{
    while (log && log->index > index)
        log = log->previous;
    return log;
}

unsigned tale_position(const struct tale_entry *log, uint64_t index)
{
    log = tale_prefix(log, index);
    return log ? log->position : 0;
}

bool tale_log_has(const struct tale_entry *log, const struct tale_entry *entry)
{
    log = tale_prefix(log, entry->index);
    return log && log->index == entry->index && log->term == entry->term &&
           log->request == entry->request;
}

struct tale_commit *tale_commit_of(const struct tale *t, const struct tale_entry *entry)
{
    for (size_t i = 0; i < t->n_commits; i++)
        if (t->commits[i].first.entry->index == entry->index &&
            tale_log_has(t->commits[i].first.entry, entry))
            return &t->commits[i];
    return NULL;
}

static uint32_t holders_of(const struct tale *t, const struct tale_entry *entry)
{
    uint32_t nodes = 0;
    TALE_EACH_NODE(t, node)
    {
        nodes |= (uint32_t)tale_log_has(t->servers[node].log, entry) << node;
    }
    return nodes;
}

bool tale_is_majority(const struct tale *t, uint32_t nodes)
{
    return 2 * (size_t)__builtin_popcount(nodes) > t->run->figure->n_lanes;
}

void tale_note_first(struct tale_moment *first, const struct story_event *e, uint32_t other,
                     uint64_t term)
{
    if (!first->node && e->at >= 0)
        *first = (struct tale_moment){e->node, other, e->at, .term = term};
}

/* --- drawing a server --- */

/* Adds the entries of `log` that come after the index `after`. */
static void draw_entries(const struct tale *t, Edit__Mark *mark, const struct tale_entry *log,
                         uint64_t after, uint64_t commit)
{
    if (!log || log->index <= after)
        return;
    draw_entries(t, mark, log->previous, after, commit);
    if (!log->label)
        return;
    Edit__Entry *drawn = pool_message(t->run->pool, &edit__entry__descriptor);
    drawn->label = (char *)(uintptr_t)log->label;
    drawn->tone = (Edit__Tone)(log->request ? tale_tone(t, log->request) : TONE_IDLE);
    drawn->term = story_shows(t->run, "entry-terms") ? (uint32_t)log->term : 0;
    drawn->index = story_shows(t->run, "indexes") ? log->position : 0;
    drawn->tentative = story_shows(t->run, "commits") && log->index > commit;
    POOL_APPEND(t->run->pool, mark, entries, drawn);
}

/* A leader has these numbers for every follower, but its lane has room only for the first. */
static void draw_progress(const struct tale *t, uint32_t node, double at)
{
    const struct tale_server *s = &t->servers[node];
    const uint32_t follower = node == 1 ? 2 : 1;
    const unsigned next = tale_position(s->log, s->followers[follower].next - 1) + 1;
    const unsigned match = tale_position(s->log, s->followers[follower].match);
    story_enter(
        t->run, node, at, TONE_DATA,
        "leader, with nextIndex %u and matchIndex %u for %s|nextIndex %u, matchIndex %u|%s %u",
        next, match, story_name(t->run, follower), next, match, match ? "matchIndex" : "nextIndex",
        match ? match : next);
}

static void draw_role(const struct tale *t, uint32_t node, double at)
{
    struct story_run *run = t->run;
    const struct tale_server *s = &t->servers[node];
    const unsigned term = (unsigned)s->term;
    const char *choice = story_name(run, s->vote);
    const unsigned commit = tale_position(s->log, s->commit);
    if (t->is_leaderless)
        story_enter(run, node, at, TONE_IDLE, "%s", "");
    else if (story_shows(run, "commit-index") && commit)
        story_enter(run, node, at, s->role == TALE_LEADER ? TONE_DATA : TONE_IDLE,
                    "commit index %u|commit %u", commit, commit);
    else if (s->role == TALE_LEADER && story_shows(run, "progress") && s->elected_at >= 0)
        draw_progress(t, node, at);
    else if (s->role == TALE_LEADER && !story_shows(run, "terms"))
        story_enter(run, node, at, TONE_DATA, "leader");
    else if (s->role == TALE_LEADER)
        story_enter(run, node, at, TONE_DATA, "leader of term %u|leads term %u|leader", term, term);
    else if (s->role == TALE_PRE_CANDIDATE)
        story_enter(run, node, at, TONE_VOTE, "asks for pre-votes in term %u|pre-vote", term);
    else if (s->role == TALE_CANDIDATE)
        story_enter(run, node, at, TONE_VOTE, "candidate in term %u|candidate", term);
    else if (!story_shows(run, "terms"))
        story_enter(run, node, at, TONE_IDLE, "follower");
    else if (!s->vote && s->promised_term >= s->term && s->promised_at > 0)
        story_enter(run, node, at, TONE_IDLE, "has forgotten its vote|forgot its vote|forgot");
    else if (s->vote && s->vote != node && s->asked_at > 0)
        story_enter(run, node, at, TONE_IDLE, "voted for %s in term %u|voted for %s|for %s", choice,
                    term, choice, choice);
    else
        story_enter(run, node, at, TONE_IDLE, "follower in term %u|follower", term);
}

static void draw_server(const struct tale *t, uint32_t node, double at)
{
    struct story_run *run = t->run;
    const struct tale_server *s = &t->servers[node];
    const char *remark = "";
    if (story_shows(run, "indexes"))
        remark = story_text(run, "commit index %u", tale_position(s->log, s->commit));
    else if (story_shows(run, "disk") && s->vote)
        remark = story_text(run, "term %u, voted for %s", (unsigned)s->term,
                            s->vote == node ? "itself" : story_name(run, s->vote));
    else if (story_shows(run, "terms"))
        remark = story_text(run, "term %u", (unsigned)s->term);
    draw_role(t, node, at);
    draw_entries(t, story_mark(run, EDIT__MARK__KIND__LOG, node, at, TONE_IDLE, "%s", remark),
                 s->log, 0, s->commit);
}

static void restart_timer(struct tale *t, uint32_t node, double at, double length)
{
    struct tale_server *s = &t->servers[node];
    if (s->timer_ms > 0 && story_shows(t->run, "timers"))
        story_timer(t->run, node, s->timer_from, at, s->timer_ms);
    s->timer_from = fmax(at, s->timer_from);
    s->timer_ms = length;
}

/* --- elections --- */

static void adopt_term(struct tale_server *s, uint64_t term)
{
    if (term <= s->term)
        return;
    s->term = term;
    s->vote = 0;
    s->role = TALE_FOLLOWER;
}

/* A term and a vote that are written together are drawn as one write. */
static void write_term(struct tale *t, const struct story_event *e, const Orrery__Append *append)
{
    const Raft__Term *m = unpack(t, &raft__term__descriptor, append->body);
    if (!m)
        return;
    adopt_term(&t->servers[e->node], m->term);
    for (const struct story_event *next = e + 1;
         next < t->run->events + t->run->n_events && next->node == e->node && next->at == e->at;
         next++) {
        const Orrery__Append *other = STORY_AS(next, orrery__append);
        if (other && other->log == VOTE_LOG)
            return;
    }
    if (story_shows(t->run, "disk"))
        story_write(t->run, e, m->voted_for ? "vote" : "term");
}

static void take_ballot(struct tale *t, const struct story_event *e, const Raft__Ballot *m)
{
    struct tale_server *s = &t->servers[e->node];
    if (m->pre && m->refusal == RAFT__REFUSAL__LEADER_KNOWN)
        tale_note_first(&t->failed_pre_vote, e, m->candidate, m->term);
    if (m->pre)
        return;
    if (m->refusal == RAFT__REFUSAL__LOG_BEHIND)
        tale_note_first(&t->refusal, e, m->candidate, m->term);
    if (m->refusal == RAFT__REFUSAL__VOTED && s->role == TALE_CANDIDATE)
        tale_note_first(&t->split_vote, e, m->candidate, m->term);
    if (!m->granted)
        return;
    if (s->promised_term == m->term && s->promised_to != m->candidate) {
        tale_note_first(&t->second_vote, e, m->candidate, m->term);
        if (s->vote != s->promised_to && m->candidate != e->node)
            tale_note_first(&t->forgetting, e, s->promised_to, m->term);
    }
    s->promised_term = m->term;
    s->promised_to = m->candidate;
    s->promised_at = e->at;
    adopt_term(s, m->term);
    s->vote = m->term == s->term ? m->candidate : s->vote;
    if (m->candidate != e->node && s->asked_at > s->timer_from)
        restart_timer(t, e->node, s->asked_at, s->timer_ms);
}

static void take_election(struct tale *t, const struct story_event *e, const Raft__Elected *m)
{
    struct tale_server *s = &t->servers[e->node];
    struct tale_moment election = {e->node, .at = e->at, .term = m->term, .entry = s->log};
    election.is_unelected = 2 * m->n_granted <= t->run->figure->n_lanes;
    POOL_APPEND(t->run->pool, t, elections, election);
    s->role = TALE_LEADER;
    s->elected_at = e->at;
    restart_timer(t, e->node, e->at, 0);
    TALE_EACH_NODE(t, node)
    {
        s->followers[node] = (struct tale_follower){.next = m->last_index + 1};
    }
}

static void take_step_down(struct tale *t, const struct story_event *e, const Raft__SteppedDown *m)
{
    t->n_depositions += e->at >= 0 && t->servers[e->node].role == TALE_LEADER;
    t->servers[e->node].role = TALE_FOLLOWER;
    if (!figure_lane(t->run->figure, m->from))
        return;
    const uint64_t term = t->servers[m->from].term;
    tale_note_first(&t->deposition, e, m->from, term);
    tale_stress_cause(t, e, TONE_VOTE, "newer term");
    const struct story_message *cause = t->servers[e->node].received;
    struct story_message *refused = t->servers[m->from].refused;
    if (cause && STORY_AS(cause, raft__appended) && refused && refused->arrow->from == e->node &&
        refused->arrow->weight < EDIT__ARROW__WEIGHT__MINOR)
        story_arrow(refused, EDIT__ARROW__WEIGHT__MINOR, TONE_BEAT, "old term");
}

/* A crash can also undo a deletion that had not reached the disk. */
static void recover(struct tale *t, const struct story_event *e, const Raft__Recovered *m)
{
    struct tale_server *s = &t->servers[e->node];
    const struct tale_entry *log = tale_prefix(s->log, m->last_index);
    const bool is_current = log && log->index == m->last_index && log->term == m->last_term;
    s->log = is_current ? log : tale_prefix(s->log_before_deletion, m->last_index);
    s->role = TALE_FOLLOWER;
    s->term = m->term;
    s->vote = m->voted_for;
    s->commit = m->snapshot_index;
}

/* --- replication --- */

static void draw_change(const struct tale *t, const struct story_event *e, uint64_t after,
                        bool is_deletion)
{
    const struct tale_entry *log = t->servers[e->node].log;
    if (e->at < 0 || !log || log->position == tale_position(log, after))
        return;
    Edit__Mark *mark =
        story_mark(t->run, EDIT__MARK__KIND__LOG_CHANGE, e->node, e->at, TONE_IDLE, "%s", "");
    draw_entries(t, mark, log, after, 0);
    for (size_t i = 0; i < mark->n_entries; i++)
        mark->entries[i]->deleted = is_deletion;
}

static void append_entry(struct tale *t, const struct story_event *e, const Orrery__Append *m)
{
    struct tale_server *s = &t->servers[e->node];
    struct tale_entry *entry = pool_alloc(t->run->pool, sizeof *entry);
    *entry = tale_read_entry(t, m->body, m->lsn);
    if (e->at < 0 && entry->label && !entry->request && strcmp(entry->label, "no-op") != 0) {
        t->setup_end = m->lsn;
        entry->label = NULL;
    }
    entry->previous = s->log;
    entry->appended_at = e->at;
    entry->position = (s->log ? s->log->position : 0) + !!entry->label;
    s->log = entry;
    if (!entry->label)
        return;
    s->unconfirmed = s->role == TALE_LEADER ? 0 : entry->index;
    draw_change(t, e, m->lsn - 1, false);
    if (s->role != TALE_LEADER)
        tale_stress_cause(t, e, tale_tone(t, entry->request), entry->label);
    const struct tale_moment stored = {e->node, .at = e->at, .entry = entry};
    if (entry->request && tale_is_majority(t, holders_of(t, entry)))
        POOL_APPEND(t->run->pool, t, on_majority, stored);
}

static void delete_entries(struct tale *t, const struct story_event *e, uint64_t from)
{
    struct tale_server *s = &t->servers[e->node];
    draw_change(t, e, from - 1, true);
    s->log_before_deletion = s->log;
    s->log = tale_prefix(s->log, from - 1);
}

/* The first sale is final once its entry is committed, whether or not the buyer hears of it. A
 * rival entry harms a customer only if that customer is told yes too. */
static void draw_total(const struct tale *t, double at)
{
    const int n = t->told_yes ? __builtin_popcount(t->told_yes) : t->first_sale != NULL;
    const enum tone tone = n > 1 ? TONE_FAULT : (n ? TONE_DATA : TONE_IDLE);
    story_mark(t->run, EDIT__MARK__KIND__TOTAL, 0, at, tone, "%d|%s%s sold", n, t->item,
               n == 1 ? "" : "s");
}

static void note_sale(struct tale *t, const struct story_event *e)
{
    const struct tale_server *s = &t->servers[e->node];
    const Edit__Request *buyer = NULL;
    for (const struct tale_entry *x = tale_prefix(s->log, s->commit); x; x = x->previous)
        buyer = is_claim(t, x->request) ? x->request : buyer;
    t->has_rival_sale |= buyer && t->first_sale && buyer != t->first_sale;
    if (!buyer || t->first_sale)
        return;
    t->first_sale = buyer;
    draw_total(t, e->at);
}

static void take_commit(struct tale *t, const struct story_event *e, const Raft__Committed *m)
{
    struct tale_server *s = &t->servers[e->node];
    const unsigned position = tale_position(s->log, m->index);
    const bool is_news = position > tale_position(s->log, s->commit);
    for (uint64_t index = s->commit + 1; index <= m->index; index++) {
        const struct tale_entry *x = tale_prefix(s->log, index);
        if (!x)
            continue;
        struct tale_commit *known = tale_commit_of(t, x);
        const struct tale_commit commit = {{e->node, .at = e->at, .term = s->term, .entry = x},
                                           .holders = holders_of(t, x),
                                           .is_inherited =
                                               tale_prefix(s->log, m->index)->term < s->term};
        if (!known) {
            POOL_APPEND(t->run->pool, t, commits, commit);
        } else if (known->first.node != e->node && !known->is_shared) {
            known->is_shared = true;
            known->heir = m->counted && s->term > known->first.term ? e->node : 0;
        }
    }
    s->commit = m->index;
    note_sale(t, e);
    if (is_news && m->counted && story_shows(t->run, "commits"))
        tale_stress_cause(t, e, TONE_DATA, "OK");
    else if (is_news && !m->counted && story_shows(t->run, "indexes"))
        tale_stress_cause(t, e, TONE_DATA, story_text(t->run, "commit %u", position));
}

/* --- clients --- */

/* Several clients can ask for the same thing, so the plan says whose request this is. */
static const Edit__Request *find_caller(const struct tale *t, const struct story_event *e,
                                        const History__Invoke *m)
{
    const History__Op *op = m->ops[0];
    const bool is_get = m->n_ops == 1 && strcmp(op->f, "get") == 0;
    const char *words = story_text(t->run, "%s %s ", is_get ? " GET" : "", text_of(t, op->key));
    if (op->value.len)
        words = story_text(t->run, "%s%s ", words, text_of(t, op->value));
    const Edit__Request *latest = story_request_at(t->run, e->node, e->at);
    return latest && asks_for(t, latest, words) ? latest : find_request(t, words);
}

static void take_request(struct tale *t, const struct story_event *e, const History__Invoke *m)
{
    const Edit__Request *request = m->n_ops ? find_caller(t, e, m) : NULL;
    struct tale_call *call = request ? pool_alloc(t->run->pool, sizeof *call) : NULL;
    t->servers[e->node].waiting[m->request % (PLAN_REQUESTS_MAX + 1)] = call;
    if (!call)
        return;
    *call = (struct tale_call){request, e->node, .is_after_sale = t->told_yes};
    call->reads_item = t->item && strcmp(m->ops[0]->f, "get") == 0 &&
                       strcmp(text_of(t, m->ops[0]->key), t->item) == 0;
    if (call->reads_item && !(t->read && t->read->is_stale))
        t->read = call;
}

static void take_read(struct tale *t, const struct story_event *e, struct tale_call *read,
                      const History__Op *op)
{
    read->result = op->absent ? "still for sale" : "sold";
    read->is_stale = op->absent && read->is_after_sale;
    t->read = read->is_stale && !t->read->is_stale ? read : t->read;
    story_mark(t->run, EDIT__MARK__KIND__ANSWER, e->node, e->at,
               read->is_stale ? TONE_FAULT : TONE_IDLE, "%s: %s", tale_client(read->request),
               read->result);
}

static bool has_applied(const struct tale_server *s, const Edit__Request *request)
{
    const struct tale_entry *x = tale_prefix(s->log, s->commit);
    while (x && x->request != request)
        x = x->previous;
    return x;
}

static void take_answer(struct tale *t, const struct story_event *e, const History__Complete *m)
{
    struct story_run *run = t->run;
    const struct tale_server *s = &t->servers[e->node];
    struct tale_call *call = s->waiting[m->request % (PLAN_REQUESTS_MAX + 1)];
    if (!call)
        return;
    const Edit__Request *request = call->request;
    const char *name = tale_client(request);
    const uint32_t bit = tale_request_bit(t, request);
    const bool is_ok = m->outcome == HISTORY__OUTCOME__OK, is_second = t->told_yes & ~bit;
    if (call->reads_item && is_ok && m->n_ops) {
        take_read(t, e, call, m->ops[0]);
    } else if (is_claim(t, request) && is_ok) {
        story_mark(run, EDIT__MARK__KIND__ANSWER, e->node, e->at,
                   is_second ? TONE_FAULT : TONE_DATA, "%s gets the %s%s|%s gets it", name, t->item,
                   is_second ? " too" : "", name);
        t->told_yes |= bit;
        draw_total(t, e->at);
    } else if (is_claim(t, request) && has_applied(s, request)) {
        story_mark(run, EDIT__MARK__KIND__ANSWER, e->node, e->at, TONE_IDLE, "%s: sold out", name);
        t->told_no |= bit;
    } else {
        story_mark(run, EDIT__MARK__KIND__ANSWER, e->node, e->at, TONE_IDLE, "%s: %s", name,
                   is_ok ? "OK" : "failed");
    }
    if (s->role != TALE_LEADER && story_shows(run, "commits"))
        tale_stress_cause(t, e, TONE_DATA, "commit");
}

/* --- the run --- */

static void receive(struct tale *t, const struct story_event *e)
{
    struct tale_server *s = &t->servers[e->node];
    const Raft__AppendEntries *entries = STORY_AS(e, raft__append_entries);
    const Raft__RequestVote *request = STORY_AS(e, raft__request_vote);
    s->received = e->received;
    if (request && !request->pre)
        s->asked_at = e->at;
    if (entries && entries->term < s->term)
        s->refused = e->received;
    if (!entries || entries->term < s->term || s->role == TALE_LEADER)
        return;
    s->has_changed |= s->role != TALE_FOLLOWER;
    s->role = TALE_FOLLOWER;
    restart_timer(t, e->node, e->at, s->timer_ms);
}

/* Returns whether the event may have changed what the server's lane shows. */
static bool follow(struct tale *t, const struct story_event *e)
{
    const void *m;
    const Orrery__Append *append = STORY_AS(e, orrery__append);
    const Orrery__Truncate *truncate = STORY_AS(e, orrery__truncate);
    const Raft__Candidacy *candidacy = STORY_AS(e, raft__candidacy);
    const Raft__Timer *timer = STORY_AS(e, raft__timer);
    if (append && append->log == VOTE_LOG)
        write_term(t, e, append);
    else if (append)
        append_entry(t, e, append);
    else if (truncate && truncate->log == ENTRY_LOG && truncate->suffix)
        delete_entries(t, e, truncate->lsn);
    else if (timer)
        restart_timer(t, e->node, e->at, (double)timer->timeout_ns / 1e6);
    else if (candidacy)
        t->servers[e->node].role = candidacy->pre ? TALE_PRE_CANDIDATE : TALE_CANDIDATE;
    else if ((m = STORY_AS(e, raft__ballot)))
        take_ballot(t, e, m);
    else if ((m = STORY_AS(e, raft__elected)))
        take_election(t, e, m);
    else if ((m = STORY_AS(e, raft__stepped_down)))
        take_step_down(t, e, m);
    else if ((m = STORY_AS(e, raft__recovered)))
        recover(t, e, m);
    else if ((m = STORY_AS(e, raft__committed)))
        take_commit(t, e, m);
    else if ((m = STORY_AS(e, history__invoke)))
        take_request(t, e, m);
    else if ((m = STORY_AS(e, history__complete)))
        take_answer(t, e, m);
    else
        return false;
    return true;
}

/* A lane begins with its log, from the first entry that is a request or that some server lacks. */
static void draw_opening_logs(const struct tale *t)
{
    TALE_EACH_NODE(t, node)
    {
        const struct tale_server *s = &t->servers[node];
        const struct tale_entry *first = NULL;
        for (const struct tale_entry *x = s->log; x; x = x->previous)
            if (x->request ||
                (size_t)__builtin_popcount(holders_of(t, x)) < t->run->figure->n_lanes)
                first = x->label ? x : first;
        if (first)
            draw_entries(
                t, story_mark(t->run, EDIT__MARK__KIND__LOG_CHANGE, node, 0, TONE_IDLE, "%s", ""),
                s->log, first->index - 1, s->commit);
    }
}

static void tell(struct story_run *run)
{
    struct tale *t = pool_alloc(run->pool, sizeof *t);
    t->run = run;
    t->is_leaderless = plan_has_flaw(run->figure, run->plan, "no-leader");
    for (size_t i = 0; i < run->figure->n_requests && !t->item; i++)
        t->item = claimed_key(t, run->figure->requests[i]);
    if (t->item)
        draw_total(t, -(double)run->figure->lead_in_ms);
    TALE_EACH_NODE(t, node)
    {
        t->servers[node].timer_from = t->servers[node].asked_at = -INFINITY;
    }
    bool has_begun = false;
    STORY_EACH(run, e)
    {
        struct tale_server *s = &t->servers[e->node];
        if (e->at >= 0 && !has_begun)
            draw_opening_logs(t);
        has_begun |= e->at >= 0;
        if (e->received)
            receive(t, e);
        if (e->sent || e->received)
            tale_draw_message(t, e);
        else
            s->has_changed |= follow(t, e);
        /* Only the state at the end of a step is drawn. */
        const bool continues =
            e + 1 < run->events + run->n_events && e[1].node == e->node && e[1].at == e->at;
        if (s->has_changed && !continues) {
            draw_server(t, e->node, e->at);
            s->has_changed = false;
        }
    }
    TALE_EACH_NODE(t, node)
    {
        restart_timer(t, node, run->now, 0);
    }
    tale_thin_arrows(t);
    tale_conclude(t);
}

/* The drafts break Raft's other checks in runs where nothing goes wrong. */
static const char *const harms[] = {"raft/election-safety", "raft/leader-completeness",
                                    "raft/state-machine-safety", NULL};

static const char *const parts[] = {"terms",        "timers",   "disk",        "heartbeats",
                                    "commits",      "indexes",  "entry-terms", "commit-index",
                                    "last-entries", "progress", NULL};
static const char *const facts[] = {"two-leaders",  "sold-twice", "sold",      "buyer-not-told",
                                    "overwritten",  "deposed",    "no-leader", "one-round-trip",
                                    "copy-missing", NULL};

const struct story raft_story = {
    .harms = harms, .identify = tale_identify, .parts = parts, .facts = facts, .tell = tell};
