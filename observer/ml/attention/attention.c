#include "ml/attention/attention.h"

#include "base/check.h"
#include "ml/arguments.h"
#include "ml/attention/alphabet.h"
#include "ml/attention/tell.h"
#include "schema_attention.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { TEXT_BYTES = 1000, FLAWS_MAX = 8 };
/* Steps before a source is read. Who is given both at once learns the source by heart, and does
 * not come to look back; who has learnt that first keeps it. */
enum { SOURCE_AFTER = 600 };

/* What an order leads to, one word or match after the other. */
enum job { JOB_NONE, JOB_READ, JOB_LOOK, JOB_WRITE };

struct module {
    Attention__Settings settings; /* Its texts are `said` and `source`. */
    char said[TEXT_BYTES], source[SOURCE_MAX + 1];
    Attention__Flaw flaws[FLAWS_MAX];
    uint64_t seed;
    bool started;
    struct alphabet alphabet; /* Of the source, if there is one. */
    struct text text;
    struct pass pass; /* Of the text, with the weights as they are. */
    struct trainer trainer;
    uint64_t until; /* Steps that it has been asked to make. */
    nsec next_portion;

    enum job job;
    nsec next_part;
    uint32_t at; /* The word or match that comes next, or how many words are still to be written. */
    uint32_t layer, head, from; /* Of a look. */
};

static void module_defaults(ProtobufCMessage *settings)
{
    static char text[] = "fox tea moon door salt king fox tea moon", none[] = "";
    Attention__Settings *s = (Attention__Settings *)settings;
    s->text = text;
    s->source = none;
    s->layers = 2;
    s->heads = 1;
    s->mask = s->positions = true;
    s->temperature = 1;
    s->rate = 0.006;
    s->every_ms = 10;
    s->slow_ms = 50;
    s->check_every = 200;
    s->learn = 1000;
}

static bool within(const char *name, double value, double least, double most, char *why,
                   size_t size)
{
    if (value >= least && value <= most)
        return true;
    (void)snprintf(why, size, "%s must be between %g and %g", name, least, most);
    return false;
}

static bool accept_source(struct bytes source)
{
    struct alphabet a;
    if (source.len < SOURCE_MIN || source.len > SOURCE_MAX)
        return false;
    alphabet_make(&a, source);
    return a.n > TEXT_MAX; /* It could be all blanks. */
}

static bool module_accept(const ProtobufCMessage *settings, char *why, size_t size)
{
    const Attention__Settings *s = (const Attention__Settings *)settings;
    struct text text;
    if (strlen(s->text) >= TEXT_BYTES || text_read(&text, bytes_str(s->text)) < 2) {
        (void)snprintf(why, size, "text must have at least two words and fewer than %d bytes",
                       TEXT_BYTES);
        return false;
    }
    if (*s->source && !accept_source(bytes_str(s->source))) {
        (void)snprintf(why, size, "source must be empty or have %d to %d bytes", SOURCE_MIN,
                       SOURCE_MAX);
        return false;
    }
    if (s->heads == 3) {
        (void)snprintf(why, size, "heads must be 1, 2 or 4");
        return false;
    }
    return within("layers", s->layers, 1, LAYERS_MAX, why, size) &&
           within("heads", s->heads, 1, HEADS_MAX, why, size) &&
           within("scale", s->scale, 0, 100, why, size) &&
           within("temperature", s->temperature, 0.01, 100, why, size) &&
           within("cut", s->cut, 0, LAYERS_MAX, why, size) &&
           within("cut_head", s->cut_head, 0, HEADS_MAX, why, size) &&
           within("rate", s->rate, 0, 1, why, size) &&
           within("every_ms", s->every_ms, 1, 60000, why, size) &&
           within("slow_ms", s->slow_ms, 1, 60000, why, size) &&
           within("check_every", s->check_every, 1, 100000, why, size);
}

static bool has_flaw(const Attention__Settings *s, Attention__Flaw flaw)
{
    for (size_t i = 0; i < s->n_flaws; i++)
        if (s->flaws[i] == flaw)
            return true;
    return false;
}

/* Settings live only until they change: what is kept is ours. */
static void keep(struct module *m, const Attention__Settings *s)
{
    m->settings = *s;
    CHECK(strlen(s->text) < sizeof m->said && strlen(s->source) < sizeof m->source &&
          s->n_flaws <= FLAWS_MAX);
    memcpy(m->said, s->text, strlen(s->text) + 1);
    m->settings.text = m->said;
    memcpy(m->source, s->source, strlen(s->source) + 1);
    m->settings.source = m->source;
    if (s->n_flaws)
        memcpy(m->flaws, s->flaws, s->n_flaws * sizeof m->flaws[0]);
    m->settings.flaws = m->flaws;
}

static void module_init(void *core, const struct core_config *config)
{
    struct module *m = core;
    keep(m, (const Attention__Settings *)config->settings);
    m->next_portion = m->next_part = NSEC_NEVER;
}

static struct reading reading(const struct module *m)
{
    return (struct reading){&m->settings, &m->trainer.net, &m->text, &m->pass, m->trainer.steps};
}

static void read_again(struct module *m)
{
    transformer_read(&m->trainer.net, m->text.words, m->text.n, &m->pass);
}

/* What may change in the middle of learning. */
static void tune(struct module *m)
{
    const Attention__Settings *s = &m->settings;
    struct transformer *net = &m->trainer.net;
    net->masked = s->mask && !has_flaw(s, ATTENTION__FLAW__NO_MASK);
    net->positions = s->positions && !has_flaw(s, ATTENTION__FLAW__NO_POSITIONS);
    net->scale = s->scale > 0 ? s->scale : transformer_usual_scale(net);
    if (has_flaw(s, ATTENTION__FLAW__NO_SCALING))
        net->scale = 1;
    for (uint32_t l = 0; l < LAYERS_MAX; l++)
        for (uint32_t h = 0; h < HEADS_MAX; h++)
            net->off[l][h] = s->cut == l + 1 && (!s->cut_head || s->cut_head == h + 1);
    m->trainer.rate = s->rate;
}

static void make_network(struct module *m)
{
    memset(&m->trainer, 0, sizeof m->trainer);
    transformer_shape(&m->trainer.net, m->settings.layers, m->settings.heads);
    trainer_init(&m->trainer, m->settings.seed ? m->settings.seed : m->seed);
    m->until = m->settings.learn;
    alphabet_make(&m->alphabet, bytes_str(m->source));
    m->trainer.source = m->alphabet.letters;
    m->trainer.n_source = m->alphabet.n;
    m->trainer.source_after = SOURCE_AFTER;
}

static void go_on(struct module *m, nsec now)
{
    bool learns = m->trainer.steps < m->until;
    m->next_portion =
        learns ? now + m->settings.every_ms * NSEC_PER_MS * PORTION / TEXTS : NSEC_NEVER;
}

static void learn(struct module *m, struct out *out)
{
    struct trainer *t = &m->trainer;
    for (uint32_t i = 0; i < PORTION; i++) {
        bool first = t->place == 0, moved = trainer_go(t);
        struct reading r = reading(m);
        if (first && t->steps % m->settings.check_every == 0)
            tell_gradient(&r, t, out);
        if (!moved)
            continue;
        read_again(m);
        tell_step(&r, &t->last, out);
    }
}

static bool read_text(struct module *m, struct bytes from)
{
    uint32_t n =
        *m->source ? alphabet_read(&m->alphabet, &m->text, from) : text_read(&m->text, from);
    return n >= 2;
}

/* The order itself is told, whether there was a text in it or not. */
static bool take_text(struct module *m, struct bytes words, struct out *out)
{
    if (!read_text(m, words))
        return false;
    read_again(m);
    struct reading r = reading(m);
    tell_text(&r, out);
    return true;
}

/* Of its text the source may have no letter. */
static void first_text(struct module *m, struct out *out)
{
    if (!take_text(m, bytes_str(m->said), out))
        CHECK(take_text(m, bytes_str(m->source), out));
}

/* Its guess becomes a word of the text; where that is full, the first one goes. */
static void write_word(struct module *m, struct out *out)
{
    struct reading r = reading(m);
    struct text *t = &m->text;
    uint32_t best = tell_guess(&r, out);
    double share = m->pass.next[t->n - 1].at[best];
    bool full = t->n == TEXT_MAX;
    if (full)
        memmove(t->words, t->words + 1, --t->n * sizeof t->words[0]);
    t->words[t->n++] = best;
    read_again(m);
    if (full)
        tell_text(&r, out);
    tell_written(&r, t->n - 1, share, out);
}

static bool sees(const struct module *m, uint32_t to)
{
    return to < m->text.n && (to <= m->from || !m->trainer.net.masked);
}

static void go_on_with_job(struct module *m, nsec now, struct out *out)
{
    struct reading r = reading(m);
    bool over = false;
    switch (m->job) {
    case JOB_READ:
        over = m->at == m->text.n;
        if (over)
            (void)tell_guess(&r, out);
        else
            tell_word(&r, m->at++, out);
        break;
    case JOB_LOOK:
        over = !sees(m, m->at);
        if (over)
            tell_look(&r, m->layer, m->head, m->from, out);
        else
            tell_match(&r, m->layer, m->head, m->from, m->at++, out);
        break;
    default:
        write_word(m, out);
        over = --m->at == 0;
        if (over)
            (void)tell_guess(&r, out);
    }
    m->job = over ? JOB_NONE : m->job;
    m->next_part = over ? NSEC_NEVER : now + m->settings.slow_ms * NSEC_PER_MS;
}

static void begin(struct module *m, enum job job, uint32_t at, nsec now)
{
    m->job = job;
    m->at = at;
    m->next_part = now + m->settings.slow_ms * NSEC_PER_MS;
}

static void take_settings(struct module *m, const Attention__Settings *s, nsec now, struct out *out)
{
    const Attention__Settings *was = &m->settings;
    bool other = was->layers != s->layers || was->heads != s->heads || was->seed != s->seed ||
                 strcmp(was->source, s->source) != 0;
    bool text = strcmp(was->text, s->text) != 0, more = was->learn != s->learn;
    keep(m, s);
    if (other)
        make_network(m);
    else if (more)
        m->until = s->learn;
    tune(m);
    read_again(m);
    if (other || text) {
        first_text(m, out);
        m->job = JOB_NONE;
        m->next_part = NSEC_NEVER;
    }
    struct reading r = reading(m);
    if (m->job == JOB_NONE)
        (void)tell_guess(&r, out);
    go_on(m, now);
}

/* 'read': the text from its first word on; with words: these, or as many of the last as fit. */
static const char *order_read(struct module *m, const struct input *in, struct out *out)
{
    char said[2 * TEXT_BYTES];
    size_t n = 0, room = sizeof said;
    uint32_t first = in->order.n;
    while (first > 0 && in->order.words[first - 1].len < room)
        room -= in->order.words[--first].len + 1;
    if (first > 0 && first == in->order.n)
        return "read accepts words of at most 1999 bytes; put spaces between the words, not quotes "
               "around them";
    for (uint32_t i = first; i < in->order.n; i++) {
        memcpy(said + n, in->order.words[i].base, in->order.words[i].len);
        n += in->order.words[i].len;
        said[n++] = ' ';
    }
    (void)take_text(m, n ? bytes_of(said, n - 1) : bytes_str(m->said), out);
    begin(m, JOB_READ, 0, in->now);
    return NULL;
}

/* 'look [WORD [LAYER [HEAD]]]': the last word, in the last layer, unless others are named. */
static const char *order_look(struct module *m, const struct input *in)
{
    uint32_t at[] = {m->text.n, m->settings.layers, 1};
    if (!arguments_numbers(in, at, 3) || at[0] < 1 || at[0] > m->text.n || at[1] < 1 ||
        at[1] > m->settings.layers || at[2] < 1 || at[2] > m->settings.heads)
        return "look takes the numbers of an existing word, layer and head, for example: look 4 1 "
               "1";
    m->from = at[0] - 1;
    m->layer = at[1] - 1;
    m->head = at[2] - 1;
    begin(m, JOB_LOOK, 0, in->now);
    return NULL;
}

enum { ORDER_READ, ORDER_LOOK, ORDER_GUESS, ORDER_LEARN, ORDER_WRITE, ORDER_TEST };
static const char *const orders[] = {"read", "look", "guess", "learn", "write", "test", NULL};

/* Returns why the command is refused, or NULL. */
static const char *take_order(struct module *m, const struct input *in, struct out *out)
{
    uint32_t i = 0, count = 1;
    struct reading r = reading(m);
    while (orders[i] && !bytes_equal(in->order.verb, bytes_str(orders[i])))
        i++;
    switch (i) {
    case ORDER_READ:
        return order_read(m, in, out);
    case ORDER_LOOK:
        return order_look(m, in);
    case ORDER_GUESS:
        if (in->order.n > 0)
            return "guess takes no arguments";
        (void)tell_guess(&r, out);
        return NULL;
    case ORDER_LEARN: /* So many steps more; 0: no more. */
        if (!arguments_numbers(in, &count, 1))
            return "learn takes a number of training steps, for example: learn 200";
        m->until = m->trainer.steps + count;
        go_on(m, in->now);
        return NULL;
    case ORDER_WRITE:
        if (!arguments_numbers(in, &count, 1) || count == 0)
            return "write takes a positive number of words, for example: write 5";
        begin(m, JOB_WRITE, count, in->now);
        return NULL;
    case ORDER_TEST: {
        if (in->order.n > 0)
            return "test takes no arguments";
        struct score score = trainer_test(&m->trainer);
        tell_test(&score, out);
        return NULL;
    }
    default:
        return "unknown command";
    }
}

static void on_order(struct module *m, const struct input *in, struct out *out)
{
    const char *why = take_order(m, in, out);
    if (!why)
        return;
    Attention__OrderRefused refused = ATTENTION__ORDER_REFUSED__INIT;
    refused.why = (char *)(uintptr_t)why;
    refused.number = in->order.number;
    out_trace(out, &refused.base);
}

static void wake(struct module *m, nsec now, struct out *out)
{
    if (now >= m->next_portion) {
        learn(m, out);
        go_on(m, now);
        struct reading r = reading(m);
        if (m->next_portion == NSEC_NEVER && m->job == JOB_NONE)
            (void)tell_guess(&r, out);
    }
    if (now >= m->next_part)
        go_on_with_job(m, now, out);
}

static void module_step(void *core, const struct input *in, struct out *out)
{
    struct module *m = core;
    switch (in->kind) {
    case INPUT_START:
        m->started = true;
        m->seed = 1 + out_random(out, UINT32_MAX);
        make_network(m);
        tune(m);
        first_text(m, out);
        go_on(m, in->now);
        break;
    case INPUT_WAKE:
        wake(m, in->now, out);
        break;
    case INPUT_SETTINGS:
        take_settings(m, (const Attention__Settings *)in->settings, in->now, out);
        break;
    case INPUT_ORDER:
        on_order(m, in, out);
        break;
    default:
        break; /* It has no peers, disk or clients. */
    }
}

static nsec module_deadline(const void *core)
{
    const struct module *m = core;
    return m->next_part < m->next_portion ? m->next_part : m->next_portion;
}

static void module_view(const void *core, struct out *out)
{
    const struct module *m = core;
    struct reading r = reading(m);
    if (m->started)
        tell_view(&r, &m->trainer.last, m->until, out);
}

static void module_check(const void *core)
{
    const struct module *m = core;
    CHECK(!m->started || (m->text.n >= 2 && m->text.n == m->pass.n));
    CHECK(m->trainer.place < TEXTS);
}

static const ProtobufCMessageDescriptor *const traces[] = {
    &attention__text__descriptor,
    &attention__word__descriptor,
    &attention__match__descriptor,
    &attention__look__descriptor,
    &attention__guess__descriptor,
    &attention__written__descriptor,
    &attention__step__descriptor,
    &attention__test__descriptor,
    &attention__gradient__descriptor,
    &attention__order_refused__descriptor,
    NULL,
};

const struct core_ops attention_ops = {
    .name = "attention",
    .summary = "a small transformer that learns to attend to earlier tokens",
    .usual_nodes = 1,
    .size = sizeof(struct module),
    .settings = &attention__settings__descriptor,
    .view_type = &attention__view__descriptor,
    .traces = traces,
    .orders = orders,
    .schema = schema_attention,
    .defaults = module_defaults,
    .accept = module_accept,
    .init = module_init,
    .step = module_step,
    .deadline = module_deadline,
    .view = module_view,
    .check = module_check,
};
