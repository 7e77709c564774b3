import type { Hand } from '../../../hand/hand';
import { list } from '../../../model/format';
import type { Happening } from '../../../model/happening';
import { broker, clientsAreReady } from '../../kafka/hand/clients';
import {
    activeBase,
    consumer,
    formatSpan,
    listedPrice,
    nameOfRecord,
    positionOf,
    readOne,
    recordsOf,
    reducer,
    retentionMs,
    unread,
    type Compaction,
    type State,
} from './model';
import { puzzles } from './puzzles';

function describePass(s: State, before: State): string {
    const { removed = [], finishedAt = 0 } = before.stage.partitions[0]?.cleaner ?? {};
    const gone = removed.filter(({ removedAt }) => removedAt > finishedAt).map(nameOfRecord);
    const started = recordsOf(s).filter(({ offset }) => {
        const kept = s.stage.tombstones[offset];
        return kept && kept.firstKeptMs === kept.lastKeptMs;
    });
    const timers = started.length > 0 ? ` It started the timer of ${list(started.map(nameOfRecord))}.` : '';
    return `The cleaner removed ${gone.length > 4 ? `${gone.length} records` : list(gone) || 'nothing'}.${timers}`;
}

function describeRead(s: State, before: State): string | undefined {
    const read = s.stage.consumed.at(-1);
    if (!read) return undefined;
    const gap = read.offset > positionOf(before) ? 'skipped a gap and ' : '';
    const drop = !read.value && listedPrice(before.stage, read.key) ? `, so it dropped ${read.key}` : '';
    return `The consumer ${gap}read ${nameOfRecord(read)} at offset ${read.offset}${drop}.`;
}

function describe(h: Happening, s: State, before: State): string | undefined {
    const record = recordsOf(s).at(-1);
    if (h.type === 'kafka.Record' && record)
        return record.tombstone
            ? `Deleting ${record.key} removed nothing. It appended a tombstone at offset ${record.offset}.`
            : `The broker appended ${nameOfRecord(record)} at offset ${record.offset}.`;
    if (h.type === 'kafka.Rolled')
        return `The broker closed the segment, as it does when one is full. A new one starts at offset ${activeBase(s)}.`;
    if (h.type === 'kafka.Replaced') return describePass(s, before);
    if (h.type === 'consumer.Read') return describeRead(s, before);
    if (h.body === 'start' && h.node === consumer)
        return 'The consumer started again at offset 0, with an empty table.';
    if (h.body === 'start' && h.node === broker && activeBase(s) < activeBase(before))
        return 'The broker started. It had not stored the empty segment, so the previous one is active again.';
    if (s.stage.skewMs > before.stage.skewMs)
        return `The broker’s clock moved ahead by ${formatSpan(s.stage.skewMs - before.stage.skewMs)}.`;
    if (retentionMs(s) !== retentionMs(before))
        return `A tombstone now stays for ${formatSpan(retentionMs(s))} after the cleaner first sees it. A timer that has already started is unchanged.`;
    return undefined;
}

export default {
    reducer,
    puzzles,
    explain: describe,
    step: {
        move: (s) => (unread(s).length > 0 ? readOne : undefined),
        impossible: 'The consumer has nothing left to read.',
    },
    settled: clientsAreReady,
} satisfies Hand<Compaction>;
