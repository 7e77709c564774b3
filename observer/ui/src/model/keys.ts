// What the keyboard does: a deed for each key, which one may give another key. Digits pick nodes, letters
// answer an open question, and Escape lets go: those stay as they are.

export const deeds = {
    play: [' ', 'Play or pause'],
    earlier: ['arrowleft', 'Previous event (Shift: 10 events)'],
    later: ['arrowright', 'Next event (Shift: 10 events)'],
    back: ['[', 'Previous step'],
    on: [']', 'Next step'],
    live: ['l', 'Jump to live or to the end'],
    causes: ['c', 'Show causes and effects'],
    closer: ['+', 'Zoom in'],
    wider: ['-', 'Zoom out'],
    fit: ['0', 'Show the whole run'],
    find: ['/', 'Search'],
    copy: ['y', 'Copy the command'],
    inspector: ['i', 'Toggle the inspector (narrow windows)'],
    kill: ['k', 'Kill the node (kill −9)'],
    pause: ['p', 'Pause or resume the node'],
    power: ['w', 'Cut power to the node'],
    restart: ['r', 'Restart the node'],
    cut: ['x', 'Isolate the node'],
    heal: ['h', 'Heal the network'],
    hold: ['m', 'Hold or release messages'],
    next: ['n', 'Deliver the next message'],
    type: [':', 'Type a command'],
    fork: ['f', 'Fork a simulated run'],
    sandbox: ['s', 'Open the sandbox'],
    recordings: ['o', 'Open the recordings'],
    theme: ['t', 'Switch the theme'],
    keys: ['?', 'Show these shortcuts'],
} as const;

export type Deed = keyof typeof deeds;
export const allDeeds = Object.keys(deeds) as Deed[];

/** Of no use on a page without an observer behind it, or on what was recorded. */
export const liveDeeds: ReadonlySet<Deed> = new Set<Deed>(['kill', 'pause', 'power', 'restart', 'cut', 'heal', 'hold', 'next', 'type', 'fork', 'sandbox', 'recordings']);

export type Bound = Record<Deed, string>;
export const usualKeys = Object.fromEntries(allDeeds.map(deed => [deed, deeds[deed][0]])) as Bound;

/** One key under one name, however it was typed. */
export function keyName(key: string): string {
    return key === '=' ? '+' : key === '−' ? '-' : key.toLowerCase();
}

const ctrlPrefix = 'ctrl+';
const withoutCtrl = (name: string): string => (name.startsWith(ctrlPrefix) ? name.slice(ctrlPrefix.length) : name);

/** Returns the name of a key press, such as "k" or "ctrl+k". */
export function pressedKey({ key, ctrlKey }: Pick<KeyboardEvent, 'key' | 'ctrlKey'>): string {
    return (ctrlKey ? ctrlPrefix : '') + keyName(key);
}

export function deedFor(bound: Bound, key: string): Deed | undefined {
    const name = keyName(key);
    return allDeeds.find(deed => bound[deed] === name);
}

const signs: Record<string, string> = { ' ': 'Space', arrowleft: '←', arrowright: '→', arrowup: '↑', arrowdown: '↓', '-': '−' };
export function keyLabel(name: string): string {
    if (name.startsWith(ctrlPrefix)) return `Ctrl+${keyLabel(withoutCtrl(name))}`;
    return signs[name] ?? (name.length === 1 ? name.toUpperCase() : name.charAt(0).toUpperCase() + name.slice(1));
}

/** Why a key cannot be had; empty: it can. */
export function refusal(bound: Bound, deed: Deed, key: string): string {
    const name = keyName(key);
    if (/^[1-9]$/.test(name)) return 'Digits are reserved for selecting nodes.';
    if (/^ctrl\+[-+\dnqtw]$/.test(name)) return `${keyLabel(name)} is reserved for the browser.`;
    if (withoutCtrl(name).length > 1 && !/^(arrow\w+|f\d+|home|end|pageup|pagedown|insert|delete|backspace)$/.test(withoutCtrl(name))) return `${keyLabel(name)} is reserved for navigating the page.`;
    const other = deedFor(bound, key);
    return other && other !== deed ? `${keyLabel(name)} is already assigned to “${deeds[other][1]}”. Change that shortcut first.` : '';
}

/** What was kept, as far as it still makes sense. */
export function readBound(text: string | null): Bound {
    const bound = { ...usualKeys };
    let kept: unknown;
    try {
        kept = JSON.parse(text ?? '{}');
    } catch {
        return bound;
    }
    for (const [deed, key] of Object.entries(kept ?? {})) if (deed in bound && typeof key === 'string' && refusal(bound, deed as Deed, key) === '') bound[deed as Deed] = keyName(key);
    return bound;
}

/** Only what differs from the usual is kept. */
export function writeBound(bound: Bound): string {
    return JSON.stringify(Object.fromEntries(allDeeds.filter(deed => bound[deed] !== usualKeys[deed]).map(deed => [deed, bound[deed]])));
}
