// Runs the learner's program for each simulated node in a separate JavaScript sandbox.
import type { StepProgram } from '../tab/module';
import type { Origins } from './origins';
import { Sandbox, type Program, type Step } from './sandbox';

const encoder = new TextEncoder();
const decoder = new TextDecoder();

/** Encodes a step's result as the `struct reply` of observer/workbench/program.c. */
function encodeStepResult({
    stdout,
    stderr,
    cause = '',
    stopped = cause,
    wakeUs = -1,
    exitCode = -1,
}: Step): Uint8Array {
    const parts = [stdout, stderr, stopped].map((text) => encoder.encode(text));
    let at = 24;
    const bytes = new Uint8Array(parts.reduce((sum, part) => sum + part.length, at));
    const header = new DataView(bytes.buffer);
    header.setFloat64(0, wakeUs, true);
    header.setInt32(8, exitCode, true);
    parts.forEach((part, i) => {
        header.setUint32(12 + 4 * i, part.length, true);
        bytes.set(part, at);
        at += part.length;
    });
    return bytes;
}

/**
 * Returns the function that runs one step of a node. Passing it a nonnegative seed restarts the node in a new sandbox.
 */
export function createStepFunction(program: Program, currentOrigins?: () => Origins | undefined): StepProgram {
    const sandboxes: Sandbox[] = [];
    return (node, seed, nowUs, wallUs, line) => {
        if (seed >= 0) sandboxes[node] = new Sandbox(program, seed, currentOrigins?.());
        return encodeStepResult((sandboxes[node] as Sandbox).step({ nowUs, wallUs, line: decoder.decode(line) }));
    };
}
