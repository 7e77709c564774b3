// The rows of the sequence diagram that Lanes.svelte draws.

export interface Row {
    event: number;
    node: number;
    title: string;
    detail?: string | undefined;
    tone?: 'good' | 'bad' | 'discarded' | 'faint' | undefined;
    // The message that arrived here, with the number of its send event. A lost message stops halfway.
    message?: { from: number; send: number; lost?: boolean };
}

export const laneHue = (node: number): string =>
    ['var(--k-request)', 'var(--k-control)', 'var(--k-data)'][node - 1] ?? 'var(--k-vote)';
