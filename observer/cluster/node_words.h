/* Parses the node arguments of commands, such as "n2", "2", "1,3", "n1-n5", "all" and "leader". */
#ifndef ORRERY_CLUSTER_NODE_WORDS_H
#define ORRERY_CLUSTER_NODE_WORDS_H

#include "cluster/units.h"

/* Looks up the nodes that have a role right now; every node has the role "all". Returns false and
 * an error message if no node has the role. */
struct role_finder {
    bool (*find)(void *ctx, const char *role, struct node_list *into, char *why, size_t why_size);
    void *ctx;
};

/* Parses a list of nodes, which the caller frees with node_list_free(). Pass NULL for `roles` if no
 * cluster is running. Returns false and sets `why` if the text is invalid. */
bool node_words_parse(const char *text, const struct role_finder *roles, struct node_list *into,
                      char *why, size_t why_size);
/* Like node_words_parse(), but for a single node. "all" is returned as 0. */
bool node_word_parse(const char *text, const struct role_finder *roles, uint32_t *node, char *why,
                     size_t why_size);
/* Lists every node of the running cluster that is not in `nodes`. This gives the other side of a
 * network partition. */
bool node_list_complement(const uint32_t *nodes, size_t n, const struct role_finder *roles,
                          struct node_list *into, char *why, size_t why_size);

/* Returns whether the word could continue a preceding list of nodes. */
bool word_continues_node_list(const char *word);
/* Joins a list that is spread over several words ("n2 n3", "n2, n3", and "2 3" if `numbers` is set)
 * into one terminated string. Returns how many words were used. */
size_t node_words_join(const char *const *words, size_t n, bool numbers, struct buf *joined);
/* Like node_words_join(), but for the sides of a partition. Both "n1 n2" and "n1 / n2" become
 * "n1/n2". */
size_t join_partition_sides(const char *const *words, size_t n, struct buf *joined);

enum { NODE_ID_SIZE = 16 };

/* If the words start with a name such as "server B", replaces that name with the node's ID, which
 * is stored in `id`. Returns how many fewer words there are. */
size_t node_words_shorten(const char **words, size_t n, const struct role_finder *roles,
                          char id[NODE_ID_SIZE]);

#endif
