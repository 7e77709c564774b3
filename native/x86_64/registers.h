/* The registers and the address space of x86-64 Linux. */
#ifndef ORRERY_NATIVE_X86_64_REGISTERS_H
#define ORRERY_NATIVE_X86_64_REGISTERS_H

#include <stddef.h>
#include <stdint.h>
#include <sys/ucontext.h>

#define CPU_NAME        "x86_64"
#define CPU_ELF_MACHINE 62 /* EM_X86_64 */

/* The program owns the low memory and the arena. Linux places a position-independent executable and
 * its libraries outside both, whatever the limit on the stack's size is. */
#define LOW_MEMORY_END UINT64_C(0x010000000000)
#define ARENA_START    UINT64_C(0x400000000000)
#define ARENA_END      UINT64_C(0x500000000000)

enum { PAGE_BYTES = 4096, RED_ZONE_BYTES = 128 };
enum { TRAP_FLAG = 0x100, DIRECTION_FLAG = 0x400, RESUME_FLAG = 0x10000 };

struct registers {
    _Alignas(64) uint8_t vectors[4096]; /* The XSAVE area, as it appears in a signal frame. */
    gregset_t general;
    uint64_t thread_pointer; /* The base of the FS segment. */
};

/* The number of bytes of `vectors` that this processor uses. */
extern size_t cpu_vectors_size;

#endif
