/* Parses a schedule such as "x=5 r1(x) w1(x+5) c1". Spaces, commas or semicolons separate its
 * operations. textbook.c translates other notations into this one. */
#include "protocols/isolation/schedule.h"

#include "base/utf8.h"
#include "codec/resp.h"
#include "core/old_bugs.h"
#include "protocols/isolation/textbook.h"

#include <stdio.h>

enum { NAME_MAX_LENGTH = 8, QUOTED_MAX = 24, QUOTED_INTACT_MAX = 80 };

static const char default_value[] = "100";
static const char syntax_error[] =
    "expected an operation such as r1(x), w1(x=5), w1(x+5), c1 or a1";
static const char empty_error[] = "this command takes a schedule, for example: r1(x) w1(x+10) c1";
static const char too_many_keys[] = "a schedule can use at most 8 keys";

static bool is_digit(uint8_t c)
{
    return c >= '0' && c <= '9';
}

static bool is_name_character(uint8_t c)
{
    return is_digit(c) || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
}

/* Removes the first byte and returns true if it is one of `choices`. */
static bool take_one_of(struct bytes *rest, const char *choices)
{
    if (rest->len == 0 || !rest->base[0] || !strchr(choices, rest->base[0]))
        return false;
    *rest = bytes_of(rest->base + 1, rest->len - 1);
    return true;
}

static struct bytes take_while(struct bytes *rest, bool (*wanted)(uint8_t))
{
    struct bytes taken = bytes_of(rest->base, 0);
    while (taken.len < rest->len && wanted(rest->base[taken.len]))
        taken.len++;
    *rest = bytes_of(rest->base + taken.len, rest->len - taken.len);
    return taken;
}

/* Each parsing function returns an error message, or NULL on success. */
static const char *take_name(struct bytes *rest, bool may_be_negative, struct text *into)
{
    const uint8_t *start = rest->base;
    const size_t sign = may_be_negative && take_one_of(rest, "-");
    const size_t length = take_while(rest, is_name_character).len;
    if (length == 0)
        return syntax_error;
    if (length > NAME_MAX_LENGTH)
        return "a key or a value can have at most 8 characters";
    *into = text_of(bytes_of(start, sign + length));
    return NULL;
}

static bool same_text(const struct text *a, const struct text *b)
{
    return bytes_equal(text_bytes(a), text_bytes(b));
}

/* Returns the key's initial value, or NULL if the key is new and there is no room for it. */
static struct text *declare_key(struct schedule *s, const struct text *key)
{
    for (uint32_t i = 0; i < s->n_keys; i++)
        if (same_text(&s->initial[i].key, key))
            return &s->initial[i].value;
    if (s->n_keys == SCHEDULE_KEYS_MAX)
        return NULL;
    s->initial[s->n_keys].key = *key;
    s->initial[s->n_keys].value = text_of(bytes_str(default_value));
    return &s->initial[s->n_keys++].value;
}

static const char *parse_initial_value(struct schedule *s, struct bytes rest)
{
    struct text key, value;
    const char *error = take_name(&rest, false, &key);
    if (!error)
        error = take_one_of(&rest, "=") ? take_name(&rest, true, &value) : syntax_error;
    if (error || rest.len > 0)
        return error ? error : syntax_error;
    if (s->n_operations > 0)
        return "initial values must come before the first operation";
    const uint32_t n_keys = s->n_keys;
    struct text *initial = declare_key(s, &key);
    if (!initial || s->n_keys == n_keys)
        return initial ? "this key already has an initial value" : too_many_keys;
    *initial = value;
    return NULL;
}

/* Detects digits such as 050, which Redis does not accept as a number either. */
static bool has_leading_zero(struct bytes rest)
{
    const size_t length = rest.len;
    (void)take_one_of(&rest, "-");
    const bool starts_with_zero = take_one_of(&rest, "0");
    (void)take_while(&rest, is_digit);
    return starts_with_zero && length > 1 && rest.len == 0;
}

/* Parses what follows the key in w1(x=5), w1(x+5) or w1(x). */
static const char *parse_written_value(struct bytes *rest, struct operation *op)
{
    if (take_one_of(rest, "="))
        return take_name(rest, true, &op->value);
    const bool subtracts = take_one_of(rest, "-");
    if (!subtracts && !take_one_of(rest, "+")) {
        op->value = (struct text){2, {'T', (uint8_t)('0' + op->txn)}};
        return NULL;
    }
    int64_t amount;
    const struct bytes digits = take_while(rest, is_digit);
    if (has_leading_zero(digits))
        return "the amount cannot have a leading zero";
    if (digits.len > NAME_MAX_LENGTH || !resp_number(digits, &amount))
        return "the amount must be a number with at most 8 digits";
    op->action = ISOLATION__ACTION__ADD;
    op->amount = (int32_t)(subtracts ? -amount : amount);
    return NULL;
}

static const char *parse_operation(struct bytes rest, struct operation *op)
{
    int64_t txn;
    if (take_one_of(&rest, "wW"))
        op->action = ISOLATION__ACTION__WRITE;
    else if (take_one_of(&rest, "cC"))
        op->action = ISOLATION__ACTION__COMMIT;
    else if (take_one_of(&rest, "aA"))
        op->action = ISOLATION__ACTION__ABORT;
    else if (!take_one_of(&rest, "rR"))
        return syntax_error;
    const struct bytes digits = take_while(&rest, is_digit);
    if (has_leading_zero(digits))
        return "a transaction's number cannot have a leading zero";
    if (!resp_number(digits, &txn))
        return syntax_error;
    if (txn < 1 || txn > SCHEDULE_TXNS_MAX)
        return "transactions are numbered from 1 to 6";
    op->txn = (uint32_t)txn;
    if (op->action >= ISOLATION__ACTION__COMMIT)
        return rest.len == 0 ? NULL : syntax_error;
    const char *error = take_one_of(&rest, "([") ? take_name(&rest, false, &op->key) : syntax_error;
    if (!error && op->action == ISOLATION__ACTION__WRITE)
        error = parse_written_value(&rest, op);
    return error || (take_one_of(&rest, ")]") && rest.len == 0) ? error : syntax_error;
}

/* Returns why the schedule cannot add to this value, or NULL if it can. */
static const char *check_number(const struct text *value)
{
    int64_t number;
    if (has_leading_zero(text_bytes(value)))
        return "the schedule adds to this key, so its values cannot have a leading zero";
    return resp_number(text_bytes(value), &number)
               ? NULL
               : "the schedule adds to this key, so all of its values must be numbers";
}

/* Checks the last operation against the earlier ones. Whatever the mode, an addition must find a
 * number, so a key that takes additions may never hold anything else. */
static const char *check_last_operation(struct schedule *s)
{
    const struct operation *op = &s->operations[s->n_operations - 1];
    const struct text *initial = op->key.len ? declare_key(s, &op->key) : NULL;
    const char *number_error = initial ? check_number(initial) : NULL;
    bool is_known = false, takes_additions = false;
    if (op->key.len && !initial)
        return too_many_keys;
    for (const struct operation *other = s->operations; other <= op; other++) {
        const bool precedes_in_txn = other < op && other->txn == op->txn;
        if (precedes_in_txn && other->action >= ISOLATION__ACTION__COMMIT)
            return "its transaction has already ended";
        if (!same_text(&other->key, &op->key))
            continue;
        is_known |= precedes_in_txn;
        takes_additions |= other->action == ISOLATION__ACTION__ADD;
        if (!number_error && other->action == ISOLATION__ACTION__WRITE)
            number_error = check_number(&other->value);
    }
    if (op->action == ISOLATION__ACTION__ADD && !is_known)
        return "a transaction must read a key before it adds to that key";
    return takes_additions ? number_error : NULL;
}

static bool is_initial_value(struct bytes token)
{
    (void)take_while(&token, is_name_character);
    return take_one_of(&token, "=");
}

static const char *append_token(struct schedule *s, struct bytes token)
{
    if (is_initial_value(token))
        return parse_initial_value(s, token);
    if (s->n_operations == SCHEDULE_OPERATIONS_MAX)
        return "a schedule can have at most 32 operations";
    const char *error = parse_operation(token, &s->operations[s->n_operations++]);
    return error ? error : check_last_operation(s);
}

/* The position is 0 for an initial value. This always returns false. */
static bool refuse(uint32_t position, const char *quoted, bool is_cut, const char *error,
                   char why[SCHEDULE_ERROR_SIZE])
{
    const char *cut = is_cut ? "..." : "";
    if (position == 0)
        (void)snprintf(why, SCHEDULE_ERROR_SIZE, "at '%s%s': %s", quoted, cut, error);
    else
        (void)snprintf(why, SCHEDULE_ERROR_SIZE, "at operation %u, '%s%s': %s", position, quoted,
                       cut, error);
    return false;
}

static bool append_plain_token(struct schedule *s, struct bytes token,
                               char why[SCHEDULE_ERROR_SIZE])
{
    const uint32_t position = is_initial_value(token) ? 0 : s->n_operations + 1;
    const char *error = append_token(s, token);
    char quoted[QUOTED_MAX + 1] = "";
    for (size_t i = 0; i < token.len && i < QUOTED_MAX; i++)
        quoted[i] = (char)(token.base[i] > ' ' && token.base[i] <= '~' ? token.base[i] : '?');
    return !error || refuse(position, quoted, token.len > QUOTED_MAX, error, why);
}

static bool is_token_character(uint8_t c)
{
    return c > ' ' && c != ',' && c != ';';
}

static bool parse_plain(struct schedule *schedule, const struct bytes *words, uint32_t n_words,
                        char why[SCHEDULE_ERROR_SIZE])
{
    bool is_empty = true;
    for (uint32_t i = 0; i < n_words; i++)
        for (struct bytes rest = words[i]; rest.len > 0;) {
            const struct bytes token = take_while(&rest, is_token_character);
            if (token.len == 0)
                rest = bytes_of(rest.base + 1, rest.len - 1);
            else if (!append_plain_token(schedule, token, why))
                return false;
            is_empty = is_empty && token.len == 0;
        }
    if (is_empty)
        (void)snprintf(why, SCHEDULE_ERROR_SIZE, "%s", empty_error);
    return !is_empty;
}

/* In r1[x=50], the value is what the read returns. That can only be arranged for a new key. */
static const char *assume_initial_value(struct schedule *s, struct bytes seen)
{
    struct text key, value;
    const uint32_t n_keys = s->n_keys;
    const char *error = take_name(&seen, false, &key);
    (void)take_one_of(&seen, "=");
    error = error ? error : take_name(&seen, true, &value);
    struct text *initial = error ? NULL : declare_key(s, &key);
    if (initial && s->n_keys > n_keys)
        *initial = value;
    return error;
}

static bool append_item(struct schedule *s, const struct textbook_item *item,
                        char why[SCHEDULE_ERROR_SIZE])
{
    const struct bytes token = bytes_str(item->token);
    const uint32_t position = is_initial_value(token) ? 0 : s->n_operations + 1;
    const char *error = item->error;
    if (!error && *item->seen)
        error = assume_initial_value(s, bytes_str(item->seen));
    error = error ? error : append_token(s, token);
    if (!error)
        return true;
    char quoted[QUOTED_INTACT_MAX + 1];
    size_t length = item->source.len < QUOTED_INTACT_MAX ? item->source.len : QUOTED_INTACT_MAX;
    while (length > 0 && length < item->source.len && (item->source.base[length] & 0xc0) == 0x80)
        length--; /* Do not split a UTF-8 character. */
    return refuse(position, utf8_printable(bytes_of(item->source.base, length), false, quoted),
                  length < item->source.len, error, why);
}

static bool parse_textbook(struct schedule *schedule, const struct bytes *words, uint32_t n_words,
                           char why[SCHEDULE_ERROR_SIZE])
{
    struct textbook_reader reader;
    struct textbook_item item;
    bool is_empty = true;
    if (!textbook_open(&reader, words, n_words)) {
        (void)snprintf(why, SCHEDULE_ERROR_SIZE, "a schedule must be shorter than %d bytes",
                       TEXTBOOK_TEXT_MAX);
        return false;
    }
    for (; textbook_next(&reader, &item); is_empty = false)
        if (!append_item(schedule, &item, why))
            return false;
    if (is_empty)
        (void)snprintf(why, SCHEDULE_ERROR_SIZE, "%s", empty_error);
    return !is_empty;
}

/* The plain notation comes first, because a few of its texts mean something else in textbooks. For
 * example, "S=c1" gives the key S a value. */
bool schedule_parse(struct schedule *schedule, const struct bytes *words, uint32_t n_words,
                    uint32_t edition, char why[SCHEDULE_ERROR_SIZE])
{
    const struct schedule earlier = *schedule;
    if (parse_plain(schedule, words, n_words, why))
        return true;
    if (replays_bug(edition, BUG_REFUSES_TEXTBOOK_NOTATIONS))
        return false;
    *schedule = earlier;
    return parse_textbook(schedule, words, n_words, why);
}
