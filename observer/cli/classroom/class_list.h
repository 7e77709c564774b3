/* Matches submissions to numbered entries, such as the rows of a gradebook or folders of results.
 * An entry never goes to two students, and a name that fits two entries matches neither. */
#ifndef ORRERY_CLI_CLASS_LIST_H
#define ORRERY_CLI_CLASS_LIST_H

#include "cli/classroom/submissions.h"

#define CLASS_NONE      SIZE_MAX
#define CLASS_AMBIGUOUS (SIZE_MAX - 1)

struct class_list {
    struct class_key {
        uint64_t hash;
        size_t entry;
    } * keys;
    size_t n, sorted, capacity;
    bool is_gradebook;
    /* For each course platform, whether the list contains student IDs from that platform. */
    bool has_ids[ORIGIN_MOODLE + 1];
};

/* Adds a name by which `entry` can be found. Lookups ignore case, punctuation and the order of
 * first and last name. They ignore accents if nothing matches otherwise. */
void class_add_name(struct class_list *list, size_t entry, const char *name);
void class_add_id(struct class_list *list, size_t entry, enum origin service, const char *id);
void class_add_key(struct class_list *list, size_t entry, uint64_t hash);
/* Adds the names and the ID that the course platform gave to a submission. */
void class_add_submitter(struct class_list *list, size_t entry, const struct submission *s);
void class_free(struct class_list *list);

/* Returns the entry with this name, CLASS_NONE or CLASS_AMBIGUOUS. If the name matches the entry
 * `preferred`, other entries are ignored. */
size_t class_find(struct class_list *list, const char *name, size_t preferred);
/* Finds a name that is all of `text`, or follows a hyphen as in ASSIGNMENT-USERNAME. */
size_t class_find_at_end(struct class_list *list, const char *text);
/* Finds the leftmost name in a text such as "Week 1_anna_attempt" or "17 - Anna Lee (2)". */
size_t class_find_inside(struct class_list *list, const char *text);

/* How a submission was matched, from the most to the least reliable method. */
enum evidence { BY_ID, BY_FOLDER, BY_USERNAME, BY_FILE_NAME, BY_TYPED_NAME };

struct class_match {
    /* The index of the matching entry, or CLASS_NONE. It is CLASS_AMBIGUOUS if several entries
     * match, or if another submission matches the entry equally well. */
    size_t entry;
    enum evidence evidence;
};

/* Matches one submission, without regard to the others. */
struct class_match class_match(struct class_list *list, const struct submission *s);
/* Returns an array with one match for each submission. The caller frees it. */
struct class_match *class_match_all(struct class_list *list, const struct submissions *all);

#endif
