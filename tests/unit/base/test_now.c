/* While a machine is suspended, elapsed time advances but awake time does not. */
#include "unit/support/unit.h"

#include "base/now.h"

#include <fcntl.h>
#include <linux/sched.h>
#include <sched.h>
#include <stdbool.h>
#include <sys/wait.h>
#include <unistd.h>

static const uint64_t slept_ns = UINT64_C(5000) * 1000000000;

/* Creates a time namespace, which affects only child processes that start later. */
static bool simulate_suspend(void)
{
    static const char offsets[] = "boottime 5000 0\n";
    if (unshare(CLONE_NEWTIME) != 0 && unshare(CLONE_NEWUSER | CLONE_NEWTIME) != 0)
        return false;
    int fd = open("/proc/self/timens_offsets", O_WRONLY | O_CLOEXEC);
    bool set = fd >= 0 && write(fd, offsets, sizeof offsets - 1) == (ssize_t)sizeof offsets - 1;
    if (fd >= 0)
        close(fd);
    return set;
}

static void elapsed_time_includes_a_suspend(void **state)
{
    (void)state;
    uint64_t elapsed = now_elapsed(), awake = now_awake();
    assert_true(now_elapsed() >= elapsed && now_awake() >= awake);
    if (!simulate_suspend())
        skip();
    pid_t child = fork();
    assert_true(child >= 0);
    if (child == 0)
        _exit(now_elapsed() - elapsed >= slept_ns && now_awake() - awake < slept_ns ? 0 : 1);
    int status;
    assert_int_equal(waitpid(child, &status, 0), child);
    assert_int_equal(status, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(elapsed_time_includes_a_suspend),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
