/* Generates the man page from the tables that also drive option parsing and --help. */
#include "cli/common/cli.h"

#include "cluster/aliases.h"
#include "cluster/command.h"
#include "cluster/verbs.h"
#include "registry/version.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

/* Escapes the characters that roff would interpret or replace with typographic ones. */
static void put_escaped(const char *text)
{
    static const char special[] = "\\-'`^~\"";
    static const char *const escaped[] = {"\\e",   "\\-",   "\\(aq", "\\(ga",
                                          "\\(ha", "\\(ti", "\\(dq"};
    for (; *text; text++) {
        const char *at = strchr(special, *text);
        if (at)
            (void)fputs(escaped[at - special], stdout);
        else
            putchar(*text);
    }
}

/* Prints the escaped text between `before` and `after`. A leading dot is escaped too, because roff
 * would read the line as a directive. */
static void put_line(const char *before, const char *text, const char *after)
{
    printf("%s%s", before, *text == '.' ? "\\&" : "");
    put_escaped(text);
    (void)fputs(after, stdout);
}

static void put_flag(const char *flag, const char *place, const char *help)
{
    put_line(".TP\n\\fB", flag_standard(flag), "\\fR");
    put_line(place ? " " : "", place ? place : "", "\n");
    put_line("", help ? help : "", "\n");
    if (flag_standard(flag) != flag)
        put_line("(alias: ", flag, ")\n");
}

static void put_flags(const struct opt *opts)
{
    for (const struct opt *o = opts; o && o->flag; o++)
        put_flag(o->flag, o->place, o->help);
}

static void put_heading(const char *name, const char *usage, const char *summary)
{
    put_line(".SS \"", name, *usage ? " " : "");
    put_line("", usage, "\"\n");
    put_line("", summary, ".\n");
    if (cli_alias(name))
        put_line("You can also type \\fB", cli_alias(name), "\\fR.\n");
}

static const char examples_begin[] = ".PP\n.RS 4\n.nf\n", examples_end[] = ".fi\n.RE\n";

static void put_example(const char *line, size_t length)
{
    char one[400];
    snprintf(one, sizeof one, "%.*s", (int)length, line);
    put_line("orrery ", one, "\n");
}

static void put_command(const struct cli_command *c)
{
    put_heading(c->name, c->usage, c->summary);
    if (c->details)
        put_line("", c->details, "\n");
    put_flags(c->opts);
    (void)fputs(examples_begin, stdout);
    for (const char *line = c->examples; *line;) {
        size_t n = strcspn(line, "\n");
        put_example(line, n);
        line += n + (line[n] == '\n');
    }
    (void)fputs(examples_end, stdout);
}

static void put_cluster_commands(void)
{
    struct buf usage = {0};
    put_line(".SH CONTROLLING A RUNNING CLUSTER\n", help_nodes, "\n");
    for (size_t i = 0; i < command_verbs(); i++) {
        const char *help, *flag, *example;
        put_heading(command_verb(i), command_usage(i, &usage), command_summary(i));
        for (size_t k = 0; (flag = command_flag(i, k, &help)); k++)
            put_flag(flag, verb_flag_place(&verbs[i], flag), help);
        put_flags(verb_opts);
        (void)fputs(examples_begin, stdout);
        for (size_t k = 0; (example = command_example(i, k)); k++)
            put_example(example, strlen(example));
        (void)fputs(examples_end, stdout);
    }
    buf_free(&usage);
}

void manual_print(void)
{
    size_t n;
    const struct cli_command *commands = cli_commands(&n);
    const char *group = "";
    printf(".TH ORRERY 1 \"\" \"Orrery %s\" \"User Commands\"\n"
           ".SH NAME\norrery \\- %s\n"
           ".SH SYNOPSIS\n\\fBorrery\\fR [FLAGS]\n.br\n\\fBorrery\\fR COMMAND [FLAGS]\n"
           ".SH DESCRIPTION\nWithout a command, Orrery opens the labs in your browser.\n",
           version_number, help_about);
    put_flags(open_opts);
    for (size_t i = 0; i < n; i++) {
        if (strcmp(group, commands[i].group) != 0) {
            if (strcmp(group, commands[0].group) == 0)
                put_cluster_commands();
            group = commands[i].group;
            (void)fputs(".SH ", stdout);
            for (const char *at = group; *at; at++)
                putchar(toupper((unsigned char)*at));
            putchar('\n');
        }
        put_command(&commands[i]);
    }
    put_line(".SH EXIT STATUS\n", help_exit_codes, "\n");
}
