/* The interface to everything that depends on the processor. The folder x86_64 implements it. */
#ifndef ORRERY_NATIVE_CPU_H
#define ORRERY_NATIVE_CPU_H

#include "calls.h"
#include "threads.h"

/* The kernel's version of struct sigaction. */
struct signal_action {
    uint64_t handler, flags, restorer, mask;
};

/* Installs the seccomp filter, or refuses the program if this machine cannot run the launcher. */
void cpu_trap_calls(void);
/* Starts the program's first thread. From then on, the launcher runs only in its signal handler. */
_Noreturn void cpu_run(uintptr_t entry, uintptr_t stack);
/* Calls orrery_thread_failed() in such a way that a debugger sees the thread's stack below it. */
void cpu_show_failed_thread(const struct thread *t);

/* The remaining functions use the saved registers of a thread. */

struct call cpu_read_call(const struct thread *t);
void cpu_set_result(struct thread *t, long result);
void cpu_repeat_call(struct thread *t);
/* Prepares the child of a clone() call, and returns the call's pointer to the child's ID. */
uint32_t *cpu_clone(struct thread *child, const struct thread *parent, const struct call *c);
/* Hashes the registers and the stack. A loop that repeats this hash is making no progress. */
uint64_t cpu_hash_state(const struct thread *t);

bool cpu_is_on_signal_stack(const struct thread *t);
void cpu_enter_handler(struct thread *t, const struct signal_action *action, const siginfo_t *info);
/* Carries out rt_sigreturn(), and returns the value that its result register must keep. */
long cpu_leave_handler(struct thread *t);

#endif
