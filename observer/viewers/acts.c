#include "viewers/acts.h"

#include "base/now.h"
#include "base/wire.h"
#include "cluster/units.h"
#include "timeline/recording/record.h"
#include "timeline/sentence.h"
#include "viewers/redis_answer.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

static const uint64_t patience_ns = 1000000000;
/* How long an `ask` command waits for the node's reply. */
static const uint64_t answer_patience_ns = 3000000000;
static const struct bytes no_reply;

/* Field numbers of orrery.Reply. */
enum { REPLY_CLIENT = 1, REPLY_REQUEST = 2, REPLY_BODY = 4 };

/* Tells the viewer that its command has completed. `reply` is the node's response to an `ask`
 * command, and is empty for other commands. */
static void send_done(struct viewer *v, uint64_t ask, const char *sentence, uint64_t ordinal,
                      struct bytes reply)
{
    struct buf notice = {0}, outcome = {0};
    struct entry e;
    /* An acknowledged command must be in the recording, even if the observer is killed next. */
    struct recorder *recorder = timeline_recorder(v->of->timeline);
    if (recorder)
        recorder_settle(recorder);
    if (bytes_equal(reply, bytes_str("$-1\r\n"))) {
        buf_printf(&outcome, ". It returned no value");
    } else if (reply.len > 0) {
        buf_printf(&outcome, ". It replied: ");
        redis_format_reply(reply, false, &outcome);
    }
    if (timeline_get(v->of->timeline, ordinal, &e)) {
        timeline_sentence(v->of->timeline, &e, &notice);
        buf_append(&notice, buf_bytes(&outcome));
    }
    buf_append(&notice, bytes_of("", 1));
    Orrery__Done done = ORRERY__DONE__INIT;
    done.sentence = (char *)(uintptr_t)sentence;
    done.ordinal = ordinal;
    done.notice = (char *)notice.base;
    Orrery__Tell tell = ORRERY__TELL__INIT;
    tell.kind_case = ORRERY__TELL__KIND_DONE;
    tell.done = &done;
    viewer_send_reply(v, ask, &tell);
    buf_free(&notice);
    buf_free(&outcome);
}

void acts_run_command(struct viewer *v, uint64_t ask, const Orrery__Act *act)
{
    struct viewers *all = v->of;
    char line[600] = "";
    uint64_t seq = 0;
    if (all->ops->act(all->run, act, &seq, line, sizeof line) < 0) {
        viewer_send_error(v, ask, line);
        return;
    }
    /* Use the command's event number if it is already known, which can happen in a simulation. */
    uint64_t ordinal = all->operated_seq == seq ? all->operated_ordinal : 0;
    /* Detect an `ask` command, which must wait for the node's reply. A prefix test is enough,
     * because `line` is in canonical form. */
    bool asks = strncmp(line, "ask ", 4) == 0;
    if ((ordinal && !asks) || all->n_waiting == ACTS_WAITING_MAX) {
        send_done(v, ask, line, ordinal, no_reply);
        return;
    }
    struct act_waiting *w = &all->waiting[all->n_waiting++];
    *w = (struct act_waiting){.seq = seq,
                              .viewer = v,
                              .ask = ask,
                              .since_ns = now_awake(),
                              .ordinal = ordinal,
                              .asks = asks};
    snprintf(w->line, sizeof w->line, "%s", line);
}

void acts_cancel_replies(const struct viewer *v)
{
    for (size_t i = 0; i < v->of->n_waiting; i++)
        if (v->of->waiting[i].viewer == v)
            v->of->waiting[i].viewer = NULL;
}

static void complete_command(struct viewers *all, size_t i, const char *sentence, uint64_t ordinal,
                             struct bytes reply)
{
    struct act_waiting w = all->waiting[i];
    all->waiting[i] = all->waiting[--all->n_waiting];
    if (w.viewer)
        send_done(w.viewer, w.ask, sentence ? sentence : w.line, ordinal, reply);
}

/* Returns whether redis-cli would print the reply as raw text, as for "ask n1 info raft". */
static bool has_raw_text_reply(const char *line)
{
    static const char *const those[] = {"info", "client list", "client info"};
    const char *request = strchr(line + strlen("ask "), ' ');
    for (size_t i = 0; request && i < sizeof those / sizeof those[0]; i++)
        if (strncasecmp(request + 1, those[i], strlen(those[i])) == 0)
            return true;
    return false;
}

static void handle_node_reply(struct viewers *all, struct bytes reply)
{
    if (wire_number(reply, REPLY_CLIENT) != CLIENT_YOURS)
        return;
    uint64_t request = wire_number(reply, REPLY_REQUEST);
    for (size_t i = 0; i < all->n_waiting; i++)
        if (all->waiting[i].asks && all->waiting[i].seq == request) {
            struct buf said = {0};
            redis_format_reply(wire_bytes(reply, REPLY_BODY),
                               has_raw_text_reply(all->waiting[i].line), &said);
            buf_append(&said, bytes_of("", 1));
            complete_command(all, i, (const char *)said.base, all->waiting[i].ordinal,
                             wire_bytes(reply, REPLY_BODY));
            buf_free(&said);
            return;
        }
}

/* Completes an `ask` command to a user's program, which the workload's clients have carried out. */
static void handle_clients_answer(struct viewers *all, const struct entry *e)
{
    enum { TEXT = 1, NUMBER = 2, REFUSED = 3 };
    const struct schema_type *type = timeline_trace_type(all->timeline, e);
    if (!type || strcmp(schema_name(type), "workload.Answered") != 0)
        return;
    const struct bytes answer = trace_body(e->head.payload);
    char text[600];
    text_clean(text, sizeof text, wire_bytes(answer, TEXT));
    for (size_t i = 0; i < all->n_waiting; i++) {
        struct act_waiting *w = &all->waiting[i];
        if (!w->asks || w->seq != wire_number(answer, NUMBER))
            continue;
        if (w->viewer && wire_number(answer, REFUSED)) {
            viewer_send_error(w->viewer, w->ask, text);
            w->viewer = NULL;
        }
        complete_command(all, i, text, w->ordinal, no_reply);
        return;
    }
}

void viewers_complete_commands_on_event(struct viewers *all, const struct entry *e)
{
    if (all->n_waiting > 0 && e->head.body == ORRERY__EVENT__BODY_TRACE)
        handle_clients_answer(all, e);
    if (all->n_waiting > 0 && e->head.body == ORRERY__EVENT__BODY_REPLY)
        handle_node_reply(all, e->head.payload);
    if (e->node != 0 || e->head.body != ORRERY__EVENT__BODY_OPERATOR)
        return;
    all->operated_seq = e->head.seq;
    all->operated_ordinal = e->ordinal;
    for (size_t i = 0; i < all->n_waiting; i++)
        if (all->waiting[i].seq == e->head.seq) {
            all->waiting[i].ordinal = e->ordinal;
            if (!all->waiting[i].asks)
                complete_command(all, i, NULL, e->ordinal, no_reply);
            return;
        }
}

void acts_check_timeouts(struct viewers *all)
{
    uint64_t now = now_awake();
    for (size_t i = all->n_waiting; i > 0; i--) {
        const struct act_waiting *w = &all->waiting[i - 1];
        if (now - w->since_ns > (w->asks ? answer_patience_ns : patience_ns))
            complete_command(all, i - 1, w->asks ? "no reply yet after 3 s" : NULL, w->ordinal,
                             no_reply);
    }
}
