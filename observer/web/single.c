#include "web/single.h"

#include "base/check.h"
#include "web/blank.h"

#include <limits.h>
#include <sodium.h>
#include <stdio.h>
#include <string.h>
#include <zlib.h>

enum { GZIP_WINDOW = 15 + 16, PIECE = 1 << 16, CARRIED_MAX = 512 << 20 };
static const char place[] = "<!--run-->"; /* Where the page has room for it: scripts/single.mjs. */
static const char before[] = "<script id=\"run\" type=\"application/octet-stream\">";
static const char behind[] = "</script>";

static void deflate_all(struct bytes plain, struct buf *into)
{
    z_stream z = {.next_in = (Bytef *)(uintptr_t)plain.base, .avail_in = (uInt)plain.len};
    CHECK(deflateInit2(&z, Z_BEST_COMPRESSION, Z_DEFLATED, GZIP_WINDOW, 9, Z_DEFAULT_STRATEGY) ==
          Z_OK);
    size_t room = deflateBound(&z, (uLong)plain.len), had = into->len;
    CHECK(room <= UINT_MAX);
    z.next_out = buf_extend(into, room);
    z.avail_out = (uInt)room;
    CHECK(deflate(&z, Z_FINISH) == Z_STREAM_END);
    into->len = had + room - z.avail_out;
    deflateEnd(&z);
}

static void put_base64(struct bytes b, struct buf *into)
{
    const size_t size = sodium_base64_ENCODED_LEN(b.len, sodium_base64_VARIANT_ORIGINAL);
    sodium_bin2base64((char *)buf_extend(into, size), size, b.base, b.len,
                      sodium_base64_VARIANT_ORIGINAL);
    into->len--; /* Drop the terminator. */
}

bool single_page_make(struct bytes carried, struct buf *into, char *why, size_t why_size)
{
    struct buf page = {0}, packed = {0};
    if (carried.len > INT_MAX) {
        snprintf(why, why_size,
                 "the run is too large for one page: shorten it with '--until EVENT'");
        return false;
    }
    if (!load_export_page_template(&page)) {
        snprintf(why, why_size, "this program was built without the web UI (ORRERY_PAGE=OFF)");
        return false;
    }
    const uint8_t *hole = memmem(page.base, page.len, place, sizeof place - 1);
    CHECK(hole);
    const uint8_t *rest = hole + sizeof place - 1;
    deflate_all(carried, &packed);
    buf_append(into, bytes_of(page.base, (size_t)(hole - page.base)));
    buf_append(into, bytes_str(before));
    put_base64(buf_bytes(&packed), into);
    buf_append(into, bytes_str(behind));
    buf_append(into, bytes_of(rest, (size_t)(page.base + page.len - rest)));
    buf_free(&page);
    buf_free(&packed);
    return true;
}

static struct bytes packed_in(struct bytes file)
{
    const uint8_t *from = memmem(file.base, file.len, before, sizeof before - 1);
    if (!from)
        return (struct bytes){0};
    from += sizeof before - 1;
    size_t left = (size_t)(file.base + file.len - from);
    const uint8_t *to = memmem(from, left, behind, sizeof behind - 1);
    return bytes_of(from, to ? (size_t)(to - from) : left);
}

bool single_page_is(struct bytes file)
{
    return packed_in(file).base;
}

/* Others' bytes: they may be anything, and may unfold to anything. */
static bool inflate_all(struct bytes packed, struct buf *into)
{
    z_stream z = {.next_in = (Bytef *)(uintptr_t)packed.base, .avail_in = (uInt)packed.len};
    int status = Z_OK;
    CHECK(inflateInit2(&z, GZIP_WINDOW) == Z_OK);
    while (status == Z_OK && into->len < CARRIED_MAX) {
        size_t had = into->len;
        z.next_out = buf_extend(into, PIECE);
        z.avail_out = PIECE;
        status = inflate(&z, Z_NO_FLUSH);
        into->len = had + PIECE - z.avail_out;
    }
    inflateEnd(&z);
    return status == Z_STREAM_END;
}

bool single_page_read(struct bytes file, struct buf *carried, char *why, size_t why_size)
{
    struct bytes text = packed_in(file);
    struct buf packed = {0};
    size_t size = 0;
    bool whole =
        text.len > 0 && text.len < INT_MAX &&
        sodium_base642bin(buf_extend(&packed, text.len), text.len, (const char *)text.base,
                          text.len, " \r\n", &size, NULL, sodium_base64_VARIANT_ORIGINAL) == 0 &&
        inflate_all(bytes_of(packed.base, size), carried);
    buf_free(&packed);
    if (!whole)
        snprintf(why, why_size, "the run in this page is damaged: get a new copy of the file");
    return whole;
}
