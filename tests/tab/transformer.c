/* Checks that DistilBERT's engine gives the pinned result on generated weights. With the argument
 * "time", it then reads token counts, and answers each with the processor time of a pass in ms. */
#include "unit/support/generated_weights.h"

#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#ifdef __wasi__
#include <wasi/api.h>
#endif

static struct pass pass;
static double probabilities[VOCABULARY_SIZE];

static double processor_ms(void)
{
#ifdef __wasi__
    __wasi_timestamp_t ns = 0;
    (void)__wasi_clock_time_get(__WASI_CLOCKID_THREAD_CPUTIME_ID, 1, &ns);
    return (double)ns / 1e6;
#else
    return (double)clock() * 1e3 / CLOCKS_PER_SEC;
#endif
}

static double time_pass(const struct weights *weights, size_t n)
{
    uint32_t ids[TOKENS_MAX];
    for (uint32_t t = 0; t < TOKENS_MAX; t++)
        ids[t] = 2000 + 37 * t;
    double start = processor_ms();
    transformer_start(&pass, weights, ids, n);
    transformer_run(&pass);
    transformer_predict(&pass, 3, probabilities);
    return processor_ms() - start;
}

int main(int argc, char **argv)
{
    (void)argv;
    const struct weights *weights = generate_weights();
    uint32_t checksum = run_pinned_pass(&pass, weights, WHOLE_PASS, probabilities);
    if (checksum != PINNED_CHECKSUM) {
        (void)fprintf(stderr, "the checksum is %#x instead of %#x\n", checksum, PINNED_CHECKSUM);
        return 1;
    }
    for (char line[16]; argc > 1 && fgets(line, sizeof line, stdin);) {
        printf("%.3f\n", time_pass(weights, strtoul(line, NULL, 10)));
        (void)fflush(stdout);
    }
    return 0;
}
