/* A failed check reports a bug, whatever an earlier call has left in errno. */
#include "base/check.h"
#include "base/exhausted.h"
#include "unit/support/unit.h"

#include <errno.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

enum { EXIT_ABORTED = 3, EXIT_EXHAUSTED };

static void exit_aborted(int number)
{
    (void)number;
    _exit(EXIT_ABORTED);
}

static void exit_exhausted(void)
{
    _exit(EXIT_EXHAUSTED);
}

static void an_old_allocation_failure_does_not_hide_a_bug(void **state)
{
    (void)state;
    const pid_t child = fork();
    if (child == 0) {
        (void)signal(SIGABRT, exit_aborted);
        memory_on_exhaustion(exit_exhausted);
        errno = ENOMEM;
        CHECK(child != 0);
    }
    int status = 0;
    assert_int_equal(waitpid(child, &status, 0), child);
    assert_int_equal(WEXITSTATUS(status), EXIT_ABORTED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_old_allocation_failure_does_not_hide_a_bug),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
