// Lays out the suspicions that one fault has caused. The observer has already judged which of them are false.
import type { Suspicion, SuspicionGroup } from '../../wire/gen/incident_pb';

export const chartWidth = 1000;
export const labeledRowsMax = 7;

export interface Row {
    observer: number;
    suspicion?: Suspicion; // It is missing if the node has not noticed the crash.
}

export interface Stroke {
    isDead: boolean;
    isFalse: boolean;
    path: string; // Row i is at the height i + 0.5.
}

/** Returns how much time after the fault the chart covers. Every suspicion and declaration of death begins within it. */
export function spanOf({ atNs, suspicions }: SuspicionGroup): number {
    const latest = Math.max(atNs, ...suspicions.map(({ fromNs, deadNs }) => Math.max(fromNs, deadNs)));
    const wanted = Math.max(1.15 * (latest - atNs), 1e6);
    const step = 10 ** Math.floor(Math.log10(wanted)) / 2;
    return latest > atNs ? Math.ceil(wanted / step) * step : 1e9;
}

/** Returns a row for each suspicion that had begun at this time, and then for each node that had not noticed the fault. */
export function rowsAt({ suspicions, unaware, node }: SuspicionGroup, at: number): Row[] {
    const begun = suspicions.filter(({ fromNs }) => fromNs <= at);
    const later = suspicions.filter(({ peer, fromNs }) => peer === node && fromNs > at).map(({ observer }) => observer);
    const waiting = new Set([...later, ...unaware]);
    for (const { observer } of begun) if (!unaware.includes(observer)) waiting.delete(observer);
    return [
        ...begun.map((suspicion) => ({ observer: suspicion.observer, suspicion })),
        ...[...waiting].map((observer) => ({ observer })),
    ];
}

/** Returns one path for each kind of bar, so that hundreds of rows need only four elements. */
export function strokesOf(rows: readonly Row[], from: number, span: number, at: number): Stroke[] {
    const x = (ns: number): number => (chartWidth * Math.min(Math.max(ns - from, 0), span)) / span;
    const shortest = chartWidth / 100; // A suspicion may last for only an instant.
    const bar = (row: number, begins: number, ends: number): string =>
        begins > 0 && begins <= at
            ? `M${x(begins).toFixed(1)} ${row + 0.5}h${Math.max(x(Math.min(ends, at)) - x(begins), shortest).toFixed(1)}`
            : '';
    const pathOf = (isDead: boolean, isFalse: boolean): string =>
        rows
            .map(({ suspicion: s }, row) => {
                if (!s || (isDead ? s.isFalseDeath : s.isFalse) !== isFalse) return '';
                const end = s.toNs || Infinity;
                return isDead ? bar(row, s.deadNs, end) : bar(row, s.fromNs, s.deadNs || end);
            })
            .join('');
    return [false, true]
        .flatMap((isDead) => [false, true].map((isFalse) => ({ isDead, isFalse, path: pathOf(isDead, isFalse) })))
        .filter(({ path }) => path);
}
