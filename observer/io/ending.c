#include "io/ending.h"

#include <errno.h>
#include <signal.h>
#include <stdatomic.h>
#include <stddef.h>
#include <sys/eventfd.h>

#include "base/check.h"
#include "io/shutdown.h"

static const int shutdown_signals[] = {SIGINT, SIGTERM, SIGHUP};

enum { SIGNALS = sizeof shutdown_signals / sizeof shutdown_signals[0] };

/* An eventfd that counts unhandled signals. It is never closed, because another thread may still be
 * in count_signal(). */
static int counter = -1;
static atomic_bool requested;

bool shutdown_is_requested(void)
{
    return requested;
}

static void count_signal(int number)
{
    int before = errno;
    (void)number;
    requested = true;
    (void)eventfd_write(counter, 1);
    errno = before;
}

static void on_signal(uv_poll_t *heard, int status, int events)
{
    struct ending *e = heard->data;
    eventfd_t one;
    (void)status;
    (void)events;
    if (eventfd_read(counter, &one) == 0)
        e->asked(e->ctx);
}

static void install_signal_handler(void (*handler)(int number))
{
    struct sigaction how = {.sa_handler = handler, .sa_flags = SA_RESTART};
    for (size_t i = 0; i < SIGNALS; i++)
        CHECK(sigaction(shutdown_signals[i], &how, NULL) == 0);
}

void shutdown_signals_open(struct ending *e, uv_loop_t *loop, void (*asked)(void *ctx), void *ctx)
{
    if (counter < 0)
        counter = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK | EFD_SEMAPHORE);
    CHECK(counter >= 0);
    requested = false;
    e->asked = asked;
    e->ctx = ctx;
    e->heard.data = e;
    CHECK(uv_poll_init(loop, &e->heard, counter) == 0);
    CHECK(uv_poll_start(&e->heard, UV_READABLE, on_signal) == 0);
    install_signal_handler(count_signal);
}

/* Switches from handling to ignoring the signals in one step. Closing a uv_signal_t would briefly
 * restore the default action, and a signal at that moment would change the exit code. */
void shutdown_signals_close(struct ending *e)
{
    install_signal_handler(SIG_IGN);
    uv_close((uv_handle_t *)&e->heard, NULL);
}
