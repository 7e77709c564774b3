// The layout of the main picture: servers on the left, and one panel per failure detector on the right. A panel has
// a lane for each server, in which time runs from left to right.
import { isDead } from '../../../model/processes';
import { clamp, isNarrow } from '../../shared/geometry';
import { droppedOn, monitor, rulesOf, type Belief, type Heartbeats, type Verdict } from '../heartbeat';

const ms = 1e6;
const secondMonitor = 5;

export interface Detector {
    watcher: number;
    kind: number; // 0 is the fixed timeout, and 1 is phi accrual
}

export interface Row extends Detector {
    peer: number;
    y: number;
}

export interface Panel extends Detector {
    top: number;
    height: number;
    rows: Row[];
}

export interface Layout {
    small: boolean;
    roomy: boolean; // there is space for labels above and below each lane
    font: number;
    disc: { x: number; r: number };
    box: { left: number; right: number };
    left: number; // the left edge of the lanes
    right: number;
    half: number; // half the height of a lane
    panels: Panel[];
    servers: { peer: number; y: number }[];
}

/** The period that a lane shows, in ns. */
export interface Period {
    from: number;
    to: number;
}

/** Formats a duration in milliseconds if it is under a second, and otherwise in seconds. The captions do the same. */
export function formatDuration(ns: number): string {
    return ns < 999.5 * ms ? `${Math.round(ns / ms)} ms` : `${Number((ns / 1e9).toFixed(1))} s`;
}

/** Returns the servers that `show` lists, or the first four if it lists none. The monitor is excluded. */
export function visiblePeers(s: Heartbeats, show: ReadonlySet<string>): number[] {
    const all = s.nodes.filter((node) => node !== monitor);
    const named = all.filter((node) => show.has(`n${node}`));
    return named.length > 0 ? named : all.slice(0, 4);
}

export function visibleDetectors(s: Heartbeats, show: ReadonlySet<string>): Detector[] {
    if (show.has('both-detectors')) return [0, 1].map((kind) => ({ watcher: monitor, kind }));
    if (show.has('own-monitor')) return [{ watcher: secondMonitor, kind: 0 }];
    const watchers = show.has('second-monitor') ? [monitor, secondMonitor] : [monitor];
    return watchers.map((watcher) => ({ watcher, kind: rulesOf(s, watcher).decides }));
}

/** Set `low` for a picture with little height, to get smaller margins. */
export function layoutLanes(
    width: number,
    height: number,
    detectors: Detector[],
    peers: number[],
    low = false,
): Layout {
    const small = isNarrow(width);
    const [margin, gap, title] = small ? [6, 8, 26] : low ? [6, 8, 34] : [24, 24, 50];
    const count = Math.max(1, peers.length);
    const room = height - 2 * margin - gap * (detectors.length - 1);
    const pitch = Math.min((room / detectors.length - title) / count, small ? 170 : 270);
    const panelHeight = title + pitch * count;
    const first = margin + (room - panelHeight * detectors.length) / 2;
    const roomy = pitch >= (small || low ? 72 : 110);
    const panels = detectors.map((detector, i) => {
        const top = first + i * (panelHeight + gap);
        const rows = peers.map((peer, k) => ({
            ...detector,
            peer,
            y: top + title + pitch * (k + (roomy || (low && !small) ? 0.48 : 0.62)),
        }));
        return { ...detector, top, height: panelHeight, rows };
    });
    const box = { left: small ? 104 : Math.round(width * 0.3), right: width - margin };
    const padding = small ? 9 : 24;
    return {
        small,
        roomy,
        font: small ? 13 : width < 860 || pitch < 130 ? 15 : 19,
        disc: { x: small ? 38 : Math.max(56, box.left * 0.28), r: clamp(12, pitch * 0.22, small ? 21 : 40) },
        box,
        left: box.left + padding,
        right: box.right - padding,
        half: clamp(7, pitch * 0.16, small ? 22 : 40),
        panels,
        // A server has a lane in every panel, so draw it at the average height of its lanes.
        servers: peers.map((peer, k) => ({
            peer,
            y: panels.reduce((sum, panel) => sum + (panel.rows[k]?.y ?? 0), 0) / panels.length,
        })),
    };
}

/** Returns the time range to draw. In a live run, `end` is the current time. In a replay, it is the end of the scene,
 * so that the lanes do not scroll. */
export function visiblePeriod(s: Heartbeats, show: ReadonlySet<string>, end: number): Period {
    const { timeout, interval } = rulesOf(s, monitor);
    const periodNearEnd = (span: number, ahead: number): Period => ({ from: end + ahead - span, to: end + ahead });
    if (show.has('false-positives') && s.degradedAt > 0) {
        const from = Math.max(s.degradedAt - 3 * interval, end - 250 * interval);
        return { from, to: Math.max(from + 20 * interval, end + interval) };
    }
    // Show packet loss over the same duration as a crash, so that both lanes share a time scale.
    if (show.has('losses') && s.degradedAt > 0)
        return { from: s.degradedAt - 0.35 * timeout, to: s.degradedAt + 1.25 * timeout };
    if (show.has('own-monitor')) {
        // Every attempt starts at the same place and has the same scale, so that the reader can compare them.
        const crash =
            Math.max(
                ...visiblePeers(s, show).map((peer) => (isDead(s.truth[peer]?.life) ? (s.truth[peer]?.since ?? 0) : 0)),
            ) || end;
        return { from: crash - 3 * interval, to: crash + 10 * interval };
    }
    if (show.has('two-primaries')) return periodNearEnd(3.6 * timeout, 0.05 * timeout);
    if (show.has('timers')) return periodNearEnd(2.5 * timeout, 1.05 * timeout);
    if (show.has('detection') || show.has('tolerated')) return periodNearEnd(1.6 * timeout, 0.12 * timeout);
    return show.has('silence') ? periodNearEnd(2.8 * timeout, 0.05 * timeout) : periodNearEnd(12 * interval, interval);
}

/** Returns the time range to draw in a sandbox. Attempts have the same scale, unless a fault prolongs one. */
export function sandboxPeriod(at: number, attemptStart: number | undefined): Period {
    const span = 3000 * ms;
    const to = Math.max(at + 100 * ms, attemptStart === undefined ? 0 : attemptStart + span - 400 * ms);
    return { from: attemptStart === undefined ? to - span : Math.max(attemptStart - 400 * ms, to - 2 * span), to };
}

/** Returns the period in which a suspected server fell silent, once `usual` has scrolled past it. */
export function pinnedPeriod(belief: Belief | undefined, timeout: number, usual: Period): Period | undefined {
    const verdict = belief?.verdicts.findLast(({ detector }) => detector === 0);
    // A lane draws the current timeout, so it cannot show a suspicion that had another one.
    if (!belief || !verdict?.suspected || Math.abs(verdict.at - belief.heardAt - timeout) > 50 * ms) return undefined;
    const from = belief.heardAt - 250 * ms;
    return from < usual.from ? { from, to: from + usual.to - usual.from } : undefined;
}

/** Returns the period around a server's earlier crash, shifted so that it lines up with the other lanes. */
export function earlierCrashPeriod(
    s: Heartbeats,
    show: ReadonlySet<string>,
    row: Row,
    usual: Period,
): Period | undefined {
    const truth = s.truth[row.peer];
    const beliefs = s.beliefs[row.watcher];
    if (!truth || !isDead(truth.life)) return undefined;
    if (show.has('rule')) {
        const { timeout } = rulesOf(s, monitor);
        return { from: truth.since - 0.4 * timeout, to: truth.since + 1.2 * timeout };
    }
    const { silenced } = s;
    if (!show.has('earlier-crash') || !silenced || silenced.node === row.peer) return undefined;
    const last = beliefs?.[silenced.node]?.heard.findLast((beat) => beat.at <= silenced.at + s.delay);
    const shift = (beliefs?.[row.peer]?.heardAt ?? 0) - (last?.at ?? 0);
    return last && { from: usual.from + shift, to: usual.to + shift };
}

export interface Suspicion extends Period {
    lastBeat: number; // When the last heartbeat before the suspicion arrived.
    over: boolean;
}

/** Returns the periods in which a detector suspected a peer. For a fixed timeout, past suspicions are inferred from the
 * gaps between heartbeats, because their events may be missing after a seek. */
export function suspicionPeriods(
    s: Heartbeats,
    { watcher, kind, peer }: Detector & { peer: number },
    at: number,
): Suspicion[] {
    const belief = s.beliefs[watcher]?.[peer];
    if (!belief) return [];
    const { timeout } = rulesOf(s, watcher);
    const past = belief.heard.flatMap((beat, i): Suspicion[] => {
        const to = belief.heard[i + 1]?.at ?? 0;
        const isOwn = (v: Verdict): boolean => v.detector === kind && v.suspected && v.at > beat.at && v.at <= to;
        const from = kind === 0 ? beat.at + timeout : (belief.verdicts.find(isOwn)?.at ?? Infinity);
        return from < to ? [{ from, to, lastBeat: beat.at, over: true }] : [];
    });
    if (((belief.suspectedBy >> kind) & 1) === 0) return past;
    const from = Math.min(at, belief.heardAt + (belief.limits[kind] ?? 0));
    return [...past, { from, to: at, lastBeat: belief.heardAt, over: false }];
}

/** Returns the suspicions in a sandbox. There the timeout can change and the monitor can stop, so reported times take
 * precedence over inferred ones. A finished suspicion is inferred only if it began after `since`. */
export function sandboxSuspicions(
    s: Heartbeats,
    row: Detector & { peer: number },
    at: number,
    since: number,
): Suspicion[] {
    const { heard = [], verdicts = [] } = s.beliefs[row.watcher]?.[row.peer] ?? {};
    const reported = verdicts
        .filter(({ detector }) => detector === row.kind)
        .flatMap(({ at: from, suspected }, i, own): Suspicion[] => {
            if (!suspected) return [];
            const to = Math.min(own[i + 1]?.at ?? Infinity, heard.find((beat) => beat.at > from)?.at ?? Infinity);
            const lastBeat = heard.findLast((beat) => beat.at < from)?.at ?? 0;
            return [{ from, to: Math.min(to, at), lastBeat, over: to < Infinity }];
        });
    const inferred = suspicionPeriods(s, row, at).filter(
        (one) => (!one.over || one.from > since) && !reported.some(({ lastBeat }) => lastBeat === one.lastBeat),
    );
    return [...reported, ...inferred].sort((a, b) => a.from - b.from);
}

/**
 * Returns when the monitor reported a suspicion. Captions quote this time, which is slightly later than the deadline.
 */
export function suspicionReportTime(belief: Belief | undefined, kind: number, suspicion: Suspicion): number {
    const report = belief?.verdicts.find((v) => v.detector === kind && v.suspected && v.at > suspicion.lastBeat);
    return report?.at ?? suspicion.from;
}

/**
 * Returns the first server that the monitor has not suspected. The picture calls it the primary, although the protocol
 * has no such role.
 */
export function hypotheticalPrimary(s: Heartbeats, peers: number[], at: number): number | undefined {
    return peers.find((peer) => suspicionPeriods(s, { watcher: monitor, kind: 0, peer }, at).length === 0);
}

/** Returns the times at which the lost heartbeats should have arrived. */
export function lostHeartbeatTimes(s: Heartbeats, row: Row): number[] {
    const heard = s.beliefs[row.watcher]?.[row.peer]?.heard ?? [];
    const { interval } = rulesOf(s, row.watcher);
    const skipped = heard.flatMap((beat) =>
        Array.from({ length: Math.min(beat.missed, 20) }, (_, k) => beat.at - (k + 1) * interval),
    );
    const due = droppedOn(s, row.peer, row.watcher).map((ns) => ns + s.delay);
    return [...skipped, ...due.filter((ns) => ns > (heard.at(-1)?.at ?? 0))];
}

/** Returns the first gap between heartbeats that packet loss caused. `length` is its duration as a whole multiple of
 * the heartbeat interval, in nanoseconds, or 0 if the gap has not ended. */
export function findLossGap(
    s: Heartbeats,
    row: Detector & { peer: number },
    at: number,
): (Period & { length: number }) | undefined {
    const heard = s.beliefs[row.watcher]?.[row.peer]?.heard ?? [];
    if (s.degradedAt === 0) return undefined;
    const next = heard.find((beat) => beat.at > s.degradedAt && beat.missed > 0);
    const before = heard.findLast((beat) => !next || beat.at < next.at);
    const length = next ? (next.missed + 1) * rulesOf(s, row.watcher).interval : 0;
    return before && { from: before.at, to: next?.at ?? at, length };
}

/** Returns the gaps in which at least one heartbeat was missed, plus the period since the last heartbeat. */
export function silentPeriods(belief: Belief | undefined, at: number, interval: number): Period[] {
    const heard = belief?.heard ?? [];
    return heard.flatMap((beat, i) => {
        const to = heard[i + 1]?.at ?? at;
        return i === heard.length - 1 || to - beat.at > 1.8 * interval ? [{ from: beat.at, to }] : [];
    });
}

/** What is wrong with a server or its links, as a short label. */
export function faultLabel(s: Heartbeats, peer: number): string {
    const truth = s.truth[peer];
    if (isDead(truth?.life)) return 'killed';
    if (truth?.life === 'paused') return 'paused';
    const fault = truth?.linkFault;
    if (fault === 'cut' || fault?.cut) return 'cut off';
    if (fault?.loss) return fault.loss === 1 ? 'packet loss' : `${Math.round(fault.loss * 100)}% loss`;
    // Ignore the baseline delay on all links, which exists only to make heartbeats visible in flight.
    if (fault?.delayNs && Number(fault.delayNs) !== s.delay) return 'delayed';
    return fault?.jitterNs ? 'jitter' : '';
}

/**
 * Returns the lane whose heartbeat or verdict belongs to a monitor's event. The event may be another one of the same
 * step, such as the receipt of the heartbeat, so the closest event at the same time decides.
 */
export function laneOfEvent<Lane extends Pick<Row, 'watcher' | 'peer'>>(
    s: Heartbeats,
    lanes: readonly Lane[],
    { event, node, ns }: { event: number; node: number; ns: number },
): Lane | undefined {
    const candidates = lanes.flatMap((lane) => {
        const belief = s.beliefs[lane.watcher]?.[lane.peer];
        return [...(belief?.heard ?? []), ...(belief?.verdicts ?? [])]
            .filter((one) => one.event === event || (lane.watcher === node && one.at === ns))
            .map((one) => ({ lane, distance: Math.abs(one.event - event) }));
    });
    return candidates.sort((a, b) => a.distance - b.distance)[0]?.lane;
}
