// Faults that take several commands, each of which must wait for its moment.
import { isDead } from '../../model/processes';
import { endOf, partitionsOf } from '../kafka/topics';
import { committedOf, nodesOf, workersOf, type Pipeline } from './pipeline';

export type Sight = 'producers' | 'workers' | 'consumers' | 'fencing';

export interface Step {
    when: (s: Pipeline) => boolean;
    lines: readonly string[];
}

export interface Deed {
    title: string;
    sight: Sight; // where its effect is visible
    needs: readonly number[]; // the nodes that must be running
    steps: readonly Step[];
}

const goods = ['bun', 'soup', 'milk', 'rice', 'nuts'];
const atOnce = (...lines: string[]): Step => ({ when: () => true, lines });
const lengthOf = (s: Pipeline, producer: number): number =>
    partitionsOf(s, s.members[producer]?.topic ?? '').reduce((sum, p) => sum + endOf(p), 0);
const order = (s: Pipeline, producer: number): string =>
    `do n${producer} send - ${goods[lengthOf(s, producer) % goods.length] ?? ''}`;

function loseAcknowledgment(s: Pipeline, broker: number, producer: number): Step[] {
    const link = `n${broker} n${producer}`;
    const answered = (now: Pipeline): boolean =>
        now.letters.all.some((l) => l.kind === 'answer' && l.node === producer && l.end > lengthOf(s, producer));
    return [
        atOnce(`hold ${link}`, order(s, producer)),
        { when: answered, lines: [`deliver n${broker} --to n${producer} --drop`, `hold ${link} --off`] },
    ];
}

/** Stops the first worker just before it commits. Both workers restart first, because a fenced worker does no work. */
function takeOver(s: Pipeline, producer: number, first: number, second: number, how: 'kill' | 'pause'): Step[] {
    const restarted = (now: Pipeline): boolean =>
        [first, second].every((node) => (now.started[node] ?? 0) > (s.started[node] ?? 0));
    const stopped = (now: Pipeline): boolean =>
        how === 'kill' ? isDead(now.members[first]?.life) : now.members[first]?.life === 'paused';
    const waiting = committedOf(s, first) < lengthOf(s, producer);
    return [
        atOnce(...(waiting ? [] : [order(s, producer)]), `restart n${first},n${second}`),
        { when: restarted, lines: [`break n${first} --at worker.Marked --then ${how}`, `do n${first} work 1`] },
        { when: stopped, lines: [`do n${second} work 1`] },
    ];
}

/** The faults for which the cluster has the necessary nodes. */
export function deedsOf(s: Pipeline): Deed[] {
    const [broker] = nodesOf(s, 'broker');
    const [first, second] = workersOf(s, 'exactly-once');
    const producers = nodesOf(s, 'producer');
    const shop = producers.find((node) => s.members[node]?.topic === s.members[first ?? 0]?.topic);
    if (!broker || !shop || !first || !second) return [];
    const lose = (producer: number): Deed => ({
        title: producer === shop ? 'Lose an ack' : 'Lose an ack without idempotence',
        sight: 'producers',
        needs: [broker, producer],
        steps: loseAcknowledgment(s, broker, producer),
    });
    const billed = (now: Pipeline): boolean => committedOf(now, first) > committedOf(s, first);
    const needs = [broker, shop];
    return [
        ...[shop, ...nodesOf(s, 'producer', 'enable_idempotence', 'false')].map(lose),
        {
            title: 'Crash before the commit',
            sight: 'consumers',
            needs,
            steps: takeOver(s, shop, first, second, 'kill'),
        },
        {
            title: 'Wake a zombie',
            sight: 'fencing',
            needs,
            steps: [...takeOver(s, shop, first, second, 'pause'), { when: billed, lines: [`resume n${first}`] }],
        },
    ];
}
