// Formats the values, timestamps and notes that the picture shows for one key.
import { many } from '../../../model/format';
import { Kind } from '../../../wire/gen/eventual_pb';
import { processLabel } from '../../shared/cluster';
import { roundDuration } from '../../shared/labels';
import { isCut } from '../../shared/links';
import { haveSameState, readValue } from '../state-grid';
import type { Entry } from '../key-state';
import type { ClientResponse, Eventual, Flight } from '../eventual';

export type View = 'register' | 'counter' | 'tickets' | 'title' | 'set' | 'majority' | 'coordinated';

export const keys: Record<View, string> = {
    register: 'plain',
    counter: 'likes',
    tickets: 'tickets',
    title: 'title',
    set: 'tags',
    majority: 'seat',
    coordinated: 'sold',
};

/** A merge cannot be undone, so the hands-on step repeats the counter's likes on a new key after every attempt. */
export const keyOf = (s: Eventual, view: View): string =>
    (view === 'counter' && Object.keys(s.confirmed).findLast((key) => key.startsWith('likes-again-'))) || keys[view];

export interface Note {
    text: string;
    tone: 'good' | 'bad' | '';
}

/** Returns each replica's contribution to a counter. */
export const countsPerReplica = (s: Eventual, entries: readonly Entry[] = []): number[] =>
    s.members.map((node) => entries.reduce((sum, p) => sum + (p.by === node ? p.sum : 0), 0));

/** Formats an entry's timestamp in seconds. A hybrid logical clock can produce a timestamp just after another entry's.
 * The two would look equal, so the later one is shown as, for example, "1.250 + 1 tick". */
export function timestampLabel(s: Eventual, key: string, entry: Entry, withTicks = true): string {
    if (entry.time <= 1e6) return `${entry.time}`; // A value this small comes from a logical clock, so it has no unit.
    const seen = Object.values(s.states).flatMap((of) => [...(of[key]?.entries ?? []), ...(of[key]?.removed ?? [])]);
    const earlier = seen.filter((p) => p.time < entry.time && entry.time - p.time < 1000);
    const base = earlier.sort((a, b) => a.time - b.time)[0];
    const seconds = ((s.written[(base ?? entry).id] ?? entry.time) / 1e9).toFixed(3);
    return base && withTicks ? `${seconds} + ${many(entry.time - base.time, 'tick')}` : `${seconds} s`;
}

/** The key of the user's latest command, or else the first key that was written. */
export const currentKey = (s: Eventual): string =>
    s.focusedKey || (Object.values(s.states).flatMap((byKey) => Object.keys(byKey))[0] ?? '');

export function valueLabel(s: Eventual, key: string, node: number): string {
    const value = s.states[node]?.[key]?.value;
    return value ? `${key} = ${value}` : 'no value';
}

/** Compares the running replicas, because a replica that is killed or paused cannot catch up. */
export function convergenceNote(s: Eventual, key: string): Note {
    const running = s.members.filter((node) => !processLabel(s.processes[node]));
    const [first = 0] = running;
    if (!running.some((node) => s.states[node]?.[key]) || running.length < 2) return { text: '', tone: '' };
    const subject = running.length < s.members.length ? 'The running replicas' : 'The replicas';
    if (running.every((node) => haveSameState(s, key, node, first)))
        return { text: `${subject} have converged.`, tone: running.length < s.members.length ? '' : 'good' };
    const lookAlike = running.every((node) => readValue(s, key, node) === readValue(s, key, first));
    return { text: `${subject} ${lookAlike ? 'have seen different writes' : 'differ'}.`, tone: '' };
}

/** Formats the state behind a replica's value: a register's timestamp, or a counter's per-replica counts. */
export function stateLabel(s: Eventual, key: string, node: number, nameOf: (node: number) => string): string {
    const { kind, entries = [] } = s.states[node]?.[key] ?? {};
    if (kind === Kind.COUNTER)
        return entries
            .toSorted((a, b) => a.by - b.by)
            .map((entry) => `${entry.sum} via ${nameOf(entry.by)}`)
            .join(', ');
    const [write] = entries;
    return kind === Kind.LATEST && write ? `timestamp ${timestampLabel(s, key, write)}` : '';
}

export function displayedValue(s: Eventual, view: View, node: number): { value: string; unit: string } {
    const value = readValue(s, keyOf(s, view), node, Kind.COUNTER);
    const isEmpty = !s.states[node]?.[keyOf(s, view)]?.value;
    if (view === 'title') return { value: isEmpty ? '–' : value, unit: '' };
    if (view === 'set') return { value: `{${isEmpty ? '' : value}}`, unit: '' };
    // Show an isolated replica of the strongly consistent store as unavailable, because it cannot reach a majority.
    if (view === 'coordinated' && s.majority.members.every((other) => other === node || isCut(s.cuts, node, other)))
        return { value: '', unit: 'unavailable' };
    if (view === 'tickets' || view === 'coordinated') return { value: isEmpty ? '0' : value, unit: 'sold' };
    const [one, several] = view === 'majority' ? ['ticket', 'tickets'] : ['like', 'likes'];
    return isEmpty ? { value: '0', unit: several } : { value, unit: value === '1' ? one : several };
}

function likeCounterStatus(s: Eventual, key: string, node: number): Note | undefined {
    const copy = s.states[node]?.[key];
    const response = s.userResponses[node]?.key === key ? s.userResponses[node] : undefined;
    const discarded = copy?.removed.findLast((p) => p.by === node && Number(p.word) > Number(copy.value));
    if (discarded) return { text: `overwritten (was ${discarded.word})`, tone: 'bad' };
    const hasWon = s.members.some((other) => {
        const theirs = s.states[other]?.[key];
        return theirs?.entries[0]?.by === node && theirs.removed.some((p) => Number(p.word) > Number(theirs.value));
    });
    if (hasWon) return { text: 'latest timestamp', tone: 'good' };
    if (Object.keys(s.before).length === 0) {
        if (response?.kind === 'told')
            return copy?.value
                ? { text: 'now up to date', tone: 'good' }
                : { text: `stale read returned ${response.text || 0}`, tone: 'bad' };
        return response && { text: 'acknowledged your like', tone: 'good' };
    }
    const localCount = (of = copy): number =>
        of?.entries.find((p) => p.by === node)?.[of.kind === Kind.COUNTER ? 'sum' : 'count'] ?? 0;
    const before = s.before[node]?.[key];
    const added =
        copy?.kind === Kind.COUNTER
            ? localCount() - (before ? localCount(before) : 0)
            : Number(copy?.value) - Number(before?.value);
    return before && added > 0 && s.cuts.size > 0
        ? { text: `accepted ${added} more ${added === 1 ? 'like' : 'likes'}`, tone: 'good' }
        : undefined;
}

/** Returns the last message on each link that has changed its receiver's state since `fromNs`, unless the receiver has
 * since replaced everything that the message carried. */
export function decisiveMessages(s: Eventual, key: string, fromNs: number): Flight[] {
    const flights = s.merges.flatMap((m) => (m.key === key && m.at >= fromNs && m.flight) || []);
    return [...new Map(flights.map((f) => [`${f.from} ${f.to}`, f])).values()].filter((f) => {
        const held = s.states[f.to]?.[key]?.entries ?? [];
        return f.entries[key]?.some((sent) => held.some(({ by, count }) => by === sent.by && count === sent.count));
    });
}

/** Says whether a merge since `fromNs` has replaced the replica's total with another replica's that is no higher. */
export function overwrittenNote(s: Eventual, node: number, fromNs: number, withTimestamp: boolean): Note | undefined {
    const winner = s.states[node]?.[keys.register]?.entries[0];
    if (!winner || winner.by === node) return undefined;
    const [lost] = s.merges
        .flatMap((m) => (m.node === node && m.key === keys.register && m.at >= fromNs && m.replaced) || [])
        .filter((old) => old.by !== winner.by && Number(old.word) >= Number(winner.word))
        .sort((a, b) => Number(b.word) - Number(a.word));
    if (!lost) return undefined;
    const timestamp = timestampLabel(s, keys.register, lost, false);
    return {
        text: withTimestamp ? `overwritten: ${lost.word} at ${timestamp}` : `overwritten (was ${lost.word})`,
        tone: 'bad',
    };
}

/** Describes how the last message that a replica received changed its count of likes. */
export function mergeNote(s: Eventual, node: number): Note {
    const before = s.deliveries[node]?.before[keyOf(s, 'counter')]?.value ?? 0;
    const gained = Number(readValue(s, keyOf(s, 'counter'), node)) - Number(before);
    return gained > 0 ? { text: `learned of ${many(gained, 'like')}`, tone: 'good' } : { text: 'no change', tone: '' };
}

/** The last reply that a replica gave to the client drawn beside it. */
export function clientReply(s: Eventual, view: View, node: number): (Note & { at: number }) | undefined {
    const response = s.responses[node]?.key === keyOf(s, view) ? s.responses[node] : undefined;
    const note = response && replyNote(response, view);
    return note && { ...note, at: response.at };
}

function replyNote(response: ClientResponse, view: View): Note | undefined {
    if (response.kind === 'refuses') return { text: 'error', tone: 'bad' };
    if (response.kind === 'condition failed') return { text: 'sold out', tone: '' };
    if (view === 'register') {
        if (response.kind === 'told')
            return response.text
                ? { text: many(Number(response.text), 'like'), tone: 'good' }
                : { text: '0 likes', tone: 'bad' };
        return { text: 'OK', tone: 'good' };
    }
    return response.kind === 'confirmed' && response.text !== '0' ? { text: 'ticket', tone: 'good' } : undefined;
}

/** Returns a note that summarizes the client requests that a replica has served. */
export function replicaNote(s: Eventual, view: View, node: number): Note | undefined {
    const key = keyOf(s, view);
    const copy = s.states[node]?.[key];
    const response = s.responses[node]?.key === key ? s.responses[node] : undefined;
    switch (view) {
        case 'register':
        case 'counter':
            return likeCounterStatus(s, key, node);
        case 'tickets':
            return copy?.entries.some((p) => p.by === node) ? { text: 'sold a ticket', tone: 'good' } : undefined;
        case 'title': {
            const discarded = copy?.removed.findLast((p) => p.by === node && p.time > 0);
            if (s.skews[node])
                return {
                    text: `clock is ${roundDuration(Math.abs(s.skews[node]))} ${s.skews[node] > 0 ? 'ahead' : 'behind'}`,
                    tone: 'bad',
                };
            return discarded && copy?.entries[0]?.by !== node && discarded === copy?.removed.at(-1)
                ? {
                      text: `${discarded.word} lost (${timestampLabel(s, key, discarded, false)})`,
                      tone: 'bad',
                  }
                : undefined;
        }
        case 'set':
            return undefined;
        case 'coordinated':
            if (response?.kind === 'refuses') return { text: 'no majority', tone: 'bad' };
            if (response?.kind === 'asks') return { text: 'waits for a majority', tone: '' };
            if (response?.kind === 'condition failed') return { text: 'seat already taken', tone: '' };
            return response?.text === '1' ? { text: 'sold the ticket', tone: 'good' } : undefined;
        case 'majority':
            if (response?.kind === 'refuses') return { text: 'refused its buyer', tone: 'bad' };
            if (response?.kind === 'asks') return { text: 'waits for a majority', tone: '' };
            if (response?.text !== '0') return undefined;
            return response.kind === 'told'
                ? { text: 'replied “sold out”', tone: '' }
                : { text: 'sold the ticket', tone: 'good' };
    }
}
