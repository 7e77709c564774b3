// Keeps the rows of a sandbox's results table in this browser tab, so that they outlive a reset of the cluster.
import type { SandboxAttempt, SandboxState } from '../wire/gen/lab_pb';
import type { ResultCell } from '../wire/gen/sandbox_report_pb';
import { readStoredList, sessionStore } from './web-storage';

type Cell = Pick<ResultCell, 'text' | 'value' | 'comparable'>;
export type Row = Pick<
    SandboxAttempt,
    'number' | 'action' | 'fromNs' | 'label' | 'failed' | 'disturbed' | 'conditions'
> & {
    cells: Cell[];
};

export interface Results {
    rows: Row[];
    met: boolean[]; // For each experiment.
}

const maxRows = 5;
export const noResults: Results = { rows: [], met: [] };
const storageKey = (lab: string): string => `orrery-results ${lab}`;

export const loadResults = (lab: string): Results =>
    readStoredList<Results>(sessionStore, storageKey(lab))[0] ?? noResults;

export const saveResults = (lab: string, results: Results): void =>
    sessionStore.setItem(storageKey(lab), JSON.stringify([results]));

export const isSameAttempt = (a: Row, b: Row | undefined): boolean => a.number === b?.number && a.fromNs === b.fromNs;

/** Appends the attempts of the current cluster to the results of earlier clusters. */
export function mergeResults(earlier: Results, state: SandboxState | undefined): Results {
    if (!state) return earlier;
    const own = state.attempts.map(({ number, action, fromNs, label, failed, disturbed, conditions, cells }) => ({
        number,
        action,
        fromNs,
        label,
        failed,
        disturbed,
        conditions,
        cells,
    }));
    return {
        rows: [...earlier.rows.filter((row) => !own.some((other) => isSameAttempt(row, other))), ...own].slice(
            -maxRows,
        ),
        met: state.met.map((met, i) => met || earlier.met[i] === true),
    };
}

export interface Change {
    rose: boolean;
    verdict: 'better' | 'worse';
}

const noise = 0.05; // A smaller relative difference is within the variation between runs.

/** Compares a cell with the one above it, if a different setting can explain the difference. `better` is "lower",
 * "higher" or empty. */
export function changeOf(rows: readonly Row[], row: number, column: number, better: string): Change | undefined {
    const [own, above] = [rows[row], rows[row - 1]];
    if (!own || own.action !== above?.action) return undefined;
    const sameConditions = own.conditions.join() === above.conditions.join();
    const sameFaults = sameConditions && own.disturbed === above.disturbed && own.conditions.length > 0;
    if ((own.disturbed || above.disturbed) && !sameFaults) return undefined;
    if (own.label === above.label && sameConditions) return undefined;
    const [cell, before] = [own.cells[column], above.cells[column]];
    if (!better || !cell?.comparable || !before?.comparable) return undefined;
    if (cell.text === before.text || Math.abs(cell.value - before.value) <= noise * Math.abs(before.value))
        return undefined;
    const rose = cell.value > before.value;
    return { rose, verdict: rose === (better === 'higher') ? 'better' : 'worse' };
}

const pastTense: Record<string, string> = { is: 'was', are: 'were', has: 'had' };

/** A row outlives the faults that it names, so "the limiter is paused" becomes "the limiter was paused". */
export const describeConditions = (conditions: readonly string[]): string =>
    new Intl.ListFormat('en').format(
        conditions.map((text) =>
            isSetting(text)
                ? text
                : text.replace(/ (is|are|has) /, (_, verb: string) => ` ${pastTense[verb] ?? verb} `),
        ),
    );

export const isSetting = (condition: string): boolean => condition.includes(': ');
