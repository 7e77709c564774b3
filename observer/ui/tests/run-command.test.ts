// Tests the results that the page's command line shows.
import { create } from '@bufbuild/protobuf';
import { describe, expect, it } from 'vitest';
import { runCommandLine, type CommandSession, type CommandResult } from '../src/model/run-command';
import type { CompletionContext } from '../src/model/command-line';
import { StatusSchema, TurnSchema, VerbSchema } from '../src/wire/gen/session_pb';

const context: CompletionContext = {
    verbs: [create(VerbSchema, { name: 'kill', summary: 'kills nodes', usage: 'NODES' })],
    nodes: ['n1', 'n2'],
    groups: [],
    protocols: [],
};
const status = create(StatusSchema, {
    run: { name: 'calm-otter', protocol: 'raft', simulated: true },
    pace: 0.5,
    nowNs: 2_000_000_000n,
    newest: 41n,
    held: 2,
    still: true,
    links: ['n1 to n2 is cut'],
    nodes: [
        { node: 1, state: 'running', boot: 1, leads: true, votes: true },
        { node: 2, state: 'killed', boot: 3, beliefs: ['suspected by n1'], faults: ['disk is full'] },
    ],
});

/* Returns a fake session that records the commands it receives. */
function fakeSession(answers: Partial<CommandSession>): { run: CommandSession; given: string[] } {
    const given: string[] = [];
    const run: CommandSession = {
        give: (line) => {
            given.push(line);
            return Promise.resolve({ sentence: line, event: 7 });
        },
        refusalBehind: () => Promise.resolve(''),
        refresh: () => Promise.resolve(status),
        reasons: () => Promise.resolve({ turns: [], notes: [] }),
        incidents: { outcomes: [{ sentence: 'There is no leader.' }], condition: 'n2 is not running.' },
        peek: () => Promise.resolve(undefined),
        nameOf: (n) => `n${n}`,
        ...answers,
    };
    return { run, given };
}
const enterLine = (run: CommandSession, line: string, event = 0): Promise<CommandResult> =>
    runCommandLine(run, line, context, { node: 'n2', event });

describe('running a command line', () => {
    it('sends a command to the observer and returns its event', async () => {
        const { run, given } = fakeSession({});
        expect(await enterLine(run, '$ orrery kill n1')).toEqual({
            line: 'kill n1',
            text: 'kill n1',
            rows: [],
            bad: false,
            event: 7,
        });
        expect(given).toEqual(['kill n1']);
    });
    it('sends a Redis request to the selected node', async () => {
        const { run, given } = fakeSession({
            give: (line) => {
                given.push(line);
                return Promise.resolve({ sentence: '"1"', event: 9 });
            },
        });
        expect(await enterLine(run, 'GET x')).toMatchObject({ line: 'n2> GET x', text: '"1"', bad: false, event: 9 });
        expect(await enterLine(run, 'redis-cli -p 7001 get x')).toMatchObject({ line: 'n2> get x' });
        expect(given).toEqual(['ask n2 GET x', 'ask n2 get x']);
    });
    it("shows the observer's error without the program name", async () => {
        const { run } = fakeSession({
            give: () => Promise.reject(new Error("kill needs nodes: for example 'orrery kill n2'")),
        });
        expect(await enterLine(run, 'kill')).toMatchObject({
            text: "kill needs nodes: for example 'kill n2'",
            bad: true,
            event: 0,
        });
        const { run: other } = fakeSession({
            give: () => Promise.reject(new Error("there is no command 'fly': 'orrery --help' shows those there are")),
        });
        expect((await enterLine(other, 'fly')).text).toBe("there is no command 'fly': 'help' shows those there are");
    });
    it('reports a command that a node rejects later', async () => {
        const { run } = fakeSession({ refusalBehind: (command) => Promise.resolve(`n1 refused e${command}`) });
        expect(await enterLine(run, 'do n1 transfer n9')).toMatchObject({ text: 'n1 refused e7', bad: true });
        expect(await enterLine(run, 'kill n1')).toMatchObject({ text: 'kill n1', bad: false });
    });
    it('shows the status of the cluster', async () => {
        const { text, rows } = await enterLine(fakeSession({}).run, 'status');
        expect(text).toBe('There is no leader. n2 is not running.');
        expect(rows).toEqual([
            ['calm-otter', 'raft on 2 nodes, simulated, for 2.00\u2009s at pace 0.5, 41 events'],
            ['n1', 'running; leader; voter'],
            ['n2', 'killed; incarnation 3; suspected by n1; disk is full'],
            ['n1 to n2 is cut', ''],
            ['held', "2 messages, and time is paused; 'deliver' releases the oldest"],
        ]);
        expect(await enterLine(fakeSession({ refresh: () => Promise.resolve(undefined) }).run, 'status')).toMatchObject(
            {
                text: 'the observer is not responding',
                bad: true,
            },
        );
    });
    it('explains the selected event or a named event', async () => {
        const asked: number[] = [];
        const { run } = fakeSession({
            reasons: (event) => {
                asked.push(event);
                return Promise.resolve({
                    notes: ['There is no leader.'],
                    turns: [
                        create(TurnSchema, { event: 5n, atNs: 1.5e9, head: 'n2 asked for votes', detail: 'in term 3' }),
                    ],
                });
            },
        });
        expect((await enterLine(run, 'why e12')).rows).toEqual([['e5', '1.500 s  n2 asked for votes (in term 3)', 5]]);
        await enterLine(run, 'why', 33);
        expect((await enterLine(run, 'why')).text).toBe('There is no leader.');
        expect(asked).toEqual([12, 33, 0]);
        expect(await enterLine(run, 'show')).toMatchObject({
            text: "show needs an event, for example 'show e1323'",
            bad: true,
        });
        expect(await enterLine(run, 'why not')).toMatchObject({
            text: 'expected an event number such as e1323',
            bad: true,
        });
        expect(await enterLine(run, 'show e4')).toMatchObject({ text: 'there is no event e4', bad: true });
    });
    it('shows help without contacting the observer', async () => {
        const { run, given } = fakeSession({});
        expect((await enterLine(run, 'help kill')).rows).toEqual([
            ['kill', 'kills nodes'],
            ['kill NODES', ''],
        ]);
        expect(given).toEqual([]);
    });
});
