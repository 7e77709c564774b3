import type { Puzzle } from '../../../hand/hand';
import { capitalized, isRunning, nameOf } from '../../../hand/state';
import { many } from '../../../model/format';
import {
    cutLink,
    hasCrashed,
    isLinkCut,
    isSuspected,
    seconds,
    serverA,
    serverB,
    servers,
    setTimeoutTo,
    timeoutNs,
    type State,
} from './servers';
import { isFalsePositive, type Monitoring } from './silences';
import { scoreOf, testTimeout } from './timeout-test';

const longestTimeoutNs = 5e9;

const isMistaken = (s: State, node: number): boolean =>
    isSuspected(s, node) && !!s.stage.current[node]?.suspicions.at(-1)?.mistaken;

export const puzzles: Puzzle<Monitoring>[] = [
    {
        name: 'detect',
        goal: 'Kill a server, and watch the monitor detect the crash.',
        hint: 'Each heartbeat restarts the timeout, so it can expire only when the heartbeats stop.',
        solved: (s) =>
            servers.some((node) => isSuspected(s, node) && !isMistaken(s, node)) &&
            'Nothing told the monitor about the crash. It only noticed that the silence had outlasted its timeout.',
        solution: [`kill n${serverA}`],
    },
    {
        name: 'false-positive',
        goal: 'Cause a false positive. Get the monitor to suspect a server that never crashed, and then to trust it again.',
        hint: 'A paused process is alive, but it sends nothing. A long garbage collection has the same effect.',
        solved(s) {
            const node = s.stage.past.find(
                (silence) => isFalsePositive(silence) && !silence.interrupted && !silence.causes.includes('crashed'),
            )?.node;
            return (
                node !== undefined &&
                `${capitalized(nameOf(s, node))} was alive all along. A system that had already replaced it would now have two servers doing its job.`
            );
        },
        missed: (s) =>
            servers.some((node) => isMistaken(s, node) && !hasCrashed(s, node)) &&
            'The suspicion is false, but the monitor has not heard from that server again.',
        solution: [`pause n${serverA}`, `resume n${serverA}`],
    },
    {
        name: 'same-verdict',
        goal: 'Make the monitor suspect both a dead server and a server that is still sending heartbeats.',
        hint: 'The monitor knows only what reaches it.',
        solved(s) {
            const suspects = servers.filter((node) => isSuspected(s, node));
            return (
                suspects.some((node) => hasCrashed(s, node)) &&
                suspects.some((node) => isRunning(s, node) && isLinkCut(s, node)) &&
                'The monitor has the same evidence about both servers. No failure detector can tell a crash from a network partition by silence alone.'
            );
        },
        missed: (s) =>
            servers.every((node) => isSuspected(s, node)) &&
            (servers.some((node) => isRunning(s, node))
                ? 'Both servers are alive. One of them must be dead.'
                : 'Neither server is sending heartbeats.'),
        solution: [`kill n${serverA}`, cutLink(serverB)],
    },
    {
        name: 'tolerate',
        goal: 'Find a timeout that detects a crash in under 6 seconds, but causes at most one false positive in the test’s four pauses.',
        hint: 'Test any timeout to see how long the pauses are. Then move the line past most of them, and test again.',
        solved(s) {
            const score = scoreOf(s, timeoutNs(s));
            return (
                score &&
                score.falsePositives <= 1 &&
                timeoutNs(s) <= longestTimeoutNs &&
                `Detection took ${seconds(score.detectionNs)}, and a pause of ${seconds(score.longestPauseNs)} still looked like a crash. Real pauses have no upper limit, so every timeout trades detection time against false positives.`
            );
        },
        missed(s) {
            const score = scoreOf(s, timeoutNs(s));
            if (!score) return false;
            return timeoutNs(s) > longestTimeoutNs
                ? `The crash went unnoticed for ${seconds(score.detectionNs)}.`
                : `This timeout caused ${many(score.falsePositives, 'false positive')}.`;
        },
        solution: [setTimeoutTo(5), testTimeout],
    },
];
