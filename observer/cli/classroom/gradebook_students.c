/* Finds each student's row in a gradebook. */
#include "cli/classroom/gradebook.h"

#include "base/hash.h"
#include "base/must.h"
#include "base/utf8.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { TEXT_MAX = 600, WORD_MIN = 3 };

/* The headings of the columns that identify a student, as normalized by student_name_fold(). */
static const char full_names[] = "student,fullname,name,studentname,vollständigername,nomcomplet,"
                                 "nombrecompleto,nomecompleto,volledigenaam";
static const char first_names[] = "firstname,givenname,vorname,prénom,nombre,nome,voornaam";
static const char last_names[] = "lastname,surname,familyname,nachname,nom,nomdefamille,apellidos,"
                                 "sobrenome,cognome,achternaam";
static const char ids[] =
    "id,sisuserid,sisloginid,identifier,studentid,studentnumber,sid,idnumber,orgdefinedid,username,"
    "email,emailaddress,githubusername,rosteridentifier,studentrepositoryname,emailadresse,"
    "idnummer,"
    "matrikelnummer,identifiant,adressedecourriel,identificador,direccióndecorreo,identificativo";

static bool is_identity_heading(const struct gradebook *b, const char *heading)
{
    return gradebook_is_one_of(heading, full_names) || gradebook_is_one_of(heading, ids) ||
           (b->options.id_column && student_same(heading, b->options.id_column));
}

bool gradebook_identifies_students(const struct gradebook *b, const char *heading)
{
    return is_identity_heading(b, heading) || gradebook_is_one_of(heading, first_names) ||
           gradebook_is_one_of(heading, last_names);
}

/* Restores an ID such as 12345 that a spreadsheet has formatted as 12,345.00. Returns false for
 * other text. */
static bool normalize_numeric_id(char *text)
{
    char *folded = student_name_fold(text);
    size_t n = strlen(text), length = strlen(folded), zeros = 0;
    bool is_number = length > 0 && length <= n && strspn(folded, DIGITS) == length;
    while (zeros < n && zeros < 2 && text[n - 1 - zeros] == '0')
        zeros++;
    if (is_number)
        (void)snprintf(
            text, n + 1, "%.*s",
            (int)(zeros < n && strchr(".,", text[n - 1 - zeros]) ? length - zeros : length),
            folded);
    free(folded);
    return is_number;
}

/* Detects Moodle's "Participant 123" column. The word is localized, so this accepts any long word
 * followed by a number. */
bool gradebook_has_participants(const struct gradebook *b, size_t column)
{
    const char *heading = gradebook_cell(b, 0, column);
    if (!gradebook_is_one_of(heading, "identifier,id") &&
        (column > 0 || !is_identity_heading(b, heading) ||
         gradebook_is_one_of(heading, full_names) ||
         gradebook_is_one_of(heading, "username,githubusername")))
        return false;
    size_t participants = 0;
    for (size_t row = 1; row < b->n; row++) {
        const char *text = gradebook_cell(b, row, column);
        size_t word = strcspn(text, DIGITS);
        participants += word >= 9 && text[word] && !text[word + strspn(text + word, DIGITS " ")];
    }
    return 2 * participants >= b->n; /* This is a majority of the rows below the headings. */
}

static void index_identity_column(struct gradebook *b, size_t column, struct class_list *list)
{
    bool canvas = gradebook_is_one_of(gradebook_cell(b, 0, column), "id") &&
                  gradebook_find_cell(&b->rows[0], "section,sisuserid,sisloginid") != CLASS_NONE;
    bool moodle = gradebook_has_participants(b, column);
    for (size_t row = 1; row < b->n; row++) {
        if (row == b->possible_row || column >= b->rows[row].n)
            continue;
        char *text = must_copy(gradebook_cell(b, row, column)), *domain = strchr(text, '@');
        for (size_t end = strlen(text); end > 0 && text[end - 1] == ' '; end--)
            text[end - 1] = 0;
        class_add_name(list, row,
                       normalize_numeric_id(text) ? text : gradebook_cell(b, row, column));
        if (canvas && normalize_numeric_id(b->rows[row].all[column]))
            class_add_id(list, row, ORIGIN_CANVAS, text);
        else if (moodle)
            class_add_id(list, row, ORIGIN_MOODLE, text + strcspn(text, DIGITS));
        if (domain) {
            *domain = 0;
            class_add_name(list, row, text);
        }
        free(text);
    }
}

/* The columns that together hold a student's name. Either may be CLASS_NONE. */
struct name_columns {
    size_t first, last;
};

static struct name_columns find_name_columns(const struct gradebook *b)
{
    size_t first = gradebook_find_cell(&b->rows[0], first_names),
           last = gradebook_find_cell(&b->rows[0], last_names);
    /* Beside a column of first names, "Name" means the last name. */
    return (struct name_columns){
        first, last != CLASS_NONE ? last : gradebook_find_cell(&b->rows[0], full_names)};
}

static void read_name(const struct gradebook *b, struct name_columns columns, size_t row,
                      char name[TEXT_MAX])
{
    const char *first = gradebook_cell(b, row, columns.first);
    (void)snprintf(name, TEXT_MAX, "%.250s%s%.250s", first, *first ? " " : "",
                   gradebook_cell(b, row, columns.last));
}

void gradebook_index_students(struct gradebook *b)
{
    const struct name_columns names = find_name_columns(b);
    b->roster.is_gradebook = true;
    /* A worksheet begins with the participant's number and name in every language. */
    for (size_t column = 0; column < b->rows[0].n; column++)
        if (is_identity_heading(b, gradebook_cell(b, 0, column)) ||
            (column == 1 && column != b->column && gradebook_has_participants(b, 0)))
            index_identity_column(b, column, &b->roster);
    for (size_t row = 1; row < b->n; row++) {
        char name[TEXT_MAX];
        read_name(b, names, row, name);
        class_add_name(&b->roster, row, row == b->possible_row ? "" : name);
    }
}

/* --- matching --- */

/* Returns whether a word of `name` occurs in `label`. Platforms shorten, reorder and extend names.
 */
static bool shares_a_word(const char *label, const char *name)
{
    char *folded_label = student_name_fold(label), *words = must_copy(name), *rest = words;
    bool found = false;
    for (const char *word; !found && (word = strsep(&rest, " ,-" DIGITS));) {
        char *folded = student_name_fold(word);
        found = strlen(folded) >= WORD_MIN && strstr(folded_label, folded);
        free(folded);
    }
    free(folded_label);
    free(words);
    return found;
}

/* Moodle names a group's folder after the group, whose number may also be a participant's. The
 * heading of the group column is translated, so every column is searched. */
static bool is_listed_group(struct gradebook *b, const struct submission *s)
{
    if (!*s->name || class_find(&b->roster, s->name, CLASS_NONE) != CLASS_NONE)
        return false;
    size_t groups = gradebook_find_cell(&b->rows[0], "group,groups,groupname,team");
    for (size_t row = 1; row < b->n; row++)
        for (size_t i = 0; i < b->rows[row].n; i++)
            if (i == groups
                    ? student_same(gradebook_cell(b, row, i), s->name)
                    : s->origin == ORIGIN_MOODLE && strcmp(gradebook_cell(b, row, i), s->name) == 0)
                return true;
    return false;
}

/* Hashes a name's ASCII letters and digits, in any order. They are the same in the encodings that
 * spreadsheets use, so two names with different hashes are different names. */
static uint64_t hash_ascii_part(const char *name)
{
    char *folded = student_name_fold(name);
    uint64_t sum = 0;
    for (const char *at = folded; *at; at++)
        sum += isascii(*at) ? hash_text(bytes_of(at, 1)) : 0;
    free(folded);
    return sum;
}

/* Returns whether `cell` is not UTF-8, and could be `name` in another encoding. */
static bool may_spell(const char *cell, const char *name)
{
    return !utf8_valid(bytes_str(cell)) && !text_is_ascii(name) &&
           hash_ascii_part(cell) == hash_ascii_part(name);
}

/* Returns whether the gradebook's encoding may hide the submission's row. A name that matches
 * another row without its accents is not to be trusted either. */
static bool needs_utf8(const struct gradebook *b, const struct submission *s,
                       const struct class_match *m)
{
    const struct name_columns columns = find_name_columns(b);
    char name[TEXT_MAX];
    read_name(b, columns, m->entry, name);
    if (!b->is_not_utf8 || m->evidence == BY_ID || !utf8_valid(bytes_str(name)))
        return false;
    for (size_t row = 1; row < b->n; row++) {
        read_name(b, columns, row, name);
        if (m->entry == CLASS_NONE ? !utf8_valid(bytes_str(name))
                                   : may_spell(name, s->name) || may_spell(name, s->student))
            return true;
    }
    return false;
}

/* Returns whether the name that the platform gave to a submission can be that of the row's student.
 */
static bool fits_row(struct gradebook *b, const struct submission *s, size_t row, const char *name)
{
    size_t named = class_find(&b->roster, s->name, row);
    if (named != CLASS_NONE)
        return named == row;
    /* Canvas's IDs never belong to a group, so they suffice if the name cannot be read. */
    if (may_spell(name, s->name) || (s->origin == ORIGIN_CANVAS && !utf8_valid(bytes_str(name))))
        return true;
    /* With anonymous grading, Moodle uses the word in "Participant 12" as the name. */
    return !*name || s->anonymous || shares_a_word(s->name, name) ||
           shares_a_word(s->name, gradebook_cell(b, row, 0));
}

/* Returns whether the match can be trusted. Otherwise, it adds the reason to the notes. */
static bool check_match(struct gradebook *b, struct submission *s, const struct class_match *m)
{
    char name[TEXT_MAX];
    size_t notes = s->row->n_notes;
    read_name(b, find_name_columns(b), m->entry, name);
    if (is_listed_group(b, s))
        grade_add_doubt(s->row,
                        "%s is a group, and group submissions are not supported; enter its "
                        "members' grades yourself",
                        s->name);
    else if (needs_utf8(b, s, m))
        grade_add_doubt(s->row,
                        "the gradebook is not in UTF-8, so its names outside ASCII cannot be "
                        "matched to this student; " GRADEBOOK_SAVE_AS_UTF8);
    else if (m->entry == CLASS_NONE && m->evidence == BY_ID)
        grade_add_doubt(s->row,
                        "no row of the gradebook has the ID %s, which is in the submission's name; "
                        "if that is not an ID, rename the submission",
                        s->id);
    else if (m->entry == CLASS_NONE)
        grade_add_doubt(s->row, "no row of the gradebook has this student's name or ID");
    else if (m->entry == CLASS_AMBIGUOUS)
        grade_add_doubt(s->row, "the submission fits several rows of the gradebook, or another "
                                "submission fits the same row");
    else if ((m->evidence == BY_ID || s->origin == ORIGIN_MOODLE) &&
             !fits_row(b, s, m->entry, name))
        grade_add_doubt(s->row,
                        "the submitter is %s, but the matching row is for %s; if this is a group "
                        "submission, enter its members' grades yourself%s",
                        s->name, name,
                        utf8_valid(bytes_str(name)) ? "" : "; otherwise, " GRADEBOOK_SAVE_AS_UTF8);
    if (s->row->n_notes > notes)
        return false;
    if (m->evidence == BY_TYPED_NAME && *s->name)
        grade_add_note(
            s->row, "the row in the gradebook was found only by the name that the student typed");
    s->late |=
        b->is_worksheet &&
        strstr(gradebook_cell(b, m->entry, gradebook_find_cell(&b->rows[0], "status")), " late");
    return true;
}

void gradebook_match(struct gradebook *book, struct grades *g)
{
    const struct name_columns names = find_name_columns(book);
    size_t *owners = must_alloc(book->n, sizeof *owners);
    book->matches = class_match_all(&book->roster, &g->students);
    for (size_t row = 0; row < book->n; row++)
        owners[row] = g->students.n + row;
    for (size_t i = 0; i < g->students.n; i++) {
        struct submission *s = &g->students.all[i];
        s->unlisted = !check_match(book, s, &book->matches[i]);
        if (!s->unlisted)
            owners[book->matches[i].entry] = i;
    }
    for (size_t row = book->possible_row + 1; row < book->n; row++) {
        char name[TEXT_MAX];
        read_name(book, names, row, name);
        const char *shown =
            *name ? name : gradebook_cell(book, row, gradebook_find_cell(&book->rows[0], ids));
        if (owners[row] >= g->students.n)
            strings_add(&g->absent, *shown ? shown : gradebook_cell(book, row, 0));
    }
    for (size_t i = 0; i < book->roster.n; i++)
        class_add_key(&g->everyone, owners[book->roster.keys[i].entry], book->roster.keys[i].hash);
    free(owners);
}
