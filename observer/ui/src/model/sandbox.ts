// Builds the controls of a sandbox (a run that is not part of a lab). It reuses the controls of the lab that teaches
// the same protocol.
import { create, type MessageInitShape } from '@bufbuild/protobuf';
import { ControlSchema, type Control, type Lab } from '../wire/gen/lab_pb';
import type { NodeStatus, Protocol } from '../wire/gen/session_pb';
import { usualControls } from './commands';

type ControlInit = MessageInitShape<typeof ControlSchema>;

interface Sandbox {
    lab: string;
    /**
     * Maps each node group of the lab to a group of the sandbox, where '' means all nodes. Controls for unmapped groups
     * are dropped.
     */
    groups?: Readonly<Record<string, string>>;
    /** Returns additional controls that are specific to the sandbox. `client` is the first client's name. */
    own?: (client: string) => ControlInit[];
}

const traffic = { kind: 'setting', title: 'Background traffic' };
const clientTraffic = {
    ...traffic,
    group: 'clients',
    setting: 'every_ms',
    unit: 'interval',
    choices: ['0', '300', '2000'],
};

const storeTraffic = { ...traffic, kind: 'command', line: 'traffic VALUE', choices: ['on', 'off'] };
// These stores have built-in clients, which the `traffic` command controls.
const stores = new Set(['eventual', 'hashing', 'kv', 'quorum', 'raft']);

export const sandboxes: Readonly<Record<string, Sandbox>> = {
    attention: { lab: 'attention' },
    backpropagation: { lab: 'backpropagation' },
    breaker: {
        lab: 'circuit-breaker',
        groups: { load: '', with: '' },
        own: () => [
            { kind: 'command', title: 'Stop traffic', line: 'set all buys=0 looks=0' },
            { kind: 'command', title: 'Start traffic', line: 'set all buys=25 looks=25' },
        ],
    },
    cap: { lab: 'cap', own: () => [clientTraffic] },
    eventual: { lab: 'eventual-consistency', groups: { alone: '' } },
    gossip: { lab: 'gossip' },
    hashing: { lab: 'consistent-hashing', groups: { ring: '' } },
    heartbeat: { lab: 'heartbeat' },
    kafka: {
        lab: 'producer-acks',
        groups: { brokers: 'kafka', producer: 'producer' },
        own: () => [{ ...traffic, group: 'producer', setting: 'by_itself', choices: ['true', 'false'] }],
    },
    kv: { lab: 'wal' },
    lamport: { lab: 'lamport-clock', own: () => [{ ...clientTraffic, group: '', setting: 'talk_ms' }] },
    limiter: {
        lab: 'rate-limiting',
        groups: { shared: '' },
        own: () => [
            { kind: 'command', title: 'Send a burst of 8', line: 'do n1 burst 8' },
            { ...traffic, setting: 'shape', choices: ['steady', 'uneven', 'bursts', 'boundary', 'tenants', 'silent'] },
            { kind: 'setting', title: 'Request rate', setting: 'load', min: 1, max: 40, step: 1, unit: '/s' },
        ],
    },
    quorum: { lab: 'quorum' },
    raft: { lab: 'raft' },
    tokenization: { lab: 'tokenization-embeddings' },
    twopc: {
        lab: 'two-phase-commit',
        groups: { bank: 'twopc' },
        own: (client) => [
            { kind: 'command', title: 'Send a payment', line: `do ${client} pay a b=2 c=1` },
            clientTraffic,
        ],
    },
};

// The kinds of control to reuse from the lab. The sandbox's default controls cover all other kinds.
const borrowedKinds = new Set(['setting', 'do', 'command', 'break', 'clock', 'power']);

/** Returns the controls to show for a sandbox run. `running` names the run's protocols, such as "twopc+teller". */
export function sandboxControls(
    running: string,
    protocols: readonly Protocol[],
    labs: readonly Lab[],
    nodes: readonly NodeStatus[],
): Control[] {
    const names = running.split('+');
    const serves = nodes.some((n) => n.clientPort > 0);
    const usual = usualControls(
        protocols.find((p) => p.name === running),
        nodes.length,
        serves,
    );
    // Look up the sandbox by the run's first protocol, which is the main one. For example, "twopc+teller" is two-phase
    // commit with a client.
    const sandbox = sandboxes[names[0] ?? ''];
    if (!sandbox) return usual;

    const client = nodes.find((n) => n.group === 'clients')?.name ?? 'NODE';
    const switches: ControlInit[] = stores.has(names[0] ?? '') ? [storeTraffic] : [];
    const own = [...switches, ...(sandbox.own?.(client) ?? [])].map((c) => create(ControlSchema, c));
    const borrowed = (labs.find((lab) => lab.name === sandbox.lab)?.controls ?? []).flatMap((c) => {
        const group = c.group === '' ? '' : sandbox.groups?.[c.group];
        const replaced = c.kind === 'setting' && own.some((other) => other.setting === c.setting);
        return group === undefined || replaced || !borrowedKinds.has(c.kind) ? [] : [{ ...c, group }];
    });
    const fitting = [...own, ...borrowed].filter((c) => c.group === '' || nodes.some((n) => n.group === c.group));
    return [...fitting, ...usual];
}

/** A lab's sandbox shows its plain commands above the picture, and its other controls under Settings. */
export const isToolbarControl = ({ kind, line }: Control): boolean => kind === 'command' && !/VALUE|NODE/.test(line);
