// Tracks whether each node's process is running, paused or dead. The visualizations of all protocols share this code.
import type { Happening } from './happening';
import { doneBy } from './commands';

export type Life = 'starting' | 'running' | 'paused' | 'killed' | 'powerless' | 'stopped' | 'unreachable';

export interface Process {
    life: Life;
    boot: number; // The node's incarnation number, which increases at each restart.
    since: number; // When the process entered its current state, in nanoseconds.
    event: number; // The number of the event that reported the current state.
    unplugged: boolean; // True after a power cut, which makes the process exit shortly afterward.
}

/** The event kinds that a reducer must subscribe to if it calls updateProcesses(). */
export const processKinds = ['start', 'spawn', 'exit', 'operator', 'halt', 'view'];

export const newProcess: Process = { life: 'starting', boot: 0, since: 0, event: 0, unplugged: false };

export const isAlive = (p: Process | undefined): boolean => p?.life === 'running' || p?.life === 'paused';
export const isDead = (life: Life | undefined): boolean =>
    life === 'killed' || life === 'powerless' || life === 'stopped' || life === 'unreachable';

const stateLabels: Record<Life, string> = {
    starting: 'starting',
    running: 'running',
    paused: 'paused',
    killed: 'killed',
    powerless: 'without power',
    stopped: 'stopped',
    unreachable: 'unreachable',
};
export const stateLabel = (p: Process): string => stateLabels[p.life];

const commandEffects: Record<string, { of: readonly Life[]; to: Partial<Process> }> = {
    pause: { of: ['running'], to: { life: 'paused' } },
    resume: { of: ['paused'], to: { life: 'running' } },
    power: { of: ['starting', 'running', 'paused'], to: { unplugged: true } },
};

/** Returns the process changes that an event causes, as pairs of a node and its changed fields. */
function changesFromEvent(
    h: Happening,
    findProcess: (node: number) => Process | undefined,
): [number, Partial<Process>][] {
    // A viewer who joins mid-run has missed the start event, so a state snapshot also marks the node as running.
    if (h.body === 'view')
        return (findProcess(h.node)?.life ?? 'starting') === 'starting' ? [[h.node, { life: 'running' }]] : [];
    const body = h.event.body;
    switch (body.case) {
        case 'spawn':
            return [[body.value.node, { life: 'starting', boot: body.value.boot, unplugged: false }]];
        case 'start':
            return [[h.node, { life: 'running', boot: h.boot, unplugged: false }]];
        case 'halt':
            if (body.value.action === 'power') return [[h.node, { unplugged: true }]];
            return body.value.action === 'pause' && findProcess(h.node)?.life === 'running'
                ? [[h.node, { life: 'paused' }]]
                : [];
        case 'exit': {
            const { node, boot, signal, lostBytes, unseen } = body.value;
            const old = findProcess(node);
            if (old && boot < old.boot) return [];
            return [
                [
                    node,
                    {
                        life:
                            lostBytes > 0n || old?.unplugged
                                ? 'powerless'
                                : unseen
                                  ? 'unreachable'
                                  : signal === 9
                                    ? 'killed'
                                    : 'stopped',
                    },
                ],
            ];
        }
        case 'operator': {
            const { verb, nodes } = doneBy(body.value);
            const change = commandEffects[verb];
            return change
                ? nodes
                      .filter((node) => change.of.includes(findProcess(node)?.life ?? 'starting'))
                      .map((node) => [node, change.to])
                : [];
        }
        default:
            return [];
    }
}

/** Applies an event to the nodes' process states. `createNode` supplies the initial state of an unknown node. */
export function updateProcesses<N extends Process>(
    nodes: Record<number, N>,
    h: Happening,
    createNode: (node: number) => N,
): Record<number, N> {
    if (!processKinds.includes(h.body)) return nodes;
    const changes = changesFromEvent(h, (node) => nodes[node]);
    if (changes.length === 0) return nodes;
    const next = { ...nodes };
    for (const [node, change] of changes)
        next[node] = {
            ...(nodes[node] ?? createNode(node)),
            ...change,
            ...(change.life ? { since: h.ns, event: h.ordinal } : {}),
        };
    return next;
}
