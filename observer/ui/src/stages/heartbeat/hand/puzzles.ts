import type { Puzzle } from '../../../hand/hand';
import { capitalized, isRunning, nameOf } from '../../../hand/state';
import type { Heartbeats } from '../heartbeat';
import {
    beliefIn,
    cutLink,
    detectionLimitNs,
    hasCrashed,
    isSuspected,
    longSilenceNs,
    seconds,
    serverA,
    serverB,
    serversOf,
    setTimeoutTo,
    silenceNs,
    timeoutNs,
    verdictsOn,
    type State,
} from './servers';

/** Whether the server's current process was already running at this event. */
function survived(s: State, node: number, event: number): boolean {
    const boot = s.cluster.processes[node]?.boot;
    const restart = s.commands.findLast(({ before }) => (before.cluster.processes[node]?.boot ?? boot) !== boot);
    return !hasCrashed(s, node) && (restart?.event ?? 0) < event;
}

interface Silence {
    ns: number;
    outcome: 'tolerated' | 'suspected' | 'crashed';
}

/** The long silences that a command after `since` caused, and that have ended. */
function longSilences(s: State, since: number): Silence[] {
    // A silence starts at the last heartbeat, which comes up to a second before that command.
    const openedAt = s.commands.find(({ event }) => event >= since)?.ns ?? Infinity;
    return serversOf(s).flatMap((node) =>
        (beliefIn(s, node)?.heard ?? []).flatMap(({ at: end }, i, heard): Silence[] => {
            const { at: start = end, event = 0 } = heard[i - 1] ?? {};
            if (end - start < longSilenceNs || start < openedAt - 1e9) return [];
            const afterward = s.commands.find(({ ns }) => ns > end)?.before ?? s;
            const suspected = verdictsOn(s, node).some((v) => v.suspected && v.at > start && v.at <= end);
            const verdict = suspected ? 'suspected' : 'tolerated';
            return [{ ns: end - start, outcome: survived(afterward, node, event) ? verdict : 'crashed' }];
        }),
    );
}

const toleratedSilence = (s: State): Silence | undefined =>
    longSilences(s, 0)
        .filter(({ outcome }) => outcome === 'tolerated')
        .sort((a, b) => a.ns - b.ns)[0];

export const puzzles: Puzzle<Heartbeats>[] = [
    {
        name: 'detect',
        goal: 'Get the monitor to detect a crash.',
        hint: 'Kill a server, and watch its silence grow.',
        solved: (s) =>
            serversOf(s).some((node) => hasCrashed(s, node) && isSuspected(s, node)) &&
            'Nothing told the monitor about the crash. It only noticed that the silence had outlasted its timeout.',
        solution: [`kill n${serverA}`],
    },
    {
        name: 'false-positive',
        goal: 'Cause a false positive. Get the monitor to suspect a server that never crashed, and then to trust it again.',
        hint: 'A paused process is alive, but it sends nothing. A long garbage collection has the same effect.',
        solved(s, since) {
            const node = serversOf(s).find((node) => {
                const [suspicion, retraction] = verdictsOn(s, node).slice(-2);
                return (
                    suspicion?.suspected &&
                    retraction &&
                    retraction.event >= since &&
                    survived(s, node, suspicion.event)
                );
            });
            return (
                node !== undefined &&
                `${capitalized(nameOf(s, node))} was alive all along. A system that had already replaced it would now have two servers doing its job.`
            );
        },
        missed: (s) =>
            serversOf(s).some((node) => isSuspected(s, node) && !hasCrashed(s, node)) &&
            'The suspicion is false, but the monitor has not heard from that server again.',
        solution: [`pause n${serverA}`, `resume n${serverA}`],
    },
    {
        name: 'same-verdict',
        goal: 'Get the same verdict for a dead server and for one that is still sending heartbeats.',
        hint: 'The monitor knows only what reaches it.',
        solved(s) {
            const suspects = serversOf(s).filter((node) => isSuspected(s, node));
            return (
                suspects.some((node) => hasCrashed(s, node)) &&
                suspects.some((node) => isRunning(s, node)) &&
                'The monitor has the same evidence about both servers. No failure detector can tell a crash from a network partition by silence alone.'
            );
        },
        missed: (s) =>
            serversOf(s).every((node) => isSuspected(s, node)) &&
            (serversOf(s).some((node) => isRunning(s, node))
                ? 'Both servers are alive. One of them must be dead.'
                : 'Neither server is sending heartbeats.'),
        solution: [`kill n${serverA}`, cutLink(serverB)],
    },
    {
        name: 'tolerate',
        goal: 'Find one timeout that passes two tests. The monitor must tolerate a pause of 3 seconds, and detect a crash within 10 seconds.',
        hint: 'Choose a timeout between the two. Pause a server for 3 seconds, resume it, and then kill it.',
        solved(s, since) {
            const pause = toleratedSilence(s);
            const detection = serversOf(s)
                .flatMap((node) =>
                    verdictsOn(s, node).filter(
                        ({ event, suspected }) =>
                            suspected &&
                            event >= since &&
                            hasCrashed(s.commands.find((later) => later.event > event)?.before ?? s, node),
                    ),
                )
                .find(({ silent }) => pause && silent > pause.ns && silent <= detectionLimitNs);
            return (
                pause &&
                detection &&
                `The monitor tolerated ${seconds(pause.ns)} of silence, but it needed ${seconds(detection.silent)} to detect the crash. A longer timeout trades detection time for fewer false positives.`
            );
        },
        missed(s, since) {
            const [pause, silence] = [toleratedSilence(s), longSilences(s, since).at(-1)];
            if (pause && timeoutNs(s) > detectionLimitNs)
                return `With this timeout, a crash goes unnoticed for ${seconds(timeoutNs(s))}.`;
            if (pause && timeoutNs(s) < pause.ns)
                return `This timeout would not tolerate your pause of ${seconds(pause.ns)}.`;
            if (pause) return 'The monitor tolerated the pause. It still has to detect a new crash.';
            if (silence?.outcome === 'crashed') return 'That server really crashed. Pause a server instead.';
            return silence && `The silence lasted ${seconds(silence.ns)}, and the monitor did not wait that long.`;
        },
        solution: [
            setTimeoutTo(8),
            `pause n${serverA}`,
            (s) => (silenceNs(s, serverA) >= longSilenceNs ? `resume n${serverA}` : undefined),
            `kill n${serverB}`,
        ],
    },
];
