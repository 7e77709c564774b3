// Clicks at random on the home page's cluster, and checks each sentence of its story against the raw events.
import { create, toBinary } from '@bufbuild/protobuf';
import { expect, it, onTestFinished, vi } from 'vitest';
import { HeadlessObserver } from '../scripts/headless';
import { Random } from '../src/guide/practice/random';
import { HomeCluster } from '../src/home/cluster.svelte';
import { cometsAt } from '../src/home/ring';
import { formedMs, homeRun } from '../src/home/run';
import { storyOf, type Action } from '../src/home/story';
import { trafficOf } from '../src/home/traffic';
import { Lives, type Happening } from '../src/model/happening';
import { Session } from '../src/model/session.svelte';
import { leader, raft } from '../src/stages/raft/raft';
import type { Candidacy, Elected } from '../src/wire/gen/raft_pb';
import { ActSchema, OpenSchema, TellSchema, WatchSchema } from '../src/wire/gen/session_pb';
import { Schemas } from '../src/wire/schemas';
import type { Socket } from '../src/wire/socket';
import { loadAssets, read, site } from './site-files';

const seed = process.env.ORRERY_SEED ?? '7';

/** What the events say, without the picture's reducer. */
class Facts {
    readonly dead = new Set<number>();
    readonly elections: { node: number; term: number; ns: number }[] = [];
    readonly candidacies: { node: number; term: number }[] = [];
    readonly splitTerms = new Set<number>();

    add({ event: { body }, message, node, ns }: Happening): void {
        if (body.case === 'exit') this.dead.add(body.value.node);
        if (body.case === 'spawn') this.dead.delete(body.value.node);
        if (message?.$typeName === 'raft.Elected')
            this.elections.push({ node, ns, term: Number((message as Elected).term) });
        if (message?.$typeName === 'raft.Candidacy')
            this.candidacies.push({ node, term: Number((message as Candidacy).term) });
    }
}

type Rule = (facts: Facts, action: Action, nodes: number[]) => boolean;
const isLeader = ({ elections, dead }: Facts, node = 0): boolean => elections.at(-1)?.node === node && !dead.has(node);
const campaigned: Rule = ({ candidacies }, _, nodes) =>
    nodes.every((n) => candidacies.slice(-6).some(({ node }) => node === n));
const rules: [RegExp, Rule][] = [
    [
        /^You killed the leader/,
        ({ dead, elections }, _, [n = 0]) => dead.has(n) && elections.some(({ node }) => node === n),
    ],
    [/^You killed n\d\.$/, ({ dead }, _, [n = 0]) => dead.has(n)],
    [/^You restarted/, ({ dead }, _, [n = 0]) => !dead.has(n)],
    [/^Only two servers/, ({ dead }) => dead.size === 3],
    [/^Only one server/, ({ dead }) => dead.size === 4],
    [/^No server/, ({ dead }) => dead.size === 5],
    [/cannot commit/, ({ dead }) => dead.size >= 3],
    [/^The other four/, (facts, _, [n]) => facts.dead.size === 1 && isLeader(facts, n)],
    [/^The other three/, (facts, _, [n]) => facts.dead.size === 2 && isLeader(facts, n)],
    [/rejoined as a follower/, (facts, { node }, [n]) => isLeader(facts, n) && n !== node],
    [/is the new leader/, (facts, { atNs }, [n]) => isLeader(facts, n) && facts.elections.at(-1)!.ns > atNs],
    [/timer ran out/, campaigned],
    [/competing for votes/, campaigned],
    [
        /produced no winner/,
        ({ candidacies, elections }, _, [n]) => {
            const { term } = candidacies.findLast(({ node }) => node === n)!;
            return candidacies
                .slice(-12)
                .some((one) => one.term < term && elections.every((won) => won.term !== one.term));
        },
    ],
    [
        /split the votes/, // It is checked at the end.
        ({ candidacies, splitTerms }, _, [n]) => !!splitTerms.add(candidacies.findLast(({ node }) => node === n)!.term),
    ],
];

it.runIf(site !== '')(`says only what happened, with seed ${seed}`, async () => {
    const headless = await HeadlessObserver.start(loadAssets(), read);
    headless.request({ case: 'open', value: create(OpenSchema, homeRun) });
    headless.request({ case: 'act', value: create(ActSchema, { line: 'pace 0.2', skipMs: formedMs }) });
    headless.sendRequest({ case: 'watch', value: create(WatchSchema, { kinds: raft.kinds, perSecond: 2000 }) });
    const [random, facts, schemas, used] = [new Random(seed), new Facts(), new Schemas(), new Set<RegExp>()];
    const lives = new Lives(schemas);
    let s = raft.initial;

    function runTurn(): void {
        headless.runTurn();
        for (const { kind } of headless.drainMessages()) {
            if (kind.case !== 'entries') continue;
            for (const set of kind.value.schemas) schemas.add(set);
            for (const start of kind.value.starts) lives.open(start);
            for (const h of kind.value.entries.flatMap((entry) => lives.open(entry) ?? [])) {
                facts.add(h);
                s = raft.apply(s, h);
            }
        }
    }

    while (s.won.length === 0) runTurn();
    for (let click = 0; click < 300; click++) {
        const node = random.between(0, 2) === 0 ? facts.elections.at(-1)!.node : random.between(1, 5);
        const verb = facts.dead.has(node) ? 'restart' : 'kill';
        const action: Action = { verb, node, wasLeader: s.nodes[node]?.role === leader, atNs: s.told };
        headless.sendRequest({ case: 'act', value: create(ActSchema, { line: `${verb} n${node}` }) });
        for (const until = headless.ms + random.between(200, 4000); headless.ms < until; runTurn())
            for (const sentence of storyOf(s, action)?.sentences ?? []) {
                const [pattern, rule] = rules.find(([pattern]) => pattern.test(sentence)) ?? [];
                const nodes = [...sentence.matchAll(/\bn(\d)/g)].map(([, n]) => Number(n));
                if (!pattern || !rule?.(facts, action, nodes))
                    expect.fail(`Click ${click}, ${verb} n${node}: ${sentence}`);
                used.add(pattern);
            }
    }
    expect(facts.elections.filter(({ term }) => facts.splitTerms.has(term))).toEqual([]);
    expect(used.size, 'kinds of sentence that appeared').toBeGreaterThan(12);
});

// The run keeps its normal speed until the page slows it down. These delays cover one interval between heartbeats.
it.runIf(site !== '').each([0, 110, 120, 130, 140, 150])(
    'first shows a heartbeat leaving the leader if the page learns of the run %i ms late',
    async (lateMs) => {
        const headless = await HeadlessObserver.start(loadAssets(), read);
        headless.drainMessages();
        const socket = {
            send: (bytes: Uint8Array) => headless.observer.ask(0, bytes),
            close: () => undefined,
        } as unknown as Socket;
        const cluster = new HomeCluster(new Session(() => socket, ''));
        const frames: FrameRequestCallback[] = [];
        vi.stubGlobal('requestAnimationFrame', (draw: FrameRequestCallback) => frames.push(draw));
        onTestFinished(() => void (cluster.stop(), vi.unstubAllGlobals()));

        void cluster.start();
        socket.onopen?.(new Event('open'));
        let nowNs = 0;
        while (!cluster.isReady) {
            headless.runTurn();
            for (const { id, kind } of headless.drainMessages()) {
                if (kind.case === 'opened')
                    for (const end = headless.ms + lateMs; headless.ms < end;) headless.runTurn();
                if (kind.case === 'status') nowNs = Number(kind.value.nowNs);
                const data = toBinary(TellSchema, create(TellSchema, { id: BigInt(id), kind }));
                socket.onmessage?.({ data } as MessageEvent);
            }
            await new Promise(setImmediate);
            frames.shift()?.(0);
            expect(cluster.problem).toBe('');
        }
        const flights = cometsAt(trafficOf(cluster.state, nowNs), nowNs).map(({ flight }) => flight);
        expect(flights.map(({ from, kind }) => `${kind} from n${from}`)).toEqual(Array(4).fill('beat from n1'));
        expect(nowNs - flights[0]!.sent).toBeLessThan(5e6);
    },
);
