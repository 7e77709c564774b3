// Draws how the last two texts were split, and which of the learned tokens helped each of them.
import { bottom, inset, right, sliceRows, type Box, type Sketch, type Tone } from '../../shared/sketch/sketch';
import { decodeBytes, displayToken } from '../layout';
import type { Encoding, Tokenization } from '../tokenization';

const tones: Tone[] = ['green', 'orange'];
const textsOf = ({ former, encodings }: Tokenization): Encoding[] => [...(former ? [former] : []), ...encodings];

/** Keeps a token's whole letters readable, even if it begins or ends with half of a two-byte letter. */
function labelOf(token: string): string {
    return (token.match(/(?:[ -~]|[\xc2-\xdf][\x80-\xbf])+|./gs) ?? []).map(displayToken).join('·');
}

function wrapTokens(s: Sketch, box: Box, tokens: readonly string[], size: number): Box[] {
    const height = 1.35 * size * s.font;
    let { x, y } = box;
    return tokens.map((token) => {
        const width = s.textWidth(labelOf(token), { mono: true, size }) + 4 * size;
        if (x + width > right(box)) [x, y] = [box.x, y + height + 3];
        const chip = { x, y, width, height };
        x += width + 3;
        return chip;
    });
}

/** Draws tokens in lines, as large as the box allows. Returns the number that did not fit. */
function drawWrapped(s: Sketch, box: Box, tokens: readonly string[], toneOf: (token: string) => Tone): number {
    const fits = (chip: Box): boolean => bottom(chip) <= bottom(box);
    const size = [1.8, 1.6, 1.4, 1.25, 1.1, 1].find((one) => wrapTokens(s, box, tokens, one).every(fits)) ?? 0.9;
    const chips = wrapTokens(s, box, tokens, size).filter(fits);
    chips.forEach((chip, i) => {
        const token = tokens[i] ?? '';
        const tone = toneOf(token);
        s.chip(chip, labelOf(token), tone, { mono: true, size, tone: tone === 'faint' ? 'soft' : 'ink' });
    });
    return tokens.length - chips.length;
}

export function drawTexts(s: Sketch, state: Tokenization): void {
    const f = s.font;
    textsOf(state).forEach(({ text, roots }, i) => {
        const box = sliceRows(inset(s.area, 0, 0, 1.4 * f), i / 2, (i + 1) / 2);
        const tone = tones[i] ?? 'ink';
        const sizes = `${Array.from(decodeBytes(text)).length} characters, ${text.length} bytes, ${roots.length} tokens`;
        s.text(box.x, box.y + 0.7 * f, `Text ${'AB'.charAt(i)}: ${sizes}`, {
            align: 'start',
            tone,
            bold: true,
            size: 1.1,
        });
        const tokens = roots.map(({ from, to }) => text.slice(from, to));
        drawWrapped(s, inset(box, 1.7 * f, 0, 0), tokens, (token) => (token.length > 1 ? tone : 'faint'));
    });
    s.text(s.width / 2, bottom(s.area) - 0.5 * f, '␣ is a space. A code such as d0 is one byte of a letter.');
}

export function drawLearnedTokens(s: Sketch, state: Tokenization): void {
    const f = s.font;
    const used = textsOf(state).map(({ text, merges }) => merges.map(({ from, to }) => text.slice(from, to)));
    const toneOf = (token: string): Tone => {
        const users = tones.filter((_, i) => used[i]?.includes(token));
        return users.length > 1 ? 'blue' : (users[0] ?? 'faint');
    };
    const learned = state.merges.map((merge) => merge.left + merge.right);
    const hidden = drawWrapped(s, inset(s.area, 1.7 * f, 0, 1.4 * f), learned, toneOf);
    const title = `256 bytes, then ${learned.length} merges in order${hidden ? ` (${hidden} not shown)` : ''}`;
    s.text(s.area.x, s.area.y + 0.7 * f, title, { align: 'start', tone: 'ink' });
    const legend = [
        ['green', 'Helps A'],
        ['orange', 'Helps B'],
        ['blue', 'Both'],
        ['faint', 'Neither'],
    ] as const;
    legend.forEach(([tone, label], i) => {
        const count = learned.filter((token) => toneOf(token) === tone).length;
        const x = s.area.x + ((i + 0.5) * s.area.width) / legend.length;
        s.text(x, bottom(s.area) - 0.5 * f, `${label}: ${count}`, {
            tone: tone === 'faint' ? 'soft' : tone,
            bold: true,
        });
    });
}
