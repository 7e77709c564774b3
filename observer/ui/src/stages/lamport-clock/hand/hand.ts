import type { Account, Explanation } from '../../../hand/account';
import type { Hand } from '../../../hand/hand';
import { nameOf } from '../../../hand/state';
import type { Happening } from '../../../model/happening';
import { list } from '../../../model/format';
import type { Message } from '../../../wire/gen/lamport_pb';
import type { ClockEvent } from '../causality';
import { currentCounter, lamportClock, type LamportClock } from '../lamport-clock';
import { equationOf, hueOf, vectorOf, type State } from './events';
import { puzzles } from './puzzles';

function describeSkew(s: State, before: State): string | undefined {
    const [node, ns] = Object.entries(s.stage.skews).find(([n, ns]) => ns !== (before.stage.skews[+n] ?? 0)) ?? [];
    if (ns === undefined || Number.isNaN(ns)) return undefined;
    const seconds = Math.abs(ns) / 1e9;
    const error = `${seconds % 60 === 0 ? `${seconds / 60} min` : `${seconds} s`} ${ns > 0 ? 'fast' : 'slow'}`;
    return `${nameOf(s, Number(node))}’s wall clock is now ${ns ? error : 'correct'}. Its counter is unaffected.`;
}

function explainReceive(s: State, e: ClockEvent): Account {
    const sender = s.stage.events.find(({ id }) => id === e.from)?.node;
    return {
        text: `${nameOf(s, e.node)} was at ${e.counterBefore} and received timestamp ${e.receivedTimestamp}, so it moved to ${equationOf(e)}.`,
        trips: sender
            ? [
                  {
                      from: `sum ${sender}`,
                      to: `sum ${e.node}`,
                      label: `timestamp ${e.receivedTimestamp}`,
                      hue: hueOf(sender),
                  },
              ]
            : [],
    };
}

function explain(h: Happening, s: State, before: State): Explanation {
    const name = nameOf(s, h.node);
    const [was, counter] = [before, s].map(({ stage }) => currentCounter(stage, h.node, Infinity));
    if (h.body === 'operator') return describeSkew(s, before);
    if (h.body === 'view' && counter !== was)
        return `${name} had reserved the timestamps up to ${counter} on disk. It resumes there, so no timestamp repeats.`;
    const e = s.stage.events.at(-1);
    if (e?.id !== h.ordinal) return undefined;
    if (e.kind === 'receive') return explainReceive(s, e);
    if (e.kind !== 'send') return `${name} added 1 to its counter, which is now ${counter}.`;
    const receivers = list((e.to ?? []).map((to) => nameOf(s, to)));
    return `${name} added 1, and sent timestamp ${e.timestamp} to ${receivers}.`;
}

export default {
    reducer: lamportClock,
    puzzles,
    explain,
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
