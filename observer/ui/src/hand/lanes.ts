// The rows of the sequence diagram that Lanes.svelte draws.
import type { Command, Message } from './state';

export interface Row {
    event: number;
    node: number; // Zero for a row that spans all lanes, such as the start of a transaction.
    title: string;
    detail?: string | undefined;
    tone?: 'good' | 'bad' | 'discarded' | 'faint' | undefined;
    // The message that arrived here, with the number of its send event. A lost message stops halfway.
    message?: { from: number; send: number; lost?: boolean; hue?: string };
}

export function lostRow({ event, from, to, send }: Message, title: string): Row {
    return { event, node: to, title, tone: 'bad', message: { from, send, lost: true } };
}

/** A color for each node. Users' own boards import this. */
export const laneHue = (node: number): string =>
    ['var(--k-request)', 'var(--k-control)', 'var(--k-data)'][node - 1] ?? 'var(--k-vote)';

const faultTitles: Record<string, string> = { kill: 'crashes', power: 'loses power', restart: 'restarts' };

/** A crash is drawn at its command, because the other nodes can notice it before the process's exit is reported. */
export function faultRows<S>({ event, verb, nodes }: Command<S>): Row[] {
    const title = faultTitles[verb.case ?? ''];
    return title ? nodes.map((node) => ({ event, node, title, tone: verb.case === 'restart' ? 'faint' : 'bad' })) : [];
}

export const inOrder = (rows: readonly Row[]): Row[] => rows.toSorted((a, b) => a.event - b.event);
