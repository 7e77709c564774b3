/* A node whose output shows the launcher's choices: the order of threads, the clocks, the random
 * numbers, the addresses and the machine. native.py pins its output for the current
 * scheduling rules, so this file must not change. It uses no C library, whose own calls would
 * differ between distributions. */
#include <linux/futex.h>
#include <linux/sched.h>
#include <sys/syscall.h>

enum { THREADS = 4, STACK_SIZE = 1 << 16, ROUNDS = 6 };

static long call(long number, long a, long b, long c, long d, long e)
{
    register long r10 __asm__("r10") = d, r8 __asm__("r8") = e, r9 __asm__("r9") = 0;
    __asm__ volatile("syscall"
                     : "+a"(number)
                     : "D"(a), "S"(b), "d"(c), "r"(r10), "r"(r8), "r"(r9)
                     : "rcx", "r11", "memory");
    return number;
}

static void print(long value)
{
    const unsigned long number = (unsigned long)value;
    char line[17];
    for (int i = 0; i < 16; i++)
        line[i] = "0123456789abcdef"[number >> (60 - 4 * i) & 15];
    line[16] = '\n';
    call(SYS_write, 1, (long)line, sizeof line, 0, 0);
}

static void work(void)
{
    static int futex;
    for (int round = 0; round < ROUNDS; round++) {
        long time[2] = {0}, random = 0;
        call(SYS_getrandom, (long)&random, sizeof random, 0, 0, 0);
        long timeout[2] = {0, (random & 0xfff) * 1000};
        print(call(SYS_futex, (long)&futex, FUTEX_WAIT, 0, (long)timeout, 0));
        print(call(SYS_futex, (long)&futex, FUTEX_WAKE, round % 2, 0, 0));
        print(call(SYS_select, 0, 0, 0, 0, (long)(long[]){0, 700}));
        call(SYS_clock_gettime, round % 2, (long)time, 0, 0, 0);
        print(call(SYS_gettid, 0, 0, 0, 0, 0) ^ random ^ time[0] ^ time[1]);
    }
    call(SYS_exit, 0, 0, 0, 0, 0);
}

void _start(void);

__attribute__((force_align_arg_pointer)) void _start(void)
{
    const long flags = CLONE_VM | CLONE_FS | CLONE_FILES | CLONE_SIGHAND | CLONE_THREAD;
    long processors = 0;
    call(SYS_sched_getaffinity, 0, sizeof processors, (long)&processors, 0, 0);
    print(processors);
    print(call(SYS_nanosleep, (long)(long[]){0, -1}, 0, 0, 0, 0));
    for (int i = 0; i < THREADS; i++) {
        long stack = call(SYS_mmap, 0, STACK_SIZE, 3, 0x22, -1), number = SYS_clone;
        print(stack);
        __asm__ volatile("syscall; test %%rax, %%rax; jnz 1f; call *%%rbx; 1:"
                         : "+a"(number)
                         : "D"(flags), "S"(stack + STACK_SIZE), "b"(work)
                         : "rcx", "r11", "memory");
    }
    work();
}
