// Runs a line from the page's command line, which may be a cluster command, a client request or a query.
import type { Status, Turn } from '../wire/gen/session_pb';
import type { Happening } from './happening';
import { duration, instant, many } from './format';
import { headline } from './inspect';
import { helpRows, normalizeCommand, parseClientRequest, type CompletionContext, type OutputRow } from './command-line';

export interface CommandResult {
    line: string;
    text: string;
    rows: readonly OutputRow[];
    bad: boolean;
    event: number; // The number of the related event, or 0 if there is none.
}

/** The methods of Session that the command line needs. */
export interface CommandSession {
    give(line: string): Promise<{ sentence: string; event: number }>;
    refusalBehind(command: number): Promise<string>;
    refresh(): Promise<Status | undefined>;
    reasons(event: number): Promise<{ turns: Turn[]; notes: string[] }>;
    readonly incidents: { outcomes: { sentence: string }[]; condition: string } | undefined;
    peek(event: number): Promise<Happening | undefined>;
    nameOf(node: number): string;
}

/** The node and the event that the user has selected. */
export interface PageSelection {
    node: string;
    event: number; // This is 0 if no event is selected.
}

function formatStatusRows(s: Status, nameOf: (node: number) => string): OutputRow[] {
    const run = `${s.run?.protocol ?? ''} on ${many(s.nodes.length, 'node')}${s.run?.simulated ? ', simulated' : ''}, for ${duration(Number(s.nowNs))} at pace ${s.pace}, ${many(Number(s.newest), 'event')}`;
    const nodes = s.nodes.map((n): OutputRow => [
        nameOf(n.node),
        [
            n.state,
            n.group,
            n.boot > 1 ? `incarnation ${n.boot}` : '',
            n.clientLine,
            n.leads ? 'leader' : '',
            n.votes ? 'voter' : '',
            n.learns ? 'learner (non-voting)' : '',
            ...n.beliefs,
            ...n.faults,
        ]
            .filter((one) => one !== '')
            .join('; '),
    ]);
    const held: OutputRow[] =
        s.held > 0
            ? [
                  [
                      'held',
                      `${many(s.held, 'message')}${s.still ? ', and time is paused' : ''}; 'deliver' releases the oldest`,
                  ],
              ]
            : [];
    return [[s.run?.name ?? '', run], ...nodes, ...s.links.map((link): OutputRow => [link, '']), ...held];
}

function parseEventNumber(word: string | undefined, name: string, selected: number): number {
    if (word === undefined && selected > 0) return selected;
    if (word === undefined) throw new Error(`${name} needs an event, for example '${name} e1323'`);
    const ordinal = Number(/^e?(\d{1,15})$/.exec(word)?.[1] ?? 0);
    if (ordinal === 0) throw new Error('expected an event number such as e1323');
    return ordinal;
}

// Runs `status`, `why` or `show`. Returns undefined for any other command.
async function runQuery(
    run: CommandSession,
    line: string,
    selection: PageSelection,
): Promise<Partial<CommandResult> | undefined> {
    const [name, word] = line.split(/\s+/);
    if (name === 'status') {
        const status = await run.refresh();
        if (!status) throw new Error('the observer is not responding');
        const condition = [
            ...(run.incidents?.outcomes ?? []).map(({ sentence }) => sentence),
            run.incidents?.condition,
        ];
        return { text: condition.join(' '), rows: formatStatusRows(status, (n) => run.nameOf(n)) };
    }
    if (name === 'why') {
        const { turns, notes } = await run.reasons(
            word === undefined ? selection.event : parseEventNumber(word, name, 0),
        );
        return {
            text: notes.join(' '),
            rows: turns.map((t) => [
                `e${t.event}`,
                `${instant(t.atNs)} s  ${t.head}${t.detail ? ` (${t.detail})` : ''}`,
                Number(t.event),
            ]),
        };
    }
    if (name !== 'show') return undefined;
    const event = parseEventNumber(word, name, selection.event);
    const h = await run.peek(event);
    if (!h) throw new Error(`there is no event e${event}`);
    return { event, text: `${instant(h.ns)} s  ${run.nameOf(h.node)}: ${headline(h, (n) => run.nameOf(n))}` };
}

/* Removes "orrery" from the commands quoted in an error message, because the page's command line does not need it. */
function stripProgramName(sentence: string): string {
    return sentence.replaceAll("'orrery --help'", "'help'").replaceAll("'orrery ", "'");
}

export async function runCommandLine(
    run: CommandSession,
    typed: string,
    context: CompletionContext,
    selection: PageSelection,
): Promise<CommandResult> {
    const line = normalizeCommand(typed);
    const request = parseClientRequest(line);
    const result: CommandResult = {
        line: request ? `${selection.node}> ${request}` : line,
        text: '',
        rows: [],
        bad: false,
        event: 0,
    };
    const help = request ? undefined : helpRows(line, context.verbs);
    if (help) return { ...result, rows: help };
    try {
        const queryResult = request ? undefined : await runQuery(run, line, selection);
        if (queryResult) return { ...result, ...queryResult };
        const done = await run.give(request ? `ask ${selection.node} ${request}` : line);
        const refused = line.startsWith('do ') ? await run.refusalBehind(done.event) : '';
        return { ...result, text: refused || done.sentence, bad: refused !== '', event: done.event };
    } catch (error) {
        return { ...result, text: stripProgramName(error instanceof Error ? error.message : String(error)), bad: true };
    }
}
