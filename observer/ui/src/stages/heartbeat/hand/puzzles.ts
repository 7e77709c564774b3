import type { Puzzle } from '../../../hand/hand';
import { capitalized, isRunning, nameOf } from '../../../hand/state';
import type { Heartbeats } from '../heartbeat';
import {
    beliefIn,
    cutLink,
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

/** The latest silence of a server that ended after `since`, if it was a long one. */
function longSilence(s: State, since: number): { node: number; ns: number; suspected: boolean } | undefined {
    for (const node of serversOf(s)) {
        const heard = beliefIn(s, node)?.heard ?? [];
        const end = heard.findLastIndex(
            ({ at, event }, i) => event >= since && at - (heard[i - 1]?.at ?? at) >= longSilenceNs,
        );
        const [from, to] = [heard[end - 1]?.at, heard[end]?.at];
        if (from === undefined || to === undefined) continue;
        const suspected = verdictsOn(s, node).some(
            (verdict) => verdict.suspected && verdict.at > from && verdict.at <= to,
        );
        return { node, ns: to - from, suspected };
    }
    return undefined;
}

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
        goal: 'Now avoid the false positive. Silence a server for at least 3 seconds and bring it back, without the monitor ever suspecting it.',
        hint: 'The monitor’s timeout must be longer than the silence.',
        solved(s, since) {
            const silence = longSilence(s, since);
            return (
                silence?.suspected === false &&
                `The monitor tolerated ${seconds(silence.ns)} of silence. In exchange, it now needs ${seconds(timeoutNs(s))} to detect a real crash.`
            );
        },
        missed(s, since) {
            const silence = longSilence(s, since);
            return (
                silence?.suspected &&
                `The silence lasted ${seconds(silence.ns)}, and the monitor did not wait that long.`
            );
        },
        solution: [
            setTimeoutTo(30),
            `pause n${serverA}`,
            (s) => (silenceNs(s, serverA) >= longSilenceNs ? `resume n${serverA}` : undefined),
        ],
    },
];
