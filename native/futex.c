/* Locks, condition variables and channels all wait on futexes. A futex has no data structure here:
 * its queue consists of the threads whose `futex` field points to it, in the order of their
 * tickets.
 *
 * No other thread runs between the comparison of the futex's value and the start of the wait, so a
 * wakeup cannot be lost. A waiter has been woken exactly when its `futex` field is NULL. */
#include "calls.h"
#include "steps.h"
#include "threads.h"

#include <linux/futex.h>
#include <sys/syscall.h>

static struct thread *first_waiter(const uint32_t *futex, uint32_t bits)
{
    struct thread *first = NULL;
    for (size_t i = 0; futex && i < threads.n; i++) {
        struct thread *t = threads.all[i];
        if (t->futex == futex && t->futex_bits & bits &&
            (!first || t->futex_ticket < first->futex_ticket))
            first = t;
    }
    return first;
}

/* Moves up to `limit` waiters to the queue of `destination`, or wakes them if that is NULL. */
static long dequeue(const uint32_t *futex, uint32_t bits, int limit, uint32_t *destination)
{
    long n = 0;
    for (struct thread *t; n < limit && futex != destination && (t = first_waiter(futex, bits));) {
        t->futex = destination;
        t->woken = !destination;
        n++;
    }
    return n;
}

long futex_wake(const uint32_t *futex, int limit)
{
    return dequeue(futex, FUTEX_BITSET_MATCH_ANY, limit, NULL);
}

static long wait_on(struct thread *t, const union argument *a, uint32_t bits, bool absolute)
{
    static uint64_t tickets;
    uint32_t *futex = a[0].pointer;
    if (t->state == THREAD_WAITING)
        return t->futex ? thread_wait(t, WAIT_FUTEX, 0, -ETIMEDOUT) : 0;
    if (*futex != a[2].word)
        return -EAGAIN;
    t->futex = futex;
    t->futex_bits = bits;
    t->futex_ticket = tickets++;
    int clock = a[1].integer & FUTEX_CLOCK_REALTIME ? CLOCK_REALTIME : CLOCK_MONOTONIC;
    return thread_wait(t, WAIT_FUTEX, clocks_timeout(a[3].pointer, absolute, clock), -ETIMEDOUT);
}

static long requeue(const union argument *a)
{
    long woken = futex_wake(a[0].pointer, a[2].integer);
    return woken + dequeue(a[0].pointer, FUTEX_BITSET_MATCH_ANY, a[3].integer, a[4].pointer);
}

long futex_call(struct thread *t, const struct call *c)
{
    if (c->number != SYS_futex)
        return CALL_UNKNOWN;
    const union argument *a = c->arg;
    const int operation = a[1].integer & FUTEX_CMD_MASK;
    switch (operation) {
    case FUTEX_WAIT:
        return wait_on(t, a, FUTEX_BITSET_MATCH_ANY, false);
    case FUTEX_WAIT_BITSET:
        return wait_on(t, a, a[5].word, true);
    case FUTEX_WAKE:
        return futex_wake(a[0].pointer, a[2].integer);
    case FUTEX_WAKE_BITSET:
        return dequeue(a[0].pointer, a[5].word, a[2].integer, NULL);
    case FUTEX_REQUEUE:
        return requeue(a);
    case FUTEX_CMP_REQUEUE:
        return *(uint32_t *)a[0].pointer == a[5].word ? requeue(a) : -EAGAIN;
    default:
        steps_refuse("it calls futex() with operation %d, which is not simulated", operation);
    }
}
