import type { Hand } from '../../../hand/hand';
import { nameOf } from '../../../hand/state';
import type { Happening } from '../../../model/happening';
import type { Kept } from '../../../wire/gen/cap_pb';
import { isCut } from '../../shared/links';
import {
    isConsistent,
    isStale,
    links,
    operations,
    valueAt,
    waitingAt,
    type Operation,
    type Operations,
    type State,
} from './operations';
import { puzzles } from './puzzles';

function describeCommand(h: Happening, s: State, before: State): string | undefined {
    const changed = links.filter(([a, b]) => isCut(s.stage.cuts, a, b) !== isCut(before.stage.cuts, a, b));
    const states = changed.map(
        ([a, b]) => `The link between replicas ${a} and ${b} ${isCut(s.stage.cuts, a, b) ? 'is cut' : 'works again'}.`,
    );
    const verb = h.event.body.case === 'operator' ? h.event.body.value.command?.verb : undefined;
    if (verb?.case === 'do' && verb.value.verb === 'sync')
        return `${nameOf(s, verb.value.nodes[0] ?? 0)} resends its value to any replica that may lack it.`;
    for (const node of changed.filter(([a, b]) => !isCut(s.stage.cuts, a, b)).flat())
        if (waitingAt(s.stage, node))
            states.push(`Replica ${node} keeps waiting, because its messages were already lost.`);
    return states.join(' ') || undefined;
}

function describeResponse(h: Happening, s: State, done: Operation): string | undefined {
    const name = nameOf(s, done.node);
    if (done.refused) return `${name} timed out without reaching a quorum, so it returned an error.`;
    if (h.type !== 'cap.Answered') return undefined;
    if (done.write)
        return `${name} acknowledged “${done.value}” ${done.consistent ? 'once a quorum had stored it' : 'without waiting for the others'}.`;
    const stale = isStale(s.stage, done) ? ' This is a stale read.' : '';
    return `${name} returned “${done.value}” ${done.consistent ? 'after hearing from a quorum' : 'without asking the others'}.${stale}`;
}

/** Changing the mode restarts all replicas, which one sentence sums up. */
const isChangingMode = ({ commands }: State): boolean =>
    /^set .*(mode|way)=/.test(commands.at(-2)?.line ?? '') && (commands.at(-1)?.line ?? '').startsWith('restart');

function describe(h: Happening, s: State, before: State): string | undefined {
    const name = nameOf(s, h.node);
    if (isConsistent(s.stage) !== isConsistent(before.stage))
        return isConsistent(s.stage)
            ? 'The replicas restart in CP mode, in which every request needs a quorum.'
            : 'The replicas restart in AP mode, in which each one answers on its own.';
    if (h.body === 'operator') return describeCommand(h, s, before);
    if (isChangingMode(s)) return '';
    const operation = s.stage.operations.findLast(({ began, ended }) => began === h.ordinal || ended === h.ordinal);
    if (operation?.ended === h.ordinal) return describeResponse(h, s, operation);
    if (operation?.consistent)
        return `${name} asks the others for the latest ${operation.write ? 'version number, so that it can choose a higher one' : 'value'}. It needs one reply for a quorum.`;
    if (h.body === 'start') return `${name} restarted, and tries to catch up with the others.`;
    const { from } = h.type === 'cap.Kept' ? (h.message as Kept) : { from: 0 };
    return from && from !== h.node
        ? `${name} replaced “${valueAt(before.stage, h.node)}” with the newer “${valueAt(s.stage, h.node)}”.`
        : undefined;
}

export default { reducer: operations, puzzles, explain: describe } satisfies Hand<Operations>;
