// Turns text that the user typed into a command argument.

/** Pasted text often contains invisible characters, which the observer refuses in a command because they could
 * disguise it in a terminal. Joiners are allowed, because emoji and some scripts need them. */
export const withoutInvisibles = (text: string): string =>
    text.replace(/[\p{Zl}\p{Zp}]/gu, ' ').replace(/(?![\t-\r]|\p{Join_Control})[\p{Cc}\p{Cf}]/gu, '');

/** Quotes a text as a single argument, preserving any apostrophes in it. */
export const shellQuote = (text: string): string => `'${withoutInvisibles(text).replaceAll("'", "'\\''")}'`;

export const maxTextBytes = 1000; // Command arguments have a limited size.

const encodeSingleLine = (text: string): Uint8Array => new TextEncoder().encode(text.trim().replace(/\s+/g, ' '));

/** Collapses whitespace and truncates the text to `maxTextBytes` without splitting a character. */
export const truncateText = (text: string): string =>
    new TextDecoder().decode(encodeSingleLine(text).slice(0, maxTextBytes)).replace(/\uFFFD$/, '');

/** Returns a warning if truncateText() would shorten the text, or else an empty string. */
export function truncationWarning(text: string): string {
    const { length } = encodeSingleLine(text);
    if (length <= maxTextBytes) return '';
    const end = [...truncateText(text)].slice(-24).join('');
    return `Your text has ${length.toLocaleString('en')} bytes. Only the first ${maxTextBytes.toLocaleString('en')} are used, up to “…${end}”.`;
}
