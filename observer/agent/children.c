/* The processes that an agent has begun for its observers. */
#include "agent/daemon_internal.h"

#include "agent/clocks.h"
#include "base/check.h"
#include "cluster/folder.h"
#include "cluster/frame.h"
#include "cluster/taken.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>

enum {
    EVENTS_A_BATCH = 4096,
    BATCH_BYTES = 1 << 20,  /* And one event more. */
    BEHIND_BYTES = 4 << 20, /* What the link has not taken: then rings may fill. */
    RING_MIN = 1 << 16,
    RING_MAX = 64 << 20,
};

/* A node stamps the events of a step before it writes them, perhaps after it had to wait for the
 * processor; and machines know only about how their clocks differ. */
static const uint64_t stamp_to_ring_ns = 20000000;

static struct child *child_of(struct uplink *p, uint64_t life)
{
    struct child *l = p->children;
    while (l && (l->life != life || l->closing))
        l = l->next;
    return l;
}

bool children_any(const struct daemon *s)
{
    for (size_t i = 0; i < AGENT_PORTS; i++)
        if (s->uplinks[i].children)
            return true;
    return false;
}

static void close_child(struct child *l)
{
    if (l->closing)
        return;
    l->closing = true;
    process_close(&l->process);
}

/* --- what it tells of a process --- */

static void on_said(void *ctx, struct bytes bytes)
{
    struct child *l = ctx;
    Orrery__Said said = ORRERY__SAID__INIT;
    Orrery__FromAgent message = ORRERY__FROM_AGENT__INIT;
    said.life = l->life;
    said.message = (ProtobufCBinaryData){bytes.len, (uint8_t *)(uintptr_t)bytes.base};
    message.kind_case = ORRERY__FROM_AGENT__KIND_SAID;
    message.said = &said;
    uplink_say(l->uplink, &message);
}

static void on_babbled(void *ctx)
{
    process_signal(&((struct child *)ctx)->process, SIGKILL);
}

static void on_worded(void *ctx, struct bytes words)
{
    struct child *l = ctx;
    Orrery__Worded worded = ORRERY__WORDED__INIT;
    Orrery__FromAgent message = ORRERY__FROM_AGENT__INIT;
    worded.life = l->life;
    worded.words = (ProtobufCBinaryData){words.len, (uint8_t *)(uintptr_t)words.base};
    message.kind_case = ORRERY__FROM_AGENT__KIND_WORDED;
    message.worded = &worded;
    uplink_say(l->uplink, &message);
}

static void on_stopped(void *ctx, bool is)
{
    struct child *l = ctx;
    Orrery__Stopped stopped = ORRERY__STOPPED__INIT;
    Orrery__FromAgent message = ORRERY__FROM_AGENT__INIT;
    stopped.life = l->life;
    stopped.stopped = is;
    message.kind_case = ORRERY__FROM_AGENT__KIND_STOPPED;
    message.stopped = &stopped;
    uplink_say(l->uplink, &message);
}

struct batch {
    struct buf *bytes;
    ProtobufCBinaryData events[EVENTS_A_BATCH];
    size_t n;
};

/* Places for now: the memory may move as it grows. */
static void put_event(void *ctx, struct bytes event)
{
    struct batch *b = ctx;
    b->events[b->n++] = (ProtobufCBinaryData){event.len, (uint8_t *)(uintptr_t)b->bytes->len};
    buf_append(b->bytes, event);
}

/* How many. */
static size_t tell_events(struct child *l)
{
    static struct batch b; /* Large; used up before anybody else comes to it. */
    struct daemon *s = l->uplink->daemon;
    b.bytes = &s->batch;
    b.n = 0;
    buf_clear(b.bytes);
    while (b.n < EVENTS_A_BATCH && b.bytes->len < BATCH_BYTES &&
           process_read(&l->process, 1, &s->scratch, put_event, &b) == 1)
        ;
    if (b.n == 0)
        return 0;
    for (size_t i = 0; i < b.n; i++)
        b.events[i].data = b.bytes->base + (uintptr_t)b.events[i].data;
    Orrery__Events events = ORRERY__EVENTS__INIT;
    Orrery__FromAgent message = ORRERY__FROM_AGENT__INIT;
    events.life = l->life;
    events.events = b.events;
    events.n_events = b.n;
    events.lost = process_lost(&l->process);
    message.kind_case = ORRERY__FROM_AGENT__KIND_EVENTS;
    message.events = &events;
    uplink_say(l->uplink, &message);
    return b.n;
}

static void tell_seen(struct uplink *p, uint64_t seen_ns)
{
    Orrery__Events events = ORRERY__EVENTS__INIT;
    Orrery__FromAgent message = ORRERY__FROM_AGENT__INIT;
    events.seen_ns = seen_ns;
    message.kind_case = ORRERY__FROM_AGENT__KIND_EVENTS;
    message.events = &events;
    uplink_say(p, &message);
}

void children_sweep(struct daemon *s)
{
    uint64_t began = now_elapsed();
    for (size_t i = 0; i < AGENT_PORTS; i++) {
        struct uplink *p = &s->uplinks[i];
        bool all = true;
        if (!uplink_is_up(p) || !p->children || p->link.waiting > BEHIND_BYTES)
            continue;
        for (struct child *l = p->children; l; l = l->next)
            if (!l->ended && !l->closing)
                all &= tell_events(l) < EVENTS_A_BATCH;
        if (all)
            tell_seen(p, began - stamp_to_ring_ns);
    }
}

static void on_ended(void *ctx, int status)
{
    struct child *l = ctx;
    l->ended = true;
    if (!uplink_is_up(l->uplink)) {
        close_child(l);
        return;
    }
    while (tell_events(l) > 0)
        ;
    Orrery__Exited exited = ORRERY__EXITED__INIT;
    Orrery__FromAgent message = ORRERY__FROM_AGENT__INIT;
    exited.life = l->life;
    exited.status = status;
    /* A node that crashes while it stops has still crashed. */
    exited.shutdown = l->uplink->daemon->stopping &&
                      (status == 0 || (WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL));
    message.kind_case = ORRERY__FROM_AGENT__KIND_EXITED;
    message.exited = &exited;
    uplink_say(l->uplink, &message);
}

static void on_closed(void *ctx)
{
    struct child *l = ctx;
    struct daemon *s = l->uplink->daemon;
    for (struct child **at = &l->uplink->children; *at; at = &(*at)->next)
        if (*at == l) {
            *at = l->next;
            break;
        }
    free(l);
    daemon_look(s);
}

static const struct process_io io = {on_said,    on_babbled, on_worded,
                                     on_stopped, on_ended,   on_closed};

/* --- beginning one --- */

/* It becomes part of a path. */
static bool is_name(const char *text)
{
    size_t n = strspn(text, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-");
    return n > 0 && n < ADDRESS_ROOM && !text[n];
}

void child_folder(const struct daemon *s, const char *run, char *into, size_t size)
{
    snprintf(into, size, "%s/%s", s->options.directory, run);
}

static bool make_folder(struct child *l, const Orrery__Begin *b, char *why, size_t why_size)
{
    char run[4000];
    child_folder(l->uplink->daemon, b->run, run, sizeof run);
    snprintf(l->path, sizeof l->path, "%s/%s", run, b->name);
    if ((mkdir(run, 0700) == 0 || errno == EEXIST) &&
        (mkdir(l->path, 0700) == 0 || errno == EEXIST))
        return true;
    snprintf(why, why_size, "cannot create %.200s: %s", l->path, strerror(errno));
    return false;
}

static void configure(struct child *l, Orrery__NodeConfig *config)
{
    char address[ADDRESS_ROOM] = "";
    const char *given = l->uplink->daemon->options.address;
    if (given)
        snprintf(address, sizeof address, "%s", given);
    else
        link_address(&l->uplink->link, true, address, sizeof address);
    char *theirs[2] = {config->directory, config->address};
    config->directory = l->path;
    config->address = address;
    Orrery__ToNode message = ORRERY__TO_NODE__INIT;
    struct buf frame = {0};
    message.kind_case = ORRERY__TO_NODE__KIND_CONFIG;
    message.config = config;
    frame_put(&frame, &message.base);
    process_say(&l->process, buf_bytes(&frame));
    seal_wipe(frame.base, frame.len);
    buf_free(&frame);
    config->directory = theirs[0];
    config->address = theirs[1];
}

static void tell_begun(struct uplink *p, uint64_t life, int32_t pid, uint64_t at_ns,
                       const char *why_not)
{
    Orrery__Begun begun = ORRERY__BEGUN__INIT;
    Orrery__FromAgent message = ORRERY__FROM_AGENT__INIT;
    begun.life = life;
    begun.pid = pid;
    begun.why_not = (char *)(uintptr_t)why_not;
    begun.at_ns = at_ns;
    message.kind_case = ORRERY__FROM_AGENT__KIND_BEGUN;
    message.begun = &begun;
    uplink_say(p, &message);
}

static bool sensible(struct uplink *p, const Orrery__Begin *b, char *why, size_t why_size)
{
    bool ring = b->ring_bytes >= RING_MIN && b->ring_bytes <= RING_MAX &&
                (b->ring_bytes & (b->ring_bytes - 1)) == 0;
    snprintf(why, why_size, "%s",
             p->daemon->stopping ? "the agent is shutting down"
             : !b->config || !is_name(b->run) || !is_name(b->name) || !ring || child_of(p, b->life)
                 ? "the agent received an invalid request"
                 : "");
    return !*why;
}

void child_begin(struct uplink *p, Orrery__Begin *b)
{
    struct daemon *s = p->daemon;
    char why[400];
    if (!sensible(p, b, why, sizeof why)) {
        tell_begun(p, b->life, 0, 0, why);
        return;
    }
    struct child *l = calloc(1, sizeof *l);
    CHECK(l);
    l->uplink = p;
    l->life = b->life;
    l->process.io = &io;
    l->process.ctx = l;
    l->process.family = &s->family;
    snprintf(l->run, sizeof l->run, "%s", b->run);
    l->next = p->children;
    p->children = l;
    uint64_t at_ns = now_elapsed();
    if (!make_folder(l, b, why, sizeof why) ||
        process_start(&l->process, &s->family, s->program, b->name, b->ring_bytes, why,
                      sizeof why) < 0) {
        tell_begun(p, b->life, 0, 0, why);
        close_child(l);
        return;
    }
    process_inherit_unsynced(&l->process, l->path);
    configure(l, b->config);
    daemon_sweep(s);
    tell_begun(p, b->life, l->process.pid, at_ns, "");
}

/* --- what it is told --- */

static void say_to(struct child *l, const Orrery__ToNode *message)
{
    struct buf frame = {0};
    frame_put(&frame, &message->base);
    process_say(&l->process, buf_bytes(&frame));
    buf_free(&frame);
}

static void settle(struct child *l, const Orrery__Settle *how)
{
    if (!l->ended)
        return;
    Orrery__Settled settled = ORRERY__SETTLED__INIT;
    Orrery__FromAgent message = ORRERY__FROM_AGENT__INIT;
    settled.life = l->life;
    struct taken taken = {0};
    if (how->power)
        process_power_cut(&l->process, l->path,
                          how->half   ? LEDGER_LOSE_HALF
                          : how->torn ? LEDGER_LOSE_RANDOM
                                      : LEDGER_LOSE_ALL,
                          how->seed, &taken);
    else
        process_save_unsynced(&l->process, l->path);
    settled.lost_bytes = taken.bytes;
    settled.n_taken = taken.n;
    settled.taken = taken.ranges;
    settled.spared = taken.spared;
    message.kind_case = ORRERY__FROM_AGENT__KIND_SETTLED;
    message.settled = &settled;
    uplink_say(l->uplink, &message);
    close_child(l);
}

static void forget(struct uplink *p, const char *run)
{
    char path[4096];
    if (!is_name(run))
        return;
    for (size_t i = 0; i < AGENT_PORTS; i++)
        for (const struct child *l = p->daemon->uplinks[i].children; l; l = l->next)
            if (strcmp(l->run, run) == 0 && !l->closing)
                return;
    child_folder(p->daemon, run, path, sizeof path);
    folder_remove(path);
}

void child_hear(struct uplink *p, const Orrery__ToAgent *m)
{
    struct child *l;
    switch (m->kind_case) {
    case ORRERY__TO_AGENT__KIND_BEGIN:
        child_begin(p, m->begin);
        break;
    case ORRERY__TO_AGENT__KIND_SAY:
        l = child_of(p, m->say->life);
        if (l && !l->ended && m->say->message)
            say_to(l, m->say->message);
        break;
    case ORRERY__TO_AGENT__KIND_SIGNAL: {
        int number = m->signal->number;
        l = child_of(p, m->signal->life);
        if (l && (number == SIGKILL || number == SIGSTOP || number == SIGCONT))
            process_signal(&l->process, number);
        break;
    }
    case ORRERY__TO_AGENT__KIND_SETTLE:
        l = child_of(p, m->settle->life);
        if (l)
            settle(l, m->settle);
        break;
    case ORRERY__TO_AGENT__KIND_FORGET:
        forget(p, m->forget->run);
        break;
    default:
        break;
    }
}

/* --- ends --- */

void children_orphaned(struct uplink *p)
{
    for (struct child *l = p->children, *next; l; l = next) {
        next = l->next;
        if (l->ended)
            close_child(l);
        else
            process_signal(&l->process, SIGKILL);
    }
}

void children_quit(struct daemon *s, bool at_once)
{
    Orrery__Quit quit = ORRERY__QUIT__INIT;
    Orrery__ToNode message = ORRERY__TO_NODE__INIT;
    message.kind_case = ORRERY__TO_NODE__KIND_QUIT;
    message.quit = &quit;
    for (size_t i = 0; i < AGENT_PORTS; i++)
        for (struct child *l = s->uplinks[i].children, *next; l; l = next) {
            next = l->next;
            if (at_once && l->ended) {
                close_child(l); /* Nobody says what is to become of its disk. */
            } else if (at_once) {
                process_signal(&l->process, SIGKILL);
            } else if (!l->ended) {
                process_signal(&l->process, SIGCONT);
                say_to(l, &message);
            }
        }
}
