// Presents a Raft cluster as a CP store. A replica's value is the latest write in its log. Only the messages that a
// client is waiting for are drawn, so routine heartbeats and elections are left out.
import { fromBinary } from '@bufbuild/protobuf';
import { CommandSchema } from '../../wire/gen/machine_pb';
import { EntrySchema, type AppendEntries, type Message } from '../../wire/gen/raft_pb';
import { wordsIn } from '../raft/entry';
import { describeReplication, type MessageDetails } from './messages';

export interface LoggedWrite {
    index: number; // The index of the log entry.
    key: string;
    value: string;
}

/** Tracks a replica's progress in contacting a majority for a client's request. */
export interface QuorumCheck {
    contacted: readonly number[]; // The peers that have been sent a message so far.
}

const writesMax = 32; // Keep several writes, because truncating the log can make an older write the latest again.

/** Returns the key and value of a log entry's last SET command, if it has one. */
export function decodeWrite(entry: Uint8Array): Omit<LoggedWrite, 'index'> | undefined {
    try {
        const calls = fromBinary(CommandSchema, fromBinary(EntrySchema, entry).command).calls.map((call) =>
            wordsIn(call.frame),
        );
        const [, key, value] = calls.findLast(([verb]) => verb?.toUpperCase() === 'SET') ?? [];
        return key === undefined || value === undefined ? undefined : { key, value };
    } catch {
        return undefined;
    }
}

/** Drops the writes at `index` and after it, and then appends `entry` if that is a write. */
export function replaceLogSuffix(writes: readonly LoggedWrite[], index: number, entry?: Uint8Array): LoggedWrite[] {
    const write = entry && decodeWrite(entry);
    return [...writes.filter((s) => s.index < index), ...(write ? [{ ...write, index }] : [])].slice(-writesMax);
}

/** Returns the label of an AppendEntries message, and the followers to draw an arrow to. Of the heartbeats, only the
 * first after a client's request is drawn, because the leader uses that one to confirm a read. */
export function describeAppendEntries(
    m: AppendEntries,
    to: readonly number[],
    check: QuorumCheck | undefined,
): { details: MessageDetails; to: readonly number[] } {
    const write = m.entries.map(decodeWrite).findLast((s) => s !== undefined);
    if (write) return { details: describeReplication(write.value), to };
    return {
        details: { kind: 'query', label: 'latest?' },
        to: check ? to.filter((node) => !check.contacted.includes(node)) : [],
    };
}

/**
 * Labels a Raft message other than AppendEntries. `queried` is true if the sender still owes the recipient a response.
 */
export function describeRaftMessage({ kind }: Message, queried: boolean): MessageDetails | undefined {
    switch (kind.case) {
        case 'readIndex':
            return { kind: 'query', label: 'latest?' };
        case 'readIndexAnswer':
            return {
                kind: 'query',
                label: kind.value.refused ? 'error' : 'OK',
                reply: true,
                failed: kind.value.refused,
            };
        case 'forward':
            return { kind: 'query', label: 'write' };
        case 'appended':
            return queried && !kind.value.refused ? { kind: 'query', label: 'OK', reply: true } : undefined;
        default:
            return undefined;
    }
}
