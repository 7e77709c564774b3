#include "cli/classroom/class_list.h"

#include "base/hash.h"
#include "base/must.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <utf8proc.h>

enum { HASHES_MAX = 8, TEXT_MAX = 600 };

/* Hashes the exact name, the normalized name, and each rotation of the normalized name's words. */
static size_t hash_name_variants(const char *name, uint64_t hashes[HASHES_MAX])
{
    size_t n = 0;
    hashes[n++] = hash_word(1, hash_text(bytes_str(name)));
    for (const char *at = name; at && *at && n < HASHES_MAX; at = strchr(at + 1, ' ')) {
        char turned[TEXT_MAX];
        (void)snprintf(turned, sizeof turned, "%s %.*s", at, (int)(at - name), name);
        char *folded = student_name_fold(turned);
        if (*folded) /* Ignore leading zeros, because spreadsheets drop them from student IDs. */
            hashes[n++] = hash_text(bytes_str(folded + strspn(folded, "0")));
        free(folded);
    }
    return n > 1 ? n : 0;
}

static size_t hash_without_accents(const char *name, uint64_t hashes[HASHES_MAX])
{
    utf8proc_uint8_t *plain = NULL;
    (void)utf8proc_map((const utf8proc_uint8_t *)name, 0, &plain,
                       UTF8PROC_NULLTERM | UTF8PROC_DECOMPOSE | UTF8PROC_STRIPMARK);
    size_t n = plain ? hash_name_variants((const char *)plain, hashes) : 0;
    for (size_t i = 0; i < n; i++)
        hashes[i] = ~hashes[i]; /* Keep these keys apart from those of the exact spelling. */
    free(plain);
    return n;
}

static uint64_t hash_student_id(enum origin service, const char *id)
{
    return hash_word(service, hash_text(bytes_str(id + strspn(id, "0"))));
}

void class_add_key(struct class_list *list, size_t entry, uint64_t hash)
{
    if (list->n == list->capacity) {
        list->capacity = 2 * list->n + 1;
        list->keys = must_grow(list->keys, list->n, list->capacity, sizeof *list->keys);
    }
    list->keys[list->n++] = (struct class_key){hash, entry};
}

void class_add_name(struct class_list *list, size_t entry, const char *name)
{
    uint64_t hashes[HASHES_MAX];
    for (size_t i = hash_name_variants(name, hashes); i-- > 0;)
        class_add_key(list, entry, hashes[i]);
    for (size_t i = hash_without_accents(name, hashes); i-- > 0;)
        class_add_key(list, entry, hashes[i]);
}

void class_add_id(struct class_list *list, size_t entry, enum origin service, const char *id)
{
    list->has_ids[service] = true;
    class_add_key(list, entry, hash_student_id(service, id));
}

void class_add_submitter(struct class_list *list, size_t entry, const struct submission *s)
{
    if (*s->id)
        class_add_id(list, entry, s->origin, s->id);
    for (size_t i = 0; i <= s->prefix; i++)
        if (i == 0 || s->name[i - 1] == '-')
            class_add_name(list, entry, s->name + i);
}

void class_free(struct class_list *list)
{
    free(list->keys);
}

/* --- looking up --- */

static int compare_hashes(const void *one, const void *other)
{
    const struct class_key *a = one, *b = other;
    return (a->hash > b->hash) - (a->hash < b->hash);
}

static size_t find_hash(struct class_list *list, uint64_t hash, size_t preferred)
{
    if (list->n == 0)
        return CLASS_NONE;
    if (list->sorted != list->n)
        qsort(list->keys, list->n, sizeof *list->keys, compare_hashes);
    list->sorted = list->n;
    const struct class_key *at =
        bsearch(&(struct class_key){hash, 0}, list->keys, list->n, sizeof *at, compare_hashes);
    if (!at)
        return CLASS_NONE;
    while (at > list->keys && at[-1].hash == hash)
        at--;
    size_t found = at->entry;
    for (; at < list->keys + list->n && at->hash == hash; at++) {
        if (at->entry == preferred)
            return preferred;
        found = at->entry == found ? found : CLASS_AMBIGUOUS;
    }
    return found;
}

static size_t find_hashes(struct class_list *list, const uint64_t *hashes, size_t n,
                          size_t preferred)
{
    size_t first = CLASS_NONE;
    for (size_t i = 0; i < n; i++) {
        size_t found = find_hash(list, hashes[i], preferred);
        if (first == CLASS_NONE || (found == preferred && found != CLASS_NONE))
            first = found;
    }
    return first;
}

size_t class_find(struct class_list *list, const char *name, size_t preferred)
{
    uint64_t hashes[HASHES_MAX];
    if (list->n == 0)
        return CLASS_NONE;
    size_t found = find_hashes(list, hashes, hash_name_variants(name, hashes), preferred);
    return found != CLASS_NONE
               ? found
               : find_hashes(list, hashes, hash_without_accents(name, hashes), preferred);
}

/* Looks up a part of a longer name. A short number there is more likely a week, a year or a time
 * than a student's ID. */
static size_t find_part(struct class_list *list, const char *part)
{
    enum { ID_DIGITS_MIN = 5 };
    part += strspn(part, " ");
    bool is_short_number =
        !part[strspn(part, DIGITS " -.")] && strspn(part, DIGITS) < ID_DIGITS_MIN;
    return is_short_number ? CLASS_NONE : class_find(list, part, CLASS_NONE);
}

size_t class_find_at_end(struct class_list *list, const char *text)
{
    size_t found = class_find(list, text, CLASS_NONE);
    while (found == CLASS_NONE && (text = strchr(text, '-')))
        found = find_part(list, ++text);
    return found;
}

size_t class_find_inside(struct class_list *list, const char *text)
{
    char *copy = must_copy(text), *rest = copy;
    size_t found = class_find(list, text, CLASS_NONE);
    for (char *dash = copy; (dash = strstr(dash, " - "));)
        dash[1] = '_';
    for (const char *part; found == CLASS_NONE && (part = strsep(&rest, "_()"));)
        found = find_part(list, part);
    free(copy);
    return found;
}

/* --- matching --- */

static void match_by_name(struct class_list *list, const char *name, enum evidence evidence,
                          struct class_match *m)
{
    if (m->entry == CLASS_NONE)
        *m = (struct class_match){class_find(list, name, CLASS_NONE), evidence};
}

/* Matches a submission by the name of its file, or of the folder around that file. If the student
 * could have chosen that name, it must agree with the name in the notebook. */
static void match_by_path(struct class_list *list, const struct submission *s,
                          struct class_match *m)
{
    char *path = must_copy(*s->name && s->notebook ? s->notebook->path : s->path),
         *slash = strrchr(path, '/');
    char *file = slash ? slash + 1 : path, *dot = strrchr(file, '.');
    if (dot)
        *dot = 0;
    if (slash)
        *slash = 0;
    const char *const names[] = {slash ? path_base_name(path) : "", file};
    for (size_t i = 0; i < 2; i++)
        if (!*s->name || (!list->is_gradebook && student_same(names[i], s->student)))
            match_by_name(list, names[i], BY_FILE_NAME, m);
    if (m->entry == CLASS_NONE && list->is_gradebook)
        *m = (struct class_match){class_find_inside(list, *s->name ? s->name : file), BY_FILE_NAME};
    free(path);
}

/* The name in the notebook decides if the path names nobody, or fits several rows. */
static void match_by_typed_name(struct class_list *list, const struct submission *s,
                                struct class_match *m)
{
    size_t typed = class_find(list, s->student, CLASS_NONE);
    if (m->entry == CLASS_NONE ||
        (m->entry == CLASS_AMBIGUOUS && typed < CLASS_AMBIGUOUS &&
         (m->evidence == BY_FILE_NAME || class_find(list, s->name + s->prefix, typed) == typed)))
        *m = (struct class_match){typed, BY_TYPED_NAME};
}

struct class_match class_match(struct class_list *list, const struct submission *s)
{
    struct class_match m = {CLASS_NONE, BY_ID};
    if (list->has_ids[s->origin]) /* Match by ID alone, because names may not be unique. */
        return (struct class_match){find_hash(list, hash_student_id(s->origin, s->id), CLASS_NONE),
                                    BY_ID};
    if (*s->id && !list->is_gradebook) {
        char folder[TEXT_MAX];
        submission_folder_name(s, folder, sizeof folder);
        match_by_name(list, folder, BY_ID, &m);
        match_by_name(list, s->id, BY_ID, &m);
    }
    for (size_t i = 0; i <= s->prefix; i++)
        if (i == 0 || s->name[i - 1] == '-')
            match_by_name(list, s->name + i, i ? BY_USERNAME : BY_FOLDER, &m);
    if (!*s->id)
        match_by_path(list, s, &m);
    if (list->is_gradebook)
        match_by_typed_name(list, s, &m);
    return m.entry == CLASS_NONE ? (struct class_match){CLASS_NONE, BY_TYPED_NAME} : m;
}

struct class_match *class_match_all(struct class_list *list, const struct submissions *all)
{
    struct class_match *claims = must_alloc(all->n, sizeof *claims);
    struct class_match *matches = must_alloc(all->n, sizeof *matches);
    for (size_t i = 0; i < all->n; i++)
        matches[i] = claims[i] = class_match(list, &all->all[i]);
    for (size_t k = 0; k < all->n; k++) {
        /* A file such as anna.pdf does not compete with anna.notebook. */
        const struct submission *rival = &all->all[k];
        if (rival->origin == ORIGIN_FILE && !rival->notebook && !rival->files[0]->expected)
            continue;
        /* Students choose their file names, so a file name does not outrank a typed name. */
        for (size_t i = 0; i < all->n && claims[k].entry < CLASS_AMBIGUOUS; i++)
            if (k != i && claims[k].entry == claims[i].entry &&
                (claims[k].evidence <= claims[i].evidence || claims[i].evidence == BY_FILE_NAME))
                matches[i].entry = CLASS_AMBIGUOUS;
    }
    free(claims);
    return matches;
}
