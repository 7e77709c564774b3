// A space-time diagram in a sketch. Each node has a horizontal lane, and time runs to the right.
import { progress, type Trip } from '../flights';
import { clamp, pointBetween, type Point } from '../geometry';
import { roundDuration } from '../labels';
import { bottom, inset, right, type Box, type PathStyle, type Sketch } from './sketch';

export interface Lane {
    node: number;
    name: string;
}

export class Lanes {
    /** The area to the right of the names. */
    readonly box: Box;
    /** The distance between two lanes. */
    readonly pitch: number;

    constructor(
        private readonly s: Sketch,
        outer: Box,
        private readonly lanes: readonly Lane[],
        private readonly fromNs: number,
        private readonly spanNs: number,
    ) {
        this.box = inset(outer, 0, 0, 0, 5.2 * s.font);
        this.pitch = outer.height / lanes.length;
        for (const { node, name } of lanes) {
            const start = this.point(node, fromNs);
            s.text(outer.x, start.y, name, { align: 'start', size: 0.9 });
            s.line([start, { ...start, x: right(outer) }], { tone: 'faint', stroke: 1, opacity: 0.6 });
        }
    }

    point(node: number, ns: number): Point {
        return {
            x: this.box.x + clamp(0, (ns - this.fromNs) / this.spanNs, 1) * this.box.width,
            y: this.box.y + (this.lanes.findIndex((lane) => lane.node === node) + 0.5) * this.pitch,
        };
    }

    /** The box that covers a period on one lane. */
    period(node: number, fromNs: number, toNs: number, height: number): Box {
        const { x, y } = this.point(node, fromNs);
        return { x, y: y - height / 2, width: Math.max(2, this.point(node, toNs).x - x), height };
    }

    connects({ from, to }: Trip): boolean {
        return [from, to].every((end) => this.lanes.some(({ node }) => node === end));
    }

    /** Returns the two ends of a message's line, as far as the message has traveled at time `at`. */
    route(flight: Trip, at: number, known: readonly Trip[]): [Point, Point] {
        const [start, end] = [this.point(flight.from, flight.sent), this.point(flight.to, flight.ended || at)];
        return [start, { ...pointBetween(start, end, progress(flight, at, known)), x: end.x }];
    }

    /** Labels the multiples of `stepNs` below the lanes. */
    axis(stepNs: number, gap = 0): void {
        for (let ns = 0; ns < this.spanNs * 0.96; ns += stepNs) {
            const tick = { x: this.point(0, this.fromNs + ns).x, y: bottom(this.box) + gap };
            this.s.line([tick, { ...tick, y: tick.y + 4 }], { tone: 'faint' });
            this.s.text(tick.x, tick.y + this.s.font * 0.9, ns ? roundDuration(ns) : '0', { size: 0.8 });
        }
    }

    /** Draws a message as an arrow, unless it has only just left. Returns its ends if it was drawn. */
    message(flight: Trip, at: number, known: readonly Trip[], style: PathStyle): [Point, Point] | undefined {
        const [start, tip] = this.route(flight, at, known);
        if (Math.abs(tip.y - start.y) < this.pitch / 5) return undefined;
        this.s.arrow(start, tip, { stroke: this.s.small ? 1.2 : 2, ...style });
        return [start, tip];
    }
}
