import type { Account, Explanation, Trip } from '../../../hand/account';
import type { Hand } from '../../../hand/hand';
import { list, many } from '../../../model/format';
import type { Happening } from '../../../model/happening';
import {
    countPushes,
    deliveryAt,
    hasStopped,
    informed,
    isQuiet,
    nodesOf,
    reducer,
    settingsOf,
    staleNodes,
    type Epidemic,
    type Round,
} from './epidemic';
import { hues } from './hues';
import { round, type State } from './moves';
import { puzzles } from './puzzles';

const between = (from: number, to: number): Trip => ({ from: `n${from}`, to: `n${to}`, toward: 'center', label: '' });

function tripsOf(h: Happening, s: Epidemic, { kind, pushes }: Round): Trip[] {
    const delivery = deliveryAt(s, h.node);
    if (delivery?.event === h.ordinal && kind === 'anti-entropy')
        return [{ ...between(delivery.from, h.node), label: 'update', hue: hues.repaired, step: 'repair' }];
    const packet = h.body === 'receive' ? s.packets.findLast(({ send }) => send === h.cause) : undefined;
    if (packet?.name === 'Exchange')
        return [{ ...between(packet.from, packet.to), label: 'compare', hue: hues.duplicate, step: 'compare' }];
    return pushes.flatMap(({ from, to, end }) =>
        end?.event === h.ordinal
            ? {
                  ...between(from, to),
                  hue: hues[end.outcome],
                  stressed: end.outcome === 'new',
                  lost: end.outcome === 'lost',
                  step: 'gossip',
              }
            : [],
    );
}

function explainRound(s: Epidemic, latest: Round): Account {
    const effects = [
        ['new', 'informed a new node'],
        ['duplicate', 'reached a node that already knew'],
        ['lost', 'did not arrive'],
    ] as const;
    const isSingle = latest.pushes.length === 1;
    const outcomes = effects.flatMap(([outcome, effect]) => {
        const count = countPushes([latest], outcome);
        return count === 0 ? [] : isSingle ? effect : `${count === latest.pushes.length ? 'each' : count} ${effect}`;
    });
    const sent = `${latest.senders.length > 1 ? 'The spreading nodes' : `Node ${latest.senders.join()}`} sent ${many(latest.pushes.length, 'message')}`;
    const details = `, ${isSingle ? 'which' : outcomes.length === 1 ? 'and' : 'of which'} ${list(outcomes)}`;
    const text = `${sent}${outcomes.length > 0 ? details : ''}.`;
    return { at: 'ring', headline: `Round ${s.run.rounds.length}`, text };
}

function explainEnd(s: Epidemic): Account {
    const missed = staleNodes(s).length;
    const stopped = 'Every informed node has reached its message limit';
    const repaired = nodesOf(s).filter((node) => deliveryAt(s, node)?.repaired).length;
    const success = repaired > 0 ? `Anti-entropy repaired ${many(repaired, 'node')}` : stopped;
    return missed > 0
        ? {
              at: 'ring',
              headline: 'Died out',
              tone: 'bad',
              text: `${stopped}, so ${many(missed, 'node')} will stay stale.`,
          }
        : { at: 'ring', headline: 'Finished', tone: 'good', text: `${success}, and no running node is stale.` };
}

function explainSettings(s: Epidemic, before: Epidemic): string | undefined {
    const [{ fanout, limit, loss }, was] = [settingsOf(s), settingsOf(before)];
    if (fanout > limit && (fanout !== was.fanout || limit !== was.limit))
        return `The fanout is ${fanout}, but each node stops at its limit of ${many(limit, 'message')}.`;
    if (fanout !== was.fanout) return `Each informed node now tells ${many(fanout, 'random peer')} per round.`;
    if (limit !== was.limit) return `A node now stops spreading an update after ${many(limit, 'message')}.`;
    return loss === was.loss ? undefined : `The network now loses ${Math.round(loss * 100)}% of the messages.`;
}

function explain(h: Happening, { stage: s }: State, { stage: before }: State): Explanation {
    const { body } = h.event;
    const latest = s.run.rounds.at(-1);
    if (h.type === 'gossip.Told')
        return { at: 'ring', headline: 'Published', text: `Only node ${h.node} has update ${s.run.update}.` };
    if (body.case === 'exit' && informed(s) < informed(before)) {
        const text = `Node ${body.value.node} crashed and lost the update, which it kept only in memory.`;
        return { at: 'ring', headline: 'Crash', tone: 'bad', text };
    }
    if (latest?.kind === 'anti-entropy' && s.run.rounds.length > before.run.rounds.length) {
        const who = latest.senders.length > 1 ? 'Each node' : `Node ${latest.senders.join()}`;
        const text = `${who} compares its data with a random peer, and the two send each other what is missing.`;
        return { at: 'ring', headline: 'Anti-entropy', text };
    }
    if (body.case === 'setting' || body.case === 'operator') return explainSettings(s, before);
    if (!latest || body.case === 'exit' || body.case === 'start') return undefined;
    const accounts: Account[] = [{ trips: tripsOf(h, s, latest) }];
    if (latest.kind === 'anti-entropy' || !isQuiet(s) || isQuiet(before)) return accounts;
    return [...accounts, explainRound(s, latest), ...(hasStopped(s) ? [explainEnd(s)] : [])];
}

export default {
    reducer,
    puzzles,
    explain,
    step: { move: round, impossible: 'No node is spreading an update.' },
    settled: (s) => isQuiet(s.stage),
    races: ({ verb, nodes }) => verb.case === 'do' && verb.value.verb === 'exchange' && nodes.length > 1,
} satisfies Hand<Epidemic>;
