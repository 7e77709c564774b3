// The outcome for every position of one handle. It samples each gap between the run's events, and then finds each
// change of outcome by bisection. An outcome that the reader sees is one more sample, so the map cannot contradict it.
import type { Outcome, Picture } from '../../wire/gen/edit_pb';
import type { Simulator } from './ask';
import type { Position, Track } from './handles';

export interface Case {
    from: number;
    to: number; // The last position that has this outcome.
    outcome: Outcome;
}

const largestBatch = 12; // A map that has been closed still finishes the batches that it has asked for.
const gridSize = 40;
const ascending = (times: Iterable<number>): number[] => [...new Set(times)].sort((a, b) => a - b);
const isAlike = (a?: Outcome, b?: Outcome): boolean => a?.labels[0] === b?.labels[0] && a?.verdict === b?.verdict;

function listSamples(track: Track, { arrows, marks }: Picture, node: number, usesEvents: boolean): number[] {
    const { from, to } = track;
    if (track.spots) return track.spots(node);
    const events = [
        ...arrows.flatMap((one) => (one.from === node || !node ? [one.sentMs, one.leftMs] : [])),
        ...arrows.flatMap((one) => (one.to === node || !node ? one.receivedMs : [])),
        ...marks.flatMap((one) => (one.node === node ? [one.fromMs, one.toMs] : [])),
    ].filter((at) => usesEvents && at > from && at < to);
    const edges = ascending([from, to, ...events.map(Math.round)]);
    /* The far end of an outage meets other events, so long gaps are divided. */
    const middles = edges.slice(1).flatMap((right, i) => {
        const left = edges[i] ?? from;
        const n = Math.ceil(((right - left) * gridSize) / (to - from));
        return Array.from({ length: n }, (_, k) => Math.round(left + ((k + 0.5) * (right - left)) / n));
    });
    return ascending([from, ...middles, to]);
}

export class OutcomeMap {
    rows = $state.raw<Record<number, Case[]>>({});
    runs = $state(0);
    isDone = $state(false);
    failure = $state('');
    private readonly known: Record<number, Record<number, Outcome>> = {};
    private readonly isRefining: Record<number, boolean> = {};
    private isClosed = false;

    /** The events of `picture` suggest where the outcome may change, unless the track is not one of time.
     * A map that is made before the reader has edited anything is `inAdvance`, so it does not hurry. */
    constructor(
        private readonly simulator: Simulator,
        readonly track: Track,
        picture: Picture,
        usesEvents: boolean,
        private readonly inAdvance: boolean,
    ) {
        for (const node of track.nodes) this.known[node] = {};
        const own = picture.plan && track.locate(picture.plan).node;
        const samplesOf = (nodes: number[]): Position[] =>
            nodes.flatMap((node) => listSamples(track, picture, node, usesEvents).map((at) => ({ node, at })));
        const [first, others] = [
            track.nodes.filter((node) => node === own),
            track.nodes.filter((node) => node !== own),
        ];
        /* The row in which the reader drags comes first. Its bisection needs few runs, so the others begin beside it. */
        void this.search(async () => {
            await this.judge(samplesOf(first));
            await Promise.all([this.refine(first), this.judge(samplesOf(others)).then(() => this.refine(others))]);
            this.isDone = true;
        });
    }

    close(): void {
        this.isClosed = true;
    }

    learn({ node, at }: Position, outcome: Outcome): void {
        const row = this.known[node];
        if (!row) return;
        row[at] = outcome;
        if (isAlike(this.rows[node]?.find(({ from, to }) => from <= at && at <= to)?.outcome, outcome)) return;
        if (!this.rows[node]) return; // Its search will use the sample.
        this.publish([node]);
        void this.search(() => this.refine([node]));
    }

    private timesOf(node: number): number[] {
        return ascending(Object.keys(this.known[node] ?? {}).map(Number));
    }

    /** The positions between two neighbors that disagree. Thirds need fewer round trips than halves. */
    private listDoubts(nodes: number[]): Position[] {
        return (this.track.spots ? [] : nodes).flatMap((node) =>
            this.timesOf(node).flatMap((right, i, all) => {
                const left = all[i - 1] ?? right;
                if (isAlike(this.known[node]?.[left], this.known[node]?.[right])) return [];
                const thirds = ascending([1, 2].map((k) => Math.round(left + (k * (right - left)) / 3)));
                return thirds.filter((at) => at > left && at < right).map((at) => ({ node, at }));
            }),
        );
    }

    private async judge(waiting: Position[]): Promise<void> {
        const { searchWidth } = this.simulator;
        const size = Math.min(largestBatch, Math.ceil(waiting.length / searchWidth));
        const judgeBatch = async (): Promise<void> => {
            const batch = this.isClosed ? [] : waiting.splice(0, size);
            if (batch.length === 0) return;
            const plans = batch.map(this.track.place);
            const { outcomes } = await this.simulator.search({ case: 'judge', value: { plans } });
            for (const [i, { node, at }] of batch.entries())
                Object.assign(this.known[node] ?? {}, { [at]: outcomes[i] });
            this.runs += batch.length;
        };
        const work = async (): Promise<void> => {
            while (waiting.length > 0 && !this.isClosed)
                await (this.inAdvance ? this.simulator.inTurn(judgeBatch) : judgeBatch());
        };
        await Promise.all(Array.from({ length: searchWidth }, work));
    }

    /** Finds every change of outcome in these rows, and then shows them. */
    private async refine(nodes: number[]): Promise<void> {
        const own = nodes.filter((node) => !this.isRefining[node]);
        for (const node of own) this.isRefining[node] = true;
        for (let doubts; (doubts = this.listDoubts(own)).length > 0 && !this.isClosed;) await this.judge(doubts);
        for (const node of own) this.isRefining[node] = false;
        this.publish(own);
    }

    private async search(steps: () => Promise<void>): Promise<void> {
        try {
            await steps();
        } catch (error) {
            this.failure = error instanceof Error ? error.message : String(error);
        }
    }

    private publish(nodes: number[]): void {
        const casesOf = (node: number): Case[] => {
            const cases: Case[] = [];
            for (const at of this.timesOf(node)) {
                const [outcome, previous] = [this.known[node]?.[at], cases.at(-1)];
                if (previous && isAlike(previous.outcome, outcome)) previous.to = at;
                else if (outcome) cases.push({ from: at, to: at, outcome });
            }
            return cases;
        };
        this.rows = { ...this.rows, ...Object.fromEntries(nodes.map((node) => [node, casesOf(node)])) };
    }
}
