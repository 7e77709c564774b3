// The contents of a sequence diagram, which SequenceDiagram.svelte draws.
import type { Life } from '../../model/processes';
import type { Trip } from './flights';

export const tones = {
    plain: 'var(--ink-2)',
    request: 'var(--k-request)',
    good: 'var(--k-data)',
    warning: 'var(--k-vote)',
    bad: 'var(--fault)',
};
export type Tone = keyof typeof tones;

export interface Column {
    node: number;
    name: string; // A single letter is drawn in a disc, and a longer name on a card.
    life: Life | undefined;
    status: [string, string]; // Two lines about the node's current state, which are drawn after the last row.
    tone: Tone;
    initialTone?: Tone; // The color of the lifeline above the first row.
    timer?: number; // The fraction of a timeout that remains.
    subject?: string;
}

interface Labeled {
    label: string;
    tone: Tone;
    recolors?: boolean; // The lifeline of the node, or of the recipient, takes this row's color from here on.
    state?: string; // The recipient's new state, which is drawn where the message arrives.
    subject?: string;
}

/** A message, or something that one node did. */
export type Row = Labeled & ({ trip: Trip } | { node: number; event: number });

const eventOf = (row: Row): number => ('trip' in row ? row.trip.send : row.event);

/** Groups consecutive rows that have the same subject, so that a caption highlights them together. */
export function groupBySubject(rows: readonly Row[]): Row[][] {
    const starts = rows.flatMap((row, i) => (i === 0 || row.subject !== rows[i - 1]?.subject ? i : []));
    return starts.map((start, i) => rows.slice(start, starts[i + 1]));
}

export const inEventOrder = (rows: readonly Row[]): Row[] => rows.toSorted((a, b) => eventOf(a) - eventOf(b));
