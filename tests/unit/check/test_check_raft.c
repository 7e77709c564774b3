/* Raft's invariants over tales of three nodes: what keeps them, and each way to break one. */
#include "raft.pb-c.h"
#include "unit/support/check_tale.h"

enum { VOTE_LOG, ENTRY_LOG };
enum { ELECTED, STEPPED_DOWN, BALLOT, MEMBERSHIP, COMMITTED, APPLIED, COMPACTED, RAFT_TYPES };

static void born_at(struct tale *t, uint32_t node, Orrery__Level level)
{
    static char *types[RAFT_TYPES] = {
        (char *)"raft.Elected",    (char *)"raft.SteppedDown", (char *)"raft.Ballot",
        (char *)"raft.Membership", (char *)"raft.Committed",   (char *)"raft.Applied",
        (char *)"raft.Compacted",
    };
    uint32_t members[] = {1, 2, 3};
    char *logs[] = {(char *)"vote", (char *)"log"};
    Orrery__Instance instance = ORRERY__INSTANCE__INIT;
    instance.number = 1;
    instance.protocol = (char *)"raft";
    instance.logs = logs;
    instance.n_logs = 2;
    Orrery__Instance *instances[] = {&instance};
    Orrery__Start start = ORRERY__START__INIT;
    start.types = types;
    start.n_types = RAFT_TYPES;
    start.instances = instances;
    start.n_instances = 1;
    start.members = members;
    start.n_members = 3;
    start.level = level;
    begin_life(t, node, &start);
}

static void born(struct tale *t, uint32_t node)
{
    born_at(t, node, ORRERY__LEVEL__LEVEL_FULL);
}

static struct tale three(void)
{
    struct tale t = begin();
    for (uint32_t node = 1; node <= 3; node++)
        born(&t, node);
    return t;
}

static ProtobufCBinaryData entry(uint64_t term, const char *what, uint8_t room[64])
{
    Raft__Entry m = RAFT__ENTRY__INIT;
    m.term = term;
    m.command = binary(what);
    return (ProtobufCBinaryData){raft__entry__pack(&m, room), room};
}

static void append(struct tale *t, uint32_t node, uint64_t index, uint64_t term, const char *what)
{
    uint8_t room[64];
    Orrery__Event e = ORRERY__EVENT__INIT;
    Orrery__Append m = ORRERY__APPEND__INIT;
    m.log = ENTRY_LOG;
    m.lsn = index;
    m.body = entry(term, what, room);
    e.instance = 1;
    e.body_case = ORRERY__EVENT__BODY_APPEND;
    e.append = &m;
    tell(t, node, &e);
}

static void durable(struct tale *t, uint32_t node, uint64_t index)
{
    Orrery__Event e = ORRERY__EVENT__INIT;
    Orrery__Durable m = ORRERY__DURABLE__INIT;
    m.log = ENTRY_LOG;
    m.lsn = index;
    e.instance = 1;
    e.body_case = ORRERY__EVENT__BODY_DURABLE;
    e.durable = &m;
    tell(t, node, &e);
}

static void stored(struct tale *t, uint32_t node, uint64_t index, uint64_t term, const char *what)
{
    append(t, node, index, term, what);
    durable(t, node, index);
}

static void cut(struct tale *t, uint32_t node, uint64_t from)
{
    Orrery__Event e = ORRERY__EVENT__INIT;
    Orrery__Truncate m = ORRERY__TRUNCATE__INIT;
    m.log = ENTRY_LOG;
    m.lsn = from;
    m.suffix = true;
    e.instance = 1;
    e.body_case = ORRERY__EVENT__BODY_TRUNCATE;
    e.truncate = &m;
    tell(t, node, &e);
}

/* One record read back, or (index 0) the end of that, which the node tells as a whole. */
static void recovered(struct tale *t, uint32_t node, uint64_t index, uint64_t term,
                      const char *what)
{
    uint8_t room[64];
    Orrery__Event e = ORRERY__EVENT__INIT;
    Orrery__Recovered m = ORRERY__RECOVERED__INIT;
    m.log = ENTRY_LOG;
    m.lsn = index;
    m.last = index == 0;
    if (index > 0)
        m.body = entry(term, what, room);
    e.instance = index > 0;
    e.body_case = ORRERY__EVENT__BODY_RECOVERED;
    e.recovered = &m;
    tell(t, node, &e);
}

static void elected(struct tale *t, uint32_t node, uint64_t term)
{
    Raft__Elected m = RAFT__ELECTED__INIT;
    m.term = term;
    trace(t, node, ELECTED, &m.base);
}

static void stepped_down(struct tale *t, uint32_t node)
{
    Raft__SteppedDown m = RAFT__STEPPED_DOWN__INIT;
    trace(t, node, STEPPED_DOWN, &m.base);
}

static void ballot(struct tale *t, uint32_t node, uint64_t term, uint32_t candidate)
{
    Raft__Ballot m = RAFT__BALLOT__INIT;
    m.term = term;
    m.candidate = candidate;
    m.granted = true;
    trace(t, node, BALLOT, &m.base);
}

static void committed(struct tale *t, uint32_t node, uint64_t index, bool counted)
{
    Raft__Committed m = RAFT__COMMITTED__INIT;
    m.index = index;
    m.counted = counted;
    trace(t, node, COMMITTED, &m.base);
}

static void applied(struct tale *t, uint32_t node, uint64_t index)
{
    Raft__Applied m = RAFT__APPLIED__INIT;
    m.index = index;
    trace(t, node, APPLIED, &m.base);
}

static void compacted(struct tale *t, uint32_t node, uint64_t index, uint64_t digest, uint32_t from)
{
    Raft__Compacted m = RAFT__COMPACTED__INIT;
    m.index = index;
    m.digest = digest;
    m.from = from;
    trace(t, node, COMPACTED, &m.base);
}

/* n1 leads term 1, and entry 1 is on n1 and n2, and committed. */
static struct tale one_committed(void)
{
    struct tale t = three();
    ballot(&t, 2, 1, 1);
    elected(&t, 1, 1);
    stored(&t, 1, 1, 1, "a");
    stored(&t, 2, 1, 1, "a");
    committed(&t, 1, 1, true);
    applied(&t, 1, 1);
    return t;
}

static const char *const invariants[] = {
    "election-safety",      "leader-append-only", "log-matching",    "leader-completeness",
    "state-machine-safety", "one-vote",           "commit-majority", "commit-own-term",
    "durable-log",          "election-majority",
};
enum { INVARIANTS = sizeof invariants / sizeof invariants[0] };

/* A leader falls, the next one has its entries, a third node's others are replaced, one is sent the
 * snapshot, one starts again. */
static void succeed(struct tale *t)
{
    append(t, 1, 2, 1, "lost");
    ballot(t, 3, 2, 2);
    ballot(t, 2, 2, 2);
    elected(t, 2, 2);
    stored(t, 2, 2, 2, "b");
    stepped_down(t, 1);
    cut(t, 1, 2);
    stored(t, 1, 2, 2, "b");
    committed(t, 2, 2, true);
    applied(t, 2, 2);
    committed(t, 1, 2, false);
    applied(t, 1, 2);
    compacted(t, 2, 2, 77, 0);
    compacted(t, 3, 2, 77, 2);
    stored(t, 3, 3, 2, "c");
    stored(t, 2, 3, 2, "c");
    leave(t, 1, 9, 0, 1);
    born(t, 1);
    recovered(t, 1, 1, 1, "a");
    recovered(t, 1, 2, 2, "b");
    recovered(t, 1, 0, 0, NULL);
    stored(t, 1, 3, 2, "c");
}

static void all_is_well(void **state)
{
    (void)state;
    for (size_t i = 0; i < INVARIANTS; i++) {
        struct tale t = one_committed();
        succeed(&t);
        assert_int_equal(end(&t, invariants[i], VERDICT_PROVEN), VERDICT_PROVEN);
    }
}

static void a_vote_from_an_earlier_term_does_not_count(void **state)
{
    (void)state;
    struct tale t = three();
    ballot(&t, 2, 1, 1);
    ballot(&t, 1, 2, 1);
    elected(&t, 1, 2);
    end(&t, "election-majority", VERDICT_REFUTED);
}

/* Whichever event is missing: that all was well is not proven then, and it is not refuted. */
static void what_is_missing_proves_nothing(void **state)
{
    (void)state;
    for (size_t i = 0; i < INVARIANTS; i++)
        for (uint64_t lose = 1, left = 0; left == 0; lose++) {
            struct tale t = one_committed();
            t.lose = lose;
            succeed(&t);
            left = t.lose;
            end(&t, invariants[i], left ? VERDICT_PROVEN : VERDICT_UNKNOWN);
        }
}

static void two_leaders(void **state)
{
    (void)state;
    struct tale t = one_committed();
    elected(&t, 3, 1);
    end(&t, "election-safety", VERDICT_REFUTED);
}

static void leader_cuts_its_log(void **state)
{
    (void)state;
    struct tale t = one_committed();
    append(&t, 1, 2, 1, "b");
    cut(&t, 1, 2);
    end(&t, "leader-append-only", VERDICT_REFUTED);
}

/* The same entry behind others. */
static void logs_that_differ_before(void **state)
{
    (void)state;
    struct tale t = three();
    append(&t, 1, 1, 1, "a");
    append(&t, 1, 2, 2, "same");
    append(&t, 2, 1, 1, "other");
    append(&t, 2, 2, 2, "same");
    end(&t, "log-matching", VERDICT_REFUTED);
    t = three();
    append(&t, 1, 1, 1, "a");
    append(&t, 1, 2, 3, "b");
    append(&t, 2, 1, 1, "a");
    append(&t, 2, 2, 2, "c"); /* Another term: as yet nothing says that they are alike. */
    end(&t, "log-matching", VERDICT_PROVEN);
}

static void leader_lacks_what_was_committed(void **state)
{
    (void)state;
    struct tale t = one_committed();
    elected(&t, 3, 2);
    end(&t, "leader-completeness", VERDICT_REFUTED);
    /* It was elected before the older leader heard that a majority has the entry. */
    t = three();
    elected(&t, 1, 1);
    stored(&t, 1, 1, 1, "a");
    stored(&t, 2, 1, 1, "a");
    elected(&t, 3, 2);
    committed(&t, 1, 1, true);
    end(&t, "leader-completeness", VERDICT_REFUTED);
}

static void another_is_applied(void **state)
{
    (void)state;
    struct tale t = one_committed();
    stored(&t, 3, 1, 2, "z");
    committed(&t, 3, 1, false);
    end(&t, "state-machine-safety", VERDICT_REFUTED);
    t = one_committed();
    stored(&t, 3, 1, 2, "z");
    applied(&t, 3, 1);
    end(&t, "state-machine-safety", VERDICT_REFUTED);
}

static void machines_differ(void **state)
{
    (void)state;
    struct tale t = one_committed();
    compacted(&t, 1, 1, 5, 0);
    compacted(&t, 3, 1, 6, 1);
    end(&t, "state-machine-safety", VERDICT_REFUTED);
}

static void voted_twice(void **state)
{
    (void)state;
    for (int again = 0; again < 2; again++) {
        struct tale t = three();
        ballot(&t, 3, 4, 1);
        leave(&t, 3, 9, 0, 1);
        born(&t, 3);
        recovered(&t, 3, 0, 0, NULL);
        ballot(&t, 3, 4, again ? 1 : 2);
        end(&t, "one-vote", again ? VERDICT_PROVEN : VERDICT_REFUTED);
    }
    struct tale t = three();
    ballot(&t, 3, 4, 1);
    ballot(&t, 3, 3, 1);
    end(&t, "one-vote", VERDICT_REFUTED);
}

static void counted_too_early(void **state)
{
    (void)state;
    struct tale t = three();
    elected(&t, 1, 1);
    stored(&t, 1, 1, 1, "a");
    append(&t, 2, 1, 1, "a"); /* It has it, and not on disk. */
    committed(&t, 1, 1, true);
    end(&t, "commit-majority", VERDICT_REFUTED);
}

/* The paper's figure 8, (c): a majority has it, and it is of an older term. */
static void counted_in_another_term(void **state)
{
    (void)state;
    struct tale t = one_committed();
    stored(&t, 2, 2, 1, "b");
    elected(&t, 2, 2);
    stored(&t, 3, 1, 1, "a");
    stored(&t, 3, 2, 1, "b");
    committed(&t, 2, 2, true);
    end(&t, "commit-own-term", VERDICT_REFUTED);
}

/* In joint consensus each side needs a majority of its own. */
static void counted_by_one_side(void **state)
{
    (void)state;
    for (int both = 0; both < 2; both++) {
        struct tale t = three();
        uint32_t voters[] = {1, 2};
        uint32_t outgoing[] = {3};
        Raft__Members members = RAFT__MEMBERS__INIT;
        Raft__Membership m = RAFT__MEMBERSHIP__INIT;
        members.voters = voters;
        members.n_voters = 2;
        members.outgoing = outgoing;
        members.n_outgoing = 1;
        m.members = &members;
        elected(&t, 1, 1);
        trace(&t, 1, MEMBERSHIP, &m.base);
        stored(&t, 1, 1, 1, "a");
        stored(&t, 2, 1, 1, "a");
        if (both)
            stored(&t, 3, 1, 1, "a");
        committed(&t, 1, 1, true);
        end(&t, "commit-majority", both ? VERDICT_PROVEN : VERDICT_REFUTED);
    }
}

static void disk_forgets(void **state)
{
    (void)state;
    struct tale t = one_committed();
    leave(&t, 2, 9, 0, 1);
    born(&t, 2);
    recovered(&t, 2, 0, 0, NULL);
    end(&t, "durable-log", VERDICT_REFUTED);
}

static void holes_leave_it_open(void **state)
{
    (void)state;
    struct tale t = one_committed();
    hole(&t, 2);
    end(&t, "log-matching", VERDICT_UNKNOWN);
    t = three();
    elected(&t, 1, 1);
    stored(&t, 1, 1, 1, "a");
    hole(&t, 2); /* What n2 had on disk is not known. */
    committed(&t, 1, 1, true);
    end(&t, "commit-majority", VERDICT_UNKNOWN);
    t = one_committed();
    hole(&t, 2);
    elected(&t, 3, 1); /* This is wrong whatever is missing. */
    end(&t, "election-safety", VERDICT_REFUTED);
}

/* What of n1, of n2 or of all is missing: from the first entry on that logs share they are compared
 * again. */
static void behind_a_hole_logs_are_known_again(void **state)
{
    (void)state;
    for (int i = 0; i < 6; i++) {
        struct tale t = one_committed();
        for (uint32_t node = 1; node <= 3; node++)
            if (i / 2 == 2 || (int)node == i / 2 + 1)
                hole(&t, node);
        append(&t, 1, 7, 1, "shared"); /* 2 to 6 came meanwhile. */
        if (i / 2 != 1)
            for (uint64_t index = 2; i / 2 == 0 && index < 7; index++)
                append(&t, 2, index, 1, "meanwhile");
        append(&t, 2, 7, 1, "shared");
        append(&t, 1, 8, 1, "a");
        append(&t, 2, 8, 1, i % 2 ? "b" : "a");
        end(&t, "log-matching", i % 2 ? VERDICT_REFUTED : VERDICT_UNKNOWN);
    }
    struct tale t = one_committed(); /* A leader of which nobody knows whether it leads still. */
    hole(&t, 1);
    append(&t, 1, 2, 1, "b");
    cut(&t, 1, 2);
    end(&t, "leader-append-only", VERDICT_UNKNOWN);
    t = one_committed();
    hole(&t, 1);
    elected(&t, 1, 3);
    append(&t, 1, 5, 3, "b");
    cut(&t, 1, 5);
    end(&t, "leader-append-only", VERDICT_REFUTED);
}

static void append_large(struct tale *t, uint32_t node, uint64_t index, uint32_t checksum)
{
    uint8_t room[64];
    Orrery__Event e = ORRERY__EVENT__INIT;
    Orrery__Append m = ORRERY__APPEND__INIT;
    m.log = ENTRY_LOG;
    m.lsn = index;
    m.size = 1 << 21;
    if (checksum)
        m.head = entry(1, "the first bytes", room);
    m.checksum = checksum;
    e.instance = 1;
    e.body_case = ORRERY__EVENT__BODY_APPEND;
    e.append = &m;
    tell(t, node, &e);
}

/* What is in it is not told, and it is compared all the same. Recordings of older versions tell
 * nothing of it: then nothing is proven, and what follows is judged. */
static void a_large_entry_is_one_of_many(void **state)
{
    (void)state;
    for (int i = 0; i < 4; i++) {
        bool told = i % 2, wrong = i / 2;
        struct tale t = one_committed();
        append_large(&t, 1, 2, told ? 77 : 0);
        append_large(&t, 2, 2, told ? 77 : 0);
        append(&t, 1, 3, 1, "a");
        append(&t, 2, 3, 1, "a");
        append(&t, 1, 4, 1, "b");
        append(&t, 2, 4, 1, wrong ? "c" : "b");
        end(&t, "log-matching", wrong ? VERDICT_REFUTED : told ? VERDICT_PROVEN : VERDICT_UNKNOWN);
    }
    struct tale t = one_committed();
    append_large(&t, 1, 2, 77);
    append_large(&t, 2, 2, 78);
    end(&t, "log-matching", VERDICT_REFUTED);
}

/* The observer stood still: that n2 has the entry was lost, and is told only behind the refutation.
 */
static void what_was_missing_is_told_later(void **state)
{
    (void)state;
    for (int heard = 0; heard < 2; heard++) {
        struct tale t = three();
        t.now = SECOND;
        elected(&t, 1, 1);
        stored(&t, 1, 1, 1, "a");
        ballot(&t, 2, 1, 1);
        t.now = 2 * SECOND;
        committed(&t, 1, 1, true);
        t.now = 3 * SECOND;
        if (heard) /* By then n2 had told all, and the hole is of later. */
            ballot(&t, 2, 2, 1);
        hole(&t, 2);
        end(&t, "commit-majority", heard ? VERDICT_REFUTED : VERDICT_UNKNOWN);
    }
}

/* n1 heard of n2 what n2 has not told: its sync is missing with it. */
static void who_is_heard_has_not_told_all(void **state)
{
    (void)state;
    for (int told = 0; told < 2; told++) {
        struct tale t = three();
        elected(&t, 1, 1);
        stored(&t, 1, 1, 1, "a");
        Orrery__Event e = ORRERY__EVENT__INIT;
        Orrery__Receive m = ORRERY__RECEIVE__INIT;
        m.from = 2;
        m.boot = t.boot[2];
        m.event = t.seq[2] + !told;
        e.instance = 1;
        e.body_case = ORRERY__EVENT__BODY_RECEIVE;
        e.receive = &m;
        tell(&t, 1, &e);
        committed(&t, 1, 1, true);
        end(&t, "commit-majority", told ? VERDICT_REFUTED : VERDICT_UNKNOWN);
    }
}

/* Who tells only a summary tells of no entries. */
static void without_bodies(void **state)
{
    (void)state;
    for (size_t i = 0; i < INVARIANTS; i++) {
        struct tale t = begin();
        for (uint32_t node = 1; node <= 3; node++)
            born_at(&t, node, ORRERY__LEVEL__LEVEL_SUMMARY);
        ballot(&t, 2, 1, 1);
        elected(&t, 1, 1);
        bool told =
            strncmp(invariants[i], "election-", 9) == 0 || strcmp(invariants[i], "one-vote") == 0;
        end(&t, invariants[i], told ? VERDICT_PROVEN : VERDICT_UNKNOWN);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(all_is_well),
        cmocka_unit_test(a_vote_from_an_earlier_term_does_not_count),
        cmocka_unit_test(what_is_missing_proves_nothing),
        cmocka_unit_test(two_leaders),
        cmocka_unit_test(leader_cuts_its_log),
        cmocka_unit_test(logs_that_differ_before),
        cmocka_unit_test(leader_lacks_what_was_committed),
        cmocka_unit_test(another_is_applied),
        cmocka_unit_test(machines_differ),
        cmocka_unit_test(voted_twice),
        cmocka_unit_test(counted_too_early),
        cmocka_unit_test(counted_in_another_term),
        cmocka_unit_test(counted_by_one_side),
        cmocka_unit_test(disk_forgets),
        cmocka_unit_test(holes_leave_it_open),
        cmocka_unit_test(behind_a_hole_logs_are_known_again),
        cmocka_unit_test(a_large_entry_is_one_of_many),
        cmocka_unit_test(what_was_missing_is_told_later),
        cmocka_unit_test(who_is_heard_has_not_told_all),
        cmocka_unit_test(without_bodies),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
