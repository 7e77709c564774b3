/* Other locks, which replace some handlers of solution.c. */

/* --- A central server: the first node keeps a queue, in `deferred`. --- */

static void central_lock(const struct message *request)
{
    client = message_copy(request);
    missing = 1;
    node_send(node.ids[0], "request", "{}");
}

static void central_request(const struct message *request)
{
    strcpy(deferred[n_deferred++], request->src);
    if (n_deferred == 1)
        node_send(deferred[0], "permit", "{}");
}

static void central_unlock(const struct message *request)
{
    node_send(node.ids[0], "release", "{}");
    node_reply(request, "{}");
}

static void central_release(const struct message *release)
{
    (void)release;
    memmove(deferred, deferred + 1, (size_t)--n_deferred * sizeof *deferred);
    if (n_deferred > 0)
        node_send(deferred[0], "permit", "{}");
}

/* --- Lamport's lock (1978). It needs ordered links, so each message has a sequence number. --- */

enum { WINDOW = 64 };

static struct peer {
    long long request_ts, heard_ts; /* The former is 0 unless the peer wants the lock. */
    long long sent, delivered;
    struct message *early[WINDOW];
} peers[NODES_MAX];

static void lamport_send(int to, const char *type)
{
    node_send(node.peers[to], type, "{\"ts\":%lld,\"seq\":%lld}", clock_time, peers[to].sent++);
}

static void lamport_try(void)
{
    for (int i = 0; i < node.peer_count; i++)
        if (peers[i].heard_ts <= my_ts ||
            (peers[i].request_ts && !goes_before(peers[i].request_ts, node.peers[i])))
            return;
    if (missing)
        node_reply(client, "{}");
    missing = 0;
}

static void lamport_lock(const struct message *request)
{
    client = message_copy(request);
    my_ts = ++clock_time;
    missing = 1;
    for (int i = 0; i < node.peer_count; i++)
        lamport_send(i, "request");
    lamport_try();
}

static void lamport_unlock(const struct message *request)
{
    clock_time++;
    for (int i = 0; i < node.peer_count; i++)
        lamport_send(i, "release");
    node_reply(request, "{}");
}

static void lamport_deliver(int from, const struct message *m)
{
    long long ts = peers[from].heard_ts = json_int(json_get(m->body, "ts"));
    clock_time = 1 + (ts > clock_time ? ts : clock_time);
    if (strcmp(m->type, "request") == 0) {
        peers[from].request_ts = ts;
        lamport_send(from, "ack");
    } else if (strcmp(m->type, "release") == 0) {
        peers[from].request_ts = 0;
        if (mistake("acknowledges-releases"))
            lamport_send(from, "ack");
    }
    lamport_try();
}

static void lamport_receive(const struct message *m)
{
    int from = 0;
    while (strcmp(node.peers[from], m->src) != 0)
        from++;
    struct peer *p = &peers[from];
    long long seq =
        mistake("lamport-unordered") ? p->delivered : json_int(json_get(m->body, "seq"));
    p->early[seq % WINDOW] = message_copy(m);
    for (struct message **next; *(next = &p->early[p->delivered % WINDOW]); p->delivered++) {
        lamport_deliver(from, *next);
        free(*next);
        *next = NULL;
    }
}

/* --- Two locks that rely on timing. --- */

enum { SLOT_MS = 100, LEASE_MS = 1000, LONG_LEASE_MS = 300000 };

static void grant_in_slot(void *unused)
{
    (void)unused;
    node_reply(client, "{}");
}

static void wait_for_slot(const struct message *request)
{
    const long long round_ms = (long long)SLOT_MS * node.count;
    client = message_copy(request);
    node_after(round_ms - (node_now() + SLOT_MS * atoll(node.id + 1)) % round_ms, grant_in_slot,
               NULL);
}

static void stop_waiting(void *ts)
{
    if (client && missing > 0 && my_ts == (long long)(size_t)ts) {
        missing = 0;
        node_reply(client, "{}");
    }
}

static void lock_with_lease(const struct message *request)
{
    on_lock(request);
    node_after(mistake("lease") ? LEASE_MS : LONG_LEASE_MS, stop_waiting, (void *)(size_t)my_ts);
}

static void choose_alternative(void)
{
    if (mistake("time-slots")) {
        node_on("lock", wait_for_slot);
    } else if (mistake("lease") || mistake("long-lease")) {
        node_on("lock", lock_with_lease);
    } else if (mistake("central-server")) {
        node_on("lock", central_lock);
        node_on("request", central_request);
        node_on("unlock", central_unlock);
        node_on("release", central_release);
    } else if (mistake("lamport") || mistake("lamport-unordered")) {
        node_on("lock", lamport_lock);
        node_on("unlock", lamport_unlock);
        node_on("request", lamport_receive);
        node_on("ack", lamport_receive);
        node_on("release", lamport_receive);
    }
}
