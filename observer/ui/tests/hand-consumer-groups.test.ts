import { expect, it } from 'vitest';
import { isRunning } from '../src/hand/state';
import hand from '../src/stages/consumer-groups/hand/hand';
import {
    commit,
    autoCommit,
    consumers,
    expire,
    hasJoined,
    join,
    leave,
    ownedBy,
    lagOf,
    membersOf,
    poll,
    positionsOf,
    setCooperative,
    shortName,
    step,
    silentSessions,
} from '../src/stages/consumer-groups/hand/model';
import { isActiveMember } from '../src/stages/kafka/groups';
import { broker } from '../src/stages/kafka/hand/clients';
import { topics } from '../src/stages/kafka/topics';
import type { NodeView } from '../src/wire/gen/consumer_pb';
import type { NodeView as BrokerView } from '../src/wire/gen/kafka_pb';
import { Cluster, testRandomMoves, testSolutions, tryPuzzle } from './by-hand';
import { boldIn } from './drawn-board';
import { drawingIn, pointerOffset } from './drawn-logs';

const lab = 'consumer-groups';

testSolutions(lab, hand);

it('says that a killed member keeps its place until its session expires', async () => {
    const { nearMiss } = await tryPuzzle(lab, hand, 'twice', [poll(3, 0), 'kill n3', join(4)]);
    expect(nearMiss).toContain('its session has not expired');
});

it('accepts a duplicate that a rebalance causes without a crash', async () => {
    const { lesson, story } = await tryPuzzle(lab, hand, 'twice', [poll(3, 1), join(4), poll(4, 1)]);
    expect(lesson, story).toContain('repeated it');
});

it.each([
    { cooperative: false, readers: ['3,3', '0,0', '3,4'] },
    { cooperative: true, readers: ['3,3', '3,0', '3,4'] },
])('shows which partitions a rebalance pauses (cooperative: $cooperative)', async ({ cooperative, readers }) => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(setCooperative(cooperative), join(4));
    expect(cluster.s.stage.history.slice(-3).map((period) => period.readers.join())).toEqual(readers);
    await cluster.make(join(5));
    expect(await cluster.draw()).toContain(`${cooperative ? 0 : 2} of 2`);
});

it('builds up lag only in the partition of a dead member, and shows no reader without the broker', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(join(4), 'kill n3', step, step, step);
    expect([lagOf(cluster.s, 0), lagOf(cluster.s, 1)]).toEqual([5, 2]);
    await cluster.make('kill n1');
    expect(cluster.s.stage.history.at(-1)?.readers).toEqual([0, 0]);
});

it('repeats no record in the puzzles about lag', async () => {
    const { lesson, story } = await tryPuzzle(lab, hand, 'share', [autoCommit, step, step, join(4), step]);
    expect(lesson, story).not.toBe('');
    expect(story).not.toContain('repeated');
});

it('gives no credit for joining alone', async () => {
    expect((await tryPuzzle(lab, hand, 'share', [step, join(4)])).lesson).toBe('');
    expect((await tryPuzzle(lab, hand, 'idle', [join(4), join(5), step])).nearMiss).toContain('keep up');
});

it('does not credit an eager rebalance for keeping a partition running', async () => {
    const { nearMiss } = await tryPuzzle(lab, hand, 'keep-reading', [join(4), 'pause n4', join(5), step]);
    expect(nearMiss).toContain('read nothing');
});

it('does not blame an eager rebalance for pausing the only owner', async () => {
    const eager = [autoCommit, 'pause n3', join(4), step];
    expect((await tryPuzzle(lab, hand, 'keep-reading', eager)).nearMiss).toContain('No healthy member');
    const cooperative = ['resume n3', leave(4), setCooperative(true), join(4), 'pause n4', join(5), step];
    expect((await tryPuzzle(lab, hand, 'keep-reading', [...eager, ...cooperative])).lesson).toBe('');
});

it.each([true, false])('credits a takeover only if the survivor has committed too: %s', async (commits) => {
    const moves = [join(4), step, commit(3), ...(commits ? [commit(4)] : []), 'kill n3', expire(3), poll(4, 0)];
    const { lesson, nearMiss } = await tryPuzzle(lab, hand, 'commit', moves);
    expect(lesson || nearMiss).toContain(commits ? 'The commit told' : 'rewound partition 1');
});

it('keeps the cost of an eager rebalance beside that of a cooperative one', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(autoCommit, ...hand.puzzles.at(-1)!.solution);
    expect(await cluster.draw()).toMatch(/>on<.*2 of 2.*0 of 2.*\+2.*\+1/s);
});

it('keeps the old and the new session of a restarted consumer apart', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make('kill n3', 'restart n3', join(3));
    expect(membersOf(cluster.s)).toMatchObject([
        { node: 3, silent: true, partitions: [0, 1] },
        { node: 3, silent: false, partitions: [] },
    ]);
});

it('shows in every view that a restarted coordinator has forgotten an unfinished rebalance', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(join(4), 'kill n3', 'kill n4', join(5), 'kill n5', expire(3), 'kill n1', 'restart n1');
    const [group] = cluster.events.reduce((s, h) => topics.apply(s, h), topics.initial).groups.all;
    expect(group?.members.filter(isActiveMember).map(({ client }) => client)).toEqual(['n3', 'n4']);
    await cluster.make(expire(3), expire(4), 'restart n5', join(5));
    expect(cluster.story).not.toContain('refused');
    expect(ownedBy(cluster.s, 5)).toEqual([0, 1]);
});

testRandomMoves(lab, hand, {
    moves: (s) => [
        step,
        ...consumers.flatMap((node) => [
            hasJoined(s, node) ? leave(node) : join(node),
            ...ownedBy(s, node).flatMap((p) => [poll(node, p), commit(node)]),
        ]),
        ...silentSessions(s).flatMap(({ node }) => [expire(node), expire(node)]),
    ],
    async check(cluster, html) {
        const views = await cluster.views();
        for (const node of consumers.filter((one) => isRunning(cluster.s, one))) {
            const reported = (views.get(node) as NodeView).positions.map(({ partition, offset }) => [
                partition,
                Number(offset),
            ]);
            expect(positionsOf(cluster.s, node)).toEqual(Object.fromEntries(reported));
            if (!isRunning(cluster.s, broker)) continue;
            const logs = (views.get(broker) as BrokerView).partitions.filter(({ topic }) => topic === 'clicks');
            for (const [p, offset = 0] of reported) {
                const end = Number(logs.find(({ partition }) => partition === p)?.end);
                expect(pointerOffset(drawingIn(html, `Log of partition ${p}`), shortName(node))).toBe(offset);
                expect(boldIn(html, `data-place="partition ${p}"`, 'h2')).toEqual([`lag ${end - offset}`]);
            }
        }
    },
});
