/* Any bytes as an assignment's file, and as a result that `orrery grade --results` reads. */
#include "base/check.h"
#include "course/results.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct buf errors = {0}, command = {0};
    struct assignment *a = assignment_parse("fuzz", "fuzz.yaml", bytes_of(data, size), &errors);
    CHECK(!a == (errors.len > 0));
    for (size_t i = 0; a && i < a->file->n_scenarios; i++) {
        CHECK(!a->tests[i].program);
        try_options_print(&a->tests[i], &command);
    }
    char id[] = "id-generator", *ids[] = {id};
    enum result_kind best = RESULT_ABSENT;
    CHECK(results_read_json(bytes_of(data, size), ids, 1, &best) || best == RESULT_ABSENT);
    char reason[400];
    (void)results_read_reason(bytes_of(data, size), reason, sizeof reason);
    assignment_free(a);
    buf_free(&errors);
    buf_free(&command);
    return 0;
}
