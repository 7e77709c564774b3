// The histogram of simulated runs.
import { render } from 'svelte/server';
import { expect, it } from 'vitest';
import Trials from '../src/stages/shared/Trials.svelte';

function labels(results: number[], own?: number): string[] {
    const props = {
        title: '',
        unit: 'keys',
        results,
        own,
        min: 120,
        max: 160,
        step: 20,
        box: { x: 0, y: 0, w: 600, h: 300 },
        font: 13,
    };
    return [...render(Trials, { props }).body.matchAll(/>([^<]+)<\/text>/g)].map((match) => match[1] ?? '');
}

it('counts every run once, including those beyond the last bar', () => {
    const [source, ...bars] = labels([101, 120, 121, 160, 161, 900]);
    expect(source).toContain('6 runs simulated');
    expect(bars).toEqual(['runs', 'keys', '2', '120', '1', '140', '3', '160+']);
});

it('marks the current run without counting it', () => {
    expect(labels([120], 150).slice(1)).toEqual(['runs', 'keys', '1', '120', '140', '160', 'this run: 150']);
});
