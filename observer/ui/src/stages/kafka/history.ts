// Adds to the state of the topics what the pictures of partitioning and compaction need to know about the past.
import { doneBy } from '../../model/commands';
import type { Reducer } from '../../model/fold';
import type { Happening } from '../../model/happening';
import { topics, type Listed, type Topics } from './topics';

export interface History extends Topics {
    settings: Readonly<Record<number, Readonly<Record<string, string>>>>; // the current settings of each node
    commands: readonly { topic: string; ns: number }[]; // that were given to producers
    swaps: readonly number[]; // when the log cleaner replaced segments, ns
    discarded: Readonly<Record<number, readonly Listed[]>>; // the table that a consumer had before it restarted
}

const KEPT = 64;

function withSettings(s: History, nodes: readonly number[], pairs: readonly { key: string; value: string }[]): History {
    const changes = Object.fromEntries(pairs.map(({ key, value }) => [key.replaceAll('-', '_'), value]));
    const changed = Object.fromEntries(nodes.map((node) => [node, { ...s.settings[node], ...changes }]));
    return { ...s, settings: { ...s.settings, ...changed } };
}

function apply(before: History, h: Happening): History {
    const after = topics.apply(before, h);
    const s = after === before ? before : { ...before, ...after };
    const body = h.event.body;
    if (body.case === 'start') {
        const { [h.node]: table, ...lists } = s.lists;
        const restarted = table ? { ...s, lists, discarded: { ...s.discarded, [h.node]: table } } : s;
        return withSettings(restarted, [h.node], body.value.instances[0]?.settings ?? []);
    }
    if (body.case === 'operator') {
        const done = doneBy(body.value);
        const producer = done.nodes.map((node) => s.members[node]).find((member) => member?.role === 'producer');
        const commands = producer ? [...s.commands, { topic: producer.topic, ns: h.ns }].slice(-KEPT) : s.commands;
        return withSettings({ ...s, commands }, done.nodes, done.settings);
    }
    return h.type === 'kafka.Replaced' ? { ...s, swaps: [...s.swaps, h.ns].slice(-KEPT) } : s;
}

export const history: Reducer<History> = {
    kinds: topics.kinds,
    initial: { ...topics.initial, settings: {}, commands: [], swaps: [], discarded: {} },
    apply,
};
