/* Labs as a user plays them: headless, as processes and simulated; with their actions taken out
 * they fail, and with a flaw on they end refuted. */
#include "unit/unit.h"

#include "lab.h"

#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { PLAYS_MAX = 256, NAME_SIZE = 64 };
enum { AT_ONCE = 6 }; /* They mostly wait, but for more of them two processors are few. */
enum { SECOND_CHANCES = 2 };

/* A lab's walk, or the scene of one of its flaws, as its file says. */
static struct play {
    char lab[NAME_SIZE];
    char flaw[NAME_SIZE];
    char refutes[NAME_SIZE];
} all_labs[PLAYS_MAX], flaws[PLAYS_MAX];
static int n_labs, n_flaws;

static void read_flaws(const char *lab)
{
    char path[600], line[4096];
    snprintf(path, sizeof path, "%s/labs/%s/lab.yaml", ORRERY_SOURCE, lab);
    FILE *in = fopen(path, "r");
    assert_non_null(in);
    while (fgets(line, sizeof line, in)) {
        if (n_flaws < PLAYS_MAX && sscanf(line, "  - flaw: %63s", flaws[n_flaws].flaw) == 1)
            snprintf(flaws[n_flaws++].lab, NAME_SIZE, "%s", lab);
        else if (n_flaws > 0)
            (void)sscanf(line, "    refutes: %63s", flaws[n_flaws - 1].refutes);
    }
    fclose(in);
}

/* All that come with Orrery: a folder each. */
static int find_labs(void **state)
{
    (void)state;
    struct dirent **found;
    int n = scandir(ORRERY_SOURCE "/labs", &found, NULL, alphasort);
    for (int i = 0; i < n; i++) {
        if (found[i]->d_name[0] != '.' && n_labs < PLAYS_MAX) {
            snprintf(all_labs[n_labs].lab, NAME_SIZE, "%s", found[i]->d_name);
            read_flaws(all_labs[n_labs++].lab);
        }
        free(found[i]);
    }
    if (n >= 0)
        free(found);
    return n_labs > 0 && n_flaws > 0 ? 0 : -1;
}

static void begin(struct lab *l)
{
    *l = (struct lab){0};
    lab_home(l);
}

/* Each has a state folder of its own, so that several go on at the same time. */
static void begin_play(struct lab *l, const struct play *p, const char *seed)
{
    const char *words[10] = {"run", p->lab, "--headless"};
    size_t n = 3;
    if (p->flaw[0]) {
        words[n++] = "--flaw";
        words[n++] = p->flaw;
    }
    if (seed) { /* Simulated. */
        words[n++] = "--sim";
        words[n++] = "--seed";
        words[n++] = seed;
    }
    begin(l);
    lab_run_begin(l, words);
}

/* "heartbeat/accuracy" is told as "heartbeat accuracy". */
static bool is_refuted(const char *text, const char *refutes)
{
    char invariant[NAME_SIZE];
    snprintf(invariant, sizeof invariant, "%s", refutes);
    char *slash = strchr(invariant, '/');
    assert_non_null(slash);
    *slash = ' ';
    return strstr(text, invariant) && strstr(text, "was violated") && strstr(text, "shown by e");
}

/* Whether it ended as its lab says. If not, that fails the test, unless `may_be_late` and a stalled
 * machine could be the cause: it never is of a crash, or of a promise that was broken. */
static bool end_play(struct lab *l, const struct play *p, bool may_be_late)
{
    char text[32768];
    int code = lab_run_end(l, text, sizeof text);
    if (p->refutes[0] ? code == 1 && is_refuted(text, p->refutes)
                      : code == 0 && strstr(text, "every step, answer and invariant passed") &&
                            !strstr(text, "The lab expects")) { /* Not the answer it explains. */
        lab_leave(l);
        return true;
    }
    fputs(text, stderr); /* Whole: a failure's own message is cut. Its recording stays. */
    if (!may_be_late || code > 1 || strstr(text, "was violated"))
        fail_msg("%s %s: exit %d, and not what the lab says", p->lab, p->flaw, code);
    return false;
}

static void play_alone(const struct play *p, const char *seed)
{
    struct lab l;
    begin_play(&l, p, seed);
    end_play(&l, p, false);
}

/* As processes, as it comes to a user. Scenes leave them some hundred milliseconds to answer, and
 * a crowded machine may take more: what went otherwise has a second chance alone, and that is
 * said. */
static void play_real(const struct play *plays, int n)
{
    struct lab played[PLAYS_MAX];
    bool well[PLAYS_MAX];
    for (int i = 0; i < n + AT_ONCE; i++) {
        int old = i - AT_ONCE;
        if (old >= 0)
            well[old] = end_play(&played[old], &plays[old], true);
        if (i < n)
            begin_play(&played[i], &plays[i], NULL);
    }
    for (int i = 0, again = 0; i < n; i++) {
        if (well[i])
            continue;
        fprintf(stderr, "second chance: %s %s, see %s\n", plays[i].lab, plays[i].flaw,
                played[i].home);
        if (++again > SECOND_CHANCES)
            fail_msg("more than %d went otherwise: that is no chance", SECOND_CHANCES);
        play_alone(&plays[i], NULL);
    }
}

static void all_real(void **state)
{
    (void)state;
    play_real(all_labs, n_labs);
}

static void modules(void **state)
{
    (void)state;
    struct lab l;
    char text[32768], path[300];
    begin(&l);
    snprintf(path, sizeof path, "%s/run.orr", l.home);
    assert_int_equal(LAB_RUN(&l, text, "run", "backpropagation", "--headless", "--record", path),
                     0);
    /* What it learnt can be executed again from the events, to the bit. */
    for (const char *node = "n1"; node; node = strcmp(node, "n1") == 0 ? "n2" : NULL)
        if (LAB_RUN(&l, text, "replay", path, "--rerun", node) != 0 ||
            !strstr(text, "all as recorded"))
            fail_msg("%s: %s", node, text);
    lab_leave(&l);
}

static void the_same_seed_is_the_same_run(void **state)
{
    (void)state;
    struct lab l;
    static char first[32768], second[32768];
    begin(&l);
    assert_int_equal(
        LAB_RUN(&l, first, "run", "heartbeat", "--headless", "--sim", "--seed", "7", "--no-record"),
        0);
    assert_int_equal(LAB_RUN(&l, second, "run", "heartbeat", "--headless", "--sim", "--seed", "7",
                             "--no-record"),
                     0);
    /* The last line says how long it took. */
    char *end = strstr(first, "heartbeat: every");
    assert_non_null(end);
    *end = 0;
    assert_memory_equal(first, second, strlen(first));
    lab_leave(&l);
}

static void each_flaw_ends_refuted(void **state)
{
    (void)state;
    for (int i = 0; i < n_flaws; i++)
        play_alone(&flaws[i], "3");
    play_real(flaws, n_flaws);
}

/* Copies a lab whose walk does nothing: without its `do` and `then`, and the lists below them. */
static void strip(const char *name, const char *folder)
{
    char path[600], line[4096];
    snprintf(path, sizeof path, "%s/labs/%s/lab.yaml", ORRERY_SOURCE, name);
    FILE *in = fopen(path, "r");
    snprintf(path, sizeof path, "%s/%s", folder, name);
    assert_int_equal(mkdir(path, 0700), 0);
    snprintf(path, sizeof path, "%s/%s/lab.yaml", folder, name);
    FILE *out = fopen(path, "w");
    assert_true(in && out);
    size_t below = 0;  /* Lines that are indented more than this are gone; 0: none. */
    bool walk = false; /* What a reader may try in the end is no part of it. */
    while (fgets(line, sizeof line, in)) {
        size_t indent = strspn(line, " ");
        if (below && indent >= below &&
            (line[indent] == '#' || strncmp(line + indent, "- ", 2) == 0))
            continue;
        below = 0;
        walk = walk || strncmp(line, "beats:", 6) == 0;
        if (walk &&
            (strncmp(line + indent, "do:", 3) == 0 || strncmp(line + indent, "then:", 5) == 0))
            below = indent;
        else
            fputs(line, out);
    }
    fclose(in);
    fclose(out);
}

static void stripped_labs_fail(void **state)
{
    (void)state;
    char folder[] = "/tmp/orrery-labs-XXXXXX", command[100];
    assert_non_null(mkdtemp(folder));
    setenv("ORRERY_LABS", folder, 1);
    for (int i = 0; i < n_labs; i++) {
        struct lab l;
        char text[32768];
        strip(all_labs[i].lab, folder);
        begin(&l);
        int code = LAB_RUN(&l, text, "run", all_labs[i].lab, "--headless", "--sim");
        if (code != 1 || !strstr(text, "timed out waiting for"))
            fail_msg("%s: exit %d: %s", all_labs[i].lab, code, text);
        lab_leave(&l);
    }
    unsetenv("ORRERY_LABS");
    snprintf(command, sizeof command, "rm -r %s", folder);
    assert_int_equal(system(command), 0);
}

/* Copies an example of docs/labs.md to a lab of its own in `folder`. */
static void copy_example(const char *name, const char *folder)
{
    static char page[65536];
    char begins[80], path[600];
    FILE *in = fopen(ORRERY_SOURCE "/docs/labs.md", "r");
    assert_non_null(in);
    page[fread(page, 1, sizeof page - 1, in)] = 0;
    fclose(in);
    snprintf(begins, sizeof begins, "```yaml\nname: %s\n", name);
    char *yaml = strstr(page, begins);
    assert_non_null(yaml);
    yaml += strlen("```yaml\n");
    *strstr(yaml, "```") = 0;
    snprintf(path, sizeof path, "%s/%s", folder, name);
    assert_int_equal(mkdir(path, 0700), 0);
    snprintf(path, sizeof path, "%s/%s/lab.yaml", folder, name);
    FILE *out = fopen(path, "w");
    assert_non_null(out);
    fputs(yaml, out);
    fclose(out);
}

/* They are whole: they play, and their flaws show. */
static void documented_labs_play(void **state)
{
    (void)state;
    static const struct play walks[] = {{.lab = "stopped"}, {.lab = "kept"}};
    static const struct play flawed[] = {{"stopped", "short-timeout", "heartbeat/accuracy"},
                                         {"kept", "ack-before-sync", "history/durability"}};
    enum { EXAMPLES = sizeof walks / sizeof walks[0] };
    char folder[] = "/tmp/orrery-labs-XXXXXX", command[100];
    assert_non_null(mkdtemp(folder));
    setenv("ORRERY_LABS", folder, 1);
    for (size_t i = 0; i < EXAMPLES; i++) {
        copy_example(walks[i].lab, folder);
        play_alone(&walks[i], "5");
        play_alone(&flawed[i], "3");
    }
    play_real(walks, EXAMPLES);
    unsetenv("ORRERY_LABS");
    snprintf(command, sizeof command, "rm -r %s", folder);
    assert_int_equal(system(command), 0);
}

static void faults_of_a_lab_are_told(void **state)
{
    (void)state;
    struct lab l;
    char text[8192], path[100];
    begin(&l);
    snprintf(path, sizeof path, "%s/lab.yaml", l.home);
    FILE *out = fopen(path, "w");
    assert_non_null(out);
    fputs("name: x\ntitel: X\n", out);
    fclose(out);
    assert_int_equal(LAB_RUN(&l, text, "labs", "check", path), 1);
    assert_non_null(
        strstr(text, "lab.yaml:2:1: there is no key 'titel' here: did you mean title?"));
    assert_int_equal(LAB_RUN(&l, text, "labs", "check", "/nowhere/lab.yaml"), 2);
    lab_leave(&l);
}

static void usage(void **state)
{
    (void)state;
    struct lab l;
    char text[32768];
    begin(&l);
    assert_int_equal(LAB_RUN(&l, text, "labs"), 0);
    assert_non_null(strstr(text, "heartbeat"));
    assert_non_null(strstr(text, "wal"));
    assert_int_equal(LAB_RUN(&l, text, "labs", "--json"), 0);
    assert_non_null(strstr(text, "\"name\":\"wal\""));
    assert_int_equal(LAB_RUN(&l, text, "run"), 2);
    assert_int_equal(LAB_RUN(&l, text, "run", "hartbeat"), 2);
    assert_non_null(strstr(text, "did you mean heartbeat?"));
    assert_int_equal(LAB_RUN(&l, text, "run", "../heartbeat"), 2);
    assert_int_equal(LAB_RUN(&l, text, "run", "heartbeat", "--headless", "--flaw", "nonsense"), 2);
    assert_int_equal(LAB_RUN(&l, text, "run", "heartbeat", "--headless", "--set", "interval=1"), 2);
    assert_int_equal(LAB_RUN(&l, text, "run", "heartbeat", "--headless", "--nodes", "3"), 2);
    lab_leave(&l);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(usage),
        cmocka_unit_test(faults_of_a_lab_are_told),
        cmocka_unit_test(documented_labs_play),
        cmocka_unit_test(modules),
        cmocka_unit_test(the_same_seed_is_the_same_run),
        cmocka_unit_test(stripped_labs_fail),
        cmocka_unit_test(each_flaw_ends_refuted),
        cmocka_unit_test(all_real),
    };
    return cmocka_run_group_tests(tests, find_labs, NULL);
}
