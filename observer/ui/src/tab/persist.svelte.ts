// Requests persistent storage, because a browser may otherwise evict the site's data.
import { localStore } from '../model/web-storage';

const refusedKey = 'orrery-persistence-refused';
let asked = false;

/** The browser's latest answer, which may be from an earlier visit. */
export const persistence = $state({ refused: localStore.getItem(refusedKey) === 'true' });

async function isGranted(): Promise<boolean> {
    try {
        return await navigator.storage.persist();
    } catch {
        return false; // Pages that are served over plain HTTP have no navigator.storage.
    }
}

/**
 * Requests persistent storage once per page load. Firefox shows a prompt, so call this only when the user has work to
 * lose.
 */
export function requestPersistentStorage(): void {
    if (asked) return;
    asked = true;
    void isGranted().then((granted) => {
        persistence.refused = !granted;
        localStore.setItem(refusedKey, String(!granted));
    });
}
