// Tests the two-phase commit reducer on a recorded run. T1 commits, n2 votes no on T2, and the coordinator is killed
// before it decides T3. A client then requests a locked account, and the coordinator restarts.
import { describe, expect, it } from 'vitest';
import { findParticipantTxn, type Database } from '../src/stages/two-phase-commit/database';
import { evaluateCrash, crashCandidates, oldestOpenTransaction } from '../src/stages/two-phase-commit/crash-experiment';
import {
    listClusters,
    lastMessage,
    liveMessage,
    hadNoEffect,
    obstacle,
    auditBalances,
    displayedTxn,
    lastRecordLabel,
    participantStatus,
    type Cluster,
} from '../src/stages/two-phase-commit/scene';
import { textbookCost } from '../src/stages/two-phase-commit/textbook';
import { apply, twoPhaseCommit, type TwoPhaseState } from '../src/stages/two-phase-commit/two-phase-commit';
import { Way } from '../src/wire/gen/twopc_pb';
import { happenings } from './recorded';

const all = happenings('twopc.tells.gz');
const stateAt = (ns: number): TwoPhaseState => all.filter((h) => h.ns <= ns).reduce(apply, twoPhaseCommit.initial);
const end = all.reduce(apply, twoPhaseCommit.initial);
const killed = all.find((h) => h.event.body.case === 'exit')?.ns ?? 0;
const lockWaitAt = all.find((h) => h.type === 'twopc.Waits')?.ns ?? 0;
const database = (s: TwoPhaseState, node: number): Database => s.databases[node] ?? expect.fail(`no n${node}`);

const firstCluster = (s: TwoPhaseState): Cluster => listClusters(s)[0] ?? expect.fail('no cluster');

describe('a participant', () => {
    const first = findParticipantTxn(database(end, 3), 1) ?? expect.fail('n3 had no part in T1');

    it('is in doubt from the moment that its vote is on disk until it learns the decision', () => {
        const shown = [first.preparedAt - 1, first.preparedAt, first.endedAt].map((at) => {
            const s = stateAt(at);
            const d = database(s, 3);
            return [participantStatus(s, d, displayedTxn(d, 1)), lastRecordLabel(d, 1)];
        });
        expect(shown).toEqual([
            ['locked', ''],
            ['in doubt', 'PREPARED'],
            ['committed', 'COMMITTED'],
        ]);
    });
    it('keeps the last message on its link in view', () => {
        const labels = [first.prepareStartedAt, first.endedAt].map(
            (at) => lastMessage(stateAt(at), firstCluster(stateAt(at)), database(stateAt(at), 3), at)?.label,
        );
        expect(labels).toEqual(['PREPARE', 'COMMIT']);
    });
    it('shows a delivered message only briefly in the live view', () => {
        const s = stateAt(first.endedAt);
        expect(liveMessage(s, database(s, 3), first.endedAt)?.label).toBe('COMMIT');
        // Another participant may learn the outcome a whole inquiry interval later.
        expect(liveMessage(s, database(s, 3), first.endedAt + 650e6)?.label).toBe('COMMIT');
        expect(liveMessage(s, database(s, 3), first.endedAt + 1e9)).toBeUndefined();
    });
    it('receives messages while only the opposite direction is cut', () => {
        const s = stateAt(first.endedAt - 1);
        const commit = s.flights.findLast((f) => f.to === 3) ?? expect.fail('no message');
        const states = ['1>3', '3>1'].map((cut) => ({ ...s, cuts: new Set([cut]) }));
        expect(states.map((cut) => hadNoEffect(cut, commit, first))).toEqual([true, false]);
        expect(states.map((cut) => obstacle(cut, commit))).toEqual(['cut', undefined]);
    });
    it('applies committed changes and discards aborted ones', () => {
        expect(firstCluster(end).participants.map((d) => d.accounts)).toEqual([
            { a: '70' },
            { b: '120' },
            { c: '110' },
        ]);
        expect(findParticipantTxn(database(end, 2), 2)).toMatchObject({ vote: 'no', outcome: 'undone', preparedAt: 0 });
        expect(auditBalances(end, firstCluster(end))).toEqual({ total: 300, pending: 0, missing: 0 });
    });
    it('keeps its locks while the coordinator is down, so other transactions wait', () => {
        const s = stateAt(lockWaitAt);
        expect(s.processes[1]?.life).toBe('killed');
        expect(database(s, 2).locks).toMatchObject([{ key: 'a', holders: [3], queue: [{ transaction: 100000001 }] }]);
        expect(firstCluster(end).participants.flatMap((d) => d.locks)).toEqual([]);
    });
});

describe('the log of the coordinator', () => {
    it('lacks the record that the crash interrupted, even after a restart', () => {
        expect([1, 2, 3].map((n) => lastRecordLabel(database(stateAt(lockWaitAt), 1), n))).toEqual([
            'COMMIT',
            'ABORT',
            '',
        ]);
        expect(lastRecordLabel(database(end, 1), 3)).toBe('');
    });
});

describe('the crash experiment', () => {
    it('selects the open transaction and its running nodes', () => {
        const s = stateAt(killed - 20e6);
        expect(oldestOpenTransaction(s)).toBe(3);
        expect(crashCandidates(s, 3)).toEqual([1, 2, 3, 4]);
        expect(crashCandidates(stateAt(lockWaitAt), 3)).toEqual([2, 3, 4]);
        expect(oldestOpenTransaction(end)).toBe(0);
    });
    it('reports blocking if the coordinator crashes after all participants voted yes', () => {
        expect(evaluateCrash(stateAt(lockWaitAt), 3, 1)).toMatchObject({
            verdict: 'nobody',
            fates: [{ fate: 'waits' }, { fate: 'waits' }, { fate: 'waits' }],
        });
        expect(evaluateCrash(end, 3, 0).verdict).toBe('abort');
        expect(evaluateCrash(end, 1, 0).verdict).toBe('commit');
    });
});

describe('the cost', () => {
    it('matches the textbook values', () => {
        const [first, second] = end.transactions;
        expect(first).toMatchObject(textbookCost(Way.PRESUMED_ABORT, true, 3));
        expect(second).toMatchObject(textbookCost(Way.PRESUMED_ABORT, false, 3, 1));
    });
    it('depends on the protocol variant', () => {
        const cost = (way: Way, ...rest: [boolean, number?, number?]): number[] =>
            Object.values(textbookCost(way, rest[0], 3, rest[1], rest[2])).map(Number);
        expect(cost(Way.BASIC, true)).toEqual([12, 7]);
        expect(cost(Way.BASIC, false, 1)).toEqual([10, 5]);
        expect(cost(Way.PRESUMED_ABORT, true, 0, 1)).toEqual([10, 5]);
        expect(cost(Way.PRESUMED_ABORT, true, 0, 3)).toEqual([6, 0]);
        expect(cost(Way.PRESUMED_COMMIT, true)).toEqual([9, 5]);
        expect(cost(Way.PRESUMED_COMMIT, false, 1)).toEqual([10, 5]);
        expect(cost(Way.PRESUMED_COMMIT, true, 0, 3)).toEqual([6, 1]);
    });
});
