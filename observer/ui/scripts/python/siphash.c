/* Pyodide hashes strings with FNV, whereas native Python 3.11 and later use SipHash-1-3. This
 * replacement has the all-zero key of PYTHONHASHSEED=0, so that a set of node names has the same
 * order in both. It shares Python's memory, so it must use no stack and no static data. */
#include <stdint.h>

static inline __attribute__((always_inline)) void sip_round(uint64_t *v)
{
    v[0] += v[1];
    v[2] += v[3];
    v[1] = __builtin_rotateleft64(v[1], 13) ^ v[0];
    v[3] = __builtin_rotateleft64(v[3], 16) ^ v[2];
    v[0] = __builtin_rotateleft64(v[0], 32) + v[3];
    v[2] += v[1];
    v[1] = __builtin_rotateleft64(v[1], 17) ^ v[2];
    v[3] = __builtin_rotateleft64(v[3], 21) ^ v[0];
    v[2] = __builtin_rotateleft64(v[2], 32);
}

uint32_t hash(const uint8_t *text, uint32_t size)
{
    uint64_t v[] = {0x736f6d6570736575, 0x646f72616e646f6d, 0x6c7967656e657261, 0x7465646279746573};
    for (uint32_t at = 0; at <= size; at += 8) {
        uint64_t word = at + 8 > size ? (uint64_t)size << 56 : 0;
        for (uint32_t i = 0; i < 8 && at + i < size; i++)
            word |= (uint64_t)text[at + i] << 8 * i;
        v[3] ^= word;
        sip_round(v);
        v[0] ^= word;
    }
    v[2] ^= 0xff;
    sip_round(v);
    sip_round(v);
    sip_round(v);
    return (uint32_t)(v[0] ^ v[1] ^ v[2] ^ v[3]);
}
