// Tests which clicks of a series reach their button.
import { expect, it } from 'vitest';
import { filterClick, noteCommand } from '../src/model/double-click';

function countCommands(line: string, details: number[]): number {
    let given = 0;
    for (const detail of details) {
        const click = Object.assign(new Event('click', { cancelable: true }), { detail });
        filterClick(click as MouseEvent);
        if (click.defaultPrevented) continue;
        noteCommand(line);
        given++;
    }
    return given;
}

it.each(['restart n2', 'kill n1', 'pause n3', 'heal', 'link n1 n2 --no-cut'])('gives “%s” once per series', (line) => {
    expect(countCommands(line, [1, 2, 3])).toBe(1);
    expect(countCommands(line, [1, 2, 1, 0])).toBe(3); // The keyboard's clicks have the detail 0.
});

it.each(['do n1 ask GET x', 'step', 'deliver n1'])('repeats “%s”', (line) =>
    expect(countCommands(line, [1, 2, 3])).toBe(3),
);
