// The actions that the picture offers, given the faults so far and what the run allows.
import { create, type MessageInitShape } from '@bufbuild/protobuf';
import { describe, expect, it } from 'vitest';
import {
    canPartition,
    healAction,
    linkActions,
    nodeActions,
    partitionAction,
    type Action,
    type Scope,
} from '../src/live/actions/actions';
import { nodeName } from '../src/model/format';
import type { Happening } from '../src/model/happening';
import { newProcess, type Life } from '../src/model/processes';
import { delayLabel } from '../src/stages/kafka/delay';
import { clusterReducer, partitionStatusLabel, travelTime, type ClusterState } from '../src/stages/shared/cluster';
import { CommandSchema } from '../src/wire/gen/command_pb';
import { EventSchema } from '../src/wire/gen/event_pb';
import { ControlSchema } from '../src/wire/gen/lab_pb';

type Verb = NonNullable<MessageInitShape<typeof CommandSchema>['verb']>;

const lives: Life[] = ['running', 'running', 'running', 'paused', 'killed'];
const nodes = lives.map((_, i) => i + 1);
const linesOf = (actions: Action[]): string[] => actions.map(({ line }) => line);

function after(...verbs: Verb[]): Scope {
    const processes = Object.fromEntries(lives.map((life, i) => [i + 1, { ...newProcess, life }]));
    let cluster: ClusterState = { ...clusterReducer.initial, processes };
    for (const verb of verbs) {
        const event = create(EventSchema, { body: { case: 'operator', value: { command: { verb } } } });
        cluster = clusterReducer.apply(cluster, { body: 'operator', event } as Happening);
    }
    return { access: 'all', controls: [], cluster, nodes, nameOf: nodeName };
}

describe('actions', () => {
    it('depend on the state of the node', () => {
        expect([1, 4, 5].map((node) => linesOf(nodeActions(after(), node)))).toEqual([
            ['kill n1', 'pause n1', 'link n1 all --cut'],
            ['kill n4', 'resume n4', 'link n4 all --cut'],
            ['restart n5'],
        ]);
        const isolated = after({ case: 'link', value: { from: 1, cut: true } });
        expect(nodeActions(isolated, 1).map(({ label }) => label)).toEqual(['Kill', 'Pause', 'Heal']);
    });

    it('repair a link without removing the delay that every link has', () => {
        const everywhere: Verb = { case: 'link', value: { delayNs: 20_000_000n } };
        const degraded: Verb = {
            case: 'link',
            value: { from: 2, to: 1, oneWay: true, delayNs: 90_000_000n, loss: 0.1 },
        };
        expect(healAction(after(everywhere))).toBeUndefined();
        const scope = after(everywhere, degraded);
        expect([travelTime(scope.cluster, 1, 2), travelTime(scope.cluster, 2, 1)]).toEqual([20e6, 90e6]);
        expect(linesOf(linkActions(scope, 1, 2))).toEqual(['link n1 n2 --cut', 'link n1 n2 --delay 20ms --loss 0%']);
        expect(healAction(scope)?.line).toBe('heal');
        expect(healAction(after(degraded, { case: 'heal', value: { nodes: [1] } }))).toBeUndefined();
    });

    it('need nodes on both sides of a partition', () => {
        expect([[], nodes, [5, 2]].map((side) => partitionAction(after(), side)?.line)).toEqual([
            undefined,
            undefined,
            'cut n2,n5/n1,n3,n4',
        ]);
    });

    it('are limited to the controls of a task', () => {
        const controls = [
            { kind: 'kill' },
            { kind: 'command', line: 'pause n2' },
            { kind: 'command', line: 'link n3 VALUE --cut', choices: ['n1'] },
        ];
        const task: Scope = {
            ...after(),
            access: 'controls',
            controls: controls.map((control) => create(ControlSchema, control)),
        };
        expect([1, 2].map((node) => linesOf(nodeActions(task, node)))).toEqual([['kill n1'], ['kill n2', 'pause n2']]);
        expect([1, 2].map((node) => linesOf(linkActions(task, node, 3)))).toEqual([['link n3 n1 --cut'], []]);
        expect(canPartition(task)).toBe(false);
    });

    it('are not offered in a read-only run', () => {
        const scope: Scope = { ...after({ case: 'cut', value: { a: [1], b: [2] } }), access: 'none' };
        expect(nodes.flatMap((node) => [...nodeActions(scope, node), ...linkActions(scope, node, 1)])).toEqual([]);
        expect([canPartition(scope), healAction(scope)]).toEqual([false, undefined]);
    });
});

describe('labels of network faults', () => {
    const labelsAfter = (verb: Verb): string[] =>
        nodes.map((node) => partitionStatusLabel(after(verb).cluster, node, nodeName));

    it('mark only the smaller side of a partition', () => {
        expect(labelsAfter({ case: 'link', value: { from: 2, cut: true } })).toEqual(['', 'isolated', '', '', '']);
        expect(labelsAfter({ case: 'cut', value: { a: [1, 2, 3], b: [4, 5] } }).map(Boolean)).toEqual([
            false,
            false,
            false,
            true,
            true,
        ]);
        expect(labelsAfter({ case: 'link', value: { from: 2, cut: true, oneWay: true } })).not.toContain('isolated');
    });

    it('give a delay of any size', () => {
        const labelOf = (delayNs?: bigint): string | undefined =>
            delayLabel(create(CommandSchema, { verb: { case: 'link', value: { delayNs } } }));
        expect([undefined, 0n, 250_000_000n, 1_000_000_000n].map(labelOf)).toEqual([
            undefined,
            '',
            '250 ms',
            '1000 ms',
        ]);
    });
});
