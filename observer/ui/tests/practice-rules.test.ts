// Compares the rule that marks each kind of practice problem with the real protocol or checker.
import { create } from '@bufbuild/protobuf';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { Cluster, tracesOf, type Replay } from '../src/guide/practice/cluster';
import {
    laterArrivalsOf,
    broadcastOrders,
    pairs,
    replayChat,
    type Chat,
} from '../src/guide/practice/kinds/broadcast-orders';
import { clockOffsets, type Exchanges } from '../src/guide/practice/kinds/clock-offsets';
import { histories, results, verdicts, withResult, type History } from '../src/guide/practice/kinds/histories';
import * as paxos from '../src/guide/practice/kinds/paxos-ballots';
import * as raft from '../src/guide/practice/kinds/raft-elections';
import { replaySchedule, schedules, serialOrders, type Step } from '../src/guide/practice/kinds/schedules';
import * as bank from '../src/guide/practice/kinds/snapshots';
import { replayExecution, timestamps, type Execution } from '../src/guide/practice/kinds/timestamps';
import { at, range } from '../src/guide/practice/lists';
import {
    answersFor,
    differ,
    generate,
    yesOrNo,
    type Answers,
    type Kind,
    type Problem,
} from '../src/guide/practice/problem';
import { EndSchema } from '../src/wire/gen/session_pb';
import { Wire, type Socket } from '../src/wire/socket';

const seed = process.env.ORRERY_SEED ?? '7';
const seedCount = 200;
const orrery = join(process.env.ORRERY_BIN ?? '', 'orrery');
const folder = mkdtempSync(join(tmpdir(), 'orrery-practice-'));
const env = { ...process.env, XDG_RUNTIME_DIR: folder, XDG_STATE_HOME: folder };
// Node.js 18 has no WebSocket of its own. This one comes with Pyodide.
const WebSocket = createRequire(import.meta.url)('ws') as new (url: string, options: { origin: string }) => Socket;

let server: { port: number; token: string };
beforeAll(async () => {
    const observer = spawn(orrery, ['--no-open', '--port=0', '--json'], { env, stdio: ['ignore', 'pipe', 'inherit'] });
    const exited = once(observer, 'exit');
    server = JSON.parse(String(await once(observer.stdout, 'data'))) as typeof server;
    return async () => {
        observer.kill();
        await exited;
    };
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

let wire: Wire;
let bugs: string[] = [];
let isOpen = false;

/** Connects for the length of one test. The server drops a connection that leaves a ping unanswered for 10 s, so none
 * may be open while this process generates problems, which can take longer on a busy machine. */
async function connect(injectedBugs: string[]): Promise<void> {
    const { port, token } = server;
    bugs = injectedBugs;
    isOpen = false;
    await new Promise((opened) => {
        wire = new Wire({
            connect: () => new WebSocket(`ws://127.0.0.1:${port}/ws`, { origin: `http://127.0.0.1:${port}` }),
            token,
            run: () => '',
            online: (line) => line === 'open' && opened(line),
            told: () => undefined,
            after: () => undefined,
        });
        wire.start();
    });
    onTestFinished(() => wire.stop());
}

/** The cluster lasts until the next one is played. */
async function play({ setup, play }: Pick<Replay, 'setup' | 'play'>): Promise<Cluster> {
    if (isOpen) await wire.ask({ case: 'end', value: create(EndSchema) });
    const cluster = await Cluster.open(wire, setup, bugs);
    isOpen = true;
    await play(cluster);
    return cluster;
}

// Generating a problem takes thousands of draws, and some kinds are compared twice.
const generated = new Map<string, unknown[]>();

function problemsOf<Scenario>(kind: Kind<Scenario>): Problem<Scenario>[] {
    const problems = generated.get(kind.name) ?? range(seedCount).map((number) => generate(kind, seed, number));
    generated.set(kind.name, problems);
    return problems as Problem<Scenario>[];
}

/** `observe` returns the answers that a run gives, which may be only some of the problem's. */
function compareWithProtocol<Scenario>(
    kind: Kind<Scenario>,
    bug: string,
    observe: (scenario: Scenario) => Promise<Answers>,
): void {
    describe(`${kind.name}, with seed ${seed}`, () => {
        let problems: Problem<Scenario>[];
        beforeAll(() => void (problems = problemsOf(kind)));

        it('agrees with the protocol', async () => {
            await connect([]);
            for (const { scenario, answers } of problems)
                expect(answers, JSON.stringify(scenario)).toMatchObject(await observe(scenario));
        });

        it(`disagrees with the bug ${bug}`, async () => {
            await connect([bug]);
            for (const { scenario, answers } of problems) if (differ(await observe(scenario), answers)) return;
            expect.unreachable('No problem noticed the bug.');
        });
    });
}

interface Happened {
    what: number;
    word: string;
    number: bigint;
    vector: bigint[];
}
const [send, deliver] = [1, 4]; // The values of lamport.What.
const isBefore = (a: Happened, b: Happened): boolean => a.vector.every((count, node) => count <= at(b.vector, node));

compareWithProtocol(timestamps, 'receive-without-max', async (execution: Execution) => {
    const events = tracesOf<Happened>((await play(replayExecution(execution))).events, 'lamport.Happened');
    const marked = at(events, execution.marked);
    const others = range(execution.events.length).filter((event) => event !== execution.marked);
    return {
        ...answersFor('lamport', execution.asked, (event) => String(at(events, event).number)),
        ...answersFor('vector', execution.asked, (event) => at(events, event).vector.join(', ')),
        ...answersFor(
            'concurrent',
            others,
            (event) => !isBefore(at(events, event), marked) && !isBefore(marked, at(events, event)),
        ),
    };
});

// A position is possible if the banks still do what the picture shows when the marker is delivered there.
compareWithProtocol(bank.snapshots, 'ignore-channels', async (payments: bank.Payments) => {
    const recorded: (bank.Snapshot | undefined)[] = [];
    // One cluster plays all positions, so its banks need more money than the problem gives them.
    const { setup } = bank.replaySnapshot(payments, 0);
    const settings = setup.settings.map((setting) => setting.replace(/^balance=.*/, 'balance=1000'));
    const cluster = await play({ setup: { ...setup, settings }, play: (idle) => idle.give([]) });
    const balancesIn = (events: typeof cluster.events, types: RegExp): number[] =>
        [1, 2].map((owner) => {
            const last = events.findLast(({ node, type }) => node === owner && types.test(type));
            return Number((last?.message as { balance: bigint } | undefined)?.balance ?? 1000);
        });
    for (const position of bank.positionsOf(payments)) {
        const known = cluster.events.length;
        const before = balancesIn(cluster.events, /^snapshots\.(Sent|Received)$/);
        await bank.replaySnapshot(payments, position).play(cluster);
        const events = cluster.events.slice(known);
        const drawn = [payments.start, position - 0.5].map((time, node) => ({ time, text: `${node + 1} Recorded` }));
        for (const { bank: sender, sent, received } of payments.transfers)
            drawn.push({ time: sent, text: `${sender + 1} Sent` }, { time: received, text: `${2 - sender} Received` });
        const seen = events.flatMap(({ node, type }) =>
            /^snapshots\.(Sent|Received|Recorded)$/.test(type) ? [`${node} ${type.split('.')[1]}`] : [],
        );
        const inChannels = tracesOf<{ amount: number; arrival: number }>(events, 'snapshots.Received').filter(
            ({ arrival }) => arrival === 1,
        );
        const matches =
            seen.join() ===
            drawn
                .sort((a, b) => a.time - b.time)
                .map(({ text }) => text)
                .join();
        const balances = balancesIn(events, /^snapshots\.Recorded$/).map(
            (balance, index) => balance - at(before, index) + bank.openingBalance,
        );
        recorded.push(matches ? { balances, inChannels: inChannels.map(({ amount }) => amount) } : undefined);
    }
    return bank.answersFrom(payments, recorded);
});

// An execution satisfies FIFO or causal order if the protocol for that order has nothing to hold back.
compareWithProtocol(broadcastOrders, 'ignore-dependencies', async (chat: Chat) => {
    const run = async (delivery: Parameters<typeof replayChat>[1]) =>
        tracesOf<Happened>((await play(replayChat(chat, delivery))).events, 'lamport.Happened');
    const [arrival, fifo, causal] = [await run('arrival'), await run('fifo'), await run('causal')];
    const isHeld = (events: typeof arrival, time: number): boolean => {
        const { node, message } = at(chat, time);
        const own = events.filter((event) => event.node === node + 1);
        const next = own[own.findIndex(({ word }) => word === `m${message + 1}`) + 1];
        return next?.what !== deliver || next.word !== `m${message + 1}`;
    };
    const broadcasts = arrival.filter(({ what }) => what === send);
    const logs = [1, 2, 3].map((node) =>
        arrival
            .filter((event) => event.node === node && event.what === deliver)
            .map(({ word }) => word)
            .join(),
    );
    return {
        ...answersFor('before', range(pairs.length), (pair) =>
            isBefore(at(broadcasts, at(pairs, pair)[0]), at(broadcasts, at(pairs, pair)[1])),
        ),
        fifo: yesOrNo(!laterArrivalsOf(chat).some((time) => isHeld(fifo, time))),
        causal: yesOrNo(!laterArrivalsOf(chat).some((time) => isHeld(causal, time))),
        total: yesOrNo(new Set(logs).size === 1),
        ...answersFor('held', laterArrivalsOf(chat), (time) => isHeld(causal, time)),
    };
});

async function readLogs(cluster: Cluster): Promise<raft.Log[]> {
    await cluster.give('traffic off', { report: true });
    await cluster.give('traffic off');
    const views = tracesOf<{ lastIndex: bigint; terms: { first: bigint; term: bigint }[] }>(
        cluster.events,
        'raft.NodeView',
    );
    return raft.servers.map((server) => {
        const { lastIndex, terms } = views.findLast(({ node }) => node === server + 1)!;
        return range(Number(lastIndex)).map((index) => Number(terms.findLast(({ first }) => first <= index + 1)?.term));
    });
}

// Every server campaigns, but loses the replies, so that the logs stay as they are. Then one of the winners takes over.
compareWithProtocol(raft.raftElections, 'no-election-restriction', async (scenario: raft.Logs) => {
    const cluster = await play(raft.replayElection(scenario));
    const logs = await readLogs(cluster);
    expect(logs).toEqual(scenario.logs);
    const winners: number[] = [];
    for (const candidate of raft.servers) {
        const known = cluster.events.length;
        await raft.requestVotes(cluster, candidate);
        const ballots = tracesOf<{ granted: boolean }>(cluster.events.slice(known), 'raft.Ballot');
        if (ballots.filter(({ node, granted }) => granted && node !== candidate + 1).length >= 2)
            winners.push(candidate);
        await cluster.deliver(cluster.waiting(), () => true);
    }
    await raft.requestVotes(cluster, at(winners, 0));
    while (cluster.waiting().length > 0) await cluster.deliver(cluster.waiting());
    for (const log of await readLogs(cluster)) expect(log.slice(0, -1)).toEqual(logs[at(winners, 0)]);
    return raft.answersFrom(logs, winners);
});

it.each(raft.servers)('elects Raft server %i in its linked run exactly if the answer says so', async (candidate) => {
    const { scenario, answers } = generate(raft.raftElections, 'linked runs', candidate);
    await connect([]);
    const { events, mainPartNs = 0 } = await play(raft.replayElection(scenario, candidate));
    const later = events.filter(({ ns }) => ns >= mainPartNs);
    expect(yesOrNo(tracesOf(later, 'raft.Elected').length > 0)).toBe(answers[`wins ${candidate}`]);
});

// The fifth proposer prepares with each majority in turn, and none of its ACCEPT requests arrives.
compareWithProtocol(paxos.paxosBallots, 'most-frequent', async (ballots: paxos.Ballot[]) => {
    const cluster = await play(paxos.replayBallots(ballots));
    for (const promises of paxos.majorities) await paxos.runBallot(cluster, ballots.length, { promises, votes: [] });
    const values = (type: string): string[] =>
        tracesOf<{ value: string }>(cluster.events, type).map(({ value }) => value);
    expect(values('paxos.Proposed')).toHaveLength(ballots.length + paxos.majorities.length);
    return paxos.answersFrom(
        values('paxos.Proposed'),
        values('paxos.Learned')[0],
        values('paxos.Proposed').slice(ballots.length),
    );
});

// The simulated network adds a fraction of a millisecond to each message, so the results are rounded.
compareWithProtocol(clockOffsets, 'trust-midpoint', async ({ offset, exchanges }: Exchanges) => {
    const { events } = await play({
        setup: { sandbox: 'clocks', nodes: 3, settings: ['max_drift_ppm=0', 'every_ms=0', 'retry_ms=1000'] },
        async play(cluster) {
            await cluster.give(`clock n1 --skew ${offset}ms`);
            for (const { t1, t2, t3, t4 } of exchanges) {
                const links = [
                    `link n2 n1 --one-way --delay ${t2 - offset - t1}ms`,
                    `link n1 n2 --one-way --delay ${t4 + offset - t3}ms`,
                ];
                await cluster.give([...links, `set n1 process_ms=${t3 - t2}`, 'do n2 sync', 'do n2 estimate'], {
                    skipMs: 300,
                });
            }
        },
    });
    const round = (ms: bigint | number): number => 5 * Math.round(Number(ms) / 5);
    const measured = tracesOf<Record<'leastMs' | 'mostMs' | 'offsetMs' | 'delayMs', bigint>>(events, 'clocks.Measured');
    const widths = tracesOf<{ widthMs: bigint }>(events, 'clocks.Estimated').map(({ widthMs }) => round(widthMs));
    const delays = measured.map(({ delayMs }) => round(delayMs));
    return {
        delay: String(delays[0]),
        offset: String(round(at(measured, 0).offsetMs)),
        best: String(delays.indexOf(Math.min(...delays)) + 1),
        error: String(Math.min(...widths) / 2),
        least: String(Math.max(...measured.map(({ leastMs }) => round(leastMs)))),
        most: String(Math.min(...measured.map(({ mostMs }) => round(mostMs)))),
    };
});

compareWithProtocol(schedules, 'release-read-locks', async (steps: Step[]) => {
    const { events } = await play(replaySchedule(steps));
    expect(tracesOf(events, 'isolation.Finished')).toHaveLength(1);
    return { wait: String(tracesOf<{ position: number }>(events, 'isolation.Waits')[0]?.position ?? 'none') };
});

/** Checks Jepsen histories, and returns the guarantees that each one satisfies. */
function check(texts: string[], ...flags: string[]): string[][] {
    const files = texts.map((text, index) => {
        writeFileSync(join(folder, `${index}.edn`), text);
        return `${index}.edn`;
    });
    const { stdout } = spawnSync(orrery, ['check', ...files, ...flags, '--json'], {
        env,
        cwd: folder,
        encoding: 'utf8',
        maxBuffer: 1 << 28,
    });
    const rows = stdout
        .trim()
        .split('\n')
        .map((row) => JSON.parse(row) as { result: { findings: { invariant: string; verdict: string }[] } });
    expect(rows).toHaveLength(texts.length);
    return rows.map(({ result }) =>
        result.findings.filter(({ verdict }) => verdict === 'proven').map(({ invariant }) => invariant),
    );
}

function compareWithChecker<Scenario>(kind: Kind<Scenario>, observeAll: (scenarios: Scenario[]) => Answers[]): void {
    it(`${kind.name} agrees with the checker, and its first wrong rule does not, with seed ${seed}`, () => {
        const problems = problemsOf(kind);
        const observed = observeAll(problems.map(({ scenario }) => scenario));
        for (const [index, { scenario, answers }] of problems.entries())
            expect(answers, JSON.stringify(scenario)).toMatchObject(at(observed, index));
        const wrongRule = at(Object.values(kind.misconceptions), 0);
        expect(problems.some(({ scenario }, index) => differ(at(observed, index), wrongRule(scenario)))).toBe(true);
    });
}

const entry = (process: number, type: string, f: string, value: unknown): string =>
    `{:process ${process} :type :${type} :f :${f} :value ${String(value)}}\n`;

function registerHistory(history: History, result: number): string {
    const lines: string[] = [];
    for (const { client, isWrite, value, begin, end } of withResult(history, result)) {
        lines[begin] = entry(client, 'invoke', isWrite ? 'write' : 'read', isWrite ? value : 'nil');
        lines[end] = entry(client, 'ok', isWrite ? 'write' : 'read', value);
    }
    return lines.join('');
}

compareWithChecker(histories, (all) => {
    const passed = check(
        all.flatMap((history) => results.map((result) => registerHistory(history, result))),
        '--first',
        '0',
    );
    const verdictOf = (guarantees: string[]): string =>
        at(verdicts, guarantees.includes('linearizable') ? 0 : guarantees.includes('sequential') ? 1 : 2);
    return all.map((_, index) =>
        answersFor('result', results, (result) => verdictOf(at(passed, index * results.length + result))),
    );
});

/** Writes append to lists, so that the results reveal the order of all conflicts. The transactions then appear one after
 * another, which is strictly serializable only if that order explains those results. */
function serialHistory(steps: Step[], order: number[]): string {
    const lists: Record<string, number[]> = { x: [], y: [], z: [] };
    const finalReads = Object.keys(lists).map((key): Step => ({ transaction: 0, action: 'r', key }));
    const operations = [...steps.filter(({ key }) => key), ...finalReads].map(({ transaction, action, key }) => {
        if (action === 'r')
            return { transaction, invoke: `[:r :${key} nil]`, ok: `[:r :${key} [${lists[key]?.join(' ')}]]` };
        lists[key]?.push(transaction);
        return { transaction, invoke: `[:append :${key} ${transaction}]`, ok: `[:append :${key} ${transaction}]` };
    });
    return [...order, 0]
        .flatMap((transaction) => {
            const own = operations.filter((operation) => operation.transaction === transaction);
            return (['invoke', 'ok'] as const).map((type) =>
                entry(transaction, type, 'txn', `[${own.map((operation) => operation[type]).join(' ')}]`),
            );
        })
        .join('');
}

compareWithChecker(schedules, (all) => {
    const passed = check(
        all.flatMap((steps) => serialOrders.map((order) => serialHistory(steps, order))),
        '--consistency',
        'strict-serializable',
    );
    const orders = range(serialOrders.length);
    return all.map((_, index) =>
        answersFor('order', orders, (order) =>
            at(passed, index * orders.length + order).includes('strict-serializable'),
        ),
    );
});
