import { fromBinary } from '@bufbuild/protobuf';
import { describe, expect, it } from 'vitest';
import { isPartlyWritten } from '../src/stages/wal/picture/layout';
import { apply, wal, type Wal } from '../src/stages/wal/wal';
import { crc32c, encodeRecord, hex } from '../src/stages/wal/record';
import { PageSchema, type NodeView } from '../src/wire/gen/kv_pb';
import { valueLabel, keyLabel, pageForKey } from '../src/stages/wal/table';
import { fixture, happenings } from './recorded';

const all = happenings('wal.tells.gz');
const fold = (upto: (i: number) => boolean): Wal => all.filter((_, i) => upto(i)).reduce(apply, wal.initial);
const indexOf = (what: (h: (typeof all)[number]) => boolean): number => all.findIndex(what);
const exitOf = (node: number): number =>
    indexOf(h => h.event.body.case === 'exit' && h.event.body.value.node === node);

/** The log as the stage rebuilt it, as one run of bytes. */
function tape(s: Wal, node: number): Uint8Array {
    // What the step has emitted and the kernel not yet got is in the process only.
    const records = (s.stores[node]?.records ?? []).filter(r => r.fate === 'written' || r.fate === 'durable');
    const end = Math.max(...records.map(r => r.offset + r.size));
    const out = new Uint8Array(end);
    for (const r of records) if (r.bytes) out.set(r.bytes, r.offset);
    return out;
}

describe('records', () => {
    it('has the checksum of the published vector', () => {
        expect(crc32c(new TextEncoder().encode('123456789'))).toBe(0xe3069283);
    });
    it('lays the header out as record.h says', () => {
        const r = encodeRecord(0x0102, 0x0100, 7, new Uint8Array([0xaa]));
        expect(hex(r.subarray(4))).toBe('01 00 00 00 02 01 00 00 00 00 00 00 01 00 00 00 07 aa');
    });
});

describe('the log of a real run', () => {
    it('is rebuilt to the byte as it lay on disk after kill −9', () => {
        const s = fold(i => i <= exitOf(1));
        expect(hex(tape(s, 1))).toBe(hex(fixture('n1-wal.log')));
    });
    it('is rebuilt to the byte as it was before the power cut', () => {
        const s = fold(i => i < exitOf(2));
        expect(hex(tape(s, 2))).toBe(hex(fixture('n2-wal-before.log')));
    });
    it('knows which records the power cut leaves in doubt, and which it took', () => {
        const cut = fold(i => i <= exitOf(2)).stores[2];
        expect(cut?.death?.how).toBe('powerless');
        expect(cut?.death?.lostBytes).toBeGreaterThan(0);
        const doubtful = cut?.records.filter(r => r.fate === 'doubtful') ?? [];
        expect(doubtful.length).toBeGreaterThan(0);
        const end = fold(() => true).stores[2];
        const lost = end?.records.filter(r => r.fate === 'lost') ?? [];
        expect(lost.length).toBeGreaterThan(0);
        expect(doubtful.map(r => r.lsn)).toEqual(expect.arrayContaining(lost.map(r => r.lsn)));
        expect(end?.replay?.cut).toBe(lost[0]?.lsn);
        // What was taken stays told after others have taken its place on the tape.
        expect(end?.gone.map(r => r.lsn)).toEqual(lost.map(r => r.lsn));
        expect(cut?.death?.unsynced).toBeGreaterThanOrEqual(cut?.death?.lostBytes ?? Infinity);
        // Nothing that a client was told of is among them.
        expect(lost.some(r => r.acked)).toBe(false);
    });
    it('loses nothing to kill −9', () => {
        const end = fold(() => true).stores[1];
        expect(end?.death?.how).toBe('killed');
        expect(end?.records.filter(r => r.fate === 'lost')).toEqual([]);
        expect(end?.gone).toEqual([]);
        expect(end?.replay?.done).toBe(true);
        expect(end?.life).toBe('running');
        expect(end?.keys).toBe(6);
    });
    it('replays record by record', () => {
        const first = indexOf(h => h.node === 1 && h.boot === 2 && h.event.body.case === 'recovered' && h.event.body.value.log === 1);
        const s = fold(i => i <= first).stores[1];
        expect(s?.replay?.done).toBe(false);
        expect(s?.records.filter(r => r.replayed)).toHaveLength(1);
    });
    it('shows pages behind the log, and their images', () => {
        const pages = fold(() => true).stores[1]?.pages ?? [];
        expect(pages).toHaveLength(4);
        expect(pages.some(p => p.image > 0)).toBe(true);
        // An image on disk never has what its page in memory has not.
        for (const p of pages) expect(p.disk).toBeLessThanOrEqual(p.lsn);
        expect(pages.some(p => p.image > 0 && p.disk > 0)).toBe(true);
    });
});

describe('one store that is killed, loses its power twice, and comes back', () => {
    const walk = happenings('wal-walk.tells.gz');
    const exits = walk.flatMap((h, i) => (h.event.body.case === 'exit' ? [i] : []));
    const upto = (end: number): Wal => walk.slice(0, end).reduce(apply, wal.initial);
    const store = (end: number) => upto(end).stores[1];
    const restarted = (exit: number): number => walk.findIndex((h, i) => i > exit && h.type === 'kv.RecoveryDone') + 1;

    it('puts each key into the page that the store has it in', () => {
        const views = walk.flatMap(h => (h.message?.$typeName === 'kv.NodeView' ? [h.message as NodeView] : []));
        const entries = views.flatMap(v => v.pages.flatMap(p => p.entries.map(e => [pageForKey(e.key, v.pages.length), p.number])));
        expect(entries.length).toBeGreaterThan(20);
        for (const [mine, its] of entries) expect(mine).toBe(its);
    });
    it('knows by what is read and written what a view would say', () => {
        for (const [i, h] of walk.entries()) {
            if (h.message?.$typeName !== 'kv.NodeView') continue;
            for (const page of (h.message as NodeView).pages) {
                const held = store(i)?.pages.find(p => p.number === page.number)?.held ?? [];
                expect(held.map(e => `${e.key} ${e.value}`)).toEqual(page.entries.map(e => `${keyLabel(e)} ${valueLabel(e.value)}`).sort());
            }
        }
    });
    it('has as the copy of a page what its image holds', () => {
        const images = walk.flatMap(h => (h.event.body.case === 'append' && h.event.body.value.log === 0 ? [h.event.body.value] : []));
        expect(images.length).toBeGreaterThan(3);
        for (const image of images) {
            const page = fromBinary(PageSchema, image.body);
            const flushed = walk.findIndex(h => h.message?.$typeName === 'kv.PageFlush' && (h.message as unknown as { imageLsn: bigint }).imageLsn === image.lsn) + 1;
            const copy = store(flushed)?.pages.find(p => p.number === page.number)?.copy ?? [];
            expect(copy.map(e => `${e.key} ${e.value}`)).toEqual(page.entries.map(e => `${keyLabel(e)} ${valueLabel(e.value)}`).sort());
        }
    });
    it('finds the record of a killed program again, though its client heard no OK', () => {
        const exit = exits[0] ?? 0;
        const inKernel = store(exit + 1)?.records.filter(r => r.floor === 'kernel') ?? [];
        expect(inKernel.length).toBeGreaterThan(0);
        for (const r of inKernel) {
            const again = store(restarted(exit))?.records.find(one => one.lsn === r.lsn);
            expect([again?.floor, again?.heard]).toEqual(['disk', 0]);
        }
    });
    it('loses to the power what only the kernel had, and nothing that had an OK', () => {
        const exit = exits[1] ?? 0;
        const before = store(exit)?.records ?? [];
        const after = store(restarted(exit));
        for (const r of before) expect(after?.gone.some(g => g.lsn === r.lsn)).toBe(r.floor !== 'disk');
        expect(after?.gone.every(g => g.heard === 0)).toBe(true);
        expect(before.filter(r => r.heard > 0).length).toBeGreaterThan(3);
    });
    it('knows which half of a record is there, and why it is not believed', () => {
        const exit = exits[2] ?? 0;
        const torn = store(exit + 1)?.records.find(r => r.taken.length > 0);
        const [from, to] = torn?.taken[0] ?? [0, 0];
        expect(from).toBeGreaterThan(500);
        expect(to).toBe(torn?.size);
        expect(store(exit + 1)?.records.filter(isPartlyWritten)).toEqual([torn]);
        const half = store(restarted(exit))?.half;
        expect(half?.lsn).toBe(torn?.lsn);
        expect(half?.checksum).not.toBe(half?.computed);
        // What the disk kept of it gives the checksum that recovery computed.
        const there = (torn?.bytes ?? new Uint8Array()).slice();
        there.fill(0, from);
        expect(crc32c(there.subarray(4))).toBe(half?.computed);
    });
});
