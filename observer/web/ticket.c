#include "web/ticket.h"

#include "base/now.h"

#include <netinet/in.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* A browser's first start can be slow. */
static const uint64_t lifetime_ns = UINT64_C(120000000000);

void ticket_issue(struct ticket *t, const char *target)
{
    uint8_t random[TICKET_DIGITS / 2];
    randombytes_buf(random, sizeof random);
    sodium_bin2hex(t->code, sizeof t->code, random, sizeof random);
    (void)snprintf(t->target, sizeof t->target, "%s", target);
    t->expires_ns = now_awake() + lifetime_ns;
}

/* The relays of WSL and of containers belong to root, or do not appear in the table. */
static bool lists_other_user(const char *table, unsigned client_port, unsigned server_port)
{
    char line[256], from[5], to[5], owner[16];
    bool found = false;
    FILE *sockets = fopen(table, "re");
    while (sockets && !found && fgets(line, sizeof line, sockets)) {
        if (sscanf(line, "%*s %*[^:]:%4s %*[^:]:%4s %*s %*s %*s %*s %15s", from, to, owner) != 3)
            continue;
        const unsigned long user = strtoul(owner, NULL, 10);
        found = strtoul(from, NULL, 16) == client_port && strtoul(to, NULL, 16) == server_port &&
                user != 0 && user != geteuid();
    }
    if (sockets)
        (void)fclose(sockets);
    return found;
}

/* The port has the same offset in the addresses of IPv4 and IPv6. */
static bool belongs_to_other_user(int socket)
{
    struct sockaddr_in6 client = {0}, server = {0};
    if (getpeername(socket, (struct sockaddr *)&client, &(socklen_t){sizeof client}) != 0 ||
        getsockname(socket, (struct sockaddr *)&server, &(socklen_t){sizeof server}) != 0)
        return true;
    const unsigned from = ntohs(client.sin6_port), to = ntohs(server.sin6_port);
    return lists_other_user("/proc/net/tcp", from, to) ||
           lists_other_user("/proc/net/tcp6", from, to);
}

bool ticket_redeem(struct ticket *t, const char *code, int socket)
{
    if (now_awake() >= t->expires_ns || strlen(code) != TICKET_DIGITS ||
        sodium_memcmp(code, t->code, TICKET_DIGITS) != 0 || belongs_to_other_user(socket))
        return false;
    t->expires_ns = 0;
    return true;
}
