// The stage of the write-ahead log as a fold over events: the log's records with their bytes and how
// far they are written and synced, what a kill or a power cut did to them, recovery's replay over
// them, and the pages that lag behind.
import { fromBinary } from '@bufbuild/protobuf';
import { ChangeSchema, CheckpointEndSchema, PageSchema, type Checkpoint, type NodeView, type PageFlush, type PageView, type RecoveryDone, type Write } from '../../wire/gen/kv_pb';
import type { Taken } from '../../wire/gen/event_pb';
import type { Happening } from '../../model/happening';
import type { Reducer } from '../../model/fold';
import { duration } from '../../model/format';
import { updateProcesses, processKinds, newProcess, type Life, type Process } from '../../model/processes';
import { encodeRecord, headerBytes } from './record';
import { valueLabel, keyLabel, entriesFromSnapshot, pageForKey, applyWrite, type Entry } from './table';

export type Fate =
    | 'appended' // emitted by the step, on its way to the kernel
    | 'written' // in the kernel: a kill does not lose it, a power cut may
    | 'durable' // synced
    | 'doubtful' // not synced when the power went: recovery will tell
    | 'lost'; // not there when the log was read again

export interface LogRecord {
    lsn: number;
    type: number;
    offset: number;
    segment: number;
    size: number;
    bytes: Uint8Array | undefined; // unknown where the body was not told
    words: string; // what it changes
    fate: Fate;
    replayed: boolean; // in this life
    acked: boolean; // its client has its answer
    event: number;
    floor: Floor; // how far down it came
    born: number; // ns
    change: Entry | undefined; // the first of what it changes
    writes: number; // How many keys the record changes.
    asked: string; // the client and its request that it answers; empty: nobody's
    heard: number; // the event by which that client was told OK; 0: it was not
    given: number; // the event by which it reached the kernel, with all that went together; 0: it did not
    steps: number[]; // the events that moved it
    taken: [number, number][]; // of its bytes, by the last power cut
    policy: string; // the sync policy under which it was written
    latency: number; // ns from the append to the reply; 0 until then
    survived: boolean; // a recovery has read it back
    torn?: boolean; // and replayed it, although a power failure had destroyed some of its bytes
}

/** One fsync of the log, in ns of cluster time, and the number of records that it made durable. */
export interface Sync {
    from: number;
    to: number;
    records: number;
}

export type Floor = 'program' | 'kernel' | 'disk';

/** A record that was not whole when the log was read back. */
export interface Half {
    lsn: number;
    size: number; // as its header says; 0: that is gone
    checksum: number;
    computed: number;
    event: number;
}

export interface PageState {
    number: number;
    lsn: number; // newest record that it contains
    image: number; // lsn in the log of pages; 0 never written
    disk: number; // newest record that its image contains; 0 where that was not told
    dirty: boolean;
    keys: number;
    bytes: number;
    entries: string[];
    event: number;
    held: Entry[]; // in memory
    packed: Entry[]; // when the last checkpoint began: what it copies
    copy: Entry[]; // on disk
}

export interface Death {
    how: Life;
    lostBytes: number;
    unsynced: number; // bytes of records that were written and not synced
    at: number;
    event: number;
    pages: PageState[]; // that were in memory
    lastAcked: number; // newest lsn that some client was told of
}

export interface Replay {
    at: number; // lsn
    replayed: number;
    skipped: number;
    done: boolean;
    cut: number; // lsn of the first record that was not there again; 0 none
    event: number;
}

export interface Store extends Process {
    node: number;
    log: number; // index of "wal" among the instance's logs
    records: LogRecord[]; // by lsn, the newest of them
    written: number;
    durable: number;
    replayFrom: number;
    keys: number;
    pages: PageState[];
    death: Death | undefined;
    replay: Replay | undefined;
    gone: LogRecord[]; // what the last death took and recovery did not meet again
    acked: number;
    syncNs: number; // how long the last sync took
    slow: string; // fault of the disk, in words
    flaws: string[];
    sync: string;
    tables: number; // pages that it has, empty ones too
    asking: string; // whose request is being carried out; empty: nobody's
    half: Half | undefined;
    checkpoint: 'none' | 'runs' | 'done'; // of this life, the newest
    unflushed: PageState[]; // the pages when that checkpoint began, since its images are not durable until it is done
    cachedCheckpoint: boolean; // A checkpoint ran without fsync, so the disk still has the earlier pages and log.
    asks: number; // `ask` commands in this incarnation, which are the requests of client 0
    syncs: Sync[];
}

export interface Wal {
    stores: Record<number, Store>;
}

export const syncRecordType = 3; // With sync=manual, this empty record forces the log to the disk.
const recordsMax = 400;
const syncsMax = 64;
const text = new TextDecoder('utf-8', { fatal: false });

function fresh(node: number): Store {
    return {
        ...newProcess, node, log: 0, records: [], written: 0, durable: 0, replayFrom: 0, keys: 0,
        pages: [], death: undefined, replay: undefined, gone: [], acked: 0, syncNs: 0, slow: '', flaws: [], sync: '',
        tables: 0, asking: '', half: undefined, checkpoint: 'none', unflushed: [], cachedCheckpoint: false, asks: 0, syncs: [],
    };
}

function clean(bytes: Uint8Array): string {
    const s = text.decode(bytes.subarray(0, 24)).replace(/[^\x20-\x7e]/g, '·');
    return bytes.length > 24 ? `${s}…` : s;
}

/** "key1 = value", "key1 gone", "checkpoint: replay from 9" */
export function wordsOf(type: number, body: Uint8Array): string {
    try {
        if (type === syncRecordType) return 'fsync';
        if (type === 2) return `checkpoint: replay from ${fromBinary(CheckpointEndSchema, body).replayFrom}`;
        const writes = fromBinary(ChangeSchema, body).writes;
        const words = writes.slice(0, 3).map(w =>
            w.everything ? 'every key gone' : w.deleted ? `${clean(w.key)} gone` : `${clean(w.key)} = ${clean(w.value)}`,
        );
        return words.join(', ') + (writes.length > 3 ? ` and ${writes.length - 3} more` : '');
    } catch {
        return 'not readable';
    }
}

function writesOf(type: number, body: Uint8Array): Write[] {
    if (type !== 1) return [];
    try {
        return fromBinary(ChangeSchema, body).writes;
    } catch {
        return [];
    }
}

/** The table after a record; at recovery only pages that lack it change. */
function changed(st: Store, writes: readonly Write[], lsn: number, event: number): PageState[] {
    let pages = st.pages;
    for (const w of writes) {
        const number = pageForKey(w.key, st.tables);
        if (!w.everything && !pages.some(p => p.number === number)) pages = [...pages, emptyPage(number)].sort((a, b) => a.number - b.number);
        pages = pages.map(p => (!(w.everything || p.number === number) || lsn <= p.lsn ? p : { ...p, lsn, dirty: true, held: applyWrite(p.held, w, lsn), event }));
    }
    return pages;
}

function emptyPage(number: number): PageState {
    return { number, lsn: 0, image: 0, disk: 0, dirty: false, keys: 0, bytes: 0, entries: [], event: 0, held: [], packed: [], copy: [] };
}

function put(s: Wal, store: Store): Wal {
    return { stores: { ...s.stores, [store.node]: store } };
}

function mark(records: LogRecord[], change: (r: LogRecord) => LogRecord): LogRecord[] {
    return records.map(change);
}

function onAppend(st: Store, h: Happening): Store {
    if (h.event.body.case !== 'append') return st;
    const a = h.event.body.value;
    if (a.log !== st.log) return st;
    const lsn = Number(a.lsn);
    const told = a.size === a.body.length + 21;
    const writes = told ? writesOf(a.type, a.body) : [];
    const record: LogRecord = {
        lsn, type: a.type, offset: Number(a.offset), segment: Number(a.segment), size: a.size,
        bytes: told ? encodeRecord(lsn, syncedKnown(st), a.type, a.body) : undefined,
        words: told ? wordsOf(a.type, a.body) : '',
        fate: 'appended', replayed: false, acked: false, event: h.ordinal,
        floor: 'program', born: h.ns, change: changeOf(writes, lsn), writes: writes.length, asked: a.type === 1 ? st.asking : '',
        heard: 0, given: 0, steps: [h.ordinal], taken: [], policy: st.sync, latency: 0, survived: false,
    };
    return { ...st, records: [...st.records.filter(r => r.lsn < lsn), record].slice(-recordsMax), pages: changed(st, writes, lsn, h.ordinal) };
}

function changeOf(writes: readonly Write[], lsn: number): Entry | undefined {
    const first = writes[0];
    return first && { key: first.everything ? 'all keys' : keyLabel(first), value: first.deleted || first.everything ? 'gone' : valueLabel(first.value), lsn };
}

/* What a step does for a client comes right behind the request. */
function onRequest(st: Store, h: Happening): Store {
    if (h.event.body.case !== 'request') return st;
    return { ...st, asking: `${h.event.body.value.client}:${h.event.body.value.request}` };
}

function onOrder(st: Store, h: Happening): Store {
    if (h.event.body.case !== 'order' || h.event.body.value.verb.toLowerCase() !== 'ask') return st;
    return { ...st, asks: st.asks + 1, asking: `0:${st.asks + 1}` };
}

const repliesEarly = (st: Store): boolean => st.sync === 'never' || st.sync === 'manual';

/* Returns the newest record that is known to be synced, given the newest one that replies need not wait for. */
function syncedKnown(st: Store, durable = st.durable): number {
    if (st.sync === 'manual') return st.records.findLast(r => r.type === syncRecordType && r.lsn <= durable)?.lsn ?? 0;
    return st.sync === 'never' ? 0 : durable;
}

function onReach(st: Store, h: Happening): Store {
    const body = h.event.body;
    if (body.case !== 'written' && body.case !== 'durable') return st;
    if (body.value.log !== st.log) return st;
    const lsn = Number(body.value.lsn);
    const onDisk = body.case === 'durable' ? syncedKnown(st, lsn) : 0;
    const records = mark(st.records, r => {
        const synced = r.lsn <= onDisk;
        if (r.lsn > lsn || r.fate === 'lost' || r.fate === 'durable') return r;
        // Told late: the power is gone already, and with it perhaps these bytes.
        if (!synced && st.life === 'powerless') return { ...r, fate: 'doubtful' };
        if (r.fate === 'written' && !synced) return r;
        return { ...r, fate: synced ? 'durable' : 'written', floor: synced ? 'disk' : 'kernel', given: r.given || h.ordinal, steps: [...r.steps, h.ordinal] };
    });
    const next = { ...st, records, written: Math.max(st.written, lsn), asking: '' };
    if (body.case === 'written') return next;
    const syncNs = Number(body.value.syncNs);
    const syncs = onDisk === lsn ? [...st.syncs.slice(1 - syncsMax), { from: h.ns - syncNs, to: h.ns, records: lsn - syncedKnown(st) }] : st.syncs;
    return { ...next, durable: lsn, syncNs, syncs };
}

function onReply(st: Store, h: Happening): Store {
    if (h.event.body.case !== 'reply' || h.event.body.value.more) return st;
    const { client, request } = h.event.body.value;
    const whose = `${client}:${request}`;
    // Request numbers start again in each incarnation, so only the newest match counts.
    const answered = st.records.findLast(r => r.asked === whose);
    const records = answered && !answered.heard && !answered.survived && answered.fate !== 'lost'
        ? mark(st.records, r => (r === answered ? { ...r, heard: h.ordinal, latency: h.ns - r.born, steps: [...r.steps, h.ordinal] } : r))
        : st.records;
    return onAnswered({ ...st, records });
}

function onAnswered(st: Store): Store {
    // Replies leave in order, after their records: all that is durable (or with a flaw, appended) is answered.
    const early = repliesEarly(st) || st.flaws.some(f => f.replaceAll('_', '-').toLowerCase() === 'ack-before-sync');
    const upto = early ? (st.records[st.records.length - 1]?.lsn ?? 0) : st.durable;
    if (upto <= st.acked) return st;
    return { ...st, acked: upto, records: mark(st.records, r => (r.lsn <= upto && !r.acked ? { ...r, acked: true } : r)) };
}

function onExit(st: Store, h: Happening): Store {
    if (h.event.body.case !== 'exit') return st;
    const { lostBytes, taken } = h.event.body.value;
    const power = st.life === 'powerless';
    const unsynced = st.records.filter(r => r.fate === 'written' || r.fate === 'appended').reduce((sum, r) => sum + r.size, 0);
    const records = mark(st.records, r => {
        if (r.fate === 'appended') return { ...r, fate: 'doubtful' };
        return power && r.fate === 'written' ? { ...r, fate: 'doubtful', taken: takenOf(r, taken) } : r;
    });
    const death: Death = { how: st.life, lostBytes: Number(lostBytes), unsynced, at: h.ns, event: h.ordinal, pages: st.pages, lastAcked: st.acked };
    return { ...st, records, death, replay: undefined, gone: [] };
}

/* The file of a segment is called by its first record: "1-wal.0000000000000001.log". */
function takenOf(r: LogRecord, taken: readonly Taken[]): [number, number][] {
    return taken.flatMap((t): [number, number][] => {
        const segment = /^\d+-wal\.([0-9a-f]{16})\.log$/.exec(t.file)?.[1];
        const [from, to] = [Math.max(0, Number(t.from) - r.offset), Math.min(r.size, Number(t.to) - r.offset)];
        return segment !== undefined && parseInt(segment, 16) === r.segment && from < to ? [[from, to]] : [];
    });
}

function onTorn(st: Store, h: Happening): Store {
    if (h.event.body.case !== 'torn' || h.event.body.value.log !== st.log) return st;
    const { lsn, size, checksum, computed } = h.event.body.value;
    return { ...st, half: { lsn: Number(lsn), size, checksum, computed, event: h.ordinal } };
}

function onStart(s: Wal, h: Happening): Wal {
    if (h.event.body.case !== 'start') return s;
    const instance = h.event.body.value.instances.find(i => i.protocol === 'kv');
    if (!instance) return s;
    const old = s.stores[h.node] ?? fresh(h.node);
    const settings = new Map(instance.settings.map(kv => [kv.key, kv.value]));
    const sync = (settings.get('sync') ?? 'group').toLowerCase();
    return put(s, {
        ...old,
        life: 'starting', // until it has read its log
        log: Math.max(0, instance.logs.indexOf('wal')),
        flaws: instance.flaws,
        sync,
        replay: h.boot > 1 ? { at: 0, replayed: 0, skipped: 0, done: false, cut: 0, event: h.ordinal } : undefined,
        records: mark(old.records, r => (r.replayed ? { ...r, replayed: false } : r)),
        written: 0, durable: 0, pages: h.boot > 1 ? mark2(old.pages) : [],
        tables: old.tables || Number(settings.get('pages') ?? 0),
        asking: '', half: undefined, checkpoint: 'none', asks: 0,
        cachedCheckpoint: old.cachedCheckpoint && sync === 'never' && old.death?.how !== 'powerless',
    });
}

/* Of a page only its image on disk outlives the process. */
function mark2(pages: PageState[]): PageState[] {
    return pages.map(p => ({ ...p, lsn: 0, dirty: false, entries: [], keys: 0, bytes: 0, held: [] }));
}

/* A recovery that ignores checksums replays a torn record, so show what it read instead of what was written. */
function asRead(known: LogRecord, body: Uint8Array): LogRecord {
    if (known.taken.length === 0) return known;
    const whole = known.size === headerBytes + body.length;
    const bytes = whole && known.bytes ? Uint8Array.from([...known.bytes.subarray(0, headerBytes), ...body]) : undefined;
    if (bytes?.every((byte, i) => byte === known.bytes?.[i])) return known; // Only zeros were lost.
    return { ...known, bytes, words: whole ? wordsOf(known.type, body) : known.words, torn: true };
}

function onRecovered(st: Store, h: Happening): Store {
    if (h.event.body.case !== 'recovered') return st;
    const r = h.event.body.value;
    const replay = st.replay ?? { at: 0, replayed: 0, skipped: 0, done: false, cut: 0, event: h.ordinal };
    if (r.last) return closeReplay({ ...st, replay });
    if (r.snapshot) return st;
    if (r.log !== st.log) return { ...st, pages: pageRead(st, Number(r.lsn), r.body, h.ordinal) };
    const lsn = Number(r.lsn);
    const known = st.records.find(one => one.lsn === lsn);
    const writes = writesOf(r.type, r.body);
    // With sync=never, recovery reads a record from the page cache and leaves it unsynced.
    const cached = repliesEarly(st) && known?.floor !== 'disk' && st.death?.how !== 'powerless';
    const record: LogRecord = known
        ? { ...asRead(known, r.body), fate: cached ? 'written' : 'durable', replayed: true, survived: true, event: h.ordinal, floor: cached ? 'kernel' : 'disk', steps: [...known.steps, h.ordinal] }
        : {
            lsn, type: r.type, offset: Number(r.offset), segment: Number(r.segment), size: r.size,
            bytes: undefined, words: wordsOf(r.type, r.body), fate: 'durable', replayed: true, acked: true, event: h.ordinal,
            floor: 'disk', born: h.ns, change: changeOf(writes, lsn), writes: writes.length, asked: '', heard: 0, given: 0, steps: [h.ordinal], taken: [],
            policy: '', latency: 0, survived: true,
        };
    const records = known ? st.records.map(one => (one.lsn === lsn ? record : one)) : [...st.records, record].sort((a, b) => a.lsn - b.lsn);
    return { ...st, records: records.slice(-recordsMax), pages: changed(st, writes, lsn, h.ordinal), replay: { ...replay, at: lsn, replayed: replay.replayed + 1, event: h.ordinal } };
}

/* The newest image of a page is where its replay begins. */
function pageRead({ pages, cachedCheckpoint }: Store, image: number, body: Uint8Array, event: number): PageState[] {
    try {
        const page = fromBinary(PageSchema, body);
        const known = pages.find(p => p.number === page.number)?.copy ?? [];
        const copy = entriesFromSnapshot(page.entries, known);
        const read: PageState = {
            number: page.number, lsn: Number(page.lsn), image, disk: Number(page.lsn), dirty: false, keys: page.entries.length,
            bytes: page.entries.reduce((sum, e) => sum + e.key.length + e.value.length, 0),
            entries: page.entries.map(e => `${clean(e.key)} = ${clean(e.value)}`), event, held: copy, packed: copy,
            copy: cachedCheckpoint ? known : copy,
        };
        return [...pages.filter(p => p.number !== page.number), read].sort((a, b) => a.number - b.number);
    } catch {
        return pages;
    }
}

/* What the log held and recovery did not meet is lost: not written, or cut at its checksum. */
function closeReplay(st: Store): Store {
    const replay = st.replay;
    if (!replay) return st;
    const last = replay.at;
    const kept = (r: LogRecord): boolean => r.lsn <= last && (r.replayed || r.fate === 'durable');
    const cut = st.records.find(r => r.lsn > last)?.lsn ?? 0;
    const records = mark(st.records, r => (kept(r) || r.fate === 'lost' ? r : { ...r, fate: 'lost' }));
    return {
        ...st,
        records,
        gone: records.filter(r => r.fate === 'lost'),
        replay: { ...replay, done: true, cut },
        written: last, durable: last, acked: Math.min(st.acked, last),
    };
}

function onTrace(st: Store, h: Happening): Store {
    switch (h.message?.$typeName) {
        case 'kv.PageFlush': {
            const f = h.message as PageFlush;
            const pages = st.pages.map(p =>
                p.number === f.page ? { ...p, image: Number(f.imageLsn), disk: Number(f.pageLsn), dirty: p.lsn > Number(f.pageLsn), event: h.ordinal, copy: st.cachedCheckpoint ? p.copy : p.packed } : p,
            );
            return { ...st, pages };
        }
        case 'kv.Checkpoint': {
            const c = h.message as Checkpoint;
            if (c.done) return { ...st, replayFrom: st.cachedCheckpoint ? st.replayFrom : Number(c.replayFrom), checkpoint: 'done' };
            return { ...st, checkpoint: 'runs', cachedCheckpoint: st.sync === 'never', unflushed: st.pages, pages: st.pages.map(p => ({ ...p, packed: p.held })) };
        }
        case 'kv.RecoveryDone': {
            const d = h.message as RecoveryDone;
            const replay = st.replay && { ...st.replay, done: true, replayed: Number(d.replayed), skipped: Number(d.skipped), event: h.ordinal };
            return { ...st, life: 'running', keys: Number(d.keys), replay };
        }
        default:
            return st;
    }
}

/* A view tells which image lies on disk, not what is in it; a clean page's image has all of it. */
function diskOf(st: Store, page: number, image: number, clean: number): number {
    if (image === 0) return 0;
    const known = st.pages.find(p => p.number === page && p.image === image)?.disk ?? 0;
    return Math.max(clean, known);
}

/* Values are in a view only while all of it is small; else what records said holds. */
function heldOf(st: Store, view: PageView): Pick<PageState, 'held' | 'packed' | 'copy'> {
    const known = st.pages.find(p => p.number === view.number);
    const held = view.entries.length > 0 || view.keys === 0 ? entriesFromSnapshot(view.entries, known?.held ?? []) : (known?.held ?? []);
    return { held, packed: known?.packed ?? held, copy: !view.dirty && view.imageLsn > 0n && !st.cachedCheckpoint ? held : (known?.copy ?? []) };
}

function onView(st: Store, h: Happening): Store {
    if (h.message?.$typeName !== 'kv.NodeView') return st;
    const v = h.message as NodeView;
    return {
        ...st,
        written: Number(v.writtenLsn), durable: Number(v.durableLsn), keys: Number(v.keys),
        replayFrom: st.cachedCheckpoint ? st.replayFrom : Number(v.replayFrom),
        tables: v.pages.length,
        pages: v.pages.map(p => ({
            number: p.number, lsn: Number(p.lsn), image: Number(p.imageLsn), disk: diskOf(st, p.number, Number(p.imageLsn), p.dirty ? 0 : Number(p.lsn)),
            dirty: p.dirty, keys: p.keys, bytes: Number(p.bytes),
            entries: p.entries.map(e => `${clean(e.key)} = ${clean(e.value)}`), event: h.ordinal,
            ...heldOf(st, p),
        })),
    };
}

function onOperator(s: Wal, h: Happening): Wal {
    if (h.event.body.case !== 'operator') return s;
    const verb = h.event.body.value.command?.verb;
    if (verb?.case !== 'disk') return s;
    const { full, eio, slowNs, syncFails } = verb.value;
    const slow = [full && 'disk full', eio && 'disk errors', slowNs && `fsync takes ${duration(Number(slowNs))}`, syncFails && 'fsync fails'].filter(Boolean).join(', ');
    return h.event.body.value.nodes.reduce((next, node) => (next.stores[node] ? put(next, { ...next.stores[node], slow }) : next), s);
}

function onStore(st: Store, h: Happening): Store {
    switch (h.body) {
        case 'append': return onAppend(st, h);
        case 'written':
        case 'durable': return onReach(st, h);
        case 'recovered': return onRecovered(st, h);
        case 'request': return onRequest(st, h);
        case 'order': return onOrder(st, h);
        case 'torn': return onTorn(st, h);
        case 'reply': return onReply(st, h);
        case 'view': return onView(st, h);
        case 'trace': return onTrace(st, h);
        default: return st;
    }
}

export function apply(before: Wal, h: Happening): Wal {
    const body = h.event.body;
    const stores = updateProcesses(before.stores, h, fresh);
    const s = stores === before.stores ? before : { stores };
    if (body.case === 'start') return onStart(s, h);
    if (body.case === 'operator') return onOperator(s, h);
    if (body.case === 'spawn') {
        const st = s.stores[body.value.node];
        return !st ? s : put(s, { ...st, pages: st.pages.map(p => ({ ...p, held: [] })) }); // its memory is empty
    }
    if (body.case === 'exit') {
        const st = s.stores[body.value.node];
        return st && s !== before ? put(s, onExit(st, h)) : s; // else it is of an older life
    }
    const st = s.stores[h.node];
    if (!st) return s;
    const next = onStore(st, h);
    return next === st ? s : put(s, next);
}

export const wal: Reducer<Wal> = {
    kinds: [
        ...processKinds, 'append', 'written', 'durable', 'recovered', 'request', 'order', 'reply', 'torn',
        'kv.PageFlush', 'kv.Checkpoint', 'kv.RecoveryDone',
    ],
    initial: { stores: {} },
    apply,
};
