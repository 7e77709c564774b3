// The event loop of the observer in a browser tab. It runs the observer's timers and passes on the page's requests.
import type { MergedNotebook } from '../model/merged-notebook';
import { downloadSync, createFileSystem, blobSource, type SiteAssets } from './assets';
import { JobQueue } from './jobs';
import { StorageSync } from './storage-sync';
import { instantiateObserver, paths, type Observer, type StepProgram } from './module';
import { File, normalizePath } from './files';
import { mergeNotebook } from './notebook';
import { openStore } from './store';
import { ActiveClock, TurnStats } from './turns';

export const maxConnections = 8;
const saveIntervalMs = 250; // Save often, because the tab can be closed at any time.
/* The run pauses when a message has been unacknowledged for this long. Without this backpressure, replies to a slow
 * page would wait behind an ever longer queue of events. */
const maxLagMs = 250;
const lingerMs = 200; // A hidden tab keeps running this long, so that the last action reaches the recording.
/* A page asks for the status of a moving run twice a second. After a longer silence, nobody is watching anything move,
 * so the observer's periodic timers may fire less often. */
const quietAfterMs = 1500;
const quietSleepMs = 200; // This is the most that a simulation catches up in one turn.
const restAfterMs = 1500; // A replay ends a little after its last event, so a run continues this long before it rests.
// A crash above this memory size is reported as out of memory. observer/tab/CMakeLists.txt sets the 512 MiB limit.
const nearlyFull = 384 << 20;
const outOfMemory =
    'The simulation stopped because it ran out of memory; a tab may use 512 MiB. Use fewer nodes or less load, or install Orrery.';

/** The page sends an encoded request, the size of a message that it acknowledges, or null to disconnect. */
export type FromPage = Uint8Array | number | null;

export interface Simulation {
    connect: (port: MessagePort) => void;
    addData: (files: Record<string, Blob>) => void;
    hidden: () => void; // Saves immediately, because a hidden tab may be closed without further notice.
    seen: () => void;
    rest: (mayRest: boolean) => void; // While it may rest, time stops shortly after each request.
    notebook: (joining: string) => Promise<MergedNotebook>;
    call: (action: (observer: Observer) => void) => void;
}

/** Callbacks for running a learner's program in the workbench. A simulation that is given these callbacks saves nothing
 * to browser storage. */
export interface Bench {
    step: StepProgram;
    write: (bytes: Uint8Array) => void; // Receives the module's standard output.
}

export interface SimulationListener {
    onError: (sentence: string) => void; // Reports a storage or memory problem, or "" once it is resolved.
    onNotebookSaved?: () => void; // Called when the notebook has a new entry.
    onCrash: (error: unknown) => void; // Called when the simulation cannot continue.
}

export async function startSimulation(
    assets: SiteAssets,
    createWorker: ConstructorParameters<typeof JobQueue>[1],
    listener: SimulationListener,
    stats: TurnStats,
    bench?: Bench,
): Promise<Simulation> {
    const clock = new ActiveClock();
    const files = createFileSystem(assets, (url, size) => clock.runUntimed(() => downloadSync(url, size)));
    const storage = new StorageSync(files, blobSource, listener.onError, listener.onNotebookSaved);
    // The browser opens its database while the module is being instantiated.
    const opening = bench ? undefined : storage.open(openStore);
    const ports: (MessagePort | undefined)[] = [];
    const unacked = new Map<number, number[]>(); // The send times of each connection's unacknowledged messages.
    let activeAt = performance.now(); // The time of the last message in either direction.
    const jobs = new JobQueue(assets, createWorker, (id, bytes, status) => serve((it) => it.done(id, bytes, status)));
    const observer = await instantiateObserver(
        assets.module,
        {
            files,
            monotonicMs: () => clock.now(),
            logError: (line) => console.info(line),
            write: (bytes) => bench?.write(bytes),
        },
        {
            step: bench?.step,
            onMessage(page, bytes) {
                activeAt = performance.now();
                unacked.get(page)?.push(activeAt);
                ports[page]?.postMessage(bytes, [bytes.buffer]);
            },
            startJob(id, words) {
                const path = normalizePath(new TextDecoder().decode(words).split('\0')[1] ?? '');
                jobs.enqueue(id, { words, path, file: files.file(path)?.blob() });
            },
            cancelJob: (id) => jobs.cancel(id),
        },
    );
    await opening;
    observer.boot();

    let timer: ReturnType<typeof setTimeout> | undefined;
    let ended = false;
    // When the tab was hidden, or Infinity while it is visible. The run pauses in a hidden tab, because its recording
    // would otherwise fill the browser's storage.
    let hiddenAt = Infinity;
    let mayRest = false;
    let askedAt = 0;
    const immediate = new MessageChannel(); // Unlike setTimeout(), a message has no 4 ms minimum delay.
    immediate.port1.onmessage = () => runTurn();
    let isSaveDue = false;
    /** Only a turn changes files, so a hidden tab, which takes no turns, needs no timer either. */
    function saveSoon(): void {
        if (isSaveDue) return;
        isSaveDue = true;
        setTimeout(() => {
            isSaveDue = false;
            void storage.save();
        }, saveIntervalMs);
    }
    /** Runs `action` and one turn of the observer's event loop, then schedules the next turn. */
    function runTurn(action?: (it: Observer) => void): void {
        if (ended) return;
        clearTimeout(timer);
        clock.wake();
        saveSoon();
        try {
            const began = performance.now();
            if (action) activeAt = began;
            action?.(observer);
            const dueInMs = observer.turn();
            stats.add(performance.now() - began);
            const isComputing = dueInMs <= 1; // A long computation continues from a timer of one millisecond.
            if (
                began - hiddenAt > lingerMs ||
                (mayRest && began - askedAt > restAfterMs && !isComputing) ||
                [...unacked.values()].some(([oldest = began]) => began - oldest > maxLagMs)
            )
                return clock.pause();
            const isQuiet = began - activeAt > quietAfterMs && !isComputing;
            const wait = isQuiet ? Math.max(dueInMs, quietSleepMs) : dueInMs;
            clock.sleepFor(wait);
            if (wait > 0) timer = setTimeout(runTurn, wait);
            else immediate.port2.postMessage(0);
        } catch (error) {
            ended = true;
            if (observer.size() > nearlyFull) listener.onError(outOfMemory);
            void storage.save().then(() => listener.onCrash(error)); // Save the recording before reporting the crash.
        }
    }
    /** Runs a turn for a request, which may need further turns even if the run was resting. */
    function serve(action?: (it: Observer) => void): void {
        askedAt = performance.now();
        runTurn(action);
    }
    Object.assign(stats, { memory: () => observer.size() + files.memoryBytes });
    runTurn();

    return {
        call: runTurn,
        connect(port) {
            const page = Array.from({ length: maxConnections }, (_, i) => i).find((i) => !ports[i]);
            // Refuse the connection, because all slots are in use.
            if (page === undefined) return port.postMessage(null);
            ports[page] = port;
            unacked.set(page, []);
            port.onmessage = ({ data }: MessageEvent<FromPage>) => {
                if (typeof data === 'number') {
                    unacked.get(page)?.shift();
                    runTurn((it) => it.taken(page, data));
                } else if (data) serve((it) => it.ask(page, data));
                else {
                    ports[page] = undefined;
                    unacked.delete(page);
                    port.close();
                    runTurn((it) => it.gone(page));
                }
            };
        },
        addData(added) {
            for (const [name, blob] of Object.entries(added))
                files.addFile(`${paths.data}/${name}`.slice(1), new File(blobSource(blob), assets.mark));
        },
        hidden() {
            hiddenAt = Math.min(hiddenAt, performance.now());
            void storage.save();
        },
        seen() {
            hiddenAt = Infinity;
            runTurn();
            void storage.refresh();
        },
        rest(isAllowed) {
            mayRest = isAllowed;
            serve();
        },
        async notebook(joining) {
            await storage.refresh();
            const joined = mergeNotebook(files, observer, joining);
            await storage.saveNow();
            return joined;
        },
    };
}
