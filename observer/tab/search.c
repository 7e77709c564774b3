/* Runs a part of an editable run's map or attack, in a web worker that does nothing else. */
#include "base/check.h"
#include "base/message.h"
#include "sim/edit/answer.h"
#include "sim/edit/pool.h"
#include "tab/calls.h"

#include <stdlib.h>

void tab_answer_search(uint8_t *at, size_t n)
{
    struct arena pool;
    pool_init(&pool);
    const Edit__Ask *ask =
        (const void *)message_unpack(&edit__ask__descriptor, bytes_of(at, n), &pool);
    free(at);
    CHECK(ask);
    const struct bytes answer = message_pack(&edit_answer(ask, &pool)->base, &pool);
    tab_send_to_page(0, answer.base, answer.len);
    arena_free(&pool);
}
