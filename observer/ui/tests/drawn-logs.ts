// Reads the logs and tables of a Kafka board from its HTML.
export const drawingIn = (html: string, label: string): string =>
    html.split(`<svg role="group" aria-label="${label}"`)[1]?.split('</svg>')[0] ?? '';

export const textsIn = (svg: string): string[] =>
    [...svg.matchAll(/<text\b[^>]*>(.*?)<\/text>/g)].map(([, text = '']) => text);

/** Returns the state of each record from left to right, which is '' for an ordinary record. */
export const recordStates = (svg: string): string[] =>
    [...svg.matchAll(/data-offset="\d+"(?: data-state="(\w+)")?/g)].map(([, state = '']) => state);

export const pointerOffset = (svg: string, label: string): number =>
    Number(new RegExp(`data-pointer="${label}" data-at="(\\d+)"`).exec(svg)?.[1]);
