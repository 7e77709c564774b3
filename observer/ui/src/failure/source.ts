// Finds the line of a user's program that produced an event.
import type { Session } from '../model/session.svelte';
import type { SourceFrame } from '../wire/gen/source_pb';

/** The workbench runs the program inside the page, so it supplies the source lines itself, as a Svelte context. */
export interface SourceProvider {
    locate: (event: number) => Promise<SourceFrame[]>;
    edit: (line: number) => void;
}
export const sourceProviderKey = Symbol('source provider');

/** Returns the program's stack frames, outermost first, or none if the recording does not have them. */
export async function recordedFrames(session: Session, event: number): Promise<SourceFrame[]> {
    const answer = await session.ask({
        case: 'source',
        value: { $typeName: 'orrery.SourceAsk', event: BigInt(event) },
    });
    return (answer.case === 'source' && answer.value.sites[0]?.frames) || [];
}

const quote = (word: string): string => (/^[\w./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/** Returns the command that stops a debugger at the event. A recording never names the program, so the user adds it. */
export const debugCommand = (recording: string, event: number): string =>
    `orrery debug ${quote(recording)} e${event} -- `;

/** Returns the innermost frame that is not just a helper for sending or reporting. */
export const decidingFrame = (frames: readonly SourceFrame[]): SourceFrame | undefined =>
    frames.findLast((frame) => !/^_?(send|reply|rpc|emit|event|report)$/i.test(frame.function?.name ?? '')) ??
    frames[0];
