// A browser may evict a site's storage unless it has agreed to keep it.

let asked = false;

/** Asks once for each page load. Firefox shows a prompt, so call this only when there is work to lose. */
export function askToPersist(): void {
    if (asked) return;
    asked = true;
    // Pages served over plain HTTP have no storage manager.
    (navigator.storage as StorageManager | undefined)?.persist().catch(() => undefined);
}
