// Saves unfinished attempts at tasks. The record holds each attempt's commands or settings, and the observer replays
// them when the task is reopened.
import { create, fromBinary, toBinary } from '@bufbuild/protobuf';
import { base64Decode, base64Encode } from '@bufbuild/protobuf/wire';
import { TaskAttemptSchema, type TaskAttempt } from '../wire/gen/attempt_pb';
import { OpenSchema, type Open } from '../wire/gen/session_pb';
import { browserRecord } from './record';

interface Saved {
    packed: string; // The TaskAttempt in base64.
    reset?: boolean; // True if the user has reset the task. The attempt is kept so that they can undo the reset.
}

const findAttempt = (task: string, student?: string): Saved | undefined =>
    browserRecord.get(`attempt ${task}`, student) as Saved | undefined;

export function decodeAttempt(packed: string): TaskAttempt[] {
    try {
        return packed ? [fromBinary(TaskAttemptSchema, base64Decode(packed))] : [];
    } catch {
        return [];
    }
}

export function saveAttempt(task: string, attempt: TaskAttempt, over: boolean): void {
    const saved = over ? null : { packed: base64Encode(toBinary(TaskAttemptSchema, attempt)) };
    browserRecord.set(`attempt ${task}`, saved, attempt.student);
}

export function markReset(task: string, student: string, reset: boolean): void {
    const saved = findAttempt(task, student);
    if (saved) browserRecord.set(`attempt ${task}`, { ...saved, reset }, student);
}

export const canUndoReset = (task: string, student: string): boolean => findAttempt(task, student)?.reset === true;

export const hasAttempt = (task: string): boolean => !!findAttempt(task) && !findAttempt(task)?.reset;

/** The settings that were last tested in a tuning task or in one situation of a design, each as KEY=VALUE. */
export function savedSettings(task: string): string[] {
    const saved = browserRecord.get(`settings ${task}`);
    return Array.isArray(saved) ? saved.map(String) : [];
}

export function saveSettings(task: string, settings: readonly string[], student?: string): void {
    browserRecord.set(`settings ${task}`, settings.length > 0 ? settings : null, student);
}

/** Builds the request that opens the task named in `route`, including any attempt to replay. */
export function buildOpenRequest(route: { name: string; settings?: string[]; seed?: string; review?: string }): Open {
    const { name, settings, seed, review } = route;
    const open = { lab: name, simulated: true, seed: BigInt(seed ?? 0) };
    if (review) {
        const attempts = decodeAttempt(review);
        const [attempt] = attempts;
        return create(OpenSchema, {
            ...open,
            attempts,
            review: true,
            student: attempt?.student,
            settings: attempt?.settings,
        });
    }
    const saved = findAttempt(name);
    // An attempt that was begun under another name, or under none, is replayed on this student's variant.
    const attempts = decodeAttempt(saved && !saved.reset ? saved.packed : '').map((attempt) => ({
        ...attempt,
        student: browserRecord.student(),
    }));
    return create(OpenSchema, { ...open, attempts, settings: settings?.length ? settings : savedSettings(name) });
}
