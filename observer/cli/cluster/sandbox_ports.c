#include "cli/cluster/sandbox_ports.h"

#include "cli/common/cli.h"
#include "timeline/schema/text.h"

#include <stdio.h>

bool sandbox_has_ports(struct session *s, const char *protocol, uint64_t first_port, char *why,
                       size_t why_size)
{
    struct cluster *c = session_cluster(s);
    struct cluster_node n;
    bool serves = false;
    for (uint32_t i = 1; i <= c->ops->nodes(c); i++) {
        uint64_t wanted = first_port + i - 1;
        if (!c->ops->node(c, i, &n) || !n.client_port)
            continue;
        serves = true;
        if (n.client_port == wanted)
            continue;
        snprintf(why, why_size,
                 "%s cannot use port %llu, which is %s; choose another --client-port", n.name,
                 (unsigned long long)wanted, wanted > UINT16_MAX ? "too high" : "already in use");
        return false;
    }
    if (!serves)
        snprintf(why, why_size, "%s serves no Redis or Kafka clients, so remove --client-port",
                 protocol);
    return serves;
}

void sandbox_print_ports(struct cluster *c)
{
    struct cluster_node n;
    for (uint32_t i = 1; i <= c->ops->nodes(c) && i <= 16; i++)
        if (c->ops->node(c, i, &n) && n.client_port)
            printf("  %s serves clients: %s\n", n.name, cli_clean(n.client_line));
}

void sandbox_print_json(struct session *s, const char *protocol, bool simulated)
{
    struct cluster *c = session_cluster(s);
    struct cluster_node n;
    printf("{\"run\":\"%s\",\"protocol\":\"%s\",\"seed\":%llu,\"simulated\":%s,\"nodes\":[",
           session_name(s), protocol, (unsigned long long)session_seed(s),
           simulated ? "true" : "false");
    for (uint32_t i = 1; i <= c->ops->nodes(c); i++)
        if (c->ops->node(c, i, &n))
            printf("%s{\"name\":\"%s\",\"pid\":%d,\"state\":\"%s\",\"client_port\":%u}",
                   i > 1 ? "," : "", n.name, n.pid, node_state_name(n.state), n.client_port);
    printf("],\"recording\":");
    text_json_print(session_recording(s));
    puts("}");
}
