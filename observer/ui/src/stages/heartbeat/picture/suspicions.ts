// Builds the labels and table rows that show which peers a node suspects.
import { list, many } from '../../../model/format';
import { Detector } from '../../../wire/gen/heartbeat_pb';
import { roundDuration } from '../../shared/labels';
import { rulesOf, silenceOf, type Belief, type Heartbeats, type Rules } from '../heartbeat';

const [suspected, dead] = [2, 3]; // values of Belief.state

export interface PeerRow {
    peer: number;
    share: number; // The time since the peer's last heartbeat, as a fraction of the timeout.
    text: string;
    suspected: boolean;
}

export const isDeclaredDead = (belief: Belief | undefined): boolean => belief?.state === dead;

export const suspectedPeers = (s: Heartbeats, node: number): number[] =>
    s.nodes.filter((peer) => (s.beliefs[node]?.[peer]?.state ?? 0) >= suspected);

/** Returns alternative labels for a node's suspicions, longest first, so that the caller can pick one that fits. */
export function suspicionLabels(s: Heartbeats, node: number, nameOf: (node: number) => string): string[] {
    const peers = suspectedPeers(s, node);
    const peerNamesInState = (state: number): string[] =>
        peers.filter((peer) => s.beliefs[node]?.[peer]?.state === state).map(nameOf);
    const [names, declared] = [peerNamesInState(suspected), peerNamesInState(dead)];
    if (declared.length > 0) {
        const named = (all: string[]): string => (all.length > 3 ? many(all.length, 'node') : list(all));
        const verdict = `considers ${named(declared)} dead`;
        return names.length === 0
            ? [verdict, `${named(declared)} dead`, `${declared.length} dead`]
            : [
                  `suspects ${named(names)}, ${verdict}`,
                  `${many(names.length, 'suspect')}, ${declared.length} dead`,
                  `${peers.length} silent`,
              ];
    }
    if (names.length === 0) return ['suspects no one'];
    const counts = [`suspects ${many(names.length, 'node')}`, many(names.length, 'suspect')];
    return names.length > 3 ? counts : [`suspects ${list(names)}`, `suspects ${names.join(', ')}`, ...counts];
}

// Returns the timeout according to the node's settings. The node's actual timeout is not shown, because it could give
// away an injected bug that the user is supposed to diagnose.
const fixedTimeout = (rules: Rules): number => (rules.noSlack ? rules.interval : rules.timeout);

/** Returns the label of the detector's timeout or threshold, or '' for a connection-based detector, which has
 * neither. */
export const detectorThresholdLabel = (rules: Rules): string =>
    [`${roundDuration(fixedTimeout(rules))} timeout`, `φ = ${rules.phi}`, 'adaptive timeout'][rules.decides] ?? '';

export function peerRows(s: Heartbeats, node: number, at: number): PeerRow[] {
    const rules = rulesOf(s, node);
    return Object.values(s.beliefs[node] ?? {}).map((belief) => {
        const silence = silenceOf(belief, at);
        const limit = rules.decides === Number(Detector.FIXED) ? fixedTimeout(rules) : belief.limits[rules.decides];
        const heard = silence === undefined ? (belief.heardAt ? '?' : 'not yet') : roundDuration(silence);
        return {
            peer: belief.peer,
            share: limit ? Math.min(1, (silence ?? 0) / limit) : 0,
            text: belief.state === dead ? 'dead' : belief.state === suspected ? 'suspected' : heard,
            suspected: belief.state >= suspected,
        };
    });
}
