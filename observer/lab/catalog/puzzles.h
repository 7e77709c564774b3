/* Decides which puzzles a lab offers. Puzzles belong to a stage, whose built-in lab lists them. */
#ifndef ORRERY_LAB_PUZZLES_H
#define ORRERY_LAB_PUZZLES_H

#include "lab/catalog/labs.h"

/* Returns NULL if `board` is NULL or has no such puzzle. */
const Orrery__PuzzleTitle *puzzle_find(const Orrery__Sandbox *board, const char *name);

/* Gives the lab at `path` its stage's puzzles if it lists none. Then removes, with a warning, each
 * puzzle that the stage lacks or that does not fit the lab's cluster. */
void puzzles_select(const char *path, struct lab_file *file);
/* Returns whether puzzles_select() removes this puzzle, or any puzzle if `name` is NULL. */
bool puzzle_is_left_out(const char *path, const char *name);

#endif
