// Remembers how far the reader has scrolled in a guide, for as long as the tab lives. The place is measured from a part
// of the guide, because the figures above it get their heights only once they have loaded.
import { readStoredList, sessionStore } from '../../platform/web-storage';

export interface Bookmark {
    part: number; // The index of the part at the top of the window.
    top: number; // The position of its upper edge in the window, in pixels.
}

const keyOf = (address: string): string => `orrery-bookmark ${address}`;

export const loadBookmark = (address: string): Bookmark | undefined =>
    readStoredList<Bookmark>(sessionStore, keyOf(address))[0];

export function saveBookmark(address: string, bookmark: Bookmark | undefined): void {
    sessionStore.setItem(keyOf(address), JSON.stringify([bookmark]));
}

const partsOf = (essay: Element): Element[] => [...essay.children].filter(({ tagName }) => tagName !== 'NAV');

/** Returns undefined at the top of the page. */
export function findBookmark(essay: Element): Bookmark | undefined {
    const parts = partsOf(essay);
    const part = parts.findIndex((element) => element.getBoundingClientRect().bottom > 0);
    return scrollY > 0 && parts[part] ? { part, top: parts[part].getBoundingClientRect().top } : undefined;
}

export function scrollToBookmark(essay: Element, { part, top }: Bookmark): void {
    const element = partsOf(essay)[part];
    if (element) scrollBy({ top: element.getBoundingClientRect().top - top, behavior: 'instant' });
}
