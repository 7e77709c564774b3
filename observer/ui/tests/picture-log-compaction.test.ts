// The picture of compaction: segments, removed records, and tables that are out of date.
import { create } from '@bufbuild/protobuf';
import { describe, expect, it } from 'vitest';
import type { History } from '../src/stages/kafka/history';
import Picture, { parts } from '../src/stages/log-compaction/picture/Picture.svelte';
import { cellsOf, cleanerOf, keysOf, logsOf, recordsOf, segmentsOf } from '../src/stages/log-compaction/scene';
import { CleanedSchema, KeptSchema, NotedSchema, ReplacedSchema, RolledSchema } from '../src/wire/gen/kafka_pb';
import { beadsAt, draw, historyOf, sizes } from './kafka-history';
import { bytes, ms, Told } from './kafka-told';

const where = { topic: 'lamps', partition: 0 };
const prices = [
    ['coffee', '2.50'],
    ['tea', '2.10'],
    ['coffee', '2.70'],
    ['tea', '2.20'],
] as const;

/** Three records fill a segment, and the cleaner removes the first coffee. */
function compacted() {
    const t = new Told();
    t.started(1, 'kafka');
    t.started(5, 'consumer', 'consumer 1');
    t.has(1);
    for (const [offset, [key, value]] of prices.entries()) {
        if (offset === 3) t.tell(1, 25, 'kafka.Rolled', create(RolledSchema, { ...where, offset: 3n }));
        t.writes(0, offset, 10 * offset, key, value);
    }
    t.reads(0, 0, 200, 'coffee', '2.50');
    for (const [offset, [key]] of prices.slice(0, 3).entries()) {
        t.tell(
            1,
            300 + offset,
            'kafka.Noted',
            create(NotedSchema, { ...where, offset: BigInt(offset), key: bytes(key) }),
        );
    }
    const scanned = historyOf(t);
    const removed = t.tell(1, 400, 'kafka.Cleaned', create(CleanedSchema, { ...where, offset: 0n, count: 1 }));
    const copy = Object.assign(new Told(), { state: t.state });
    copy.dies(1, 405);
    const crashed = historyOf(copy);
    for (const offset of [1n, 2n]) t.tell(1, 410, 'kafka.Kept', create(KeptSchema, { ...where, offset }));
    t.tell(1, 420, 'kafka.Replaced', create(ReplacedSchema, { ...where, end: 3n, kept: 2, of: 3 }));
    return { scanned, crashed, done: historyOf(t, { swaps: [420 * ms] }), removed };
}

function logOf(s: History) {
    const [log] = logsOf(s);
    if (!log) throw new Error('there is no log');
    return log;
}

describe('the picture of compaction', () => {
    const { scanned, crashed, done, removed } = compacted();

    it("highlights each key's latest record in the closed segments", () => {
        const log = logOf(scanned);
        expect(recordsOf(log, scanned, 302 * ms).map((record) => record.state)).toEqual([
            undefined,
            'highlighted',
            'highlighted',
            undefined,
        ]);
        expect(segmentsOf(log).map((segment) => segment.kind)).toEqual(['dirty', 'active']);
        expect(cleanerOf(log)).toBe(2);
    });

    it('closes the slot of a removed record as the pass ends', () => {
        expect([400, 410, 420].map((at) => recordsOf(logOf(done), done, at * ms)[0]?.collapse)).toEqual([0, 0.5, 1]);
        expect(segmentsOf(logOf(done)).map((segment) => segment.kind)).toEqual(['clean', 'active']);
        expect(cleanerOf(logOf(done))).toBeUndefined();
    });

    it('shows no record as removed after a crash in the middle of a pass', () => {
        expect(recordsOf(logOf(crashed), crashed, 405 * ms).map((record) => record.state)).toEqual(
            Array(4).fill(undefined),
        );
    });

    it('marks stale and missing values in a table', () => {
        const log = logOf(done);
        expect(cellsOf(done.lists[5] ?? [], keysOf(log), log, true)).toEqual([
            { text: '2.50', wrong: true },
            { text: 'missing', wrong: true },
        ]);
    });

    it('can leave a gap where a record was removed', () => {
        expect(draw(Picture, done, ['gaps'], sizes[0], [])).toMatch(/data-offset="0" data-state="(removed|deleted)"/);
    });

    it('draws every part with its marker, and no text below 12 px', () => {
        for (const size of sizes) {
            for (const part of parts) {
                const body = draw(Picture, done, ['lanes', 'segments', 'table', part], size, beadsAt([part], removed));
                expect(body).toContain('data-bead="1"');
                expect(body).not.toContain('NaN');
                for (const [, px] of body.matchAll(/font-size="([\d.]+)"/g))
                    expect(Number(px)).toBeGreaterThanOrEqual(12);
            }
        }
    });
});
