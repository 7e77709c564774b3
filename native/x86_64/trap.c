/* The signal handler through which the launcher regains control. On entry, the kernel has saved the
 * running thread's registers in a signal frame. On return, it loads whatever registers the frame
 * then holds, so copying another thread's registers there switches threads.
 *
 * That return is itself a slow system call, so the handler usually jumps to the thread instead. It
 * may therefore block no signal, and it does nothing when a signal interrupts the handler itself.
 *
 * The handler runs on its own stack, so it leaves no trace on the program's stacks. The launcher
 * and the program each have a C library, whose thread-local data is found through FS. The handler
 * must switch FS before it calls anything. */
#include "cpu.h"
#include "steps.h"
#include "world.h"
#include "x86_64/instructions.h"
#include "x86_64/spin.h"

#include <asm/hwcap2.h>
#include <immintrin.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { HANDLER_STACK_SIZE = 256 << 10 };

static char handler_stack[HANDLER_STACK_SIZE];
static struct thread *running;
static uint64_t own_thread_pointer;
static uint64_t vector_features; /* The parts of the processor's state that a signal frame holds. */
static mcontext_t *frame;
__attribute__((used)) static greg_t next_stack_pointer; /* Only assembly code reads it. */

/* Returns the thread that continues after the signal. */
static struct thread *dispatch(struct thread *t, const siginfo_t *info)
{
    const int number = info->si_signo;
    if (number == SIGVTALRM) {
        spin_on_tick(t);
        return t;
    }
    if (number == SIGTRAP && info->si_code == TRAP_TRACE) {
        spin_on_instruction(t);
        if (t->state == THREAD_READY)
            return t;
    } else {
        threads.epoch++;
    }
    if (number == SIGSYS) {
        /* The SYSCALL instruction has copied the flags to R11. */
        t->registers.general[REG_R11] &= ~TRAP_FLAG;
        t = threads_handle_call(t);
    } else {
        bool privileged = number == SIGSEGV && info->si_code == SI_KERNEL;
        if (t->state == THREAD_READY && !(privileged && instructions_emulate(t)))
            signals_deliver(t, info);
        t = t->state == THREAD_READY ? t : threads_choose();
    }
    spin_on_resume(t);
    return t;
}

/* The first signal shows the format in which this processor saves its vector registers. The program
 * starts with all of them in their initial state. */
static void prepare_first_thread(struct registers *first)
{
    enum { SOFTWARE_BYTES_OFFSET = 464 };
    struct _fpx_sw_bytes format;
    struct _xstate *vectors = (void *)first->vectors;
    memcpy(&format, (char *)frame->fpregs + SOFTWARE_BYTES_OFFSET, sizeof format);
    cpu_vectors_size = format.extended_size;
    vector_features = format.xstate_bv;
    if (format.magic1 != FP_XSTATE_MAGIC1 || cpu_vectors_size > sizeof first->vectors)
        steps_refuse("Orrery does not know the registers of this processor");
    memcpy(vectors, frame->fpregs, cpu_vectors_size);
    vectors->xstate_hdr.xstate_bv = 0;
    first->general[REG_CSGSFS] = frame->gregs[REG_CSGSFS];
}

/* This is a function of its own, so that no access to errno can move across a switch of FS. */
__attribute__((noinline)) static void switch_thread(const siginfo_t *info, uint64_t thread_pointer)
{
    struct registers *saved = &running->registers;
    if (cpu_vectors_size == 0) {
        prepare_first_thread(saved);
    } else {
        memcpy(saved->general, frame->gregs, sizeof(gregset_t));
        memcpy(saved->vectors, frame->fpregs, cpu_vectors_size);
        saved->general[REG_EFL] &= ~(TRAP_FLAG | RESUME_FLAG);
        saved->thread_pointer = thread_pointer;
        running = dispatch(running, info);
    }
}

/* Loads a thread's registers without the kernel's help. The jump needs its destination in RCX,
 * which is where the SYSCALL instruction has left it. The stack pointer is loaded last, because a
 * tick of the timer then takes the registers for the thread's own. */
static _Noreturn void jump_to_thread(const struct registers *r)
{
    next_stack_pointer = r->general[REG_RSP];
    _writefsbase_u64(r->thread_pointer);
    /* The list of names has the order of a gregset_t. */
    __asm__ volatile("xrstor64 (%%rsi)\n"
                     "pushq %c[flags](%%rcx)\n"
                     "popfq\n"
                     ".set slot, 0\n"
                     ".irp name, r8,r9,r10,r11,r12,r13,r14,r15,rdi,rsi,rbp,rbx,rdx,rax,rcx\n"
                     "mov 8*slot(%%rcx), %%\\name\n"
                     ".set slot, slot + 1\n"
                     ".endr\n"
                     "mov next_stack_pointer(%%rip), %%rsp\n"
                     "jmp *%%rcx"
                     :
                     : "c"(r->general), "S"(r->vectors), "a"((uint32_t)vector_features),
                       "d"((uint32_t)(vector_features >> 32)), [flags] "i"(REG_EFL * sizeof(greg_t))
                     : "memory");
    __builtin_unreachable();
}

/* A tick of the timer is dropped. A fault means that the program has passed a bad pointer to a
 * call, and it ends the process when the instruction is repeated. */
static void on_nested_signal(int number)
{
    if (number != SIGVTALRM)
        (void)signal(number, SIG_DFL);
}

static void on_signal(int number, siginfo_t *info, void *context)
{
    mcontext_t *interrupted = &((ucontext_t *)context)->uc_mcontext;
    if ((uintptr_t)interrupted->gregs[REG_RSP] - (uintptr_t)handler_stack < sizeof handler_stack) {
        on_nested_signal(number);
        return;
    }
    const uint64_t thread_pointer = _readfsbase_u64();
    _writefsbase_u64(own_thread_pointer);
    frame = interrupted;
    switch_thread(info, thread_pointer);
    const struct registers *next = &running->registers;
    if (next->general[REG_RCX] == next->general[REG_RIP] && !spin_is_stepping())
        jump_to_thread(next);
    memcpy(frame->gregs, next->general, sizeof(gregset_t));
    memcpy(frame->fpregs, next->vectors, cpu_vectors_size);
    if (spin_is_stepping())
        frame->gregs[REG_EFL] |= TRAP_FLAG;
    _writefsbase_u64(next->thread_pointer);
}

void cpu_show_failed_thread(const struct thread *t)
{
    memcpy(frame->gregs, t->registers.general, sizeof(gregset_t));
    orrery_thread_failed();
}

/* The filter looks at the upper half of the caller's address. It lets three frequent calls through,
 * because their results are repeatable. */
void cpu_trap_calls(void)
{
    enum { CALLER = offsetof(struct seccomp_data, instruction_pointer) + sizeof(uint32_t) };
    struct sock_filter code[] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, CALLER),
        BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, ARENA_END >> 32, 7, 0),      /* to ALLOW */
        BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, ARENA_START >> 32, 1, 0),    /* to the number */
        BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, LOW_MEMORY_END >> 32, 5, 0), /* to ALLOW */
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_mprotect, 3, 0),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_munmap, 2, 0),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_madvise, 1, 0),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_TRAP),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)};
    const struct sock_fprog filter = {sizeof code / sizeof *code, code};
    const uintptr_t own_code = (uintptr_t)&write;
    bool is_misplaced =
        own_code < LOW_MEMORY_END || (own_code >= ARENA_START && own_code < ARENA_END);
    if (is_misplaced || prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 ||
        syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_SPEC_ALLOW, &filter) != 0)
        steps_refuse("native programs need seccomp, which is unavailable on this machine or under "
                     "this emulator");
    if (!(getauxval(AT_HWCAP2) & HWCAP2_FSGSBASE))
        steps_refuse("native programs need Linux 5.9 or later, and a processor with FSGSBASE");
}

void cpu_run(uintptr_t entry, uintptr_t stack)
{
    static const int handled[] = {SIGSYS, SIGSEGV, SIGBUS, SIGILL, SIGFPE, SIGTRAP, SIGVTALRM};
    const struct sigaction action = {.sa_sigaction = on_signal,
                                     .sa_flags = SA_SIGINFO | SA_ONSTACK | SA_NODEFER | SA_RESTART};
    (void)sigaltstack(&(stack_t){.ss_sp = handler_stack, .ss_size = sizeof handler_stack}, NULL);
    for (size_t i = 0; i < sizeof handled / sizeof *handled; i++)
        (void)sigaction(handled[i], &action, NULL);
    (void)signal(SIGPIPE, SIG_IGN);
    own_thread_pointer = _readfsbase_u64();
    running = thread_new();
    running->registers.general[REG_RIP] = (greg_t)entry;
    running->registers.general[REG_RSP] = (greg_t)stack;
    running->stack_base = stack;
    instructions_trap();
    if (!world.debugging) /* gdb would take the single steps for its own. */
        spin_start_timer();
    (void)raise(SIGSYS);
    abort();
}
