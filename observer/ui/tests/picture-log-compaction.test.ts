// The picture of compaction: segments, removed records, and tables that are out of date.
import { create } from '@bufbuild/protobuf';
import { describe, expect, it } from 'vitest';
import type { History } from '../src/stages/kafka/history';
import Picture, { parts } from '../src/stages/log-compaction/picture/Picture.svelte';
import {
    tableCells,
    cleanerOffset,
    logKeys,
    topicLogs,
    buildRowRecords,
    logSegments,
    withReadsSince,
} from '../src/stages/log-compaction/scene';
import { CleanedSchema, KeptSchema, NotedSchema, ReplacedSchema, RolledSchema } from '../src/wire/gen/kafka_pb';
import { markersAt, renderPicture, buildHistory, sizes } from './kafka-history';
import { bytes, ms, KafkaEvents } from './kafka-events';

const where = { topic: 'lamps', partition: 0 };
const prices = [
    ['coffee', '2.50'],
    ['tea', '2.10'],
    ['coffee', '2.70'],
    ['tea', '2.20'],
] as const;

/** Three records fill a segment, and the cleaner removes the first coffee. */
function runCompaction() {
    const t = new KafkaEvents();
    t.start(1, 'kafka');
    t.start(5, 'consumer', 'consumer 1');
    t.setPartitionCount(1);
    for (const [offset, [key, value]] of prices.entries()) {
        if (offset === 3) t.emit(1, 25, 'kafka.Rolled', create(RolledSchema, { ...where, offset: 3n }));
        t.append(0, offset, 10 * offset, key, value);
    }
    t.consume(0, 0, 200, 'coffee', '2.50');
    for (const [offset, [key]] of prices.slice(0, 3).entries()) {
        t.emit(
            1,
            300 + offset,
            'kafka.Noted',
            create(NotedSchema, { ...where, offset: BigInt(offset), key: bytes(key) }),
        );
    }
    const scanned = buildHistory(t);
    const removed = t.emit(1, 400, 'kafka.Cleaned', create(CleanedSchema, { ...where, offset: 0n, count: 1 }));
    const copy = Object.assign(new KafkaEvents(), { state: t.state });
    copy.kill(1, 405);
    const crashed = buildHistory(copy);
    for (const offset of [1n, 2n]) t.emit(1, 410, 'kafka.Kept', create(KeptSchema, { ...where, offset }));
    t.emit(1, 420, 'kafka.Replaced', create(ReplacedSchema, { ...where, end: 3n, kept: 2, of: 3 }));
    return { scanned, crashed, done: buildHistory(t, { swaps: [420 * ms] }), removed };
}

function firstLog(s: History) {
    const [log] = topicLogs(s);
    if (!log) throw new Error('there is no log');
    return log;
}

describe('the picture of compaction', () => {
    const { scanned, crashed, done, removed } = runCompaction();

    it("highlights each key's latest record in the closed segments", () => {
        const log = firstLog(scanned);
        expect(buildRowRecords(log, scanned, 302 * ms).map((record) => record.state)).toEqual([
            undefined,
            'highlighted',
            'highlighted',
            undefined,
        ]);
        expect(logSegments(log).map((segment) => segment.kind)).toEqual(['dirty', 'active']);
        expect(cleanerOffset(log)).toBe(2);
    });

    it('closes the slot of a removed record as the pass ends', () => {
        expect([400, 410, 420].map((at) => buildRowRecords(firstLog(done), done, at * ms)[0]?.collapse)).toEqual([
            0, 0.5, 1,
        ]);
        expect(logSegments(firstLog(done)).map((segment) => segment.kind)).toEqual(['clean', 'active']);
        expect(cleanerOffset(firstLog(done))).toBeUndefined();
    });

    it('shows no record as removed after a crash in the middle of a pass', () => {
        expect(buildRowRecords(firstLog(crashed), crashed, 405 * ms).map((record) => record.state)).toEqual(
            Array(4).fill(undefined),
        );
    });

    it('marks stale and missing values in a table', () => {
        const log = firstLog(done);
        expect(tableCells(done.tables[5] ?? [], logKeys(log), log, true)).toEqual([
            { text: '2.50', wrong: true },
            { text: 'missing', wrong: true },
        ]);
    });

    it('marks a cell as wrong only after the consumer has passed its latest record', () => {
        const log = firstLog(done);
        const wrong = (passed: number) =>
            tableCells(done.tables[5] ?? [], logKeys(log), log, false, passed).map((cell) => !!cell.wrong);
        expect([0, 100].map(wrong)).toEqual([
            [false, false],
            [true, true],
        ]);
    });

    it('leaves the reads of earlier attempts out of a table', () => {
        expect([199, 201].map((from) => withReadsSince(done, from * ms).tables[5]?.length)).toEqual([1, 0]);
    });

    it('can leave a gap where a record was removed', () => {
        expect(renderPicture(Picture, done, ['gaps'], sizes[0], [])).toMatch(
            /data-offset="0" data-state="(removed|deleted)"/,
        );
    });

    it('draws every part with its marker, and no text below 12 px', () => {
        for (const size of sizes) {
            for (const part of parts) {
                const body = renderPicture(
                    Picture,
                    done,
                    ['lanes', 'segments', 'table', part],
                    size,
                    markersAt([part], removed),
                );
                expect(body).toContain('data-bead="1"');
                expect(body).not.toContain('NaN');
                for (const [, px] of body.matchAll(/font-size="([\d.]+)"/g))
                    expect(Number(px)).toBeGreaterThanOrEqual(12);
            }
        }
    });
});
