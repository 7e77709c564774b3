// Draws a timeline of recent writes: how long each waited for its reply, the fsync calls, and what recovery found.
import { shorten } from '../../shared/labels';
import {
    center,
    inset,
    right,
    sliceColumns,
    sliceRows,
    titleStyle,
    type Box,
    type Sketch,
    type Tone,
} from '../../shared/sketch/sketch';
import type { LogRecord, Store } from '../wal';
import { formatLatency } from './layout';

const ROWS = 9;
const MIN_SPAN_NS = 2.8e9;

function outcome(record: LogRecord): [string, Tone] {
    const destroyed = record.fate === 'doubtful' && record.taken.length > 0;
    if (record.fate === 'lost' || destroyed) return record.heard ? ['lost', 'fault'] : ['discarded', 'soft'];
    if (record.fate === 'doubtful') return ['unsynced', 'orange'];
    if (record.survived) return ['recovered', 'green'];
    return record.fate === 'durable' ? ['durable', 'green'] : ['unsynced', 'orange'];
}

/** The time axis grows only if the writes do not fit, so that most attempts are drawn to the same scale. */
export function drawWrites(s: Sketch, store: Store, fromNs: number, at: number): Sketch {
    const f = s.font;
    const writes = store.records.filter((r) => r.change && r.born >= fromNs && r.lsn >= store.replayFrom).slice(-ROWS);
    const chart = inset(s.area, 2 * f, 6.6 * f, 0, 3.6 * f);
    const row = (i: number): Box => sliceRows(chart, i / (ROWS + 1), (i + 0.75) / (ROWS + 1));
    const start = writes[0]?.born ?? at;
    const end = (r: LogRecord): number =>
        r.heard ? r.born + r.latency : store.death && store.death.at > r.born ? store.death.at : at;
    const finish = Math.max(start, ...writes.map(end));
    const span = Math.max(MIN_SPAN_NS, finish - start) * (s.width < 600 ? 1.3 : 1.1);
    const drawBar = (i: number, from: number, to: number, tone: Tone): Box => {
        const bar = sliceColumns(row(i), Math.max(0, from - start) / span, (to - start) / span);
        s.rect({ ...bar, width: Math.max(2, bar.width - 2) }, { tone, fill: 0.8, stroke: 0 });
        return bar;
    };
    const label = { align: 'start', size: 0.85 } as const;
    s.note('waits', center(chart).x, s.area.y + 0.7 * f, 'Time from each append to its reply', titleStyle);
    s.marker('outcomes', right(chart) + 4 * f, s.area.y + 0.7 * f);
    s.text(s.area.x, center(row(ROWS)).y, 'fsync', { ...label, tone: 'green' });
    for (let i = 0; i <= ROWS; i++) s.rect(row(i), { tone: 'faint', fill: 0.1, stroke: 0 });
    for (const sync of store.syncs)
        if (sync.to > start && sync.to <= finish) drawBar(ROWS, sync.from, sync.to, 'green');
    writes.forEach((record, i) => {
        const bar = drawBar(i, record.born, end(record), 'blue');
        const [text, tone] = outcome(record);
        const { y } = center(bar);
        s.text(s.area.x, y, shorten(record.words, 7), label);
        s.text(right(bar) + 6, y, record.heard ? formatLatency(record.latency) : 'no reply', label);
        s.text(right(chart) + 0.6 * f, y, text, { ...label, tone, bold: true });
    });
    return s;
}
