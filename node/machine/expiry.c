/* The commands on when keys expire. A lifetime counts from the time that came with the command. */
#include "machine/machine_impl.h"

#include <string.h>

bool lifetime_option(struct bytes word, struct bytes given, struct lifetime *l)
{
    static const struct {
        const char *name;
        enum lifetime_unit unit;
        bool absolute;
    } options[] = {{"ex", UNIT_S, false},
                   {"px", UNIT_MS, false},
                   {"exat", UNIT_S, true},
                   {"pxat", UNIT_MS, true}};
    for (size_t i = 0; i < sizeof options / sizeof options[0]; i++)
        if (resp_word_is(word, options[i].name)) {
            struct lifetime before = *l;
            *l = (struct lifetime){options[i].unit, options[i].absolute, given};
            return !before.unit || (before.unit == l->unit && before.absolute == l->absolute);
        }
    return false;
}

/* Not where it ends at a date, or makes no sense. */
void tell_lifetime(struct run *r, const struct lifetime *l)
{
    struct history_op *op = tell(r, "expire", r->args[1]);
    int64_t given;
    if (l->unit && !l->absolute && resp_number(l->given, &given) && given > 0)
        op->by = l->unit == UNIT_MS ? given : given < INT64_MAX / 1000 ? given * 1000 : 0;
}

static void invalid_time(struct run *r)
{
    reply_error_of(r, "ERR invalid expire time in '%s' command", r->kind->name);
}

/* As entries say it; what is too far for that is refused. */
static bool end_of(struct run *r, const struct lifetime *l, int64_t given, int64_t *end)
{
    int64_t unit = l->unit == UNIT_S ? 1000 : 1;
    int64_t from = l->absolute ? 0 : r->now.now_ms;
    if (given > INT64_MAX / unit || given < INT64_MIN / unit || given * unit > INT64_MAX - from) {
        invalid_time(r);
        return false;
    }
    /* Zero means never in an entry: the beginning of time is as past as the moment after it. */
    int64_t ms = given * unit + from;
    ms = ms > 0 ? ms : 1;
    *end = l->absolute && !r->m->by_wall ? -ms : ms;
    return true;
}

bool lifetime_end(struct run *r, const struct lifetime *l, int64_t *end)
{
    int64_t given;
    if (!resp_number(l->given, &given)) {
        reply_error(r, "ERR value is not an integer or out of range");
        return false;
    }
    if (given <= 0) {
        invalid_time(r);
        return false;
    }
    return end_of(r, l, given, end);
}

enum { IF_NONE = 1, IF_SOME = 2, IF_LATER = 4, IF_SOONER = 8 };

static bool parse_conditions(struct run *r, uint32_t *conditions)
{
    static const struct {
        const char *name;
        uint32_t flag;
    } words[] = {{"nx", IF_NONE}, {"xx", IF_SOME}, {"gt", IF_LATER}, {"lt", IF_SOONER}};
    *conditions = 0;
    for (uint32_t i = 3; i < r->n; i++) {
        uint32_t flag = 0;
        for (int j = 0; j < 4; j++)
            flag |= resp_word_is(r->args[i], words[j].name) ? words[j].flag : 0;
        if (flag == 0) {
            char word[64];
            (void)reply_quote(word, sizeof word, r->args[i]);
            reply_error_of(r, "ERR Unsupported option %s", word);
            return false;
        }
        *conditions |= flag;
    }
    if ((*conditions & IF_NONE) && *conditions != IF_NONE) {
        reply_error(r, "ERR NX and XX, GT or LT options at the same time are not compatible");
        return false;
    }
    if ((*conditions & IF_LATER) && (*conditions & IF_SOONER)) {
        reply_error(r, "ERR GT and LT options at the same time are not compatible");
        return false;
    }
    return true;
}

/* Whether an entry with the end `old` may have another. What never expires counts as later than any
 * time. */
static bool meets(const struct run *r, uint32_t conditions, int64_t old, int64_t end)
{
    if (old == 0)
        return !(conditions & (IF_SOME | IF_LATER));
    int64_t now = key_left_ms(old, r->now), then = key_left_ms(end, r->now);
    return !(conditions & IF_NONE) && !((conditions & IF_LATER) && then <= now) &&
           !((conditions & IF_SOONER) && then >= now);
}

/* A key with another end, or, where that has passed, without a future. 1: done; else an error. */
static int end_at(struct run *r, const struct entry *e, int64_t end)
{
    struct bytes key = r->args[1];
    if (end != 0 && key_left_ms(end, r->now) <= 0) {
        if (!run_may_remove(r, &key, 1))
            return ERROR_TOO_LARGE;
        run_remove(r, key);
        return 1;
    }
    struct bytes value = run_copy(r, entry_value(e));
    int error = value.base ? run_put(r, key, value, end) : ERROR_TOO_LARGE;
    return error != 0 ? error : 1;
}

static void reply_ended(struct run *r, int done)
{
    if (done < 0) {
        run_refuse(r, done);
        return;
    }
    run_op(r, 0)->result = done;
    reply_integer(r, done);
}

/* Of EXPIRE, PEXPIRE, EXPIREAT, PEXPIREAT. */
static struct lifetime expire_lifetime(const struct run *r)
{
    const char *name = r->kind->name;
    return (struct lifetime){.unit = name[0] == 'p' ? UNIT_MS : UNIT_S,
                             .absolute = name[strlen(name) - 1] == 't',
                             .given = r->args[2]};
}

static void tell_expire(struct run *r)
{
    const struct lifetime l = expire_lifetime(r);
    tell_lifetime(r, &l);
}

static void run_expire(struct run *r)
{
    const struct lifetime l = expire_lifetime(r);
    uint32_t conditions;
    int64_t given;
    int64_t end;
    if (!parse_conditions(r, &conditions))
        return;
    if (!resp_number(r->args[2], &given)) {
        reply_error(r, "ERR value is not an integer or out of range");
        return;
    }
    if (!end_of(r, &l, given, &end))
        return;
    const struct entry *e = run_find(r, r->args[1]);
    bool may = e && meets(r, conditions, e->expires_ms, end);
    reply_ended(r, may ? end_at(r, e, end) : 0);
}

static void run_persist(struct run *r)
{
    const struct entry *e = run_find(r, r->args[1]);
    reply_ended(r, e && e->expires_ms != 0 ? end_at(r, e, 0) : 0);
}

/* The date at which it ends. Two clocks are never read at one instant: only where they are apart
 * for another reason is one told in terms of the other. */
static int64_t date_of(const struct run *r, const struct entry *e)
{
    int64_t apart = r->told.wall_ms - r->told.now_ms;
    if (e->expires_ms < 0)
        return -e->expires_ms;
    if ((apart < 1000 && apart > -1000) || apart > INT64_MAX - e->expires_ms)
        return e->expires_ms;
    return e->expires_ms + apart;
}

/* TTL, PTTL, EXPIRETIME, PEXPIRETIME. */
static void run_ttl(struct run *r)
{
    const char *name = r->kind->name;
    const struct entry *e = run_find(r, r->args[1]);
    bool seconds = name[0] != 'p';
    bool absolute = name[strlen(name) - 1] == 'e';
    run_op(r, 0)->result = e != NULL;
    if (!e || e->expires_ms == 0) {
        reply_integer(r, e ? -1 : -2);
        return;
    }
    int64_t ms = absolute ? date_of(r, e) : key_left_ms(e->expires_ms, r->told);
    ms = ms > 0 ? ms : 0;
    reply_integer(r, seconds ? ms / 1000 + (ms % 1000 >= 500) : ms);
}

/* GETEX key [PERSIST | EX .. | PX .. | EXAT .. | PXAT ..]. False: the words are wrong. */
static bool parse_getex(const struct run *r, bool *persist, struct lifetime *l)
{
    *l = (struct lifetime){0};
    *persist = false;
    for (uint32_t i = 2; i < r->n; i++) {
        struct bytes word = r->args[i];
        if (resp_word_is(word, "persist") && !l->unit)
            *persist = true;
        else if (*persist || i + 1 == r->n || !lifetime_option(word, r->args[++i], l))
            return false;
    }
    return true;
}

static void tell_getex(struct run *r)
{
    (void)tell(r, "get", r->args[1]);
    bool persist;
    struct lifetime l;
    if (r->n > 2 && parse_getex(r, &persist, &l))
        tell_lifetime(r, &l);
    else if (r->n > 2)
        (void)tell(r, "expire", r->args[1]);
}

static void run_getex(struct run *r)
{
    bool persist;
    struct lifetime l;
    int64_t end = 0;
    if (!parse_getex(r, &persist, &l)) {
        reply_error(r, "ERR syntax error");
        return;
    }
    const struct entry *e = run_find(r, r->args[1]);
    struct history_op *op = run_op(r, 0);
    op->reads = true;
    op->absent = !e;
    if (!e) {
        reply_null(r);
        return;
    }
    if (l.unit && !lifetime_end(r, &l, &end))
        return;
    op->value = run_brief(r, entry_value(e));
    struct bytes value = run_copy(r, entry_value(e));
    bool changes = l.unit || (persist && e->expires_ms != 0);
    int done = !value.base ? ERROR_TOO_LARGE : changes ? end_at(r, e, end) : 1;
    if (done < 0)
        run_refuse(r, done);
    else
        reply_bulk(r, value);
}

const struct call_kind expiry_calls[] = {
    {"expire", -3, CALL_WRITE, run_expire, tell_expire, NULL, 1, 1, 1,
     "Sets the time to live of a key in seconds.", NULL},
    {"pexpire", -3, CALL_WRITE, run_expire, tell_expire, NULL, 1, 1, 1,
     "Sets the time to live of a key in milliseconds.", NULL},
    {"expireat", -3, CALL_WRITE, run_expire, tell_expire, NULL, 1, 1, 1,
     "Makes a key expire at a Unix time.", NULL},
    {"pexpireat", -3, CALL_WRITE, run_expire, tell_expire, NULL, 1, 1, 1,
     "Makes a key expire at a Unix time in milliseconds.", NULL},
    {"persist", 2, CALL_WRITE, run_persist, tell_keys, "expire", 1, 1, 1,
     "Removes the expiration time of a key.", NULL},
    {"ttl", 2, CALL_READ, run_ttl, tell_keys, "exists", 1, 1, 1,
     "Returns the time to live of a key in seconds.", NULL},
    {"pttl", 2, CALL_READ, run_ttl, tell_keys, "exists", 1, 1, 1,
     "Returns the time to live of a key in milliseconds.", NULL},
    {"expiretime", 2, CALL_READ, run_ttl, tell_keys, "exists", 1, 1, 1,
     "Returns the Unix time at which a key expires.", NULL},
    {"pexpiretime", 2, CALL_READ, run_ttl, tell_keys, "exists", 1, 1, 1,
     "Returns the Unix time in milliseconds at which a key expires.", NULL},
    {"getex", -2, CALL_WRITE, run_getex, tell_getex, NULL, 1, 1, 1,
     "Returns a value and changes its expiration time.", NULL},
    {0},
};
