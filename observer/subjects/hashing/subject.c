#include "subjects/hashing/hashing.h"

#include "figure/inner.h"
#include "hashing.pb-c.h"

#include <string.h>

static const struct figure figures[] = {
    {"consistent-hashing",
     "how many keys move when a node joins, and how evenly virtual nodes spread the load",
     figure_hashing},
    {0}};

static const struct setting_alias aliases[] = {
    {"algorithm", "way"},
    {"virtual_nodes", "points"},
    {"replicas", "copies"},
    {"retry_ms", "again_ms"},
    {0},
};

static void read_membership(const char *type, struct bytes body, uint32_t node, bool *outside)
{
    if (strcmp(type, "hashing.Follows") != 0)
        return;
    Hashing__Follows *m = hashing__follows__unpack(NULL, body.len, body.base);
    if (m && m->ring && m->ring->number && m->ring->now) {
        *outside = true;
        for (size_t i = 0; i < m->ring->now->n_nodes; i++)
            *outside &= m->ring->now->nodes[i] != node;
    }
    hashing__follows__free_unpacked(m, NULL);
}

const struct subject subject_hashing = {
    .name = "hashing",
    .title = "Consistent Hashing",
    .wording = &hashing_wording,
    .preset = &hashing_preset,
    .called = "name",
    .narrator = &hashing_narrator,
    .checker = &hashing_checker,
    .measures = hashing_measures,
    .figures = NATIVE_ONLY(figures),
    .reasons = hashing_reasons,
    .draw = hashing_generate_trial,
    .membership = read_membership,
    .role = "server",
    .aliases = aliases,
    .first_step =
        "Try 'do n1 fill photo 100' to store keys, then 'do n3 leave' to see which keys move.",
    .grows = true,
};
