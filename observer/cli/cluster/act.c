/* Commands on the running cluster: kill n2, cut n1/n2 and their like. */
#include "cli/cluster/order.h"
#include "cli/common/cli.h"
#include "cli/common/client.h"

#include "base/must.h"
#include "cluster/command.h"
#include "cluster/wrap.h"
#include "timeline/schema/text.h"

#include <sodium.h>
#include <stdio.h>
#include <string.h>

struct act_line {
    const char *words[OPT_WORDS_MAX + 32];
    size_t n;
    const char *run;
    bool json;
    uint32_t n_random; /* How often the line says "random". */
};

/* --run and --json are ours; the rest is the command's. */
static bool split(int argc, char **argv, struct act_line *line, char *why, size_t why_size)
{
    bool flags = true;
    for (int i = 0; i < argc; i++) {
        flags = flags && strcmp(argv[i], "--") != 0;
        if (flags && strcmp(argv[i], "--json") == 0) {
            line->json = true;
        } else if (flags && strncmp(argv[i], "--run=", 6) == 0) {
            line->run = argv[i] + 6;
        } else if (flags && strcmp(argv[i], "--run") == 0 && i + 1 < argc) {
            line->run = argv[++i];
        } else if (line->n < sizeof line->words / sizeof line->words[0]) {
            line->words[line->n++] = argv[i];
        } else {
            snprintf(why, why_size, "the command has too many arguments");
            return false;
        }
    }
    return true;
}

/* Only the run can choose a random node, so a placeholder lets the rest of the line be checked. */
static bool find_role(void *ctx, const char *role, struct node_list *into, char *why,
                      size_t why_size)
{
    enum { FIRST_PLACEHOLDER = 60000 };
    struct act_line *line = ctx;
    if (strcmp(role, "random") != 0)
        return client_find_role(&line->run, role, into, why, why_size);
    *into = (struct node_list){must_alloc(1, sizeof *into->nodes), 1};
    into->nodes[0] = FIRST_PLACEHOLDER + line->n_random++;
    return true;
}

static bool names_event(const struct act_line *line)
{
    uint64_t ordinal;
    return line->n >= 2 && strcmp(line->words[0], "deliver") == 0 && line->words[1][0] == 'e' &&
           whole_parse(line->words[1] + 1, &ordinal);
}

/* A node's answer is data, so it is never wrapped. */
static void print_lines(char *text, bool is_answer)
{
    for (char *line = text, *next; line; line = next) {
        next = strchr(line, '\n');
        if (next)
            *next++ = 0;
        if (is_answer)
            puts(cli_clean(line));
        else
            wrap_printf("%s\n", cli_clean(line));
    }
}

static int tell_outcome(const Orrery__Tell *tell, const struct act_line *line, char *result)
{
    if (tell->kind_case == ORRERY__TELL__KIND_REFUSED)
        return cli_fail(EXIT_RUN_FAILED, "%s", tell->refused->sentence);
    if (tell->kind_case != ORRERY__TELL__KIND_DONE)
        return cli_fail(
            EXIT_RUN_FAILED,
            "the run sent an unexpected reply; it may belong to another version of Orrery");
    const Orrery__Done *done = tell->done;
    const bool is_answer = strcmp(command_original(line->words[0]), "ask") == 0;
    if (line->json) {
        printf("{\"done\":true,\"event\":%llu", (unsigned long long)done->ordinal);
        if (is_answer) {
            printf(",\"answer\":");
            text_json_print(done->sentence);
        } else if (strcmp(command_original(line->words[0]), "set") == 0) {
            printf(",\"message\":"); /* It may contain a warning. */
            text_json_print(done->sentence);
        } else if (*result) {
            printf(",\"message\":");
            text_json_print(result);
        }
        printf("}\n");
        return EXIT_DONE;
    }
    if (done->ordinal) /* Before several lines it has one of its own: they may be a table. */
        printf("e%llu%s", (unsigned long long)done->ordinal,
               strchr(done->sentence, '\n') ? "\n" : "  ");
    print_lines(done->sentence, is_answer);
    if (*result)
        print_lines(result, false);
    return EXIT_DONE;
}

static int ask(const struct act_line *line, const Orrery__Command *command, char *text)
{
    struct client client;
    char why[600];
    if (!client_open(&client, line->run, why, sizeof why))
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    Orrery__Act act = ORRERY__ACT__INIT;
    Orrery__Ask question = ORRERY__ASK__INIT;
    act.line = text;
    act.command = (Orrery__Command *)(uintptr_t)command;
    question.kind_case = ORRERY__ASK__KIND_ACT;
    question.act = &act;
    Orrery__Tell *tell = client_ask(&client, &question) ? client_hear(&client) : NULL;
    int code = EXIT_DONE;
    struct buf result = {0};
    bool order = command && command->verb_case == ORRERY__COMMAND__VERB_DO;
    if (!tell)
        code = cli_fail(EXIT_RUN_FAILED, "the run %s ended before it answered", client.run);
    else if (order && tell->kind_case == ORRERY__TELL__KIND_DONE && tell->done->ordinal)
        code = wait_for_command_effect(&client, command->do_, tell->done->ordinal, &result);
    buf_append(&result, bytes_of("", 1));
    if (code == EXIT_DONE)
        code = tell_outcome(tell, line, (char *)result.base);
    buf_free(&result);
    if (tell)
        orrery__tell__free_unpacked(tell, NULL);
    client_close(&client);
    return code;
}

int act_main(int argc, char **argv)
{
    struct act_line line = {0};
    char why[600];
    struct buf text = {0};
    for (int i = 1; i < argc; i++)
        if (strcmp(argv[i], "--help") == 0 || strcmp(argv[i], "-h") == 0) {
            help_verb(argv[0]);
            return EXIT_DONE;
        }
    if (!split(argc, argv, &line, why, sizeof why))
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    if (line.n == 1 && strcmp(line.words[0], "stop") == 0)
        return cli_fail(
            EXIT_BAD_USAGE,
            "stop needs NODES, as in 'orrery stop n2'; to end the whole run, use 'orrery end'");
    if (line.n == 3 && strcmp(line.words[0], "set") == 0 && !strchr(line.words[2], '='))
        return cli_fail(EXIT_BAD_USAGE,
                        "'%.60s' is not a setting; write KEY=VALUE, as in 'orrery set all "
                        "timeout_ms=500'. To store a value, use 'orrery ask n1 set x 1'",
                        line.words[2]);
    Orrery__Command *command = NULL;
    if (!names_event(&line)) {
        const struct role_finder roles = {find_role, &line};
        uint64_t duration_ns;
        command = command_parse_timed(line.words, line.n, &roles, &duration_ns, why, sizeof why);
        if (!command)
            return cli_fail(EXIT_BAD_USAGE, "%s", why);
    }
    if (command && command->verb_case == ORRERY__COMMAND__VERB_DO) {
        command->do_->has_number = true;
        command->do_->number = 1 + randombytes_uniform(UINT32_MAX);
        if (line.n_random) /* Any node may be the one that receives the command. */
            command->do_->nodes[0] = 0;
    }
    for (size_t i = 0; i < line.n; i++) {
        if (i)
            buf_printf(&text, " ");
        word_quote(line.words[i], &text);
    }
    buf_append(&text, bytes_of("", 1));
    int code = ask(&line, command, (char *)text.base);
    buf_free(&text);
    if (command)
        orrery__command__free_unpacked(command, NULL);
    return code;
}
