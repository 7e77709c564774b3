/* Lets a long computation notice a shutdown signal (ending.h) before the event loop handles it. */
#ifndef ORRERY_IO_SHUTDOWN_H
#define ORRERY_IO_SHUTDOWN_H

#include <stdbool.h>

bool shutdown_is_requested(void);

#endif
