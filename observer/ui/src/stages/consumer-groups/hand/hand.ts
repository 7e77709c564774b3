import type { Hand } from '../../../hand/hand';
import { nameOf } from '../../../hand/state';
import type { Happening } from '../../../model/happening';
import { Member_What as What, type Bookmark, type Member, type Record as Stored } from '../../../wire/gen/kafka_pb';
import {
    consumers,
    endOf,
    isSettled,
    isStable,
    ownerOf,
    partitions,
    poll,
    positionsOf,
    readsOf,
    reducer,
    type Groups,
    type State,
} from './model';
import { puzzles } from './puzzles';

function describeMember({ member, what }: Member, s: State, before: State): string | undefined {
    const [was, is] = [before, s].map(({ stage }) => stage.sessions.find(({ id }) => id === member));
    if (is && !was) return `${nameOf(s, is.node)} asked to join, so the group has to rebalance.`;
    if (is || !was) return undefined;
    return what === What.LEFT
        ? `${nameOf(s, was.node)} left the group.`
        : `The session of ${nameOf(s, was.node)} expired, so the coordinator removed that member.`;
}

function describeAssignment(s: State): string {
    const starts = partitions.flatMap((partition) => {
        const node = ownerOf(s, partition);
        return node
            ? [
                  `Partition ${partition} goes to ${nameOf(s, node)}, which starts at offset ${positionsOf(s, node)[partition]}.`,
              ]
            : [];
    });
    return starts.join(' ');
}

function describe(h: Happening, s: State, before: State): string | undefined {
    if (h.type === 'kafka.Member') return describeMember(h.message as Member, s, before);
    if (isStable(s) && !isStable(before) && h.body === 'trace') return describeAssignment(s);
    const read = s.stage.consumed.at(-1);
    if (h.type === 'consumer.Read' && read)
        return `${nameOf(s, h.node)} processed ${read.value}${readsOf(s, read).length > 1 ? ', which had been processed before' : ''}.`;
    if (h.type === 'kafka.Bookmark') {
        const { partition, offset } = h.message as Bookmark;
        return `The coordinator stored offset ${offset} as the committed offset of partition ${partition}.`;
    }
    if (h.type === 'kafka.Record' && (h.message as Stored).topic === 'clicks')
        return `The producer appended a record to partition ${(h.message as Stored).partition}.`;
    if (h.body === 'start' && consumers.includes(h.node))
        return `${nameOf(s, h.node)} started, and has not joined yet.`;
    return undefined;
}

function pollAny(s: State): string | undefined {
    for (const partition of partitions) {
        const node = ownerOf(s, partition);
        if (node && (positionsOf(s, node)[partition] ?? 0) < endOf(s, partition)) return poll(node, partition);
    }
    return undefined;
}

export default {
    reducer,
    puzzles,
    explain: describe,
    step: { move: pollAny, impossible: 'No consumer has a record to process.' },
    settled: isSettled,
} satisfies Hand<Groups>;
