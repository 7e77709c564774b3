/* Works out which fields of a program's messages carry the values that clients added to a set. A
 * field such as a sequence number can equal one of those values by chance. A field is therefore
 * ruled out as soon as it holds a number that the sender has never received. */
#ifndef ORRERY_SUBJECTS_WORKLOAD_CHECK_FIELDS_H
#define ORRERY_SUBJECTS_WORKLOAD_CHECK_FIELDS_H

#include "subjects/workload/check_internal.h"

struct fields {
    struct run *r;
    /* The message fields that are known not to carry the set's values. Each is stored as a message
     * type and a field name. */
    struct words ruled_out;
    /* True if some message between nodes contained one of the set's values as a plain number. */
    bool any_carrier;
    bool reliable; /* The fields explain every value that a node returned. */
};

/* Learns which message fields carry the set's values, once per run. Returns NULL if a node returned
 * a value that none of those fields had delivered to it, for example because the program compresses
 * its messages. The run owns the result. */
struct fields *fields_learn(struct run *r, struct timeline *timeline);
void fields_free(struct fields *f);

enum mention {
    MENTION_NONE,
    /* The number occurs in the message, but only in fields that do not carry the set's values. */
    MENTION_DOUBTFUL,
    MENTION_VALUE,
};
enum mention fields_find(struct fields *f, const struct message *m, struct bytes value);

#endif
