/* A correct node for the echo workload. */
#include "../../starters/c/orrery.h"

static void echo(const struct message *request)
{
    node_reply(request, "{\"echo\":%.*s}", JSON_ARG(json_get(request->body, "echo")));
}

int main(void)
{
    node_on("echo", echo);
    return node_run();
}
