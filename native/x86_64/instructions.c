/* RDTSC reads a real clock, so it is made to fault and returns the virtual time instead.
 *
 * RDRAND and RDSEED cannot be made to fault. The launcher traps CPUID and hides them, so that
 * libraries use getrandom(). That fails if the processor cannot trap CPUID, or if the program does
 * not ask first. The simulator's determinism check then reports the difference. */
#include "x86_64/instructions.h"

#include "world.h"

#include <asm/prctl.h>
#include <cpuid.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

enum {
    LEAF_FEATURES = 1,
    LEAF_MORE_FEATURES = 7,
    LEAF_TOPOLOGY = 0xb,
    LEAF_NEW_TOPOLOGY = 0x1f,
    CACHED_LEAVES = 64,
};

struct leaf {
    bool known;
    unsigned number, part, eax, ebx, ecx, edx;
};

static void allow_cpuid(bool allowed)
{
    (void)syscall(SYS_arch_prctl, ARCH_SET_CPUID, (long)allowed);
}

void instructions_trap(void)
{
    (void)prctl(PR_SET_TSC, PR_TSC_SIGSEGV);
    allow_cpuid(false);
}

/* Hides the hardware's random numbers, its transactions and the number of the current core. */
static struct leaf read_leaf(unsigned number, unsigned part)
{
    struct leaf l = {.known = true, .number = number, .part = part};
    allow_cpuid(true);
    __cpuid_count(number, part, l.eax, l.ebx, l.ecx, l.edx);
    allow_cpuid(false);
    if (number == LEAF_FEATURES) {
        l.ebx &= 0xffffff;
        l.ecx &= ~(unsigned)bit_RDRND;
    } else if (number == LEAF_MORE_FEATURES && part == 0) {
        l.ebx &= ~(unsigned)(bit_RDSEED | bit_RTM | bit_HLE);
        l.ecx &= ~(unsigned)bit_RDPID;
    } else if (number == LEAF_TOPOLOGY || number == LEAF_NEW_TOPOLOGY) {
        l.edx = 0;
    }
    return l;
}

/* The C library asks for the same leaves many times, and each real CPUID is slow in a virtual
 * machine. */
static void emulate_cpuid(greg_t *r)
{
    static struct leaf cache[CACHED_LEAVES];
    const unsigned number = (unsigned)r[REG_RAX], part = (unsigned)r[REG_RCX];
    struct leaf *l = &cache[(number * 7 + part) % CACHED_LEAVES];
    if (!l->known || l->number != number || l->part != part)
        *l = read_leaf(number, part);
    r[REG_RAX] = l->eax;
    r[REG_RBX] = l->ebx;
    r[REG_RCX] = l->ecx;
    r[REG_RDX] = l->edx;
}

static void emulate_rdtsc(struct thread *t)
{
    t->registers.general[REG_RAX] = (uint32_t)world.now;
    t->registers.general[REG_RDX] = world.now >> 32;
    thread_count_poll(t, POLL_CLOCK);
}

/* Moves past the next instruction if it consists of these bytes. */
static bool skip_instruction(greg_t *r, const char *code)
{
    if (strncmp((const char *)r[REG_RIP], code, strlen(code)) != 0)
        return false;
    r[REG_RIP] += (greg_t)strlen(code);
    return true;
}

bool instructions_emulate(struct thread *t)
{
    static const char cpuid[] = "\x0f\xa2", rdtsc[] = "\x0f\x31", rdtscp[] = "\x0f\x01\xf9";
    greg_t *r = t->registers.general;
    if (skip_instruction(r, cpuid)) {
        emulate_cpuid(r);
    } else if (skip_instruction(r, rdtsc)) {
        emulate_rdtsc(t);
    } else if (skip_instruction(r, rdtscp)) {
        emulate_rdtsc(t);
        r[REG_RCX] = 0;
    } else {
        return false;
    }
    return true;
}
