/* Waits for the outcome of a protocol command, which a node may reject after receiving it. */
#ifndef ORRERY_CLI_ORDER_H
#define ORRERY_CLI_ORDER_H

#include "cli/common/client.h"

/* Waits until the command takes effect, is rejected or times out. `from` is the number of the
 * command's event. Prints any error and returns the exit code. If the command
 * has run a schedule of transactions, `result` receives the lines that describe the outcome. */
int wait_for_command_effect(struct client *client, const Orrery__Do *order, uint64_t from,
                            struct buf *result);

#endif
