import type { Account, Explanation, Trip } from '../../../hand/account';
import type { Hand } from '../../../hand/hand';
import { nameOf } from '../../../hand/state';
import type { Happening } from '../../../model/happening';
import type { Kept } from '../../../wire/gen/cap_pb';
import { isCut } from '../../shared/links';
import {
    changedLinks,
    hasQuorum,
    hueOf,
    isConsistent,
    isStale,
    kindOf,
    labelOf,
    messageHue,
    operations,
    setsMode,
    shouldSurvive,
    valueAt,
    waitingAt,
    writeOf,
    type Operation,
    type Operations,
    type State,
} from './operations';
import { puzzles } from './puzzles';

function explainCommand(h: Happening, s: State, before: State): Explanation {
    const { event, verb, nodes: [node = 0] = [] } = s.commands.at(-1) ?? {};
    if (event === h.ordinal && verb?.case === 'do' && verb.value.verb === 'sync') {
        const what = waitingAt(s.stage, node)
            ? 'the messages of its waiting request'
            : 'its value to any replica that may lack it';
        return { at: `n${node}`, headline: 'Retry', text: `${nameOf(s, node)} resends ${what}.` };
    }
    const accounts = changedLinks(s.stage, before.stage).flatMap(([a, b]): Account[] => {
        const link = `The link between replicas ${a} and ${b}`;
        if (isCut(s.stage.cuts, a, b)) return [{ text: `${link} is cut.` }];
        // A change of mode begins with `heal`, and its restart ends every waiting request.
        const waiting = [a, b].filter((end) => verb?.case !== 'heal' && waitingAt(s.stage, end));
        return [
            { text: `${link} is healed.` },
            ...waiting.map((end) => ({
                at: `n${end}`,
                headline: 'Still waiting',
                text: `Replica ${end} has to resend its lost messages.`,
            })),
        ];
    });
    return accounts.length > 0 ? accounts : undefined;
}

function explainResponse(s: State, done: Operation): Account {
    const name = nameOf(s, done.node);
    if (done.refused)
        return { headline: 'Unavailable', tone: 'bad', text: `${name} had no quorum, so it returned an error.` };
    if (done.write)
        return {
            headline: 'OK',
            tone: 'good',
            text: `${name} acknowledged “${done.value}” ${done.consistent ? 'once a quorum had stored it' : 'without waiting for the others'}.`,
        };
    const text = `${name} returned “${done.value}” ${done.consistent ? 'after hearing from a quorum' : 'without asking the others'}.`;
    return isStale(s.stage, done)
        ? { headline: 'Stale read', tone: 'bad', text }
        : { headline: 'Read', tone: 'good', text };
}

function explainStored(node: number, s: State, before: State): Account {
    const [old, value] = [valueAt(before.stage, node), valueAt(s.stage, node)];
    const text = `${nameOf(s, node)} replaced “${old}” with the newer “${value}”.`;
    const replaced = writeOf(s.stage, old);
    return replaced && shouldSurvive(s.stage, replaced)
        ? { headline: 'Conflict', tone: 'bad', text }
        : { headline: 'Stored', text };
}

/** A link has room for one round trip, so only the history shows the query that precedes a write. */
function tripOf(h: Happening, { stage }: State): Trip | undefined {
    const { body } = h.event;
    if (body.case !== 'receive') return undefined;
    const [{ from }, label = 'ack'] = [body.value, labelOf(h)];
    const trip = { from: `n${from}`, to: `n${h.node}`, label, step: label, hue: messageHue(stage, h) };
    const isReading = (node: number): boolean => stage.operations.findLast((one) => one.node === node)?.write === false;
    switch (kindOf(h)?.case) {
        case 'ask':
            return isReading(from) ? trip : undefined;
        case 'found':
            return isReading(h.node) ? { ...trip, step: 'reply' } : undefined;
        case 'have':
            return waitingAt(stage, h.node) && trip;
        default:
            return trip;
    }
}

/** A lost query gets an arrow only if it leaves its request without a quorum. */
function explainDrop(s: State, from: number, to: number, label: string | undefined): Account | undefined {
    const isQuery = label === 'query';
    if (!label || (isQuery && hasQuorum(s, from))) return undefined;
    const trips = [{ from: `n${from}`, to: `n${to}`, label, step: label, lost: true }];
    const hasSeen = writeOf(s.stage, valueAt(s.stage, from))?.storedAt.includes(to);
    if (isQuery || hasSeen || !isCut(s.stage.cuts, from, to)) return { trips };
    const text = `Replica ${to} did not get ${label}, because link ${[from, to].sort().join('–')} is cut.`;
    return { trips, at: `n${to}`, headline: 'Missed', text };
}

function clientTrip({ stage }: State, { node, ended, write, refused, value }: Operation): Trip {
    const [client, replica, hue] = [`client ${node}/${write ? 'write' : 'read'}`, `n${node}`, hueOf(stage, value)];
    if (!ended) return { from: client, to: replica, label: write ? 'write' : 'read', hue };
    if (refused) return { from: replica, to: client, label: 'error', hue: 'var(--fault)' };
    return { from: replica, to: client, label: write ? 'OK' : `“${value}”`, hue };
}

/** Changing the mode restarts all replicas, which one sentence sums up. */
const isChangingMode = ({ commands }: State): boolean =>
    commands.slice(-2, -1).some(setsMode) && commands.at(-1)?.verb.case === 'restart';

function explain(h: Happening, s: State, before: State): Explanation {
    const [at, name] = [`n${h.node}`, nameOf(s, h.node)];
    if (isConsistent(s.stage) !== isConsistent(before.stage))
        return isConsistent(s.stage)
            ? 'The replicas restart in CP mode, in which every request needs a quorum.'
            : 'The replicas restart in AP mode, in which each one answers on its own.';
    const { from } = h.type === 'cap.Kept' ? (h.message as Kept) : { from: 0 };
    const latest = s.stage.operations.at(-1);
    if (latest?.restores && latest.began > (s.commands.at(-1)?.event ?? 0))
        return latest.began === h.ordinal
            ? `The value is reset to “${latest.value}”, and your moves are repeated.`
            : '';
    if (from && from !== h.node) return { at, ...explainStored(h.node, s, before) };
    if (isChangingMode(s)) return '';
    if (h.body === 'operator') return explainCommand(h, s, before);
    if (h.body === 'start') return { at, headline: 'Restarted', text: `${name} recovered its value from disk.` };
    if (h.event.body.case === 'drop') return explainDrop(s, h.node, h.event.body.value.to, s.stage.sent[h.cause]);
    const trip = tripOf(h, s);
    if (trip) return { trips: [trip] };
    const operation = s.stage.operations.findLast(({ began, ended }) => began === h.ordinal || ended === h.ordinal);
    if (!operation || h.body === 'exit') return undefined;
    const trips = [clientTrip(s, operation)];
    if (operation.ended) return { at, trips, ...explainResponse(s, operation) };
    const text = operation.write
        ? `${name} asks a quorum for the latest version, so it can pick a higher one.`
        : `${name} asks the others for their values, and needs one reply for a quorum.`;
    return operation.consistent ? { at, trips, headline: 'Waiting', text } : { trips };
}

export default { reducer: operations, puzzles, explain, arrowTags: 'label' } satisfies Hand<Operations>;
