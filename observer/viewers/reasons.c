#include "viewers/reasons.h"

#include "base/must.h"
#include "timeline/why/why.h"
#include "viewers/incident_causes.h"
#include "viewers/narration.h"

#include <stdlib.h>
#include <string.h>

/* Finding the incidents means reading the run from its start, during which a live run waits. */
enum { INCIDENT_EVENTS_MAX = 2000000 };

static Orrery__Why *trace_event(struct timeline *t, uint64_t ordinal)
{
    struct why why;
    if (!timeline_why(t, ordinal, &why))
        return NULL;
    Orrery__Why *message = must_alloc(1, sizeof *message);
    orrery__why__init(message);
    message->turns = must_alloc(why.n, sizeof *message->turns);
    for (size_t i = 0; i < why.n; i++) {
        const struct why_turn *from = &why.turns[i];
        Orrery__Turn *turn = message->turns[message->n_turns++] = must_alloc(1, sizeof *turn);
        orrery__turn__init(turn);
        turn->event = from->event;
        turn->at_ns = (double)from->ns;
        turn->node = from->node;
        turn->head = must_copy(from->head);
        turn->detail = must_copy(from->detail);
        turn->mark = must_copy(from->mark);
    }
    return message;
}

/* Reads the incidents only as far as the questions require, which must come in ascending order. */
struct incident_reader {
    struct tracker *tracker;
    uint64_t read;
};

/* Returns NULL if there are none, or if the event is too far into the run. */
static Orrery__Incidents *incidents_as_of(struct incident_reader *r, uint64_t ordinal)
{
    uint64_t revision = 0;
    if (ordinal > INCIDENT_EVENTS_MAX)
        return NULL;
    if (ordinal > r->read) {
        (void)incidents_read(r->tracker, ordinal - r->read);
        r->read = ordinal;
    }
    return incidents_changes_since(r->tracker, &revision);
}

static Orrery__Why *explain(struct timeline *t, struct incident_reader *r, uint64_t ordinal)
{
    Orrery__Why *why = trace_event(t, ordinal);
    Orrery__Incidents *all = why ? incidents_as_of(r, ordinal) : NULL;
    if (all)
        incident_causes_complete(why, t, all);
    orrery__incidents__free_unpacked(all, NULL);
    return why;
}

Orrery__Why *reasons_explain_event(struct timeline *t, const Orrery__Lab *lab, uint64_t ordinal)
{
    struct incident_reader reader = {narration_new_unchecked_tracker(t, lab), 0};
    Orrery__Why *why = explain(t, &reader, ordinal);
    incidents_free(reader.tracker);
    return why;
}

Orrery__Why *reasons_explain_latest(struct timeline *t, const Orrery__Lab *lab, uint32_t node)
{
    uint64_t ordinal = timeline_latest_notable_event(t, node);
    Orrery__Why *why = ordinal ? trace_event(t, ordinal) : NULL;
    if (!why)
        return NULL;
    struct incident_reader reader = {narration_new_unchecked_tracker(t, lab), 0};
    Orrery__Incidents *all = incidents_as_of(&reader, timeline_newest(t));
    if (all)
        incident_causes_prefer_latest(why, t, all, node);
    orrery__incidents__free_unpacked(all, NULL);
    incidents_free(reader.tracker);
    return why;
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
    struct incident_reader reader = {narration_new_unchecked_tracker(t, NULL), 0};
    *n = 0;
    for (size_t i = 0; i < links.n && links.all[i] <= until; i++) {
        all[*n] = explain(t, &reader, links.all[i]);
        *n += all[*n] != NULL;
    }
    incidents_free(reader.tracker);
    return all;
}
