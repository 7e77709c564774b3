// Records each silence that the monitor has timed, together with its real cause, which the monitor never learns.
import { extend } from '../../../hand/extend';
import type { Happening } from '../../../model/happening';
import { isDead } from '../../../model/processes';
import { Detector, type Gap, type Opinion } from '../../../wire/gen/heartbeat_pb';
import { isCut } from '../../shared/links';
import { heartbeat, monitor, rulesOf, type Heartbeats } from '../heartbeat';

export type Cause = 'crashed' | 'paused' | 'cut off';

export interface Silence {
    node: number;
    from: number; // When the last heartbeat arrived, or when the monitor started.
    to?: number;
    followsHeartbeat: boolean;
    interrupted?: boolean; // The monitor died before the next heartbeat.
    causes: readonly Cause[];
    timeouts: readonly number[]; // Each timeout that was in force before the first suspicion, with the latest one last.
    suspicions: readonly { from: number; to?: number; mistaken: boolean }[];
}

interface Silences {
    current: Readonly<Record<number, Silence>>; // By server. It is empty while the monitor is down.
    past: readonly Silence[]; // Oldest first, without the ordinary gaps between heartbeats.
}
export type Monitoring = Heartbeats & Silences;

const silencesKept = 100;
const overdueIntervals = 1.5;

export const isOverdue = (s: Heartbeats, { from, to, suspicions }: Silence, now: number): boolean =>
    suspicions.length > 0 || (to ?? now) - from > overdueIntervals * rulesOf(s, monitor).interval;

export const isFalsePositive = ({ suspicions }: Silence): boolean => suspicions.some(({ mistaken }) => mistaken);

function causeOf(s: Heartbeats, node: number): Cause | undefined {
    const life = s.truth[node]?.life;
    if (isDead(life)) return 'crashed';
    if (life === 'paused') return 'paused';
    return isCut(s.cuts, monitor, node) ? 'cut off' : undefined;
}

const including = <T>(all: readonly T[], one: T | undefined): readonly T[] =>
    one === undefined || all.at(-1) === one ? all : [...all.filter((other) => other !== one), one];

function withOpinion(silence: Silence, { suspected }: Opinion, ns: number): Silence {
    const earlier = silence.suspicions.map((suspicion) => ({ to: ns, ...suspicion }));
    const mistaken = !silence.causes.includes('crashed');
    return { ...silence, suspicions: suspected ? [...earlier, { from: ns, mistaken }] : earlier };
}

function apply(s: Monitoring, h: Happening): Silences {
    const current: Record<number, Silence> = {};
    let { past } = s;
    const life = s.truth[monitor]?.life;
    const interrupted = life !== 'running' && life !== 'paused';
    for (const node of s.nodes.filter((one) => one !== monitor)) {
        const reports = (type: string): boolean =>
            h.node === monitor && h.type === type && (h.message as Gap | Opinion).peer === node;
        const heard = reports('heartbeat.Gap');
        let silence = s.current[node];
        if (silence && (heard || interrupted)) {
            if (isOverdue(s, silence, h.ns))
                past = [...past.slice(1 - silencesKept), { ...silence, to: h.ns, interrupted }];
            silence = undefined;
        }
        if (interrupted) continue;
        silence ??= { node, from: h.ns, followsHeartbeat: heard, causes: [], timeouts: [], suspicions: [] };
        // The nodes also run other detectors, which decide nothing here.
        if (reports('heartbeat.Opinion') && (h.message as Opinion).detector === Detector.FIXED)
            silence = withOpinion(silence, h.message as Opinion, h.ns);
        const timeout = silence.suspicions.length === 0 ? rulesOf(s, monitor).timeout : undefined;
        const causes = including(silence.causes, causeOf(s, node));
        current[node] = { ...silence, causes, timeouts: including(causes.length ? silence.timeouts : [], timeout) };
    }
    return { current, past };
}

export const reducer = extend<Heartbeats, Silences>(heartbeat, { initial: { current: {}, past: [] }, apply });
