/* Locks, condition variables and channels all wait on futexes. A futex has no data structure here:
 * its queue consists of the threads whose `futex` field points to it, in the order of their
 * tickets.
 *
 * No other thread runs between the comparison of the futex's value and the start of the wait, so a
 * wakeup cannot be lost. A waiter has been woken exactly when its `futex` field is NULL. */
#include "calls.h"
#include "steps.h"
#include "threads.h"
#include "world.h"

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

/* The lowest bit of a link marks a mutex with priority inheritance. */
void futex_abandon_mutexes(const struct thread *t)
{
    const struct robust_list_head *head = t->robust_list;
    const struct robust_list *link = head ? head->list.next : NULL;
    for (int n = 0; link && link != &head->list && n < ROBUST_LIST_LIMIT; n++, link = link->next) {
        link = (const void *)((uintptr_t)link & ~(uintptr_t)1);
        uint32_t *futex = (uint32_t *)((uintptr_t)link + (uintptr_t)head->futex_offset);
        if ((*futex & FUTEX_TID_MASK) == (uint32_t)t->id) {
            *futex = (*futex & FUTEX_WAITERS) | FUTEX_OWNER_DIED;
            (void)futex_wake(futex, 1);
        }
    }
}

static long wait_on(struct thread *t, const union argument *a, uint32_t bits, bool absolute)
{
    static uint64_t tickets;
    uint32_t *futex = a[0].pointer;
    if (t->state == THREAD_WAITING)
        return t->futex ? thread_wait(t, WAIT_FUTEX, 0, -ETIMEDOUT) : 0;
    if (!clocks_is_valid_time(a[3].pointer))
        return -EINVAL;
    if (*futex != a[2].word)
        return -EAGAIN;
    t->futex = futex;
    t->futex_bits = bits;
    t->futex_ticket = tickets++;
    int clock = a[1].integer & FUTEX_CLOCK_REALTIME ? CLOCK_REALTIME : CLOCK_MONOTONIC;
    return thread_wait_until(t, WAIT_FUTEX, a[3].pointer, absolute, clock, -ETIMEDOUT);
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
    /* Linux wakes one thread even if the limit is lower. */
    const int limit = a[2].integer < 1 ? 1 : a[2].integer;
    if ((operation == FUTEX_WAIT_BITSET || operation == FUTEX_WAKE_BITSET) && a[5].word == 0)
        return -EINVAL;
    switch (operation) {
    case FUTEX_WAIT:
        return wait_on(t, a, FUTEX_BITSET_MATCH_ANY, false);
    case FUTEX_WAIT_BITSET:
        return wait_on(t, a, a[5].word, true);
    case FUTEX_WAKE:
        return futex_wake(a[0].pointer, limit);
    case FUTEX_WAKE_BITSET:
        return dequeue(a[0].pointer, a[5].word, limit, NULL);
    case FUTEX_REQUEUE:
        return requeue(a);
    case FUTEX_CMP_REQUEUE:
        return *(uint32_t *)a[0].pointer == a[5].word ? requeue(a) : -EAGAIN;
    default:
        steps_refuse("it calls futex() with operation %d, which is not simulated", operation);
    }
}
