/* Raft, as in figure 2 of the paper. This program solves all three stages. Its optional argument
 * names a mistake to make. */
#include "../mistake.h"

enum { HEARTBEAT_MS = 100, ELECTION_MS = 300, BATCH_MAX = 64, KEYS_MAX = 4096, NOBODY = -1 };

struct entry {
    long long term;
    char *command;          /* The body of the client's request. */
    struct message *client; /* Only on the node that received the request. */
};

static enum { FOLLOWER, CANDIDATE, LEADER } role;
static long long term, election_timer;
static int self, voted_for = NOBODY, leader = NOBODY, votes;
static bool has_voted[NODES_MAX];

static struct entry *entries; /* Entry 0 is a sentinel with term 0. */
static long long last_index, commit_index, next_index[NODES_MAX], match_index[NODES_MAX];

static struct {
    bool exists;
    long long value;
} store[KEYS_MAX];

static long long number(const struct message *m, const char *key)
{
    return json_int(json_get(m->body, key));
}

static int node_index(const char *name)
{
    int i = 0;
    while (strcmp(node.ids[i], name) != 0)
        i++;
    return i;
}

static const char *quoted_name(int i)
{
    static char text[NAME_SIZE + 2];
    snprintf(text, sizeof text, "\"%s\"", node.ids[i == NOBODY ? 0 : i]);
    return i == NOBODY ? "null" : text;
}

/* ---- The log and the disk ---- */

static void truncate_log(long long keep)
{
    for (; last_index > keep; last_index--) {
        free(entries[last_index].command);
        free(entries[last_index].client);
    }
}

static void put_entry(long long index, long long entry_term, struct json command)
{
    truncate_log(index - 1);
    entries = orrery_resize(entries, (size_t)(index + 1) * sizeof *entries);
    entries[++last_index] =
        (struct entry){entry_term, strndup(command.text, (size_t)command.length), NULL};
}

static void print_entries(struct text *t, long long from, long long to)
{
    text_add(t, "[");
    for (long long i = from; i <= to; i++)
        text_add(t, "%s{\"term\":%lld,\"command\":%s}", i > from ? "," : "", entries[i].term,
                 entries[i].command);
    text_add(t, "]");
}

/* Stores the entries from index `first` on. Returns the first index that changed. */
static long long merge_entries(long long first, struct json list, long long *last)
{
    long long changed = 0;
    *last = first - 1;
    for (struct json item = {0}; json_next(list, &item);) {
        long long entry_term = json_int(json_get(item, "term"));
        if (++*last <= last_index && ((entries[*last].term == entry_term &&
                                       !(mistake("rewrite-uncommitted") && *last > commit_index)) ||
                                      mistake("keep-conflicts")))
            continue;
        changed = changed ? changed : *last;
        put_entry(*last, entry_term, json_get(item, "command"));
    }
    return changed ? changed : last_index + 1;
}

/* What to do once the state is durable. The disk completes appends in order. */
struct pending {
    void (*then)(const struct pending *p);
    long long term, index;
    long long last_index, last_term; /* The end of the log that is being saved. */
    int peer;
    bool early; /* A mistake skips the wait for the disk. */
};

static struct {
    long long term;
    int voted_for, waiting;
} saved = {.voted_for = NOBODY};

static void report_stored(long long index, long long entry_term)
{
    static int calls;
    if (mistake("with-stored") || (mistake("stored-only-at-start") && calls++ == 0))
        node_event("stored", "{\"last_index\":%lld,\"last_term\":%lld}", index, entry_term);
    if (mistake("unrelated-stored"))
        node_event("stored", "{\"entries\":%lld}", index);
}

static void on_durable(const struct message *reply, void *context)
{
    struct pending *p = context;
    (void)reply;
    saved.waiting--;
    report_stored(p->last_index, p->last_term);
    if (p->then)
        p->then(p);
    free(p);
}

/* Saves the term, the vote and the entries from index `first` on. */
static void persist(long long first, struct pending next)
{
    bool unchanged = first > last_index && saved.term == term && saved.voted_for == voted_for;
    next.term = term;
    next.last_index = last_index;
    next.last_term = entries[last_index].term;
    if ((unchanged && (saved.waiting == 0 || mistake("repeated-ack-before-sync"))) ||
        (first <= last_index && mistake("ack-before-sync")) || next.early) {
        next.then(&next);
        next.then = NULL;
        if (unchanged)
            return;
    }
    struct text record = {0};
    text_add(&record, "{\"term\":%lld,\"vote\":%d,\"first\":%lld,\"entries\":", term,
             mistake("vote-not-saved") ? NOBODY : voted_for, first);
    print_entries(&record, first, mistake("log-not-saved") ? 0 : last_index);
    text_add(&record, "}");
    saved.term = term;
    saved.voted_for = voted_for;
    saved.waiting++;
    disk_append(record.data, on_durable, memcpy(malloc(sizeof next), &next, sizeof next));
    free(record.data);
}

/* ---- The key-value store ---- */

static void execute(struct json command, const struct message *client)
{
    static const struct message nobody = {.body = {"", 0}};
    struct json type = json_get(command, "type");
    long long key = json_int(json_get(command, "key")) % KEYS_MAX;
    client = client ? client : &nobody;
    if (!json_is(type, "write") && !store[key].exists) {
        node_reply_error(client, ERROR_KEY_DOES_NOT_EXIST, "no such key");
    } else if (json_is(type, "read")) {
        node_reply(client, "{\"value\":%lld}", store[key].value);
    } else if (json_is(type, "cas") && store[key].value != json_int(json_get(command, "from"))) {
        node_reply_error(client, ERROR_PRECONDITION_FAILED, "the value differs");
    } else {
        store[key].exists = true;
        store[key].value = json_int(json_get(command, json_is(type, "cas") ? "to" : "value"));
        node_reply(client, "{}");
    }
}

static void apply_up_to(long long index)
{
    while (commit_index < index) {
        const struct entry *e = &entries[++commit_index];
        node_event("applied", "{\"index\":%lld,\"entry_term\":%lld,\"command\":%s}", commit_index,
                   e->term, e->command);
        execute(json_at(e->command), e->client);
    }
}

/* ---- Replication ---- */

static void send_entries(int peer)
{
    long long previous = next_index[peer] - 1;
    struct text list = {0};
    print_entries(&list, previous + 1,
                  last_index < previous + BATCH_MAX ? last_index : previous + BATCH_MAX);
    node_send(node.ids[peer], "append_entries",
              "{\"term\":%lld,\"prev_index\":%lld,\"prev_term\":%lld,\"entries\":%s,"
              "\"commit\":%lld}",
              term, previous, entries[previous].term, list.data, commit_index);
    free(list.data);
}

static void replicate(void *unused)
{
    (void)unused;
    for (int i = 0; role == LEADER && i < node.count; i++)
        if (i != self)
            send_entries(i);
}

static void record_match(int peer, long long index)
{
    match_index[peer] = index > match_index[peer] ? index : match_index[peer];
    for (long long n = match_index[peer]; n > commit_index; n--) {
        int replicas = 0;
        for (int i = 0; i < node.count; i++)
            replicas += match_index[i] >= n;
        replicas += mistake("commit-on-half") && node.count % 2 == 0;
        replicas -= mistake("majority-plus-one");
        if (replicas > node.count / 2 && (entries[n].term == term || mistake("commit-old-terms"))) {
            node_event("committed", "{\"term\":%lld,\"index\":%lld,\"entry_term\":%lld}", term, n,
                       entries[n].term);
            apply_up_to(n);
        }
    }
}

static void count_own_copy(const struct pending *p)
{
    if (role == LEADER && p->term == term)
        record_match(self, p->index);
}

static void relay_reply(const struct message *reply, void *request)
{
    if (reply->error != ERROR_NONE)
        node_reply_error(request, ERROR_TIMEOUT, "the leader reported an error");
    else if (strcmp(reply->type, "read_ok") == 0)
        node_reply(request, "{\"value\":%lld}", number(reply, "value"));
    else
        node_reply(request, "{}");
    free(request);
}

static void on_client(const struct message *request)
{
    if (role != LEADER && leader != NOBODY && request->src[0] == 'c' &&
        mistake("forwards-blindly")) {
        node_rpc(node.ids[leader], request->type, NO_TIMEOUT, relay_reply, message_copy(request),
                 "{\"key\":%lld,\"value\":%lld,\"from\":%lld,\"to\":%lld}", number(request, "key"),
                 number(request, "value"), number(request, "from"), number(request, "to"));
        return;
    }
    if (role != LEADER) {
        node_reply_error(request, ERROR_TEMPORARILY_UNAVAILABLE, "not the leader");
        return;
    }
    if (mistake("local-reads") && strcmp(request->type, "read") == 0) {
        execute(request->body, request);
        return;
    }
    put_entry(last_index + 1, term, request->body);
    if (mistake("reply-before-commit") && strcmp(request->type, "write") == 0)
        node_reply(request, "{}");
    else
        entries[last_index].client = message_copy(request);
    persist(last_index, (struct pending){.then = count_own_copy,
                                         .index = last_index,
                                         .early = mistake("leader-counts-unsynced")});
    replicate(NULL);
}

/* ---- Elections ---- */

static void start_election(void *unused);

static void reset_election_timer(void)
{
    long long extra = mistake("fixed-timeout") ? 0 : (long long)(node_random() * ELECTION_MS);
    node_cancel(election_timer);
    election_timer = node_after(ELECTION_MS + extra, start_election, NULL);
}

/* Adopts a higher term. Returns whether the message belongs to the current term. */
static bool observe_term(const struct message *m)
{
    if (number(m, "term") > term && !(role == LEADER && mistake("never-steps-down"))) {
        term = number(m, "term");
        for (long long i = commit_index + 1; mistake("refuse-pending") && i <= last_index; i++)
            if (entries[i].client)
                node_reply_error(entries[i].client, ERROR_TEMPORARILY_UNAVAILABLE,
                                 "not the leader");
        role = FOLLOWER;
        voted_for = leader = NOBODY;
    }
    return number(m, "term") == term;
}

static void count_vote(int voter)
{
    votes += !has_voted[voter] || mistake("count-duplicates");
    has_voted[voter] = true;
    if (role != CANDIDATE || !has_voted[self] || mistake("never-wins") ||
        votes < (mistake("unanimous") ? node.count : node.count / 2 + !mistake("half-is-enough")))
        return;
    role = LEADER;
    leader = self;
    node_event("elected", "{\"term\":%lld,\"last_index\":%lld,\"last_term\":%lld}", term,
               last_index, entries[last_index].term);
    for (int i = 0; i < node.count; i++) {
        next_index[i] = last_index + 1;
        match_index[i] =
            mistake("assume-next-matches") && i == (self + 1) % node.count ? last_index + 1 : 0;
    }
    replicate(NULL);
}

static void request_votes(const struct pending *p)
{
    if (role != CANDIDATE || p->term != term)
        return;
    node_event("voted", "{\"term\":%lld,\"for\":\"%s\"}", term, node.id);
    for (int i = 0; i < node.peer_count; i++)
        node_send(node.peers[i], "request_vote",
                  "{\"term\":%lld,\"last_index\":%lld,\"last_term\":%lld}", term, last_index,
                  entries[last_index].term);
    count_vote(self);
}

static void start_election(void *unused)
{
    (void)unused;
    reset_election_timer();
    if (role == LEADER || (mistake("fixed-leader") && self != 0))
        return;
    term++;
    role = CANDIDATE;
    voted_for = self;
    leader = NOBODY;
    votes = 0;
    memset(has_voted, 0, sizeof has_voted);
    persist(last_index + 1, (struct pending){.then = request_votes});
}

static void send_vote(const struct pending *p)
{
    const long long vote_term = mistake("vote-in-new-term") ? term : p->term;
    node_event("voted", "{\"term\":%lld,\"%s\":\"%s\"}", vote_term,
               mistake("wrong-field") ? "candidate" : "for", node.ids[p->peer]);
    if (!mistake("vote-not-sent"))
        node_send(node.ids[p->peer], "vote", "{\"term\":%lld}", vote_term);
}

static void on_request_vote(const struct message *m)
{
    int candidate = node_index(m->src);
    long long lead =
        mistake("longer-log-wins") ? 0 : number(m, "last_term") - entries[last_index].term;
    bool up_to_date =
        lead > 0 ||
        (lead == 0 && number(m, "last_index") + mistake("one-entry-behind") >= last_index);
    if (!observe_term(m) || !(up_to_date || mistake("no-election-restriction")))
        return;
    if ((voted_for != NOBODY && voted_for != candidate && !mistake("vote-twice")) ||
        mistake("never-votes"))
        return;
    voted_for = candidate;
    reset_election_timer();
    persist(last_index + 1, (struct pending){.then = send_vote,
                                             .peer = candidate,
                                             .early = mistake("vote-before-sync")});
}

static void on_vote(const struct message *m)
{
    if (observe_term(m) || mistake("stale-vote"))
        count_vote(node_index(m->src));
}

static void on_get_leader(const struct message *request)
{
    node_reply(request, "{\"term\":%lld,\"leader\":%s}", term, quoted_name(leader));
}

/* ---- AppendEntries ---- */

static void acknowledge(const struct pending *p)
{
    node_send(node.ids[p->peer], "appended", "{\"term\":%lld,\"index\":%lld}",
              mistake("ack-in-new-term") ? term : p->term, p->index);
}

static void on_append_entries(const struct message *m)
{
    long long previous = number(m, "prev_index"), last;
    bool current = observe_term(m) || mistake("obeys-old-leader");
    if (current) {
        role = FOLLOWER;
        leader = node_index(m->src);
        if (!mistake("heartbeat-ignored"))
            reset_election_timer();
    }
    if (!current || mistake("always-rejects") || previous > last_index ||
        entries[previous].term != number(m, "prev_term")) {
        /* Committed entries are known to match, so the leader can continue after them. */
        node_send(m->src, "rejected", "{\"term\":%lld,\"index\":%lld}", term, commit_index);
        return;
    }
    long long changed = merge_entries(previous + 1, json_get(m->body, "entries"), &last);
    if (mistake("always-truncates") && last >= commit_index)
        truncate_log(last);
    persist(changed, (struct pending){.then = acknowledge, .index = last, .peer = leader});
    apply_up_to(number(m, "commit") < last ? number(m, "commit") : last);
}

static void on_appended(const struct message *m)
{
    int peer = node_index(m->src);
    if (!(observe_term(m) || mistake("stale-ack")) || role != LEADER)
        return;
    record_match(peer, number(m, "index"));
    if (next_index[peer] <= match_index[peer])
        next_index[peer] = match_index[peer] + 1;
}

static void on_rejected(const struct message *m)
{
    int peer = node_index(m->src);
    long long known =
        number(m, "index") > match_index[peer] ? number(m, "index") : match_index[peer];
    if (observe_term(m) && role == LEADER && mistake("retries-every-rejection")) {
        next_index[peer] -= next_index[peer] > 1;
        send_entries(peer);
        return;
    }
    if (!observe_term(m) || role != LEADER || known + 1 >= next_index[peer] ||
        mistake("no-backtracking"))
        return;
    next_index[peer] = mistake("one-step-per-heartbeat") ? next_index[peer] - 1 : known + 1;
    if (!mistake("one-step-per-heartbeat"))
        send_entries(peer);
}

/* ---- Starting ---- */

static void on_loaded(const struct message *reply, void *init)
{
    long long last;
    for (struct json record = {0}; json_next(json_get(reply->body, "values"), &record);) {
        saved.term = term = json_int(json_get(record, "term"));
        saved.voted_for = voted_for = (int)json_int(json_get(record, "vote"));
        merge_entries(mistake("replay-appends") ? last_index + 1
                                                : json_int(json_get(record, "first")),
                      json_get(record, "entries"), &last);
    }
    node_event("recovered", "{\"term\":%lld,\"voted_for\":%s,\"last_index\":%lld}", term,
               quoted_name(voted_for), last_index);
    report_stored(last_index, entries[last_index].term);
    node_reply(init, "{}");
    free(init);
    reset_election_timer();
    node_every(HEARTBEAT_MS, replicate, NULL);
}

static void on_init(const struct message *request)
{
    self = node_index(node.id);
    entries = calloc(1, sizeof *entries);
    disk_load(on_loaded, message_copy(request));
}

int main(int argc, char **argv)
{
    choose_mistake(argc, argv);
    node_on("init", on_init);
    node_on("get_leader", on_get_leader);
    node_on("read", on_client);
    node_on("write", on_client);
    node_on("cas", on_client);
    node_on("request_vote", on_request_vote);
    node_on("vote", on_vote);
    node_on("append_entries", on_append_entries);
    node_on("appended", on_appended);
    node_on("rejected", on_rejected);
    return node_run();
}
