/* Loads the data files that modules read, such as vocabularies and texts. They are in
 * share/orrery/data, in the build folder, or in the user's cache folder. An installation may lack
 * some of them. */
#ifndef ORRERY_SIM_FILES_H
#define ORRERY_SIM_FILES_H

#include "core/core.h"

/* Returns a data file's contents, or NULL if the file is missing. The result stays valid until the
 * process exits. */
const struct core_file *sim_file(const char *name);
/* Returns whether the pretrained model is installed, without loading or verifying it. */
bool sim_has_model(void);

#endif
