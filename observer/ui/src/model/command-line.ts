// Completion, help and history for the page's command line. Completion and help use the same command table as the
// observer's parser, plus a few queries that the page implements itself.
import type { Protocol, Verb as WireVerb } from '../wire/gen/session_pb';

export type Verb = Pick<WireVerb, 'name' | 'summary' | 'usage' | 'examples'> & {
    flags: readonly { name: string; help: string }[];
};

/** The read-only commands that the page implements itself. */
export const queryVerbs: readonly Verb[] = [
    {
        name: 'status',
        summary: 'Show the nodes, their faults and what they believe about each other',
        usage: '',
        flags: [],
        examples: ['status'],
    },
    {
        name: 'why',
        summary: 'Explain an event (by default, the selected one or the most serious outcome)',
        usage: '[EVENT]',
        flags: [],
        examples: ['why', 'why e1323'],
    },
    { name: 'show', summary: 'Describe an event', usage: 'EVENT', flags: [], examples: ['show e1323'] },
];

export const userClientId = 1_000_000; // The client ID of `ask` requests, as in observer/cluster/cluster.h.

const redisCommands = ['GET', 'SET', 'DEL']; // Every key-value protocol supports these commands.

/** The commands, nodes, groups and settings that can be completed. */
export interface CompletionContext {
    verbs: readonly Verb[];
    nodes: readonly string[];
    groups: readonly string[];
    protocols: readonly Pick<Protocol, 'settings' | 'orders' | 'redis'>[]; // The protocols in this run.
}

export interface Completion {
    text: string;
    choices: string[]; // The remaining candidates for the last word. Empty if the completion was unambiguous.
}

interface Positional {
    placeholder: string; // For example, "NODES" or "all|random|half".
    repeats: boolean; // True if the argument can be given any number of times.
}

interface Usage {
    positionals: Positional[];
    flags: Map<string, string>; // Maps each flag to the placeholder of its value, or to '' if it takes none.
}

/** Removes a pasted "$" prompt and the program name. Also rewrites "cut n1 | n2" as "cut n1/n2". */
export function normalizeCommand(text: string): string {
    return text
        .trim()
        .replace(/^\$\s*/, '')
        .replace(/^orrery(\s+|$)/, '')
        .replace(/^(cut\s+[^\s|]+)\s*\|\s*/, '$1/');
}

/** Returns the Redis request in a line that starts with an uppercase word or with `redis-cli`, or else undefined. */
export function parseClientRequest(line: string): string | undefined {
    const copied = /^redis-cli(?:\s+-[hp]\s+\S+)*\s+(.+)$/.exec(line)?.[1];
    return copied ?? (/^[A-Z]{2,}(\s|$)/.test(line) ? line : undefined);
}

/* Parses a usage string such as "NODES VERB [WORD...] [--instance NUMBER]". */
function parseUsage(verb: Verb): Usage {
    const usage: Usage = { positionals: [], flags: new Map() };
    for (const [part] of verb.usage.matchAll(/\[[^\]]*\]|\S+/g)) {
        const [first = '', second = ''] = part.replace(/^\[|\]$/g, '').split(' ');
        if (first.startsWith('--')) usage.flags.set(first, second);
        else usage.positionals.push({ placeholder: first.replace(/\.\.\.$/, ''), repeats: first.endsWith('...') });
    }
    return usage;
}

function unique(words: readonly string[]): string[] {
    return [...new Set(words)];
}

/* Returns the candidates for the last node in a list such as "n1,n2/n". */
function nodeCandidates(placeholder: string, word: string, context: CompletionContext): string[] {
    const before = /^.*[,/]/.exec(word)?.[0] ?? '';
    const clients = placeholder === 'TO' || placeholder === 'NODE' || before.endsWith('/') ? ['clients'] : [];
    return [...context.nodes, ...(before === '' ? ['all'] : []), ...clients].map((name) => before + name);
}

function settingCandidates(word: string, context: CompletionContext): string[] {
    const settings = context.protocols.flatMap((p) => p.settings);
    const [key = '', value] = word.split('=');
    if (value === undefined) return unique(settings.map((s) => `${s.key}=`));
    return settings.find((s) => s.key === key.replaceAll('-', '_'))?.choices.map((choice) => `${key}=${choice}`) ?? [];
}

function argumentCandidates(placeholder: string, word: string, context: CompletionContext): string[] {
    if (placeholder.includes('|')) return placeholder.split('|');
    if (/^(NODES?|FROM|TO|NODES\/NODES)$/.test(placeholder)) return nodeCandidates(placeholder, word, context);
    if (placeholder === 'KEY=VALUE') return settingCandidates(word, context);
    if (placeholder === 'VERB') return unique(context.protocols.flatMap((p) => p.orders));
    return placeholder === 'NAME' ? [...context.groups] : [];
}

/* Returns every word that may follow the words in `before`. */
function wordCandidates(before: readonly string[], word: string, context: CompletionContext): string[] {
    const [name, ...args] = before;
    if (name === undefined)
        return [
            ...context.verbs.map((v) => v.name),
            'help',
            ...(context.protocols.some((p) => p.redis) ? redisCommands : []),
        ];
    if (name === 'help') return args.length === 0 ? context.verbs.map((v) => v.name) : [];
    const verb = context.verbs.find((v) => v.name === name);
    if (!verb) return [];
    const usage = parseUsage(verb);
    const flagValue = usage.flags.get(args[args.length - 1] ?? '');
    if (flagValue) return argumentCandidates(flagValue, word, context);
    const positionalArgs = args.filter((one, i) => !one.startsWith('--') && !usage.flags.get(args[i - 1] ?? ''));
    const last = usage.positionals[usage.positionals.length - 1];
    const positional = usage.positionals[positionalArgs.length] ?? (last?.repeats ? last : undefined);
    const flags = [...usage.flags.keys()].filter((flag) => !args.includes(flag));
    return word.startsWith('--') || !positional ? flags : argumentCandidates(positional.placeholder, word, context);
}

function commonPrefix(words: readonly string[]): string {
    const [first = ''] = words;
    let n = first.length;
    for (const word of words) while (!word.startsWith(first.slice(0, n))) n--;
    return first.slice(0, n);
}

/** Returns the possible completions of the line's last word. */
export function listCompletions(text: string, context: CompletionContext): string[] {
    const words = text
        .trimStart()
        .replace(/^orrery\s+/, '')
        .split(/\s+/);
    const word = words.pop() ?? '';
    return wordCandidates(words, word, context).filter((one) => one.startsWith(word) && one !== word);
}

/** Replaces the line's last word with the chosen completion. */
export function applyCompletion(text: string, choice: string): string {
    return text.replace(/\S*$/, () => choice) + (choice.endsWith('=') ? '' : ' ');
}

/** Extends the last word to the longest prefix that all candidates share, as the Tab key does in a shell. */
export function complete(text: string, context: CompletionContext): Completion {
    const choices = listCompletions(text, context);
    const [only] = choices;
    if (only === undefined) return { text, choices };
    if (choices.length === 1) return { text: applyCompletion(text, only), choices: [] };
    return { text: text.replace(/\S*$/, (word) => commonPrefix(choices) || word), choices };
}

/** A row of output: a term, its description (empty for a full-width row), and optionally an event to link to. */
export type OutputRow = readonly [string, string, number?];

/** Returns the help that the line asks for, or undefined if the line is not a help command. */
export function helpRows(line: string, verbs: readonly Verb[]): OutputRow[] | undefined {
    const words = line.split(/\s+/);
    if (words[0] !== 'help' && words[0] !== '?' && !words.includes('--help')) return undefined;
    const verb = verbs.find((v) => words.includes(v.name));
    if (!verb)
        return [
            ...verbs.map((v): OutputRow => [v.name, v.summary]),
            ['help kill', 'Show detailed help for one command'],
            ['GET x', 'Send a Redis command, written in capitals, to the selected node'],
        ];
    return [
        [verb.name, verb.summary],
        [`${verb.name} ${verb.usage}`, ''],
        ...verb.flags.map((f): OutputRow => [f.name, f.help]),
        ...verb.examples.map((e): OutputRow => [e, '']),
    ];
}

/** The previously entered lines, which the arrow keys recall. */
export class CommandHistory {
    private lines: string[] = [];
    private position = 0; // An index into `lines`, or its length while the user edits a new line.
    private draft = '';

    add(line: string): void {
        this.lines = [...this.lines.filter((one) => one !== line), line].slice(-100);
        this.position = this.lines.length;
    }

    /** Returns the previous or next line, and preserves the line that the user was typing. */
    navigate(back: boolean, shown: string): string {
        if (this.position === this.lines.length) this.draft = shown;
        this.position = Math.min(this.lines.length, Math.max(0, this.position + (back ? -1 : 1)));
        return this.lines[this.position] ?? this.draft;
    }
}
