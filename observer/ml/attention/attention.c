#include "ml/attention/attention.h"

#include "base/check.h"
#include "ml/arguments.h"
#include "ml/attention/alphabet.h"
#include "ml/attention/events.h"
#include "ml/attention/manual_head.h"
#include "schema_attention.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { TEXT_BYTES = 1000, FLAWS_MAX = 8 };
/* Training uses the source text only after this many steps. If it did so from the start, the model
 * would memorize the text instead of learning to copy. */
enum { SOURCE_AFTER = 600 };

/* A command that runs gradually, one token or score at a time, so that the user can watch. */
enum job { JOB_NONE, JOB_READ, JOB_PREDICT, JOB_LOOK, JOB_WRITE };

static const char *const files[] = {"attention-checkpoint.bin", NULL};

struct module {
    const struct core_config *config;
    /* A copy of the settings, whose strings point to the `prompt` and `source` buffers below. */
    Attention__Settings settings;
    char prompt[TEXT_BYTES], source[SOURCE_MAX + 1];
    Attention__Flaw flaws[FLAWS_MAX];
    uint64_t seed;
    bool started;
    struct alphabet alphabet; /* The encoded source text, if there is one. */
    struct text text;
    struct pass pass; /* The activations for `text` under the current weights. */
    struct trainer trainer;
    uint64_t target_steps; /* Training stops at this step count. */
    nsec training_deadline;

    enum job job;
    nsec job_deadline;
    /* The next token position that the job will process. For JOB_WRITE, it is the number of tokens
     * left to generate. */
    uint32_t at;
    /* The layer, attention head and query position whose scores JOB_LOOK reports. */
    uint32_t layer, head, from;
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

static bool validate_range(const char *name, double value, double least, double most, char *why,
                           size_t size)
{
    if (value >= least && value <= most)
        return true;
    (void)snprintf(why, size, "%s must be between %g and %g", name, least, most);
    return false;
}

static bool is_valid_training_text(struct bytes source)
{
    struct alphabet a;
    if (source.len < SOURCE_MIN || source.len > SOURCE_MAX)
        return false;
    alphabet_build(&a, source);
    return a.n > TEXT_MAX; /* Collapsing whitespace may have made the text too short. */
}

static bool module_validate_settings(const ProtobufCMessage *settings, char *why, size_t size)
{
    const Attention__Settings *s = (const Attention__Settings *)settings;
    struct text text = {0};
    if (strlen(s->text) >= TEXT_BYTES || text_encode_words(&text, bytes_str(s->text)) < 2) {
        (void)snprintf(why, size, "text must have at least two words and fewer than %d bytes",
                       TEXT_BYTES);
        return false;
    }
    if (*s->source && !is_valid_training_text(bytes_str(s->source))) {
        (void)snprintf(why, size, "source must be empty or have %d to %d bytes", SOURCE_MIN,
                       SOURCE_MAX);
        return false;
    }
    if (s->heads == 3) {
        (void)snprintf(why, size, "heads must be 1, 2 or 4");
        return false;
    }
    return validate_range("layers", s->layers, 1, LAYERS_MAX, why, size) &&
           validate_range("heads", s->heads, 1, HEADS_MAX, why, size) &&
           validate_range("scale", s->scale, 0, 100, why, size) &&
           validate_range("temperature", s->temperature, 0.01, 100, why, size) &&
           validate_range("cut", s->cut, 0, LAYERS_MAX, why, size) &&
           validate_range("cut_head", s->cut_head, 0, HEADS_MAX, why, size) &&
           validate_range("rate", s->rate, 0, 1, why, size) &&
           validate_range("every_ms", s->every_ms, 1, 60000, why, size) &&
           validate_range("slow_ms", s->slow_ms, 1, 60000, why, size) &&
           validate_range("check_every", s->check_every, 1, 100000, why, size);
}

static bool has_flaw(const Attention__Settings *s, Attention__Flaw flaw)
{
    for (size_t i = 0; i < s->n_flaws; i++)
        if (s->flaws[i] == flaw)
            return true;
    return false;
}

/* Makes a deep copy of the settings, because the runtime frees the originals when they change. */
static void copy_settings(struct module *m, const Attention__Settings *s)
{
    m->settings = *s;
    CHECK(strlen(s->text) < sizeof m->prompt && strlen(s->source) < sizeof m->source &&
          s->n_flaws <= FLAWS_MAX);
    memcpy(m->prompt, s->text, strlen(s->text) + 1);
    m->settings.text = m->prompt;
    memcpy(m->source, s->source, strlen(s->source) + 1);
    m->settings.source = m->source;
    if (s->n_flaws)
        memcpy(m->flaws, s->flaws, s->n_flaws * sizeof m->flaws[0]);
    m->settings.flaws = m->flaws;
}

static void module_init(void *core, const struct core_config *config)
{
    struct module *m = core;
    m->config = config;
    copy_settings(m, (const Attention__Settings *)config->settings);
    m->training_deadline = m->job_deadline = NSEC_NEVER;
}

static struct reading current_model_state(const struct module *m)
{
    return (struct reading){&m->settings, &m->trainer.net, &m->text, &m->pass, m->trainer.steps};
}

static void rerun_forward_pass(struct module *m)
{
    transformer_forward(&m->trainer.net, m->text.words, m->text.n, &m->pass);
}

/* Applies the settings that can change without restarting training. */
static void apply_hyperparameters(struct module *m)
{
    const Attention__Settings *s = &m->settings;
    struct transformer *net = &m->trainer.net;
    net->masked = s->mask && !has_flaw(s, ATTENTION__FLAW__NO_MASK);
    net->positions = s->positions && !has_flaw(s, ATTENTION__FLAW__NO_POSITIONS);
    net->scale = s->scale > 0 ? s->scale : transformer_default_scale(net);
    if (has_flaw(s, ATTENTION__FLAW__NO_SCALING))
        net->scale = 1;
    for (uint32_t l = 0; l < LAYERS_MAX; l++)
        for (uint32_t h = 0; h < HEADS_MAX; h++)
            net->ablated[l][h] = s->cut == l + 1 && (!s->cut_head || s->cut_head == h + 1);
    m->trainer.rate = s->rate;
}

static void reset_model_and_trainer(struct module *m)
{
    memset(&m->trainer, 0, sizeof m->trainer);
    transformer_init(&m->trainer.net, m->settings.layers, m->settings.heads);
    trainer_init(&m->trainer, m->settings.seed ? m->settings.seed : m->seed);
    m->target_steps = m->settings.learn;
    alphabet_build(&m->alphabet, bytes_str(m->source));
    m->trainer.source = m->alphabet.letters;
    m->trainer.n_source = m->alphabet.n;
    m->trainer.source_after = SOURCE_AFTER;
    m->trainer.start_token = m->text.start_token = m->settings.start_token && !*m->source;
}

static void schedule_training(struct module *m, nsec now)
{
    bool learns = m->trainer.steps < m->target_steps;
    m->training_deadline =
        learns ? now + m->settings.every_ms * NSEC_PER_MS * PORTION / BATCH_SIZE : NSEC_NEVER;
}

static void train_partial_batch(struct module *m, struct out *out)
{
    struct trainer *t = &m->trainer;
    for (uint32_t i = 0; i < PORTION; i++) {
        bool first = t->batch_index == 0, moved = trainer_train_example(t);
        struct reading r = current_model_state(m);
        if (first && t->steps % m->settings.check_every == 0)
            emit_gradient_sample(&r, t, out);
        if (!moved)
            continue;
        rerun_forward_pass(m);
        emit_training_step(&r, &t->last, out);
    }
}

static bool encode_prompt(struct module *m, struct bytes from)
{
    uint32_t n = *m->source ? alphabet_encode(&m->alphabet, &m->text, from)
                            : text_encode_words(&m->text, from);
    return n >= 2;
}

/* Sets the prompt and runs the model on it. Returns false, and keeps the old prompt, if the new one
 * has fewer than two tokens. */
static bool set_prompt(struct module *m, struct bytes words, struct out *out)
{
    if (!encode_prompt(m, words))
        return false;
    rerun_forward_pass(m);
    struct reading r = current_model_state(m);
    emit_prompt(&r, out);
    return true;
}

/* Uses the configured prompt, or the training text if too few of the prompt's characters are in the
 * vocabulary. */
static void set_initial_prompt(struct module *m, struct out *out)
{
    if (!set_prompt(m, bytes_str(m->prompt), out))
        CHECK(set_prompt(m, bytes_str(m->source), out));
}

/* Appends the most likely token. If the context window is full, the oldest token is dropped. */
static void generate_token(struct module *m, struct out *out)
{
    struct reading r = current_model_state(m);
    struct text *t = &m->text;
    uint32_t best = emit_prediction(&r, out);
    double share = m->pass.next[t->n - 1].at[best];
    bool full = t->n == TEXT_MAX;
    uint32_t *oldest = t->words + t->start_token;
    if (full)
        memmove(oldest, oldest + 1, (--t->n - t->start_token) * sizeof *oldest);
    t->words[t->n++] = best;
    rerun_forward_pass(m);
    if (full)
        emit_prompt(&r, out);
    emit_generated_token(&r, t->n - 1, share, out);
}

static bool can_attend_to(const struct module *m, uint32_t to)
{
    return to < m->text.n && (to <= m->from || !m->trainer.net.masked);
}

static void advance_job(struct module *m, nsec now, struct out *out)
{
    struct reading r = current_model_state(m);
    bool over = false;
    switch (m->job) {
    case JOB_READ:
    case JOB_PREDICT:
        over = m->at == m->text.n;
        if (over)
            (void)emit_prediction(&r, out);
        else
            emit_input_token(&r, m->at++, out);
        if (over && m->job == JOB_PREDICT)
            emit_copy_analysis(&r, out);
        break;
    case JOB_LOOK:
        over = !can_attend_to(m, m->at);
        if (over)
            emit_attention_weights(&r, m->layer, m->head, m->from, out);
        else
            emit_attention_score(&r, m->layer, m->head, m->from, m->at++, out);
        break;
    default:
        generate_token(m, out);
        over = --m->at == 0;
        if (over)
            (void)emit_prediction(&r, out);
    }
    m->job = over ? JOB_NONE : m->job;
    m->job_deadline = over ? NSEC_NEVER : now + m->settings.slow_ms * NSEC_PER_MS;
}

static void start_job(struct module *m, enum job job, uint32_t at, nsec now)
{
    m->job = job;
    m->at = at;
    m->job_deadline = now + m->settings.slow_ms * NSEC_PER_MS;
}

static void apply_settings(struct module *m, const Attention__Settings *s, nsec now,
                           struct out *out)
{
    const Attention__Settings *old = &m->settings;
    bool new_model = old->layers != s->layers || old->heads != s->heads || old->seed != s->seed ||
                     old->start_token != s->start_token || strcmp(old->source, s->source) != 0;
    bool text = strcmp(old->text, s->text) != 0, more = old->learn != s->learn;
    copy_settings(m, s);
    if (new_model)
        reset_model_and_trainer(m);
    else if (more)
        m->target_steps = s->learn;
    apply_hyperparameters(m);
    rerun_forward_pass(m);
    if (new_model || text) {
        set_initial_prompt(m, out);
        m->job = JOB_NONE;
        m->job_deadline = NSEC_NEVER;
    }
    struct reading r = current_model_state(m);
    if (m->job == JOB_NONE)
        (void)emit_prediction(&r, out);
    schedule_training(m, now);
}

/* Handles `read [WORDS]`, which steps through the given words or the configured text. Only the end
 * of a long text is used. If the text is too short, `read` keeps the previous one, but `predict` is
 * strict and refuses it. */
static const char *handle_read_command(struct module *m, const struct input *in, bool strict,
                                       struct out *out)
{
    char prompt[2 * TEXT_BYTES];
    size_t n = 0, room = sizeof prompt;
    uint32_t first = in->order.n;
    while (first > 0 && in->order.words[first - 1].len < room)
        room -= in->order.words[--first].len + 1;
    if (first > 0 && first == in->order.n)
        return "read accepts words of at most 1999 bytes; put spaces between the words, not quotes "
               "around them";
    for (uint32_t i = first; i < in->order.n; i++) {
        memcpy(prompt + n, in->order.words[i].base, in->order.words[i].len);
        n += in->order.words[i].len;
        prompt[n++] = ' ';
    }
    if (!set_prompt(m, n ? bytes_of(prompt, n - 1) : bytes_str(m->prompt), out) && strict)
        return "the model needs at least two words, with a space between them";
    start_job(m, strict ? JOB_PREDICT : JOB_READ, 0, in->now);
    return NULL;
}

/* Handles `explain [WORDS]`, which works like `predict` but reports the whole pass at once. */
static const char *handle_explain_command(struct module *m, const struct input *in, struct out *out)
{
    const char *why = handle_read_command(m, in, true, out);
    if (why)
        return why;
    struct reading r = current_model_state(m);
    m->at = m->text.n;
    advance_job(m, in->now, out);
    for (uint32_t layer = 0; layer < m->settings.layers; layer++)
        emit_head_vectors(&r, layer, out);
    emit_attention_weights(&r, m->settings.layers - 1, 0, m->text.n - 1, out);
    return NULL;
}

/* Handles `look [WORD [LAYER [HEAD]]]`. The defaults are the last word, the last layer and the
 * first head. */
static const char *handle_look_command(struct module *m, const struct input *in)
{
    uint32_t at[] = {m->text.n, m->settings.layers, 1};
    if (!arguments_parse_numbers(in, at, 3) || at[0] < 1 || at[0] > m->text.n || at[1] < 1 ||
        at[1] > m->settings.layers || at[2] < 1 || at[2] > m->settings.heads)
        return "look takes the numbers of an existing word, layer and head, for example: look 4 1 "
               "1";
    m->from = at[0] - 1;
    m->layer = at[1] - 1;
    m->head = at[2] - 1;
    start_job(m, JOB_LOOK, 0, in->now);
    return NULL;
}

/* Handles `load`, which saves the time that training takes in a browser. */
static const char *handle_load_command(struct module *m, const struct input *in, struct out *out)
{
    const struct core_file *checkpoint = m->config->files[0];
    if (in->order.n > 0)
        return "load takes no arguments";
    if (m->settings.layers != 2 || m->settings.heads != 1 || !m->trainer.start_token)
        return "the checkpoint needs layers=2, heads=1, start_token=true and no source";
    if (!checkpoint || checkpoint->bytes.len != CHECKPOINT_BYTES)
        return "the file attention-checkpoint.bin is missing or damaged; reinstall Orrery";
    reset_model_and_trainer(m);
    trainer_load_checkpoint(&m->trainer, checkpoint->bytes.base);
    apply_hyperparameters(m);
    rerun_forward_pass(m);
    schedule_training(m, in->now);
    struct reading r = current_model_state(m);
    (void)emit_prediction(&r, out);
    return NULL;
}

enum {
    COMMAND_READ,
    COMMAND_LOOK,
    COMMAND_GUESS,
    COMMAND_LEARN,
    COMMAND_WRITE,
    COMMAND_TEST,
    COMMAND_PREDICT,
    COMMAND_EXPLAIN,
    COMMAND_ATTEND,
    COMMAND_LOAD
};
static const char *const orders[] = {"read",    "look",    "guess",  "learn", "write", "test",
                                     "predict", "explain", "attend", "load",  NULL};

/* Runs a user's command. Returns an error message, or NULL on success. */
static const char *dispatch_command(struct module *m, const struct input *in, struct out *out)
{
    uint32_t i = 0, count = 1;
    struct reading r = current_model_state(m);
    while (orders[i] && !bytes_equal(in->order.verb, bytes_str(orders[i])))
        i++;
    switch (i) {
    case COMMAND_READ:
    case COMMAND_PREDICT:
        return handle_read_command(m, in, i == COMMAND_PREDICT, out);
    case COMMAND_EXPLAIN:
        return handle_explain_command(m, in, out);
    case COMMAND_ATTEND:
        return manual_head_attend(in, m->text.n, out);
    case COMMAND_LOAD:
        return handle_load_command(m, in, out);
    case COMMAND_LOOK:
        return handle_look_command(m, in);
    case COMMAND_GUESS:
        if (in->order.n > 0)
            return "guess takes no arguments";
        (void)emit_prediction(&r, out);
        return NULL;
    case COMMAND_LEARN: /* A count of 0 stops training. */
        if (!arguments_parse_numbers(in, &count, 1))
            return "learn takes a number of training steps, for example: learn 200";
        m->target_steps = m->trainer.steps + count;
        schedule_training(m, in->now);
        return NULL;
    case COMMAND_WRITE:
        if (!arguments_parse_numbers(in, &count, 1) || count == 0)
            return "write takes a positive number of words, for example: write 5";
        start_job(m, JOB_WRITE, count, in->now);
        return NULL;
    case COMMAND_TEST: {
        if (in->order.n > 0)
            return "test takes no arguments";
        struct score score = trainer_evaluate(&m->trainer);
        emit_test_accuracy(&score, out);
        return NULL;
    }
    default:
        return "unknown command";
    }
}

static void handle_command(struct module *m, const struct input *in, struct out *out)
{
    const char *why = dispatch_command(m, in, out);
    if (!why)
        return;
    Attention__OrderRefused refused = ATTENTION__ORDER_REFUSED__INIT;
    refused.why = (char *)(uintptr_t)why;
    refused.number = in->order.number;
    out_trace(out, &refused.base);
}

static void run_due_work(struct module *m, nsec now, struct out *out)
{
    if (now >= m->training_deadline) {
        train_partial_batch(m, out);
        schedule_training(m, now);
        struct reading r = current_model_state(m);
        if (m->training_deadline == NSEC_NEVER && m->job == JOB_NONE)
            (void)emit_prediction(&r, out);
    }
    if (now >= m->job_deadline)
        advance_job(m, now, out);
}

static void module_step(void *core, const struct input *in, struct out *out)
{
    struct module *m = core;
    switch (in->kind) {
    case INPUT_START:
        m->started = true;
        m->seed = 1 + out_random(out, UINT32_MAX);
        reset_model_and_trainer(m);
        apply_hyperparameters(m);
        set_initial_prompt(m, out);
        schedule_training(m, in->now);
        break;
    case INPUT_WAKE:
        run_due_work(m, in->now, out);
        break;
    case INPUT_SETTINGS:
        apply_settings(m, (const Attention__Settings *)in->settings, in->now, out);
        break;
    case INPUT_ORDER:
        handle_command(m, in, out);
        break;
    default:
        break; /* The module has no peers, disk or clients. */
    }
}

static nsec module_deadline(const void *core)
{
    const struct module *m = core;
    return m->job_deadline < m->training_deadline ? m->job_deadline : m->training_deadline;
}

static void module_view(const void *core, struct out *out)
{
    const struct module *m = core;
    struct reading r = current_model_state(m);
    if (m->started)
        emit_attention_view(&r, &m->trainer.last, m->target_steps, out);
}

static void module_check(const void *core)
{
    const struct module *m = core;
    CHECK(!m->started || (m->text.n >= 2 && m->text.n == m->pass.n));
    CHECK(m->trainer.batch_index < BATCH_SIZE);
}

static const ProtobufCMessageDescriptor *const traces[] = {
    &attention__text__descriptor,     &attention__word__descriptor,
    &attention__match__descriptor,    &attention__look__descriptor,
    &attention__guess__descriptor,    &attention__written__descriptor,
    &attention__step__descriptor,     &attention__test__descriptor,
    &attention__gradient__descriptor, &attention__order_refused__descriptor,
    &attention__copy__descriptor,     &attention__head__descriptor,
    &attention__attended__descriptor, NULL,
};

const struct core_ops attention_ops = {
    .name = "attention",
    .summary = "a small transformer that learns to attend to earlier tokens",
    .usual_nodes = 1,
    .size = sizeof(struct module),
    .settings = &attention__settings__descriptor,
    .view_type = &attention__view__descriptor,
    .traces = traces,
    .files = files,
    .orders = orders,
    .schema = schema_attention,
    .defaults = module_defaults,
    .accept = module_validate_settings,
    .init = module_init,
    .step = module_step,
    .deadline = module_deadline,
    .view = module_view,
    .check = module_check,
};
