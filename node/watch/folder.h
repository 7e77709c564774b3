/* Operations on a whole folder. They follow no symbolic link, and stay on its file system. */
#ifndef ORRERY_WATCH_FOLDER_H
#define ORRERY_WATCH_FOLDER_H

#include <stdbool.h>

void folder_empty(const char *folder);
bool folder_has_files(const char *folder);
/* A folder is used if it has files, or if its entries have changed since it was marked. */
void folder_mark_unused(const char *folder);
bool folder_is_used(const char *folder);

#endif
