#include "ml/arguments.h"

#include "base/check.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

bool arguments_parse_number(struct bytes word, uint32_t *number)
{
    uint64_t value = 0;
    for (size_t i = 0; i < word.len; i++) {
        if (word.base[i] < '0' || word.base[i] > '9')
            return false;
        value = value * 10 + (uint64_t)(word.base[i] - '0');
        if (value > UINT32_MAX)
            return false;
    }
    *number = (uint32_t)value;
    return word.len > 0;
}

bool arguments_parse_decimal(struct bytes word, double limit, double *value)
{
    char text[32] = {0}, *end;
    if (word.len == 0 || word.len >= sizeof text)
        return false;
    memcpy(text, word.base, word.len);
    *value = strtod(text, &end);
    return end == text + word.len && fabs(*value) <= limit;
}

bool arguments_parse_numbers(const struct input *in, uint32_t *numbers, uint32_t n)
{
    bool valid = in->order.n <= n;
    for (uint32_t i = 0; valid && i < in->order.n; i++)
        valid = arguments_parse_number(in->order.words[i], &numbers[i]);
    return valid;
}

struct bytes arguments_join(const struct input *in, struct out *out)
{
    static const char drawn[] = "\xe2\x90\xa3";
    size_t size = 0, len = 0;
    for (uint32_t i = 0; i < in->order.n; i++)
        size += in->order.words[i].len + 1;
    uint8_t *text = out_alloc(out, size + 1);
    CHECK(text);
    for (uint32_t i = 0; i < in->order.n; i++) {
        struct bytes w = in->order.words[i];
        if (i)
            text[len++] = ' ';
        for (size_t k = 0; k < w.len; k++) {
            bool space = w.len - k >= 3 && memcmp(w.base + k, drawn, 3) == 0;
            text[len++] = space ? ' ' : w.base[k];
            k += space ? 2 : 0;
        }
    }
    return bytes_of(text, len);
}
