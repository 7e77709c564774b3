/* The rules with which a protocol explains its events. `orrery why` follows the rules from an event
 * back to its cause, and prints one sentence for each. docs/protocols.md has an example.
 *
 * In a pattern, $about is a field of the event being explained. In a sentence, {node} is the
 * event's node, {about} is a field's value, and {about as node} shows the value as node names.
 * {sentence} is the event's sentence on the timeline.
 *
 * If a rule applies several times in a row, as when a rumor spreads, it yields one sentence.
 * {nodes} then lists the nodes, and {path} lists them in order. A detail with {path} is omitted if
 * there is only one node. Events without a rule get the generic explanation of why.h. */
#ifndef ORRERY_TIMELINE_REASON_H
#define ORRERY_TIMELINE_REASON_H

struct reason {
    /* The pattern of the events that this rule explains (see timeline/pattern/pattern.h). If
     * several rules match an event, the first is used. */
    const char *of;
    /* A pattern that selects the cause, which is the latest earlier event that matches it.
     * Alternatives are separated by " | " and tried in order. If this is NULL or nothing matches,
     * the recorded cause is used. `orrery why` reports a pattern that is not valid. */
    const char *because;
    /* For an event that ends a wait, the field with the number or name of the awaited node, or ""
     * for all peers. The faults behind that wait take precedence over `because`. An event that the
     * narrator reports as an outcome (incidents/outcomes.h) has its faults already. */
    const char *awaited;
    /* For a rejected request, the field with the server. If `because` finds nothing, the cause is
     * whatever separates that server from its peers. */
    const char *server;
    /* A short label for the page's timeline. If it is NULL, the search continues to the event's
     * cause but leaves the event out of the explanation. */
    const char *mark;
    const char *say;
    const char *detail; /* Extra text to show after the main sentence in `say`, or NULL. */
    /* Marks events in which a node detects a failure, which `orrery why` explains by default. The
     * value is the field that names the failed node, or "" if no field does. It is NULL for other
     * events. */
    const char *failure;
};

#endif
