#include "ml/distilbert/settings.h"

#include "base/utf8.h"
#include "core/settings.h"

#include <stdlib.h>
#include <string.h>

void settings_defaults(ProtobufCMessage *message)
{
    Distilbert__Settings *s = (Distilbert__Settings *)message;
    s->layer = LAYERS;
    s->tokens_max = TOKENS_MAX;
}

/* Parses a list such as "3,8". */
static bool parse_positions(const char *text, struct positions *into)
{
    *into = (struct positions){0};
    for (char *end; *text; text = end + (*end == ',')) {
        unsigned long position = strtoul(text, &end, 10);
        if (*text < '0' || *text > '9' || position >= TOKENS_MAX || into->n == TOKENS_MAX)
            return false;
        into->at[into->n++] = (uint32_t)position;
    }
    return true;
}

/* Accepts an empty list, or a list of `length` positions. A length of 0 allows any number. */
static bool is_list(const char *text, size_t length)
{
    struct positions list;
    return parse_positions(text, &list) && (list.n == 0 || length == 0 || list.n == length);
}

static const char *find_problem(const Distilbert__Settings *s)
{
    const char *texts[] = {s->text, s->text_a, s->text_b, s->text_c};
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        if (strlen(texts[i]) >= TEXT_SIZE)
            return "a text can have at most 1000 bytes, so shorten it";
        if (!utf8_valid(bytes_str(texts[i])))
            return "a text must be valid UTF-8";
    }
    if (!is_list(s->hide, 0))
        return "hide takes positions below 64, for example: hide=3,8";
    if (!is_list(s->swap_keys, 2) || !is_list(s->swap_values, 2))
        return "swap_keys and swap_values take two positions below 64, for example: swap_keys=3,8";
    if (s->head == 0 && (*s->swap_keys || *s->swap_values))
        return "a swap applies to one head, so choose one first, for example: layer=6 head=8";
    if (!is_list(s->follow, COMPARED_TEXTS))
        return "follow takes three positions below 64, for example: follow=6,7,0";
    return NULL;
}

bool settings_accept(const ProtobufCMessage *message, char *why, size_t why_size)
{
    const Distilbert__Settings *s = (const Distilbert__Settings *)message;
    const char *problem = find_problem(s);
    if (problem)
        (void)snprintf(why, why_size, "%s", problem);
    return !problem && settings_within("layer", s->layer, 1, LAYERS, why, why_size) &&
           settings_within("head", s->head, 0, HEADS, why, why_size) &&
           settings_within("query", s->query, 0, TOKENS_MAX - 1, why, why_size) &&
           settings_within("window", s->window, 0, TOKENS_MAX, why, why_size) &&
           settings_within("tokens_max", s->tokens_max, 3, TOKENS_MAX, why, why_size);
}

void settings_copy(const ProtobufCMessage *message, struct settings *into)
{
    const Distilbert__Settings *s = (const Distilbert__Settings *)message;
    const char *compared[] = {s->text_a, s->text_b, s->text_c};
    bool swaps = *s->swap_keys || *s->swap_values;
    *into = (struct settings){
        .experiment = {.window = s->window,
                       .tokens_max = s->tokens_max,
                       .swap_layer = swaps ? s->layer - 1 : 0,
                       .swap_head = swaps ? s->head - 1 : 0},
        .layer = s->layer,
        .head = s->head,
        .query = s->query,
        .if_hidden = s->if_hidden,
        .isolate = s->isolate,
    };
    for (size_t i = 0; i < s->n_flaws; i++)
        into->experiment.ignores_mask |= s->flaws[i] == DISTILBERT__FLAW__IGNORED_MASK;
    (void)snprintf(into->experiment.text, TEXT_SIZE, "%s", s->text);
    for (size_t i = 0; i < COMPARED_TEXTS; i++)
        (void)snprintf(into->compared[i], TEXT_SIZE, "%s", compared[i]);
    (void)parse_positions(s->hide, &into->experiment.hide);
    (void)parse_positions(s->swap_keys, &into->experiment.swap_keys);
    (void)parse_positions(s->swap_values, &into->experiment.swap_values);
    (void)parse_positions(s->follow, &into->follow);
}

static bool positions_equal(const struct positions *a, const struct positions *b)
{
    return a->n == b->n && memcmp(a->at, b->at, sizeof a->at) == 0;
}

bool experiments_equal(const struct experiment *a, const struct experiment *b)
{
    return strcmp(a->text, b->text) == 0 && positions_equal(&a->hide, &b->hide) &&
           positions_equal(&a->swap_keys, &b->swap_keys) &&
           positions_equal(&a->swap_values, &b->swap_values) && a->window == b->window &&
           a->tokens_max == b->tokens_max && a->swap_layer == b->swap_layer &&
           a->swap_head == b->swap_head && a->ignores_mask == b->ignores_mask;
}
