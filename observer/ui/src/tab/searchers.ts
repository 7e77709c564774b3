// The maps and attacks of editable runs are thousands of independent simulations, so they get a worker for each core.
// That also leaves the observer's worker free to draw the run that the reader is dragging.
import type { SiteAssets } from './assets';
import type { Bytes, SearchModules, SearchRequest } from './searcher';

const idleMs = 60_000; // The workers then end, which frees their memory.
const failure = 'The search stopped, because a simulation failed or the tab ran out of memory.';

export async function loadSearchModules({ module, data, base }: SiteAssets): Promise<SearchModules> {
    const response = await fetch(new URL(data['rest.wasm']?.url ?? '', base));
    if (!response.ok) throw new Error(`${response.url} could not be downloaded`);
    return { primary: module, secondary: await WebAssembly.compile(await response.arrayBuffer()) };
}

interface Searcher {
    worker: Pick<Worker, 'postMessage' | 'onmessage' | 'onerror' | 'terminate'>;
    waiting: { done: (answer: Bytes) => void; failed: (why: Error) => void }[]; // A worker answers in order.
}

/** Starts its workers when they are needed. */
export class Searchers {
    private all: Searcher[] = [];
    private modules: Promise<SearchModules> | undefined;
    private idle: ReturnType<typeof setTimeout> | undefined;

    constructor(
        private readonly loadModules: () => Promise<SearchModules>,
        private readonly createWorker: () => Searcher['worker'],
        private readonly count: number,
    ) {}

    async ask(ask: Bytes): Promise<Bytes> {
        clearTimeout(this.idle);
        this.idle = setTimeout(() => this.all.forEach((one) => one.waiting.length || this.end(one)), idleMs);
        const modules = await (this.modules ??= this.loadModules()).catch((error: unknown) => {
            this.modules = undefined; // The next search tries the download again.
            throw error;
        });
        while (this.all.length < this.count) this.all.push(this.start());
        const { worker, waiting } = this.all.reduce((a, b) => (b.waiting.length < a.waiting.length ? b : a));
        worker.postMessage({ kind: 'search', modules, ask } satisfies SearchRequest);
        return new Promise((done, failed) => waiting.push({ done, failed }));
    }

    private start(): Searcher {
        const searcher: Searcher = { worker: this.createWorker(), waiting: [] };
        searcher.worker.onerror = () => this.end(searcher);
        searcher.worker.onmessage = ({ data }: MessageEvent<{ kind: 'found'; answer: Bytes } | { kind: 'over' }>) =>
            data.kind === 'found' ? searcher.waiting.shift()?.done(data.answer) : this.end(searcher);
        return searcher;
    }

    private end(searcher: Searcher): void {
        this.all = this.all.filter((other) => other !== searcher);
        searcher.worker.terminate();
        for (const { failed } of searcher.waiting.splice(0)) failed(new Error(failure));
    }
}
