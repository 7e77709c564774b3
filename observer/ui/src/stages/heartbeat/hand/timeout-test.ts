// Tests a timeout by killing server B while server A goes through pauses of different lengths.
import { series } from '../../../hand/hand';
import { isRunning } from '../../../hand/state';
import { monitor } from '../heartbeat';
import {
    hasCrashed,
    isHeard,
    isLinkCut,
    isPaused,
    latestNs,
    repairLink,
    serverA,
    serverB,
    servers,
    silenceNs,
    type State,
} from './servers';
import { isFalsePositive, type Monitoring, type Silence } from './silences';

// Like garbage collections, most pauses are short, but one is much longer. Each lasts at least this long.
export const pausesNs = [1e9, 3e9, 2e9, 6e9];
const restNs = 1e9;

const repairs = (s: State): string[] => [
    ...servers.filter((node) => hasCrashed(s, node)).map((node) => `restart n${node}`),
    ...servers.filter((node) => isPaused(s, node)).map((node) => `resume n${node}`),
    ...servers.filter((node) => isLinkCut(s, node)).map(repairLink),
];

export const testTimeout = series<Monitoring>((s, start) => {
    if (s === start && repairs(s).length > 0) return repairs(s);
    const given = s.commands.slice(start.commands.length + repairs(start).length);
    const latest = given.at(-1);
    if (!latest)
        return servers.every((node) => isHeard(s, node)) ? [`kill n${serverB}`, `pause n${serverA}`] : undefined;
    const pauses = given.filter(({ verb }) => verb.case === 'pause').length;
    const isDisturbed =
        pauses === 0 ||
        !isRunning(s, monitor) ||
        given.slice(1).some(({ verb }) => verb.case !== 'pause' && verb.case !== 'resume');
    if (isPaused(s, serverA))
        return isDisturbed || silenceNs(s, serverA) >= (pausesNs[pauses - 1] ?? 0) ? `resume n${serverA}` : undefined;
    if (isDisturbed || pauses >= pausesNs.length) return null;
    return isHeard(s, serverA) && latestNs(s) - latest.ns >= restNs ? `pause n${serverA}` : undefined;
});

export interface Score {
    falsePositives: number;
    longestPauseNs: number;
    detectionNs: number;
}

/** Returns the latest result of a timeout that has faced a crash, and pauses as long as those of the test. */
export function scoreOf({ stage }: State, timeout: number): Score | undefined {
    const faced = [...stage.past, ...Object.values(stage.current)].filter(({ timeouts }) =>
        timeouts.every((one) => one === timeout),
    );
    const lengthOf = ({ from, to = from }: Silence): number => to - from;
    const crash = faced.findLast(
        (silence) => silence.followsHeartbeat && silence.suspicions.length > 0 && !isFalsePositive(silence),
    );
    const survived = faced.filter(({ to, interrupted, causes }) => to && !interrupted && !causes.includes('crashed'));
    const pauses = survived
        .map((_, first) => survived.slice(first, first + pausesNs.length))
        .findLast((run) => pausesNs.every((ns, i) => run[i] && lengthOf(run[i]) >= ns));
    if (!crash?.suspicions[0] || !pauses) return undefined;
    return {
        falsePositives: pauses.filter(isFalsePositive).length,
        longestPauseNs: Math.max(...pauses.map(lengthOf)),
        detectionNs: crash.suspicions[0].from - crash.from,
    };
}
