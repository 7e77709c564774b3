// A page's connection to the observer, and what the observer says about itself.
import { typed } from '../platform/typed.svelte';
import type { RunInfo } from '../wire/gen/recording_pb';
import type { Hailed } from '../wire/gen/session_pb';
import { Wire, type Answer, type Line, type Question, type Socket } from '../wire/socket';
import { pretrained } from './pretrained.svelte';

export abstract class Connection {
    line = $state<Line>('connecting');
    refusal = $state(''); // Why the observer has refused this page.
    version = $state('');
    simulatesOnly = $state(false); // The observer cannot start processes.
    looksOnly = $state(false); // The page's address is that of a spectator.
    runs = $state.raw<RunInfo[]>([]);

    protected readonly wire: Wire;
    private waiting: { done: () => void; failed: (why: Error) => void }[] = [];

    /** If `carried` is set, the run came with the page, and there is no observer. */
    constructor(
        protected readonly connect: () => Socket,
        protected readonly token: string,
        readonly carried = false,
    ) {
        this.wire = new Wire({
            connect,
            token,
            run: () => this.runToRejoin(),
            online: (line, why) => this.changeLine(line, why),
            told: (answer, id) => this.told(answer, id),
            after: (ms, then) => void setTimeout(then, ms),
        });
    }

    /** Resolves once the observer answers requests, and rejects if it has refused this page. */
    answered(): Promise<void> {
        if (this.line === 'open') return Promise.resolve();
        if (this.line === 'refused') return Promise.reject(new Error(this.refusal));
        return new Promise((done, failed) => this.waiting.push({ done, failed }));
    }

    ask(question: Question): Promise<Answer> {
        return this.wire.ask(question);
    }

    askAll(question: Question, isLast: (answer: Answer) => boolean): Promise<Answer> {
        return this.wire.askAll(question, isLast);
    }

    protected abstract runToRejoin(): string;
    /** Runs whenever the connection opens, including after a break. */
    protected abstract connected(): void;
    /** Receives every message that is not the answer to ask() or askAll(). */
    protected abstract told(answer: Answer, id: number): void;

    protected hailed(hailed: Hailed): void {
        this.version = hailed.version;
        this.runs = hailed.runs;
        this.looksOnly = hailed.looksOnly;
        this.simulatesOnly = hailed.simulatesOnly;
        pretrained.installed = hailed.hasModel;
        typed.inShell = !hailed.simulatesOnly;
        typed.name = hailed.invocation || 'orrery';
    }

    private changeLine(line: Line, why: string): void {
        this.line = line;
        this.refusal = why;
        if (line === 'refused') for (const { failed } of this.waiting.splice(0)) failed(new Error(why));
        if (line !== 'open') return;
        for (const { done } of this.waiting.splice(0)) done();
        this.connected();
    }
}
