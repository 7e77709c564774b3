/* Shows the progress of a long command on one terminal line. If Ctrl-C interrupts the command, the
 * last progress message is printed. */
#ifndef ORRERY_CLUSTER_PROGRESS_H
#define ORRERY_CLUSTER_PROGRESS_H

#include <stdbool.h>

void progress(const char *format, ...) __attribute__((format(printf, 1, 2)));
void progress_clear(void); /* Erases the line so that other output can be printed. */
void progress_end(void);   /* Erases the line and restores the default handling of Ctrl-C. */

/* Keeps a long command from being silent, until progress_end(). When nothing has been printed for a
 * while, a note is due. If stderr is not a terminal, the next progress message becomes that note.
 */
void progress_allow_notes(void);
bool progress_note_is_due(void);
void progress_note(const char *text); /* Prints a paragraph that stays on stderr. */

#endif
