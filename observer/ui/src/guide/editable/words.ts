// Numbers and outcomes in words.
import { Tone, Verdict, type Figure, type Outcome } from '../../wire/gen/edit_pb';

const english = new Intl.NumberFormat('en');
/* The formatter is slow, and most numbers need no separator. */
export const formatCount = (n: number): string =>
    n >= 0 && n < 999 ? `${Math.round(n)}` : english.format(Math.round(n));
export const formatMs = (ms: number): string => `${formatCount(ms)} ms`;
export const withUnit = (value: number, unit: string): string =>
    `${formatCount(value)}${unit === '%' ? '' : ' '}${unit}`.trim();
export const formatDial = ({ dial }: Figure, value: number): string => withUnit(value, dial?.unit ?? '');

/** The CSS class that sets `--c` to the tone's color. */
export const toneClass = (tone = Tone.IDLE): string => `t-${(Tone[tone] ?? 'idle').toLowerCase()}`;

/** A false suspicion violates no check, but calling it safe would contradict the sentence beside it. */
export function verdictWord({ verdict, tone }: Outcome): string {
    const isSilent = verdict === Verdict.UNKNOWN || (verdict === Verdict.SAFE && tone === Tone.FAULT);
    return isSilent ? '' : Verdict[verdict].toLowerCase();
}

const explanations: Record<string, string> = {
    safe: 'Safe means that this run violates none of the guarantees, although another run might.',
    stalled: 'Stalled means that nothing wrong has happened, but the protocol does not finish its job.',
    unsafe: 'Unsafe means that this run violates a guarantee of the protocol.',
    crash: 'A crashed node stops and loses its memory, but it keeps what is on its disk.',
    pause: 'A paused node does nothing, but it keeps its memory, and its messages wait until it resumes.',
    isolate: 'An isolated node keeps running, but every message to or from it is lost.',
    cut: 'A partition loses every message between the lanes above it and the lanes below it.',
};
/** The attribute that explains a word on hover, focus or tap. Svelte's types lack it, so it must be spread. */
export const explained = (word: string): Record<string, unknown> => ({ 'aria-description': explanations[word] });

export const faultNouns: Record<string, string> = {
    crash: 'crash',
    pause: 'pause',
    cut: 'partition',
    isolate: 'isolation',
    lose: 'loss',
    delay: 'delay',
};

export const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);
export const nameOf = ({ lanes }: Figure, node: number): string => lanes.find((lane) => lane.node === node)?.name ?? '';
export const labelOf = ({ lanes }: Figure, node: number): string => {
    const lane = lanes.find((one) => one.node === node);
    return lane?.label || capitalized(lane?.name ?? '');
};
