// Divides a walkthrough into scenes. Each step (a "beat" in the lab file) is a scene, and so is each question together
// with its experiment.
import {
    AnswerState,
    type Beat,
    type Exercise,
    type ExerciseState,
    type HandsOnState,
    type Lab,
    type LabState,
    type Shown,
} from '../wire/gen/lab_pb';
import { countWords, wordsPerSecond } from './shot';

export interface Scene {
    key: string;
    beat: number; // The step number, starting at 1.
    exercise: number; // The index of the question, or -1 for the step itself.
    shown: Shown | undefined; // The captions and the time span to replay, available once the scene has run.
    state: AnswerState; // The state of the scene's question, if it has one.
    handsOn?: HandsOnState | undefined; // Set once a hands-on step has been prepared.
}

/** Returns a step by its number, starting at 1. The number after the last step selects the summary's extra step. */
export function findBeat(lab: Lab, beat: number): Beat | undefined {
    return lab.beats[beat - 1] ?? (beat === lab.beats.length + 1 ? lab.ending?.try?.beat : undefined);
}

/** Returns true if a step has no captions and only prepares the cluster for its question. */
export function isSetupOnly(lab: Lab, beat: number): boolean {
    const step = findBeat(lab, beat);
    return step !== undefined && step.say === '' && step.tell.length === 0;
}

/** Returns true if a step can be shown while it runs. Its hint must announce the action, and no replay may rewind it. */
export function canWatchLive(lab: Lab, beat: number): boolean {
    const step = findBeat(lab, beat);
    if (!step?.watch) return false;
    const stillAt = step.shot?.still && (step.shot.to || step.tell.findLast((t) => t.of)?.of);
    return isSetupOnly(lab, beat) || (!!stillAt && stillAt === step.until.at(-1)?.as);
}

/** Returns the number of the caption that shows a question's result. This is the first caption by which every event in
 * `prove` has happened, or else the last caption. */
export function resultCaption(exercise: Exercise, state: ExerciseState): number {
    const captions = state.shown?.told ?? [];
    const evidence = state.events.slice(0, exercise.prove.length);
    const first = captions.findIndex((caption) => evidence.every((event) => event <= caption.event));
    return evidence.length > 0 && first >= 0 ? first + 1 : captions.length;
}

function questionScenes(lab: Lab, labState: LabState, beat: number): Scene[] {
    return lab.exercises.flatMap((x, exercise) => {
        const state = labState.exercises[exercise]?.state ?? AnswerState.ANSWER_NOT_YET;
        if (x.afterBeat !== beat || state === AnswerState.ANSWER_NOT_YET) return [];
        return [{ key: `${beat}?${exercise}`, beat, exercise, shown: labState.exercises[exercise]?.shown, state }];
    });
}

/** Lists the scenes that the run has reached, in order. */
export function listScenes(lab: Lab, labState: LabState, recorded: boolean): Scene[] {
    const scenes: Scene[] = [];
    for (let beat = 1; findBeat(lab, beat); beat++) {
        const state = labState.beats[beat - 1];
        const asked = questionScenes(lab, labState, beat);
        const isCurrent = beat === labState.beat && !recorded;
        if (state?.shown || (isCurrent && asked.length === 0))
            scenes.push({
                key: `${beat}`,
                beat,
                exercise: -1,
                shown: state?.shown,
                state: AnswerState.ANSWER_NOT_YET,
                handsOn: state?.handsOn,
            });
        scenes.push(...asked);
    }
    return scenes;
}

/** The sentences that introduce a step. They include those of the captionless steps before it, which pass by
 * themselves. */
export function introduction(lab: Lab, beat: number): string {
    const continues = isSetupOnly(lab, beat - 1) && !lab.exercises.some(({ afterBeat }) => afterBeat === beat - 1);
    return `${continues ? introduction(lab, beat - 1) : ''} ${findBeat(lab, beat)?.watch ?? ''}`.trim();
}

/** The sentences that led up to a question in its step. */
export function recap(lab: Lab, question: Scene, previous: Scene | undefined): string[] {
    const captions = previous?.beat === question.beat ? (previous.shown?.told ?? []) : [];
    const sentences = captions.map(({ parts }) => parts.map(({ text }) => text).join(''));
    return [introduction(lab, question.beat), ...sentences].filter(Boolean);
}

/** Returns false for recordings from older versions, which did not store the scenes to replay. */
export function hasWalkthrough(labState: LabState | undefined): boolean {
    return labState?.beats.some((b) => b.shown) ?? false;
}

/** Every part of the picture that a lab shows or hides. */
export function partsNamed(lab: Lab | undefined): string[] {
    const scenes = [...(lab?.beats ?? []), ...(lab?.exercises ?? [])];
    const hidden = lab?.exercises.flatMap((x) => x.hide) ?? [];
    return [
        ...scenes.flatMap((s) => [...s.show, ...s.tell.flatMap((t) => t.show)]),
        ...hidden,
        ...(lab?.ending?.show ?? []),
    ];
}

const total = (numbers: number[]): number => numbers.reduce((sum, n) => sum + n, 0);

/** Returns the word count of each scene in a step. The key is the question's index, or -1 for the step's own
 * captions. */
function countWordsPerScene(lab: Lab, beat: number): Map<number, number> {
    const count = (text = '', tell: { say: string }[] = []): number =>
        countWords([text, ...tell.map((t) => t.say)].join(' '));
    const own = lab.beats[beat - 1];
    const asked = lab.exercises.flatMap((x, i): [number, number][] =>
        x.afterBeat === beat ? [[i, count(x.because, x.tell)]] : [],
    );
    // A hands-on step lists alternative responses, and the reader sees only one of them.
    const words = own?.handsOn ? count(own.handsOn.goal, own.tell.slice(0, 1)) : count(own?.say, own?.tell);
    return new Map([[-1, words], ...asked]);
}

/** The duration of each step, including its questions. Unless the lab sets them, durations are proportional to word
 * counts. */
export function stepSeconds(lab: Lab): number[] {
    if (lab.beats.some((b) => b.seconds > 0)) return lab.beats.map((b) => b.seconds);
    const words = lab.beats.map((_, i) => total([...countWordsPerScene(lab, i + 1).values()]));
    const all = total(words);
    return words.map((n) => (lab.seconds ? (n * lab.seconds) / Math.max(1, all) : n / wordsPerSecond));
}

/** Returns the start time of each step in seconds, followed by the total duration. */
export function stepStarts(lab: Lab): number[] {
    let sum = 0;
    const starts = [0, ...stepSeconds(lab).map((seconds) => Math.round((sum += seconds)))];
    return [...starts.slice(0, -1), lab.seconds || Math.round(sum)];
}

/** Returns the time to show on the progress bar, in seconds. `share` is the fraction of `scene` that has been
 * played. */
export function elapsedSeconds(lab: Lab, scene: Pick<Scene, 'beat' | 'exercise'>, share: number): number {
    const starts = stepStarts(lab);
    const [from, to] = [starts[scene.beat - 1], starts[scene.beat]];
    if (from === undefined || to === undefined) return starts.at(-1) ?? 0;
    const words = [...countWordsPerScene(lab, scene.beat)];
    const read = total(
        words.map(([exercise, n]) => (exercise < scene.exercise ? n : exercise === scene.exercise ? n * share : 0)),
    );
    return Math.floor(from + ((to - from) * read) / Math.max(1, total(words.map(([, n]) => n))));
}

export function hasTimeStrip(lab: Lab, scene: Scene): boolean {
    return (lab.exercises[scene.exercise]?.strip || findBeat(lab, scene.beat)?.strip || lab.strip) !== 'hide';
}

/** Returns the parts of the picture to draw. A scene that lists none inherits them from the latest step that does.
 * `ended` is true while the summary is shown. */
export function visibleParts(lab: Lab, scene: Scene, asking: boolean, ended = false): Set<string> {
    if (ended && lab.ending?.show.length) return new Set(lab.ending.show);
    const exercise = lab.exercises[scene.exercise];
    const own = exercise?.show ?? [];
    const beats = Array.from({ length: scene.beat }, (_, i) => findBeat(lab, i + 1)?.show ?? []).filter(
        (show) => show.length > 0,
    );
    const parts = new Set(own.length > 0 ? own : beats[beats.length - 1]);
    if (asking) for (const part of exercise?.hide ?? []) parts.delete(part);
    return parts;
}
