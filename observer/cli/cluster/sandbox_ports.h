/* Checks and prints the ports at which a sandbox's nodes serve clients. */
#ifndef ORRERY_CLI_SANDBOX_PORTS_H
#define ORRERY_CLI_SANDBOX_PORTS_H

#include "session/session.h"

/* A node whose port is taken listens on another one, which is not what the user asked for. This
 * returns false and sets `why` unless the ports count up from `first_port`. */
bool sandbox_has_ports(struct session *s, const char *protocol, uint64_t first_port, char *why,
                       size_t why_size);
void sandbox_print_ports(struct cluster *c);
/* Prints the run's name, nodes and ports. */
void sandbox_print_json(struct session *s, const char *protocol, bool simulated);

#endif
