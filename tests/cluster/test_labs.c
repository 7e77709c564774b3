/* The commands that list, check and run labs. In tests/labs, play.py plays each lab, and guides.py
 * checks its files. */
#include "unit/support/unit.h"

#include "lab.h"

#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { LABS_MAX = 256, NAME_SIZE = 64 };

static char all_labs[LABS_MAX][NAME_SIZE];
static int n_labs;

/* All that come with Orrery: a folder each. */
static int find_labs(void **state)
{
    (void)state;
    struct dirent **found;
    int n = scandir(ORRERY_SOURCE "/labs", &found, is_lab_folder, alphasort);
    for (int i = 0; i < n; i++) {
        if (n_labs < LABS_MAX)
            snprintf(all_labs[n_labs++], NAME_SIZE, "%.63s", found[i]->d_name);
        free(found[i]);
    }
    if (n >= 0)
        free(found);
    return n_labs > 0 ? 0 : -1;
}

static void begin(struct lab *l)
{
    *l = (struct lab){0};
    lab_home(l);
}

static void modules(void **state)
{
    (void)state;
    struct lab l;
    char text[32768], path[300];
    begin(&l);
    /* Training can be executed again from the events, bit for bit, also beside other networks. */
    static const char *const runs[][2] = {{"backpropagation", "n1"},
                                          {"backpropagation/vanishing-gradients", "n2"}};
    for (size_t i = 0; i < sizeof runs / sizeof runs[0]; i++) {
        snprintf(path, sizeof path, "%s/run%zu.orr", l.home, i);
        assert_int_equal(LAB_RUN(&l, text, "run", runs[i][0], "--headless", "--record", path), 0);
        if (LAB_RUN(&l, text, "replay", path, "--rerun", runs[i][1]) != 0 ||
            !strstr(text, "all as recorded"))
            fail_msg("%s: %s", runs[i][0], text);
    }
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

/* Copies a lab whose walk does nothing: without its `do` and `then`, and the lists below them. */
static void strip(const char *name, const char *folder)
{
    char path[600], line[4096];
    snprintf(path, sizeof path, "%s/labs/%.63s/lab.yaml", ORRERY_SOURCE, name);
    FILE *in = fopen(path, "r");
    snprintf(path, sizeof path, "%s/%.63s", folder, name);
    assert_int_equal(mkdir(path, 0700), 0);
    snprintf(path, sizeof path, "%s/%.63s/lab.yaml", folder, name);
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
        walk = (walk || strncmp(line, "beats:", 6) == 0) && strncmp(line, "sandbox:", 8) != 0;
        if (walk &&
            (strncmp(line + indent, "do:", 3) == 0 || strncmp(line + indent, "then:", 5) == 0))
            below = indent;
        else
            fputs(line, out);
        if (below && line[indent] == 'd') /* An empty list keeps the enclosing mapping valid. */
            fprintf(out, "%*sdo: []\n", (int)indent, "");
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
        strip(all_labs[i], folder);
        begin(&l);
        int code =
            LAB_RUN(&l, text, "run", all_labs[i], "--headless", "--sim", "--chapter", "core");
        if (code != 1 || !strstr(text, "timed out waiting for"))
            fail_msg("%s: exit %d: %s", all_labs[i], code, text);
        lab_leave(&l);
    }
    unsetenv("ORRERY_LABS");
    snprintf(command, sizeof command, "rm -r %s", folder);
    assert_int_equal(system(command), 0);
}

static void the_environment_can_fix_the_default_seed(void **state)
{
    (void)state;
    struct lab l;
    char text[8192], before[32];
    snprintf(before, sizeof before, "%s", getenv("ORRERY_SEED") ? getenv("ORRERY_SEED") : "");
    begin(&l);
    setenv("ORRERY_SEED", "4242", 1);
    assert_int_equal(LAB_RUN(&l, text, "sandbox", "kv", "--sim", "--for", "1s", "--json"), 0);
    assert_true(json_number(text, "seed") == 4242);
    assert_int_equal(
        LAB_RUN(&l, text, "sandbox", "kv", "--sim", "--for", "1s", "--json", "--seed", "5"), 0);
    assert_true(json_number(text, "seed") == 5);
    setenv("ORRERY_SEED", "12x", 1);
    assert_int_not_equal(LAB_RUN(&l, text, "sandbox", "kv", "--sim", "--for", "1s", "--json"), 0);
    assert_non_null(strstr(text, "not '12x'"));
    setenv("ORRERY_SEED", before, 1);
    lab_leave(&l);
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
    char text[131072];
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
    assert_int_equal(LAB_RUN(&l, text, "run", "heartbeat", "--headless", "--bug", "nonsense"), 2);
    assert_int_equal(LAB_RUN(&l, text, "run", "heartbeat", "--headless", "--set", "interval=1"), 2);
    assert_int_equal(LAB_RUN(&l, text, "run", "heartbeat", "--headless", "--nodes", "3"), 2);
    lab_leave(&l);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(usage),
        cmocka_unit_test(faults_of_a_lab_are_told),
        cmocka_unit_test(modules),
        cmocka_unit_test(the_same_seed_is_the_same_run),
        cmocka_unit_test(the_environment_can_fix_the_default_seed),
        cmocka_unit_test(stripped_labs_fail),
    };
    return cmocka_run_group_tests(tests, find_labs, NULL);
}
