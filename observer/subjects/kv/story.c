/* Draws an editable run in which a database moves money from account x to account y.
 *
 * Node 1 is the database, and its lane shows its memory. The other nodes stay idle and only lend
 * their lanes to its data file and its log, each in the page cache and on disk. The lead-in must
 * save both accounts, and must read them when the picture ends. A figure can show `checkpoints`,
 * the log records that end them. With `no-log`, the log's lane holds the page of x instead. A
 * figure should list `one-process`, so that a run on real processes does not name the idle ones.
 *
 * The facts are money-appears, money-vanishes, acknowledged-lost, rolled-back, redo-x, redo-y,
 * and, in a run without a crash, the number of the log's fsync calls, as in fsyncs-2. */
#include "sim/edit/story.h"

#include "base/message.h"
#include "event.pb-c.h"
#include "history.pb-c.h"
#include "kv.pb-c.h"
#include "subjects/kv/kv.h"

#include <stdlib.h>
#include <string.h>

enum { MEMORY = 1, PAGE_CACHE, DATA_FILE, LOG_FILE, LOG_CACHE, X_PAGE = LOG_FILE }; /* Lanes. */
enum { LOG_PAGES, LOG_WAL }; /* The database's files. */
enum { RECORD_CHANGE = 1 };
enum { X, Y, ACCOUNTS };
enum place { IN_PROCESS, IN_CACHE, ON_DISK, LOST };

struct accounts {
    int dollars[ACCOUNTS];
    uint64_t lsn[ACCOUNTS]; /* 0 for an account that a record or a page does not contain. */
};

/* A log record or a page on its way to the disk. */
struct write {
    uint32_t log;
    uint64_t lsn;
    struct accounts contents;
    const char *name, *short_name; /* NULL if it is not drawn. */
    bool is_transfer, is_erased;
    enum place place;
    double cached_at;
};

struct database {
    struct story_run *run;
    struct write *writes;
    size_t n_writes;
    struct accounts memory, file, redone;
    int total;          /* Before the first transfer. */
    double next_crash;  /* Or INFINITY. */
    uint64_t first_lsn; /* The picture counts LSNs from the end of the lead-in. */
    bool has_log, has_recovered;
    bool was_redone[ACCOUNTS]; /* In any recovery. */
    int n_transfers, n_replies, n_erased, n_syncs;
    double last_reply;
};

static int sum(const struct accounts *a)
{
    return a->dollars[X] + a->dollars[Y];
}

static int dollars_in(struct story_run *run, ProtobufCBinaryData value)
{
    return (int)strtol(story_text(run, "%.*s", (int)value.len, (const char *)value.data), NULL, 10);
}

static struct accounts read_record(struct story_run *run, uint32_t log, uint64_t lsn,
                                   ProtobufCBinaryData body)
{
    const bool is_page = log == LOG_PAGES;
    const void *record = message_unpack(is_page ? &kv__page__descriptor : &kv__change__descriptor,
                                        bytes_of(body.data, body.len), run->pool);
    const Kv__Page *page = record;
    const Kv__Change *change = record;
    const size_t n = !record ? 0 : is_page ? page->n_entries : change->n_writes;
    struct accounts found = {0};
    for (size_t i = 0; i < n; i++) {
        const Kv__Write *w = is_page ? page->entries[i] : change->writes[i];
        const int account = w->key.len == 1 && w->key.data[0] == 'x' ? X : Y;
        found.dollars[account] = dollars_in(run, w->value);
        found.lsn[account] = is_page ? page->lsn : lsn;
    }
    return found;
}

static void apply(struct accounts *to, const struct accounts *from)
{
    for (int i = X; i < ACCOUNTS; i++)
        if (from->lsn[i]) {
            to->dollars[i] = from->dollars[i];
            to->lsn[i] = from->lsn[i];
        }
}

/* --- drawing --- */

static int shown_lsn(const struct database *d, uint64_t lsn)
{
    return lsn > d->first_lsn ? (int)(lsn - d->first_lsn) : 0;
}

static const char *describe(const struct database *d, const struct accounts *a, bool with_lsns)
{
    const char *text = "";
    for (int i = X; i < ACCOUNTS; i++) {
        if (!a->lsn[i])
            continue;
        text = story_text(d->run, "%s%s%c=%d", text, *text ? ", " : "", "xy"[i], a -> dollars[i]);
        if (with_lsns && d->has_log)
            text = story_text(d->run, "%s (LSN %d)", text, shown_lsn(d, a->lsn[i]));
    }
    return text;
}

/* Draws the writes of one file that are in one place. */
static void draw_writes(struct database *d, uint32_t lane, uint32_t log, enum place place,
                        double at)
{
    const char *names = "", *short_names = "";
    for (const struct write *w = d->writes; w < d->writes + d->n_writes; w++) {
        if (!w->name || w->log != log || w->place != place)
            continue;
        short_names = story_text(d->run, "%s%s%s", short_names, *names ? ", " : "", w->short_name);
        names = story_text(d->run, "%s%s%s", names, *names ? " · " : "", w->name);
    }
    const enum tone tone = !*names ? TONE_IDLE : place == ON_DISK ? TONE_DATA : TONE_VOTE;
    if (place == IN_CACHE && plan_outage_at(d->run->plan, MEMORY, at))
        story_enter(d->run, lane, at, TONE_FAULT, "%s", "erased");
    else
        story_enter(d->run, lane, at, tone, "%s|%s%s|%s", names,
                    *names && log == LOG_WAL ? "LSN " : "", short_names, short_names);
}

static void draw_memory(struct database *d, double at)
{
    const struct accounts *a = &d->memory;
    const bool is_dirty = memcmp(a->dollars, d->file.dollars, sizeof a->dollars) != 0;
    const bool is_harmed = d->run->violation && sum(a) != d->total;
    const enum tone tone = is_harmed ? TONE_FAULT : is_dirty ? TONE_VOTE : TONE_DATA;
    const Edit__Mark *before = d->run->states[MEMORY];
    const char *text = describe(d, a, false), *whole = describe(d, a, true);
    if (!before || before->to_ms < at || strcmp(before->labels[0], whole) != 0)
        story_mark(d->run, EDIT__MARK__KIND__RESULT, MEMORY, at, is_harmed ? TONE_FAULT : TONE_IDLE,
                   "$%d|%s", sum(a), text);
    story_enter(d->run, MEMORY, at, tone, "%s|%s|%d, %d", whole, text, a->dollars[X],
                a->dollars[Y]);
}

static void draw_state(struct database *d, double at)
{
    const struct accounts *file = &d->file;
    if (!file->lsn[X] || !file->lsn[Y])
        return; /* The lead-in has not saved the accounts yet. */
    if (!plan_outage_at(d->run->plan, MEMORY, at))
        draw_memory(d, at);
    draw_writes(d, PAGE_CACHE, LOG_PAGES, IN_CACHE, at);
    if (!d->has_log) {
        story_enter(d->run, X_PAGE, at, TONE_DATA, "x=%d", file->dollars[X]);
        story_enter(d->run, DATA_FILE, at, TONE_DATA, "y=%d", file->dollars[Y]);
        return;
    }
    draw_writes(d, LOG_CACHE, LOG_WAL, IN_CACHE, at);
    draw_writes(d, LOG_FILE, LOG_WAL, ON_DISK, at);
    story_enter(d->run, DATA_FILE, at, TONE_DATA, "%s|%s|%d, %d", describe(d, file, true),
                describe(d, file, false), file->dollars[X], file->dollars[Y]);
}

/* Moves a write to its next place. Writes that move together share an arrow. */
static void move_write(struct database *d, struct write *w, enum place to, double at)
{
    struct story_run *run = d->run;
    const enum place from = w->place;
    w->place = to;
    w->cached_at = to == IN_CACHE ? at : w->cached_at;
    if (!w->name || (from == IN_PROCESS && to == LOST))
        return;
    for (const struct write *other = d->writes; other < w; other++)
        if (other->name && other->log == w->log && other->cached_at == w->cached_at)
            return;
    const bool is_page = w->log == LOG_PAGES;
    const uint32_t cache = is_page ? PAGE_CACHE : LOG_CACHE;
    const uint32_t page = !d->has_log && w->contents.lsn[X] ? X_PAGE : DATA_FILE;
    Edit__Arrow *arrow = to == IN_CACHE
                             ? story_link(run, MEMORY, at, cache, at, TONE_REQUEST, "write")
                             : story_link(run, cache, w->cached_at, is_page ? page : LOG_FILE, at,
                                          TONE_REQUEST, "fsync");
    if (to == LOST) {
        arrow->received_ms = INFINITY;
        arrow->fate = EDIT__ARROW__FATE__LOST;
    }
}

/* --- events --- */

static void take_append(struct database *d, const Orrery__Append *append, double at)
{
    struct story_run *run = d->run;
    struct write w = {append->log, append->lsn, .place = IN_PROCESS};
    const bool is_page = append->log == LOG_PAGES;
    if (is_page || append->type == RECORD_CHANGE)
        w.contents = read_record(run, append->log, append->lsn, append->body);
    if (!is_page)
        apply(&d->memory, &w.contents);
    if (at < 0)
        d->total = sum(&d->memory);
    if (at < 0 && !is_page)
        d->first_lsn = append->lsn;
    w.is_transfer = at >= 0 && !is_page && append->type == RECORD_CHANGE;
    d->n_transfers += w.is_transfer;
    if (at >= 0 && is_page) {
        w.short_name = describe(d, &w.contents, false);
        w.name = describe(d, &w.contents, true);
    } else if (at >= 0 && d->has_log && (w.is_transfer || story_shows(run, "checkpoints"))) {
        w.short_name = story_text(run, "%d", shown_lsn(d, w.lsn));
        w.name = story_text(run, "LSN %s: %s", w.short_name,
                            w.is_transfer ? describe(d, &w.contents, false) : "checkpoint");
    }
    POOL_APPEND(run->pool, d, writes, w);
}

/* Every write of this file up to `lsn` has reached the page cache or the disk. */
static void advance(struct database *d, uint32_t log, uint64_t lsn, enum place to, double at)
{
    bool commits = false;
    for (struct write *w = d->writes; w < d->writes + d->n_writes; w++) {
        if (w->log != log || w->lsn > lsn || w->place >= to)
            continue;
        move_write(d, w, to, at);
        commits |= to == ON_DISK && w->is_transfer;
        if (to == ON_DISK && log == LOG_PAGES)
            apply(&d->file, &w->contents);
    }
    d->n_syncs += commits;
}

static void cut_power(struct database *d)
{
    const double at = d->next_crash;
    for (struct write *w = d->writes; w < d->writes + d->n_writes; w++)
        if (w->place < ON_DISK)
            move_write(d, w, LOST, at);
    d->redone = (struct accounts){0};
    d->next_crash = plan_next_crash(d->run->plan, MEMORY, at + 1);
    story_mark(d->run, EDIT__MARK__KIND__RESULT, MEMORY, at, TONE_IDLE, "%s", "–|erased");
    draw_state(d, at);
}

/* Notes the changes that the data file lacks. */
static void take_recovered(struct database *d, const Orrery__Recovered *found)
{
    if (found->log != LOG_WAL || found->type != RECORD_CHANGE)
        return;
    struct accounts change = read_record(d->run, LOG_WAL, found->lsn, found->body);
    for (int i = X; i < ACCOUNTS; i++)
        change.lsn[i] = change.lsn[i] > d->file.lsn[i] ? change.lsn[i] : 0;
    apply(&d->redone, &change);
}

static void take_recovery(struct database *d, const Kv__RecoveryDone *done, double at)
{
    if (done->replayed == 0)
        d->redone = (struct accounts){0};
    else
        story_link(d->run, LOG_FILE, at, MEMORY, at, TONE_CONTROL,
                   story_text(d->run, "redo %s", describe(d, &d->redone, false)));
    d->memory = d->file;
    apply(&d->memory, &d->redone);
    d->has_recovered = true;
    for (int i = X; i < ACCOUNTS; i++)
        d->was_redone[i] |= d->redone.lsn[i] != 0;
    /* Every transfer lowers x, so x tells which transfers have survived. */
    d->n_erased = 0;
    for (struct write *w = d->writes; w < d->writes + d->n_writes; w++) {
        w->is_erased |= w->is_transfer && w->contents.dollars[X] < d->memory.dollars[X];
        d->n_erased += w->is_erased;
    }
}

/* The read at the end gives the checker its evidence, and confirms what the picture shows. */
static void take_reply(struct database *d, const History__Complete *reply, double at)
{
    if (reply->n_ops != ACCOUNTS)
        return;
    if (strcmp(reply->ops[X]->f, "get") != 0) {
        story_mark(d->run, EDIT__MARK__KIND__ANSWER, MEMORY, at, TONE_DATA, "%s", "OK");
        d->last_reply = at;
        d->n_replies++;
        return;
    }
    for (int i = X; i < ACCOUNTS; i++)
        if (dollars_in(d->run, reply->ops[i]->value) != d->memory.dollars[i])
            d->run->picture->outcome->conflict = "the last read differs from the drawn accounts";
}

static void take_event(struct database *d, const struct story_event *e)
{
    const Orrery__Append *append = STORY_AS(e, orrery__append);
    const Orrery__Written *written = STORY_AS(e, orrery__written);
    const Orrery__Durable *durable = STORY_AS(e, orrery__durable);
    const Orrery__Recovered *found = STORY_AS(e, orrery__recovered);
    const Kv__RecoveryDone *done = STORY_AS(e, kv__recovery_done);
    const History__Complete *reply = STORY_AS(e, history__complete);
    if (append)
        take_append(d, append, e->at);
    else if (written)
        advance(d, written->log, written->lsn, IN_CACHE, e->at);
    else if (durable)
        advance(d, durable->log, durable->lsn, ON_DISK, e->at);
    else if (found)
        take_recovered(d, found);
    else if (done && e->at > 0)
        take_recovery(d, done, e->at);
    else if (reply && e->at > 0)
        take_reply(d, reply, e->at);
    if (append || written || durable || done)
        draw_state(d, e->at);
}

/* --- the verdict --- */

static void conclude_unsafe(struct database *d)
{
    const int extra = sum(&d->memory) - d->total;
    story_fact(d->run, extra > 0, "money-appears");
    story_fact(d->run, extra < 0, "money-vanishes");
    story_fact(d->run, extra == 0, "acknowledged-lost");
    if (extra == 0)
        story_conclude(d->run, EDIT__VERDICT__UNSAFE, TONE_FAULT, "OK, but lost|lost", "%s",
                       d->n_replies - (d->n_transfers - d->n_erased) > 1
                           ? "The clients have received OK, but **their transfers are lost.**"
                           : "A client has received OK, but **its transfer is lost.**");
    else
        story_conclude(d->run, EDIT__VERDICT__UNSAFE, TONE_FAULT,
                       story_text(d->run, "total is $%d|$%d", d->total + extra, d->total + extra),
                       "After the restart, %s, so **$%d %s.**",
                       extra > 0 ? "y is newer than x" : "x is newer than y", abs(extra),
                       extra > 0 ? "appears from nowhere" : "disappears");
}

static void conclude_recovered(struct database *d)
{
    struct story_run *run = d->run;
    const bool redoes_x = d->was_redone[X], redoes_y = d->was_redone[Y];
    const char *accounts = redoes_x && redoes_y ? "x and y" : redoes_x ? "x" : "y";
    const char *erased = d->n_erased == 1
                             ? "An unacknowledged transfer **is erased completely.**"
                             : "The unacknowledged transfers **are erased completely.**";
    story_fact(run, redoes_x, "redo-x");
    story_fact(run, redoes_y, "redo-y");
    story_fact(run, d->n_erased > 0, "rolled-back");
    if (d->n_erased > 0 && (redoes_x || redoes_y))
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_VOTE, "redo one, erase one|one erased|one",
                       "Recovery redoes %s from the log. %s", accounts, erased);
    else if (d->n_erased > 0)
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_VOTE, "erased before commit|erased", "%s",
                       erased);
    else if (redoes_x || redoes_y)
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_CONTROL,
                       story_text(run, "redo %s|redo", accounts),
                       "Recovery **redoes %s** from the log, so nothing is lost.", accounts);
    else
        story_conclude(run, EDIT__VERDICT__SAFE, TONE_DATA, "data file up to date|up to date",
                       "The data file is **up to date** when the power fails, so nothing is lost.");
}

static void conclude_undisturbed(struct database *d)
{
    story_fact(d->run, true, story_text(d->run, "fsyncs-%d", d->n_syncs));
    const char *calls = story_text(d->run, "%d fsync%s", d->n_syncs, d->n_syncs == 1 ? "" : "s");
    story_conclude(d->run, EDIT__VERDICT__SAFE, d->n_syncs < d->n_transfers ? TONE_DATA : TONE_VOTE,
                   calls, "The transfers need **%s** of the log, and the last OK is sent at %s.",
                   calls, story_ms(d->run, d->last_reply));
}

static void tell(struct story_run *run)
{
    struct database d = {run, .next_crash = plan_next_crash(run->plan, MEMORY, 0),
                         .has_log = !story_shows(run, "no-log")};
    STORY_EACH(run, e)
    {
        while (d.next_crash < e->at)
            cut_power(&d);
        if (e->node == MEMORY)
            take_event(&d, e);
    }
    if (d.next_crash <= run->now)
        cut_power(&d);
    /* The checker sees no harm if an outage makes the database miss the last read. */
    const bool looks_harmed =
        story_is_up_at_end(run, MEMORY) &&
        (sum(&d.memory) != d.total || d.n_replies > d.n_transfers - d.n_erased);
    if (run->violation || looks_harmed)
        conclude_unsafe(&d);
    else if (!story_is_up_at_end(run, MEMORY))
        story_conclude(run, EDIT__VERDICT__STALLED, TONE_IDLE, "no power|off",
                       "The power **never returns.**");
    else if (d.has_recovered)
        conclude_recovered(&d);
    else
        conclude_undisturbed(&d);
}

static const char *const harms[] = {"history/durability", "history/reads", NULL};

static const char *const parts[] = {"checkpoints", "no-log", "one-process", NULL};
static const char *const facts[] = {
    "money-appears", "money-vanishes", "acknowledged-lost", "rolled-back",
    "redo-x",        "redo-y",         "fsyncs-#",          NULL};

const struct story kv_story = {
    .harms = harms, .reads_recovery = true, .parts = parts, .facts = facts, .tell = tell};
