import type { Hand } from '../../../hand/hand';
import { isRunning } from '../../../hand/state';
import { many } from '../../../model/format';
import type { Happening } from '../../../model/happening';
import type { Compared } from '../../../wire/gen/gossip_pb';
import { gossip, type Gossip } from '../gossip';
import { puzzles } from './puzzles';
import {
    deliveryAt,
    duplicates,
    hasDiedOut,
    hasFinishedRound,
    informed,
    isQuiet,
    pushes,
    round,
    roundsRun,
    uninformed,
    type State,
} from './spread';

function describeMessage(h: Happening, s: State, before: State): string | undefined {
    const [now, was] = [deliveryAt(s, h.node), deliveryAt(before, h.node)];
    if (now?.from && !was)
        return `Node ${h.node} learned the update from node ${now.from}${now.repaired ? ' through anti-entropy' : ''}.`;
    if (h.event.body.case === 'receive' && was && duplicates(s) > duplicates(before))
        return `Node ${h.event.body.value.from} told node ${h.node}, which already knew.`;
    const { line = '', before: start = s } = s.commands.at(-1) ?? {};
    const target = Number(line.split(' round n')[1]);
    if (target && !isRunning(s, target) && pushes(s) > pushes(before))
        return `Node ${h.node} spent a message on node ${target}, which is not running.`;
    if (h.type !== 'gossip.Compared') return undefined;
    const peer = (h.message as Compared).with;
    const holders = [h.node, peer].filter((node) => deliveryAt(start, node)).length;
    if (holders === 1) return undefined; // The node that learns the update reports this exchange.
    return `Nodes ${h.node} and ${peer} compared their data, but ${holders ? 'both already' : 'neither'} had the update.`;
}

function describeRound(s: State, before: State): string | undefined {
    const start = s.commands.at(-1)?.before;
    if (!start || !hasFinishedRound(s) || hasFinishedRound(before)) return undefined;
    const news = informed(s) - informed(start);
    const sent = pushes(s) - pushes(start);
    const lost = sent - news - (duplicates(s) - duplicates(start));
    return `Round ${roundsRun(s)} informed ${news > 0 ? many(news, 'new node') : 'no new node'} with ${many(sent, 'message')}${lost > 0 ? `, of which ${lost} did not arrive` : ''}.`;
}

function describe(h: Happening, s: State, before: State): string | undefined {
    const [now, was] = [s.stage.nodes[h.node], before.stage.nodes[h.node]];
    if (h.body === 'setting' && h.node === 1 && now && was)
        return now.fanout === was.fanout
            ? `A node now stops after ${many(now.limit, 'message')}. Once it has stopped, it never sends that update again.`
            : `Each node now tells ${many(now.fanout, 'random peer')} per round, but still stops after ${many(now.limit, 'message')} in total.`;
    if (h.type === 'gossip.Told') return `Node ${h.node} published a new update.`;
    const { line = '', before: start = s } = s.commands.at(-1) ?? {};
    const text = line.endsWith(' round') ? describeRound(s, before) : describeMessage(h, s, before);
    if (pushes(s) === pushes(start) || !hasDiedOut(s) || hasDiedOut(before)) return text;
    const missed = uninformed(s).length > 0 ? `, so the update has missed ${many(uninformed(s).length, 'node')}` : '';
    return `${text ?? ''} Every informed node has reached its message limit${missed}.`.trim();
}

export default {
    reducer: gossip,
    puzzles,
    explain: describe,
    step: { move: round, impossible: 'No node is spreading an update.' },
    settled: isQuiet,
} satisfies Hand<Gossip>;
