import type { Hand } from '../../../hand/hand';
import { nameOf } from '../../../hand/state';
import type { Happening } from '../../../model/happening';
import { list } from '../../../model/format';
import type { Message } from '../../../wire/gen/lamport_pb';
import { currentCounter, lamportClock, type LamportClock } from '../lamport-clock';
import { equationOf, vectorOf, type State } from './events';
import { puzzles } from './puzzles';

function describeSkew(s: State, before: State): string | undefined {
    const [node, ns] = Object.entries(s.stage.skews).find(([n, ns]) => ns !== (before.stage.skews[+n] ?? 0)) ?? [];
    if (ns === undefined || Number.isNaN(ns)) return undefined;
    const seconds = Math.abs(ns) / 1e9;
    const error = `${seconds % 60 === 0 ? `${seconds / 60} min` : `${seconds} s`} ${ns > 0 ? 'fast' : 'slow'}`;
    return `${nameOf(s, Number(node))}’s wall clock is now ${ns ? error : 'correct'}. Its counter is unaffected.`;
}

function describe(h: Happening, s: State, before: State): string | undefined {
    const name = nameOf(s, h.node);
    const [was, counter] = [before, s].map(({ stage }) => currentCounter(stage, h.node, Infinity));
    if (h.body === 'operator') return describeSkew(s, before);
    if (h.body === 'view' && counter !== was)
        return `${name} skipped ahead to ${counter} to avoid reusing a timestamp. The crash erased its vector’s entries for the other services.`;
    const e = s.stage.events.at(-1);
    if (e?.id !== h.ordinal) return undefined;
    if (e.kind === 'receive')
        return `${name} was at ${e.counterBefore} and received timestamp ${e.receivedTimestamp}, so it moved to ${equationOf(e)}.`;
    if (e.kind !== 'send') return `${name} counted a local event, ${equationOf(e)}.`;
    return `${name} counted the send, ${equationOf(e)}. The message carries that timestamp to ${list((e.to ?? []).map((to) => nameOf(s, to)))}.`;
}

export default {
    reducer: lamportClock,
    puzzles,
    explain: describe,
    message({ sent, to }, s) {
        const { number = 0n, vector = [] } = (sent?.message as Message | undefined)?.stamp ?? {};
        return {
            label: String(number),
            name: 'Message',
            rows: [
                ['Timestamp', String(number)],
                ['Vector', vectorOf(vector)],
                [`${nameOf(s, to)}’s counter`, String(currentCounter(s.stage, to, Infinity))],
            ],
        };
    },
} satisfies Hand<LamportClock>;
