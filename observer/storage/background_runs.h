/* A run is in the background once its page has moved on to another run. It stays active for a
 * while, so that the browser's Back button can return to it, but commands prefer other runs. */
#ifndef ORRERY_STORAGE_BACKGROUND_RUNS_H
#define ORRERY_STORAGE_BACKGROUND_RUNS_H

#include "storage/paths.h"

void run_set_background(const struct paths *p, const char *name, bool background);
bool run_is_in_background(const struct paths *p, const char *name);

#endif
