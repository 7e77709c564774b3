#include "runtime/logs.h"

#include "base/check.h"
#include "base/errors.h"
#include "base/must.h"
#include "runtime/alarm.h"

#include <stdio.h>
#include <stdlib.h>

struct logs_log {
    struct loop_job job;
    struct logs *logs;
    struct log *log;
    uint32_t instance;
    uint32_t number;
    bool queued;            /* Its job is submitted and not done. */
    bool listed;            /* Among those that have something to do. */
    nsec lazy_until;        /* What is planned may wait until then, if nobody waits for it; or 0. */
    uint32_t records;       /* Appended since the last job began. */
    struct log_job *flight; /* What the job has to do, once it has begun. */
    bool tells_written;     /* Asked when it begins, so that it need not wait for the lock. */
    int error;
    const char *verb; /* What failed: "written" or "synced". */
    nsec took;
    struct logs_full { /* Where no record waits for a sync: that of a full segment, beside jobs. */
        struct loop_job job;
        struct logs_log *of;
        lsn segment; /* LSN_NONE: there is none. */
        int error;
    } full;
};

struct logs_read {
    uint32_t instance;
    uint32_t number;
    lsn at;
    uint32_t count;
    uint64_t tag;
};

void logs_init(struct logs *l, struct loop *loop, const struct logs_io *io, void *ctx)
{
    *l = (struct logs){.loop = loop, .io = io, .ctx = ctx};
}

void logs_close(struct logs *l)
{
    for (uint32_t i = 0; i < INSTANCES_MAX; i++) {
        for (uint32_t k = 0; k < l->of[i].n; k++) {
            struct logs_log *one = l->of[i].all[k];
            if (!one)
                continue;
            CHECK(!one->queued && !one->full.segment);
            log_close(one->log);
            free(one);
        }
        free(l->of[i].all);
    }
    free(l->planned);
    free(l->reads);
}

static struct logs_log **place_of(struct logs *l, uint32_t instance, uint32_t number)
{
    CHECK(instance >= 1 && instance <= INSTANCES_MAX && number < LOGS_MAX + LOGS_NUMBERED_MAX);
    struct logs_numbers *of = &l->of[instance - 1];
    if (number >= of->n) {
        uint32_t n = number < LOGS_MAX ? LOGS_MAX : number + number / 2;
        of->all = must_grow(of->all, of->n, n, sizeof *of->all);
        of->n = n;
    }
    return &of->all[number];
}

static struct logs_log *add(struct logs *l, uint32_t instance, uint32_t number, struct log *log)
{
    struct logs_log *one = must_alloc(1, sizeof *one);
    *one = (struct logs_log){.logs = l, .log = log, .instance = instance, .number = number};
    log_sync_beside(log);
    return *place_of(l, instance, number) = one;
}

/* One with a number is there from its first use on. */
static struct logs_log *find(struct logs *l, uint32_t instance, uint32_t number)
{
    struct logs_log *one = *place_of(l, instance, number);
    if (one)
        return one;
    CHECK(number >= LOGS_MAX);
    return add(l, instance, number, l->io->begin(l->ctx, instance, number));
}

static void list(struct logs_log *one)
{
    struct logs *l = one->logs;
    if (one->listed)
        return;
    if (l->n_planned == l->planned_cap) {
        uint32_t cap = l->planned_cap ? 2 * l->planned_cap : 8;
        l->planned = must_grow(l->planned, l->planned_cap, cap, sizeof *l->planned);
        l->planned_cap = cap;
    }
    l->planned[l->n_planned++] = one;
    one->listed = true;
}

static struct logs_log *find_to_change(struct logs *l, uint32_t instance, uint32_t number)
{
    struct logs_log *one = find(l, instance, number);
    list(one);
    return one;
}

/* As late as can be: a group is all that came before a thread was free. */
static void job_begin(struct loop_job *job)
{
    struct logs_log *one = (struct logs_log *)job;
    struct logs *l = one->logs;
    one->flight = log_take(one->log);
    CHECK(one->flight); /* Planned when it was submitted, and only this job takes it. */
    one->tells_written = log_job_upto(one->flight) != LSN_NONE && l->io->wants_written(l->ctx);
    job->brief = log_job_bytes(one->flight) < LOGS_BRIEF_BYTES &&
                 (one->records <= 1 || !log_job_syncs(one->flight));
    one->records = 0;
}

static void job_work(struct loop_job *job)
{
    struct logs_log *one = (struct logs_log *)job;
    struct logs *l = one->logs;
    one->verb = "written";
    one->error = log_job_write(one->flight);
    if (one->error)
        return;
    if (one->tells_written) {
        loop_enter(l->loop);
        l->io->written(l->ctx, one->instance, one->number, one->flight);
        loop_leave(l->loop);
    }
    one->verb = "synced";
    uint64_t begun = now_elapsed();
    one->error = log_job_sync(one->flight);
    one->took = now_elapsed() - begun;
}

static void fail(const struct logs_log *one, const char *verb, int error)
{
    char why[160];
    snprintf(why, sizeof why, "the log \"%s\" could not be %s: %s", log_name(one->log), verb,
             error_text(error));
    one->logs->io->failed(one->logs->ctx, why);
}

/* Once it was removed, and nothing goes on. */
static void forget(struct logs_log *one)
{
    if (one->listed || one->queued || one->full.segment || log_exists(one->log))
        return;
    *place_of(one->logs, one->instance, one->number) = NULL;
    log_close(one->log);
    free(one);
}

static void full_work(struct loop_job *job)
{
    struct logs_full *full = (struct logs_full *)job;
    full->error = log_sync_full(full->of->log, full->segment);
}

static void full_done(struct loop_job *job);

static void sync_full(struct logs_log *one)
{
    struct logs_full *full = &one->full;
    if (full->segment || (full->segment = log_full(one->log)) == LSN_NONE)
        return;
    full->of = one;
    full->job = (struct loop_job){.work = full_work, .done = full_done};
    one->logs->n_queued++;
    loop_submit(one->logs->loop, &full->job);
}

static void full_done(struct loop_job *job)
{
    struct logs_full *full = (struct logs_full *)job;
    if (full->error)
        fail(full->of, "synced", full->error);
    log_full_done(full->of->log);
    full->segment = LSN_NONE;
    full->of->logs->n_queued--;
    sync_full(full->of);
    forget(full->of);
}

static void job_done(struct loop_job *job)
{
    struct logs_log *one = (struct logs_log *)job;
    struct logs *l = one->logs;
    if (one->error)
        fail(one, one->verb, one->error);
    lsn before = log_durable(one->log);
    log_done(one->log, one->flight);
    one->flight = NULL;
    one->queued = false;
    l->n_queued--;
    if (log_planned(one->log))
        list(one);
    sync_full(one);
    lsn durable = log_durable(one->log);
    /* As in the simulator, a numbered log also reports a job that only wrote a snapshot. */
    if (durable > before || (one->number >= LOGS_MAX && durable != LSN_NONE))
        l->io->durable(l->ctx, one->instance, one->number, durable, one->took);
    else
        forget(one);
}

static bool is_awaited(const struct logs_log *one)
{
    return one->logs->io->awaited(one->logs->ctx, one->instance, one->number);
}

/* False: it can wait. */
static bool start(struct logs_log *one, nsec now)
{
    if (one->queued || !log_planned(one->log))
        return true; /* Looked at again when that is done. */
    if (one->lazy_until == 0)
        one->lazy_until = now + LOGS_LAZY_NS;
    if (now < one->lazy_until && !is_awaited(one))
        return false;
    one->queued = true;
    one->lazy_until = 0;
    one->job.begin = job_begin;
    one->job.work = job_work;
    one->job.done = job_done;
    one->logs->n_queued++;
    loop_submit(one->logs->loop, &one->job);
    return true;
}

struct log *logs_open(struct logs *l, struct disk *disk, uint32_t instance, uint32_t log,
                      const char *name, const struct log_options *options, struct ledger *ledger,
                      void (*each)(void *ctx, const struct log_recovered *r), void *ctx, char *why,
                      size_t why_size)
{
    struct log *opened = log_open(disk, name, options, ledger, each, ctx, why, why_size);
    if (opened)
        (void)add(l, instance, log, opened);
    return opened;
}

void logs_append(struct logs *l, uint32_t instance, uint32_t log, lsn at, uint8_t type,
                 const struct body *body, struct place *place)
{
    struct logs_log *one = find_to_change(l, instance, log);
    log_append_parts(one->log, at, type, body, place);
    one->records++;
}

void logs_truncate(struct logs *l, uint32_t instance, uint32_t log, lsn at, bool suffix)
{
    struct logs_log *one = find_to_change(l, instance, log);
    if (suffix)
        log_truncate_from(one->log, at);
    else
        log_truncate_before(one->log, at);
}

void logs_snapshot(struct logs *l, uint32_t instance, uint32_t log, lsn at, struct bytes body)
{
    log_snapshot(find_to_change(l, instance, log)->log, at, body);
}

void logs_sync(struct logs *l, uint32_t instance, uint32_t log)
{
    log_sync(find(l, instance, log)->log);
}

void logs_remove(struct logs *l, uint32_t instance, uint32_t log)
{
    log_remove(find_to_change(l, instance, log)->log);
}

void logs_read(struct logs *l, uint32_t instance, uint32_t log, lsn at, uint32_t count,
               uint64_t tag)
{
    if (l->n_reads == l->reads_cap) {
        l->reads_cap = l->reads_cap ? l->reads_cap * 2 : 8;
        l->reads = realloc(l->reads, l->reads_cap * sizeof *l->reads);
        CHECK(l->reads);
    }
    l->reads[l->n_reads++] = (struct logs_read){instance, log, at, count, tag};
}

struct bytes logs_look(struct logs *l, uint32_t instance, const struct slice *slice)
{
    struct logs_log *one = find(l, instance, slice->log);
    struct bytes part = bytes_of(NULL, 0);
    int error = log_look(one->log, slice->at, slice->offset, slice->len, &part);
    if (error)
        fail(one, "read", error);
    return part;
}

static void answer_reads(struct logs *l)
{
    struct buf records = {0};
    for (uint32_t i = 0; i < l->n_reads; i++) { /* Answers may ask for more. */
        struct logs_read r = l->reads[i];
        const struct logs_log *one = find(l, r.instance, r.number);
        buf_clear(&records);
        int error = log_read_records(one->log, r.at, r.count, &records);
        if (error && error != ERROR_NOT_FOUND)
            fail(one, "read", error);
        l->io->data(l->ctx, r.instance, r.number, r.tag, buf_bytes(&records));
    }
    l->n_reads = 0;
    buf_free(&records);
}

void logs_flush(struct logs *l, nsec now)
{
    if (l->n_reads)
        answer_reads(l);
    uint32_t kept = 0;
    for (uint32_t i = 0; i < l->n_planned; i++) {
        struct logs_log *one = l->planned[i];
        one->listed = !start(one, now);
        if (one->listed)
            l->planned[kept++] = one;
    }
    l->n_planned = kept;
}

bool logs_waiting(const struct logs *l)
{
    for (uint32_t i = 0; i < l->n_planned; i++) {
        const struct logs_log *one = l->planned[i];
        if (!one->queued && log_planned(one->log) && (one->lazy_until == 0 || is_awaited(one)))
            return true;
    }
    return l->n_reads > 0;
}

nsec logs_deadline(const struct logs *l)
{
    nsec least = NSEC_NEVER;
    for (uint32_t i = 0; i < l->n_planned; i++)
        if (l->planned[i]->lazy_until > 0 && l->planned[i]->lazy_until < least)
            least = l->planned[i]->lazy_until;
    return least;
}

bool logs_busy(const struct logs *l)
{
    for (uint32_t i = 0; i < l->n_planned; i++)
        if (log_planned(l->planned[i]->log))
            return true;
    return l->n_queued > 0;
}
