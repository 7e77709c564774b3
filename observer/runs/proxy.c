/* A connection that has a run of another process open: both speak the same, so what one says is
 * handed on to the other. One that is slow is waited for by its run, as any caller is. */
#include "runs/runs_internal.h"

#include "base/must.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { ASKED_MAX = 4 << 20 }; /* Bytes of questions that a stopped run has not taken. */

struct proxy {
    struct channel *channel;
    char run[RUN_NAME_MAX];
    char *recording;
};

static void forget(struct connection *c)
{
    channel_close(c->proxy->channel, NULL);
    free(c->proxy->recording);
    free(c->proxy);
    c->proxy = NULL;
}

/* Its first answer: a run that knows Open never refuses it. */
static bool is_refusal(struct bytes told)
{
    Orrery__Tell *tell = orrery__tell__unpack(NULL, told.len, told.base);
    bool refused = !tell || tell->kind_case == ORRERY__TELL__KIND_REFUSED;
    if (tell)
        orrery__tell__free_unpacked(tell, NULL);
    return refused;
}

static void heard(void *ctx, struct bytes told)
{
    struct connection *c = ctx;
    struct buf message = {0};
    if (c->asked && is_refusal(told)) {
        char why[200];
        snprintf(why, sizeof why,
                 "%s was started by a different version of Orrery, so this page cannot show it: "
                 "open it with that version",
                 c->proxy->run);
        proxy_end(c);
        connection_refuse(c, c->open_ask, why);
        return;
    }
    c->asked = false;
    buf_append(&message, told);
    c->ops->send(c->ctx, &message);
    if (c->ops->waiting(c->ctx) > BATCH_MAX) /* The run has a queue for it, too. */
        channel_listen(c->proxy->channel, false);
}

static void over(void *ctx)
{
    struct connection *c = ctx;
    bool ended = !run_has_socket(&c->runs->paths, c->proxy->run);
    char sentence[200] = "";
    if (!ended)
        snprintf(sentence, sizeof sentence, "%s was killed.", c->proxy->run);
    Orrery__Ended told = ORRERY__ENDED__INIT;
    told.run = c->proxy->run;
    told.recording = c->proxy->recording;
    told.sentence = sentence;
    Orrery__Tell t = ORRERY__TELL__INIT;
    t.kind_case = ORRERY__TELL__KIND_ENDED;
    t.ended = &told;
    if (c->asked)
        connection_refuse(c, c->open_ask,
                          ended ? "the run ended before it finished starting" : sentence);
    else
        connection_tell(c, c->open_ask, &t);
    c->asked = false;
    forget(c);
}

static const struct channel_ops ops = {.heard = heard, .over = over};

void proxy_open(struct connection *c, uint64_t ask, const char *run)
{
    const Orrery__Status *status = external_find(c->runs, run);
    struct channel *channel = status ? external_call(c->runs, run, &ops, c) : NULL;
    if (!channel) {
        connection_refuse(c, ask, "that run has ended");
        return;
    }
    c->proxy = must_alloc(1, sizeof *c->proxy);
    c->proxy->channel = channel;
    c->proxy->recording = must_copy(status->recording);
    strncpy(c->proxy->run, run, sizeof c->proxy->run - 1);
    c->open_ask = ask;
    c->asked = true;
    Orrery__Open open = ORRERY__OPEN__INIT;
    Orrery__Ask asked = ORRERY__ASK__INIT;
    open.run = c->proxy->run;
    asked.id = ask;
    asked.kind_case = ORRERY__ASK__KIND_OPEN;
    asked.open = &open;
    external_ask(channel, &asked);
}

void proxy_ask(struct connection *c, const Orrery__Ask *ask)
{
    if (channel_waiting(c->proxy->channel) > ASKED_MAX)
        connection_refuse(c, ask->id, "the run is not responding: its process may be suspended");
    else
        external_ask(c->proxy->channel, ask);
}

const char *proxy_recording(const struct connection *c)
{
    return c->proxy ? c->proxy->recording : NULL;
}

void proxy_pump(struct connection *c)
{
    if (c->proxy)
        channel_listen(c->proxy->channel, true);
}

void proxy_end(struct connection *c)
{
    if (!c->proxy)
        return;
    c->asked = false;
    forget(c);
}
