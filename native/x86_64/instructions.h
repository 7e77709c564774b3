/* The instructions that reveal the real machine without a system call. */
#ifndef ORRERY_NATIVE_X86_64_INSTRUCTIONS_H
#define ORRERY_NATIVE_X86_64_INSTRUCTIONS_H

#include "threads.h"

/* Makes these instructions fault, as far as the processor allows. */
void instructions_trap(void);
/* Emulates the instruction at which the thread has faulted. Returns false for any other one. */
bool instructions_emulate(struct thread *t);

#endif
