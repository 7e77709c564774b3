#include "cli/common/headless_replay.h"

#include "cli/common/cli.h"

#include "base/check.h"
#include "session/script/play.h"

#include <stdio.h>
#include <unistd.h>
#include <uv.h>

struct replay {
    uv_loop_t loop;
    const struct headless_replay_options *config;
    struct session *session;
    struct past *past;
    bool up, ended;
    char sentence[600];
};

char *headless_replay_join(const struct opt_list *commands)
{
    static struct buf lines;
    buf_clear(&lines);
    for (size_t i = 0; i < commands->n; i++)
        buf_printf(&lines, "%s%s", i ? "\n" : "", commands->items[i]);
    buf_append(&lines, bytes_of("", 1));
    return (char *)lines.base;
}

static void on_ready(void *ctx, bool up, const char *sentence)
{
    struct replay *replay = ctx;
    snprintf(replay->sentence, sizeof replay->sentence, "%s", sentence);
    replay->up = up && run_script_act_now(replay->session, replay->config->lines, replay->sentence,
                                          sizeof replay->sentence);
    if (!replay->up)
        session_end(replay->session);
}

static void stop_at_target_time(void *ctx)
{
    struct replay *replay = ctx;
    struct cluster *c = session_cluster(replay->session);
    uint64_t now = cluster_now(c);
    /* Also stop if time is frozen, because the cluster would never reach the target time. */
    bool still = c->ops->still && c->ops->still(c);
    if (!still &&
        (double)now < (double)past_forked(replay->past)->at_ns + replay->config->length_ns)
        return;
    if (replay->config->on_target_reached)
        replay->config->on_target_reached(replay->session);
    session_end(replay->session);
}

static void on_ended(void *ctx)
{
    ((struct replay *)ctx)->ended = true;
}

static int report_and_free(struct replay *replay, const struct session_options *o)
{
    const char *recording = session_recording(replay->session);
    int code = replay->up ? EXIT_DONE : cli_fail(EXIT_BAD_USAGE, "%s", replay->sentence);
    if (replay->up)
        replay->config->print_result(replay->session, replay->past);
    if (session_trouble(replay->session)[0])
        cli_fail(0, "%s", session_trouble(replay->session));
    if (!replay->up && *recording && !o->recording)
        unlink(recording);
    session_free(replay->session);
    return code;
}

int headless_replay_run(const struct headless_replay_options *config,
                        struct session_options *options)
{
    static struct replay replay;
    char why[600];
    replay.config = config;
    replay.past = options->past;
    options->rushed = true;
    options->ready = on_ready;
    options->ticked = stop_at_target_time;
    options->ended = on_ended;
    options->ctx = &replay;
    CHECK(uv_loop_init(&replay.loop) == 0);
    replay.session = session_new(&replay.loop, options, why, sizeof why);
    replay.ended = !replay.session;
    while (uv_run(&replay.loop, UV_RUN_ONCE) && !replay.ended) {
    }
    int code =
        replay.session ? report_and_free(&replay, options) : cli_fail(EXIT_BAD_USAGE, "%s", why);
    uv_run(&replay.loop, UV_RUN_DEFAULT);
    CHECK(uv_loop_close(&replay.loop) == 0);
    return code;
}
