/* One instance of Paxos for each key (Lamport, "Paxos Made Simple", 2001). Every node is both a
 * proposer and an acceptor. With the argument "announce", a proposer tells its peers the result. */
#include "../mistake.h"

enum { PHASE_TIMEOUT_MS = 300, BACKOFF_MS = 20, DOUBLINGS_MAX = 4, GIVE_UP_MS = 1900 };
enum { MINUTE_MS = 60000 };
enum { BUCKETS = 1024, RECORD_SIZE = 200 };

enum phase { IDLE, PREPARING, ACCEPTING };

/* Ballot 0 means that there is no vote. */
struct vote {
    long long ballot, value;
};

struct client {
    struct message *request;
    long long since;
    struct client *next;
};

struct instance {
    long long key;
    struct instance *next;
    bool decided;
    long long chosen;

    /* The acceptor */
    long long promised;
    struct vote accepted;

    /* The proposer */
    struct client *clients; /* The newest request comes first. */
    enum phase phase;
    long long ballot, highest_seen, value, timer;
    int failures, n_replies;
    bool replied[NODES_MAX];
    struct vote reports[NODES_MAX];
};

static struct instance *instances[BUCKETS];

static long long field(struct json body, const char *name)
{
    return json_int(json_get(body, name));
}

static long long max(long long a, long long b)
{
    return a > b ? a : b;
}

static int node_index(const char *name)
{
    int index = 0;
    while (strcmp(node.ids[index], name) != 0)
        index++;
    return index;
}

static struct instance *instance_of(struct json body)
{
    const long long key = field(body, "key");
    struct instance **x = &instances[key % BUCKETS];
    while (*x && (*x)->key != key)
        x = &(*x)->next;
    if (!*x) {
        *x = orrery_resize(NULL, sizeof **x);
        **x = (struct instance){.key = key};
    }
    return *x;
}

/* --- the disk --- */

/* The disk completes appends in order, so callbacks run in the order of the changes. */
static void persist(const struct instance *x, reply_fn *callback, void *context)
{
    char record[RECORD_SIZE];
    (void)snprintf(
        record, sizeof record,
        "{\"key\":%lld,\"promised\":%lld,\"accepted\":%lld,\"value\":%lld,\"ballot\":%lld}", x->key,
        x->promised, x->accepted.ballot, x->accepted.value, x->ballot);
    disk_append(record, callback, context);
}

static void on_loaded(const struct message *reply, void *init)
{
    for (struct json record = {0}; json_next(json_get(reply->body, "values"), &record);) {
        struct instance *x = instance_of(record);
        x->promised = field(record, mistake("promise-not-persisted") ? "accepted" : "promised");
        if (!mistake("accept-not-persisted"))
            x->accepted = (struct vote){field(record, "accepted"), field(record, "value")};
        if (!mistake("reuse-ballot"))
            x->ballot = field(record, "ballot");
    }
    node_reply(init, "{}");
    free(init);
}

static void on_init(const struct message *init)
{
    disk_load(on_loaded, message_copy(init));
}

/* --- the acceptor --- */

struct answer {
    struct message *request;
    const char *type;
    struct vote vote;
};

static void send_answer(const struct message *reply, void *context)
{
    (void)reply;
    struct answer *a = context;
    node_send(a->request->src, a->type,
              "{\"key\":%lld,\"ballot\":%lld,\"accepted\":%lld,\"value\":%lld}",
              field(a->request->body, "key"), field(a->request->body, "ballot"), a->vote.ballot,
              a->vote.value);
    free(a->request);
    free(a);
}

static void answer_when_durable(const struct instance *x, const struct message *request,
                                const char *type)
{
    struct answer *a = orrery_resize(NULL, sizeof *a);
    *a = (struct answer){message_copy(request), type, x->accepted};
    const bool early =
        mistake(strcmp(type, "promise") == 0 ? "promise-before-sync" : "accept-before-sync");
    persist(x, early ? NULL : send_answer, a);
    if (early)
        send_answer(NULL, a);
}

static void reject(const struct instance *x, const struct message *request)
{
    node_send(request->src, "rejected", "{\"key\":%lld,\"ballot\":%lld,\"promised\":%lld}", x->key,
              field(request->body, "ballot"), x->promised);
}

static void on_prepare(const struct message *request)
{
    struct instance *x = instance_of(request->body);
    const long long ballot = field(request->body, "ballot");
    if (ballot < x->promised + mistake("strict-promises")) {
        reject(x, request);
        return;
    }
    x->promised = ballot;
    answer_when_durable(x, request, "promise");
}

static void on_accept(const struct message *request)
{
    struct instance *x = instance_of(request->body);
    const long long ballot = field(request->body, "ballot");
    if (ballot < x->promised && !mistake("accept-below-promise")) {
        reject(x, request);
        return;
    }
    if (!mistake("promise-not-raised"))
        x->promised = max(x->promised, ballot);
    x->accepted = (struct vote){ballot, field(request->body, "value")};
    answer_when_durable(x, request, "accepted");
}

/* --- the proposer --- */

static void start_ballot(void *instance);

/* Answers the clients if the key is decided, and otherwise those that have waited too long. */
static void answer_clients(struct instance *x)
{
    for (struct client **link = &x->clients, *c; (c = *link);) {
        if (x->decided) {
            node_reply(c->request, "{\"value\":%lld}", x->chosen);
        } else if (node_now() - c->since >= (mistake("definite-error") ? 0 : GIVE_UP_MS) &&
                   x->failures > 0) {
            node_reply_error(c->request,
                             mistake("definite-error") ? ERROR_TEMPORARILY_UNAVAILABLE
                                                       : ERROR_TIMEOUT,
                             "no ballot succeeded");
        } else {
            link = &c->next;
            continue;
        }
        *link = c->next;
        free(c->request);
        free(c);
    }
}

static void learn(struct instance *x, long long value)
{
    x->decided = true;
    x->chosen = value;
    x->phase = IDLE;
    node_cancel(x->timer);
    answer_clients(x);
}

static void decide(struct instance *x, long long value)
{
    learn(x, value);
    for (int i = 0; i < node.count && mistake("announce"); i++)
        node_send(node.ids[i], "decided", "{\"key\":%lld,\"value\":%lld}", x->key, value);
}

static void abandon_ballot(void *instance)
{
    struct instance *x = instance;
    const int limit_ms = BACKOFF_MS << (x->failures < DOUBLINGS_MAX ? x->failures : DOUBLINGS_MAX);
    x->failures++;
    x->phase = IDLE;
    node_cancel(x->timer);
    answer_clients(x);
    if (x->clients && !mistake("no-retry"))
        x->timer = node_after(mistake("no-backoff") ? 0 : (long long)(node_random() * limit_ms),
                              start_ballot, x);
}

static void decide_alone(void *instance)
{
    struct instance *x = instance;
    decide(x, x->value);
}

static void start_phase(struct instance *x, enum phase phase)
{
    x->phase = phase;
    x->n_replies = 0;
    memset(x->replied, 0, sizeof x->replied);
    node_cancel(x->timer);
    if (mistake("peer-timeout"))
        x->timer = node_after(MINUTE_MS, decide_alone, x);
    else
        x->timer =
            node_after(mistake("patient") ? 2 * MINUTE_MS : PHASE_TIMEOUT_MS, abandon_ballot, x);
    for (int i = 0; i < node.count; i++)
        if (phase == PREPARING)
            node_send(node.ids[i], "prepare", "{\"key\":%lld,\"ballot\":%lld}", x->key, x->ballot);
        else
            node_send(node.ids[i], "accept", "{\"key\":%lld,\"ballot\":%lld,\"value\":%lld}",
                      x->key, x->ballot, x->value);
}

static void on_ballot_durable(const struct message *reply, void *instance)
{
    (void)reply;
    struct instance *x = instance;
    if (!x->decided)
        start_phase(x, PREPARING);
}

/* No two nodes share a ballot, because the remainder identifies the node. */
static void start_ballot(void *instance)
{
    struct instance *x = instance;
    const long long round = max(x->ballot, x->highest_seen) / node.count + 1;
    x->ballot = round * node.count + (mistake("shared-ballots") ? 0 : node_index(node.id));
    x->value = field(x->clients->request->body, "value");
    persist(x, mistake("ballot-before-sync") ? NULL : on_ballot_durable, x);
    if (mistake("ballot-before-sync"))
        start_phase(x, PREPARING);
}

static void on_propose(const struct message *request)
{
    struct instance *x = instance_of(request->body);
    struct client *c = orrery_resize(NULL, sizeof *c);
    *c = (struct client){message_copy(request), node_now(), x->clients};
    x->clients = c;
    if (x->decided) {
        answer_clients(x);
    } else if (!c->next) {
        x->failures = 0;
        start_ballot(x);
    } else if (x->phase == ACCEPTING && mistake("joins-ballot")) {
        x->value = field(request->body, "value");
        start_phase(x, ACCEPTING);
    }
}

/* Records an acceptor's reply. Returns the instance if that completes a quorum, or else NULL. */
static struct instance *count_reply(const struct message *reply, enum phase phase)
{
    struct instance *x = instance_of(reply->body);
    const int from = node_index(reply->src);
    const bool in_phase = mistake("any-phase") ? x->phase != IDLE : x->phase == phase;
    const bool any_ballot = mistake(phase == PREPARING ? "old-promises" : "old-accepts");
    if (!in_phase || (field(reply->body, "ballot") != x->ballot && !any_ballot) ||
        (x->replied[from] && !mistake("reply-counted-twice")))
        return NULL;
    x->replied[from] = true;
    x->reports[x->n_replies++] =
        (struct vote){field(reply->body, "accepted"), field(reply->body, "value")};
    return x->n_replies == (mistake("wait-for-all") ? node.count : node.count / 2 + 1) ? x : NULL;
}

static int count_reports(const struct instance *x, struct vote vote, bool in_any_ballot)
{
    int count = 0;
    for (const struct vote *v = x->reports; v < x->reports + x->n_replies; v++)
        count += v->ballot && v->value == vote.value && (in_any_ballot || v->ballot == vote.ballot);
    return count;
}

static struct vote pick_report(const struct instance *x)
{
    struct vote best = {0};
    for (const struct vote *v = x->reports; v < x->reports + x->n_replies; v++) {
        const int lead = mistake("most-frequent")
                             ? count_reports(x, *v, true) - count_reports(x, best, true)
                             : 0;
        if (lead > 0 || (lead == 0 && v->ballot > best.ballot))
            best = *v;
    }
    return best;
}

static void on_promise(const struct message *reply)
{
    struct instance *x = count_reply(reply, PREPARING);
    if (!x)
        return;
    const struct vote report = mistake("own-value") ? (struct vote){0} : pick_report(x);
    if (report.ballot)
        x->value = report.value;
    /* A value that a majority has accepted in one ballot is already chosen. */
    if (count_reports(x, report, mistake("count-across-ballots")) > node.count / 2)
        decide(x, report.value);
    else
        start_phase(x, ACCEPTING);
}

static void on_accepted(const struct message *reply)
{
    struct instance *x = count_reply(reply, ACCEPTING);
    if (x)
        decide(x, x->value);
}

static void on_rejected(const struct message *reply)
{
    struct instance *x = instance_of(reply->body);
    x->highest_seen = max(x->highest_seen, field(reply->body, "promised"));
    if (x->phase != IDLE && field(reply->body, "ballot") == x->ballot)
        abandon_ballot(x);
}

static void on_decided(const struct message *message)
{
    struct instance *x = instance_of(message->body);
    if (!x->decided)
        learn(x, field(message->body, "value"));
}

int main(int argc, char **argv)
{
    choose_mistake(argc, argv);
    node_on("init", on_init);
    node_on("propose", on_propose);
    node_on("prepare", on_prepare);
    node_on("accept", on_accept);
    node_on("promise", on_promise);
    node_on("accepted", on_accepted);
    node_on("rejected", on_rejected);
    node_on("decided", on_decided);
    return node_run();
}
