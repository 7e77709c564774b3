// The rows of the sequence diagram that Lanes.svelte draws.
import type { Message } from './state';

export interface Row {
    event: number;
    node: number;
    title: string;
    detail?: string | undefined;
    tone?: 'good' | 'bad' | 'discarded' | 'faint' | undefined;
    // The message that arrived here, with the number of its send event. A lost message stops halfway.
    message?: { from: number; send: number; lost?: boolean };
}

export function lostRow({ event, from, to, send }: Message, title: string): Row {
    return { event, node: to, title, tone: 'bad', message: { from, send, lost: true } };
}

export const laneHue = (node: number): string =>
    ['var(--k-request)', 'var(--k-control)', 'var(--k-data)'][node - 1] ?? 'var(--k-vote)';
