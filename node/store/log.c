#include "store/log_impl.h"

#include "base/check.h"
#include "base/must.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A spare job's buffer above this is given back: while there is more to do, and when there is not,
 * since a node may have many logs that were busy once. */
enum { KEEP_BUSY = 4 << 20, KEEP_IDLE = 64 << 10, SUMMED_FROM = 4 << 10 };

void log_file_name(const struct log *l, lsn first, const char *suffix, char name[LOG_FILE_SIZE])
{
    static const char digits[] = "0123456789abcdef";
    enum { DIGITS = 16, BITS = 4 };
    size_t n = strlen(l->name), more = strlen(suffix) + 1;
    CHECK(n + DIGITS + 2 + more <= LOG_FILE_SIZE);
    memcpy(name, l->name, n);
    name[n++] = '.';
    for (int i = DIGITS - 1; i >= 0; i--) /* Each read needs it: snprintf() is slow. */
        name[n++] = digits[first >> BITS * i & (DIGITS - 1)];
    name[n++] = '.';
    memcpy(name + n, suffix, more);
}

void log_next_name(const struct log *l, char name[LOG_FILE_SIZE])
{
    int n = snprintf(name, LOG_FILE_SIZE, "%s.next", l->name);
    CHECK(n > 0 && n < LOG_FILE_SIZE);
}

void log_new_snapshot_name(const struct log *l, char name[LOG_FILE_SIZE])
{
    int n = snprintf(name, LOG_FILE_SIZE, "%s.newsnap", l->name);
    CHECK(n > 0 && n < LOG_FILE_SIZE);
}

void log_gone_name(const struct log *l, char name[LOG_FILE_SIZE])
{
    int n = snprintf(name, LOG_FILE_SIZE, "%s.gone", l->name);
    CHECK(n > 0 && n < LOG_FILE_SIZE);
}

static void *grow(void *items, size_t n, size_t *cap, size_t size)
{
    if (n < *cap)
        return items;
    *cap = *cap ? *cap * 2 : 8;
    items = realloc(items, *cap * size);
    CHECK(items != NULL);
    return items;
}

struct segment *log_add_segment(struct log *l, lsn first)
{
    CHECK(l->n == 0 || l->segments[l->n - 1].first < first);
    l->segments = grow(l->segments, l->n, &l->cap, sizeof *l->segments);
    struct segment *s = &l->segments[l->n++];
    *s = (struct segment){.first = first};
    return s;
}

void log_index(struct segment *s, lsn at, uint64_t offset)
{
    if ((at - s->first) % LOG_INDEX_EVERY != 0)
        return;
    CHECK((at - s->first) / LOG_INDEX_EVERY == s->index_n);
    s->index = grow(s->index, s->index_n, &s->index_cap, sizeof *s->index);
    s->index[s->index_n++] = offset;
}

void log_forget_segments(struct log *l, size_t from, size_t to)
{
    for (size_t i = from; i < to; i++)
        free(l->segments[i].index);
    if (to == from)
        return;
    memmove(l->segments + from, l->segments + to, (l->n - to) * sizeof *l->segments);
    l->n -= to - from;
}

/* The file's entry in the ledger; NULL when there is no ledger or no room. */
static struct ledger_file *enter(struct log *l, lsn first, uint64_t synced, uint64_t written)
{
    if (!l->ledger)
        return NULL;
    char name[LOG_FILE_SIZE];
    log_file_name(l, first, "log", name);
    struct ledger_file *f = ledger_open(l->ledger, name);
    if (f) {
        atomic_store(&f->written, written);
        atomic_store(&f->synced, synced);
    }
    return f;
}

struct log *log_new(struct disk *disk, const char *name, const struct log_options *options,
                    struct ledger *ledger)
{
    CHECK(strlen(name) < LOG_NAME_SIZE);
    struct log *l = must_alloc(1, sizeof *l);
    l->disk = (struct disk){.ops = disk->ops, .ctx = disk->ctx};
    memcpy(l->name, name, strlen(name) + 1);
    l->options = *options;
    if (l->options.segment_bytes == 0)
        l->options.segment_bytes = LOG_SEGMENT_BYTES;
    l->ledger = ledger;
    return l;
}

/* How many bytes of the newest segment are synced after recovery. Its records give only a lower
 * bound, because no record vouches for the last synced batch. The ledger knows the rest. */
static uint64_t synced_at_open(struct log *l, struct segment *s)
{
    uint64_t least = s->end;
    if (l->synced < l->last && log_offset_of(l, s, l->synced + 1, &least) != 0)
        least = 0;
    if (!l->ledger)
        return least;
    char name[LOG_FILE_SIZE];
    log_file_name(l, s->first, "log", name);
    uint64_t synced = ledger_synced(l->ledger, name);
    synced = synced < s->end ? synced : s->end;
    return synced > least ? synced : least;
}

struct log *log_open(struct disk *disk, const char *name, const struct log_options *options,
                     struct ledger *ledger, void (*each)(void *ctx, const struct log_recovered *r),
                     void *ctx, char *why, size_t why_size)
{
    struct log *l = log_new(disk, name, options, ledger);
    l->disk.names = disk->names;
    l->disk.damage = disk->damage;
    if (log_recover(l, each, ctx, why, why_size) != 0) {
        log_close(l);
        return NULL;
    }
    if (l->n > 0) {
        struct segment *s = &l->segments[l->n - 1];
        s->ledger = enter(l, s->first, synced_at_open(l, s), s->end);
    }
    l->snapshot_planned = l->snapshot;
    return l;
}

const struct log_torn *log_torn(const struct log *l)
{
    return &l->torn;
}

const char *log_name(const struct log *l)
{
    return l->name;
}

bool log_exists(const struct log *l)
{
    return l->n > 0 || l->flight || l->queue;
}

void log_job_free(struct log_job *job)
{
    if (!job)
        return;
    buf_free(&job->bytes);
    free(job->steps);
    free(job);
}

void log_close(struct log *l)
{
    CHECK(!l->flight);
    while (l->queue) {
        struct log_job *job = l->queue;
        l->queue = job->next;
        log_job_free(job);
    }
    log_job_free(l->spare);
    /* Closing syncs nothing, so the segments keep their entries in the ledger. */
    log_forget_segments(l, 0, l->n);
    free(l->segments);
    buf_free(&l->scratch);
    free(l);
}

static struct log_job *add_job(struct log *l)
{
    struct log_job *job = l->spare;
    l->spare = NULL;
    if (!job) {
        job = must_alloc(1, sizeof *job);
        job->log = l;
    }
    job->upto = l->last;
    if (l->queue_end)
        l->queue_end->next = job;
    else
        l->queue = job;
    l->queue_end = job;
    return job;
}

/* The job that takes the next step. */
static struct log_job *plan(struct log *l, bool fresh)
{
    return l->queue_end && !fresh ? l->queue_end : add_job(l);
}

static struct step *add_step(struct log_job *job, enum step_kind kind, lsn segment)
{
    job->steps = grow(job->steps, job->n, &job->cap, sizeof *job->steps);
    struct step *s = &job->steps[job->n++];
    *s = (struct step){.kind = kind, .segment = segment};
    return s;
}

static struct segment *start_segment(struct log *l, struct log_job *job, lsn first)
{
    struct segment *s = log_add_segment(l, first);
    s->ledger = enter(l, first, 0, 0);
    struct step *step = add_step(job, STEP_START, first);
    step->ledger = s->ledger;
    step->previous = l->n > 1 ? l->segments[l->n - 2].first : LSN_NONE;
    l->next_planned = false;
    return s;
}

/* Bytes that lie behind each other in a segment leave by one write. */
static void plan_write(struct log_job *job, struct segment *s, size_t from)
{
    size_t len = job->bytes.len - from;
    struct step *w = job->n > 0 ? &job->steps[job->n - 1] : NULL;
    if (!w || w->kind != STEP_WRITE || w->segment != s->first) {
        w = add_step(job, STEP_WRITE, s->first);
        w->offset = s->end;
        w->from = from;
        w->ledger = s->ledger;
    }
    w->len += len;
    w->visible = w->len;
    s->end += len;
}

void log_append(struct log *l, lsn at, uint8_t type, struct bytes body, struct place *place)
{
    struct slice whole = {.kind = SLICE_MEMORY, .memory = body};
    log_append_parts(l, at, type, &(struct body){&whole, 1}, place);
}

void log_append_parts(struct log *l, lsn at, uint8_t type, const struct body *body,
                      struct place *place)
{
    CHECK(at == l->last + 1);
    struct log_job *job = plan(l, false);
    if (l->options.sync == SYNC_EACH && job->records)
        job = plan(l, true);
    struct segment *s = l->n > 0 ? &l->segments[l->n - 1] : start_segment(l, job, at);
    uint64_t size = RECORD_HEADER;
    for (uint32_t i = 0; i < body->n; i++)
        size += body->slices[i].memory.len;
    if (s->end > 0 && s->end + size > l->options.segment_bytes)
        s = start_segment(l, job, at);
    log_index(s, at, s->end);
    l->newest[at % LOG_NEWEST].at = at;
    l->newest[at % LOG_NEWEST].offset = s->end;
    size_t from = job->bytes.len;
    if (job->bytes.cap == 0)
        buf_reserve(&job->bytes, l->usual < KEEP_BUSY ? l->usual : KEEP_BUSY);
    struct record r = {.at = at, .synced = l->synced, .type = type};
    struct place there = {s->first, s->end, (uint32_t)size, size >= SUMMED_FROM, 0};
    if (there.summed)
        there.checksum = record_encode_summed(&job->bytes, &r, body);
    else
        record_encode_parts(&job->bytes, &r, body);
    if (place)
        *place = there;
    plan_write(job, s, from);
    l->last = at;
    job->upto = at;
    job->records++;
    /* A log that syncs only its full segments has no zeros to write ahead. Creating its next file
     * early would just add syncs, and appends would wait for them while the disk is busy. */
    if (!l->beside && s->end > l->options.segment_bytes / 2 && !l->next_planned) {
        l->next_planned = true;
        add_step(job, STEP_NEXT, 0);
    }
}

void log_truncate_before(struct log *l, lsn at)
{
    size_t gone = 0;
    while (gone + 1 < l->n && l->segments[gone + 1].first <= at)
        gone++;
    if (gone == 0)
        return;
    struct log_job *job = plan(l, false);
    for (size_t i = 0; i < gone; i++)
        add_step(job, STEP_REMOVE, l->segments[i].first)->ledger = l->segments[i].ledger;
    log_forget_segments(l, 0, gone);
}

/* What is planned at or behind (segment, offset) will not be found there. */
static void hide(struct log_job *job, lsn segment, uint64_t offset, lsn last)
{
    if (!job)
        return;
    job->upto = job->upto < last ? job->upto : last;
    for (size_t i = 0; i < job->n; i++) {
        struct step *w = &job->steps[i];
        if (w->kind != STEP_WRITE || w->segment < segment)
            continue;
        size_t left =
            w->segment > segment || w->offset >= offset ? 0 : (size_t)(offset - w->offset);
        w->visible = w->visible < left ? w->visible : left;
    }
}

static lsn least(lsn a, lsn b)
{
    return a < b ? a : b;
}

void log_truncate_from(struct log *l, lsn at)
{
    CHECK(at >= log_first(l) && at <= l->last + 1);
    if (at == l->last + 1)
        return;
    struct segment *s = log_segment_of(l, at);
    uint64_t offset = 0;
    /* Should the disk not tell, the job fails, and until then all is planned as if it had. */
    int error = log_offset_of(l, s, at, &offset);
    size_t kept = (size_t)(s - l->segments) + 1;

    hide(l->flight, s->first, offset, at - 1);
    for (struct log_job *job = l->queue; job; job = job->next)
        hide(job, s->first, offset, at - 1);
    l->last = at - 1;
    l->written = least(l->written, l->last);
    l->durable = least(l->durable, l->last);
    l->synced = least(l->synced, l->last);
    l->syncing = least(l->syncing, l->last);

    /* In a job of its own kind: what it drops has been written and synced by then. */
    struct log_job *job = plan(l, true);
    job->error = error;
    for (size_t i = l->n; i > kept; i--)
        add_step(job, STEP_DROP, l->segments[i - 1].first)->ledger = l->segments[i - 1].ledger;
    struct step *cut = add_step(job, STEP_CUT, s->first);
    cut->offset = offset;
    cut->ledger = s->ledger ? s->ledger : enter(l, s->first, s->end, s->end);
    s->ledger = cut->ledger;
    log_forget_segments(l, kept, l->n);
    s->end = offset;
    s->flushed = s->flushed < offset ? s->flushed : offset;
    for (int i = 0; i < LOG_READERS; i++)
        if (s->readers[i].next > at)
            s->readers[i].next = LSN_NONE;
    s->index_n = (size_t)((at - s->first + LOG_INDEX_EVERY - 1) / LOG_INDEX_EVERY);
}

void log_sync(struct log *l)
{
    CHECK(l->queue_end && l->queue_end->records > 0);
    l->queue_end->synced = true;
}

void log_remove(struct log *l)
{
    if (l->n == 0)
        return;
    hide(l->flight, LSN_NONE, 0, LSN_NONE);
    for (struct log_job *job = l->queue; job; job = job->next)
        hide(job, LSN_NONE, 0, LSN_NONE);
    l->last = l->written = l->durable = l->synced = l->syncing = l->snapshot_planned = LSN_NONE;
    struct log_job *job = plan(l, true);
    for (size_t i = 0; i < l->n; i++)
        add_step(job, i == 0 ? STEP_CONDEMN : STEP_DROP, l->segments[i].first)->ledger =
            l->segments[i].ledger;
    add_step(job, STEP_CLEAR, LSN_NONE);
    log_forget_segments(l, 0, l->n);
    l->next_planned = false;
}

void log_snapshot(struct log *l, lsn at, struct bytes body)
{
    CHECK(at >= l->snapshot_planned);
    l->snapshot_planned = at;
    struct log_job *job = plan(l, false);
    for (size_t i = 0; i < job->n; i++)
        if (job->steps[i].kind == STEP_SNAPSHOT)
            job->steps[i].kind = STEP_NOTHING; /* Superseded before it was begun. */
    struct step *step = add_step(job, STEP_SNAPSHOT, at);
    step->from = job->bytes.len;
    struct record r = {.at = at, .synced = LSN_NONE, .type = 0, .body = body};
    record_encode(&job->bytes, &r);
    step->len = job->bytes.len - step->from;
    if (at <= l->last)
        return;
    /* It stands for records that never were here: the log goes on behind it. */
    size_t old = l->n;
    for (size_t i = 0; i < old; i++)
        add_step(job, STEP_REMOVE, l->segments[i].first)->ledger = l->segments[i].ledger;
    start_segment(l, job, at + 1);
    log_forget_segments(l, 0, old);
    l->last = at;
    job->upto = at;
}

lsn log_first(const struct log *l)
{
    return l->n > 0 ? l->segments[0].first : l->last + 1;
}

lsn log_last(const struct log *l)
{
    return l->last;
}

lsn log_written(const struct log *l)
{
    bool wrote = l->flight && atomic_load_explicit(&l->flight->wrote, memory_order_acquire);
    return wrote && l->flight->upto > l->written ? l->flight->upto : l->written;
}

lsn log_durable(const struct log *l)
{
    return l->durable;
}

bool log_planned(const struct log *l)
{
    return l->queue != NULL;
}

/* What a record is synced for says that all before it is. */
static void sync_all_before(struct log *l, struct log_job *job)
{
    for (size_t i = 0; i < l->n && l->segments[i].first <= job->upto; i++)
        if (i + 1 == l->n || l->segments[i + 1].first - 1 > l->synced)
            add_step(job, STEP_SYNC, l->segments[i].first);
}

struct log_job *log_take(struct log *l)
{
    if (l->flight || !l->queue)
        return NULL;
    struct log_job *job = l->queue;
    l->queue = job->next;
    if (!l->queue)
        l->queue_end = NULL;
    job->next = NULL;
    if (l->beside && job->synced)
        sync_all_before(l, job);
    l->flight = job;
    return job;
}

static struct segment *find_segment(struct log *l, lsn first)
{
    for (size_t i = l->n; i > 0 && l->segments[i - 1].first >= first; i--)
        if (l->segments[i - 1].first == first)
            return &l->segments[i - 1];
    return NULL;
}

/* Unless a new segment of the same name took it over. */
static void leave(struct log *l, struct ledger_file *f)
{
    if (!f)
        return;
    for (size_t i = 0; i < l->n; i++)
        if (l->segments[i].ledger == f)
            return;
    ledger_close(f);
}

/* Segments that are full and synced can lose nothing any more. */
static void leave_full(struct log *l)
{
    for (size_t i = l->n; i > 1 && l->segments[i - 2].ledger; i--) {
        struct segment *s = &l->segments[i - 2];
        if (s->flushed < s->end || (l->beside && s[1].first - 1 > l->synced))
            continue;
        ledger_close(s->ledger);
        s->ledger = NULL;
    }
}

/* What the job did is now the disk's to tell. */
static void settle(struct log *l, const struct log_job *job)
{
    for (size_t i = 0; i < job->n; i++) {
        const struct step *step = &job->steps[i];
        if (step->kind == STEP_WRITE && step->visible > 0) {
            struct segment *s = find_segment(l, step->segment);
            if (s && s->flushed < step->offset + step->visible)
                s->flushed = step->offset + step->visible;
        } else if (step->kind == STEP_DROP || step->kind == STEP_REMOVE ||
                   step->kind == STEP_CONDEMN) {
            leave(l, step->ledger);
        } else if (step->kind == STEP_START && l->options.sync == SYNC_NEVER && !l->beside) {
            /* Whole segments are synced even then. */
            lsn full = least(step->segment - 1, job->upto);
            l->synced = l->synced < full ? full : l->synced;
        }
    }
    leave_full(l);
}

void log_sync_beside(struct log *l)
{
    l->beside = l->options.sync == SYNC_NEVER;
}

lsn log_full(struct log *l)
{
    lsn at = l->synced < log_first(l) ? log_first(l) : l->synced + 1;
    if (!l->beside || l->n < 2 || at >= l->segments[l->n - 1].first)
        return LSN_NONE;
    const struct segment *s = log_segment_of(l, at);
    if (s->flushed < s->end)
        return LSN_NONE;
    l->syncing = s[1].first - 1;
    return s->first;
}

void log_full_done(struct log *l)
{
    l->synced = l->synced < l->syncing ? l->syncing : l->synced;
    l->syncing = LSN_NONE;
    leave_full(l);
}

void log_done(struct log *l, struct log_job *job)
{
    CHECK(job == l->flight);
    l->flight = NULL;
    l->written = l->written < job->upto ? job->upto : l->written;
    l->durable = l->durable < job->upto ? job->upto : l->durable;
    if ((l->options.sync != SYNC_NEVER || job->synced) && l->synced < job->upto)
        l->synced = job->upto;
    settle(l, job);
    l->usual = job->bytes.len;
    size_t keep = l->queue ? KEEP_BUSY : KEEP_IDLE;
    if (l->spare && l->spare->bytes.cap > keep) {
        log_job_free(l->spare);
        l->spare = NULL;
    }
    if (l->spare || job->bytes.cap > keep) {
        log_job_free(job);
        return;
    }
    buf_clear(&job->bytes);
    job->n = 0;
    job->records = 0;
    job->error = 0;
    job->synced = false;
    atomic_store(&job->wrote, false);
    l->spare = job;
}
