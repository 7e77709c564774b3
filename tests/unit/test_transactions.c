/* The judge of transactions, held against the definitions: of thousands of tiny histories every
 * order is tried here, and what the judge proves or refutes must be so. */
#include "unit/unit.h"

#include "base/bytes.h"
#include "base/random.h"
#include "check/check.h"
#include "history/consistency.h"
#include "history/history_read.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { KEYS = 2, TXNS_MAX = 5, PARTS_MAX = 4, WRITES_MAX = TXNS_MAX * PARTS_MAX };

struct part {
    bool writes;
    int key;
    int value;               /* That it writes. */
    int told[WRITES_MAX], n; /* What it read: all that was written, one after another. */
};

enum fate_told { TOLD_OK, TOLD_INFO, TOLD_FAIL };

struct txn {
    struct part parts[PARTS_MAX];
    int n;
    enum fate_told fate;
    int begin, end;
};

struct story {
    bool lists;
    struct txn txns[TXNS_MAX];
    int n;
};

/* What was written to each key. */
struct state {
    int all[KEYS][WRITES_MAX], n[KEYS];
};

/* --- by definition --- */

static bool is_told(const struct story *s, const struct part *p, const struct state *now)
{
    int n = now->n[p->key];
    if (s->lists)
        return p->n == n && memcmp(p->told, now->all[p->key], (size_t)n * sizeof(int)) == 0;
    return (p->n ? p->told[p->n - 1] : 0) == (n ? now->all[p->key][n - 1] : 0);
}

static void put(struct state *s, const struct part *p)
{
    s->all[p->key][s->n[p->key]++] = p->value;
}

/* Everything it was told fits what is there; then what it writes is. */
static bool replay(const struct story *s, const struct txn *t, struct state *now)
{
    for (int i = 0; i < t->n; i++)
        if (t->parts[i].writes)
            put(now, &t->parts[i]);
        else if (t->fate == TOLD_OK && !is_told(s, &t->parts[i], now))
            return false;
    return true;
}

static bool all_done(const struct story *s, unsigned done)
{
    for (int i = 0; i < s->n; i++)
        if (s->txns[i].fate == TOLD_OK && !(done >> i & 1))
            return false;
    return true;
}

/* Whether one that is not done yet was over before this one began. */
static bool too_early(const struct story *s, unsigned done, int who)
{
    for (int i = 0; i < s->n; i++)
        if (!(done >> i & 1) && s->txns[i].fate == TOLD_OK && s->txns[i].end <= s->txns[who].begin)
            return true;
    return false;
}

static bool serializable(const struct story *s, bool strict, unsigned done, const struct state *now)
{
    if (all_done(s, done))
        return true;
    for (int i = 0; i < s->n; i++) {
        struct state next = *now;
        if (!(done >> i & 1) && s->txns[i].fate != TOLD_FAIL &&
            !(strict && too_early(s, done, i)) && replay(s, &s->txns[i], &next) &&
            serializable(s, strict, done | 1U << i, &next))
            return true;
    }
    return false;
}

static bool commits(const struct txn *t, const struct state *began, struct state *now)
{
    struct state next = *now;
    for (int i = 0; i < t->n; i++) {
        const struct part *p = &t->parts[i];
        if (p->writes && began->n[p->key] != now->n[p->key])
            return false; /* Somebody else wrote it since. */
        if (p->writes)
            put(&next, p);
    }
    *now = next;
    return true;
}

static bool snapshots(const struct story *s, unsigned begun, unsigned done,
                      const struct state *began, const struct state *now)
{
    if (all_done(s, done))
        return true;
    for (int i = 0; i < s->n; i++) {
        struct state next = *now, mine[TXNS_MAX];
        if (done >> i & 1 || s->txns[i].fate == TOLD_FAIL)
            continue;
        memcpy(mine, began, sizeof mine);
        if (begun >> i & 1) {
            if (commits(&s->txns[i], &began[i], &next) &&
                snapshots(s, begun, done | 1U << i, began, &next))
                return true;
            continue;
        }
        mine[i] = *now;
        if (replay(s, &s->txns[i], &next) && snapshots(s, begun | 1U << i, done, mine, now))
            return true;
    }
    return false;
}

/* Each read finds what there was after some of those before; of a key that was written, its own. */
static bool reads_committed(const struct story *s, const struct txn *t, const struct state *then,
                            int n)
{
    struct state mine = then[n];
    bool wrote[KEYS] = {false};
    for (int i = 0; i < t->n; i++) {
        const struct part *p = &t->parts[i];
        bool found = t->fate != TOLD_OK || is_told(s, p, &mine);
        for (int k = 0; k < n && !found && !wrote[p->key]; k++)
            found = is_told(s, p, &then[k]);
        if (!p->writes && !found)
            return false;
        if (p->writes)
            put(&mine, p);
        wrote[p->key] |= p->writes;
    }
    return true;
}

static bool committed(const struct story *s, unsigned done, struct state *then, int n)
{
    if (all_done(s, done))
        return true;
    for (int i = 0; i < s->n; i++) {
        const struct txn *t = &s->txns[i];
        if (done >> i & 1 || t->fate == TOLD_FAIL || !reads_committed(s, t, then, n))
            continue;
        then[n + 1] = then[n];
        for (int k = 0; k < t->n; k++)
            if (t->parts[k].writes)
                put(&then[n + 1], &t->parts[k]);
        if (committed(s, done | 1U << i, then, n + 1))
            return true;
    }
    return false;
}

static bool keeps(const struct story *s, enum consistency c)
{
    struct state first = {0}, then[TXNS_MAX + 1] = {{0}};
    if (c == CONSISTENCY_READ_COMMITTED)
        return committed(s, 0, then, 0);
    if (c == CONSISTENCY_SNAPSHOT_ISOLATION)
        return snapshots(s, 0, 0, then, &first);
    return serializable(s, c == CONSISTENCY_STRICT_SERIALIZABLE, 0, &first);
}

/* --- stories --- */

static void draw_txn(struct random *r, struct txn *t, int *written)
{
    t->n = 1 + (int)random_below(r, PARTS_MAX - 1);
    t->fate = random_chance(r, 0.12) ? TOLD_INFO : random_chance(r, 0.08) ? TOLD_FAIL : TOLD_OK;
    for (int i = 0; i < t->n; i++) {
        struct part *p = &t->parts[i];
        *p = (struct part){.writes = random_chance(r, 0.5), .key = (int)random_below(r, KEYS)};
        p->value = p->writes ? ++*written : 0;
    }
}

/* They happen in their order, but some reads find what was there at another time. */
static void draw(struct random *r, struct story *s)
{
    int written = 0, n = 0;
    struct state then[WRITES_MAX + 1] = {{0}};
    double wrong = random_chance(r, 0.4) ? 0 : 0.25;
    *s = (struct story){.lists = random_chance(r, 0.5), .n = 2 + (int)random_below(r, 4)};
    for (int i = 0; i < s->n; i++) {
        struct txn *t = &s->txns[i];
        draw_txn(r, t, &written);
        t->begin = 10 * i - (int)random_below(r, 25);
        t->end = 10 * i + 5 + (int)random_below(r, 25);
    }
    for (int i = 0; i < s->n; i++)
        for (int k = 0; k < s->txns[i].n; k++) {
            struct part *p = &s->txns[i].parts[k];
            if (p->writes && (s->txns[i].fate == TOLD_OK || random_chance(r, 0.5))) {
                then[n + 1] = then[n];
                put(&then[++n], p);
            }
            const struct state *found =
                &then[random_chance(r, wrong) ? (int)random_below(r, (uint64_t)n + 1) : n];
            p->n = p->writes ? 0 : found->n[p->key];
            memcpy(p->told, found->all[p->key], sizeof p->told);
        }
}

static void tell_txn(const struct story *s, int who, bool answer, struct buf *into)
{
    static const char *const fates[] = {"ok", "info", "fail"};
    const struct txn *t = &s->txns[who];
    buf_printf(into, "{:process %d, :type :%s, :f :txn, :value [", who,
               answer ? fates[t->fate] : "invoke");
    for (int i = 0; i < t->n; i++) {
        const struct part *p = &t->parts[i];
        if (p->writes) {
            buf_printf(into, "[:%s %d %d]", s->lists ? "append" : "w", p->key, p->value);
            continue;
        }
        buf_printf(into, "[:r %d ", p->key);
        if (!answer || t->fate != TOLD_OK || p->n == 0)
            buf_printf(into, "nil]");
        else if (!s->lists)
            buf_printf(into, "%d]", p->told[p->n - 1]);
        for (int k = 0; s->lists && answer && t->fate == TOLD_OK && k < p->n; k++)
            buf_printf(into, "%s%d%s", k ? " " : "[", p->told[k], k + 1 < p->n ? "" : "]]");
    }
    buf_printf(into, "]}\n");
}

static void tell(const struct story *s, struct buf *into)
{
    buf_clear(into);
    for (int at = -100; at < 200; at++)
        for (int answer = 1; answer >= 0; answer--)
            for (int i = 0; i < s->n; i++)
                if ((answer ? s->txns[i].end : s->txns[i].begin) == at)
                    tell_txn(s, i, answer, into);
}

static const enum consistency levels[] = {CONSISTENCY_STRICT_SERIALIZABLE, CONSISTENCY_SERIALIZABLE,
                                          CONSISTENCY_SNAPSHOT_ISOLATION,
                                          CONSISTENCY_READ_COMMITTED};
enum { LEVELS = sizeof levels / sizeof levels[0] };

static void read_text(struct history *h, struct bytes text)
{
    char why[300];
    enum history_model model = MODEL_UNKNOWN;
    history_init(h, false);
    if (!history_read(h, text, &model, why, sizeof why))
        fail_msg("%s\n%.*s", why, (int)text.len, (const char *)text.base);
}

static void is_written_as_it_was(const struct history *h)
{
    struct buf once = {0}, twice = {0};
    struct history again;
    (void)history_write(h, &once);
    read_text(&again, buf_bytes(&once));
    (void)history_write(&again, &twice);
    assert_int_equal(once.len, twice.len);
    assert_memory_equal(once.base, twice.base, once.len);
    history_free(&again);
    buf_free(&once);
    buf_free(&twice);
}

static void what_is_said_is_so(void **state)
{
    enum { SEEDS = 20000 / SLOWNESS };
    const struct patience patience = {NULL, NULL, NULL};
    uint32_t said[LEVELS][VERDICT_REFUTED + 1] = {{0}};
    struct buf text = {0};
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct random r;
        struct story s;
        struct history h;
        random_seed(&r, seed);
        draw(&r, &s);
        tell(&s, &text);
        read_text(&h, buf_bytes(&text));
        for (int i = 0; i < LEVELS; i++) {
            struct judgement j;
            consistency_judge(&h, levels[i], &patience, &j);
            said[i][j.verdict]++;
            bool kept = keeps(&s, levels[i]);
            if (j.verdict == (kept ? VERDICT_REFUTED : VERDICT_PROVEN))
                fail_msg("seed %llu: %s %s: %s, but it is%s\n%.*s", (unsigned long long)seed,
                         consistency_name(levels[i]), verdict_name(j.verdict), j.sentence,
                         kept ? "" : " not", (int)text.len, (const char *)text.base);
            judgement_free(&j);
        }
        if (seed % 16 == 0)
            is_written_as_it_was(&h);
        history_free(&h);
    }
    for (int i = 0; i < LEVELS; i++) {
        print_message("%s: %u proven, %u refuted, %u unknown\n", consistency_name(levels[i]),
                      said[i][VERDICT_PROVEN], said[i][VERDICT_REFUTED], said[i][VERDICT_UNKNOWN]);
        assert_true(said[i][VERDICT_PROVEN] > SEEDS / 5 && said[i][VERDICT_REFUTED] > SEEDS / 20);
        assert_true(said[i][VERDICT_UNKNOWN] < SEEDS / 50);
    }
    buf_free(&text);
}

/* --- what is wrong has a name --- */

#define DID(value)    "{:type :ok, :value [" value "]}\n"
#define FAILED(value) "{:type :fail, :value [" value "]}\n"
#define ASK(p, value) "{:process " p ", :type :invoke, :value [" value "]}\n"
#define OK(p, value)  "{:process " p ", :type :ok, :value [" value "]}\n"

/* `weakest` is the first level that was kept in spite of it; the one before was not. */
static void named(const char *text, const char *anomaly, const char *words, enum consistency kept)
{
    struct history h;
    const struct patience patience = {NULL, NULL, NULL};
    read_text(&h, bytes_str(text));
    for (int i = 0; i < LEVELS; i++) {
        struct judgement j;
        consistency_judge(&h, levels[i], &patience, &j);
        if (levels[i] >= kept ? j.verdict != VERDICT_PROVEN
                              : j.verdict != VERDICT_REFUTED || strcmp(j.anomaly, anomaly) != 0 ||
                                    !strstr(j.sentence, words) || !j.example.n)
            fail_msg("%s: %s (%s), not %s\n%s", consistency_name(levels[i]), j.sentence,
                     j.anomaly ? j.anomaly : "", anomaly, text);
        judgement_free(&j);
    }
    history_free(&h);
}

static void anomalies_without_a_circle_are_named(void **state)
{
    static const enum consistency none = CONSISTENCIES;
    (void)state;
    named(DID("[:r x [7]]"), "garbage read", "'7' in x, which nobody wrote", none);
    /* As a program indents it. */
    named("[\n {\n \"type\": \"ok\",\n \"value\": [\n  [\n \"r\",\n \"x\",\n 7\n ]\n ]\n }\n]",
          "garbage read", "which nobody wrote", none);
    named(DID("[:append x 1]") DID("[:r x [1 1]]"), "duplicate write", "more than once", none);
    named(DID("[:append x 1]") DID("[:append x 2]") DID("[:r x [1 2]]") DID("[:r x [2]]"),
          "incompatible order", "neither goes on from the other", none);
    named(DID("[:w x 1] [:r x nil]"), "internal", "its own '1'", none);
    named(DID("[:r x 1] [:w x 1]"), "future read", "before it wrote it", none);
    named(FAILED("[:w x 1]") DID("[:r x 1]"), "G1a", "aborted read", none);
    named(FAILED("[:append x 1]") DID("[:append x 2]") DID("[:r x [1 2]]"), "G1a", "dirty update",
          none);
    named(DID("[:w x 1] [:w x 2]") DID("[:r x 1]"), "G1b", "intermediate read", none);
}

static void circles_are_named_by_their_class(void **state)
{
    (void)state;
    named(DID("[:append x 1] [:append y 1]") DID("[:append x 2] [:append y 2]")
              DID("[:r x [1 2]] [:r y [2 1]]"),
          "G0", "dirty write", CONSISTENCIES);
    named(DID("[:w x 1] [:r y 1]") DID("[:w y 1] [:r x 1]"), "G1c", "circular information flow",
          CONSISTENCIES);
    named(DID("[:r x nil] [:w x 1]") DID("[:r x nil] [:w x 2]"), "lost update", "lost update",
          CONSISTENCY_READ_COMMITTED);
    named(DID("[:r x nil] [:append x 1]") DID("[:r x nil] [:append x 2]") DID("[:r x [1 2]]"),
          "lost update", "lost update", CONSISTENCY_READ_COMMITTED);
    named(DID("[:append x 1] [:append y 1]") DID("[:r x [1]] [:r y nil]"), "G-single", "read skew",
          CONSISTENCY_READ_COMMITTED);
    named(DID("[:w x 1]") DID("[:w y 1]") DID("[:r x 1] [:r y nil]") DID("[:r x nil] [:r y 1]"),
          "G-nonadjacent", "long fork", CONSISTENCY_READ_COMMITTED);
    named(DID("[:r x nil] [:w y 1]") DID("[:r y nil] [:w x 1]"), "G2-item", "write skew",
          CONSISTENCY_SNAPSHOT_ISOLATION);
    named(ASK("0", "[:w x 1]") OK("0", "[:w x 1]") ASK("1", "[:r x nil]") OK("1", "[:r x nil]"),
          "G-single-realtime", "against real time", CONSISTENCY_SERIALIZABLE);
    named(ASK("0", "[:w x 1]") OK("0", "[:w x 1]") ASK("0", "[:w x 2]") OK("0", "[:w x 2]")
              ASK("1", "[:r x nil]") OK("1", "[:r x 1]"),
          "G-single-realtime", "'1' was in x before '2', and after it again",
          CONSISTENCY_SERIALIZABLE);
}

static void a_client_has_an_order_too(void **state)
{
    const struct patience patience = {NULL, NULL, NULL};
    struct history h;
    struct judgement j;
    (void)state;
    read_text(&h, bytes_str(OK("0", "[:w x 1]") OK("0", "[:r x nil]")));
    consistency_judge(&h, CONSISTENCY_SEQUENTIAL, &patience, &j);
    assert_int_equal(j.verdict, VERDICT_REFUTED);
    assert_string_equal(j.anomaly, "G-single-process");
    judgement_free(&j);
    consistency_judge(&h, CONSISTENCY_SERIALIZABLE, &patience, &j);
    assert_int_equal(j.verdict, VERDICT_PROVEN);
    judgement_free(&j);
    history_free(&h);
}

/* --- many clients --- */

enum { CLIENTS = 20, REGISTERS = 10, MANY = 3000 };

struct client {
    int step; /* 0: it asks next; 1: it happens; 2: it is answered. */
    int keys[PARTS_MAX], writes[PARTS_MAX], reads[PARTS_MAX];
};

static void put_client(const struct client *c, int who, struct buf *into)
{
    buf_printf(into, "{:process %d, :type :%s, :value [", who, c->step ? "ok" : "invoke");
    for (int i = 0; i < PARTS_MAX; i++)
        if (c->writes[i])
            buf_printf(into, "[:w %d %d]", c->keys[i], c->writes[i]);
        else if (c->step && c->reads[i])
            buf_printf(into, "[:r %d %d]", c->keys[i], c->reads[i]);
        else
            buf_printf(into, "[:r %d nil]", c->keys[i]);
    buf_printf(into, "]}\n");
}

/* Each happens somewhere between its question and its answer. */
static void tell_many(uint64_t seed, struct buf *into)
{
    struct random r;
    struct client clients[CLIENTS] = {{0}};
    int registers[REGISTERS] = {0}, written = 0;
    random_seed(&r, seed);
    for (int asked = 0; asked < MANY;) {
        int who = (int)random_below(&r, CLIENTS);
        struct client *c = &clients[who];
        for (int i = 0; i < PARTS_MAX; i++) {
            if (c->step == 0) {
                c->keys[i] = (int)random_below(&r, REGISTERS);
                c->writes[i] = random_chance(&r, 0.3) ? ++written : 0;
            } else if (c->step == 1) {
                c->reads[i] = registers[c->keys[i]];
                registers[c->keys[i]] = c->writes[i] ? c->writes[i] : c->reads[i];
            }
        }
        if (c->step != 1)
            put_client(c, who, into);
        asked += c->step == 0;
        c->step = (c->step + 1) % 3;
    }
}

/* Nobody says which of two writes was first: an order is found all the same, and when somebody
 * reads what is long gone, one without regard to real time. */
static void an_order_is_found_among_many(void **state)
{
    static const char *const stale = "{:process 99, :type :invoke, :value [[:r 0 nil]]}\n"
                                     "{:process 99, :type :ok, :value [[:r 0 nil]]}\n";
    const struct patience patience = {NULL, NULL, NULL};
    (void)state;
    for (uint64_t seed = 1; seed <= 6; seed++) {
        struct buf text = {0};
        struct history h;
        struct judgement j;
        tell_many(seed, &text);
        if (seed % 2)
            buf_append(&text, bytes_str(stale));
        read_text(&h, buf_bytes(&text));
        consistency_judge(&h, CONSISTENCY_STRICT_SERIALIZABLE, &patience, &j);
        assert_int_equal(j.verdict, seed % 2 ? VERDICT_REFUTED : VERDICT_PROVEN);
        judgement_free(&j);
        consistency_judge(&h, CONSISTENCY_SERIALIZABLE, &patience, &j);
        assert_int_equal(j.verdict, VERDICT_PROVEN);
        judgement_free(&j);
        history_free(&h);
        buf_free(&text);
    }
}

/* As Knossos' multi-register has them: then a search decides, and nil tells nothing. */
static void values_may_come_again(void **state)
{
    const struct patience patience = {NULL, NULL, NULL};
    struct history h;
    (void)state;
    for (int good = 0; good < 2; good++) {
        struct judgement j;
        read_text(&h,
                  bytes_str(good ? ASK("0", "[:w x 1] [:w y 1]") OK("0", "[:w x 1] [:w y 1]")
                                       ASK("0", "[:w x 2]") OK("0", "[:w x 2]") ASK("0", "[:w x 1]")
                                           OK("0", "[:w x 1]") ASK("1", "[:r x nil] [:r y nil]")
                                               OK("1", "[:r x 1] [:r y nil]")
                                 : ASK("0", "[:w x 1]") OK("0", "[:w x 1]") ASK("0", "[:w x 2]")
                                       OK("0", "[:w x 2]") ASK("0", "[:w x 1]") OK("0", "[:w x 1]")
                                           ASK("1", "[:r x nil]") OK("1", "[:r x 2]")));
        consistency_judge(&h, CONSISTENCY_STRICT_SERIALIZABLE, &patience, &j);
        assert_int_equal(j.verdict, good ? VERDICT_PROVEN : VERDICT_REFUTED);
        judgement_free(&j);
        history_free(&h);
    }
}

static void a_bank_keeps_its_sum(void **state)
{
    static const char *const reads[] = {"{0 95, 1 105}", "[95 105]", "{0 95, 1 100}", "[100 105]"};
    (void)state;
    for (int i = 0; i < 4; i++) {
        struct history h;
        struct judgement j;
        struct buf text = {0};
        const struct patience patience = {NULL, NULL, NULL};
        const char *transfer = ":f :transfer, :value {:from 0, :to 1, :amount 5}}";
        buf_printf(&text, "{:process 0, :type :invoke, :f :read, :value nil}\n"
                          "{:process 0, :type :ok, :f :read, :value {0 100, 1 100}}\n");
        buf_printf(&text, "{:process 1, :type :invoke, %s\n{:process 1, :type :ok, %s\n", transfer,
                   transfer);
        buf_printf(&text,
                   "{:process 0, :type :invoke, :f :read}\n"
                   "{:process 0, :type :ok, :f :read, :value %s}\n",
                   reads[i]);
        read_text(&h, buf_bytes(&text));
        consistency_judge(&h, CONSISTENCY_SNAPSHOT_ISOLATION, &patience, &j);
        assert_int_equal(j.verdict, i < 2 ? VERDICT_PROVEN : VERDICT_REFUTED);
        assert_int_equal(j.example.n, i < 2 ? 0 : 2);
        is_written_as_it_was(&h);
        judgement_free(&j);
        history_free(&h);
        buf_free(&text);
    }
}

static void a_bank_in_which_nothing_moved_is_one_still(void **state)
{
    struct history h;
    (void)state;
    read_text(&h,
              bytes_str("{:process 0 :type :invoke :f :transfer :value {:from 0 :to 1 :amount 5}}\n"
                        "{:process 0 :type :fail :f :transfer}\n"
                        "{:process 0 :type :invoke :f :read}\n"
                        "{:process 0 :type :ok :f :read :value {0 100, 1 100}}\n"));
    is_written_as_it_was(&h);
    history_free(&h);
    read_text(&h, bytes_str("{:process 0, :type :invoke, :f :read}\n"
                            "{:process 0, :type :ok, :f :read, :value {0 100, 1 100}}\n"));
    assert_true(h.bank);
    is_written_as_it_was(&h);
    history_free(&h);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_is_said_is_so),
        cmocka_unit_test(anomalies_without_a_circle_are_named),
        cmocka_unit_test(circles_are_named_by_their_class),
        cmocka_unit_test(a_client_has_an_order_too),
        cmocka_unit_test(an_order_is_found_among_many),
        cmocka_unit_test(values_may_come_again),
        cmocka_unit_test(a_bank_keeps_its_sum),
        cmocka_unit_test(a_bank_in_which_nothing_moved_is_one_still),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
