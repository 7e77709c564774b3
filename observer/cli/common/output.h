/* Passes everything that a command prints through cluster/wrap.h, so that no command has to fit its
 * sentences to the terminal or spell the launcher's path. */
#ifndef ORRERY_CLI_OUTPUT_H
#define ORRERY_CLI_OUTPUT_H

/* Replaces stdout and stderr, unless they would print the same. It keeps stdout if the command line
 * asks for data, such as JSON. The new streams have no fileno(). */
void output_format_for_people(int argc, char **argv);
/* Restores both streams, for a child process whose output is read by a program. */
void output_restore(void);

#endif
