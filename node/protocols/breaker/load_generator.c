/* An open-loop load generator. It keeps sending requests at the configured rate, however slowly the
 * services respond. */
#include "state.h"

#include "base/check.h"
#include "codec/resp.h"

/* A chain of added services counts only once it has a database. */
static uint32_t count_chains(const struct service *service)
{
    uint32_t founded = (service->n_founders - 1 + CHAIN_LENGTH - 1) / CHAIN_LENGTH;
    uint32_t complete = (service->n_members - 1) / CHAIN_LENGTH;
    uint32_t n = founded > complete ? founded : complete;
    return n < CHAINS_MAX ? n : CHAINS_MAX;
}

/* Returns the first service of a chain. Here, chains are numbered from 0. */
static node_id edge_node(const struct service *service, uint32_t chain)
{
    return service->members[1 + chain * CHAIN_LENGTH];
}

/* Returns a random duration of 0.5 to 1.5 times the interval. Evenly spaced requests would
 * synchronize with the timeouts that free the thread pool slots. */
static nsec jittered_interval(nsec interval, struct out *out)
{
    return interval == NSEC_NEVER ? NSEC_NEVER : interval / 2 + out_random(out, interval + 1);
}

void load_reschedule(struct service *service, struct out *out)
{
    nsec buy = jittered_interval(service->settings.purchase_interval, out),
         look = jittered_interval(service->settings.page_view_interval, out);
    bool is_generator = service->role == BREAKER__ROLE__LOAD;
    service->load.next_purchase_at =
        is_generator && buy != NSEC_NEVER ? service->now + buy : NSEC_NEVER;
    service->load.next_page_view_at =
        is_generator && look != NSEC_NEVER ? service->now + look : NSEC_NEVER;
}

static void emit_request_ended(const struct service *service, const struct pending_call *call,
                               uint32_t chain, Breaker__Outcome outcome, node_id origin,
                               struct out *out)
{
    Breaker__Ended m = BREAKER__ENDED__INIT;
    m.number = call->number;
    m.kind = call->kind;
    m.edge = edge_node(service, chain);
    m.outcome = outcome;
    m.by = origin;
    m.took_ns = service->now - call->sent_at;
    out_trace(out, &m.base);
}

static struct pending_call *find_pending_call(struct service *service, uint64_t number)
{
    struct pending_call *call = &service->load.pending[number % PENDING_MAX];
    return call->number == number && call->waiting_chains ? call : NULL;
}

/* Sends the same request with the same deadline to every chain, so that chains with and without a
 * breaker can be compared. */
static void send_to_all_chains(struct service *service, Breaker__Kind kind, struct out *out)
{
    struct load_generator *load = &service->load;
    struct pending_call *call = &load->pending[(load->sent + 1) % PENDING_MAX];
    uint32_t n = count_chains(service);
    node_id to[CHAINS_MAX];
    /* Skip the request if too many are outstanding or there is no chain. */
    if (call->waiting_chains || n == 0)
        return;
    *call = (struct pending_call){++load->sent, kind, service->now,
                                  service->now + service->settings.timeout, (1u << n) - 1};
    Breaker__Asked event = BREAKER__ASKED__INIT;
    event.number = call->number;
    event.kind = kind;
    out_trace(out, &event.base);
    Breaker__Call c = BREAKER__CALL__INIT;
    Breaker__Message m = BREAKER__MESSAGE__INIT;
    c.id = c.number = call->number;
    c.kind = kind;
    c.until_ns = call->deadline;
    m.kind_case = BREAKER__MESSAGE__KIND_CALL;
    m.call = &c;
    for (uint32_t i = 0; i < n; i++)
        to[i] = edge_node(service, i);
    out_send_many(out, to, n, TRANSPORT_STREAM, &m.base);
}

/* Reports the response from one chain of services, unless the request has already timed out. */
void load_handle_result(struct service *service, node_id from, const Breaker__Result *result,
                        struct out *out)
{
    struct pending_call *call = find_pending_call(service, result->id);
    for (uint32_t i = 0; call && i < count_chains(service); i++)
        if (edge_node(service, i) == from && call->waiting_chains >> i & 1) {
            call->waiting_chains &= ~(1u << i);
            emit_request_ended(service, call, i, result->outcome, result->by, out);
        }
}

/* Reports a timeout for each chain that has not responded by the request's deadline. */
static void expire_requests(struct service *service, struct out *out)
{
    struct load_generator *load = &service->load;
    for (; load->oldest <= load->sent && out_has_room(out); load->oldest++) {
        struct pending_call *call = find_pending_call(service, load->oldest);
        if (call && call->deadline > service->now)
            return;
        for (uint32_t i = 0; call && i < count_chains(service); i++)
            if (call->waiting_chains >> i & 1)
                emit_request_ended(service, call, i, BREAKER__OUTCOME__LATE, service->self, out);
        if (call)
            call->waiting_chains = 0;
    }
}

/* Sets *at to the time of the next request. After a pause, the generator skips the missed requests
 * instead of sending them in a burst. */
static void schedule_next_request(nsec *at, nsec interval, nsec now, struct out *out)
{
    nsec wait = jittered_interval(interval, out);
    *at = now - *at < wait ? *at + wait : now + wait;
}

/* Expires overdue requests, and sends the next purchase and page view when they are due. */
void load_run_timers(struct service *service, struct out *out)
{
    struct load_generator *load = &service->load;
    expire_requests(service, out);
    if (service->now >= load->next_purchase_at) {
        send_to_all_chains(service, BREAKER__KIND__BUY, out);
        schedule_next_request(&load->next_purchase_at, service->settings.purchase_interval,
                              service->now, out);
    }
    if (service->now >= load->next_page_view_at) {
        send_to_all_chains(service, BREAKER__KIND__LOOK, out);
        schedule_next_request(&load->next_page_view_at, service->settings.page_view_interval,
                              service->now, out);
    }
}

/* Runs a command such as `look` or `buy 10`. Returns an error message or NULL. */
const char *load_handle_user_command(struct service *service, const struct input *in,
                                     struct out *out)
{
    int64_t n = 1;
    if (service->role != BREAKER__ROLE__LOAD)
        return "only the load generator, which is the first node, sends requests";
    if (in->order.n > 1 ||
        (in->order.n == 1 && (!resp_number(in->order.words[0], &n) || n < 1 || n > BURST_MAX)))
        return "buy and look take a number of requests from 1 to 50, for example: buy 10";
    Breaker__Kind kind =
        resp_word_is(in->order.verb, "look") ? BREAKER__KIND__LOOK : BREAKER__KIND__BUY;
    for (int64_t i = 0; i < n; i++)
        send_to_all_chains(service, kind, out);
    return NULL;
}

nsec load_deadline(const struct service *service)
{
    const struct load_generator *load = &service->load;
    const struct pending_call *call = &load->pending[load->oldest % PENDING_MAX];
    nsec at = earlier(load->next_purchase_at, load->next_page_view_at);
    if (load->oldest > load->sent)
        return at;
    return earlier(at, call->waiting_chains ? call->deadline : service->now);
}
