// Renders a lab's board without a browser, so that a test can see which places it has and what they show.
import type { Component } from 'svelte';
import { render } from 'svelte/server';
import { findPlace } from '../src/hand/account';
import type { BoardProps, Hand } from '../src/hand/hand';
import { Motion } from '../src/hand/motion.svelte';
import { playKey } from '../src/hand/play.svelte';
import type { HandState } from '../src/hand/state';

const boards = import.meta.glob('../src/stages/*/hand/Board.svelte', { import: 'default' });

export interface DrawnBoard {
    html: string;
    missing: string[]; // The places and reasons that the move refers to, but the board lacks.
}

/** Draws the end of the move that began with `firstEvent`. */
export async function drawBoard<S>(
    stage: string,
    hand: Hand<S>,
    s: HandState<S>,
    firstEvent: number,
): Promise<DrawnBoard> {
    const Board = (await boards[`../src/stages/${stage}/hand/Board.svelte`]!()) as Component<BoardProps<S>>;
    const motion = new Motion(() => ({ s, clicks: [firstEvent], still: true, timersRun: false }));
    const puzzle = hand.puzzles.at(-1);
    const play = { hand, locked: '', pointed: '', session: {}, progress: { puzzle }, live: s, present: s };
    const { body: html } = render(Board, {
        props: { s, seen: motion.seen, now: s.commands.at(-1)?.ns ?? 0, puzzle: puzzle?.name ?? '' },
        context: new Map([[playKey, { play, shown: () => s, motion, terms: () => [] }]]),
    });
    const named = (attribute: RegExp): Map<string, boolean> =>
        new Map([...html.matchAll(attribute)].map(([, name = '']) => [name, true]));
    const [places, reasons] = [named(/data-place="(.*?)"/g), named(/data-reason="(.*?)"/g)];
    const ends = motion.steps.flat().flatMap(({ from, to }) => [from, to]);
    const missing = [
        ...ends.filter((end) => !findPlace(places, end)),
        ...motion.accounts.flatMap(({ at }) => (at && !reasons.has(at) ? `the reason at ${at}` : [])),
    ];
    return { html, missing };
}

/** Returns the bold texts between `marker` and the next closing `tag`. Boards set their values in bold. */
export function boldIn(html: string, marker: string, tag: string): string[] {
    const part = html.split(marker)[1]?.split(`</${tag}>`)[0] ?? '';
    return [...part.matchAll(/<b\b[^>]*>(.*?)<\/b>/g)].map(([, text = '']) => text);
}
