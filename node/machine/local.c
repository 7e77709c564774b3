/* What every client port answers, whatever its protocol: the commands that need no key, with which
 * redis-cli, redis-benchmark and the client libraries begin. Transactions are a store's. */
#include "machine/machine_impl.h"

static void run_ping(struct run *r)
{
    if (r->n > 2)
        reply_error(r, "ERR wrong number of arguments for 'ping' command");
    else if (r->n == 2)
        reply_bulk(r, r->args[1]);
    else
        reply_simple(r, "PONG");
}

static void run_echo(struct run *r)
{
    reply_bulk(r, r->args[1]);
}

/* The connection ends behind this reply; that is the client port's part. */
static void run_quit(struct run *r)
{
    reply_simple(r, "OK");
}

static void run_select(struct run *r)
{
    int64_t n = 0;
    if (!resp_number(r->args[1], &n))
        reply_error(r, "ERR value is not an integer or out of range");
    else if (n < INT32_MIN || n > INT32_MAX)
        reply_error(r, "ERR value is out of range, value must between -2147483648 and 2147483647");
    else if (n != 0)
        reply_error(r, "ERR DB index is out of range");
    else
        reply_simple(r, "OK");
}

static void unknown_subcommand(struct run *r)
{
    char name[16];
    char word[129];
    size_t n = reply_quote(name, sizeof name, bytes_str(r->kind->name));
    (void)reply_quote(word, sizeof word, r->args[1]);
    for (size_t i = 0; i < n; i++)
        name[i] = (char)(name[i] - 'a' + 'A');
    reply_error_of(r, "ERR unknown subcommand '%s'. Try %s HELP.", word, name);
}

static const struct subcommand *find_sub(const struct run *r)
{
    const struct subcommand *sub = r->kind->subs;
    while (sub->name && !resp_word_is(r->args[1], sub->name))
        sub++;
    return sub->name ? sub : NULL;
}

bool local_sub_ok(struct run *r)
{
    if (!r->kind->subs || r->n == 1)
        return true;
    const struct subcommand *sub = find_sub(r);
    if (!sub) {
        unknown_subcommand(r);
        return false;
    }
    bool ok = sub->arity >= 0 ? r->n == (uint32_t)sub->arity : r->n >= (uint32_t)-sub->arity;
    if (!ok)
        reply_error_of(r, "ERR wrong number of arguments for '%s|%s' command", r->kind->name,
                       sub->name);
    return ok;
}

void local_run_sub(struct run *r)
{
    find_sub(r)->run(r);
}

static bool set_name(struct run *r, struct bytes name)
{
    for (size_t i = 0; i < name.len; i++)
        if (name.base[i] <= ' ' || name.base[i] > '~') {
            reply_error(r,
                        "ERR Client names cannot contain spaces, newlines or special characters.");
            return false;
        }
    bool kept = connection_set_name(r, name);
    if (!kept)
        run_refuse(r, ERROR_NO_MEMORY);
    return kept;
}

static void run_client_id(struct run *r)
{
    reply_integer(r, (int64_t)r->connection->client);
}

static void run_client_getname(struct run *r)
{
    struct bytes name = r->connection->name;
    if (name.len > 0)
        reply_bulk(r, name);
    else
        reply_null(r);
}

static void run_client_setname(struct run *r)
{
    if (set_name(r, r->args[2]))
        reply_simple(r, "OK");
}

/* What a library says of itself is heard, and not kept. */
static void run_client_setinfo(struct run *r)
{
    reply_simple(r, "OK");
}

/* Nobody is thrown out for lack of memory, and no key for being asked for seldom. */
static void run_client_switch(struct run *r)
{
    if (resp_word_is(r->args[2], "on") || resp_word_is(r->args[2], "off"))
        reply_simple(r, "OK");
    else
        reply_error(r, "ERR syntax error");
}

/* Whoever caches values must hear when they change, and nobody would say so. */
static void run_client_tracking(struct run *r)
{
    if (resp_word_is(r->args[2], "off"))
        reply_simple(r, "OK");
    else if (resp_word_is(r->args[2], "on"))
        reply_error(r, "ERR client-side caching is not supported");
    else
        reply_error(r, "ERR syntax error");
}

static const struct subcommand client_subs[] = {{"id", 2, run_client_id},
                                                {"getname", 2, run_client_getname},
                                                {"setname", 3, run_client_setname},
                                                {"setinfo", 4, run_client_setinfo},
                                                {"tracking", -3, run_client_tracking},
                                                {"no-evict", 3, run_client_switch},
                                                {"no-touch", 3, run_client_switch},
                                                {NULL, 0, NULL}};

/* There is one user, default, and any password is good, since none is set. */
static bool may_enter(struct run *r, struct bytes user)
{
    bool ok = bytes_equal(user, bytes_str("default"));
    if (!ok)
        reply_error(r, "WRONGPASS invalid username-password pair or user is disabled.");
    return ok;
}

/* Who gives a password alone expects one to be set: Redis says that there is none, and libraries
 * know its sentence. */
static void run_auth(struct run *r)
{
    if (r->n > 3)
        reply_error(r, "ERR syntax error");
    else if (r->n == 2)
        reply_error(r, "ERR AUTH <password> called without any password configured for the default "
                       "user. Are you sure your configuration is correct?");
    else if (may_enter(r, r->args[1]))
        reply_simple(r, "OK");
}

/* HELLO [version [AUTH user password] [SETNAME name]]. False: it is refused. */
static bool hello_options(struct run *r)
{
    for (uint32_t i = 2; i < r->n; i++) {
        if (resp_word_is(r->args[i], "auth") && i + 2 < r->n) {
            if (!may_enter(r, r->args[i + 1]))
                return false;
            i += 2;
        } else if (resp_word_is(r->args[i], "setname") && i + 1 < r->n) {
            if (!set_name(r, r->args[++i]))
                return false;
        } else {
            char word[65];
            (void)reply_quote(word, sizeof word, r->args[i]);
            reply_error_of(r, "ERR Syntax error in HELLO option '%s'", word);
            return false;
        }
    }
    return true;
}

static void run_hello(struct run *r)
{
    int64_t version = r->resp3 ? 3 : 2;
    if (r->n > 1 && !resp_number(r->args[1], &version)) {
        reply_error(r, "ERR Protocol version is not an integer or out of range");
        return;
    }
    if (version != 2 && version != 3) {
        reply_error(r, "NOPROTO unsupported protocol version");
        return;
    }
    if (!hello_options(r))
        return;
    r->resp3 = r->connection->resp3 = version == 3;
    struct about about = about_of(r);
    reply_map(r, 7);
    reply_text(r, "server");
    reply_text(r, "orrery");
    reply_text(r, "version");
    reply_text(r, "7.0.0");
    reply_text(r, "proto");
    reply_integer(r, version);
    reply_text(r, "id");
    reply_integer(r, (int64_t)r->connection->client);
    reply_text(r, "mode");
    reply_text(r, about.mode);
    reply_text(r, "role");
    reply_text(r, about.role);
    reply_text(r, "modules");
    reply_array(r, 0);
}

#define AT_ONCE(name, arity, run, first, last, step, summary)                                      \
    {                                                                                              \
        name, arity, CALL_AT_ONCE, run, NULL, NULL, first, last, step, summary, NULL               \
    }
#define LOCAL(name, arity, run, subs, summary)                                                     \
    {                                                                                              \
        name, arity, 0, run, NULL, NULL, 0, 0, 0, summary, subs                                    \
    }

const struct call_kind exec_calls[] = {
    AT_ONCE("multi", 1, connection_run_multi, 0, 0, 0, "Begins a transaction."),
    AT_ONCE("exec", 1, connection_run_exec, 0, 0, 0, "Runs the transaction, all or nothing."),
    AT_ONCE("discard", 1, connection_run_discard, 0, 0, 0, "Discards the transaction."),
    {0},
};

const struct call_kind watch_calls[] = {
    AT_ONCE("watch", -2, connection_run_watch, 1, -1, 1,
            "Makes EXEC fail if one of the keys changes first."),
    LOCAL("unwatch", 1, connection_run_unwatch, NULL, "Stops watching all keys."),
    {0},
};

const struct call_kind port_calls[] = {
    LOCAL("ping", -1, run_ping, NULL, "Returns PONG."),
    LOCAL("echo", 2, run_echo, NULL, "Returns its argument."),
    AT_ONCE("quit", -1, run_quit, 0, 0, 0, "Closes the connection."),
    LOCAL("select", 2, run_select, NULL, "Selects a database; only database 0 exists."),
    AT_ONCE("reset", 1, connection_run_reset, 0, 0, 0,
            "Resets the connection to its initial state."),
    LOCAL("command", -1, about_run_command, command_subs, "Describes the commands."),
    LOCAL("client", -2, local_run_sub, client_subs, "Describes or names the connection."),
    LOCAL("config", -2, local_run_sub, config_subs, "Returns the settings."),
    LOCAL("info", -1, about_run_info, NULL, "Describes the node."),
    LOCAL("auth", -2, run_auth, NULL, "Authenticates; no password is set."),
    LOCAL("hello", -1, run_hello, NULL, "Selects the protocol version."),
    {0},
};
