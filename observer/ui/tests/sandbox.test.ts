import { create } from '@bufbuild/protobuf';
import { describe, expect, it } from 'vitest';
import { fillControl } from '../src/live/requests';
import { choiceLabel } from '../src/model/choices';
import { commandsFor, slidersFor, type SliderSpec } from '../src/model/commands';
import { learnLine } from '../src/model/faults';
import { sandboxControls } from '../src/model/sandbox';
import {
    changeOf,
    concernsOnly,
    firstAndLatest,
    mergeResults,
    newlyMet,
    noResults,
} from '../src/model/sandbox-results';
import { IncidentSchema } from '../src/wire/gen/incident_pb';
import { LabSchema, SandboxSchema, SandboxStateSchema, type SandboxState } from '../src/wire/gen/lab_pb';
import { NodeStatusSchema } from '../src/wire/gen/session_pb';

const lab = create(LabSchema, {
    name: 'two-phase-commit',
    groups: [
        { name: 'bank', protocol: 'twopc' },
        { name: 'clients', protocol: 'teller' },
    ],
    controls: [
        { kind: 'do', title: 'Send a payment', setting: 'pay Amy Bob=20', group: 'clients' },
        { kind: 'setting', title: 'Variant', setting: 'way', choices: ['basic'], group: 'bank' },
    ],
});
const nodes = ['twopc', 'twopc', 'clients', 'clients'].map((group, i) =>
    create(NodeStatusSchema, { node: i + 1, name: `n${i + 1}`, group }),
);
const members = (group: string): string[] => nodes.filter((n) => n.group === group).map((n) => n.name);

describe('the controls of a sandbox', () => {
    const controls = sandboxControls('twopc+teller', [], [lab], nodes);

    it('include those of its lab, for the groups of the sandbox', () => {
        const lines = slidersFor(controls, 'n1', 1, {}, members).map((s) => s.line(s.choices[0] ?? '1'));
        expect(lines.slice(0, 2)).toEqual(['set n3,n4 every_ms=0', 'set n1,n2 way=basic']);
    });
    it('leave out a command that only fits the cluster of the lab', () => {
        const lines = commandsFor(controls, 'n1', 'running', members).map((c) => c.line);
        expect(lines.filter((line) => line.includes(' pay '))).toEqual([]);
    });
    it('switch the traffic of a store, and show its state', () => {
        const first = (protocol: string, settings: Record<string, string>): SliderSpec | undefined =>
            slidersFor(sandboxControls(protocol, [], [], nodes), 'n1', 1, settings)[0];
        expect(first('raft', {})).toMatchObject({ label: 'Background traffic', chosen: 'on' });
        expect(first('raft', {})?.line('off')).toBe('traffic off');
        expect(first('raft', learnLine({}, 'traffic off', []))?.chosen).toBe('off');
        expect(first('heartbeat', {})?.label).not.toBe('Background traffic');
    });
    it('write a new value each time, and reach a server even without a leader', () => {
        const write = (role: string) =>
            fillControl('do leader ask SET x {n}', [
                create(NodeStatusSchema, { node: 2, state: 'running', roles: [role] }),
            ]);
        expect([write('leader'), write('follower')]).toEqual(['do leader ask SET x 1', 'do n2 ask SET x 2']);
    });
    it('have plain labels', () => {
        expect([choiceLabel('0', 'interval'), choiceLabel('twopc.Voted vote=YES', '')]).toEqual(['Off', 'Voting yes']);
    });
});

describe('the results of a sandbox', () => {
    const stateWith = (values: number[], fromNs: number): SandboxState =>
        create(SandboxStateSchema, {
            attempts: values.map((value, i) => ({
                number: i + 1,
                fromNs,
                label: `Setting ${i}`,
                dials: [`${i}`, ''],
                disturbed: value < 0,
                cells: [{ text: value.toFixed(0), value, comparable: true }],
            })),
        });

    const file = create(SandboxSchema, { dials: [{}, { input: true }, {}] });
    const lower = { better: 'lower', noise: 0 };
    const verdictsOf = (state: SandboxState, column = lower) => {
        const { rows } = mergeResults(noResults, state, file);
        return rows.map((_, i) => changeOf(rows, i, 0, column)?.verdict);
    };
    const withFaults = (state: SandboxState, faults: object[]) => {
        state.attempts.forEach((attempt, i) => Object.assign(attempt, { disturbed: true, faults: [faults[i]] }));
        return state;
    };
    const down = (node: string, fromNs = 0, toNs = 0) => ({ text: `${node} is down`, fromNs, toNs });

    it('keep their rows across a reset and a reload', () => {
        const second = stateWith([5, 6], 2);
        const results = mergeResults(mergeResults(noResults, stateWith([1, 2, 3, 4], 1), file), second, file);
        const shown = (count: number) => firstAndLatest(results.rows, count).map(({ cells }) => cells[0]?.value);
        expect([9, 5, 3, 2, 0].map(shown)).toEqual([[1, 2, 3, 4, 5, 6], [1, 3, 4, 5, 6], [1, 5, 6], [5, 6], []]);
        expect(mergeResults(results, second, file)).toEqual(results);
    });
    it('credit a goal only if it is met while it is shown', () => {
        const outcomes = (masks: number[]) => masks.map((met, number) => ({ number, met, fromNs: 0, assisted: false }));
        const credited = (now: number[], whenOpened: number[]) =>
            newlyMet(1, outcomes(now), outcomes(whenOpened)).map(({ number }) => number);
        expect(credited([0b11, 0b01], [0b11])).toEqual([]);
        expect(credited([0b11, 0b10], [0b11])).toEqual([1]);
        // A live attempt can go on to meet the next goal.
        expect(credited([0b11], [0b01])).toEqual([0]);
    });
    it('are compared with the row above, unless a fault or noise may explain the difference', () => {
        const state = stateWith([7, -1, 300, 310, 900], 1);
        expect(verdictsOf(state)).toEqual([undefined, undefined, undefined, undefined, 'worse']);
        expect(verdictsOf(state, { ...lower, better: 'higher' })[4]).toBe('better');
        expect([500, 600].map((noise) => verdictsOf(state, { ...lower, noise })[4])).toEqual(['worse', undefined]);
    });
    it('are compared only if they had the same input', () => {
        const state = stateWith([1, 2, 3], 1);
        state.attempts.forEach((attempt, i) => (attempt.dials = [`${i}`, i === 0 ? 'one text' : 'another']));
        expect(verdictsOf(state)).toEqual([undefined, undefined, 'worse']);
    });
    it('are compared under a fault only if it lasted throughout both attempts', () => {
        const faults = [down('A'), down('B'), down('B'), down('B', 5), down('B', 5)];
        const state = withFaults(stateWith([1, 2, 3, 4, 5], 1), faults);
        expect(verdictsOf(state)).toEqual([undefined, undefined, 'worse', undefined, undefined]);
    });
    it('are compared only if they differ in exactly one dial or setting', () => {
        const state = stateWith([1, 2, 3, 4, 5, 6], 1);
        ['a a a', 'b b a', 'b c a', 'b c a', 'b c b', 'c c c'].forEach((row, i) => {
            const [first, second, setting] = row.split(' ');
            Object.assign(state.attempts[i] ?? {}, { dials: [first, '', second], settings: [setting] });
        });
        expect(verdictsOf(state)).toEqual([undefined, undefined, 'worse', undefined, 'worse', undefined]);
    });
    it('are not compared while an attempt is running', () => {
        const state = stateWith([1, 2], 1);
        Object.assign(state, { current: state.attempts.pop() });
        expect(verdictsOf(state)).toEqual([undefined, undefined]);
    });
    it('say which faults did not last throughout', () => {
        const { rows } = mergeResults(noResults, withFaults(stateWith([1, 2], 1), [down('A'), down('B', 5)]), file);
        expect(rows.map(({ faults }) => faults)).toEqual(['A is down', 'B is down part of the time']);
    });
});

it('does not show the harm that a fault did in one attempt beside another attempt', () => {
    const { attempts } = create(SandboxStateSchema, { attempts: [1, 2].map((n) => ({ number: n, fromNs: n * 10 })) });
    const shownBeside = (atNs: number): boolean[] =>
        attempts.map((one) => concernsOnly(create(IncidentSchema, { atNs: 11, steps: [{ atNs }] }), one, attempts));
    expect(shownBeside(12)).toEqual([true, false]);
    expect(shownBeside(22)).toEqual([false, false]);
});
