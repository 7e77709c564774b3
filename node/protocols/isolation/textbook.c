#include "protocols/isolation/textbook.h"

#include "base/utf8.h"
#include "codec/resp.h"

#include <stdio.h>
#include <string.h>

#define DIGITS     "0123456789"
#define LETTERS    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define NAME       DIGITS LETTERS "_"
#define SEPARATORS " ,;.|<>{}()[]\"'"
#define TEXT(b)    (int)(b).len, (const char *)(b).base

enum { NO_EFFECT = 'b', LOCKS = 'l' };

/* A verb comes before those that are its prefixes. Elmasri and Navathe write b1 and e1. */
static const struct verb {
    const char *name;
    char letter;
} verbs[] = {
    {"read_item", 'r'},
    {"write_item", 'w'},
    {"reads", 'r'},
    {"writes", 'w'},
    {"read", 'r'},
    {"write", 'w'},
    {"commits", 'c'},
    {"commit", 'c'},
    {"com", 'c'},
    {"aborts", 'a'},
    {"abort", 'a'},
    {"rollback", 'a'},
    {"begin", NO_EFFECT},
    {"start", NO_EFFECT},
    {"end", NO_EFFECT},
    {"unlock", LOCKS},
    {"rl", LOCKS},
    {"wl", LOCKS},
    {"ru", LOCKS},
    {"wu", LOCKS},
    {"sl", LOCKS},
    {"xl", LOCKS},
    {"l", LOCKS},
    {"u", LOCKS},
    {"r", 'r'},
    {"w", 'w'},
    {"c", 'c'},
    {"a", 'a'},
    {"b", NO_EFFECT},
    {"e", NO_EFFECT},
    {0},
};

/* Covers what copying from a PDF file or from LaTeX leaves in a schedule. */
static char to_plain(uint32_t point)
{
    static const struct {
        uint32_t first, last;
        const char *plain; /* It repeats throughout the range. */
    } ranges[] = {
        {0, ' ', " "},
        {'$', '$', " "},
        {0xa0, 0xa0, " "},
        {0x2000, 0x200b, " "},
        {0x2010, 0x2015, "-"},
        {0x2018, 0x201f, " "}, /* quotation marks */
        {0x202f, 0x202f, " "},
        {0x2080, 0x2089, DIGITS}, /* subscripts */
        {0x2190, 0x2190, "="},    /* the left arrow of an assignment */
        {0x2192, 0x2192, ","},    /* the right arrow */
        {0x2212, 0x2212, "-"},
        {0x27e8, 0x27e9, " "}, /* angle brackets */
        {0x1d400, 0x1d6a3, "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"}, /* math fonts */
    };
    for (size_t i = 0; i < sizeof ranges / sizeof *ranges; i++)
        if (point >= ranges[i].first && point <= ranges[i].last)
            return ranges[i].plain[(point - ranges[i].first) % strlen(ranges[i].plain)];
    return (char)(point < 0x7f ? point : '?');
}

static struct bytes take_span(const char **at, const char *allowed)
{
    struct bytes taken = bytes_of(*at, 0);
    for (; **at && strchr(allowed, **at); ++*at)
        taken.len++;
    return taken;
}

/* Skips spaces and one of `choices`. It skips nothing if the next character is another one. */
static bool take(const char **at, const char *choices)
{
    const char *next = *at;
    (void)take_span(&next, " ");
    if (!*next || !strchr(choices, *next))
        return false;
    *at = next + 1;
    return true;
}

static struct bytes take_word(const char **at, const char *allowed)
{
    (void)take_span(at, " ");
    return take_span(at, allowed);
}

/* Takes a transaction's number in the forms 1, _1, _{1}, T1 and T_1. It is empty if there is none.
 */
static struct bytes take_number(const char **at, bool needs_t)
{
    const char *next = *at;
    (void)take_span(&next, " _{");
    const bool has_t = take(&next, "Tt");
    (void)take_span(&next, "_{");
    const struct bytes digits = take_span(&next, DIGITS);
    (void)take_span(&next, "}");
    if (!digits.len || (needs_t && !has_t))
        return bytes_str("");
    *at = next;
    return digits;
}

static const struct verb *take_verb(const char **at)
{
    for (const struct verb *v = verbs; v->name; v++) {
        const size_t length = strlen(v->name);
        if (strlen(*at) >= length && resp_word_is(bytes_of(*at, length), v->name)) {
            *at += length;
            return v;
        }
    }
    return NULL;
}

/* Takes what follows the key, and returns the operator '=', '+' or '-', or 0 if there is none. */
static char take_value(const char **at, struct bytes key, struct bytes *value)
{
    (void)take(at, ":");
    if (!take(at, "=,+-"))
        return 0;
    char sign = (*at)[-1];
    if (sign == '+' || sign == '-') {
        (void)take(at, "=");
    } else {
        const char *sum = *at;
        const bool adds = bytes_equal(take_word(&sum, NAME), key) && take(&sum, "+-");
        sign = (char)(adds ? sum[-1] : '=');
        *at = adds ? sum : *at;
    }
    *value = take_word(at, NAME "-");
    return sign;
}

/* Each of these functions returns an error message, or NULL on success. */
static const char *read_access(struct textbook_reader *r, char letter, struct bytes txn,
                               struct textbook_item *item)
{
    const bool has_brackets = take(&r->at, "([");
    const char *after_txn = r->at;
    const struct bytes inner_txn = take_number(&after_txn, false);
    if (has_brackets && !txn.len && inner_txn.len && take(&after_txn, ",")) {
        txn = inner_txn;
        r->at = after_txn;
    }
    txn = txn.len ? txn : r->txn;
    struct bytes value = bytes_str("");
    const bool has_space = *r->at == ' ';
    const struct bytes key = take_word(&r->at, NAME);
    const char sign[] = {(char)(has_brackets ? take_value(&r->at, key, &value) : 0), 0};
    if (!txn.len)
        return "name the transaction, as in r1(x) or T1:R(x)";
    if (!key.len || !(has_brackets || (has_space && r->txn.len)))
        return "name the key in parentheses, using only letters and digits, as in r1(x)";
    if (has_brackets && !take(&r->at, ")]"))
        return "expected a closing bracket, as in r1(x), w1(x=5) or w1(x+5)";
    if (letter == 'r' && *sign && *sign != '=')
        return "only a write can add to a key, as in w1(x+5)";
    const char *written = letter == 'w' ? sign : "";
    (void)snprintf(item->token, sizeof item->token, "%c%.*s(%.*s%s%.*s)", letter, TEXT(txn),
                   TEXT(key), written, *written ? (int)value.len : 0, (const char *)value.base);
    /* In READ(A, t), the second word is a variable and not a value. */
    if (letter == 'r' && value.len && strchr(DIGITS "-", value.base[0]))
        (void)snprintf(item->seen, sizeof item->seen, "%.*s=%.*s", TEXT(key), TEXT(value));
    return NULL;
}

/* `has_prefix` is true if "T1" or "T1:" comes directly before the operation. */
static const char *read_operation(struct textbook_reader *r, bool has_prefix,
                                  struct textbook_item *item)
{
    const struct verb *verb = take_verb(&r->at);
    if (verb && verb->letter == LOCKS)
        return "leave out the locks, because the database takes its own";
    const char *after_number = r->at;
    struct bytes txn = take_number(&after_number, false);
    /* In "T1 commit T2 read(x)" and "commit T2: read(x)", T2 belongs to the next operation. */
    const char *colon = after_number;
    if (*r->at == ' ' && (has_prefix || take(&colon, ":")))
        txn = bytes_str("");
    else
        r->at = after_number;
    if (!verb || (!txn.len && *r->at && strchr(LETTERS, *r->at)))
        return "use r, w, c or a to read, write, commit or abort, as in r1(x) w1(x=5) c1";
    if (verb->letter == 'r' || verb->letter == 'w')
        return read_access(r, verb->letter, txn, item);
    if (take(&r->at, "(")) {
        txn = txn.len ? txn : take_number(&r->at, false);
        if (!take(&r->at, ")"))
            return "this operation takes only a transaction, as in c1 or commit(T1)";
    }
    txn = txn.len ? txn : r->txn;
    if (verb->letter != NO_EFFECT)
        (void)snprintf(item->token, sizeof item->token, "%c%.*s", verb->letter, TEXT(txn));
    return txn.len ? NULL : "name the transaction, as in c1 or T1:commit";
}

static bool read_initial_value(struct textbook_reader *r, struct textbook_item *item)
{
    const char *at = r->at;
    const struct bytes key = take_span(&at, NAME);
    if (!key.len || !take(&at, "="))
        return false;
    const struct bytes value = take_word(&at, NAME "-");
    (void)snprintf(item->token, sizeof item->token, "%.*s=%.*s", TEXT(key), TEXT(value));
    r->at = at;
    return true;
}

/* Skips a name such as "S1:", "Schedule 1:" or "H =" at the start of the text. */
static void skip_title(struct textbook_reader *r)
{
    const char *at = r->at;
    if (take_number(&at, true).len)
        return;
    if (resp_word_is(take_word(&at, NAME "{}'"), "schedule"))
        (void)take_word(&at, NAME);
    if (!take(&at, ":="))
        return;
    /* After "=", only an operation tells a name from an initial value such as "x = 5". */
    const char *next = at;
    (void)take_span(&next, SEPARATORS);
    const bool has_verb = take_number(&next, true).len || take_verb(&next);
    if (at[-1] == ':' || (has_verb && (take(&next, ":([") || take_number(&next, false).len)))
        r->at = at;
}

bool textbook_open(struct textbook_reader *r, const struct bytes *words, uint32_t n_words)
{
    size_t length = 0, n = 0;
    for (uint32_t i = 0; i < n_words; i++) {
        if (words[i].len >= sizeof r->source - length)
            return false;
        memcpy(r->source + length, words[i].base, words[i].len);
        length += words[i].len;
        r->source[length++] = ' ';
    }
    for (size_t at = 0; at < length; n++) {
        uint32_t point;
        const size_t size = utf8_next(bytes_of(r->source + at, length - at), &point);
        r->offsets[n] = (uint16_t)at;
        r->plain[n] = (char)(size ? to_plain(point) : '?');
        at += size ? size : 1;
        if (n > 0 && r->plain[n - 1] == '-' && r->plain[n] == '>')
            r->plain[n - 1] = ' ';
    }
    r->offsets[n] = (uint16_t)length;
    r->plain[n] = 0;
    r->at = r->plain;
    r->txn = bytes_str("");
    skip_title(r);
    return true;
}

/* Returns the end of an item that could not be read. Spaces between brackets do not end it. */
static const char *find_end_of_error(const char *start, const char *reached)
{
    const char *end = reached;
    while (end > start && end[-1] == ' ')
        end--;
    if (end > start && strchr(")]", end[-1]))
        return end;
    const char *bracket = start + strcspn(start, "([");
    const char *closing = *bracket ? bracket + 1 + strcspn(bracket + 1, "()[]") : bracket;
    end += strcspn(end, " ,;");
    return bracket < end && *closing && strchr(")]", *closing) ? closing + 1 : end;
}

bool textbook_next(struct textbook_reader *r, struct textbook_item *item)
{
    *item = (struct textbook_item){0};
    while (!*item->token && !item->error) {
        (void)take_span(&r->at, SEPARATORS);
        const char *start = r->at;
        if (!*start)
            return false;
        if (!read_initial_value(r, item)) {
            const struct bytes prefix = take_number(&r->at, true);
            r->txn = prefix.len ? prefix : r->txn;
            (void)take_span(&r->at, prefix.len ? " :.," : "");
            item->error = read_operation(r, prefix.len > 0, item);
        }
        const char *end = item->error ? find_end_of_error(start, r->at) : r->at;
        const size_t from = r->offsets[start - r->plain];
        item->source = bytes_of(r->source + from, r->offsets[end - r->plain] - from);
    }
    return true;
}
