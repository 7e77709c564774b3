/* Detects a thread that waits for another thread in a loop without system calls. */
#ifndef ORRERY_NATIVE_X86_64_SPIN_H
#define ORRERY_NATIVE_X86_64_SPIN_H

#include "threads.h"

/* Starts the timer that sends SIGVTALRM. */
void spin_start_timer(void);
void spin_on_tick(const struct thread *t);
/* Examines the thread after a single step, and may set its state to THREAD_SPINNING. */
void spin_on_instruction(struct thread *t);
/* Call this whenever the scheduler has run, with the thread that it has chosen. */
void spin_on_resume(struct thread *t);
/* Returns whether the running thread must stop again after one instruction. */
bool spin_is_stepping(void);

#endif
