// Remembers which lines of the learner's program wrote each message and report.

const writesMax = 100_000;
const textMax = 1000;
const framesMax = 3;

/** Returns the lines of node.js in a stack trace, outermost first. */
export const linesInStack = (stack: string): number[] =>
    [...new Set([...stack.matchAll(/\bnode\.js:(\d+)/g)].map((match) => Number(match[1])))]
        .slice(0, framesMax)
        .reverse();

export class Origins {
    private writes: { nowUs: number; text: string; lines: number[] }[] = [];

    /** Adds the writes of one step, as the launcher lists them. An earlier time means that a new run has begun. */
    add(nowUs: number, json: string): void {
        if (nowUs < (this.writes.at(-1)?.nowUs ?? 0)) this.writes = [];
        const added = JSON.parse(json) as { text: unknown; stack: unknown }[];
        for (const write of added)
            if (this.writes.length < writesMax)
                this.writes.push({
                    nowUs,
                    text: String(write.text).slice(0, textMax),
                    lines: linesInStack(String(write.stack)),
                });
    }

    /** Returns the lines that wrote `body` at this time, or none if they are unknown or ambiguous. */
    find(nowUs: number, body: string): number[] {
        const start = body.slice(0, textMax / 2);
        const found = this.writes.filter((write) => Math.abs(write.nowUs - nowUs) <= 1 && write.text.includes(start));
        return new Set(found.map(({ lines }) => lines.join())).size === 1 ? (found[0]?.lines ?? []) : [];
    }
}
