// Works a lab's By hand cluster in the simulator, without a browser. Time passes only after a move, so no result depends
// on the machine's speed.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import {
    isSettled,
    linesOf,
    openingLength,
    openingMoves,
    seriesOf,
    type Hand,
    type Move,
    type Puzzle,
} from '../src/hand/hand';
import { handReducer, type HandState } from '../src/hand/state';
import type { Reducer } from '../src/model/fold';
import { isOf, Lives, type Happening } from '../src/model/happening';
import { isDead } from '../src/model/processes';
import { SandboxState_Phase as Phase } from '../src/wire/gen/lab_pb';
import { Schemas } from '../src/wire/schemas';
import { Connection } from './connection';
import { drawBoard } from './drawn-board';

const seed = Number(process.env.ORRERY_SEED ?? 7);
const pace = 0.001; // At pace 0, a simulation cannot skip ahead.
const startingPace = 0.02; // A run answers only after its nodes have started, which takes a simulated millisecond.
const stepMs = 250;
const patienceMs = 60_000;

async function startRun(lab: string): Promise<Connection> {
    const folder = mkdtempSync(join(tmpdir(), 'orrery-hand-'));
    const options = [
        '--chapter=by-hand',
        '--sim',
        `--pace=${startingPace}`,
        `--seed=${seed}`,
        '--no-record',
        '--no-open',
        '--port=0',
    ];
    const observer = spawn(join(process.env.ORRERY_BIN ?? '', 'orrery'), ['run', lab, ...options], {
        env: { ...process.env, XDG_RUNTIME_DIR: folder, XDG_STATE_HOME: folder },
        stdio: ['ignore', 'pipe', 'inherit'],
    });
    const exited = once(observer, 'exit');
    onTestFinished(async () => {
        observer.kill('SIGKILL'); // A simulation has no processes to clean up.
        await exited;
        rmSync(folder, { recursive: true });
    });
    await Promise.race([once(observer.stdout, 'data'), exited]);
    expect(observer.exitCode, `the exit code of ${lab}/by-hand`).toBeNull();
    const sockets = join(folder, 'orrery');
    const socket = connect(join(sockets, readdirSync(sockets).find((name) => name.endsWith('.sock')) ?? ''));
    socket.on('error', () => undefined); // The observer ends first.
    return new Connection(socket);
}

export class Cluster<S> {
    readonly events: Happening[] = []; // Every event, including those that the picture does not read.
    s: HandState<S>;
    onevent = (): void => undefined;
    private readonly schemas = new Schemas();
    private readonly lives = new Lives(this.schemas);

    private constructor(
        private readonly hand: Hand<S>,
        private readonly reducer: Reducer<HandState<S>>,
        private readonly connection: Connection,
        private readonly stage: string,
    ) {
        this.s = reducer.initial;
    }

    /** The cluster ends with the test. */
    static async start<S>(lab: string, hand: Hand<S>): Promise<Cluster<S>> {
        const connection = await startRun(lab);
        // The nodes start. The answer is not awaited, because it takes a second if the lab gives commands meanwhile.
        connection.send({ case: 'act', value: { line: `pace ${pace}`, skipMs: stepMs } });
        const opened = await connection.ask({ case: 'open', value: {} });
        if (opened.case !== 'opened' || !opened.value.lab) throw new Error(`${lab}/by-hand could not be opened.`);
        const ready = await connection.take(
            ({ kind }) => kind.case === 'lab' && kind.value.sandbox?.phase === Phase.READY,
        );
        expect(ready.case === 'lab' && ready.value.sandbox?.trouble).toBe('');
        const cluster = new Cluster(hand, handReducer(hand, opened.value.lab), connection, opened.value.lab.stage);
        for (const set of opened.value.schemas) cluster.schemas.add(set);
        await cluster.wait(stepMs);
        return cluster;
    }

    /** Lets up to ten seconds pass. */
    async wait(ms: number): Promise<void> {
        await this.give(`pace ${pace}`, ms);
    }

    /** Makes each move as soon as the cluster has settled and the move is possible. */
    async make(...moves: readonly Move<S>[]): Promise<void> {
        for (const move of moves) {
            await this.until(() => linesOf(move, this.s), 'the next move to become possible');
            const lines = linesOf(move, this.s) ?? [];
            const start = this.s;
            const next = seriesOf(move) ?? (() => null);
            for (let due: ReturnType<typeof next> = lines; due; due = next(this.s, start)) {
                const all = [due].flat();
                for (const [i, line] of all.entries()) await this.give(line, i + 1 < all.length ? 1 : stepMs);
                await this.until(() => next(this.s, start) !== undefined, 'the series to continue');
            }
            await this.until(() => isSettled(this.hand, this.s), `the cluster to settle after "${lines.join()}"`);
        }
    }

    /** Asks each running node for its own state. The picture never sees these reports. */
    async views<View>(): Promise<Map<number, View>> {
        await this.connection.ask({ case: 'act', value: { line: `pace ${pace}`, report: true } });
        const fresh = await this.read();
        for (const h of fresh) if (h.body !== 'view') this.apply(h);
        // A Kafka broker also runs a Raft node, whose report would replace the broker's own.
        const hasBrokers = fresh.some((h) => h.type === 'kafka.NodeView');
        const views = fresh.filter((h) => h.body === 'view' && !(hasBrokers && h.type === 'raft.NodeView'));
        return new Map(views.map((h) => [h.node, h.message as View]));
    }

    /** Renders the board, checks it against the move that began at a command's index, and returns its HTML. */
    async draw(firstCommand = this.s.commands.length - 1): Promise<string> {
        const firstEvent = this.s.commands[firstCommand]?.event ?? Infinity;
        const { html, missing } = await drawBoard(this.stage, this.hand, this.s, firstEvent);
        expect(missing, `the places that the board lacks\n${this.story}`).toEqual([]);
        expect(html.match(/(undefined|NaN|\[object).{0,200}/)?.[0], this.story).toBeUndefined();
        return html;
    }

    /** Returns what another view's reducer makes of the same events. */
    fold<T>(reducer: Reducer<T>): T {
        return this.events.filter((h) => isOf(reducer.kinds, h)).reduce((s, h) => reducer.apply(s, h), reducer.initial);
    }

    get story(): string {
        const commands = this.s.commands.map(({ event, line }) => ({ event, text: `> ${line}` }));
        const all = [...commands, ...this.s.journal].sort((a, b) => a.event - b.event);
        return [`seed ${seed}`, ...all.map(({ text }) => text)].join('\n');
    }

    private async until(holds: () => unknown, what: string): Promise<void> {
        for (let waited = 0; !holds(); waited += stepMs) {
            if (waited >= patienceMs) throw new Error(`Timed out waiting for ${what}.\n${this.story}`);
            await this.wait(stepMs);
        }
    }

    private async give(line: string, skipMs: number): Promise<void> {
        const answer = await this.connection.ask({ case: 'act', value: { line, skipMs } });
        if (answer.case === 'refused')
            throw new Error(`"${line}" was refused: ${answer.value.sentence}\n${this.story}`);
        for (const h of await this.read()) this.apply(h);
    }

    /** Returns the events since the last call. */
    private async read(): Promise<Happening[]> {
        const known = this.events.length;
        const query = (): bigint =>
            this.connection.send({ case: 'query', value: { from: BigInt((this.events.at(-1)?.ordinal ?? 0) + 1) } });
        for (let id = query(); id > 0;) {
            const batch = await this.connection.take((tell) => tell.id === id);
            if (batch.case !== 'entries') throw new Error('The events could not be read.');
            for (const set of batch.value.schemas) this.schemas.add(set);
            this.events.push(...batch.value.entries.flatMap((entry) => this.lives.open(entry) ?? []));
            if (batch.value.last) id = batch.value.truncated ? query() : 0n;
        }
        return this.events.slice(known);
    }

    private apply(h: Happening): void {
        if (!isOf(this.reducer.kinds, h)) return;
        this.s = this.reducer.apply(this.s, h);
        this.onevent();
    }
}

export interface Attempt {
    lesson: string; // Empty if the puzzle was not solved.
    nearMiss: string;
    story: string;
    journal: HandState<unknown>['journal'];
}

const slips = /undefined|NaN|\[object|refused the command/;

async function attempt<S>(cluster: Cluster<S>, puzzle: Puzzle<S>, moves: readonly Move<S>[]): Promise<Attempt> {
    const first = cluster.s.commands.length;
    const since = (): number => cluster.s.commands[first]?.event ?? 0;
    let lesson = '';
    cluster.onevent = () => (lesson ||= (since() > 0 && puzzle.solved(cluster.s, since())) || '');
    await cluster.make(...moves);
    const nearMiss = (!lesson && puzzle.missed?.(cluster.s, since())) || '';
    expect(`${cluster.story}\n${lesson}${nearMiss}`).not.toMatch(slips);
    return { lesson, nearMiss, story: cluster.story, journal: cluster.s.journal };
}

/** Makes the moves on a new cluster while the named puzzle is open. */
export async function tryPuzzle<S>(
    lab: string,
    hand: Hand<S>,
    name: string,
    moves: readonly Move<S>[],
): Promise<Attempt> {
    return attempt(
        await Cluster.start(lab, hand),
        hand.puzzles.find((puzzle) => puzzle.name === name)!,
        moves,
    );
}

/** Tests that each solution solves its puzzle, and that the last move is needed for that. */
export function testSolutions<S>(lab: string, hand: Hand<S>): void {
    it.each(hand.puzzles)(`${lab}: the solution of $name solves it`, async (puzzle) => {
        const cluster = await Cluster.start(lab, hand);
        await cluster.make(...openingMoves(puzzle));
        expect(openingLength(puzzle, cluster.s.commands)).toBe(cluster.s.commands.length);
        const early = await attempt(cluster, puzzle, puzzle.solution.slice(0, -1));
        expect(early.lesson, early.story).toBe('');
        const { lesson, story } = await attempt(cluster, puzzle, puzzle.solution.slice(-1));
        expect(lesson, story).not.toBe('');
    });
}

interface RandomMoves<S> {
    moves: (s: HandState<S>) => Move<S>[]; // Those that the board offers. Kills and restarts are added.
    check: (cluster: Cluster<S>, html: string) => void | Promise<void>; // Compares the picture's state with the nodes' own.
    count?: number;
    kills?: boolean; // False for a module that runs inside the observer, which has no process to kill.
}

/** Makes seeded random moves, and checks the state, the board and every puzzle's sentences after each one. */
export function testRandomMoves<S>(
    lab: string,
    hand: Hand<S>,
    { moves, check, count = 60, kills = true }: RandomMoves<S>,
): void {
    it(`${lab}: random moves leave the picture equal to the nodes' state`, async () => {
        let random = seed;
        const below = (n: number): number => (random = (random * 48271) % 0x7fffffff) % n;
        const cluster = await Cluster.start(lab, hand);
        for (let i = 0; i < count; i++) {
            const { s } = cluster;
            const nodes = Object.keys(s.cluster.processes).map(Number);
            const dead = nodes.filter((node) => isDead(s.cluster.processes[node]?.life));
            const reachesDeadNode = (line: string): boolean =>
                dead.some((node) => new RegExp(`^(do|ask) n${node} `).test(line));
            const possible = moves(s).filter((move) => linesOf(move, s)?.some(reachesDeadNode) === false);
            if (dead.length > 0 && (possible.length === 0 || below(3) === 0))
                await cluster.make(`restart n${dead[below(dead.length)]}`);
            else if (kills && dead.length < 2 && below(10) === 0) {
                const alive = nodes.filter((node) => !dead.includes(node));
                await cluster.make(`kill n${alive[below(alive.length)]}`);
            } else if (possible.length > 0) await cluster.make(possible[below(possible.length)]!);
            const verdicts = hand.puzzles.map(
                (puzzle) => puzzle.solved(cluster.s, 1) || puzzle.missed?.(cluster.s, 1) || '',
            );
            expect([cluster.story, ...verdicts].join('\n')).not.toMatch(/undefined|NaN|\[object/);
            const html = await cluster.draw(s.commands.length);
            try {
                await check(cluster, html);
            } catch (error) {
                if (error instanceof Error) error.message += `\n${cluster.story}`;
                throw error;
            }
        }
    });
}
