/* Connects pages to the observer through function calls instead of a WebSocket. Incoming buffers
 * come from tab_alloc() and are freed here. */
#include "base/must.h"
#include "cluster/units.h"
#include "lab/serve.h"
#include "storage/student.h"
#include "tab/calls.h"
#include "tab/loop.h"

#include <stdlib.h>
#include <string.h>

enum { PAGES_MAX = 8 };

struct page {
    struct connection *connection; /* The page's connection, or NULL if this slot is unused. */
    size_t queued_bytes;           /* Bytes that were sent to the page but not yet acknowledged. */
};

static struct uv_loop_s loop;
static struct runs *runs;
static struct page pages[PAGES_MAX];

static void send_message(void *ctx, struct buf *message)
{
    struct page *p = ctx;
    p->queued_bytes += message->len;
    tab_send_to_page((uint32_t)(p - pages), message->base, message->len);
    buf_free(message);
}

static size_t queued_bytes(void *ctx)
{
    return ((const struct page *)ctx)->queued_bytes;
}

static const struct connection_ops ops = {send_message, queued_bytes};

void *tab_alloc(size_t n)
{
    return must_alloc(1, n + 1);
}

void tab_boot(void)
{
    runs = runs_new(&loop);
    runs_simulate_only(runs);
    lab_serve(runs);
}

struct runs *tab_runs(void)
{
    return runs;
}

void tab_disconnect_page(uint32_t page)
{
    if (page >= PAGES_MAX || !pages[page].connection)
        return;
    connection_free(pages[page].connection);
    pages[page] = (struct page){0};
}

static void dispatch_request(struct page *p, const Orrery__Ask *ask)
{
    if (ask->kind_case != ORRERY__ASK__KIND_HAIL) {
        if (p->connection)
            connection_handle_request(p->connection, ask);
        return;
    }
    tab_disconnect_page((uint32_t)(p - pages));
    p->connection = connection_new(runs, &ops, p);
    connection_answer_handshake(p->connection, ask->id, ask->hail->run);
}

void tab_handle_request(uint32_t page, uint8_t *at, size_t n)
{
    Orrery__Ask *ask = page < PAGES_MAX ? orrery__ask__unpack(NULL, n, at) : NULL;
    free(at);
    if (!ask)
        return;
    dispatch_request(&pages[page], ask);
    orrery__ask__free_unpacked(ask, NULL);
}

void tab_acknowledge_bytes(uint32_t page, size_t n)
{
    struct page *p = &pages[page % PAGES_MAX];
    p->queued_bytes -= n < p->queued_bytes ? n : p->queued_bytes;
    if (p->connection)
        connection_pump(p->connection);
}

const struct merged_notebook *tab_merge_notebook(char *path)
{
    static struct merged_notebook merged;
    char why[200]; /* The error is ignored, because the files are in memory. */
    Orrery__Notebook *other = notebook_read(path);
    merged.offered = other->n_entries + other->n_attempts;
    merged.damaged = other->damaged;
    text_clean(merged.student, sizeof merged.student, bytes_str(student_of(other)));
    merged.student_length = strlen(merged.student);
    (void)student_import(runs_notebook(runs), other, &merged.added, why, sizeof why);
    orrery__notebook__free_unpacked(other, NULL);
    free(path);
    return &merged;
}

double tab_run_timers(void)
{
    return loop_run_due_timers(&loop);
}
