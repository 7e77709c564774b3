// Relates the evidence for a task's conditions to the incidents that explain it.
import type { Happening } from '../model/happening';
import type { Incident } from '../wire/gen/incident_pb';

/** A step cites only one of the events that a node emits at an instant, so any event of that instant belongs to it. */
export function incidentOfEvent(all: Incident[], { ordinal, ns, node }: Happening): Incident | undefined {
    return (
        all.find(({ steps }) => steps.some(({ event }) => event === ordinal)) ??
        all.find(({ steps }) => steps.some(({ atNs, nodes }) => atNs === ns && nodes.includes(node)))
    );
}
