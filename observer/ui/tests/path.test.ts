// Follows Next through the checklists that the program lists.
import { create } from '@bufbuild/protobuf';
import { readFileSync } from 'node:fs';
import { afterEach, describe, expect, it, onTestFinished } from 'vitest';
import { parseRoute } from '../src/model/route';
import type { Session } from '../src/model/session.svelte';
import { labsInOrder } from '../src/path/contents';
import { courses } from '../src/path/courses';
import { assignedHref, breakARuleId, findItem, itemsOf, labOfPage, sandboxHref } from '../src/path/items';
import { isLabComplete, progressOf, requiredSteps } from '../src/path/lab-progress';
import { nextStep } from '../src/path/next';
import { Kind, State, type Item } from '../src/path/path';
import { currentSet } from '../src/path/problem-set.svelte';
import { isStarted } from '../src/path/started';
import { browserRecord, type Key } from '../src/progress/record';
import { ChecklistSchema } from '../src/wire/gen/checklist_pb';
import { LabGroupSchema, LabSchema } from '../src/wire/gen/lab_pb';
import { newLearner } from './catalog';

const order = labsInOrder(newLearner()).map(({ name }) => name);
const routes = [{ id: '', labs: order, assignment: undefined, exercisesPerLab: undefined }, ...courses];

const stored = (session: Session, id: string) =>
    session.checklists.flatMap(({ items }) => items).find((item) => item.id === id)!;
const idsOf = (items: Item[]): string[] => items.map(({ id }) => id);
const stepsOf = (session: Session, labs: readonly string[], exercises = Infinity): string[] =>
    idsOf(labs.flatMap((name) => requiredSteps(session, name).slice(0, 1 + exercises)));
const stepAfter = (session: Session, id: string) => nextStep(session, { after: findItem(session, id) });

/** Leaves each item in this state, and returns the items in the order in which Next reached them. */
function follow(session: Session, first: string, state = State.DONE, limit = Infinity): string[] {
    const reached: string[] = [];
    for (let id: string | undefined = first; id && reached.length < limit; id = stepAfter(session, id).item?.id) {
        if (reached.includes(id)) throw new Error(`Next returned to ${id}.`);
        reached.push(id);
        stored(session, id).state = state;
    }
    return reached;
}

function followSet(address: string): void {
    const route = parseRoute(address);
    currentSet.value = route.page === 'tasks' ? route.problemSet : undefined;
}

afterEach(() => (currentSet.value = undefined));

it('knows the experiment Break a rule by the name that the program lists', () => {
    const item = findItem(newLearner(), breakARuleId('raft'));
    expect(parseRoute(item?.href ?? '')).toMatchObject({ page: 'lab', name: 'raft', rules: true });
});

describe('Next', () => {
    it.each(routes)('reaches each required item of the route "$id" once, whether it is solved or skipped', (route) => {
        for (const state of [State.DONE, State.SHOWN, State.OPEN]) {
            const session = newLearner(route.id);
            const program = route.assignment ? [`assignment:${route.assignment}`] : [];
            const first = nextStep(session).item!.id;
            expect(follow(session, first, state)).toEqual([
                ...stepsOf(session, route.labs, route.exercisesPerLab),
                ...program,
            ]);
        }
    });

    it('returns to the labs that were skipped before it ends a course', () => {
        const session = newLearner('class');
        const steps = stepsOf(session, courses.find(({ id }) => id === 'class')!.labs, 1);
        expect(follow(session, steps.at(-1)!).sort()).toEqual(steps.sort());
        expect(nextStep(session).href).toBe('#/course/class');
    });

    it('returns to an item that was only shown before it leaves the lab', () => {
        const session = newLearner();
        const core = stepsOf(session, ['raft']);
        stored(session, core[1]!).state = State.SHOWN;
        expect(follow(session, core[2]!, State.DONE, core.length).sort()).toEqual(core.sort());
    });

    it.each([
        ['class', { name: 'Write-Ahead Log', where: 'A 90-minute class, lab 2 of 6' }],
        ['all', { name: 'Foundations', where: `Lab 2 of ${order.length}` }],
    ])('names its destination and the stored route "%s"', (course, expected) => {
        const session = newLearner(course);
        expect(stepAfter(session, stepsOf(session, ['heartbeat']).at(-1)!)).toMatchObject(expected);
    });

    it('leads from a teacher’s lab to the one that its ending names', () => {
        const session = newLearner();
        const mine = create(LabSchema, { name: 'mine', ending: { next: [{ lab: 'gone' }, { lab: 'raft' }] } });
        session.labs = [...session.labs, mine];
        session.checklists = [
            ...session.checklists,
            create(ChecklistSchema, { lab: 'mine', items: [{ id: 'walkthrough:mine', core: true }] }),
        ];
        expect(stepAfter(session, 'walkthrough:mine').item?.id).toBe('walkthrough:raft');
    });

    it('never requires the pretrained model', () => {
        const reached = follow(newLearner('model'), 'walkthrough:attention');
        expect(reached.filter((id) => /^puzzle:(attention|tokenization)/.test(id))).toEqual([]);
    });

    it('returns to the course after a lab outside it', () => {
        const session = newLearner('kafka');
        const expected = stepsOf(session, ['gossip', 'wal', 'kafka-partitioning']);
        expect(follow(session, 'walkthrough:gossip', State.DONE, expected.length)).toEqual(expected);
    });

    it('leads from an optional exercise through the others and back to the lab', () => {
        const session = newLearner('class');
        const optional = idsOf(
            itemsOf(session, 'quorum').filter(
                ({ core, kind }) => !core && kind !== Kind.GUIDE && kind !== Kind.ASSIGNMENT,
            ),
        );
        expect(follow(session, optional[0]!, State.DONE, optional.length + 1)).toEqual([
            ...optional,
            'walkthrough:quorum',
        ]);
    });

    it('leads from a program to the next one in order of difficulty', () => {
        const session = newLearner();
        const programs = session.assignments.map(({ name }) => `assignment:${name}`);
        expect(follow(session, programs[0]!)).toEqual(programs);
    });

    it('keeps to a problem set, skips what this installation lacks, and ends at the hand-in', () => {
        followSet('#/tasks?title=Week+1&item=puzzle:raft/split-vote:0.5&item=gone:1&item=wal:1&item=raft/split-vote:2');
        const session = newLearner('class');
        const expected = ['puzzle:raft/split-vote', 'walkthrough:wal', 'task:raft/split-vote'];
        expect(stepAfter(session, stepsOf(session, ['gossip']).at(-1)!).where).toBe('Week 1, item 1 of 3');
        expect(follow(session, expected[0]!)).toEqual(expected);
        expect(nextStep(session).href).toBe(currentSet.href);
    });

    it.each(['', 'start'])('resumes after the latest work in the notebook on the route "%s"', (course) => {
        const session = newLearner(course);
        Object.assign(stored(session, 'walkthrough:wal'), { state: State.DONE, wallNs: 1n });
        Object.assign(stored(session, 'puzzle:raft/elect'), { state: State.DONE, wallNs: 2n });
        stored(session, 'walkthrough:raft').state = State.DONE;
        expect(nextStep(session).item?.id).toBe('puzzle:raft/split-vote');
    });

    it('does not return to an optional exercise of a complete lab, which keeps its count', () => {
        const session = newLearner('start');
        for (const id of stepsOf(session, ['heartbeat'])) stored(session, id).state = State.DONE;
        stored(session, 'task:heartbeat/mutual-suspicion').wallNs = 1n;
        stored(session, 'task:heartbeat/false-suspicions').state = State.DONE;
        expect(nextStep(session).item?.id).toBe('walkthrough:wal');
        expect([isLabComplete(session, 'heartbeat'), progressOf(session, 'heartbeat').text]).toEqual([
            true,
            '5 of 5 exercises solved',
        ]);
    });
});

describe('Continue', () => {
    const [cause, tuning] = ['heartbeat/mutual-suspicion', 'heartbeat/fast-and-accurate'];
    function save(key: Key, value: unknown): void {
        browserRecord.set(key, value);
        onTestFinished(() => browserRecord.set(key, null));
    }

    it.each([
        [cause, 'attempt', { packed: 'AA==' }],
        [tuning, 'settings', ['timeout_ms=300']],
    ] as const)('returns to %s only while it is half done, even in a complete lab', (name, kind, work) => {
        const [session, id] = [newLearner(), `task:${name}`];
        const standing = () => [nextStep(session).item?.id, isStarted(stored(session, id))];
        save('last item', { id, wallMs: 1 });
        expect(standing()).toEqual(['walkthrough:heartbeat', false]);
        save(`${kind} ${name}`, work);
        expect(standing()).toEqual([id, true]);
        for (const step of stepsOf(session, ['heartbeat'])) stored(session, step).state = State.DONE;
        expect(standing()).toEqual([id, true]);
        expect(nextStep(session, { lab: 'heartbeat' }).item?.id).toBe('guide:foundations');
        stored(session, id).state = State.DONE;
        expect(standing()).toEqual(['guide:foundations', false]);
    });

    it('returns to a half-done item of a problem set, but not to an attempt that was reset', () => {
        followSet(`#/tasks?item=wal:1&item=${cause}:1`);
        save('last item', { id: `task:${cause}`, wallMs: 1 });
        save(`attempt ${cause}`, { packed: 'AA==' });
        expect(nextStep(newLearner()).item?.id).toBe(`task:${cause}`);
        save(`attempt ${cause}`, { packed: 'AA==', reset: true });
        expect(nextStep(newLearner()).item?.id).toBe('walkthrough:wal');
    });
});

it('offers the general sandbox of its one protocol in a lab that has no sandbox of its own', () => {
    const session = newLearner();
    const labOf = (name: string, ...protocols: string[]) =>
        create(LabSchema, { name, groups: protocols.map((protocol) => create(LabGroupSchema, { protocol })) });
    session.labs = [labOf('mine', 'paxos'), labOf('mixed', 'kv', 'caller'), labOf('shared', 'kv')];
    expect(session.labs.map(({ name }) => sandboxHref(session, name))).toEqual([
        '#/sandbox/paxos',
        undefined,
        '#/sandbox/kv',
    ]);
    expect(['paxos', 'kv'].map((name) => labOfPage(session, parseRoute(`#/sandbox/${name}`))?.name)).toEqual([
        'mine',
        undefined,
    ]);
});

it('leaves no gap for an unlisted task in the numbers of the others', () => {
    const session = newLearner();
    const tasks = (): Item[] => itemsOf(session, 'heartbeat').filter(({ kind }) => kind === Kind.TASK);
    const { id, label } = tasks()[0]!;
    stored(session, id).unlisted = true;
    expect(tasks()[0]).toMatchObject({ label, id: expect.not.stringMatching(id) as string });
});

it('gives every item an address of its own', () => {
    const session = newLearner();
    const hrefs = session.labs.flatMap(({ name }) => itemsOf(session, name)).map(({ href }) => href);
    expect(new Set(hrefs).size).toBe(hrefs.length);
    expect(hrefs.filter((href) => parseRoute(href).page === 'catalogue')).toEqual([]);
});

it('leads from a problem set to every released chapter, even one that its lab does not list', () => {
    const session = newLearner();
    const released = readFileSync(new URL('../../../tests/labs/released-chapters.txt', import.meta.url), 'utf8');
    for (const name of released.trim().split('\n')) {
        const [id, link] = [`chapter:${name}`, `#/lab/${name.replace('/', '/chapter/')}`];
        stored(session, id).unlisted = true;
        expect([assignedHref(id), findItem(session, id)?.href]).toEqual([link, link]);
        expect(parseRoute(link)).toMatchObject({ page: 'lab', name });
    }
});
