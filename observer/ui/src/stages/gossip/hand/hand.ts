import type { Hand } from '../../../hand/hand';
import { many } from '../../../model/format';
import type { Happening } from '../../../model/happening';
import type { Compared, Heard } from '../../../wire/gen/gossip_pb';
import { gossip, type Gossip } from '../gossip';
import { puzzles } from './puzzles';
import { deliveryAt, isInFlight, round, type State } from './spread';

function describe(h: Happening, s: State, before: State): string | undefined {
    const [now, was] = [s.stage.nodes[h.node], before.stage.nodes[h.node]];
    if (h.body === 'setting' && h.node === 1 && now && was)
        return now.fanout === was.fanout
            ? `Each node now sends an update ${many(now.limit, 'time')}.`
            : `Each node now picks ${many(now.fanout, 'random peer')} in a round.`;
    if (h.event.body.case === 'receive') {
        const isDuplicate = s.stage.rumors.at(-1)?.duplicates !== before.stage.rumors.at(-1)?.duplicates;
        return isDuplicate && deliveryAt(before, h.node)
            ? `Node ${h.event.body.value.from} told node ${h.node}, which already knew.`
            : undefined;
    }
    if (deliveryAt(s, h.node)?.retired && !deliveryAt(before, h.node)?.retired)
        return `Node ${h.node} has reached its message limit, so it stops spreading the update.`;
    switch (h.type) {
        case 'gossip.Told':
            return `Node ${h.node} published an update.`;
        case 'gossip.Heard':
            return `Node ${h.node} learned the update from node ${(h.message as Heard).from}.`;
        case 'gossip.Compared':
            return `Node ${h.node} compared its state with node ${(h.message as Compared).with}.`;
        default:
            return undefined;
    }
}

export default {
    reducer: gossip,
    puzzles,
    describe,
    step: { move: round, impossible: 'No node is spreading an update.' },
    settled: (s) => !isInFlight(s),
} satisfies Hand<Gossip>;
