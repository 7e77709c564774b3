// Checks that the page finds the election stage by its folder and renders a recorded run.
import type { Component } from 'svelte';
import { render } from 'svelte/server';
import { expect, it } from 'vitest';
import { findStage } from '../src/stages/all';
import { happenings } from './recorded';

it("shows each node's vote in the explore view and in the walkthrough", async () => {
    const parts = findStage('election', '');
    const election = await parts.reducer();
    const all = happenings('election.tells.gz');
    const state = all.reduce(election.apply, election.initial);
    const drawn = (what: { default: Component<never> } | undefined, more: object): string =>
        render(what?.default as Component, {
            props: { state, at: all.at(-1)?.ns, nameOf: (n: number) => `n${n}`, ...more },
        }).body;
    expect(drawn(await parts.view(), {})).toMatch(/n3 voted for n\d in term \d/);
    const beads = [{ n: 1, event: 1, ns: 1, node: 2, at: '', now: true }];
    const picture = drawn(await parts.picture?.(), { width: 390, height: 430, show: new Set(['votes']), beads });
    expect(picture).toMatch(/data-node="n2".*voted for n\d/);
    expect(picture).toContain('data-bead="1"');
});
