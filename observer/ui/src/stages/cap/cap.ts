// The stage of the CAP theorem as a fold over events: what each replica holds, what clients asked and were told, and
// whether that was old. All times in nanoseconds of cluster time.
import { Outcome, type Asks, type NodeView as CallerView, type Told } from '../../wire/gen/caller_pb';
import { Way, type Copy, type Kept, type Message, type NodeView } from '../../wire/gen/cap_pb';
import type { BodyOf } from '../shared/events';
import type { Message as RaftMessage } from '../../wire/gen/raft_pb';
import type { Happening } from '../../model/happening';
import type { Reducer } from '../../model/fold';
import { afterLife, lifeKinds, unborn, type Process } from '../../model/processes';
import { afterCommand, type Cuts } from '../shared/links';
import { betweenMembers, toFollowers, written, type Errand, type Save } from './agreed';
import { arrive, depart, isOver, mannerOf, wish, type Flight, type Manner } from './flights';

export interface Store {
    members: readonly number[];
    way: Way;
    primary: number; // 0: there is none
}

/** One question of a client to one replica, and what it was told. */
export interface Talk {
    client: number;
    number: number;
    replica: number;
    saves: boolean;
    value: string; // that it saves, or was told
    newest: string; // confirmed by that store before it asked; '': none
    rank: number; // how many were confirmed by then
    asked: number;
    told: number; // 0: not yet
    refused: boolean; // or there was no answer
    old: boolean;
    usual: number; // how long messages took then
    confirmed: number; // event: that the newest was
    event: number; // its own newest
}

/** The time between two changes of what is cut. */
export interface Episode {
    at: number;
    cut: boolean;
    held: Cap['held']; // when it began
    heard: Readonly<Record<number, readonly number[]>>; // by replica: of whom
}

interface Confirmed {
    value: string;
    event: number;
    number: number; // of that save: the greater one is the later
    asked: number; // ns: when its save began, and
    at: number; // when it was confirmed
}

/** What was known at one instant of a save. */
export interface Step {
    at: number;
    state: Cap; // without steps of its own
}

export interface Cap {
    lives: Readonly<Record<number, Process>>;
    stores: readonly Store[];
    names: Readonly<Record<number, string>>; // of clients
    key: string; // that was asked for last
    held: Readonly<Record<number, Readonly<Record<string, string>>>>; // by replica and key
    numbers: Readonly<Record<number, Readonly<Record<string, number>>>>; // of the saves that these came by
    logs: Readonly<Record<number, { log: number; saves: readonly Save[] }>>; // of Raft's replicas: which of its logs it is, and its end
    errands: Readonly<Record<number, Errand | undefined>>; // of the same
    confirmed: Readonly<Record<string, readonly Confirmed[]>>; // by first member and key
    talks: readonly Talk[];
    episodes: readonly Episode[]; // the newest last
    flights: readonly Flight[];
    saved: Readonly<Record<number, number>>; // by replica: when a client last saved something there, ns
    saving: { talk: Talk; steps: readonly Step[] } | undefined; // the newest save at a store that asks first, while it is open
    lastSave: readonly Step[]; // the last one of these that was confirmed
    cuts: Cuts;
    usual: number; // how long the last messages took
}

const talksMax = 400;
const episodesMax = 12;
const stepsMax = 200;
const atOnce = 150e6; // news leave once their value is on the disk
const initial: Cap = { lives: {}, stores: [], names: {}, key: 'x', held: {}, numbers: {}, logs: {}, errands: {}, confirmed: {}, talks: [], episodes: [{ at: 0, cut: false, held: {}, heard: {} }], flights: [], saved: {}, saving: undefined, lastSave: [], cuts: new Set(), usual: 1e6 };

export const titles: Record<Way, string> = { [Way.ALWAYS]: 'Quick: always answers', [Way.SURE]: 'Sure: asks first', [Way.PRIMARY]: 'One primary' };
export const storeOf = (s: Cap, replica: number): Store | undefined => s.stores.find(o => o.members.includes(replica));
export const heldBy = (s: Cap, replica: number): string => s.held[replica]?.[s.key] ?? '';
export const clientsOf = (s: Cap): number[] => Object.keys(s.names).map(Number);

const utf8 = new TextDecoder();

/* --- who is there --- */

const ways: Record<string, Way> = { always: Way.ALWAYS, sure: Way.SURE, primary: Way.PRIMARY };

function onStart(before: Cap, h: Happening, start: BodyOf<'start'>): Cap {
    const caller = start.instances.find(i => i.protocol === 'caller');
    if (caller) return { ...before, names: { ...before.names, [h.node]: caller.settings.find(kv => kv.key === 'name')?.value || `n${h.node}` } };
    const instance = start.instances.find(i => i.protocol === 'cap' || i.protocol === 'raft');
    const s = instance?.protocol === 'raft' && !before.logs[h.node] ? { ...before, logs: { ...before.logs, [h.node]: { log: instance.logs.indexOf('log'), saves: [] } } } : before;
    const members = instance?.members.length ? instance.members : start.members;
    if (!instance || s.stores.some(o => o.members.includes(h.node))) return s;
    const way = ways[instance.settings.find(kv => kv.key === 'way')?.value ?? 'sure'] ?? Way.SURE;
    return { ...s, stores: [...s.stores, { members, way, primary: 0 }].sort((a, b) => (a.members[0] ?? 0) - (b.members[0] ?? 0)) };
}

function keep(s: Cap, node: number, copy: Pick<Copy, 'key' | 'value' | 'number'>): Cap {
    const key = utf8.decode(copy.key);
    return {
        ...s, held: { ...s.held, [node]: { ...s.held[node], [key]: utf8.decode(copy.value) } },
        numbers: { ...s.numbers, [node]: { ...s.numbers[node], [key]: Number(copy.number) } },
    };
}

/* Without an entry the log is cut off there. */
function onRecord(s: Cap, node: number, r: { log: number; lsn: bigint }, entry?: Uint8Array): Cap {
    const own = s.logs[node];
    if (own?.log !== r.log) return s;
    const saves = written(own.saves, Number(r.lsn), entry);
    const byKey = <T>(of: (save: Save) => T): Record<string, T> => Object.fromEntries(saves.map(save => [save.key, of(save)]));
    return { ...s, logs: { ...s.logs, [node]: { ...own, saves } }, held: { ...s.held, [node]: byKey(save => save.value) }, numbers: { ...s.numbers, [node]: byKey(save => save.index) } };
}

function onView(s: Cap, h: Happening, v: NodeView): Cap {
    const next = v.copies.reduce((to, copy) => keep(to, h.node, copy), s);
    return { ...next, stores: s.stores.map(o => (o.members.includes(h.node) && v.primary !== o.primary ? { ...o, primary: v.primary } : o)) };
}

/* --- what clients ask, and are told --- */

const shelf = (s: Cap, replica: number, key: string): string => `${storeOf(s, replica)?.members[0] ?? replica} ${key}`;

function onAsks(s: Cap, h: Happening, m: Asks): Cap {
    const key = utf8.decode(m.key);
    const talks = m.replicas.map((replica): Talk => {
        const before = s.confirmed[shelf(s, replica, key)] ?? [];
        const newest = before[before.length - 1];
        return { client: h.node, number: m.number, replica, saves: m.saves, value: utf8.decode(m.value), newest: newest?.value ?? '', rank: before.length, asked: h.ns, told: 0, refused: false, old: false, usual: 0, confirmed: newest?.event ?? 0, event: h.ordinal };
    });
    const talk = talks.find(t => t.saves && storeOf(s, t.replica)?.way === Way.SURE);
    return { ...s, key, saving: talk ? { talk, steps: [] } : s.saving, talks: [...s.talks, ...talks].slice(-talksMax) };
}

/** Whether its store has confirmed a later save than the one that it holds. */
export function holdsOld(s: Cap, replica: number): boolean {
    const own = s.numbers[replica]?.[s.key] ?? 0;
    return heldBy(s, replica) !== '' && (s.confirmed[shelf(s, replica, s.key)] ?? []).some(c => c.number > own);
}

/* Old is what was replaced by a save that had been confirmed before the question. Of two saves under way at once
   either may be the last. */
function isOld(s: Cap, t: Talk, key: string, value: string): boolean {
    const before = (s.confirmed[shelf(s, t.replica, key)] ?? []).slice(0, t.rank);
    const own = before.findLast(c => c.value === value);
    return before.length > 0 && (value === '' || (own !== undefined && before.some(c => c.asked > own.at)));
}

/* Whoever was asked may have passed it on, and hold it only later. */
function numberOf(s: Cap, replica: number, key: string, value: string): number {
    const having = (storeOf(s, replica)?.members ?? []).filter(node => s.held[node]?.[key] === value);
    return Math.max(0, ...having.map(node => s.numbers[node]?.[key] ?? 0));
}

function onTold(s: Cap, h: Happening, m: Told): Cap {
    const at = s.talks.findLastIndex(t => t.client === h.node && t.number === m.number && t.replica === m.replica);
    const talk = s.talks[at];
    if (!talk) return s;
    const [key, value, refused] = [utf8.decode(m.key), utf8.decode(m.value), m.outcome !== Outcome.ANSWERED];
    const talks = s.talks.with(at, { ...talk, value, told: h.ns, refused, old: !m.saves && !refused && isOld(s, talk, key, value), usual: s.usual, event: h.ordinal });
    if (!m.saves || refused) return { ...s, talks };
    const name = shelf(s, m.replica, key);
    return { ...s, talks, confirmed: { ...s.confirmed, [name]: [...(s.confirmed[name] ?? []), { value, number: numberOf(s, m.replica, key, value), event: h.ordinal, asked: talk.asked, at: h.ns }] } };
}

function onTrace(s: Cap, h: Happening): Cap {
    const told = h.message;
    switch (told?.$typeName) {
        case 'cap.Kept': return keep((told as Kept).from === h.node ? { ...s, saved: { ...s.saved, [h.node]: h.ns } } : s, h.node, told as Kept);
        case 'cap.NodeView': return onView(s, h, told as NodeView);
        case 'caller.Asks': return onAsks(s, h, told as Asks);
        case 'caller.Told': return onTold(s, h, told as Told);
        case 'caller.NodeView': return (told as CallerView).name ? { ...s, names: { ...s.names, [h.node]: (told as CallerView).name } } : s;
        default: return s;
    }
}

/* --- messages --- */

/* No event tells of what a stream cannot get across a cut: it stays with its sender. */
function sent(s: Cap, h: Happening, manner: Manner, all: readonly number[], again = false): Cap {
    const number = (node: number): number => s.numbers[node]?.[s.key] ?? 0;
    const leaving = all.filter(to => to !== h.node).map((to): Flight => {
        const lost = s.cuts.has(`${h.node}>${to}`);
        const idle = again && (lost || number(to) >= number(h.node) || s.flights.some(f => f.to === to && f.words === manner.words && !f.idle && f.arrived === 0));
        return { ...manner, send: h.ordinal, from: h.node, to, sent: h.ns, arrived: lost ? h.ns + 1 : 0, lost, idle };
    });
    return { ...s, flights: depart(s.flights, leaving, h.ns) };
}

function onRaftSend(s: Cap, h: Happening, m: RaftMessage, all: readonly number[]): Cap {
    if (m.kind.case !== 'appendEntries') {
        const manner = betweenMembers(m, s.flights.findLast(f => f.kind === 'question' && !f.reply && !f.lost && f.arrived > 0 && f.to === h.node && all.includes(f.from) && !isOver(f, h.ns)));
        return manner ? sent(s, h, manner, all) : s;
    }
    const errand = s.errands[h.node];
    const { manner, to } = toFollowers(m.kind.value, all, errand);
    if (to.length === 0) return s;
    const errands = errand ? { ...s.errands, [h.node]: { ...errand, asked: [...errand.asked, ...to] } } : s.errands;
    return sent({ ...s, errands }, h, manner, to, manner.kind === 'news' && !errand?.saves);
}

function onSend(before: Cap, h: Happening, send: BodyOf<'send'>): Cap {
    if (!send.ask && h.message?.$typeName === 'raft.Message') return onRaftSend(before, h, h.message as RaftMessage, send.to);
    const s = send.ask?.answer && before.errands[h.node] ? { ...before, errands: { ...before.errands, [h.node]: undefined } } : before;
    const m = h.message?.$typeName === 'cap.Message' ? (h.message as Message) : undefined;
    const said = send.ask ? wish(send.ask) : m && mannerOf(m);
    const toSave = said?.no && s.talks.find(t => t.told === 0 && t.replica === h.node && send.to.includes(t.client))?.saves;
    const manner = toSave ? { ...said, words: 'cannot save' } : said;
    const again = manner?.kind === 'news' && h.ns - (s.saved[h.node] ?? 0) > atOnce;
    return manner ? sent(s, h, manner, send.to, again) : s;
}

function onReceive(s: Cap, h: Happening): Cap {
    const flight = s.flights.findLast(f => f.send === h.cause && f.to === h.node);
    if (!flight) return s;
    const errands = flight.kind === 'client' && s.logs[h.node] ? { ...s.errands, [h.node]: { saves: flight.words.includes(' = '), asked: [] } } : s.errands;
    const next = { ...s, errands, flights: arrive(s.flights, flight, h.ns, false), usual: s.usual + (Math.max(1e5, h.ns - flight.sent) - s.usual) / 4 };
    const last = s.episodes[s.episodes.length - 1];
    if (!last || !storeOf(s, h.node)) return next;
    const heard = [...new Set([...(last.heard[h.node] ?? []), flight.from])];
    return { ...next, episodes: s.episodes.with(-1, { ...last, heard: { ...last.heard, [h.node]: heard } }) };
}

function onLost(s: Cap, h: Happening, to: number): Cap {
    const flight = s.flights.findLast(f => f.send === h.cause && f.to === to);
    return flight ? { ...s, flights: arrive(s.flights, flight, h.ns, true) } : s;
}

function onOperator(s: Cap, h: Happening, m: BodyOf<'operator'>): Cap {
    const cuts = afterCommand(s.cuts, m.command, Object.keys(s.lives).map(Number));
    if (cuts === s.cuts || (cuts.size === 0 && s.cuts.size === 0)) return s;
    return { ...s, cuts, flights: [], episodes: [...s.episodes, { at: h.ns, cut: cuts.size > 0, held: s.held, heard: {} }].slice(-episodesMax) };
}

function onEvent(before: Cap, h: Happening): Cap {
    const body = h.event.body;
    const s = { ...before, lives: afterLife(before.lives, h, () => unborn) };
    switch (body.case) {
        case 'start': return onStart(s, h, body.value);
        case 'operator': return onOperator(s, h, body.value);
        case 'send': return onSend(s, h, body.value);
        case 'receive': return onReceive(s, h);
        case 'drop': return onLost(s, h, body.value.to);
        case 'append': return onRecord(s, h.node, body.value, body.value.body);
        case 'recovered': return body.value.last || body.value.snapshot ? s : onRecord(s, h.node, body.value, body.value.body);
        case 'truncate': return body.value.suffix ? onRecord(s, h.node, body.value) : s;
        case 'view': case 'trace': return onTrace(s, h);
        default: return s;
    }
}

/* A walk shows such a save later than it happens. One that takes too many steps is not kept. */
function followSave(before: Cap, s: Cap, at: number): Cap {
    if (!s.saving || (s.flights === before.flights && s.held === before.held && s.talks === before.talks)) return s;
    const { talk } = s.saving;
    const steps = [...s.saving.steps, { at, state: { ...s, saving: undefined, lastSave: [] } }];
    const now = s.talks.findLast(t => t.client === talk.client && t.number === talk.number && t.replica === talk.replica);
    if (now?.told === 0 && steps.length < stepsMax) return { ...s, saving: { talk, steps } };
    return { ...s, saving: undefined, lastSave: now?.told && !now.refused ? steps : s.lastSave };
}

export const apply = (before: Cap, h: Happening): Cap => followSave(before, onEvent(before, h), h.ns);

export const cap: Reducer<Cap> = { kinds: [...lifeKinds, 'send', 'receive', 'drop', 'append', 'recovered', 'truncate', 'cap.Kept', 'caller.Asks', 'caller.Told'], initial, apply };
