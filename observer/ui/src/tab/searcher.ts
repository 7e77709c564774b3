// One of the workers of searchers.ts. It simulates editable runs, and has no observer and no files.
import { Files } from './files';
import { instantiateObserver } from './module';

export type Bytes = Uint8Array<ArrayBuffer>;
export interface SearchModules {
    primary: WebAssembly.Module;
    secondary: WebAssembly.Module;
}
export type SearchRequest = { kind: 'search'; modules: SearchModules; ask: Bytes };

/** Returns a function that answers a packed edit.Ask with a packed edit.Answer. */
export async function startSearcher({ primary, secondary }: SearchModules): Promise<(ask: Bytes) => Bytes> {
    const noop = (): void => undefined;
    let answer = new Uint8Array();
    const module = await instantiateObserver(
        primary,
        { files: new Files(), write: noop, monotonicMs: () => performance.now(), logError: console.info },
        { onMessage: (_, bytes) => (answer = bytes), startJob: noop, cancelJob: noop },
        secondary,
    );
    return (ask) => {
        module.search(ask);
        return answer;
    };
}
