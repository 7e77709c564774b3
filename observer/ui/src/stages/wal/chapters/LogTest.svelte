<!-- Draws the design problem's two tests: a long log that ends in a crash, and six writes just before a failure. -->
<script lang="ts">
    import { many } from '../../../model/format';
    import type { PictureProps } from '../../../walk/picture';
    import type { Checkpoint, RecoveryDone } from '../../../wire/gen/kv_pb';
    import { eventsOf, type Logged } from '../../shared/event-log';
    import { roundDuration } from '../../shared/labels';
    import { drawCard, drawCross } from '../../shared/sketch/shapes';
    import {
        bottom,
        center,
        inset,
        right,
        sliceColumns,
        sliceRows,
        titleStyle,
        type Box,
        type Sketch,
    } from '../../shared/sketch/sketch';
    import Sketched from '../../shared/sketch/Sketched.svelte';
    import { isLost } from '../picture/layout';
    import type { LogRecord, Store, Wal } from '../wal';

    const props: PictureProps<Logged<Wal>> = $props();

    const [columns, countedWrites] = [50, 200];
    const keys = ['a', 'b', 'c', 'd', 'e', 'f'];
    const heading = { ...titleStyle, align: 'start' } as const;

    /** Counts the writes before the first crash, and how many came before each checkpoint. */
    function readLog({ eventLog, stores }: Logged<Wal>): { writes: number; checkpoints: number[]; crashed: boolean } {
        const log = { writes: 0, checkpoints: [] as number[], crashed: false };
        for (const {
            node,
            message,
            type,
            event: { body },
        } of eventLog.events) {
            if (body.case === 'exit')
                return { ...log, checkpoints: log.checkpoints.filter((n) => n < log.writes), crashed: true };
            if (body.case === 'append' && body.value.log === stores[node]?.log && body.value.type === 1) log.writes++;
            if (type === 'kv.Checkpoint' && !(message as Checkpoint).done) log.checkpoints.push(log.writes);
        }
        return log;
    }

    function drawLog(s: Sketch, box: Box): void {
        const { writes, checkpoints, crashed } = readLog(props.state);
        const length = Math.max(countedWrites, readLog(props.end?.()?.state ?? props.state).writes);
        const [recovery] = eventsOf<RecoveryDone>(props.state.eventLog, 'kv.RecoveryDone').slice(1);
        const [replayFrom, replayed] = [checkpoints.at(-1) ?? 0, Number(recovery?.replayed ?? 0)];
        const [grid, rows] = [inset(box, s.font * 1.5, 0), Math.floor(length / columns) + 1];
        const cell = (i: number): Box => {
            const [row, column] = [Math.floor(i / columns), i % columns];
            return sliceColumns(
                sliceRows(grid, (row + 0.35) / rows, (row + 0.95) / rows),
                column / columns,
                (column + 0.8) / columns,
            );
        };
        s.text(box.x, box.y + s.font / 2, 'First, the log grows until the process crashes', heading);
        for (let i = 0; i < length; i++) {
            const tone = i < replayFrom || i >= writes ? 'faint' : i < replayFrom + replayed ? 'orange' : 'blue';
            s.rect(cell(i), { tone, fill: i >= writes ? 0 : tone === 'faint' ? 0.35 : 0.8, stroke: 0.6 });
        }
        for (const flag of checkpoints.map(cell)) {
            s.path(`M${flag.x - 1} ${bottom(flag)}V${flag.y - flag.height / 2}l10 3l-10 3`, {
                tone: 'green',
                fill: 1,
                stroke: 2.5,
            });
        }
        if (crashed) drawCross(s, center(cell(writes)), 6);
        const legend = [
            ['⚑ checkpoint', 'green'],
            ['■ obsolete', 'soft'],
            [recovery ? `■ ${replayed} replayed` : '■ needed', recovery ? 'orange' : 'blue'],
            ['× crash', 'fault'],
        ] as const;
        legend.forEach(([text, tone], i) =>
            s.text(box.x + box.width * i * 0.27, bottom(box) - s.font / 2, text, { tone, align: 'start', size: 0.9 }),
        );
    }

    function drawWaits(s: Sketch, box: Box, store: Store, writes: readonly LogRecord[]): void {
        const fromNs = writes[0]?.born ?? Infinity;
        const toNs = Math.max(...writes.map(({ born, latency }) => born + latency));
        const syncs = store.sync === 'never' ? [] : store.syncs.filter(({ from, to }) => to > fromNs && from < toNs);
        const x = (ns: number): number =>
            box.x + ((box.width - s.font * 5) * (ns - fromNs)) / Math.max(60e6, toNs - fromNs);
        s.text(
            box.x,
            box.y - s.font * 0.8,
            writes.length > 0 ? `Wait: ${many(syncs.length, 'fsync call')}` : 'Wait for the OK',
            { align: 'start', size: 0.9 },
        );
        for (const { from, to } of syncs)
            s.rect({ ...box, x: x(from), width: x(to) - x(from) - 2 }, { tone: 'green', fill: 0.15, stroke: 1 });
        writes.forEach(({ born, latency }, i) => {
            const bar = {
                ...sliceRows(box, (i + 0.3) / keys.length, (i + 0.7) / keys.length),
                x: x(born),
                width: Math.max(2, x(born + latency) - x(born)),
            };
            s.rect(bar, { tone: 'blue', fill: 1, stroke: 0 });
            if (latency)
                s.text(right(bar) + 4, center(bar).y, `OK, ${roundDuration(latency)}`, {
                    tone: 'ink',
                    align: 'start',
                    size: 0.85,
                    halo: true,
                });
        });
    }

    function drawBurst(s: Sketch, box: Box, store: Store): void {
        const writes = keys.flatMap(
            (key) => [...store.records, ...store.gone].find(({ change }) => change?.key === key) ?? [],
        );
        const hasFailed = (store.death?.at ?? 0) > (writes[0]?.born ?? Infinity);
        const isDark = hasFailed && store.death?.how === 'powerless';
        const body = inset(box, s.font * 3, 0, 0);
        const [cache, disk] = [sliceColumns(body, 0.56, 0.77), sliceColumns(body, 0.79, 1)];
        s.text(
            box.x,
            box.y + s.font / 2,
            `Later, six writes are followed by a ${isDark ? 'power failure' : hasFailed ? 'process crash' : 'failure'}`,
            heading,
        );
        drawCard(s, cache, { dashed: true, tone: isDark ? 'fault' : 'faint' });
        drawCard(s, disk);
        s.text(center(cache).x, body.y - s.font * 0.8, isDark ? 'Cache: wiped' : 'Page cache', {
            size: 0.9,
            tone: isDark ? 'fault' : 'soft',
        });
        s.text(center(disk).x, body.y - s.font * 0.8, 'Log on disk', { size: 0.9 });
        drawWaits(s, inset(sliceColumns(body, 0, 0.55), 0, 0, 0, s.font * 3), store, writes);
        keys.forEach((key, i) => {
            const write = writes[i];
            const slot = inset(
                sliceRows(store.sync === 'never' ? cache : disk, i / keys.length, (i + 1) / keys.length),
                2.5,
                5,
            );
            s.text(body.x, center(slot).y, `SET ${key}`, { align: 'start', size: 0.9 });
            if (write?.latency)
                s.chip(
                    slot,
                    isLost(write) ? 'lost' : write.survived ? 'recovered' : write.words,
                    isLost(write) ? 'fault' : 'green',
                    { size: 0.85 },
                );
        });
    }

    function draw(s: Sketch): void {
        const [store] = Object.values(props.state.stores);
        drawLog(s, sliceRows(s.area, 0, 0.47));
        if (store) drawBurst(s, sliceRows(s.area, 0.52, 1), store);
    }
</script>

<Sketched {props} {draw} />
