#include "web/place.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { HOST_SIZE = 128 };
static const char name_letters[] =
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-";

static int family_of(const char *address)
{
    struct in_addr v4;
    struct in6_addr v6;
    if (inet_pton(AF_INET, address, &v4) == 1)
        return AF_INET;
    return inet_pton(AF_INET6, address, &v6) == 1 ? AF_INET6 : 0;
}

bool place_read(struct place *p, const char *host, uint16_t port)
{
    if (strcmp(host, "localhost") == 0)
        host = "127.0.0.1";
    if (strlen(host) >= sizeof p->host || !family_of(host))
        return false;
    snprintf(p->host, sizeof p->host, "%s", host);
    p->port = port;
    p->front[0] = 0;
    p->anywhere = strcmp(host, "0.0.0.0") == 0 || strcmp(host, "::") == 0;
    return true;
}

/* Splits "[::1]:7400" and "127.0.0.1:7400"; without a port it is 80. */
static bool split(const char *text, char host[HOST_SIZE], unsigned long *port)
{
    bool bracket = *text == '[';
    const char *end = bracket ? strchr(text, ']') : text + strcspn(text, ":");
    if (!end || end == text)
        return false;
    size_t n = (size_t)(end - text) - bracket;
    if (n == 0 || n >= HOST_SIZE)
        return false;
    memcpy(host, text + bracket, n);
    host[n] = 0;
    end += bracket;
    *port = 80;
    if (!*end)
        return true;
    if (*end != ':' || strspn(end + 1, "0123456789") != strlen(end + 1) || strlen(end + 1) > 5 ||
        !end[1])
        return false;
    *port = strtoul(end + 1, NULL, 10);
    return *port > 0 && *port < 65536;
}

/* As browsers say it in Host and Origin: without the scheme's own port. */
bool place_read_front(struct place *p, const char *url)
{
    static const char *const own[] = {"http://", ":80", "https://", ":443"};
    char host[HOST_SIZE];
    unsigned long port;
    size_t secure = strncasecmp(url, own[2], strlen(own[2])) == 0 ? 2 : 0;
    if (strncasecmp(url, own[secure], strlen(own[secure])) != 0)
        return false;
    int n = snprintf(p->front, sizeof p->front, "%s%s", own[secure], url + strlen(own[secure]));
    if (n < 0 || (size_t)n >= sizeof p->front)
        return false;
    char *end = p->front + n;
    if (end[-1] == '/')
        *--end = 0;
    if (!split(p->front + strlen(own[secure]), host, &port) ||
        (!family_of(host) && strspn(host, name_letters) != strlen(host)))
        return false;
    end -= strlen(own[secure + 1]);
    if (strcmp(end, own[secure + 1]) == 0)
        *end = 0;
    return true;
}

void place_url(const struct place *p, char *into, size_t size)
{
    const char *host = p->anywhere ? "127.0.0.1" : p->host;
    bool v6 = family_of(host) == AF_INET6;
    snprintf(into, size, v6 ? "http://[%s]:%u" : "http://%s:%u", host, p->port);
}

static bool is_loopback(const char *address)
{
    return (family_of(address) == AF_INET && strncmp(address, "127.", 4) == 0) ||
           strcmp(address, "::1") == 0;
}

static bool is_front(const struct place *p, const char *host)
{
    return *p->front && strcasecmp(strstr(p->front, "//") + 2, host) == 0;
}

bool place_is_host(const struct place *p, const char *text)
{
    char host[HOST_SIZE];
    unsigned long port;
    if (is_front(p, text))
        return true;
    if (!split(text, host, &port))
        return false;
    bool local = strcasecmp(host, "localhost") == 0;
    if (p->anywhere)
        return local || family_of(host) != 0;
    /* A tunnel such as ssh -L can begin at any port of the browser's own machine. */
    if (is_loopback(p->host))
        return local || is_loopback(host);
    return port == p->port && strcasecmp(host, p->host) == 0;
}

bool place_is_origin(const struct place *p, const char *host, const char *origin)
{
    if (*p->front && strcasecmp(origin, p->front) == 0)
        return true;
    return !is_front(p, host) && strncasecmp(origin, "http://", 7) == 0 &&
           strcasecmp(origin + 7, host) == 0;
}
