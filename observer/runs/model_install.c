/* Installs the pretrained model for a browser, by running `orrery model install` as a child
 * process. The installation continues if the browser disconnects. */
#include "runs/runs_internal.h"

#include "base/must.h"
#include "io/program.h"

#include <stdlib.h>
#include <string.h>

enum { STDERR_MAX = 2000 };

struct installing {
    struct connection *connection; /* NULL if the browser has disconnected. */
    uint64_t ask;
    struct buf errors;
};

static void forward_progress(void *ctx, struct bytes part)
{
    const struct installing *i = ctx;
    Orrery__Tell t = ORRERY__TELL__INIT;
    t.kind_case = ORRERY__TELL__KIND_MODEL_PROGRESS;
    t.model_progress = (ProtobufCBinaryData){part.len, (uint8_t *)(uintptr_t)part.base};
    if (i->connection)
        connection_tell(i->connection, i->ask, &t);
}

static void collect_errors(void *ctx, struct bytes part)
{
    struct installing *i = ctx;
    if (i->errors.len < STDERR_MAX)
        buf_append(&i->errors, part);
}

static void report_result(void *ctx, bool succeeded)
{
    static const char prefix[] = "orrery: ";
    struct installing *i = ctx;
    buf_append(&i->errors, bytes_of("", 1));
    const char *message = strstr((const char *)i->errors.base, prefix);
    if (i->connection) {
        i->connection->installing = NULL;
        if (succeeded)
            connection_done(i->connection, i->ask, "");
        else
            connection_refuse(i->connection, i->ask,
                              message ? message + strlen(prefix) : "the installation was stopped");
    }
    buf_free(&i->errors);
    free(i);
}

void connection_install_model(struct connection *c, uint64_t ask)
{
    static const struct program_ops ops = {forward_progress, collect_errors, report_result};
    if (c->installing) {
        connection_refuse(c, ask, "the model is already being installed");
        return;
    }
    c->installing = must_alloc(1, sizeof *c->installing);
    *c->installing = (struct installing){.connection = c, .ask = ask};
    (void)program_run(c->runs->loop, (const char *const[]){"model", "install", "--json", NULL},
                      &ops, c->installing);
}

void installing_detach(struct connection *c)
{
    if (c->installing)
        c->installing->connection = NULL;
}
