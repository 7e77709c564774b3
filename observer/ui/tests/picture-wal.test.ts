// The walkthrough picture of the write-ahead log: its layout at every size, and what it selects from a recorded run.
import { create } from '@bufbuild/protobuf';
import { describe, expect, it } from 'vitest';
import {
    drawingArea,
    currentFailure,
    chooseFontSize,
    isLost,
    layoutDatabase,
    newestChanges,
    formatLatency,
    slotBox,
    slots,
} from '../src/stages/wal/picture/layout';
import { apply, wal, type Store } from '../src/stages/wal/wal';
import { EventSchema } from '../src/wire/gen/event_pb';
import { happenings } from './recorded';

const sizes = [
    [360, 300],
    [390, 430],
    [624, 420],
    [1012, 650],
    [1400, 760],
] as const;

const stores: Store[] = [];
let state = wal.initial;
for (const h of happenings('wal-walk.tells.gz')) {
    state = apply(state, h);
    if (state.stores[1]) stores.push(state.stores[1]);
}

describe.each(sizes)('at %d by %d', (width, height) => {
    it('keeps every page and record inside its band, with room for a note below', () => {
        const layout = layoutDatabase(drawingArea(width, height), chooseFontSize(width, height), 0.47);
        expect(layout.font).toBeGreaterThanOrEqual(12);
        expect(layout.disk.y + layout.disk.height).toBeLessThanOrEqual(height);
        for (const band of [layout.memory, layout.disk]) {
            const [lastPage, firstRecord, lastRecord] = [
                slotBox(layout, layout.pages, band, slots - 1),
                slotBox(layout, layout.log, band, 0),
                slotBox(layout, layout.log, band, slots - 1),
            ];
            expect(lastPage.x + lastPage.width).toBeLessThan(firstRecord.x);
            expect(lastRecord.x + lastRecord.width).toBeLessThan(band.x + band.width);
            expect(lastRecord.y + lastRecord.height + layout.font * 1.3).toBeLessThan(band.y + band.height);
        }
    });
});

it('gives every reply time in milliseconds', () => {
    expect([82e3, 1.2e6, 210.6e6].map(formatLatency)).toEqual(['under 1 ms', '1 ms', '211 ms']);
});

describe('a recorded run', () => {
    it('shows only consecutive changes, without a checkpoint between them', () => {
        for (const store of stores) {
            const shown = newestChanges(store);
            expect(shown.length).toBeLessThanOrEqual(slots);
            expect(shown.every((r, i) => r.type === 1 && r.lsn === (shown[0]?.lsn ?? 0) + i)).toBe(true);
        }
    });

    it('shows a failure until recovery has finished', () => {
        expect(stores.some((store) => store.life === 'starting' && currentFailure(store)?.how === 'powerless')).toBe(
            true,
        );
        expect(stores.filter((store) => store.life === 'running').some(currentFailure)).toBe(false);
    });

    it('measures the latency of acknowledged writes, and loses none of them', () => {
        const records = stores.flatMap((store) => store.records.slice(-2));
        expect(records.some((r) => r.latency > 190e6)).toBe(true);
        expect(records.some(isLost)).toBe(true);
        expect(stores.flatMap((store) => store.gone).filter((r) => r.heard > 0)).toEqual([]);
    });

    it('counts the records that share an fsync', () => {
        expect(stores.some((store) => (store.syncs.at(-1)?.records ?? 0) > 1)).toBe(true);
    });
});

it.each([
    ['power', 'powerless'],
    ['kill', 'killed'],
])('reports a %s breakpoint as %s when no bytes are lost', (action, how) => {
    const start = happenings('wal-walk.tells.gz').find((h) => h.body === 'start');
    if (!start) throw new Error('The recording has no start event.');
    const { node, boot } = start;
    const halt = create(EventSchema, { body: { case: 'halt', value: { action } } });
    const exit = create(EventSchema, { body: { case: 'exit', value: { node, boot, signal: 9 } } });
    const halted = apply(apply(wal.initial, start), { ...start, body: 'halt', event: halt });
    expect(apply(halted, { ...start, body: 'exit', event: exit }).stores[node]?.death?.how).toBe(how);
});
