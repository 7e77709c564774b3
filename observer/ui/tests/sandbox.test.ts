import { create } from '@bufbuild/protobuf';
import { describe, expect, it } from 'vitest';
import { choiceLabel } from '../src/model/choices';
import { commandsFor, slidersFor, type SliderSpec } from '../src/model/commands';
import { learnLine } from '../src/model/faults';
import { sandboxControls } from '../src/model/sandbox';
import { changeOf, mergeResults, noResults } from '../src/model/sandbox-results';
import { LabSchema, SandboxStateSchema, type SandboxState } from '../src/wire/gen/lab_pb';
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
    it('have plain labels', () => {
        expect([choiceLabel('0', 'interval'), choiceLabel('twopc.Voted vote=YES', '')]).toEqual(['Off', 'Voting yes']);
    });
});

describe('the results of a sandbox', () => {
    const stateWith = (values: number[], fromNs: number, met: boolean[] = []): SandboxState =>
        create(SandboxStateSchema, {
            met,
            attempts: values.map((value, i) => ({
                number: i + 1,
                fromNs,
                label: `Setting ${i}`,
                disturbed: value < 0,
                cells: [{ text: value.toFixed(0), value, comparable: true }],
            })),
        });

    it('keep the last five rows and the finished experiments across a reset and a reload', () => {
        const second = stateWith([5, 6], 2, [false, true]);
        const results = mergeResults(mergeResults(noResults, stateWith([1, 2, 3, 4], 1, [true, false])), second);
        expect(results.rows.map(({ cells }) => cells[0]?.value)).toEqual([2, 3, 4, 5, 6]);
        expect(results.met).toEqual([true, true]);
        expect(mergeResults(results, second)).toEqual(results);
    });
    it('are compared with the row above, unless a fault or noise may explain the difference', () => {
        const { rows } = mergeResults(noResults, stateWith([7, -1, 300, 310, 900], 1));
        const verdicts = rows.map((_, i) => changeOf(rows, i, 0, 'lower')?.verdict);
        expect(verdicts).toEqual([undefined, undefined, undefined, undefined, 'worse']);
        expect(changeOf(rows, 4, 0, 'higher')).toEqual({ rose: true, verdict: 'better' });
    });
    it('are compared under a fault if both attempts had the same one', () => {
        const { rows } = mergeResults(noResults, stateWith([7, 300, 900], 1));
        const faults = ['A is down', 'B is down', 'B is down'];
        const faulty = rows.map((row, i) => ({ ...row, disturbed: true, conditions: [faults[i]] }));
        expect(faulty.map((_, i) => changeOf(faulty, i, 0, 'lower')?.verdict)).toEqual([undefined, undefined, 'worse']);
    });
});
