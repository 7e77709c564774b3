#include "viewers/reasons.h"

#include "base/must.h"
#include "incidents/answer.h"
#include "incidents/explanations.h"
#include "viewers/narration.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

Orrery__Why *reasons_explain_event(struct timeline *t, const Orrery__Lab *lab, uint64_t ordinal)
{
    struct tracker *tracker = narration_new_unchecked_tracker(t, lab);
    (void)explanation_prepare(tracker, ordinal, UINT64_MAX);
    Orrery__Why *why = explanation_of_event(tracker, ordinal);
    incidents_free(tracker);
    return why;
}

Orrery__Why *reasons_explain_latest(struct timeline *t, const Orrery__Lab *lab, uint32_t node)
{
    struct tracker *tracker = narration_new_checked_tracker(t, lab);
    (void)incidents_read(tracker, UINT64_MAX);
    incidents_finish(tracker); /* Some checks fail only at the end. */
    Orrery__Why *why = explanation_of_present(tracker, node);
    incidents_free(tracker);
    return why;
}

static Orrery__Why *explain_present(struct viewers *all, const Orrery__WhyAsk *question)
{
    Orrery__Why *why =
        explanation_of_role(narration_read_present(all), question->node, question->role);
    struct unchecked unchecked = narration_unchecked(all);
    if (why && unchecked.from) {
        struct buf note = {0};
        buf_printf(&note, "%c%s.%c", toupper(*unchecked.notice), unchecked.notice + 1, 0);
        answer_add_note(why, (char *)note.base);
    }
    return why;
}

Orrery__Why *reasons_answer(struct viewers *all, const Orrery__WhyAsk *question)
{
    uint64_t event = question->event;
    if (!event)
        return explain_present(all, question);
    struct tracker *tracker = narration_tracker(all);
    if (!explanation_prepare(tracker, event, EVENTS_PER_QUESTION) && event <= EVENTS_PER_QUESTION)
        return reasons_explain_event(all->timeline, all->lab.lab, event);
    return explanation_of_event(tracker, event);
}

/* --- Explanations for the events that a lab's narration links to --- */

struct links {
    uint64_t all[REASONS_MAX];
    size_t n;
};

/* Inserts an event into the sorted list, unless it is already there. If the list is full, the
 * latest event is dropped. */
static void insert_linked_event(struct links *l, uint64_t event)
{
    size_t low = 0, high = l->n;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (l->all[middle] < event)
            low = middle + 1;
        else
            high = middle;
    }
    if (event == 0 || (low < l->n && l->all[low] == event) || low == REASONS_MAX)
        return;
    l->n += l->n < REASONS_MAX;
    memmove(l->all + low + 1, l->all + low, (l->n - 1 - low) * sizeof *l->all);
    l->all[low] = event;
}

static bool is_event_number_field(const ProtobufCFieldDescriptor *f)
{
    static const char *const names[] = {"event", "events", "from", "to"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        if (f->type == PROTOBUF_C_TYPE_UINT64 && strcmp(f->name, names[i]) == 0)
            return true;
    return false;
}

/* Collects the event numbers in a message and in all messages nested in it. */
static void collect_linked_events(struct links *l, const ProtobufCMessage *message)
{
    const uint8_t *base = (const uint8_t *)message;
    for (unsigned i = 0; i < message->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *f = &message->descriptor->fields[i];
        const void *member = base + f->offset;
        bool is_repeated = f->label == PROTOBUF_C_LABEL_REPEATED;
        bool is_message = f->type == PROTOBUF_C_TYPE_MESSAGE;
        size_t n = is_repeated ? *(const size_t *)(const void *)(base + f->quantifier_offset) : 1;
        if (!is_message && !is_event_number_field(f))
            continue;
        const void *values = is_repeated ? *(const void *const *)member : member;
        for (size_t k = 0; k < n; k++) {
            const ProtobufCMessage *m =
                is_message ? ((const ProtobufCMessage *const *)values)[k] : NULL;
            if (m)
                collect_linked_events(l, m);
            else if (!is_message)
                insert_linked_event(l, ((const uint64_t *)values)[k]);
        }
    }
}

Orrery__Why **reasons_explain_linked_events(struct timeline *t, Orrery__LabMoment *const *story,
                                            size_t moments, uint64_t until, size_t *n)
{
    struct links links = {.n = 0};
    for (size_t i = 0; i < moments; i++)
        collect_linked_events(&links, &story[i]->base);
    Orrery__Why **all = must_alloc(links.n + 1, sizeof *all);
    struct tracker *tracker = narration_new_unchecked_tracker(t, NULL);
    *n = 0;
    for (size_t i = 0; i < links.n && links.all[i] <= until; i++) {
        (void)explanation_prepare(tracker, links.all[i], UINT64_MAX);
        all[*n] = explanation_of_event(tracker, links.all[i]);
        *n += all[*n] != NULL;
    }
    incidents_free(tracker);
    return all;
}
