// Builds the row that shows a partition's newest records, with a consumer group's position, lag and committed offset.
import { findProgress } from '../../kafka/groups';
import type { Pointer, RowRecord, Span } from '../../kafka/partition/layout';
import { logEndOffset, type Partition } from '../../kafka/topics';
import { reprocessedRange, skippedRange, ownershipHistory, type Ownership, type Tenure } from '../ownership';

export interface Progress {
    start: number; // The first offset that is drawn.
    records: RowRecord[];
    pointers: Pointer[];
    spans: Span[];
}

const SCROLL = 4;

interface View {
    group: string;
    other?: string; // A second group that reads the partition.
    slots: number;
    alignedStart?: number; // The first offset of the other rows, which is used if the newest record stays in view.
    show: ReadonlySet<string>;
    rewound?: boolean;
    consumerLabel: (tenure: Tenure) => string;
}

function positionPointer(tenure: Tenure, lag: number, owner: string): Pointer {
    const pointer = { offset: tenure.position, side: 'above' } as const;
    if (tenure.crashed) return { ...pointer, label: `${owner} stopped here`, tone: 'fault' };
    if (tenure.stalled && !tenure.released)
        return { ...pointer, label: `${owner} stalled · lag ${lag}`, tone: 'fault' };
    if (tenure.to > 0) return { ...pointer, label: 'no consumer', tone: 'plain' };
    return { ...pointer, label: `${owner} · lag ${lag}` };
}

/** Counts a partition's ownership periods that began before the latest crash. */
function countOwnersBeforeCrash(s: Ownership, tenures: readonly Tenure[]): number {
    const crash = s.tenures.filter((t) => t.crashed).at(-1)?.to ?? Infinity;
    return tenures.filter((t) => t.from <= crash).length;
}

export function buildProgressRow(
    s: Ownership,
    p: Partition,
    { group, other, slots, alignedStart, show, rewound, consumerLabel }: View,
): Progress {
    const all = ownershipHistory(s, group, p.index);
    // During a prediction question, hide the owners that took over after the crash, because they would reveal the
    // answer.
    const tenures = rewound ? all.slice(0, countOwnersBeforeCrash(s, all)) : all;
    const successor = all[tenures.length];
    const later = successor && p.replicas[p.leader]?.entries.find((entry) => entry.at > successor.from);
    const end = later?.offset ?? logEndOffset(p);
    const tenure = tenures.findLast((t) => t.to === 0) ?? tenures.at(-1);
    const position = tenure?.position ?? 0;
    const groupState = s.groups.all.find((g) => g.name === group);
    const committed =
        show.has('commits') && groupState
            ? (successor?.start ?? findProgress(groupState, p.topic, p.index)?.committedOffset ?? -1)
            : -1;
    const repeats = show.has('repeats') ? reprocessedRange(tenures) : undefined;
    const skipped = show.has('repeats') ? skippedRange(tenures) : undefined;

    // Scroll toward the newest records in steps of SCROLL, but never past the committed offset or the consumer's
    // position.
    const oldest = Math.min(position, committed < 0 ? position : committed, repeats?.from ?? position);
    const ownStart = Math.max(0, Math.min(Math.ceil((end - slots) / SCROLL) * SCROLL, oldest - 1));
    const start = alignedStart !== undefined && end <= alignedStart + slots ? alignedStart : ownStart;
    const records = Array.from({ length: Math.max(0, Math.min(slots, end - start)) }, (_, i): RowRecord => {
        const offset = start + i;
        if (repeats && offset >= repeats.from && offset < repeats.to)
            return { offset, state: 'duplicate', subject: 'repeats' };
        if (skipped && offset >= skipped.from && offset < skipped.to)
            return { offset, state: 'lost', subject: 'repeats' };
        if (i === slots - 1 && end > offset + 1) return { offset, value: '…', color: 'var(--k-request)' };
        return offset < position ? { offset, state: 'faded' } : { offset, color: 'var(--k-request)' };
    });
    const spans: Span[] = [];
    if (repeats && repeats.to > start)
        spans.push({ ...repeats, label: 'processed twice', tone: 'accent', subject: 'repeats' });
    if (skipped && skipped.to > start) spans.push({ ...skipped, label: 'skipped', tone: 'fault', subject: 'repeats' });
    const pointers =
        tenure && !(repeats && repeats.to > start)
            ? [positionPointer(tenure, Math.max(0, end - position), consumerLabel(tenure))]
            : [];
    // Mark the committed offset only if it is in view. Otherwise, its flag would appear beside the wrong record.
    if (committed >= 0 && committed <= start + slots)
        pointers.push({
            offset: committed,
            label: `committed offset ${committed}`,
            shape: 'flag',
            tone: 'ok',
            subject: p === s.partitions.at(-1) ? 'commit' : undefined,
        });
    const otherTenure = other ? ownershipHistory(s, other, p.index).at(-1) : undefined;
    if (otherTenure)
        pointers.push({
            offset: otherTenure.position,
            label: `${consumerLabel(otherTenure)} in group ${other}`,
            subject: 'second',
            tone: 'ok',
        });
    return { start, records, pointers, spans };
}
