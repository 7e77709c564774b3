// A node that rejects a `do` command reports that in an event, shortly after the observer has accepted the command.
import type { Incidents } from '../wire/gen/incident_pb';
import type { Finding } from './happening';

const rejectedWithinMs = 250;

interface Run {
    incidents: Incidents | undefined;
    nameOf(node: number): string;
    find(what: { nodes: number[]; pattern: string; text: string; from: bigint }, limit: number): Promise<Finding>;
}

/** Returns why a node rejected the command with this event number, or '' if none did. */
export async function findRejection(run: Run, command: number): Promise<string> {
    await new Promise((done) => setTimeout(done, rejectedWithinMs));
    const query = { nodes: [], pattern: 'OrderRefused', text: '', from: BigInt(command) };
    // The query fails if none of the run's protocols has such an event.
    const rejection = (await run.find(query, 1).catch(() => undefined))?.found[0];
    const why = (rejection?.message as { why?: string } | undefined)?.why;
    const steps = run.incidents?.incidents.flatMap((incident) => incident.steps);
    const explained = steps?.find(({ event }) => event === rejection?.ordinal);
    if (explained) return explained.sentence;
    return rejection && why ? `${run.nameOf(rejection.node)} rejected the command: ${why}` : '';
}
