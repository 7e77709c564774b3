/* `orrery`, with no command: the observer, and its page in a browser. */
#include "cli/common/agents.h"
#include "cli/common/cli.h"

#include "cli/common/page.h"
#include "web/assets.h"

#include <stdio.h>

static struct {
    uint64_t port;
    bool no_open, terminal, watch, json;
    struct agents_given agents;
} given = {.port = PAGE_NO_PORT};

const struct opt open_opts[] = {
    {"--port", OPT_WHOLE, &given.port, "NUMBER",
     "Port for the web page (default: the first free port, starting at 7400)"},
    {"--no-open", OPT_FLAG, &given.no_open, NULL, "Print the page's URL without opening a browser"},
    LECTURE_OPTS(given.watch),
    {"--terminal", OPT_FLAG, &given.terminal, NULL,
     "Start five nodes and show their messages in this terminal"},
    AGENTS_OPTS(given.agents),
    {"--json", OPT_FLAG, &given.json, NULL, "Print the URL as JSON"},
    {NULL, 0, NULL, NULL, NULL},
};

/* Of all protocols the one that tells something all the time, and needs nobody to ask it. */
static int in_terminal(void)
{
    static char sandbox[] = "sandbox", heartbeat[] = "heartbeat";
    static char *words[] = {sandbox, heartbeat, NULL};
    return sandbox_main(cli_find(sandbox), 2, words);
}

int open_main(int argc, char **argv)
{
    struct opt_words words;
    char why[400];
    if (!options_parse(open_opts, argc, argv, 0, &words, why, sizeof why) ||
        !page_port_ok(given.port, why, sizeof why))
        return cli_fail(EXIT_BAD_USAGE, "%s", why);
    /* Without a page in it there is more to see on the terminal. */
    if (given.terminal || (argc < 2 && assets_n < 2))
        return in_terminal();
    const struct page_wish wish = {.port = given.port,
                                   .no_open = given.no_open,
                                   .json = given.json,
                                   .watch = given.watch,
                                   .agents = &given.agents};
    return page_serve(&wish);
}
