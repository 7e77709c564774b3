/* The calling conventions for system calls and signal handlers. These functions change only the
 * saved registers of a thread, which take effect when the thread is resumed. A signal frame has the
 * kernel's layout, because Go and Java read and modify the context that their handlers receive. */
#include "cpu.h"
#include "world.h"

#include <sched.h>
#include <string.h>

enum { SYSCALL_INSTRUCTION_SIZE = 2, HASHED_STACK_MAX = 32 << 10 };

struct signal_frame {
    ucontext_t context;
    siginfo_t info;
    _Alignas(64) uint8_t vectors[];
};

size_t cpu_vectors_size;

struct call cpu_read_call(const struct thread *t)
{
    const greg_t *r = t->registers.general;
    return (struct call){
        r[REG_RAX],
        {{r[REG_RDI]}, {r[REG_RSI]}, {r[REG_RDX]}, {r[REG_R10]}, {r[REG_R8]}, {r[REG_R9]}}};
}

void cpu_set_result(struct thread *t, long result)
{
    t->registers.general[REG_RAX] = result;
}

void cpu_repeat_call(struct thread *t)
{
    t->registers.general[REG_RIP] -= SYSCALL_INSTRUCTION_SIZE;
}

uint32_t *cpu_clone(struct thread *child, const struct thread *parent, const struct call *c)
{
    child->registers = parent->registers;
    child->registers.general[REG_RSP] = c->arg[1].number;
    child->stack_base = c->arg[1].size;
    if (c->arg[0].number & CLONE_SETTLS)
        child->registers.thread_pointer = c->arg[4].size;
    cpu_set_result(child, 0);
    return c->arg[3].pointer;
}

static uint64_t hash_words(uint64_t hash, const void *start, size_t size)
{
    for (const uint64_t *word = start; size >= sizeof *word; word++, size -= sizeof *word) {
        uint64_t state = hash ^ *word;
        hash = random_next(&state);
    }
    return hash;
}

/* A thread that is far from its stack's base may be on a coroutine's stack. Only the page of the
 * stack pointer is then certain to be mapped. */
uint64_t cpu_hash_state(const struct thread *t)
{
    const struct _libc_fpstate *vectors = (const void *)t->registers.vectors;
    const uintptr_t top = (uintptr_t)t->registers.general[REG_RSP] & ~(sizeof(uint64_t) - 1);
    const size_t offset = top % PAGE_BYTES, depth = t->stack_base - top;
    const size_t below = offset < RED_ZONE_BYTES ? offset : RED_ZONE_BYTES;
    const size_t above = depth <= HASHED_STACK_MAX ? depth : PAGE_BYTES - offset;
    uint64_t hash = hash_words(0, t->registers.general, (REG_EFL + 1) * sizeof(greg_t));
    hash = hash_words(hash, vectors->_xmm, sizeof vectors->_xmm);
    hash = hash_words(hash, vectors->_st, sizeof vectors->_st);
    return hash_words(hash, (const void *)(top - below), below + above);
}

bool cpu_is_on_signal_stack(const struct thread *t)
{
    uintptr_t offset = (uintptr_t)t->registers.general[REG_RSP] - (uintptr_t)t->signal_stack.ss_sp;
    return !(t->signal_stack.ss_flags & SS_DISABLE) && offset < t->signal_stack.ss_size;
}

void cpu_enter_handler(struct thread *t, const struct signal_action *action, const siginfo_t *info)
{
    greg_t *r = t->registers.general;
    uintptr_t top = (uintptr_t)r[REG_RSP] - RED_ZONE_BYTES;
    if (action->flags & SA_ONSTACK && !(t->signal_stack.ss_flags & SS_DISABLE) &&
        !cpu_is_on_signal_stack(t))
        top = (uintptr_t)t->signal_stack.ss_sp + t->signal_stack.ss_size;
    top -= sizeof(struct signal_frame) + cpu_vectors_size;
    struct signal_frame *frame = (void *)(top - top % _Alignof(struct signal_frame));
    *frame = (struct signal_frame){.context.uc_stack = t->signal_stack, .info = *info};
    memcpy(frame->context.uc_mcontext.gregs, r, sizeof(gregset_t));
    frame->context.uc_mcontext.fpregs =
        memcpy(frame->vectors, t->registers.vectors, cpu_vectors_size);
    memcpy(&frame->context.uc_sigmask, &t->signal_mask, sizeof t->signal_mask);

    uint64_t *return_address = (uint64_t *)frame - 1;
    *return_address = action->restorer;
    r[REG_RSP] = (greg_t)return_address;
    r[REG_RIP] = (greg_t)action->handler;
    r[REG_EFL] &= ~DIRECTION_FLAG;
    r[REG_RDI] = info->si_signo;
    r[REG_RSI] = (greg_t)&frame->info;
    r[REG_RDX] = (greg_t)&frame->context;
    r[REG_RAX] = 0;
}

long cpu_leave_handler(struct thread *t)
{
    const struct signal_frame *frame = (void *)t->registers.general[REG_RSP];
    memcpy(t->registers.general, frame->context.uc_mcontext.gregs, sizeof(gregset_t));
    memcpy(t->registers.vectors, frame->vectors, cpu_vectors_size);
    memcpy(&t->signal_mask, &frame->context.uc_sigmask, sizeof t->signal_mask);
    return t->registers.general[REG_RAX];
}
