#include "lab/catalog/puzzles.h"

#include "cluster/installed.h"
#include "lab/file/message.h"

#include <stdio.h>
#include <string.h>

const Orrery__PuzzleTitle *puzzle_find(const Orrery__Sandbox *board, const char *name)
{
    for (size_t i = 0; board && i < board->n_puzzles; i++)
        if (strcmp(board->puzzles[i]->name, name) == 0)
            return board->puzzles[i];
    return NULL;
}

static uint32_t count_nodes(Orrery__LabGroup *const *groups, size_t n)
{
    uint32_t nodes = 0;
    for (size_t i = 0; i < n; i++)
        nodes += groups[i]->count;
    return nodes;
}

static bool check_puzzle(struct lab_file *file, const char *name, const Orrery__Lab *built_in)
{
    const Orrery__Sandbox *board = file->lab->by_hand;
    const Orrery__PuzzleTitle *known = puzzle_find(built_in->by_hand, name);
    if (!known) {
        lab_warn(file, name,
                 "the stage has no puzzle '%s', so it is left out: use a name that 'orrery labs "
                 "%s' lists",
                 name, built_in->name);
        return false;
    }
    uint32_t nodes = board->n_groups ? count_nodes(board->groups, board->n_groups)
                                     : count_nodes(file->lab->groups, file->lab->n_groups);
    bool too_few = nodes < known->min_nodes;
    bool fits = !too_few && (!known->max_nodes || nodes <= known->max_nodes);
    if (!fits)
        lab_warn(file, board,
                 "the puzzle %s is left out, because it needs at %s %u nodes and by_hand has %u",
                 name, too_few ? "least" : "most", too_few ? known->min_nodes : known->max_nodes,
                 nodes);
    return fits;
}

static void select_from(struct lab_file *file, const Orrery__Lab *built_in)
{
    Orrery__Sandbox *board = file->lab->by_hand;
    if (board->n_puzzles == 0) {
        board->needs_model |= built_in->by_hand->needs_model;
        for (size_t i = 0; i < built_in->by_hand->n_puzzles; i++)
            MESSAGE_APPEND(board, puzzles, message_copy(&built_in->by_hand->puzzles[i]->base));
    }
    size_t kept = 0;
    for (size_t i = 0; i < board->n_puzzles; i++)
        if (check_puzzle(file, board->puzzles[i]->name, built_in))
            board->puzzles[kept++] = board->puzzles[i];
        else
            orrery__puzzle_title__free_unpacked(board->puzzles[i], NULL);
    board->n_puzzles = kept;
}

void puzzles_select(const char *path, struct lab_file *file)
{
    const char *stage = *file->lab->stage ? file->lab->stage : file->lab->name;
    char folder[LAB_PATH_MAX], built_in_path[2 * LAB_PATH_MAX], why[200];
    struct lab_file built_in;
    if (!file->lab->by_hand || !lab_name_ok(stage))
        return;
    installed_folder("labs", folder, sizeof folder);
    (void)snprintf(built_in_path, sizeof built_in_path, "%s/%s/lab.yaml", folder, stage);
    if (strcmp(path, built_in_path) == 0 ||
        !lab_read_file(&built_in, built_in_path, why, sizeof why))
        return;
    if (built_in.lab->by_hand && built_in.lab->by_hand->n_puzzles > 0)
        select_from(file, built_in.lab);
    lab_file_free(&built_in);
}
