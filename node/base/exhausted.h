/* What happens when an allocation fails. By default the process says so and aborts. */
#ifndef ORRERY_BASE_EXHAUSTED_H
#define ORRERY_BASE_EXHAUSTED_H

/* Returns its argument, the result of an allocation, unless that is NULL. */
void *memory_required(void *allocated);
/* For commands whose input decides how much memory they need. The handler must end the process. */
void memory_on_exhaustion(void (*handler)(void));

#endif
