#include "base/check.h"
#include "ml/arguments.h"
#include "ml/tokenization/bpe_trainer.h"
#include "ml/tokenization/events.h"
#include "ml/tokenization/flaws.h"
#include "ml/tokenization/reader.h"
#include "ml/tokenization/rows.h"
#include "ml/tokenization/samples.h"
#include "ml/tokenization/settings.h"
#include "ml/tokenization/word_vectors.h"
#include "schema_tokenization.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    LISTS = 4,
    PAIRS_SHOWN = 5,
    MERGES_MAX = 20000,
    /* The number of merges to learn if the selected vocabulary is not installed. */
    FALLBACK_MERGES = 1000,
    /* Limits on the background work per step, which keep each step to a few milliseconds. */
    LOAD_PER_TICK = 1500,
    BYTES_PER_TICK = 64 << 10,
    MERGES_PER_TICK = 4,
    TRAIN_PER_TICK = 1000, /* The number of tokens that embedding training processes per step. */
    TRAIN_LIMIT = 1300000, /* Training pauses after this many tokens, until the next `set`. */
    /* During training, the nearest neighbors of the word in the `watch` setting are reported each
     * time this many tokens have been processed. */
    NEAR_EVERY = 50000,
    PULLS = 5, /* How many times the `pull` command moves each word toward each context word. */
    PULL_WORDS_MAX = 10,
    /* The length of the pauses in the `pull` command's demonstration of training, as a multiple of
     * the every_ms setting. */
    PULL_AFTER = 5,
};

static const char *const files[] = {"cl100k_base.json", "r50k_base.json", "o200k_base.json",
                                    "king-james.txt",   "glove.bin",      NULL};
enum { FILE_BIBLE = 3, FILE_GLOVE };
static const enum split rules[LISTS] = {SPLIT_CL100K, SPLIT_R50K, SPLIT_O200K, SPLIT_R50K};

/* Background jobs, each with its own deadline. */
enum job { JOB_LOAD, JOB_TEXT, JOB_MERGE, JOB_ROWS, JOB_TRAIN, JOB_PULL, JOB_CONTEXT, JOBS };

enum have { HAVE_NOT, HAVE_PART, HAVE_ALL };

struct module {
    const struct core_config *config;
    /* A shallow copy of the settings. Its string pointers are invalid, so use the copies in this
     * struct, such as `text`. */
    Tokenization__Settings settings;
    char *text;
    bool only_spaces;
    bool no_bytes;
    uint64_t seed;
    nsec due[JOBS];

    struct tokenizer tokenizers[LISTS];
    enum have have[LISTS];
    /* The byte pair encoding trainer that builds tokenizers[TOKENIZATION__LIST__OWN]. */
    struct bpe_trainer bpe;
    struct bytes source;
    size_t read;
    uint32_t merges; /* The number of merges learned so far. */
    uint32_t target_merges;
    /* The number of merges since the last pause. Training pauses after settings.burst merges. */
    uint32_t burst_merges;
    nsec burst_began;

    struct row rows[ROWS_MAX];
    uint32_t n_rows;
    bool open;     /* True once encoding of the texts in `rows` has started. */
    bool explains; /* True if a Breakdown event should follow the encoded text. */
    struct reader reader;
    uint64_t read_until;
    bool embed_pending; /* An `embed` command waits until training has seen embed_after tokens. */
    uint32_t embed_after;
    char watch[WATCH_MAX];
    char beside[WATCH_MAX];
    /* The arguments of `pull`: two words, followed by their shared context words. */
    char pulled[PULL_WORDS_MAX][WATCH_MAX];
    uint32_t n_pulled;
    uint32_t pulls;     /* The number of steps that `pull` has emitted so far. */
    uint32_t companies; /* The number of words whose context words have been emitted. */
    /* A copy of an input text that is too long to encode step by step. The module frees it. */
    struct bytes long_text;
};

static void module_init(void *core, const struct core_config *config)
{
    struct module *m = core;
    m->config = config;
    for (int i = 0; i < JOBS; i++)
        m->due[i] = NSEC_NEVER;
}

static struct bytes training_text(const struct module *m)
{
    const struct core_file *bible = m->config->files[FILE_BIBLE];
    return m->text[0] ? bytes_str(m->text) : bible ? bible->bytes : bytes_str(sample_lines);
}

/* Discards the trained vocabulary and starts counting the words of the new text. */
static void set_training_text(struct module *m, const char *text, nsec now, struct out *out)
{
    struct memory *memory = m->config->memory;
    struct tokenizer *own = &m->tokenizers[TOKENIZATION__LIST__OWN];
    bpe_trainer_free(&m->bpe);
    tokenizer_free(own);
    memory_free(memory, m->text);
    m->text = memory_alloc(memory, strlen(text) + 1);
    CHECK(m->text);
    memcpy(m->text, text, strlen(text) + 1);
    CHECK(tokenizer_init(own, memory, rules[TOKENIZATION__LIST__OWN]));
    CHECK(bpe_trainer_init(&m->bpe, memory, own));
    m->source = training_text(m);
    m->read = 0;
    m->merges = m->target_merges = m->burst_merges = 0;
    m->have[TOKENIZATION__LIST__OWN] = HAVE_PART;
    m->due[JOB_TEXT] = now;
    m->due[JOB_MERGE] = NSEC_NEVER;
    if (!*text && !m->config->files[FILE_BIBLE])
        emit_missing_input(
            "king-james.txt",
            "only a few sample lines are used; install it with: apt-get install bible-kjv", out);
}

/* Copies the settings that the module needs, because the runtime frees the originals when they
 * change. */
static void copy_settings(struct module *m, const Tokenization__Settings *s)
{
    m->settings = *s;
    m->only_spaces = m->no_bytes = false;
    for (size_t i = 0; i < s->n_flaws; i++) {
        m->only_spaces = m->only_spaces || s->flaws[i] == TOKENIZATION__FLAW__SPACES_ONLY;
        m->no_bytes = m->no_bytes || s->flaws[i] == TOKENIZATION__FLAW__NO_BYTES;
    }
    (void)snprintf(m->watch, sizeof m->watch, "%s", s->watch);
    (void)snprintf(m->beside, sizeof m->beside, "%s", s->beside);
}

static void schedule_merges(struct module *m, uint32_t merges, nsec now)
{
    if (m->read == m->source.len && m->due[JOB_MERGE] == NSEC_NEVER)
        m->due[JOB_MERGE] = now + m->settings.every_ms * NSEC_PER_MS;
    m->target_merges = m->merges + merges < MERGES_MAX ? m->merges + merges : MERGES_MAX;
}

/* Returns the selected vocabulary, or the locally trained one if the selected one is not
 * installed. */
static Tokenization__List active_vocabulary(const struct module *m)
{
    Tokenization__List list = m->settings.list;
    return list == TOKENIZATION__LIST__OWN || m->config->files[list] ? list
                                                                     : TOKENIZATION__LIST__OWN;
}

static void request_vocabulary(struct module *m, nsec now, struct out *out)
{
    Tokenization__List list = active_vocabulary(m);
    if (list != m->settings.list)
        emit_missing_input(
            files[m->settings.list],
            "merges are learned locally instead; the file comes with the page's npm packages", out);
    if (list == TOKENIZATION__LIST__OWN) {
        if (m->target_merges == 0)
            schedule_merges(m, FALLBACK_MERGES, now);
    } else if (m->have[list] == HAVE_NOT) {
        int more = tokenizer_open(&m->tokenizers[list], m->config->memory, rules[list],
                                  m->config->files[list]->bytes);
        CHECK(more == 1); /* The file ships with Orrery, so it must be valid. */
        m->have[list] = HAVE_PART;
        m->due[JOB_LOAD] = now;
    }
    m->due[JOB_ROWS] = now;
}

static void job_load_vocabulary(struct module *m, nsec now, struct out *out)
{
    bool more = false;
    for (int i = 0; i < TOKENIZATION__LIST__OWN; i++) {
        if (m->have[i] != HAVE_PART)
            continue;
        int status = tokenizer_load_tokens(&m->tokenizers[i], LOAD_PER_TICK);
        CHECK(status >= 0);
        more = more || status == 1;
        if (status == 1)
            break;
        m->have[i] = HAVE_ALL;
        emit_vocabulary_ready((Tokenization__List)i, &m->tokenizers[i], out);
    }
    m->due[JOB_LOAD] = more ? now + NSEC_PER_MS : NSEC_NEVER;
}

static void job_count_words(struct module *m, nsec now, struct out *out)
{
    size_t left = m->source.len - m->read, part = left < BYTES_PER_TICK ? left : BYTES_PER_TICK;
    m->read += bpe_add_text(&m->bpe, bytes_of(m->source.base + m->read, part), part == left);
    m->due[JOB_TEXT] = now + NSEC_PER_MS;
    if (m->read < m->source.len)
        return;
    CHECK(bpe_count_pairs(&m->bpe));
    struct named beside = parse_word_list(m->beside);
    emit_training_text(m->source, &m->bpe, &beside, out);
    m->due[JOB_TEXT] = NSEC_NEVER;
    /* Delay the first merge by one interval, so that the user can see the unmerged text. */
    m->due[JOB_MERGE] = now + m->settings.every_ms * NSEC_PER_MS;
}

static bool learn_one_merge(struct module *m, struct out *out)
{
    struct token_pair most[PAIRS_SHOWN];
    uint32_t n = bpe_top_pairs(&m->bpe, most, PAIRS_SHOWN),
             n_tokens = m->tokenizers[TOKENIZATION__LIST__OWN].vocabulary.n;
    if (n == 0)
        return false;
    struct named beside = parse_word_list(m->beside);
    emit_pair_counts(&m->bpe, most, n, out);
    (void)bpe_merge_pair(&m->bpe, &most[0]);
    if (m->tokenizers[TOKENIZATION__LIST__OWN].vocabulary.n >
        n_tokens) /* Report the merge only if it created a new token. */
        emit_learned_merge(&m->bpe, &most[0], ++m->merges, &beside, out);
    return true;
}

/* Learns the next few merges. Merges come in bursts of `settings.burst`, and each burst is spread
 * over several calls so that no call takes long. A new burst starts every `every_ms`
 * milliseconds. */
static void job_learn_merges(struct module *m, nsec now, struct out *out)
{
    bool more = true;
    if (m->burst_merges == 0)
        m->burst_began = now;
    for (uint32_t i = 0; more && i < MERGES_PER_TICK && m->burst_merges < m->settings.burst &&
                         m->merges < m->target_merges;
         i++, m->burst_merges++)
        more = learn_one_merge(m, out);
    more = more && m->merges < m->target_merges;
    if (!more || m->burst_merges >= m->settings.burst)
        m->burst_merges = 0;
    /* Run at full speed if a text is waiting for this vocabulary. */
    bool awaited =
        active_vocabulary(m) == TOKENIZATION__LIST__OWN && m->due[JOB_ROWS] != NSEC_NEVER;
    nsec next = m->burst_began + m->settings.every_ms * NSEC_PER_MS;
    if (awaited || m->burst_merges || next <= now)
        next = now + NSEC_PER_MS;
    m->due[JOB_MERGE] = more ? next : NSEC_NEVER;
    if (more || m->target_merges == 0 || m->have[TOKENIZATION__LIST__OWN] == HAVE_ALL)
        return;
    m->have[TOKENIZATION__LIST__OWN] = HAVE_ALL;
    emit_vocabulary_ready(TOKENIZATION__LIST__OWN, &m->tokenizers[TOKENIZATION__LIST__OWN], out);
}

/* Encodes the whole text in one step. */
static void encode_and_emit(struct module *m, struct encoded e, struct out *out)
{
    struct tokenizer *t = &m->tokenizers[e.list = active_vocabulary(m)];
    uint32_t *ids = out_alloc(out, (e.text.len + 1) * sizeof *ids);
    CHECK(ids);
    e.n = m->only_spaces ? flaws_encode_whole_words(t, e.text, ids)
                         : tokenizer_encode(t, e.text, false, ids);
    if (m->no_bytes)
        e.n = flaws_drop_non_ascii(t, ids, e.n);
    e.numbers = ids;
    emit_encoded_text(&e, t, out);
}

static void apply_next_merge(struct module *m, uint32_t i, struct out *out)
{
    struct row *r = &m->rows[i];
    const struct tokenizer *t = &m->tokenizers[active_vocabulary(m)];
    uint32_t lowest = row_next_merge(r, t);
    r->done = m->only_spaces || lowest + 1 >= r->n;
    if (!r->done) {
        uint32_t id = (uint32_t)row_merged_token(r, t, lowest);
        row_merge(r, lowest);
        emit_applied_merge(r, i + 1, lowest, id, out);
        emit_pair_ranks(r, i + 1, t, out); /* Show the ranks before the next merge is applied. */
        return;
    }
    encode_and_emit(
        m, (struct encoded){.row = i + 1, .name = r->name, .text = bytes_of(r->text, r->len)}, out);
    if (m->explains)
        emit_breakdown(r, out);
}

static void free_long_text(struct module *m)
{
    memory_free(m->config->memory, (void *)(uintptr_t)m->long_text.base);
    m->long_text = (struct bytes){0};
}

static void job_encode_texts(struct module *m, nsec now, struct out *out)
{
    bool more = false, open = m->open;
    if (m->have[active_vocabulary(m)] != HAVE_ALL) {
        m->due[JOB_ROWS] = now + NSEC_PER_MS;
        return;
    }
    if (m->long_text.base)
        encode_and_emit(m, (struct encoded){.row = 1, .name = "", .text = m->long_text}, out);
    free_long_text(m);
    for (uint32_t i = 0; i < m->n_rows; i++) {
        struct row *r = &m->rows[i];
        if (!open) {
            struct row as_given = *r;
            row_init(r, &m->tokenizers[active_vocabulary(m)], as_given.name,
                     bytes_of(as_given.text, r->len));
            emit_row_start(r, i + 1, &m->tokenizers[active_vocabulary(m)], out);
            emit_pair_ranks(r, i + 1, &m->tokenizers[active_vocabulary(m)], out);
        } else if (!r->done) {
            apply_next_merge(m, i, out);
        }
        more = more || !r->done;
    }
    m->open = true;
    m->due[JOB_ROWS] = more ? now + m->settings.every_ms * NSEC_PER_MS : NSEC_NEVER;
}

/* Schedules `job`, and starts preparing the embeddings on first use. */
static void request_embeddings(struct module *m, enum job job, nsec now, struct out *out)
{
    if (m->reader.step == READER_NONE) {
        request_vocabulary(m, now, out);
        reader_init(&m->reader, m->config->memory, &m->tokenizers[active_vocabulary(m)],
                    training_text(m));
    }
    m->due[job] = now;
}

/* Does the next part of preparing the embeddings, and reschedules `job`. Returns true when the
 * embeddings are ready. */
static bool ensure_embeddings_ready(struct module *m, enum job job, nsec now)
{
    m->due[job] = now + NSEC_PER_MS;
    return m->have[active_vocabulary(m)] == HAVE_ALL &&
           !reader_prepare_embeddings(&m->reader, m->seed);
}

static void job_train_embeddings(struct module *m, nsec now, struct out *out)
{
    if (!ensure_embeddings_ready(m, JOB_TRAIN, now))
        return;
    uint64_t before = m->reader.embeddings.read;
    if (m->embed_pending && before >= m->embed_after) {
        m->embed_pending = false;
        reader_emit_text_embeddings(&m->reader, bytes_of(m->rows[0].text, m->rows[0].len), m->seed,
                                    out);
    }
    bool reads = m->embed_pending || (m->settings.read && before < m->read_until);
    struct named beside = parse_word_list(m->beside);
    if (!reads || before % NEAR_EVERY == 0)
        reader_emit_neighbors(&m->reader, bytes_str(m->watch), &beside, out);
    if (reads)
        embeddings_train(&m->reader.embeddings, TRAIN_PER_TICK);
    else
        m->due[JOB_TRAIN] = NSEC_NEVER;
}

/* Runs one step of the `pull` command, which emits the embeddings of two words and then moves each
 * toward every context word in turn. */
static void job_demonstrate_updates(struct module *m, nsec now, struct out *out)
{
    if (!ensure_embeddings_ready(m, JOB_PULL, now))
        return;
    uint32_t step = m->pulls++, pull = step < 2 ? 0 : step - 2;
    /* The index (0 or 1) of the word that this step shows or moves. */
    uint32_t one = step < 2 ? step : pull / PULLS % 2;
    uint32_t beside = 2 + pull / (2 * PULLS);
    uint32_t rest = step == 1 || step == 1 + 2 * PULLS ? PULL_AFTER : 1;
    struct bytes words[] = {bytes_str(m->pulled[one]), bytes_str(m->pulled[1 - one]),
                            bytes_str(m->pulled[beside])};
    bool emitted = step < 2 ? reader_emit_embedding(&m->reader, words[0], words[1], out)
                            : reader_demonstrate_update(&m->reader, words, pull % PULLS + 1, out);
    bool more = emitted && m->pulls < 2 + 2U * PULLS * (m->n_pulled - 2U);
    m->due[JOB_PULL] = more ? now + (nsec)rest * m->settings.every_ms * NSEC_PER_MS : NSEC_NEVER;
}

/* Emits the top context words for one of the watched words. Each call handles only one word,
 * because it has to scan the whole text. */
static void job_emit_context_words(struct module *m, nsec now, struct out *out)
{
    if (!ensure_embeddings_ready(m, JOB_CONTEXT, now))
        return;
    struct named beside = parse_word_list(m->beside);
    uint32_t i = m->companies++;
    if (i <= beside.n)
        reader_emit_context_words(&m->reader, i ? beside.words[i - 1] : bytes_str(m->watch), out);
    if (i >= beside.n)
        m->due[JOB_CONTEXT] = NSEC_NEVER;
}

static void add_text_to_encode(struct module *m, const char *name, struct bytes text)
{
    struct row *r = &m->rows[m->n_rows++];
    r->len = (uint16_t)text.len;
    memcpy(r->text, text.base, text.len);
    (void)snprintf(r->name, sizeof r->name, "%s", name);
}

static const char *handle_learn_command(struct module *m, const struct input *in)
{
    uint32_t merges = 1;
    if (!arguments_parse_numbers(in, &merges, 1) || merges > MERGES_MAX)
        return "learn takes a number of merges up to 20000, for example: learn 100";
    schedule_merges(m, merges, in->now);
    return NULL;
}

/* Handles `pull [WORD WORD CONTEXT...]`, which shows how training moves two embeddings toward
 * shared context words. */
static const char *handle_pull_command(struct module *m, const struct input *in, struct out *out)
{
    static const char *const usual[] = {"silver", "gold", "vessels"};
    bool named = in->order.n > 0,
         valid = !named || (in->order.n >= 3 && in->order.n <= PULL_WORDS_MAX);
    for (uint32_t i = 0; i < in->order.n; i++)
        valid = valid && in->order.words[i].len < WATCH_MAX;
    if (!valid)
        return "pull takes 3 to 10 words of at most 99 bytes, for example: pull silver gold "
               "vessels";
    m->n_pulled = named ? in->order.n : 3;
    for (uint32_t i = 0; i < m->n_pulled; i++) {
        struct bytes w = named ? in->order.words[i] : bytes_str(usual[i % 3]);
        (void)snprintf(m->pulled[i], WATCH_MAX, "%.*s", (int)w.len, (const char *)w.base);
    }
    m->pulls = 0;
    request_embeddings(m, JOB_PULL, in->now, out);
    return NULL;
}

static const char *handle_analogy_command(const struct module *m, const struct input *in,
                                          struct out *out)
{
    if (in->order.n != 3)
        return "like takes three words, for example: like father man woman";
    if (m->reader.step != READER_READY)
        emit_missing_input("like", "no embeddings have been trained yet: set read=true", out);
    else
        reader_emit_analogy(&m->reader, in->order.words, out);
    return NULL;
}

/* Handles `embed [TOKENS]`, which first trains until the model has seen that many tokens. */
static const char *handle_embed_command(struct module *m, const struct input *in, struct out *out)
{
    uint32_t tokens = 0;
    if (!arguments_parse_numbers(in, &tokens, 1) || tokens > TRAIN_LIMIT)
        return "embed takes a number of training tokens up to 1300000, for example: embed 500000";
    if (m->n_rows == 0)
        return "embed needs an encoded text of at most 480 bytes; first run: encode TEXT";
    m->embed_pending = true;
    m->embed_after = tokens;
    request_embeddings(m, JOB_TRAIN, in->now, out);
    return NULL;
}

static const char *handle_explain_command(const struct module *m, const struct input *in,
                                          struct out *out)
{
    if (in->order.n > 0)
        return "explain takes no arguments";
    if (m->n_rows == 0 || !m->open || !m->rows[0].done || m->rows[0].len == 0)
        return "explain needs an encoded text of 1 to 480 bytes; first run: encode TEXT";
    emit_breakdown(&m->rows[0], out);
    return NULL;
}

static void clear_texts_to_encode(struct module *m)
{
    m->n_rows = 0;
    m->open = m->explains = m->embed_pending = false;
    free_long_text(m);
}

static const char *handle_encode_command(struct module *m, const struct input *in, struct out *out)
{
    struct bytes text = in->order.n ? arguments_join(in, out) : bytes_str(m->text);
    if (text.len > TEXT_MAX)
        return "encode accepts at most 65536 bytes of text";
    clear_texts_to_encode(m);
    if (text.len > ROW_BYTES_MAX)
        m->long_text = memory_keep(m->config->memory, text);
    else
        add_text_to_encode(m, "", text);
    request_vocabulary(m, in->now, out);
    return NULL;
}

/* Handles `tokenize TEXT`, which combines `encode` and `explain`. */
static const char *handle_tokenize_command(struct module *m, const struct input *in,
                                           struct out *out)
{
    struct bytes text = arguments_join(in, out);
    if (text.len == 0 || text.len > ROW_BYTES_MAX)
        return "tokenize takes a text of 1 to 480 bytes, for example: tokenize two gooseberries";
    const char *why = handle_encode_command(m, in, out);
    m->explains = true;
    return why;
}

static const char *const orders[] = {"learn",   "encode",   "languages", "pull",
                                     "near",    "like",     "company",   "embed",
                                     "explain", "tokenize", "vectors",   NULL};

static bool verb_is(const struct input *in, const char *verb)
{
    return bytes_equal(in->order.verb, bytes_str(verb));
}

/* Runs a user's command. Returns an error message, or NULL on success. */
static const char *dispatch_command(struct module *m, const struct input *in, struct out *out)
{
    if (verb_is(in, "learn"))
        return handle_learn_command(m, in);
    if (verb_is(in, "encode"))
        return handle_encode_command(m, in, out);
    if (verb_is(in, "tokenize"))
        return handle_tokenize_command(m, in, out);
    if (verb_is(in, "vectors"))
        return word_vectors_emit(m->config->files[FILE_GLOVE],
                                 m->tokenizers[TOKENIZATION__LIST__OWN].classes,
                                 arguments_join(in, out), m->config->edition, out);
    if (verb_is(in, "embed"))
        return handle_embed_command(m, in, out);
    if (verb_is(in, "explain"))
        return handle_explain_command(m, in, out);
    if (verb_is(in, "pull"))
        return handle_pull_command(m, in, out);
    if (verb_is(in, "like"))
        return handle_analogy_command(m, in, out);
    if (in->order.n > 0)
        return "languages, near and company take no arguments; choose a word with: set watch=WORD";
    if (verb_is(in, "near")) {
        request_embeddings(m, JOB_TRAIN, in->now, out);
    } else if (verb_is(in, "company")) {
        m->companies = 0;
        request_embeddings(m, JOB_CONTEXT, in->now, out);
    } else {
        clear_texts_to_encode(m);
        for (const struct sample *s = samples; s->text; s++)
            add_text_to_encode(m, s->language, bytes_str(s->text));
        request_vocabulary(m, in->now, out);
    }
    return NULL;
}

static void handle_command(struct module *m, const struct input *in, struct out *out)
{
    const char *why = dispatch_command(m, in, out);
    if (!why)
        return;
    Tokenization__OrderRefused refused = TOKENIZATION__ORDER_REFUSED__INIT;
    refused.why = (char *)(uintptr_t)why;
    refused.number = in->order.number;
    out_trace(out, &refused.base);
}

/* Applies new settings. Changing the text discards the trained vocabulary. Changing either the text
 * or the vocabulary discards the embeddings. */
static void apply_settings(struct module *m, const Tokenization__Settings *s, nsec now,
                           struct out *out)
{
    bool text = !m->text || strcmp(m->text, s->text) != 0, list = m->settings.list != s->list;
    bool watch = strcmp(m->watch, s->watch) != 0;
    copy_settings(m, s);
    if (text || list) {
        reader_free(&m->reader);
        m->due[JOB_TRAIN] = m->due[JOB_PULL] = m->due[JOB_CONTEXT] = NSEC_NEVER;
    }
    if (text && active_vocabulary(m) == TOKENIZATION__LIST__OWN) {
        m->n_rows = 0;
        free_long_text(m);
        m->due[JOB_ROWS] = NSEC_NEVER;
    } else if (list && (m->n_rows || m->long_text.base)) {
        m->open = false; /* Encode the same texts again with the new vocabulary. */
        request_vocabulary(m, now, out);
    }
    if (text)
        set_training_text(m, s->text, now, out);
    if (s->read || (watch && m->reader.step != READER_NONE))
        request_embeddings(m, JOB_TRAIN, now, out);
    m->read_until = m->reader.embeddings.read + TRAIN_LIMIT;
}

static void run_due_jobs(struct module *m, nsec now, struct out *out)
{
    static void (*const jobs[JOBS])(struct module *, nsec, struct out *) = {
        job_load_vocabulary,  job_count_words,         job_learn_merges,      job_encode_texts,
        job_train_embeddings, job_demonstrate_updates, job_emit_context_words};
    for (int i = 0; i < JOBS; i++)
        if (m->due[i] <= now)
            jobs[i](m, now, out);
}

static void module_step(void *core, const struct input *in, struct out *out)
{
    struct module *m = core;
    switch (in->kind) {
    case INPUT_START:
        m->seed = 1 + out_random(out, UINT32_MAX);
        apply_settings(m, (const Tokenization__Settings *)m->config->settings, in->now, out);
        break;
    case INPUT_WAKE:
        run_due_jobs(m, in->now, out);
        break;
    case INPUT_SETTINGS:
        apply_settings(m, (const Tokenization__Settings *)in->settings, in->now, out);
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
    nsec first = NSEC_NEVER;
    for (int i = 0; i < JOBS; i++)
        first = m->due[i] < first ? m->due[i] : first;
    return first;
}

static void module_view(const void *core, struct out *out)
{
    const struct module *m = core;
    Tokenization__View v = TOKENIZATION__VIEW__INIT;
    v.list = m->settings.list;
    v.joins = m->merges;
    v.read = m->reader.embeddings.read;
    out_view(out, &v.base);
}

static void module_check(const void *core)
{
    const struct module *m = core;
    CHECK(m->n_rows <= ROWS_MAX);
    CHECK(m->read <= m->source.len);
}

static const ProtobufCMessageDescriptor *const traces[] = {
    &tokenization__ready__descriptor,
    &tokenization__missing__descriptor,
    &tokenization__text__descriptor,
    &tokenization__count__descriptor,
    &tokenization__join__descriptor,
    &tokenization__open__descriptor,
    &tokenization__pair__descriptor,
    &tokenization__merge__descriptor,
    &tokenization__encoded__descriptor,
    &tokenization__vector__descriptor,
    &tokenization__pull__descriptor,
    &tokenization__near__descriptor,
    &tokenization__like__descriptor,
    &tokenization__company__descriptor,
    &tokenization__order_refused__descriptor,
    &tokenization__embedded__descriptor,
    &tokenization__breakdown__descriptor,
    &tokenization__word_vectors__descriptor,
    NULL,
};

const struct core_ops tokenization_ops = {
    .name = "tokenization",
    .summary = "byte pair encoding and embeddings: text becomes tokens, and tokens become vectors",
    .usual_nodes = 1,
    .size = sizeof(struct module),
    .settings = &tokenization__settings__descriptor,
    .view_type = &tokenization__view__descriptor,
    .traces = traces,
    .files = files,
    .orders = orders,
    .schema = schema_tokenization,
    .defaults = tokenization_defaults,
    .accept = tokenization_validate_settings,
    .init = module_init,
    .step = module_step,
    .deadline = module_deadline,
    .view = module_view,
    .check = module_check,
};
