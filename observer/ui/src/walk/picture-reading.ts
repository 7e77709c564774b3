// Reads the text of a rendered picture, for its text alternative and to estimate how long it takes to read.
const msPerNumber = 400;

export function isHidden(shape: Element | null): boolean {
    if (!(shape instanceof SVGElement)) return false;
    const { display, opacity, visibility } = getComputedStyle(shape);
    return display === 'none' || opacity === '0' || visibility === 'hidden' || isHidden(shape.parentElement);
}

/** Returns a picture's `data-description` attributes and visible labels, with one line for each group of shapes. */
export function describePicture(picture: Element): string[] {
    const lines: string[][] = [];
    let previous: Element | null = null;
    for (const element of picture.querySelectorAll('svg text, svg [data-description]')) {
        const text = (element.getAttribute('data-description') ?? element.textContent ?? '').trim();
        if (!text || isHidden(element) || element.closest('.bead')) continue;
        const group = element.closest('g, svg');
        if (group !== previous) lines.push([]);
        lines.at(-1)?.push(text);
        previous = group;
    }
    return lines.map((texts) => texts.join('; '));
}

/** Returns the numbers that are printed in a picture. Caption markers and names such as "n2" do not count. */
export function numbersIn(picture: Element): string[] {
    const texts = document.createTreeWalker(picture, NodeFilter.SHOW_TEXT);
    const numbers: string[] = [];
    for (let text = texts.nextNode(); text; text = texts.nextNode())
        if (!text.parentElement?.closest('.bead, .sr, title'))
            numbers.push(...(text.textContent?.match(/\b\d+([.,]\d+)*/g) ?? []));
    return numbers;
}

/** Returns the time to read the distinct numbers that were not in the previous picture. */
export function pictureReadingMs(numbers: readonly string[], previous: readonly string[]): number {
    const known = new Set(previous);
    return new Set(numbers.filter((number) => !known.has(number))).size * msPerNumber;
}
