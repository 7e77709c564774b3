/* Sends the single requests that the user asks for, such as `ask n1 write 0 7`.
 *
 * The checkers rely on each workload's conventions, such as unique values and increasing
 * transaction IDs. A request is therefore drawn from the workload's own generator, and the user may
 * replace only the fields that rpc.arguments lists. */
#include "clients.h"

#include "codec/resp.h"
#include "retry.h"

#include <string.h>
#include <strings.h>

enum { DRAWS_PER_WORKER = 128, TYPES_MAX = 8, ANSWER_MAX = 500, NUMBER_MAX = 1000000000 };

struct request {
    node_id node;
    struct bytes type;
    const struct bytes *arguments;
    uint32_t n_arguments;
    struct worker *worker;
    const struct rpc *rpc;
    const struct rpc *others[TYPES_MAX]; /* The other types that the generator has produced. */
    struct buf fields, why;
};

void clients_answer_ask(uint64_t command, struct bytes text, bool refused, struct out *out)
{
    struct buf excerpt = {0};
    reply_excerpt(text, ANSWER_MAX, &excerpt);
    *buf_extend(&excerpt, 1) = '\0';
    Workload__Answered m = WORKLOAD__ANSWERED__INIT;
    m.text = (char *)excerpt.base;
    m.number = command;
    m.refused = refused;
    out_trace(out, &m.base);
    buf_free(&excerpt);
}

static bool draw_for_worker(struct clients *c, struct worker *w, struct random *r,
                            struct request *q)
{
    for (int i = 0; i < DRAWS_PER_WORKER; i++) {
        buf_clear(&q->fields);
        q->rpc = c->workload->generate(c, w, r, &q->fields);
        q->worker = w;
        if (resp_word_is(q->type, q->rpc->type))
            return true;
        size_t k = 0;
        while (k < TYPES_MAX - 1 && q->others[k] && strcmp(q->others[k]->type, q->rpc->type) != 0)
            k++;
        q->others[k] = q->rpc;
    }
    return false;
}

static void put_usage(const struct rpc *rpc, struct buf *into)
{
    buf_printf(into, "%s", rpc->type);
    if (rpc->arguments)
        buf_printf(into, " [%s]", rpc->arguments);
}

/* Finds an idle worker of the node that can send this type of request. */
static bool draw_request(struct clients *c, struct request *q)
{
    struct random r = random_split(c->settings.seed, 2 * c->next_index++ + 1);
    for (struct worker *w = c->workers; w < c->workers + c->n_workers; w++)
        if (w->node == q->node && !w->rpc && !w->delayed && draw_for_worker(c, w, &r, q))
            return true;
    if (!q->others[0]) {
        buf_printf(&q->why, "no client of that node is idle; wait for a reply or a timeout");
        return false;
    }
    buf_printf(&q->why, "the clients cannot send '");
    reply_excerpt(q->type, ROSTER_NAME_SIZE, &q->why);
    for (size_t k = 0; k < TYPES_MAX && q->others[k]; k++) {
        buf_printf(&q->why, "%s", k ? ", " : "'; choose from: ");
        put_usage(q->others[k], &q->why);
    }
    return false;
}

/* Returns the position of a field among the request's arguments, or their number if it is absent.
 */
static uint32_t argument_position(const struct rpc *rpc, struct bytes field)
{
    uint32_t position = 0;
    for (const char *at = rpc->arguments; at && *at; position++) {
        size_t length = strcspn(at, " ");
        if (length == field.len && strncasecmp(at, (const char *)field.base, length) == 0)
            break;
        at += length + (at[length] == ' ');
    }
    return position;
}

/* Appends the user's word in place of a generated value, which is a number or a node's name. */
static bool put_argument(const struct clients *c, struct request *q, const struct json *generated,
                         uint32_t position)
{
    const struct bytes word = q->arguments[position];
    bool is_name = generated->type == JSON_STRING;
    node_id node = roster_lane(&c->roster, word);
    int64_t number, least = c->workload == &workload_pn_counter ? -NUMBER_MAX : 0;
    if (is_name && node >= 1 && node <= c->roster.nodes &&
        (position == 0 || !bytes_equal(word, q->arguments[position - 1]))) {
        json_quote(word, &q->fields);
        return true;
    }
    if (!is_name && resp_number(word, &number) && number >= least && number <= NUMBER_MAX) {
        buf_printf(&q->fields, "%lld", (long long)number);
        return true;
    }
    if (is_name)
        buf_printf(&q->why, "expected the names of two different nodes, but got '");
    else
        buf_printf(&q->why, "expected an integer from %lld to %d, but got '", (long long)least,
                   NUMBER_MAX);
    reply_excerpt(word, ROSTER_NAME_SIZE, &q->why);
    buf_printf(&q->why, "'");
    return false;
}

static bool apply_arguments(const struct clients *c, struct request *q, struct out *out)
{
    if (q->n_arguments != argument_position(q->rpc, bytes_str(""))) {
        buf_printf(&q->why, "wrong number of arguments; the request is: ");
        put_usage(q->rpc, &q->why);
        return false;
    }
    struct buf text = {0};
    bool valid = true;
    buf_printf(&text, "{%.*s}", (int)q->fields.len - 1, (const char *)q->fields.base + 1);
    buf_clear(&q->fields);
    const struct json *generated = json_parse(out->arena, buf_bytes(&text), 1, NULL);
    for (const struct json *f = generated ? generated->first : NULL; f && valid; f = f->next) {
        uint32_t position = argument_position(q->rpc, f->key);
        buf_printf(&q->fields, ",\"%.*s\":", (int)f->key.len, (const char *)f->key.base);
        if (position < q->n_arguments)
            valid = put_argument(c, q, f, position);
        else
            buf_append(&q->fields, f->raw);
    }
    buf_free(&text);
    return valid;
}

/* A client that retries belongs to no node, so any idle worker can send the request. */
static bool build_retrying_request(struct clients *c, struct request *q)
{
    int64_t number = 0;
    q->worker = c->workers;
    while (q->worker < c->workers + c->n_workers && q->worker->rpc)
        q->worker++;
    if (q->n_arguments > 1 || (q->n_arguments == 1 && (!resp_number(q->arguments[0], &number) ||
                                                       number < 0 || number > NUMBER_MAX))) {
        buf_printf(&q->why, "expected at most one argument, which is an integer from 0 to %d",
                   NUMBER_MAX);
    } else if (q->worker == c->workers + c->n_workers) {
        buf_printf(&q->why, "no client is idle; wait for a reply");
    } else {
        c->next_index++;
        q->worker->node = q->node;
        q->rpc = retry_build_manual(c, q->worker, q->type, (uint32_t)number, &q->fields, &q->why);
    }
    return q->rpc != NULL;
}

static bool build_request(struct clients *c, struct request *q, struct out *out)
{
    if (c->settings.retry_ms)
        return build_retrying_request(c, q);
    return draw_request(c, q) && (q->n_arguments == 0 || apply_arguments(c, q, out));
}

void clients_handle_ask(struct clients *c, const struct input *in, struct out *out)
{
    struct request q = {0};
    if (in->order.n >= 2)
        q = (struct request){.node = roster_lane(&c->roster, in->order.words[0]),
                             .type = in->order.words[1],
                             .arguments = in->order.words + 2,
                             .n_arguments = in->order.n - 2};
    if (q.node < 1 || q.node > c->roster.nodes) {
        buf_printf(&q.why, "expected a node and a request, as in 'ask n1 read'");
    } else if (c->phase != WORKLOAD__PHASE__STARTED) {
        buf_printf(&q.why, "the clients %s",
                   c->phase == WORKLOAD__PHASE__WAITING ? "are still waiting for the nodes to start"
                                                        : "have stopped sending requests");
    } else if (build_request(c, &q, out)) {
        q.worker->manual = true;
        q.worker->command = in->order.number;
        q.worker->index = c->next_index - 1;
        clients_send_request(c, q.worker, q.rpc, &q.fields, out);
    }
    if (q.why.len > 0)
        clients_answer_ask(in->order.number, buf_bytes(&q.why), true, out);
    buf_free(&q.fields);
    buf_free(&q.why);
}
