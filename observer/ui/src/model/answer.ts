// What was measured for an exercise, as a figure with its unit. The observer tells the number; that it
// is a time or a share is said by the conditions of the choices: "< 150 ms", "> 5 %".
import type { Exercise, ExerciseState } from '../wire/gen/lab_pb';
import { duration, sp } from './format';

export interface Prediction {
    choice: number; // -1: none
    number: number; // where it is asked for one
}

export function isMet(exercise: Exercise, state: ExerciseState, said: Prediction): boolean {
    const { number, costs } = exercise;
    if (costs.length > 0) return true; // no choice is right
    return number ? Math.abs(said.number - state.measuredNumber) <= number.tolerance * Math.abs(state.measuredNumber) : said.choice === state.measured;
}

/** Why it is not so; '' where it is, or the lab does not say. */
export function whyWrong(exercise: Exercise, state: ExerciseState, said: Prediction): string {
    const index = exercise.number ? Number(said.number > state.measuredNumber) : said.choice;
    return isMet(exercise, state, said) ? '' : (state.wrong[index] ?? '');
}

export const letters = 'ABCDEFGH';

/** Returns the indexes of a question's choices in the order in which the page shows them. Authors tend to put the
 * correct answer late, so the question's name rotates the list. Quantities stay sorted, and can only be reversed. */
export function choiceOrder({ name, choices }: Pick<Exercise, 'name' | 'choices'>): number[] {
    const turn = new TextEncoder().encode(name).reduce((sum, byte) => sum + byte, 0);
    const sorted = choices.every(choice => /^(About |At )?(\d|(None|One|Two|Three)$)/.test(choice));
    return choices.map((_, i) => (!sorted ? (i + turn) % choices.length : turn % 2 ? choices.length - 1 - i : i));
}

/** The index of the choice that a letter key selects. */
export function choiceForKey(exercise: Exercise | undefined, key: string): number | undefined {
    return exercise && choiceOrder(exercise)[letters.indexOf(key.toUpperCase())];
}

/* Of measures whose name is not what is counted. */
const sayings: Record<string, (n: number) => string> = {
    'at-once': n => `${n} at once`,
    'worst-window': n => `${n} in the worst window`,
    'first-admitted': n => `n${n} was first`,
    ratio: n => `${Number(n.toPrecision(3))} times as much`,
};

export function measuredWords(exercise: Exercise, state: ExerciseState): string {
    if (state.found.length > 0) return state.found.map(p => p.text).join('');
    const n = state.measuredNumber;
    if (exercise.number) return `${Number(n.toPrecision(4))}${exercise.number.unit ? sp + exercise.number.unit : ''}`;
    const when = exercise.when.join(' ');
    if (/\d\s*(ns|us|ms|s)\b/.test(when)) return duration(n * 1e6);
    if (when.includes('%')) return `${Number(n.toPrecision(3))}${sp}%`;
    const [kind = ''] = exercise.measure.split(' ');
    const field = (/^field .*name=(\w+)/.exec(exercise.measure)?.[1] ?? '').replaceAll('_', ' ');
    const exact = Number(n.toPrecision(6));
    if (field) return Number.isInteger(n) ? `${exact} ${field}` : `a ${field} of ${Number(n.toPrecision(4))}`;
    return sayings[kind]?.(exact) ?? `${exact} ${kind}`.trim();
}

export interface Question {
    situation: string;
    ask: string;
    choices: string[];
}

function joined(parts: readonly { text: string }[], otherwise: string): string {
    return parts.length > 0 ? parts.map(p => p.text).join('') : otherwise;
}

/** As it is asked, with the values of its names. */
export function questionOf(exercise: Exercise, state: ExerciseState | undefined): Question {
    return {
        situation: joined(state?.situation ?? [], exercise.situation),
        ask: joined(state?.ask ?? [], exercise.ask),
        choices: state && state.choices.length > 0 ? state.choices : exercise.choices,
    };
}
