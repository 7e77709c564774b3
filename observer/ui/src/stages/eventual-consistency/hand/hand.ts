import type { Account, Explanation } from '../../../hand/account';
import type { Hand } from '../../../hand/hand';
import { nameOf } from '../../../hand/state';
import { list, many } from '../../../model/format';
import type { Happening } from '../../../model/happening';
import {
    copyIn,
    counts,
    countsLabel,
    discardedBy,
    history,
    hueOf,
    isSame,
    keyInUse,
    keyOf,
    total,
    writtenAt,
    type Arrival,
    type Copy,
    type History,
    type State,
} from './history';
import { puzzles } from './puzzles';

/** A message carries both counters. Its label and its reason describe the one that got the latest like. */
const labelOf = (s: State, { plain, likes }: Copy): string =>
    keyInUse(s.stage) === 'likes' ? countsLabel(likes) : `${total(plain)} at ${writtenAt(plain)}`;

function explainRegisterMerge(s: State, arrival: Arrival): Account {
    const { before, received, after, node } = arrival;
    const discarded = discardedBy(s.stage, arrival).length;
    const text = isSame(before.plain, after.plain)
        ? `${nameOf(s, node)} kept its total of ${total(before.plain)}, which was written later.`
        : `${nameOf(s, node)} adopted the total of ${total(received.plain)}, which was written later.`;
    return discarded > 0
        ? { headline: 'Lost update', tone: 'bad', text: `${text} That discards ${many(discarded, 'like')}.` }
        : { headline: isSame(before.plain, after.plain) ? 'No change' : 'Updated', text };
}

function explainArrival(s: State, { node, from, duplicate, before, received }: Arrival): Account {
    const [at, name] = [`n${node}`, nameOf(s, node)];
    const trips = [{ from: `n${from}`, to: at, label: labelOf(s, received), hue: hueOf(from) }];
    if (duplicate)
        return {
            at,
            trips,
            headline: 'Duplicate',
            text: `${name} merged the same state again, which changes nothing.`,
        };
    const hasNews =
        keyInUse(s.stage) === 'likes'
            ? counts(received.likes).some((count, i) => count > (counts(before.likes)[i] ?? 0))
            : (received.plain[0]?.time ?? 0) > (before.plain[0]?.time ?? 0);
    return hasNews
        ? { trips, text: `${name} received ${nameOf(s, from)}’s state.` }
        : { at, trips, headline: 'No change', text: `${name} received a state that is no newer than its own.` };
}

function explain(h: Happening, s: State): Explanation {
    const [at, name] = [`n${h.node}`, nameOf(s, h.node)];
    const [like, arrival] = [s.stage.likes.at(-1), s.stage.arrivals.findLast(({ node }) => node === h.node)];
    if (h.event.body.case === 'send')
        return `${name} sent its state to ${list(h.event.body.value.to.map((to) => nameOf(s, to)))}.`;
    if (h.body === 'start') return { at, headline: 'Restarted', text: `${name} recovered its state from disk.` };
    if (like?.event === h.ordinal) {
        const change = like.key === 'plain' ? `wrote the total ${total(like.after)}` : 'raised its own count';
        return { at, headline: 'Accepted', text: `${name} ${change} without asking the others.` };
    }
    if (arrival?.event === h.ordinal) return explainArrival(s, arrival);
    const key = h.type === 'eventual.Merged' && keyOf(h);
    if (!arrival || arrival.duplicate || !key) return undefined;
    if (key !== keyInUse(s.stage))
        return `${name} also merged the ${key === 'plain' ? 'last-write-wins total' : 'G-counter'}, which travels in the same message.`;
    if (key === 'plain') return { at, ...explainRegisterMerge(s, arrival) };
    return {
        at,
        headline: 'Merged',
        tone: 'good',
        text: `${name} took the maximum of each count, which gives ${countsLabel(arrival.after.likes)}.`,
    };
}

export default {
    reducer: history,
    puzzles,
    explain,
    message({ sent }, s) {
        const { plain, likes } = copyIn(sent);
        return {
            label: labelOf(s, { plain, likes }),
            name: 'Anti-entropy message',
            rows: [
                ['Last write wins', `${total(plain)}, written at ${writtenAt(plain)}`],
                ['G-counter', countsLabel(likes)],
            ],
        };
    },
} satisfies Hand<History>;
