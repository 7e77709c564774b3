#include "base/check.h"
#include "ml/arguments.h"
#include "ml/tokenization/flaws.h"
#include "ml/tokenization/joins.h"
#include "ml/tokenization/reader.h"
#include "ml/tokenization/rows.h"
#include "ml/tokenization/samples.h"
#include "ml/tokenization/tell.h"
#include "schema_tokenization.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    LISTS = 4,
    TEXT_MAX = 64 << 10,
    WATCH_MAX = 100,
    BURST_MAX = 20,
    COUNTS_TOLD = 5,
    JOINS_MAX = 20000,
    JOINS_INSTEAD = 1000, /* Of a list that takes the place of a published one. */
    /* What one wake takes of something large: some milliseconds of work at most. */
    PIECES_A_TICK = 1500,
    BYTES_A_TICK = 64 << 10,
    JOINS_A_TICK = 4,
    READ_A_TICK = 1000,     /* Pieces, of which vectors are learnt, and */
    READ_AT_ONCE = 1300000, /* then it stands until it is set again; */
    NEAR_EVERY = 50000,     /* after so many the neighbours of the watched word are told. */
    PULLS = 5,              /* Of each word, beside the same neighbour. */
    PULL_WORDS_MAX = 10,
    PULL_AFTER =
        5, /* So many times as long both rows are seen: at first, and after one neighbour. */
};

static const char *const files[] = {"cl100k_base.json", "r50k_base.json", "o200k_base.json",
                                    "king-james.txt", NULL};
enum { FILE_BIBLE = 3 };
static const enum split rules[LISTS] = {SPLIT_CL100K, SPLIT_R50K, SPLIT_O200K, SPLIT_R50K};

/* What goes on by itself, each at its own time. */
enum job { JOB_LIST, JOB_TEXT, JOB_JOIN, JOB_ROWS, JOB_READ, JOB_PULL, JOB_COMPANY, JOBS };

enum have { HAVE_NOT, HAVE_PART, HAVE_ALL };

struct module {
    const struct core_config *config;
    Tokenization__Settings settings; /* Its texts are ours: */
    char *text;
    bool only_spaces;
    bool no_bytes;
    uint64_t seed;
    nsec due[JOBS];

    struct tokenizer lists[LISTS];
    enum have have[LISTS];
    struct joins joins; /* Into lists[TOKENIZATION__LIST__OWN]. */
    struct bytes source;
    size_t read;
    uint32_t made;     /* Joins so far, */
    uint32_t goal;     /* and how many there are to be. */
    uint32_t of_burst; /* Joins that are made of the burst under way. */
    nsec burst_began;

    struct row rows[ROWS_MAX];
    uint32_t n_rows;
    bool open; /* Their list was there, and they are being cut. */
    struct reader reader;
    uint64_t read_until;
    char watch[WATCH_MAX];
    char beside[WATCH_MAX];
    char pulled[PULL_WORDS_MAX][WATCH_MAX]; /* Two words, and what stands beside both. */
    uint32_t n_pulled;
    uint32_t pulls;     /* What was told of them so far. */
    uint32_t companies; /* Told so far: the watched word's, then of those beside it. */
    struct bytes whole; /* A text that is too long to be watched; ours. */
};

static void module_defaults(ProtobufCMessage *settings)
{
    static char text[] = "", watch[] = "mother", beside[] = "";
    Tokenization__Settings *s = (Tokenization__Settings *)settings;
    s->text = text;
    s->watch = watch;
    s->beside = beside;
    s->every_ms = 100;
    s->burst = 1;
}

static bool module_accept(const ProtobufCMessage *settings, char *why, size_t size)
{
    const Tokenization__Settings *s = (const Tokenization__Settings *)settings;
    const char *wrong = strlen(s->watch) >= WATCH_MAX || strlen(s->beside) >= WATCH_MAX
                            ? "watch and beside can have at most 99 bytes"
                        : strlen(s->text) > TEXT_MAX ? "text can have at most 65536 bytes"
                        : s->every_ms < 1 || s->every_ms > 60000
                            ? "every_ms must be between 1 and 60000"
                        : s->burst < 1 || s->burst > BURST_MAX ? "burst must be between 1 and 20"
                                                               : NULL;
    if (wrong)
        (void)snprintf(why, size, "%s", wrong);
    return !wrong;
}

static void module_init(void *core, const struct core_config *config)
{
    struct module *m = core;
    m->config = config;
    for (int i = 0; i < JOBS; i++)
        m->due[i] = NSEC_NEVER;
}

/* What joins are learnt from. */
static struct bytes source_of(const struct module *m)
{
    const struct core_file *bible = m->config->files[FILE_BIBLE];
    return m->text[0] ? bytes_str(m->text) : bible ? bible->bytes : bytes_str(sample_lines);
}

/* It is read at once: its first line is there to be looked at. */
static void begin_text(struct module *m, const char *text, nsec now, struct out *out)
{
    struct memory *memory = m->config->memory;
    struct tokenizer *own = &m->lists[TOKENIZATION__LIST__OWN];
    joins_free(&m->joins);
    tokenizer_free(own);
    memory_free(memory, m->text);
    m->text = memory_alloc(memory, strlen(text) + 1);
    CHECK(m->text);
    memcpy(m->text, text, strlen(text) + 1);
    CHECK(tokenizer_init(own, memory, rules[TOKENIZATION__LIST__OWN]));
    CHECK(joins_init(&m->joins, memory, own));
    m->source = source_of(m);
    m->read = 0;
    m->made = m->goal = m->of_burst = 0;
    m->have[TOKENIZATION__LIST__OWN] = HAVE_PART;
    m->due[JOB_TEXT] = now;
    m->due[JOB_JOIN] = NSEC_NEVER;
    if (!*text && !m->config->files[FILE_BIBLE])
        tell_missing("king-james.txt",
                     "only a few sample lines are used; install it with: apt-get install bible-kjv",
                     out);
}

/* Settings live only until they change: what is kept is ours. */
static void keep(struct module *m, const Tokenization__Settings *s)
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

static void learn(struct module *m, uint32_t joins, nsec now)
{
    if (m->read == m->source.len && m->due[JOB_JOIN] == NSEC_NEVER)
        m->due[JOB_JOIN] = now + m->settings.every_ms * NSEC_PER_MS;
    m->goal = m->made + joins < JOINS_MAX ? m->made + joins : JOINS_MAX;
}

/* Which list cuts: where a published one is not installed, one's own. */
static Tokenization__List list_of(const struct module *m)
{
    Tokenization__List list = m->settings.list;
    return list == TOKENIZATION__LIST__OWN || m->config->files[list] ? list
                                                                     : TOKENIZATION__LIST__OWN;
}

static void want_list(struct module *m, nsec now, struct out *out)
{
    Tokenization__List list = list_of(m);
    if (list != m->settings.list)
        tell_missing(
            files[m->settings.list],
            "merges are learned locally instead; the file comes with the page's npm packages", out);
    if (list == TOKENIZATION__LIST__OWN) {
        if (m->goal == 0)
            learn(m, JOINS_INSTEAD, now);
    } else if (m->have[list] == HAVE_NOT) {
        int more = tokenizer_open(&m->lists[list], m->config->memory, rules[list],
                                  m->config->files[list]->bytes);
        CHECK(more == 1); /* It was installed with us. */
        m->have[list] = HAVE_PART;
        m->due[JOB_LIST] = now;
    }
    m->due[JOB_ROWS] = now;
}

static void job_list(struct module *m, nsec now, struct out *out)
{
    bool more = false;
    for (int i = 0; i < TOKENIZATION__LIST__OWN; i++) {
        if (m->have[i] != HAVE_PART)
            continue;
        int status = tokenizer_read(&m->lists[i], PIECES_A_TICK);
        CHECK(status >= 0);
        more = more || status == 1;
        if (status == 1)
            break;
        m->have[i] = HAVE_ALL;
        tell_list((Tokenization__List)i, &m->lists[i], out);
    }
    m->due[JOB_LIST] = more ? now + NSEC_PER_MS : NSEC_NEVER;
}

static void job_text(struct module *m, nsec now, struct out *out)
{
    size_t left = m->source.len - m->read, part = left < BYTES_A_TICK ? left : BYTES_A_TICK;
    m->read += joins_read(&m->joins, bytes_of(m->source.base + m->read, part), part == left);
    m->due[JOB_TEXT] = now + NSEC_PER_MS;
    if (m->read < m->source.len)
        return;
    CHECK(joins_count(&m->joins));
    struct named beside = named_in(m->beside);
    tell_text(m->source, &m->joins, &beside, out);
    m->due[JOB_TEXT] = NSEC_NEVER;
    m->due[JOB_JOIN] = now + m->settings.every_ms * NSEC_PER_MS; /* First one sees the letters. */
}

static bool one_join(struct module *m, struct out *out)
{
    struct join_pair most[COUNTS_TOLD];
    uint32_t n = joins_most(&m->joins, most, COUNTS_TOLD),
             pieces = m->lists[TOKENIZATION__LIST__OWN].list.n;
    if (n == 0)
        return false;
    struct named beside = named_in(m->beside);
    tell_count(&m->joins, most, n, out);
    (void)joins_make(&m->joins, &most[0]);
    if (m->lists[TOKENIZATION__LIST__OWN].list.n >
        pieces) /* Other halves may have made the same before. */
        tell_join(&m->joins, &most[0], ++m->made, &beside, out);
    return true;
}

/* A burst is made in parts, a millisecond apart; the next one is not later for it. */
static void job_join(struct module *m, nsec now, struct out *out)
{
    bool more = true;
    if (m->of_burst == 0)
        m->burst_began = now;
    for (uint32_t i = 0;
         more && i < JOINS_A_TICK && m->of_burst < m->settings.burst && m->made < m->goal;
         i++, m->of_burst++)
        more = one_join(m, out);
    more = more && m->made < m->goal;
    if (!more || m->of_burst >= m->settings.burst)
        m->of_burst = 0;
    /* Where a text waits for this list, nobody watches its joins. */
    bool awaited = list_of(m) == TOKENIZATION__LIST__OWN && m->due[JOB_ROWS] != NSEC_NEVER;
    nsec next = m->burst_began + m->settings.every_ms * NSEC_PER_MS;
    if (awaited || m->of_burst || next <= now)
        next = now + NSEC_PER_MS;
    m->due[JOB_JOIN] = more ? next : NSEC_NEVER;
    if (more || m->goal == 0 || m->have[TOKENIZATION__LIST__OWN] == HAVE_ALL)
        return;
    m->have[TOKENIZATION__LIST__OWN] = HAVE_ALL;
    tell_list(TOKENIZATION__LIST__OWN, &m->lists[TOKENIZATION__LIST__OWN], out);
}

/* The whole text at once; what rows come to by joins is the same. */
static void encode(struct module *m, struct encoded e, struct out *out)
{
    struct tokenizer *t = &m->lists[e.list = list_of(m)];
    uint32_t *numbers = out_alloc(out, (e.text.len + 1) * sizeof *numbers);
    CHECK(numbers);
    e.n = m->only_spaces ? flaws_cut_words(t, e.text, numbers)
                         : tokenizer_encode(t, e.text, false, numbers);
    if (m->no_bytes)
        e.n = flaws_leave_out(t, numbers, e.n);
    e.numbers = numbers;
    tell_encoded(&e, t, out);
}

static void go_row(struct module *m, uint32_t i, struct out *out)
{
    struct row *r = &m->rows[i];
    const struct tokenizer *t = &m->lists[list_of(m)];
    uint32_t lowest = row_lowest(r, t);
    r->done = m->only_spaces || lowest + 1 >= r->n;
    if (!r->done) {
        uint32_t number = (uint32_t)row_pair(r, t, lowest);
        row_join(r, lowest);
        tell_merge(r, i + 1, lowest, number, out);
        tell_pairs(r, i + 1, t, out); /* One sees which is the lowest before it joins. */
        return;
    }
    encode(m, (struct encoded){.row = i + 1, .name = r->name, .text = bytes_of(r->text, r->len)},
           out);
}

static void drop_whole(struct module *m)
{
    memory_free(m->config->memory, (void *)(uintptr_t)m->whole.base);
    m->whole = (struct bytes){0};
}

static void job_rows(struct module *m, nsec now, struct out *out)
{
    bool more = false, open = m->open;
    if (m->have[list_of(m)] != HAVE_ALL) {
        m->due[JOB_ROWS] = now + NSEC_PER_MS;
        return;
    }
    if (m->whole.base)
        encode(m, (struct encoded){.row = 1, .name = "", .text = m->whole}, out);
    drop_whole(m);
    for (uint32_t i = 0; i < m->n_rows; i++) {
        struct row *r = &m->rows[i];
        if (!open) {
            struct row as_given = *r;
            row_open(r, &m->lists[list_of(m)], as_given.name, bytes_of(as_given.text, r->len));
            tell_open(r, i + 1, &m->lists[list_of(m)], out);
            tell_pairs(r, i + 1, &m->lists[list_of(m)], out);
        } else if (!r->done) {
            go_row(m, i, out);
        }
        more = more || !r->done;
    }
    m->open = true;
    m->due[JOB_ROWS] = more ? now + m->settings.every_ms * NSEC_PER_MS : NSEC_NEVER;
}

/* Vectors are prepared when somebody wants them. */
static void want_vectors(struct module *m, enum job job, nsec now, struct out *out)
{
    if (m->reader.step == READER_NONE) {
        want_list(m, now, out);
        reader_begin(&m->reader, m->config->memory, &m->lists[list_of(m)], source_of(m));
    }
    m->due[job] = now;
}

/* False: they are not there yet, and it comes again. */
static bool vectors_ready(struct module *m, enum job job, nsec now)
{
    m->due[job] = now + NSEC_PER_MS;
    return m->have[list_of(m)] == HAVE_ALL && !reader_prepare(&m->reader, m->seed);
}

static void job_read(struct module *m, nsec now, struct out *out)
{
    if (!vectors_ready(m, JOB_READ, now))
        return;
    uint64_t before = m->reader.words.read;
    bool reads = m->settings.read && before < m->read_until;
    struct named beside = named_in(m->beside);
    if (!reads || before % NEAR_EVERY == 0)
        reader_tell_near(&m->reader, bytes_str(m->watch), &beside, out);
    if (reads)
        vectors_read(&m->reader.words, READ_A_TICK);
    else
        m->due[JOB_READ] = NSEC_NEVER;
}

/* First both rows, then what each neighbour does to the one and to the other. */
static void job_pull(struct module *m, nsec now, struct out *out)
{
    if (!vectors_ready(m, JOB_PULL, now))
        return;
    uint32_t step = m->pulls++, pull = step < 2 ? 0 : step - 2;
    uint32_t one = step < 2 ? step : pull / PULLS % 2; /* Which of the two. */
    uint32_t beside = 2 + pull / (2 * PULLS);
    uint32_t rest = step == 1 || step == 1 + 2 * PULLS ? PULL_AFTER : 1;
    struct bytes words[] = {bytes_str(m->pulled[one]), bytes_str(m->pulled[1 - one]),
                            bytes_str(m->pulled[beside])};
    bool told = step < 2 ? reader_tell_vector(&m->reader, words[0], words[1], out)
                         : reader_pull(&m->reader, words, pull % PULLS + 1, out);
    bool more = told && m->pulls < 2 + 2U * PULLS * (m->n_pulled - 2U);
    m->due[JOB_PULL] = more ? now + (nsec)rest * m->settings.every_ms * NSEC_PER_MS : NSEC_NEVER;
}

/* One word a tick: each takes a pass through the text. */
static void job_company(struct module *m, nsec now, struct out *out)
{
    if (!vectors_ready(m, JOB_COMPANY, now))
        return;
    struct named beside = named_in(m->beside);
    uint32_t i = m->companies++;
    if (i <= beside.n)
        reader_tell_company(&m->reader, i ? beside.words[i - 1] : bytes_str(m->watch), out);
    if (i >= beside.n)
        m->due[JOB_COMPANY] = NSEC_NEVER;
}

static void add_row(struct module *m, const char *name, struct bytes text)
{
    struct row *r = &m->rows[m->n_rows++];
    r->len = (uint16_t)text.len;
    memcpy(r->text, text.base, text.len);
    (void)snprintf(r->name, sizeof r->name, "%s", name);
}

/* The words of an order with a space between them. Orders lose a space at the beginning, so that
 * one can be written as it is drawn: U+2423. */
static struct bytes text_of(const struct input *in, struct out *out)
{
    static const char drawn[] = "\xe2\x90\xa3";
    size_t size = 0, len = 0;
    for (uint32_t i = 0; i < in->order.n; i++)
        size += in->order.words[i].len + 1;
    uint8_t *text = out_alloc(out, size + 1);
    CHECK(text);
    for (uint32_t i = 0; i < in->order.n; i++) {
        struct bytes w = in->order.words[i];
        if (i)
            text[len++] = ' ';
        for (size_t k = 0; k < w.len; k++) {
            bool space = w.len - k >= 3 && memcmp(w.base + k, drawn, 3) == 0;
            text[len++] = space ? ' ' : w.base[k];
            k += space ? 2 : 0;
        }
    }
    return bytes_of(text, len);
}

static const char *order_learn(struct module *m, const struct input *in)
{
    uint32_t joins = 1;
    if (!arguments_numbers(in, &joins, 1) || joins > JOINS_MAX)
        return "learn takes a number of merges up to 20000, for example: learn 100";
    learn(m, joins, in->now);
    return NULL;
}

/* Without arguments it uses three words that have much in common. */
static const char *order_pull(struct module *m, const struct input *in, struct out *out)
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
    want_vectors(m, JOB_PULL, in->now, out);
    return NULL;
}

static const char *order_like(const struct module *m, const struct input *in, struct out *out)
{
    if (in->order.n != 3)
        return "like takes three words, for example: like father man woman";
    if (m->reader.step != READER_READS)
        tell_missing("like", "no embeddings have been trained yet: set read=true", out);
    else
        reader_tell_like(&m->reader, in->order.words, out);
    return NULL;
}

static void clear_rows(struct module *m)
{
    m->n_rows = 0;
    m->open = false;
    drop_whole(m);
}

static const char *order_encode(struct module *m, const struct input *in, struct out *out)
{
    struct bytes text = in->order.n ? text_of(in, out) : bytes_str(m->text);
    if (text.len > TEXT_MAX)
        return "encode accepts at most 65536 bytes of text";
    clear_rows(m);
    if (text.len > ROW_BYTES_MAX)
        m->whole = memory_keep(m->config->memory, text);
    else
        add_row(m, "", text);
    want_list(m, in->now, out);
    return NULL;
}

static const char *const orders[] = {"learn", "encode", "languages", "pull",
                                     "near",  "like",   "company",   NULL};

static bool verb_is(const struct input *in, const char *verb)
{
    return bytes_equal(in->order.verb, bytes_str(verb));
}

/* Returns why the command is refused, or NULL. */
static const char *take_order(struct module *m, const struct input *in, struct out *out)
{
    if (verb_is(in, "learn"))
        return order_learn(m, in);
    if (verb_is(in, "encode"))
        return order_encode(m, in, out);
    if (verb_is(in, "pull"))
        return order_pull(m, in, out);
    if (verb_is(in, "like"))
        return order_like(m, in, out);
    if (in->order.n > 0)
        return "languages, near and company take no arguments; choose a word with: set watch=WORD";
    if (verb_is(in, "near")) {
        want_vectors(m, JOB_READ, in->now, out);
    } else if (verb_is(in, "company")) {
        m->companies = 0;
        want_vectors(m, JOB_COMPANY, in->now, out);
    } else {
        clear_rows(m);
        for (const struct sample *s = samples; s->text; s++)
            add_row(m, s->language, bytes_str(s->text));
        want_list(m, in->now, out);
    }
    return NULL;
}

static void on_order(struct module *m, const struct input *in, struct out *out)
{
    const char *why = take_order(m, in, out);
    if (!why)
        return;
    Tokenization__OrderRefused refused = TOKENIZATION__ORDER_REFUSED__INIT;
    refused.why = (char *)(uintptr_t)why;
    refused.number = in->order.number;
    out_trace(out, &refused.base);
}

/* What was learnt of a text goes with it, and so do vectors with the list that cut it. */
static void take_settings(struct module *m, const Tokenization__Settings *s, nsec now,
                          struct out *out)
{
    bool text = !m->text || strcmp(m->text, s->text) != 0, list = m->settings.list != s->list;
    bool watch = strcmp(m->watch, s->watch) != 0;
    keep(m, s);
    if (text || list) {
        reader_end(&m->reader);
        m->due[JOB_READ] = m->due[JOB_PULL] = m->due[JOB_COMPANY] = NSEC_NEVER;
    }
    if (text && list_of(m) == TOKENIZATION__LIST__OWN) {
        m->n_rows = 0;
        drop_whole(m);
        m->due[JOB_ROWS] = NSEC_NEVER;
    } else if (list && (m->n_rows || m->whole.base)) {
        m->open = false; /* The same texts are cut again. */
        want_list(m, now, out);
    }
    if (text)
        begin_text(m, s->text, now, out);
    if (s->read || (watch && m->reader.step != READER_NONE))
        want_vectors(m, JOB_READ, now, out);
    m->read_until = m->reader.words.read + READ_AT_ONCE;
}

static void wake(struct module *m, nsec now, struct out *out)
{
    static void (*const go[JOBS])(struct module *, nsec, struct out *) = {
        job_list, job_text, job_join, job_rows, job_read, job_pull, job_company};
    for (int i = 0; i < JOBS; i++)
        if (m->due[i] <= now)
            go[i](m, now, out);
}

static void module_step(void *core, const struct input *in, struct out *out)
{
    struct module *m = core;
    switch (in->kind) {
    case INPUT_START:
        m->seed = 1 + out_random(out, UINT32_MAX);
        take_settings(m, (const Tokenization__Settings *)m->config->settings, in->now, out);
        break;
    case INPUT_WAKE:
        wake(m, in->now, out);
        break;
    case INPUT_SETTINGS:
        take_settings(m, (const Tokenization__Settings *)in->settings, in->now, out);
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
    v.joins = m->made;
    v.read = m->reader.words.read;
    out_view(out, &v.base);
}

static void module_check(const void *core)
{
    const struct module *m = core;
    CHECK(m->n_rows <= ROWS_MAX);
    CHECK(m->read <= m->source.len);
}

static const ProtobufCMessageDescriptor *const traces[] = {
    &tokenization__ready__descriptor,         &tokenization__missing__descriptor,
    &tokenization__text__descriptor,          &tokenization__count__descriptor,
    &tokenization__join__descriptor,          &tokenization__open__descriptor,
    &tokenization__pair__descriptor,          &tokenization__merge__descriptor,
    &tokenization__encoded__descriptor,       &tokenization__vector__descriptor,
    &tokenization__pull__descriptor,          &tokenization__near__descriptor,
    &tokenization__like__descriptor,          &tokenization__company__descriptor,
    &tokenization__order_refused__descriptor, NULL,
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
    .defaults = module_defaults,
    .accept = module_accept,
    .init = module_init,
    .step = module_step,
    .deadline = module_deadline,
    .view = module_view,
    .check = module_check,
};
