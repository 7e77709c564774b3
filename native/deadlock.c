/* Explains a deadlock. The scheduler reports one only if no thread has a deadline and none is
 * waiting for input, so the program could never run again. A real process would hang silently. */
#include "cpu.h"
#include "steps.h"
#include "threads.h"
#include "world.h"

#include <pthread.h>
#include <stdio.h>
#include <string.h>

/* The report quotes only the last few lines of the log. */
enum { THREADS_LISTED = 5, NAME_SIZE = 48 };

static const char *name_thread(const struct thread *t, char text[NAME_SIZE])
{
    if (t->id == world.pid)
        return "the main thread";
    const bool has_own_name =
        *t->name && strncmp(t->name, basename(world.executable), sizeof t->name - 1) != 0;
    (void)snprintf(text, NAME_SIZE, has_own_name ? "thread %d (%s)" : "thread %d",
                   t->id - world.pid + 1, t->name);
    return text;
}

static const struct thread *find_joined_thread(const uint32_t *futex)
{
    for (size_t i = 0; i < threads.n; i++)
        if (threads.all[i]->clear_on_exit == futex)
            return threads.all[i];
    return NULL;
}

/* A contended mutex of the GNU C library has the value 2, and stores its owner's ID nearby. Rust's
 * locks have no owner. */
static const struct thread *find_mutex_owner(const uint32_t *futex)
{
    enum { CONTENDED = 2, OWNER = offsetof(pthread_mutex_t, __data.__owner) / sizeof *futex };
    bool on_same_page = (uintptr_t)futex / PAGE_BYTES == (uintptr_t)(futex + OWNER) / PAGE_BYTES;
    return *futex == CONTENDED && on_same_page ? thread_find((int)futex[OWNER]) : NULL;
}

static void describe_wait(const struct thread *t)
{
    char name[NAME_SIZE];
    const struct thread *other;
    steps_log("  %s ", name_thread(t, name));
    if (t->state == THREAD_SPINNING)
        steps_log("spins in a loop that changes nothing\n");
    else if (t->reason == WAIT_FILE)
        steps_log("waits for an event from another thread, in read(), poll() or epoll_wait()\n");
    else if (t->reason == WAIT_LOCK)
        steps_log("waits for a lock on a file\n");
    else if (t->reason == WAIT_SIGNAL)
        steps_log("waits for a signal\n");
    else if (t->reason == WAIT_TIME)
        steps_log("sleeps forever\n");
    else if ((other = find_joined_thread(t->futex)))
        steps_log("waits for %s to end\n", name_thread(other, name));
    else if ((other = find_mutex_owner(t->futex)))
        steps_log("waits for a mutex that %s holds\n",
                  other == t ? "it already" : name_thread(other, name));
    else
        steps_log("waits for a lock, a condition variable or a channel at %p\n", (void *)t->futex);
}

/* An idle worker waits on a futex or in epoll_wait(). A task may block on a futex too, but that
 * looks the same, so the pool counts as blocked only if nearly all workers wait in another way. */
bool deadlock_pool_is_blocked(void)
{
    enum { UNCERTAIN_MAX = 2 };
    int workers = 0, blocked = 0;
    for (size_t i = 0; threads.n >= NATIVE_PROCESSORS && i < threads.n; i++) {
        const struct thread *t = threads.all[i];
        workers += t->in_pool;
        blocked +=
            t->in_pool && (t->state != THREAD_WAITING || t->reason == WAIT_TIME || t->in_transfer);
    }
    return workers == NATIVE_PROCESSORS && blocked >= workers - UNCERTAIN_MAX;
}

void deadlock_report(void)
{
    steps_refuse_if_event_omitted();
    steps_log("orrery: deadlock: every thread is waiting, and none of them is reading stdin\n");
    for (size_t i = 0; i < threads.n && i < THREADS_LISTED; i++)
        describe_wait(threads.all[i]);
    if (threads.n > THREADS_LISTED)
        steps_log("  (%zu threads in all, on %d processors)\n", threads.n, NATIVE_PROCESSORS);
    if (steps_unread_input() > 0)
        steps_log("The program has left its input unread.\n");
    steps_log("A thread that waits for a reply needs another thread to keep reading stdin.\n");
    steps_flush();
    for (size_t i = 0; i < threads.n && i < THREADS_LISTED; i++)
        cpu_show_failed_thread(threads.all[i]);
    steps_exit(1);
}
