#include "lab/text/formula.h"

#include <ctype.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

enum { DEPTH_MAX = 32 };

/* Decimal fractions are inexact, but 0.1 + 0.2 must equal 0.3. */
static const double tolerance = 1e-9;

struct parser {
    const char *at;
    unsigned depth;
    bool failed;
};

static double parse_or(struct parser *p);

static bool is_true(double value)
{
    return fabs(value) > tolerance;
}

static struct bytes peek_word(struct parser *p)
{
    size_t n = 0;
    p->at += strspn(p->at, " \n");
    if (isalpha((unsigned char)*p->at))
        while (isalnum((unsigned char)p->at[n]) || p->at[n] == '-' || p->at[n] == '_')
            n++;
    return bytes_of(p->at, n);
}

static bool take(struct parser *p, const char *token)
{
    size_t n = strlen(token), word = peek_word(p).len;
    bool found = !p->failed && strncmp(p->at, token, n) == 0 && (!word || word == n);
    p->at += found ? n : 0;
    return found;
}

/* Parses "(A)". With `combine`, it also accepts "(A, B, ...)". */
static double parse_arguments(struct parser *p, double (*combine)(double, double))
{
    if (!take(p, "(") || p->depth == DEPTH_MAX) {
        p->failed = true;
        return 0;
    }
    p->depth++;
    double value = parse_or(p);
    while (combine && take(p, ","))
        value = combine(value, parse_or(p));
    p->depth--;
    p->failed |= !take(p, ")");
    return value;
}

/* Keeps a rounding error from moving a value past the point at which floor, ceil or round jumps. */
static double snap_to_half(double value)
{
    double nearest = round(2 * value) / 2;
    return fabs(value - nearest) <= tolerance ? nearest : value;
}

static double parse_operand(struct parser *p)
{
    static const struct {
        const char *name;
        double (*apply)(double);
    } functions[] = {{"abs", fabs}, {"floor", floor}, {"ceil", ceil}, {"round", round}};
    for (size_t i = 0; i < sizeof functions / sizeof *functions; i++)
        if (take(p, functions[i].name))
            return functions[i].apply(snap_to_half(parse_arguments(p, NULL)));
    if (take(p, "min"))
        return parse_arguments(p, fmin);
    if (take(p, "max"))
        return parse_arguments(p, fmax);
    if (!isdigit((unsigned char)*p->at)) {
        (void)take(p, "$"); /* A variable's value can itself be a $(FORMULA). */
        return parse_arguments(p, NULL);
    }
    char *end;
    double value = strtod(p->at, &end);
    p->at = end;
    return value;
}

static double parse_signed(struct parser *p)
{
    double sign = 1;
    while (take(p, "-"))
        sign = -sign;
    return sign * parse_operand(p);
}

static double parse_product(struct parser *p)
{
    double value = parse_signed(p);
    for (;;) {
        if (take(p, "*"))
            value *= parse_signed(p);
        else if (take(p, "/"))
            value /= parse_signed(p);
        else
            return value;
    }
}

static double parse_sum(struct parser *p)
{
    double value = parse_product(p);
    for (;;) {
        if (take(p, "+"))
            value += parse_product(p);
        else if (take(p, "-"))
            value -= parse_product(p);
        else
            return value;
    }
}

/* Parses one side of a comparison. If that is a word, the result is NaN, which equals no number. */
static double parse_side(struct parser *p, struct bytes *word)
{
    *word = peek_word(p);
    if (p->at[word->len] == '(')
        word->len = 0;
    p->at += word->len;
    return word->len ? (double)NAN : parse_sum(p);
}

static double parse_comparison(struct parser *p)
{
    struct bytes word, other;
    double left = parse_side(p, &word);
    bool negated = take(p, "!=");
    if (negated || take(p, "=")) {
        double difference = left - parse_side(p, &other);
        return negated != (word.len ? bytes_equal(word, other) : fabs(difference) <= tolerance);
    }
    p->failed |= word.len > 0;
    if (take(p, "<="))
        return left - parse_sum(p) <= tolerance;
    if (take(p, ">="))
        return left - parse_sum(p) >= -tolerance;
    if (take(p, "<"))
        return left - parse_sum(p) < -tolerance;
    return take(p, ">") ? left - parse_sum(p) > tolerance : left;
}

static double parse_not(struct parser *p)
{
    return take(p, "not") ? !is_true(parse_comparison(p)) : parse_comparison(p);
}

static double parse_and(struct parser *p)
{
    double value = parse_not(p);
    while (take(p, "and"))
        value = is_true(parse_not(p)) && is_true(value);
    return value;
}

static double parse_or(struct parser *p)
{
    double value = parse_and(p);
    while (take(p, "or"))
        value = is_true(parse_and(p)) || is_true(value);
    return value;
}

bool formula_evaluate(const char *text, double *value)
{
    struct parser p = {.at = text};
    *value = parse_or(&p);
    return !p.failed && !*p.at && isfinite(*value);
}

bool formula_holds(const char *text)
{
    double value;
    return !*text || (formula_evaluate(text, &value) && is_true(value));
}

void formula_expand(struct buf *text)
{
    struct buf expanded = {0};
    const char *copied = (const char *)text->base;
    for (const char *at = strstr(copied, "$("); at; at = strstr(at + 1, "$(")) {
        struct parser p = {.at = at};
        double value = parse_operand(&p);
        if (at < copied || p.failed || !isfinite(value))
            continue;
        buf_printf(&expanded, "%.*s%.10g", (int)(at - copied), copied, is_true(value) ? value : 0);
        copied = p.at;
    }
    buf_append(&expanded, bytes_of(copied, strlen(copied) + 1));
    buf_free(text);
    *text = expanded;
}
