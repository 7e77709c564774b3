// Where the numeral of a sentence stands, by the part that it names.
import { isNarrow, type Point } from '../../shared/geometry';
import { bestOf, twinOf, type Guessed, type Net } from '../attention';
import { bandOf, crown, curveOf, middleOf, periodOf, smooth, type Box, type Line, type Plan } from '../layout';

export type Spot = Point;

/** A text, and how its words looked at each other. */
export interface Read {
    guess: Guessed;
    names: readonly string[]; // of its words
}

export interface Triangled extends Spot, Read {
    cell: number; // px
}

/** The texts of its newest guesses, each of which begins as the next one does. */
export const textsOf = (net: Net): Read[] => net.guesses.filter(g => g.whole).map(guess => ({ guess, names: net.words.slice(0, guess.n) }));

/** The newest text behind a shorter one, in one scale. */
export function trianglesOf(texts: readonly Read[], width: number, height: number): Triangled[] {
    const newest = texts.slice(-1);
    const shown = [...texts.filter(t => t.guess.n < (newest[0]?.guess.n ?? 0)).slice(-1), ...newest];
    const words = shown.reduce((sum, t) => sum + t.guess.n, 0);
    const small = isNarrow(width);
    const [head, named, gap] = small ? [66, 32, 12] : [100, 54, 70];
    if (words === 0) return [];
    const most = Math.max(...shown.map(t => t.guess.n));
    const cell = Math.min(34, (width - named - (small ? 8 : 34) - gap) / Math.max(words, 27), (height - head - 24) / Math.max(most, 18));
    let x = named + (width - named - (small ? 8 : 34) - Math.max(words, 27) * cell - gap) / 2;
    return shown.map((text, i) => {
        const place = { ...text, names: i > 0 && small ? [] : text.names, cell, x, y: head };
        x += text.guess.n * cell + gap;
        return place;
    });
}

/** One of two bars under a title; its name stands before it, its number behind it. */
export function barOf(box: Box, small: boolean, i: number, share: number): Box {
    const [name, number, head, pitch] = small ? [72, 40, 19, 19] : [130, 70, 34, 42];
    return { x: box.x + name, y: box.y + head + i * pitch, width: share * (box.width - name - number), height: pitch * 0.75 };
}

/** Two rows of clocks, under the words up to one; where words are narrow the clocks stand farther apart, and are `named`. */
export function dialsOf(plan: Plan, box: Box, from: number): { r: number; named: boolean; names: number; at: (place: number, row: number) => Spot } {
    const apart = middleOf(plan, 1) - middleOf(plan, 0);
    const pitch = Math.max(58, apart);
    const head = pitch > apart ? 20 : 0;
    const [left, label] = [Math.max(middleOf(plan, 0), box.x + pitch * 0.45), plan.small ? 20 : 34];
    const r = Math.max(4, Math.min(pitch * 0.45, ((box.height - head) / 2 - label) / 2));
    return { r, named: head > 0, names: left + (from + 0.5) * pitch + (plan.small ? 24 : 50), at: (place, row) => ({ x: left + place * pitch, y: box.y + head + r + row * (2 * r + label) }) };
}

/** A word's own numbers under it; and from a `fork` in the way down, three rows side by side, each with two lines of text under it. */
export function fanOf(plan: Plan, box: Box, from: number): { own: Box; fork: number; branches: Box[] } {
    const [gap, text] = plan.small ? [14, 32] : [60, 52];
    const width = (box.width - 2 * gap) / 3;
    const unit = (box.height - text) / 4;
    return {
        own: { x: Math.max(box.x, middleOf(plan, from) - width / 2), y: box.y + 0.2 * unit, width, height: unit },
        fork: box.y + 1.5 * unit,
        branches: [0, 1, 2].map(i => ({ x: box.x + i * (width + gap), y: box.y + 3 * unit, width, height: unit })),
    };
}

/** Two rows side by side, each under its name, and under both the columns of a guess; the way to these has a `bend`. */
export function chainOf(box: Box, small: boolean): { given: Box; mixed: Box; scores: Box; bend: Spot } {
    const head = small ? 17 : 30;
    const given = { x: box.x, y: box.y + head, width: box.width * 0.42, height: (box.height - head) * 0.24 };
    const foot = given.y + given.height;
    const scores = { ...box, y: foot, height: box.y + box.height - foot };
    return { given, mixed: { ...given, x: box.x + box.width - given.width }, scores, bend: { x: box.x + box.width * 0.92, y: foot + scores.height * 0.52 } };
}

export interface Seen {
    from: number; // the word that looks
    shares: readonly number[];
    chart: Box | undefined;
    triangles: readonly Triangled[];
    curves: readonly Line[];
}

export function placesOf(plan: Plan, net: Net, seen: Seen): Record<string, Spot> {
    const r = plan.small ? 10 : 12;
    const off = plan.small ? r * 0.9 : 0; // a narrow word would be covered
    const on = (place: number): Spot => ({ x: (plan.words[place]?.x ?? 0) + r * 0.4, y: (plan.words[place]?.y ?? 0) + r * 0.2 - off });
    const [short, long] = seen.triangles;
    const twin = twinOf(net.words, net.words.length - 1);
    const best = Math.max(0, bestOf(seen.shares));
    const chart = seen.chart ?? plan.lower;
    /* Behind a title, at what it counts. */
    const count = (t: Triangled | undefined): Spot => (t ? { x: t.x + (plan.small ? 92 : 122), y: t.y - (plan.small ? 13 : 15) } : { x: 0, y: 0 });
    const curve = curveOf(chart, plan.small);
    const onCurve = (line: Line | undefined): Spot => ({ x: curve.right - 2.2 * r, y: curve.y(line ? smooth(line) : 0) });
    const band = (i: number): Spot => ({ x: chart.x + (plan.small ? 104 : 196), y: bandOf(chart, i).middle - (plan.small ? 9 : 0) });
    /* Before the name of a row that stands under the words. */
    const named = (i: number): Spot => ({ x: middleOf(plan, seen.from + 2) - (plan.small ? 3 : 22), y: bandOf(chart, i).middle });
    const { own, branches } = fanOf(plan, chart, seen.from);
    const branch = (box = own): Spot => ({ x: box.x + box.width / 2 - (plan.small ? 31 : 48), y: box.y + box.height + r * (plan.small ? 0.7 : 1.1) });
    const { mixed, bend } = chainOf(chart, plan.small);
    const bar = barOf(chart, plan.small, 1, net.tested?.again ?? 0);
    return {
        again: on(periodOf(net.words) % net.words.length),
        last: on(net.words.length - 1),
        next: on(net.words.length),
        behind: on(twin + 1),
        best: on(best),
        strand: { x: (middleOf(plan, seen.from) + middleOf(plan, best)) / 2, y: crown(plan, seen.from, best) - plan.thick - r },
        numbers: { x: own.x - 1.6 * r, y: own.y + own.height / 2 },
        wants: branch(branches[0]),
        offers: branch(branches[1]),
        query: band(0),
        key: band(1),
        match: band(2),
        matches: named(0),
        points: named(1),
        shares: named(2),
        values: named(0),
        mixture: named(1.25),
        note: named(2.5),
        backs: { x: middleOf(plan, net.words.length - 1) + r, y: on(0).y - (plan.small ? 14 : 44) },
        notes: { x: middleOf(plan, net.words.length), y: plan.foot + plan.note / 2 + 2 },
        mixed: { x: mixed.x + (plan.small ? 80 : 122), y: mixed.y - r * (plan.small ? 0.8 : 1.2) },
        scores: bend,
        tests: { x: bar.x + bar.width + (plan.small ? 60 : 90), y: bar.y + bar.height / 2 + 2 },
        curve: onCurve(seen.curves[0]),
        one: onCurve(seen.curves[1]),
        price: count(short),
        long: count(long),
    };
}
