// Remembers which lines of the learner's program wrote each message and report.

const writesMax = 100_000;
const textMax = 1000;
const framesMax = 3;

export interface Write {
    text: string;
    lines: number[]; // The program's lines on the stack, innermost first.
}

/** Matches a line of the program in a stack trace or in one of Orrery's messages. */
export const placePattern = /(\bnode\.(?:js|py):\d+|"node\.py", line \d+)/g;
export const lineOfPlace = (place: string): number => Number(/\d+/.exec(place)?.[0]);

/** Returns the program's lines in a stack trace, innermost first. Python prints them in the opposite order. */
export function linesInStack(stack: string): number[] {
    const lines = (stack.match(placePattern) ?? []).map(lineOfPlace);
    return stack.includes('File "node.py"') ? lines.reverse() : lines;
}

/** Keeps the few innermost lines of a stack, and returns them outermost first. */
export const linesToShow = (lines: number[]): number[] => [...new Set(lines)].slice(0, framesMax).reverse();

export class Origins {
    private writes: { nowUs: number; text: string; lines: number[] }[] = [];

    /** Adds the writes of one step. An earlier time means that a new run has begun. */
    add(nowUs: number, added: Write[]): void {
        if (nowUs < (this.writes.at(-1)?.nowUs ?? 0)) this.writes = [];
        for (const { text, lines } of added)
            if (this.writes.length < writesMax)
                this.writes.push({ nowUs, text: text.slice(0, textMax), lines: linesToShow(lines) });
    }

    /** Returns the lines that wrote `body` at this time, or none if they are unknown or ambiguous. */
    find(nowUs: number, body: string): number[] {
        const start = body.slice(0, textMax / 2);
        const found = this.writes.filter((write) => Math.abs(write.nowUs - nowUs) <= 1 && write.text.includes(start));
        return new Set(found.map(({ lines }) => lines.join())).size === 1 ? (found[0]?.lines ?? []) : [];
    }
}
