// Wrappers for localStorage and sessionStorage that never throw. Browsers often block storage in an iframe, and the
// page must still work there.

export interface SafeStorage {
    getItem: (key: string) => string | null;
    setItem: (key: string, value: string) => void;
}

export interface ListedStorage extends SafeStorage {
    keys: () => string[];
}

function wrapStorage(storage: () => Storage): ListedStorage {
    return {
        keys() {
            try {
                return Object.keys(storage());
            } catch {
                return [];
            }
        },
        getItem(key) {
            try {
                return storage().getItem(key);
            } catch {
                return null;
            }
        },
        setItem(key, value) {
            try {
                storage().setItem(key, value);
            } catch {
                /* Storage is blocked or full, so the value is not saved. */
            }
        },
    };
}

export const localStore = wrapStorage(() => localStorage);
export const sessionStore = wrapStorage(() => sessionStorage);

/** Reads a list that was stored as JSON. Returns an empty list if the value is missing or damaged. */
export function readStoredList<T>(from: SafeStorage, key: string): T[] {
    try {
        const value: unknown = JSON.parse(from.getItem(key) ?? '[]');
        return Array.isArray(value) ? (value.filter(Boolean) as T[]) : [];
    } catch {
        return [];
    }
}
