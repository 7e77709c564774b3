/* Reads the terminal's overview as a user would, and compares it with the incident. */
#include "sim/narrated_sandbox.h"

#include "lab.h"
#include "terminal/summary.h"

enum { SENDER = 0x25cf, WALL = 0x2503, WALL_HIT = 0x2573, HEAD_RIGHT = 0x25b6, HEAD_LEFT = 0x25c0 };

static void start(struct scene *s, const char *protocol, uint32_t nodes, uint64_t seed)
{
    print_message("%s with %u nodes, seed %" PRIu64 "\n", protocol, nodes, seed);
    begin(s, (struct cluster_instance){.protocol = protocol}, nodes,
          (struct session_options){.seed = seed});
    s->view.model.level = TERMINAL_ROUNDS;
    run(s, 2000);
}

static void finish(struct scene *s, struct canvas *c)
{
    canvas_free(c);
    end_run(s);
    view_free(&s->view);
}

static void draw(struct scene *s, struct canvas *c, int width, int height)
{
    const uint64_t newest = timeline_newest(session_timeline(s->session));
    model_read(&s->view.model, newest);
    canvas_free(c);
    canvas_init(c, width, height, false);
    view_render(&s->view, c);
}

/* Returns the column at which the line has this text, or -1. */
static int find_column(const struct canvas *c, int y, const char *text)
{
    struct buf line = {0};
    canvas_line(c, y, &line);
    char *found = strstr((char *)line.base, text);
    if (found)
        *found = 0;
    const int x = found ? canvas_columns((char *)line.base) : -1;
    buf_free(&line);
    return x;
}

/* Returns the first line that has this text, or -1. */
static int find_line(const struct canvas *c, const char *text)
{
    for (int y = 0; y < c->height; y++)
        if (find_column(c, y, text) >= 0)
            return y;
    return -1;
}

static int expect_line(const struct canvas *c, const char *text)
{
    struct buf screen = {0};
    for (int y = 0; y < c->height; y++) {
        canvas_line(c, y, &screen);
        buf_printf(&screen, "\n");
    }
    if (find_line(c, text) < 0)
        fail_msg("the screen lacks '%s':\n%.*s", text, (int)screen.len, (char *)screen.base);
    buf_free(&screen);
    return find_line(c, text);
}

/* Only the header has two spaces in front of a node's name. */
static int lane_x(const struct canvas *c, uint32_t node)
{
    for (int y = 1; y < c->height; y++)
        if (find_column(c, y, "  n1 ") >= 0 && find_column(c, y, "  n2") >= 0)
            return find_column(c, y, PHRASE("  n%u", node)) + 3;
    fail_msg("the diagram has no header");
    return -1;
}

static const Orrery__IncidentStep *find_votes(const Orrery__Incident *x, uint32_t *number)
{
    for (*number = 1; *number <= x->n_steps; ++*number)
        if (strstr(x->steps[*number - 1]->sentence, " voted for n"))
            return x->steps[*number - 1];
    fail_msg("no step names the voters");
    abort();
}

/* Returns the incident as the first screen shows it. */
static const Orrery__Incident *summarize(struct summary *summary, const struct scene *s)
{
    const Orrery__Incident *whole = focus_of(s->view.incidents);
    return summary_init(summary, whole) ? &summary->incident : whole;
}

static void expect_votes(const struct canvas *c, const Orrery__Incident *x, uint32_t nodes)
{
    uint32_t number = 0, voters = 0;
    const char *sentence = find_votes(x, &number)->sentence;
    const char *verb = strstr(sentence, " voted for n");
    const uint32_t winner = (uint32_t)strtoul(verb + strlen(" voted for n"), NULL, 10);
    const int y = expect_line(c, "RequestVote: yes"), winner_x = lane_x(c, winner);
    assert_int_equal(canvas_at(c, 1, y), '0' + number);
    for (uint32_t node = 1; node <= nodes; node++) {
        const char *name = strstr(sentence, PHRASE("n%u", node));
        const bool voted = name && name < verb;
        assert_int_equal(canvas_at(c, lane_x(c, node), y) == SENDER, voted);
        voters += voted;
    }
    assert_true(voters >= nodes / 2);
    assert_true(canvas_at(c, winner_x, y) == HEAD_RIGHT || canvas_at(c, winner_x, y) == HEAD_LEFT ||
                canvas_at(c, winner_x - 1, y) == HEAD_RIGHT);
}

static void an_election_shows_who_voted_for_whom(void **state)
{
    static const uint32_t sizes[] = {3, 5, 9};
    (void)state;
    for (size_t i = 0; i < 3; i++) {
        struct scene s;
        struct canvas c = {0};
        start(&s, "raft", sizes[i], 1);
        assert_true(act(&s, "partition leader followers"));
        run(&s, 5000);
        draw(&s, &c, 80, 24);
        struct summary summary;
        expect_votes(&c, summarize(&summary, &s), sizes[i]);
        assert_true(expect_line(&c, "pre-candidate") < expect_line(&c, "1. You isolated"));
        assert_true(expect_line(&c, "follower") < expect_line(&c, "1. You isolated"));
        expect_line(&c, "\u2573");
        view_key(&s.view, VIEW_DOWN);
        draw(&s, &c, 120, 50);
        assert_true(expect_line(&c, "PreVote: yes") < expect_line(&c, "RequestVote"));
        finish(&s, &c);
    }
}

static int count_lines(const struct canvas *c, const char *text)
{
    int n = 0;
    for (int y = 0; y < c->height; y++)
        n += find_column(c, y, text) >= 0;
    return n;
}

static void the_first_kill_shows_two_rows_of_arrows_and_explains_its_terms(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= 12; seed++) {
        struct scene s;
        struct canvas c = {0};
        start(&s, "raft", 5, seed);
        view_status(&s.view, &(struct terminal_status){.protocol = "raft", .pace = 1});
        assert_true(act(&s, "kill leader"));
        run(&s, 2000);
        for (int height = 24; height <= 60; height += 36) {
            draw(&s, &c, 80, height);
            assert_true(expect_line(&c, "a numbered period") < expect_line(&c, "1. You killed"));
            assert_int_equal(count_lines(&c, "\u25cf"), 2);
            assert_int_equal(count_lines(&c, "  RequestVote"), 2);
            assert_int_equal(count_lines(&c, "pre-vote"), 0);
            expect_line(&c, "Press \u2193 for more");
        }
        view_key(&s.view, VIEW_DOWN);
        draw(&s, &c, 80, 60);
        assert_true(expect_line(&c, "a pre-vote to test") < expect_line(&c, "PreVote"));
        expect_line(&c, "Press \u2191 for less");
        view_key(&s.view, VIEW_UP);
        draw(&s, &c, 80, 60);
        assert_int_equal(count_lines(&c, "\u25cf"), 2);
        view_key(&s.view, '?');
        draw(&s, &c, 80, 24);
        expect_line(&c, "Symbols in the sequence diagram");
        assert_int_equal(count_lines(&c, "in the timeline"), 0);
        finish(&s, &c);
    }
}

static void healing_says_what_brings_a_node_back(void **state)
{
    static const char *const cases[][2] = {{"heal", "There was nothing to repair."},
                                           {"pause n4", "is paused, use \"resume\"."},
                                           {"kill n1,n2", "is down, use \"restart\"."}};
    struct scene s;
    struct canvas c = {0};
    (void)state;
    start(&s, "raft", 5, 1);
    for (size_t i = 0; i < 3; i++) {
        char answer[200];
        uint64_t seq = 0;
        assert_true(act(&s, cases[i][0]));
        run(&s, 500);
        assert_int_equal(session_act(s.session, "heal", NULL, &seq, answer, sizeof answer), 0);
        assert_int_equal(strstr(answer, "'restart' brings back") != NULL, i == 2);
        run(&s, 100);
        draw(&s, &c, 200, 24);
        expect_line(&c, cases[i][1]);
    }
    finish(&s, &c);
}

/* Checks that each reply names its request, and that a reply which names a candidate points at it.
 * Returns the number of replies that name a candidate. */
static int expect_labeled_replies(const struct canvas *c, const Orrery__Incident *x)
{
    uint32_t victory = 0;
    int named = 0;
    const uint32_t winner = find_votes(x, &victory)->nodes[0];
    for (int y = 0; y < c->height; y++) {
        assert_true(find_column(c, y, "  yes") < 0 && find_column(c, y, "  no") < 0);
        assert_true(find_column(c, y, "AppendEntries: ") < 0);
        for (uint32_t node = 1; node <= 5; node++) {
            const bool is_late = node == winner && find_column(c, y, ", after step") >= 0;
            if (!is_late && find_column(c, y, PHRASE(": yes to n%u", node)) < 0 &&
                find_column(c, y, PHRASE(": no to n%u", node)) < 0)
                continue;
            const int column = lane_x(c, node);
            assert_true(canvas_at(c, column, y) == HEAD_RIGHT ||
                        canvas_at(c, column, y) == HEAD_LEFT ||
                        canvas_at(c, column - 1, y) == HEAD_RIGHT);
            named += !is_late;
        }
        if (find_column(c, y, ", after") >= 0 && find_column(c, y, "\u25cf") >= 0)
            assert_true(find_column(c, y, PHRASE(", after step %u", victory)) >= 0);
    }
    return named;
}

static void a_contested_election_says_whom_each_reply_answers(void **state)
{
    int named = 0;
    (void)state;
    for (uint64_t seed = 1; seed <= 24; seed++) {
        struct scene s;
        struct canvas c = {0};
        start(&s, "raft", 5, seed);
        assert_true(act(&s, "link all all --delay 20ms --jitter 10ms"));
        run(&s, 500);
        assert_true(act(&s, "kill leader"));
        run(&s, 4000);
        struct summary summary;
        draw(&s, &c, 80, 24);
        named += expect_labeled_replies(&c, summarize(&summary, &s));
        view_key(&s.view, VIEW_DOWN);
        draw(&s, &c, 80, 60);
        named += expect_labeled_replies(&c, focus_of(s.view.incidents));
        finish(&s, &c);
    }
    assert_true(named > 0);
}

/* n1 and n3 are cut off, so the line must have those two on one side and all others on the other.
 */
static void expect_partition(const struct canvas *c, int root_y)
{
    const int wall_x = find_column(c, expect_line(c, "\u2503"), "\u2503");
    for (uint32_t node = 1; node <= 5; node++)
        assert_int_equal(lane_x(c, node) < wall_x, node == 1 || node == 3);
    for (int y = root_y; y < c->height; y++)
        if (find_column(c, y, "\u25cf") >= 0)
            assert_true(canvas_at(c, wall_x, y) == WALL || canvas_at(c, wall_x, y) == WALL_HIT);
}

static void expect_incident(const struct canvas *c, const Orrery__Incident *x, const char *fault)
{
    int root_y = 0;
    for (size_t i = 0; i < x->n_steps; i++) {
        const int y = expect_line(c, PHRASE("%zu. %.20s", i + 1, x->steps[i]->sentence));
        root_y = x->steps[i]->event == x->event ? y : root_y;
    }
    assert_true(!x->n_messages || find_line(c, "\u25cf") > 0);
    /* No counters are shown. */
    assert_int_equal(count_lines(c, "\u2191"), count_lines(c, "Press \u2191 for less"));
    if (strncmp(fault, "partition", 9) == 0) {
        expect_partition(c, root_y);
        return;
    }
    assert_int_equal(find_line(c, "\u2503"), -1);
    for (int y = root_y; y < c->height; y++)
        assert_int_not_equal(canvas_at(c, lane_x(c, 2), y), SENDER);
}

static void every_protocol_shows_its_faults(void **state)
{
    static const char *const protocols[] = {"heartbeat", "raft",   "quorum",
                                            "twopc",     "gossip", "paxos"};
    static const char *const faults[] = {"kill n2", "pause n2", "partition n1,n3 n2,n4,n5"};
    (void)state;
    for (size_t i = 0; i < 3 * sizeof protocols / sizeof *protocols; i++) {
        struct scene s;
        struct canvas c = {0};
        start(&s, protocols[i / 3], 5, i + 1);
        assert_true(act(&s, faults[i % 3]));
        run(&s, 4000);
        struct summary summary;
        draw(&s, &c, 80, 24);
        expect_incident(&c, summarize(&summary, &s), faults[i % 3]);
        view_key(&s.view, VIEW_DOWN);
        draw(&s, &c, 140, 60);
        expect_incident(&c, focus_of(s.view.incidents), faults[i % 3]);
        finish(&s, &c);
    }
}

static void a_small_window_scrolls_through_the_whole_incident(void **state)
{
    struct scene s;
    struct canvas c = {0};
    uint32_t seen = 0;
    (void)state;
    start(&s, "raft", 5, 1);
    assert_true(act(&s, "kill leader"));
    run(&s, 4000);
    const Orrery__Incident *x = focus_of(s.view.incidents);
    draw(&s, &c, 50, 12);
    expect_line(&c, "Press \u2193 for more");
    for (int presses = 0; presses < 60; presses++) {
        view_key(&s.view, VIEW_DOWN);
        draw(&s, &c, 50, 12);
        for (size_t i = 0; i < x->n_steps; i++)
            if (find_line(&c, PHRASE("%zu. %.20s", i + 1, x->steps[i]->sentence)) >= 0)
                seen |= 1U << i;
    }
    assert_int_equal(seen, (1U << x->n_steps) - 1);
    expect_line(&c, "Press \u2191 for more");
    finish(&s, &c);
}

static void a_large_cluster_keeps_the_lanes_that_matter(void **state)
{
    struct scene s;
    struct canvas c = {0};
    (void)state;
    start(&s, "gossip", 30, 1);
    assert_true(act(&s, "kill n29"));
    run(&s, 3000);
    draw(&s, &c, 80, 24);
    expect_line(&c, "down: n29");
    expect_line(&c, "for 16 more)");
    for (int width = 1; width < 260; width += 13)
        for (int height = 1; height < 40; height += 3)
            draw(&s, &c, width, height);
    finish(&s, &c);
}

static void an_untouched_cluster_is_shown_at_work(void **state)
{
    (void)state;
    static const char *const cases[][2] = {{"heartbeat", "  Heartbeat"},
                                           {"raft", "  Heartbeat"},
                                           {"gossip", "  Ping"},
                                           {"twopc", "  Prepare"},
                                           {"quorum", " ack"}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct scene s;
        struct canvas c = {0};
        start(&s, cases[i][0], 0, 1);
        run(&s, 2000);
        draw(&s, &c, 80, 24);
        expect_line(&c, cases[i][1]);
        expect_line(&c, "Latest message, at ");
        assert_int_equal(find_line(&c, "no room"), -1);
        finish(&s, &c);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_election_shows_who_voted_for_whom),
        cmocka_unit_test(the_first_kill_shows_two_rows_of_arrows_and_explains_its_terms),
        cmocka_unit_test(healing_says_what_brings_a_node_back),
        cmocka_unit_test(a_contested_election_says_whom_each_reply_answers),
        cmocka_unit_test(every_protocol_shows_its_faults),
        cmocka_unit_test(a_small_window_scrolls_through_the_whole_incident),
        cmocka_unit_test(an_untouched_cluster_is_shown_at_work),
        cmocka_unit_test(a_large_cluster_keeps_the_lanes_that_matter),
    };
    struct lab lab = {0};
    lab_home(&lab);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    lab_leave(&lab);
    return failed;
}
