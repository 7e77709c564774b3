#include "storage/notebook.h"

#include "base/bytes.h"
#include "base/crc32c.h"
#include "base/must.h"
#include "storage/claims.h"

#include <errno.h>
#include <fcntl.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { CRC_DIGITS = 8, BASE64 = sodium_base64_VARIANT_ORIGINAL };

static bool digits(const char *line, uint32_t *crc)
{
    *crc = 0;
    for (int i = 0; i < CRC_DIGITS; i++) {
        char c = line[i];
        if (!((c >= '0' && c <= '9') || (c >= 'a' && c <= 'f')))
            return false;
        *crc = *crc << 4 | (uint32_t)(c <= '9' ? c - '0' : c - 'a' + 10);
    }
    return line[CRC_DIGITS] == ' ';
}

/* NULL for what is no entry. */
static Orrery__NotebookEntry *entry_of(const char *line, size_t length)
{
    static uint8_t packed[NOTEBOOK_LINE_MAX];
    uint32_t crc;
    size_t size;
    if (length >= 3 && memcmp(line, "\xef\xbb\xbf", 3) == 0) { /* An editor's byte order mark. */
        line += 3;
        length -= 3;
    }
    if (length <= CRC_DIGITS + 1 || !digits(line, &crc))
        return NULL;
    if (sodium_base642bin(packed, sizeof packed, line + CRC_DIGITS + 1, length - CRC_DIGITS - 1,
                          " \t" /* As a mail may leave it. */, &size, NULL, BASE64) != 0)
        return NULL;
    if (crc32c(0, packed, size) != crc)
        return NULL;
    return orrery__notebook_entry__unpack(NULL, size, packed);
}

void notebook_keep(Orrery__Notebook *book, Orrery__NotebookEntry *entry)
{
    Orrery__NotebookEntry ***list = entry->attempt ? &book->attempts : &book->entries;
    size_t *n = entry->attempt ? &book->n_attempts : &book->n_entries;
    if (*n > 0 && (*n & (*n - 1)) == 0) /* The capacity doubles at each power of two. */
        *list = must_grow(*list, *n, 2 * *n, sizeof(void *));
    (*list)[(*n)++] = entry;
}

void notebook_keep_copy(Orrery__Notebook *book, const Orrery__NotebookEntry *entry)
{
    struct buf packed = {0};
    size_t size = orrery__notebook_entry__get_packed_size(entry);
    orrery__notebook_entry__pack(entry, buf_extend(&packed, size + 1));
    Orrery__NotebookEntry *copy = orrery__notebook_entry__unpack(NULL, size, packed.base);
    if (copy)
        notebook_keep(book, copy);
    buf_free(&packed);
}

/* Returns the number of the first damaged line, or 0. */
static size_t read_lines(Orrery__Notebook *book, FILE *in)
{
    struct claims claims = {.first_entry = book->n_entries, .first_attempt = book->n_attempts};
    size_t number = 1, first_damaged = 0;
    static char line[NOTEBOOK_LINE_MAX];
    size_t length = 0; /* Past the end of `line`: it is too long to be one of ours. */
    /* An editor or a submission form may drop the last newline or change the line endings, so
     * a carriage return and the end of the file also end a line. */
    for (int c = 0; in && c != EOF;) {
        c = getc_unlocked(in);
        if (c != '\n' && c != '\r' && c != EOF) {
            if (length < sizeof line)
                line[length] = (char)c;
            length++;
            continue;
        }
        Orrery__NotebookEntry *entry = length <= sizeof line ? entry_of(line, length) : NULL;
        if (entry && !claims_take(&claims, book, entry))
            notebook_keep(book, entry);
        if (!entry && length > 1) {
            book->damaged++;
            first_damaged = first_damaged ? first_damaged : number;
        }
        number += c == '\n';
        length = 0;
    }
    if (in)
        fclose(in);
    claims_apply(&claims, book);
    return first_damaged;
}

void notebook_read_stream(Orrery__Notebook *book, FILE *in)
{
    (void)read_lines(book, in);
}

static void (*report_damage)(const char *path, size_t line);

void notebook_on_damage(void (*report)(const char *path, size_t line))
{
    report_damage = report;
}

Orrery__Notebook *notebook_read(const char *path)
{
    Orrery__Notebook *book = must_alloc(1, sizeof *book);
    orrery__notebook__init(book);
    book->entries = must_alloc(1, sizeof(void *));
    book->attempts = must_alloc(1, sizeof(void *));
    size_t first_damaged = read_lines(book, fopen(path, "r"));
    if (first_damaged && report_damage)
        report_damage(path, first_damaged);
    return book;
}

/* One write, so that two observers' lines do not mix; behind a torn line it begins a new one. */
static bool append(int fd, struct buf *line)
{
    char last = '\n';
    off_t size = lseek(fd, 0, SEEK_END);
    bool torn = size > 0 && pread(fd, &last, 1, size - 1) == 1 && last != '\n';
    const char *from = (const char *)line->base;
    size_t n = line->len;
    if (!torn) {
        from++;
        n--;
    }
    errno = ENOSPC; /* A short write means that there is no room, but it sets no error. */
    return write(fd, from, n) == (ssize_t)n && fdatasync(fd) == 0;
}

static void put_line(const Orrery__NotebookEntry *entry, struct buf *into)
{
    size_t size = orrery__notebook_entry__get_packed_size(entry);
    size_t room = sodium_base64_encoded_len(size, BASE64); /* With its terminator. */
    struct buf packed = {0};
    orrery__notebook_entry__pack(entry, buf_extend(&packed, size));
    buf_printf(into, "%08x ", crc32c(0, packed.base, packed.len));
    sodium_bin2base64((char *)buf_extend(into, room), room, packed.base, size, BASE64);
    into->base[into->len - 1] = '\n';
    buf_free(&packed);
}

bool notebook_accepts(const Orrery__NotebookEntry *entry)
{
    size_t size = orrery__notebook_entry__get_packed_size(entry);
    return strlen("\n ") + CRC_DIGITS + sodium_base64_encoded_len(size, BASE64) <=
           NOTEBOOK_LINE_MAX;
}

bool notebook_add(const char *path, const Orrery__NotebookEntry *entry, char *why, size_t why_size)
{
    struct buf line = {0};
    buf_printf(&line, "\n");
    put_line(entry, &line);
    bool fits = notebook_accepts(entry);
    int fd = fits ? open(path, O_RDWR | O_APPEND | O_CREAT | O_CLOEXEC, 0600) : -1;
    bool done = fd >= 0 && append(fd, &line);
    if (!fits)
        snprintf(why, why_size, "the entry is too large for the notebook");
    else if (!done)
        snprintf(why, why_size, "cannot write the notebook %s: %s", path, strerror(errno));
    if (fd >= 0)
        close(fd);
    buf_free(&line);
    return done;
}

static Orrery__NotebookEntry without_folder(const Orrery__NotebookEntry *entry)
{
    Orrery__NotebookEntry copy = *entry;
    char *slash = strrchr(copy.recording, '/');
    copy.recording = slash ? slash + 1 : copy.recording;
    return copy;
}

char *notebook_text(const Orrery__Notebook *book)
{
    struct buf text = {0};
    for (size_t i = 0; i < book->n_entries + book->n_attempts; i++) {
        const Orrery__NotebookEntry entry = without_folder(notebook_at(book, i));
        put_line(&entry, &text);
    }
    buf_append(&text, bytes_of("", 1));
    char *copy = must_copy((const char *)text.base);
    buf_free(&text);
    return copy;
}

/* A claim may change an entry's owner (storage/claims.h), so the owner tells only drafts and
 * entries without a time apart. */
static const char *distinguishing_owner(const Orrery__NotebookEntry *entry)
{
    return entry->wall_ns == 0 || strcmp(entry->exercise, "draft") == 0 ? entry->owner : "";
}

/* By what tells a prediction from all others. */
static int compare(const void *one, const void *other)
{
    const Orrery__NotebookEntry *a = *(void *const *)one, *b = *(void *const *)other;
    if (a->wall_ns != b->wall_ns)
        return a->wall_ns < b->wall_ns ? -1 : 1;
    /* All drafts in a file have the same time. */
    const char *const fields[][2] = {{a->run, b->run},
                                     {a->exercise, b->exercise},
                                     {a->lab, b->lab},
                                     {a->program, b->program},
                                     {distinguishing_owner(a), distinguishing_owner(b)}};
    int order = 0;
    for (size_t i = 0; i < sizeof fields / sizeof *fields && order == 0; i++)
        order = strcmp(fields[i][0], fields[i][1]);
    return order;
}

static void keep_unknown(Orrery__Notebook *book, Orrery__NotebookEntry *const *known,
                         size_t n_known, Orrery__NotebookEntry *const *others, size_t n)
{
    void **sorted = must_alloc(n_known + 1, sizeof(void *));
    for (size_t i = 0; i < n_known; i++)
        sorted[i] = known[i];
    qsort(sorted, n_known, sizeof(void *), compare);
    for (size_t i = 0; i < n; i++) {
        const Orrery__NotebookEntry entry = without_folder(others[i]);
        if (!bsearch(&others[i], sorted, n_known, sizeof(void *), compare))
            notebook_keep_copy(book, &entry);
    }
    free(sorted);
}

void notebook_merge(Orrery__Notebook *book, const Orrery__Notebook *other)
{
    keep_unknown(book, book->entries, book->n_entries, other->entries, other->n_entries);
    keep_unknown(book, book->attempts, book->n_attempts, other->attempts, other->n_attempts);
}

bool notebook_join(const char *path, const Orrery__Notebook *other, size_t *added, char *why,
                   size_t why_size)
{
    Orrery__Notebook *book = notebook_read(path);
    size_t entry = book->n_entries, attempt = book->n_attempts;
    bool done = true;
    notebook_merge(book, other);
    for (*added = 0; done && (entry < book->n_entries || attempt < book->n_attempts);
         *added += done)
        done = notebook_add(
            path, entry < book->n_entries ? book->entries[entry++] : book->attempts[attempt++], why,
            why_size);
    orrery__notebook__free_unpacked(book, NULL);
    return done;
}
