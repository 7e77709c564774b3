#include "base/crc32c.h"

#include "base/bytes.h"

#include <string.h>
#if defined(__x86_64__)
#include <nmmintrin.h>
#include <wmmintrin.h>
#endif

static const uint32_t polynomial = UINT32_C(0x82f63b78);

/* Eight tables, so that eight bytes take one round ("slicing by 8"). */
static uint32_t tables[8][256];

/* What n bytes of zeros make of a checksum is a product of polynomials: with x to the power of 8 n.
 * Here are those for 1, 2, 4, ... bytes. */
static uint32_t by_zeros[64];

static uint32_t (*chosen)(uint32_t crc, const uint8_t *at, size_t n);

static uint32_t by_tables(uint32_t crc, const uint8_t *at, size_t n)
{
    for (; n >= 8; n -= 8, at += 8) {
        uint32_t low = crc ^ get_u32(at);
        uint32_t high = get_u32(at + 4);
        crc = tables[7][low & 0xff] ^ tables[6][low >> 8 & 0xff] ^ tables[5][low >> 16 & 0xff] ^
              tables[4][low >> 24] ^ tables[3][high & 0xff] ^ tables[2][high >> 8 & 0xff] ^
              tables[1][high >> 16 & 0xff] ^ tables[0][high >> 24];
    }
    for (; n > 0; n--, at++)
        crc = tables[0][(crc ^ *at) & 0xff] ^ crc >> 8;
    return crc;
}

/* Modulo the polynomial; the highest bit is x to the power of 0. */
static uint32_t multiply_portably(uint32_t a, uint32_t b)
{
    uint32_t product = 0;
    for (; a; a <<= 1, b = b >> 1 ^ (b & 1 ? polynomial : 0))
        product ^= a >> 31 ? b : 0;
    return product;
}

static uint32_t (*multiply)(uint32_t a, uint32_t b) = multiply_portably;

#if defined(__x86_64__)
#define BY_HARDWARE __attribute__((target("sse4.2,pclmul")))

/* The instruction takes three cycles, and another can begin in each: so three blocks at a time. */
enum { BLOCK_BITS = 10, BLOCK = 1 << BLOCK_BITS, THREE = 3 * BLOCK };

static uint32_t over_64_bits; /* x to the power of -64. */

/* A checksum of a product is that product times x to the power of 32. */
BY_HARDWARE static uint32_t multiply_by_32_bits(uint32_t a, uint32_t b)
{
    __m128i product = _mm_clmulepi64_si128(_mm_cvtsi64_si128(a), _mm_cvtsi64_si128(b), 0);
    return (uint32_t)_mm_crc32_u64(0, (uint64_t)_mm_cvtsi128_si64(product) << 1);
}

BY_HARDWARE static uint32_t multiply_by_hardware(uint32_t a, uint32_t b)
{
    return multiply_by_32_bits(multiply_by_32_bits(a, b), over_64_bits);
}

BY_HARDWARE static uint32_t three_blocks(uint32_t crc, const uint8_t *at)
{
    uint64_t sums[3] = {crc, 0, 0};
    for (size_t i = 0; i < BLOCK; i += 8) {
        uint64_t words[3];
        for (size_t k = 0; k < 3; k++) {
            memcpy(&words[k], at + k * BLOCK + i, sizeof words[k]);
            sums[k] = _mm_crc32_u64(sums[k], words[k]);
        }
    }
    uint32_t two = multiply_by_hardware((uint32_t)sums[0], by_zeros[BLOCK_BITS]);
    two ^= (uint32_t)sums[1];
    return multiply_by_hardware(two, by_zeros[BLOCK_BITS]) ^ (uint32_t)sums[2];
}

BY_HARDWARE static uint32_t by_hardware(uint32_t crc, const uint8_t *at, size_t n)
{
    for (; n >= THREE; n -= THREE, at += THREE)
        crc = three_blocks(crc, at);
    uint64_t wide = crc;
    for (; n >= 8; n -= 8, at += 8) {
        uint64_t word;
        memcpy(&word, at, sizeof word);
        wide = _mm_crc32_u64(wide, word);
    }
    crc = (uint32_t)wide;
    for (; n > 0; n--, at++)
        crc = _mm_crc32_u8(crc, *at);
    return crc;
}

static void choose_hardware(void)
{
    __builtin_cpu_init();
    if (!__builtin_cpu_supports("sse4.2") || !__builtin_cpu_supports("pclmul"))
        return;
    over_64_bits = UINT32_C(1) << 31;
    for (int i = 0; i < 64; i++) /* Divided by x: what multiplying by it did, undone. */
        over_64_bits =
            over_64_bits >> 31 ? (over_64_bits ^ polynomial) << 1 | 1 : over_64_bits << 1;
    multiply = multiply_by_hardware;
    chosen = by_hardware;
}
#endif

uint32_t crc32c_join(uint32_t first, uint32_t second, size_t n)
{
    for (int i = 0; n > 0; n >>= 1, i++)
        if (n & 1)
            first = multiply(by_zeros[i], first);
    return first ^ second;
}

/* Before main, so that threads find it done. */
__attribute__((constructor)) static void choose(void)
{
    by_zeros[0] = UINT32_C(1) << (31 - 8);
    for (int i = 1; i < 64; i++)
        by_zeros[i] = multiply(by_zeros[i - 1], by_zeros[i - 1]);
    for (uint32_t i = 0; i < 256; i++) {
        uint32_t crc = i;
        for (int bit = 0; bit < 8; bit++)
            crc = crc >> 1 ^ (crc & 1 ? polynomial : 0);
        tables[0][i] = crc;
    }
    for (uint32_t i = 0; i < 256; i++)
        for (int t = 1; t < 8; t++)
            tables[t][i] = tables[t - 1][i] >> 8 ^ tables[0][tables[t - 1][i] & 0xff];
    chosen = by_tables;
#if defined(__x86_64__)
    choose_hardware();
#endif
}

uint32_t crc32c(uint32_t crc, const void *bytes, size_t n)
{
    return ~chosen(~crc, bytes, n);
}

uint32_t crc32c_portable(uint32_t crc, const void *bytes, size_t n)
{
    return ~by_tables(~crc, bytes, n);
}
