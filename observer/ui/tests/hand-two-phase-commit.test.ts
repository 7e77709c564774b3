import { expect, it } from 'vitest';
import { deliver } from '../src/hand/hand';
import { isOf } from '../src/model/happening';
import hand from '../src/stages/two-phase-commit/hand/hand';
import {
    amy,
    coordinator,
    databases,
    guess,
    isInDoubt,
    joe,
    partAt,
    pay,
    timeout,
} from '../src/stages/two-phase-commit/hand/payment';
import { collectVotes, prepareBoth } from '../src/stages/two-phase-commit/hand/puzzles';
import { twoPhaseCommit } from '../src/stages/two-phase-commit/two-phase-commit';
import type { NodeView } from '../src/wire/gen/twopc_pb';
import { Cluster, testRandomMoves, testSolutions, tryPuzzle } from './by-hand';
import { boldIn } from './drawn-board';

const lab = 'two-phase-commit';

testSolutions(lab, hand);

it('says that a crash before the commit point cannot leave a database committed', async () => {
    const { nearMiss } = await tryPuzzle(lab, hand, 'blocked', [...prepareBoth, 'kill n1']);
    expect(nearMiss).toContain('can only abort');
});

it('accepts a database that is blocked by the second crash of the coordinator', async () => {
    const moves = [...collectVotes, 'kill n1', 'restart n1', deliver({ to: joe }), 'kill n3', 'kill n1'];
    const { lesson, story } = await tryPuzzle(lab, hand, 'blocked', moves);
    expect(lesson, story).toContain('blocking');
});

it('accepts an abort that the restarted coordinator presumes', async () => {
    const ask = (node: number) => [
        timeout(node),
        deliver({ from: node }),
        deliver({ from: node }),
        deliver({ to: node }),
    ];
    const moves = [...prepareBoth, 'kill n1', 'restart n1', ...ask(amy), ...ask(joe)];
    const { lesson, story } = await tryPuzzle(lab, hand, 'abort', moves);
    expect(lesson, story).not.toBe('');
    expect(story).toContain('no COMMIT record, so it answers ABORT');
    expect(story).toContain('no longer waiting for that vote');
});

it('does not call a database blocked while the other one knows the decision', async () => {
    const { nearMiss } = await tryPuzzle(lab, hand, 'blocked', [...collectVotes, deliver({ to: amy }), 'kill n1']);
    expect(nearMiss).toContain('still knows the decision');
});

it('says why a restarted database votes no', async () => {
    const { story } = await tryPuzzle(lab, hand, 'abort', [pay, 'kill n3', 'restart n3', deliver({ to: joe })]);
    expect(story).toContain('lost its pending change');
});

it('says that an overdraft causes a no vote', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make('do n1 ask MSET Amy -20 Joe 220', deliver({ to: amy }));
    expect(cluster.story).toContain('would overdraw Amy’s account by $20.');
});

it('loses a message that is dropped, or whose receiver or sender has crashed', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(...collectVotes, deliver({ to: amy }, '--drop'), 'kill n3', deliver({ to: joe }));
    expect(cluster.s.lost.map(({ to }) => to)).toEqual([amy, joe]);
    await cluster.make(timeout(amy), 'kill n2');
    expect(cluster.s.lost.map(({ to }) => to)).toEqual([amy, joe, coordinator]);
});

it('shows the acknowledgments and the forgetting before it answers an old question', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(...collectVotes, timeout(joe), deliver(), deliver(), deliver(), deliver());
    expect(cluster.story).toMatch(/received ACK.*received ACK.*forgets T1.*T1 is forgotten.*ABORT changes nothing/s);
    expect(cluster.story).not.toContain('no COMMIT record');
});

it.each([timeout(coordinator), 'restart n1'])('counts no vote in any view after “%s”', async (move) => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(...prepareBoth, move, deliver({ from: amy }));
    const events = cluster.events.filter((h) => isOf(twoPhaseCommit.kinds, h));
    const shared = events.reduce((s, h) => twoPhaseCommit.apply(s, h), twoPhaseCommit.initial);
    expect(cluster.story).toContain('received VOTE YES');
    expect(shared.transactions.map(({ yes }) => yes)).toEqual([[]]);
});

it('reports a crash once, and before the aborts that it causes', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(pay, 'kill n1');
    expect(cluster.story.match(/was killed|abort on its own/g)).toEqual([
        'was killed',
        'abort on its own',
        'abort on its own',
    ]);
});

it('names the transaction of a vote that is left from an earlier payment', async () => {
    const cluster = await Cluster.start(lab, hand);
    await cluster.make(...prepareBoth, timeout(coordinator), deliver({ to: amy }), deliver({ to: joe }), pay);
    const labels = cluster.s.held.map((message) => hand.message(message, cluster.s).label);
    expect(labels).toEqual(['VOTE YES (T1)', 'VOTE YES (T1)', 'PREPARE', 'PREPARE']);
});

testRandomMoves(lab, hand, {
    count: 120,
    moves: ({ stage, held }) => [
        pay,
        ...(stage.open.length > 0 ? [timeout(coordinator)] : []),
        ...databases
            .filter((node) => isInDoubt(partAt(stage, node)))
            .flatMap((node) => [timeout(node), guess(node, node === amy ? 'commit' : 'abort')]),
        ...held.flatMap(({ from, to }) =>
            Array.from({ length: 6 }, (_, i) => deliver({ from, to }, i ? '' : '--drop')),
        ),
    ],
    async check(cluster, html) {
        const { stage } = cluster.s;
        for (const [node, { accounts, locks, transactions }] of await cluster.views<NodeView>()) {
            const [balance = '', status] = boldIn(html, `data-place="n${node}"`, 'div');
            if (node === coordinator) expect(stage.open).toEqual(transactions.map((t) => t.transaction));
            else
                expect([
                    Number(balance.replace('$', '').replace('−', '-')),
                    status === 'locked' || status === 'in doubt',
                    status === 'in doubt',
                ]).toEqual([
                    Number(new TextDecoder().decode(accounts[0]?.value)),
                    locks.length > 0,
                    transactions.some(({ state }) => state === 2),
                ]);
        }
    },
});
