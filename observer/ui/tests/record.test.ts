// Whatever students do in two tabs of one browser, each of them finds their own latest work, and nobody else's.
import { readFileSync } from 'node:fs';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { migrate } from '../src/progress/migration';
import { mergeEntries, ProgressRecord, type Entry, type Key } from '../src/progress/record';
import { restoreUnfinished, unfinishedEntries } from '../src/progress/unfinished';
import { MemoryStorage } from './memory-storage';

const firstSeed = Number(process.env.ORRERY_SEED ?? 7);
const seeds = Array.from({ length: 40 }, (_, i) => firstSeed + i);
const keys: Key[] = ['answer raft votes', 'answer raft terms', 'step raft', 'streak practice:raft/log'];
const spellings = { Ada: ['Ada King', 'ada  king', 'ADA-KING'], Ben: ['Bén', 'BE\u0301N'] };
type Student = keyof typeof spellings;

afterEach(() => void vi.useRealTimers());

/** Compares the record with a plain map of what each student wrote last. */
function play(seed: number, merge: typeof mergeEntries): void {
    let random = (seed % 0x7ffffffe) + 1;
    const pick = <T>(all: readonly T[]): T => all[(random = (random * 48271) % 0x7fffffff) % all.length]!;
    const shared = new MemoryStorage();
    const expected = { Ada: new Map<Key, unknown>(), Ben: new Map<Key, unknown>() };
    const files: ReturnType<typeof unfinishedEntries>[] = [[]];
    let [student, name] = [pick<Student>(['Ada', 'Ben']), '']; // The first student has not entered a name yet.
    const load = (): ProgressRecord =>
        Object.assign(new ProgressRecord(shared, new MemoryStorage(), merge), { student: () => name });
    const tabs = [load(), load()];
    function recover(): void {
        shared.isFull = false;
        for (const tab of pick([tabs, [...tabs].reverse()])) tab.retry();
    }

    for (let time = 1; time <= 120; time++) {
        vi.setSystemTime(time * 1000);
        const [index, key] = [pick([0, 1]), pick(keys)];
        const tab = tabs[index]!;
        function write(): void {
            const value = pick([time, time, null]);
            // A tab cannot remove what it has not heard of, and a refused write is known only to its own tab.
            if (value === null && (shared.isFull || tab.get(key) === undefined)) return;
            tab.set(key, value);
            expected[student].set(key, value ?? undefined);
            expect(tab.get(key)).toBe(value ?? undefined);
            if (key !== 'step raft') expect(tab.hasUnsaved).toBe(shared.isFull);
        }
        function rename(): void {
            recover();
            tab.claim(name);
            if (name) student = pick<Student>(['Ada', 'Ben']);
            name = pick(spellings[student]);
        }
        function reload(): void {
            recover();
            (tabs[index] = load()).claim(name);
        }
        const fail = (): unknown => (shared.isFull = true);
        const save = (): unknown => name && (recover(), tab.claim(name), files.push(unfinishedEntries(tab)));
        const importOldFile = (): void => restoreUnfinished(tab, pick(files));
        pick([write, write, write, write, rename, reload, fail, recover, save, importOldFile])();
        if (shared.isFull) continue;
        for (const reader of tabs)
            expect(keys.map((one) => reader.get(one))).toEqual(keys.map((one) => expected[student].get(one)));
    }
}

describe('two students in two tabs', () => {
    it(`lose and misplace no work with seeds from ${firstSeed}`, () => {
        for (const seed of seeds) expect(() => play(seed, mergeEntries), `seed ${seed}`).not.toThrow();
    });

    const brokenMerges: Record<string, (entries: readonly Entry[]) => Entry[]> = {
        'keeps only the latest student': (entries) => mergeEntries(entries).slice(0, 1),
        'lets the last write win': (entries) => [...new Map(entries.map((entry) => [entry.owner, entry])).values()],
        'forgets removals': (entries) => mergeEntries(entries).filter(({ value, claimed }) => value ?? claimed),
    };
    it.each(Object.entries(brokenMerges))('notice a merge that %s', (_, merge) => {
        expect(() => seeds.forEach((seed) => play(seed, merge))).toThrow(/expected/);
    });
});

it('gives a corrected name its work, and continues a saved file in another browser', () => {
    const [here, elsewhere] = [0, 1].map(() => new ProgressRecord(new MemoryStorage(), new MemoryStorage()));
    here!.set('attempt raft/x', { packed: 'AA==' }, 'Adda');
    here!.set('step raft', 2, 'Adda');
    here!.set('step raft', 4, 'Ada');
    here!.set('last item', { id: 'task:raft/x', wallMs: 1 }, 'Ada');
    here!.copyFromFormerName('Adda', 'Ada');
    restoreUnfinished(elsewhere!, unfinishedEntries(here!));
    expect([elsewhere!.get('attempt raft/x', 'ada'), elsewhere!.get('step raft', 'ada')]).toEqual([
        { packed: 'AA==' },
        4,
    ]);
    expect(elsewhere!.get('last item', 'Ada')).toEqual({ id: 'task:raft/x', wallMs: 1 });
    expect(elsewhere!.get('step raft', 'Ben')).toBeUndefined();
});

const task = 'heartbeat/false-suspicions';
const packed = 'GhoI2r30zzYSEmNsb2NrIG4xIC0tc2tldyAxcyCAxKvQNlABWAc=';
const released: { version: string; stored: Record<string, string>; expected: Record<string, unknown> }[] = [
    {
        version: '1.0 to 1.8',
        stored: {
            [`orrery-attempts-${task}`]: `[{"student":"Ben","packed":""},{"student":"","packed":"${packed}","reset":true}]`,
        },
        expected: { [`attempt ${task}`]: { packed, reset: true } },
    },
    {
        version: '1.3 and 1.4',
        stored: {
            'orrery-puzzles lamport-clock/by-hand': '["skip","tie"]',
            'orrery-imported-puzzles': '["puzzle:lamport-clock/tie"]',
        },
        expected: { 'unsent puzzle:lamport-clock/skip': { id: 'puzzle:lamport-clock/skip' } },
    },
    {
        // Version 1.8.0 wrote this file's values. Versions 1.4 and 1.5 used the same formats, but had no guides.
        version: '1.4 to 1.8',
        stored: JSON.parse(readFileSync(new URL('released-storage.json', import.meta.url), 'utf8')) as never,
        expected: {
            'answer foundations timeout': 'It returns tea.',
            'attempt raft/vanishing-write': { packed: 'CghBZGEgS2luZxoVCIfXmpQGEg1hc2sgbjEgSU5DUiB4IICggfUGUAFYCg==' },
            'chosen problem set': '#/tasks?title=Week+1&item=raft%2Fvanishing-write%3A2',
            'last item': { id: 'walkthrough:heartbeat', wallMs: 1799157895378 },
            'last puzzle:lamport-clock': 'puzzle:lamport-clock/skip',
            'moves puzzle:lamport-clock/skip': { scene: '[4,null]', moves: [{ line: 'do n1 send n2 news' }] },
            'problem practice:paxos/paxos-ballots': 3668412310,
            'results lamport-clock/sandbox 5': [{ label: 'No skew, 50 ms delay' }],
            'step heartbeat': 3,
            'streak practice:paxos/paxos-ballots': 1,
        },
    },
];

it.each(released)('takes over what versions $version stored, only once', ({ stored, expected }) => {
    const student = 'ada king';
    const storage = new MemoryStorage(stored);
    const record = new ProgressRecord(storage, new MemoryStorage());
    migrate(storage, record);
    expect(Object.fromEntries(record.keys().map((key) => [key, record.get(key, student)]))).toMatchObject(expected);
    expect(record.keys().sort()).toEqual(Object.keys(expected).sort());

    record.claim(student);
    for (const key of record.keys()) record.set(key, null, student);
    migrate(storage, record);
    for (const name of [student, 'The next student'])
        expect(record.keys().filter((key) => record.get(key, name) !== undefined)).toEqual([]);
});
