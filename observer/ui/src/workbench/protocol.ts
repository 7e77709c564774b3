// The messages between the page and the workbench's workers. The commands are in observer/workbench/commands.c.
import type { SiteAssets } from '../tab/assets';
import type { JobRequest } from '../tab/jobs';
import type { Program } from './programs';

export interface Scenario {
    name: string;
    summary: string;
    seeds: number;
}

export type Verdict = 'proven' | 'refuted' | 'unknown' | 'nothing to judge';

/** The result of one check, in the format of `orrery try --json`. */
export interface Finding {
    checker: string;
    invariant: string;
    verdict: Verdict;
    warning: boolean;
    sentence: string;
    explanation: string;
    events: number[];
}

export interface Report {
    verdict: Verdict;
    findings: Finding[];
    statistics: { operations: { count: number }; server_messages: { sent: number } } | null;
    nodes: number;
    faults: string; // The injected faults, one per line.
    fatal: string; // Why the program could not continue; empty if it could.
    limit: string; // Which limit of the simulator ended the run; empty if none did.
    shrunk: boolean;
    recording: string; // The file name of the run's recording.
}

/** The arguments and the result of each command. A scenario is given by its index. */
export interface Commands {
    /** Runs one seed and returns only the verdict. */
    test: { args: [scenario: number, seed: number]; result: Verdict | 'limit' };
    /** Runs and records one seed. If `shrink` is 1, a failure is first reduced to a small test. */
    explain: { args: [scenario: number, seed: number, shrink: number]; result: Report };
    /** Starts a run in real time and returns its name. A `finished` message follows when the run ends. */
    watch: { args: [scenario: number, seed: number]; result: string };
    /** Returns whether a scenario passes with these numbers of passed and inconclusive runs. Call it only if no run
     * failed. */
    enough: { args: [passed: number, inconclusive: number]; result: boolean };
    /** Returns a notebook file that records that the assignment was passed. */
    pass: { args: []; result: string };
    /** Returns a notebook file that records that a test of all scenarios failed in this one. It has the code only
     * if the program passed more scenarios than the one that is already stored. */
    fail: { args: [scenario: number, storedProgramPasses: number]; result: string };
}

export interface Setup {
    given: SiteAssets;
    assignment: string;
    student: string;
    program: Program;
}

export type ToWorker =
    | JobRequest
    | { kind: 'begin'; setup: Setup }
    | { kind: 'join'; port: MessagePort }
    | { kind: 'locate'; nowUs: number; body: string }
    | { kind: 'command'; name: keyof Commands; args: number[] };

export type FromWorker = { result: unknown } | { finished: Report } | { error: string } | { alive: true };
