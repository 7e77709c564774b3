import type { Hand } from '../../../hand/hand';
import { nameOf } from '../../../hand/state';
import { list, many } from '../../../model/format';
import type { Happening } from '../../../model/happening';
import {
    copyIn,
    countsLabel,
    discardedBy,
    history,
    isSame,
    keyOf,
    total,
    writtenAt,
    type Arrival,
    type History,
    type State,
} from './history';
import { puzzles } from './puzzles';

function describeRegisterMerge(s: State, arrival: Arrival): string {
    const { before, received, node } = arrival;
    const discarded = discardedBy(s.stage, arrival).length;
    const outcome = isSame(before.plain, arrival.after.plain)
        ? `kept its total of ${total(before.plain)}, which was written later than the message’s ${total(received.plain)}`
        : `replaced its total of ${total(before.plain)} with the message’s ${total(received.plain)}, which was written later`;
    const loss = discarded > 0 ? ` That discards ${many(discarded, 'like')} that the later write had not counted.` : '';
    return `${nameOf(s, node)} ${outcome}.${loss}`;
}

function describe(h: Happening, s: State): string | undefined {
    const name = nameOf(s, h.node);
    const [like, arrival] = [s.stage.likes.at(-1), s.stage.arrivals.findLast(({ node }) => node === h.node)];
    if (h.event.body.case === 'send')
        return `${name} sent its state to ${list(h.event.body.value.to.map((to) => nameOf(s, to)))}.`;
    if (like?.event === h.ordinal)
        return like.key === 'plain'
            ? `${name} accepted a like without asking the others, and wrote the total ${total(like.after)}.`
            : `${name} accepted a like and raised its own count, so it has ${countsLabel(like.after)}.`;
    if (arrival?.event === h.ordinal)
        return arrival.duplicate
            ? `${name} received the same message again.`
            : `${name} received ${nameOf(s, arrival.from)}’s state.`;
    const key = h.type === 'eventual.Merged' && keyOf(h);
    if (!arrival || !key) return undefined;
    if (key === 'plain') return describeRegisterMerge(s, arrival);
    const { before, received, after } = arrival;
    return `${name} took the maximum of each count in ${countsLabel(before.likes)} and ${countsLabel(received.likes)}, which gives ${countsLabel(after.likes)}.`;
}

export default {
    reducer: history,
    puzzles,
    explain: describe,
    message({ sent, send }, s) {
        const { plain, likes } = copyIn(sent);
        const key = s.stage.likes.findLast(({ event }) => event < send)?.key;
        return {
            label: key === 'likes' ? countsLabel(likes) : many(total(plain), 'like'),
            name: 'Anti-entropy message',
            rows: [
                ['Last write wins', `${total(plain)}, written at ${writtenAt(plain)}`],
                ['G-counter', countsLabel(likes)],
            ],
        };
    },
} satisfies Hand<History>;
