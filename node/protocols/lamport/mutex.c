/* Distributed mutual exclusion without a coordinator: the lock is granted in the order of the
 * requests' timestamps. This file has the parts that mutex_lamport.c and mutex_ricart_agrawala.c
 * share. */
#include "protocols/lamport/state.h"

#include <string.h>

uint32_t other_processes(const struct lamport *process)
{
    uint32_t others = 0;
    for (uint32_t i = 0; i < PROCESSES_MAX; i++)
        if (process->peers[i].known && i != process_index(process, process->self))
            others |= 1u << i;
    return others;
}

/* Returns true if the peer's request precedes this process's request. The process index breaks ties
 * between timestamps, so all processes agree on one total order. */
bool mutex_peer_has_priority(const struct lamport *process, uint32_t index)
{
    uint64_t other = process->peers[index].request_time;
    return other &&
           (other < process->request_time ||
            (other == process->request_time && index < process_index(process, process->self)));
}

/* Sends the lock request to a set of processes. A resent request keeps its original timestamp, so
 * it keeps its position in the queue. */
static void send_lock_request(struct lamport *process, uint32_t to, struct out *out)
{
    Lamport__Request request = LAMPORT__REQUEST__INIT;
    Lamport__Message m = LAMPORT__MESSAGE__INIT;
    m.kind_case = LAMPORT__MESSAGE__KIND_REQUEST;
    m.request = &request;
    request.asks = process->request_time;
    send_with_timestamp(process, to, "asks", &m, out);
    for (uint32_t i = 0; i < PROCESSES_MAX; i++)
        if (to >> i & 1)
            process->peers[i].resend_at = process->now + process->settings->again_ms * NSEC_PER_MS;
}

/* Requests the lock from every other process (Lamport's rule 1). The timestamp of the send event
 * determines the request's priority. Returns an error message or NULL. */
const char *mutex_request(struct lamport *process, struct out *out)
{
    if (process->request_time)
        return process->holds_lock ? "it is inside" : "it has asked, and waits";
    process->request_time = lamport_next(process->clocks.lamport, 0, process->settings->adds);
    process->requested_at = process->now;
    send_lock_request(process, other_processes(process), out);
    Lamport__Asked m = LAMPORT__ASKED__INIT;
    m.number = process->request_time;
    out_trace(out, &m.base);
    return NULL;
}

/* Replies to a peer's request. The reply repeats this process's own pending request, in case that
 * was lost. */
void mutex_send_reply(struct lamport *process, uint32_t index, struct out *out)
{
    Lamport__Answer answer = LAMPORT__ANSWER__INIT;
    Lamport__Message m = LAMPORT__MESSAGE__INIT;
    m.kind_case = LAMPORT__MESSAGE__KIND_ANSWER;
    m.answer = &answer;
    answer.to = process->peers[index].request_time;
    answer.asks = process->request_time;
    process->peers[index].reply_deferred = false;
    send_with_timestamp(process, 1u << index, "answers", &m, out);
}

/* Leaves the critical section and notifies the peers, so that the next request can be granted.
 * Returns an error message or NULL. */
const char *mutex_release(struct lamport *process, struct out *out)
{
    if (!process->holds_lock)
        return "it is not inside";
    Lamport__Left m = LAMPORT__LEFT__INIT;
    m.number = process->request_time;
    out_trace(out, &m.base);
    process->request_time = 0;
    process->holds_lock = false;
    for (uint32_t i = 0; i < PROCESSES_MAX; i++)
        process->peers[i].is_new = false;
    process->algorithm->on_release(process, out);
    return NULL;
}

/* Updates the sender's entry in the request queue. A request adds the entry, and a release removes
 * it (Lamport's rules 2 and 4). */
void mutex_handle_message(struct lamport *process, node_id from, const Lamport__Message *m,
                          struct out *out)
{
    uint32_t index = process_index(process, from);
    struct peer *peer = &process->peers[index];
    bool is_request = m->kind_case == LAMPORT__MESSAGE__KIND_REQUEST;
    bool is_reply = m->kind_case == LAMPORT__MESSAGE__KIND_ANSWER;
    /* Lamport's paper assumes reliable FIFO channels, but connections here can break. Ignore a
     * message that a later one has overtaken. */
    if (m->stamp->number < peer->latest_time && !process->reordering)
        return;
    if (m->stamp->number > peer->latest_time)
        peer->latest_time = m->stamp->number;
    if (!is_reply)
        peer->request_time = is_request ? m->request->asks : 0;
    else if (!process->reordering)
        peer->request_time = m->answer->asks;
    if (is_reply)
        peer->replied_to = m->answer->to;
    /* A new process never saw the holder's request, so its own may have a lower timestamp. It must
     * not hear from the holder until the lock is released. */
    if (is_request && peer->is_new)
        peer->reply_deferred = true;
    else if (is_request)
        process->algorithm->on_request(process, index, out);
}

/* Returns the set of peers that this process must still wait for. */
static uint32_t blocking_peers(const struct lamport *process)
{
    uint32_t blockers = 0,
             others = process->request_time && !process->holds_lock ? other_processes(process) : 0;
    for (uint32_t i = 0; i < PROCESSES_MAX; i++)
        if (others >> i & 1 && process->algorithm->must_wait_for(process, i))
            blockers |= 1u << i;
    return blockers;
}

/* Takes the lock once no peer can have an earlier pending request. Requests are totally ordered, so
 * this is true for at most one process at a time. */
static void enter_critical_section(struct lamport *process, struct out *out)
{
    process->holds_lock = true;
    process->release_at = process->settings->inside_ms
                              ? process->now + process->settings->inside_ms * NSEC_PER_MS
                              : NSEC_NEVER;
    record_local_event(process, LAMPORT__WHAT__DO, "enters", NODE_NONE, out);
    Lamport__Entered m = LAMPORT__ENTERED__INIT;
    m.number = process->request_time;
    m.waited_ns = process->now - process->requested_at;
    out_trace(out, &m.base);
}

/* Lists the known requests in timestamp order. Ricart-Agrawala has no release messages, so it lists
 * only this process's request and those that it has deferred. */
void mutex_sorted_queue(const struct lamport *process, struct request_queue *into)
{
    uint32_t self = process_index(process, process->self);
    *into = (struct request_queue){.blockers = blocking_peers(process)};
    for (uint32_t i = 0; i < PROCESSES_MAX; i++) {
        uint64_t request_time = i == self ? process->request_time : process->peers[i].request_time;
        if (!request_time || (process->algorithm == &mutex_ricart_agrawala && i != self &&
                              !process->peers[i].reply_deferred))
            continue;
        uint32_t at = into->n++;
        for (; at > 0 && into->times[at - 1] > request_time; at--) {
            into->times[at] = into->times[at - 1];
            into->nodes[at] = into->nodes[at - 1];
        }
        into->times[at] = request_time;
        into->nodes[at] = process->first + i;
    }
}

void mutex_queue_to_message(const struct lamport *process, const struct request_queue *queue,
                            struct queue_message *into)
{
    lamport__queue__init(&into->queue);
    into->queue.queue = into->list;
    into->queue.lacks = into->lacks;
    for (uint32_t i = 0; i < queue->n; i++) {
        lamport__claim__init(&into->claims[i]);
        into->claims[i].node = queue->nodes[i];
        into->claims[i].number = queue->times[i];
        into->list[into->queue.n_queue++] = &into->claims[i];
    }
    for (uint32_t i = 0; i < PROCESSES_MAX; i++)
        if (queue->blockers >> i & 1)
            into->lacks[into->queue.n_lacks++] = process->first + i;
}

static void emit_queue_if_changed(struct lamport *process, struct out *out)
{
    struct request_queue queue;
    struct queue_message m;
    mutex_sorted_queue(process, &queue);
    if (memcmp(&queue, &process->reported_queue, sizeof queue) == 0)
        return;
    process->reported_queue = queue;
    mutex_queue_to_message(process, &queue, &m);
    out_trace(out, &m.queue.base);
}

/* Releases the lock when its time is up, resends overdue requests, and takes the lock if there is
 * no peer left to wait for. Every peer must respond, so one crashed process stalls all new
 * requests. */
void mutex_advance(struct lamport *process, struct out *out)
{
    if (process->holds_lock && process->now >= process->release_at)
        (void)mutex_release(process, out);
    uint32_t overdue = 0, blockers = blocking_peers(process);
    for (uint32_t i = 0; i < PROCESSES_MAX; i++)
        if (blockers >> i & 1 && process->now >= process->peers[i].resend_at)
            overdue |= 1u << i;
    if (overdue)
        send_lock_request(process, overdue, out);
    emit_queue_if_changed(process, out);
    if (process->request_time && !process->holds_lock && !blockers)
        enter_critical_section(process, out);
}

nsec mutex_deadline(const struct lamport *process)
{
    nsec due = process->holds_lock ? process->release_at : NSEC_NEVER;
    uint32_t blockers = blocking_peers(process);
    for (uint32_t i = 0; i < PROCESSES_MAX; i++)
        if (blockers >> i & 1 && process->peers[i].resend_at < due)
            due = process->peers[i].resend_at;
    return due;
}
