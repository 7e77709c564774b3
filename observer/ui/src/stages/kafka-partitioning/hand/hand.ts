import type { Hand } from '../../../hand/hand';
import { isRunning, nameOf } from '../../../hand/state';
import type { Happening } from '../../../model/happening';
import { clientsAreReady } from '../../kafka/hand/clients';
import {
    consumers,
    nameOfRecord,
    partitionerOf,
    poll,
    reducer,
    storedRecords,
    waitingRecords,
    type Partitioning,
    type State,
} from './model';
import { puzzles } from './puzzles';

function describeRead(h: Happening, s: State): string | undefined {
    const all = storedRecords(s);
    const read = all.find(({ processed }) => processed === h.ordinal);
    if (!read) return undefined;
    const what = `${nameOf(s, h.node)} processed ${nameOfRecord(read)}`;
    const newer = all.findLast(
        ({ key, serial, processed }) => key === read.key && serial > read.serial && processed < h.ordinal,
    );
    return newer ? `${what} after the newer ${nameOfRecord(newer)} from partition ${newer.partition}.` : `${what}.`;
}

function describe(h: Happening, s: State, before: State): string | undefined {
    const stored = h.type === 'kafka.Record' ? storedRecords(s).at(-1) : undefined;
    if (stored) return `The producer sent ${nameOfRecord(stored)} to partition ${stored.partition}.`;
    if (h.type === 'consumer.Read') return describeRead(h, s);
    if (h.body === 'start' && consumers.includes(h.node))
        return `${nameOf(s, h.node)} started again at offset 0, because it has not committed an offset.`;
    if (partitionerOf(s) === partitionerOf(before)) return undefined;
    return `The producer now ${partitionerOf(s) === 'round-robin' ? 'uses the partitions in turn' : 'hashes each key'}. Existing records stay where they are.`;
}

/** Processes the oldest record that a running consumer has yet to read. */
function pollOldest(s: State): string | undefined {
    const next = waitingRecords(s).find(({ partition }) => isRunning(s, consumers[partition] ?? 0));
    return next && poll(next.partition);
}

export default {
    reducer,
    puzzles,
    explain: describe,
    step: { move: pollOldest, impossible: 'No running consumer has a record to process.' },
    settled: clientsAreReady,
} satisfies Hand<Partitioning>;
