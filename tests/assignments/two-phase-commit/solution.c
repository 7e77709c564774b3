/* Two-phase commit with presumed abort. A read is a transaction that adds 0 to every account. The
 * program's optional argument names a mistake to make. */
#include "../mistake.h"

enum { OPENING_BALANCE = 100, VOTE_TIMEOUT_MS = 700, ASK_EVERY_MS = 250 };
enum { LONG_VOTE_TIMEOUT_MS = 65000 }; /* This outlasts the mistake disk-timeout. */

/* What this node knows about a transaction, as a participant and as its coordinator. */
struct transaction {
    long long id;
    enum { NEW, PREPARING, PREPARED, FINISHED } state;
    long long delta, prepared_at;
    char coordinator[NAME_SIZE];

    enum { ABORT, UNDECIDED, COMMIT } decision; /* An unknown transaction has aborted. */
    struct message *client;
    int missing_votes;
    struct text balances;
};

static long long balance = OPENING_BALANCE;
static struct transaction *lock; /* The transaction that holds this node's account, or NULL. */

static struct transaction *find(struct json object)
{
    static struct transaction **all;
    static long long n;
    long long id = json_int(json_get(object, "txn"));
    if (id >= n) {
        all = orrery_resize(all, (size_t)(2 * id + 1) * sizeof *all);
        while (n <= 2 * id)
            all[n++] = NULL;
    }
    if (!all[id]) {
        all[id] = calloc(1, sizeof *all[id]);
        all[id]->id = id;
    }
    return all[id];
}

static void save(struct transaction *t, const char *type, reply_fn *then)
{
    char record[2 * NAME_SIZE + 100];
    snprintf(record, sizeof record,
             "{\"type\":\"%s\",\"txn\":%lld,\"delta\":%lld,\"coordinator\":\"%s\"}", type, t->id,
             t->delta, t->coordinator);
    disk_append(record, then, t);
}

/* ---- The participant ---- */

static void vote_yes(const struct message *reply, void *context)
{
    struct transaction *t = context;
    (void)reply;
    if (t->state != PREPARING)
        return;
    t->state = PREPARED;
    t->prepared_at = node_now();
    if (!mistake("vote-not-reported"))
        node_event("prepared", "{\"txn\":%lld}", t->id);
    node_send(t->coordinator, "vote", "{\"txn\":%lld,\"balance\":%lld}", t->id, balance);
}

static void on_prepare(const struct message *m)
{
    struct transaction *t = find(m->body);
    if (t->state != NEW)
        return;
    t->delta = json_int(json_get(m->body, "delta"));
    if (t->delta == 0 && mistake("read-without-locks")) {
        t->state = FINISHED;
        node_send(m->src, "vote", "{\"txn\":%lld,\"balance\":%lld}", t->id, balance);
    } else if (lock) {
        t->state = FINISHED;
        node_send(m->src, "vote", "{\"txn\":%lld}", t->id);
    } else {
        lock = t;
        t->state = PREPARING;
        snprintf(t->coordinator, NAME_SIZE, "%s", m->src);
        if (mistake("vote-not-saved"))
            vote_yes(NULL, t);
        else
            save(t, "prepared", vote_yes);
    }
}

static void release(struct transaction *t, bool commit)
{
    balance += commit ? t->delta : 0;
    t->state = FINISHED;
    lock = NULL;
}

/* The outcome is reported before it is saved. If a crash loses the record, the node is in doubt
 * again and learns the same outcome. The next transaction's record is behind it on the disk. */
static void finish(struct transaction *t, bool commit)
{
    if (t == lock) {
        node_event(commit ? "committed" : "aborted", "{\"txn\":%lld}", t->id);
        save(t, commit ? "committed" : "aborted", NULL);
        release(t, commit);
    }
    t->state = FINISHED;
}

static void on_outcome(const struct message *m)
{
    finish(find(m->body), strcmp(m->type, "commit") == 0);
}

static void ask_for_outcome(void *unused)
{
    (void)unused;
    if (!lock || lock->state != PREPARED || node_now() - lock->prepared_at < ASK_EVERY_MS)
        return;
    if (mistake("abort-after-yes") ||
        (mistake("gives-up-late") && node_now() - lock->prepared_at > 20000))
        finish(lock, false);
    else if (!mistake("never-asks"))
        node_send(lock->coordinator, "ask", "{\"txn\":%lld}", lock->id);
}

/* ---- The coordinator ---- */

static bool takes_part(const struct message *client, const char *name, long long *delta)
{
    *delta = json_int(json_get(client->body, "amount"));
    *delta *=
        json_is(json_get(client->body, "to"), name) - json_is(json_get(client->body, "from"), name);
    return *delta != 0 || strcmp(client->type, "read") == 0;
}

static void announce(struct transaction *t, bool commit)
{
    long long delta;
    t->decision = commit ? COMMIT : ABORT;
    for (int i = 0; i < node.count; i++)
        if (takes_part(t->client, node.ids[i], &delta))
            node_send(node.ids[i], commit ? "commit" : "abort", "{\"txn\":%lld}", t->id);
    if (!commit)
        node_reply_error(t->client, ERROR_TXN_CONFLICT, "a participant did not vote yes");
    else if (strcmp(t->client->type, "read") == 0)
        node_reply(t->client, "{\"balances\":{%s}}", t->balances.data + 1);
    else
        node_reply(t->client, "{}");
    free(t->client);
    free(t->balances.data);
}

static void on_decision_saved(const struct message *reply, void *t)
{
    (void)reply;
    announce(t, true);
}

static void on_vote_timeout(void *context)
{
    struct transaction *t = context;
    if (t->decision == UNDECIDED && t->missing_votes > 0)
        announce(t, false);
}

static void on_vote(const struct message *m)
{
    struct transaction *t = find(m->body);
    struct json reported = json_get(m->body, "balance");
    char member[NAME_SIZE + 4];
    snprintf(member, sizeof member, ",\"%s\":", m->src);
    if (t->decision != UNDECIDED || strstr(t->balances.data, member))
        return;
    if (!reported.length) {
        announce(t, false);
        return;
    }
    text_add(&t->balances, "%s%.*s", member, JSON_ARG(reported));
    if (--t->missing_votes > 0)
        return;
    save(t, "decided", mistake("tell-before-log") ? NULL : on_decision_saved);
    if (mistake("tell-before-log"))
        announce(t, true);
}

static void on_ask(const struct message *m)
{
    const struct transaction *t = find(m->body);
    if (t->decision != UNDECIDED || mistake("undecided-means-abort"))
        node_send(m->src, t->decision == COMMIT ? "commit" : "abort", "{\"txn\":%lld}", t->id);
}

static void on_client(const struct message *request)
{
    struct transaction *t = find(request->body);
    long long delta;
    t->client = message_copy(request);
    t->decision = UNDECIDED;
    text_add(&t->balances, "%s", "");
    for (int i = 0; i < node.count; i++) {
        if (!takes_part(request, node.ids[i], &delta))
            continue;
        t->missing_votes++;
        node_send(node.ids[i], "prepare", "{\"txn\":%lld,\"delta\":%lld}", t->id, delta);
    }
    node_after(mistake("patient") ? LONG_VOTE_TIMEOUT_MS : VOTE_TIMEOUT_MS, on_vote_timeout, t);
}

/* ---- Recovery ---- */

static void on_loaded(const struct message *reply, void *init)
{
    for (struct json record = {0}; json_next(json_get(reply->body, "values"), &record);) {
        struct transaction *t = find(record);
        struct json type = json_get(record, "type");
        if (json_is(type, "decided")) {
            t->decision = COMMIT;
            continue;
        }
        t->delta = json_int(json_get(record, "delta"));
        json_string(json_get(record, "coordinator"), t->coordinator, NAME_SIZE);
        t->state = PREPARED;
        lock = t;
        if (!json_is(type, "prepared"))
            release(t, json_is(type, "committed"));
    }
    if (!mistake("ready-before-load"))
        node_reply(init, "{}");
    free(init);
    node_every(ASK_EVERY_MS, ask_for_outcome, NULL);
}

static void on_init(const struct message *request)
{
    disk_load(on_loaded, message_copy(request));
    if (mistake("ready-before-load"))
        node_reply(request, "{}");
}

int main(int argc, char **argv)
{
    choose_mistake(argc, argv);
    node_on("init", on_init);
    node_on("transfer", on_client);
    node_on("read", on_client);
    node_on("prepare", on_prepare);
    node_on("vote", on_vote);
    node_on("commit", on_outcome);
    node_on("abort", on_outcome);
    node_on("ask", on_ask);
    return node_run();
}
