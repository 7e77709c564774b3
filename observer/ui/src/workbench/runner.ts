// Starts and controls a worker that runs the learner's program. The page can terminate the worker at any time, so no
// program can freeze the tab.
import { TabSocket } from '../tab/tab';
import type { Socket } from '../wire/socket';
import type { Commands, FromWorker, Report, Setup, ToWorker } from './protocol';

// Stop a worker that is silent for this long. It may be stuck in a built-in function, which the sandbox cannot
// interrupt.
const silentSecondsMax = 30;
const stuck =
    `Your program ran for more than ${silentSecondsMax} s on one input, so the test is inconclusive. ` +
    'Look for an endless loop, or for an operation on a huge collection, string or number.';

export class Runner {
    /** Called when a run that was started by `watch` has ended. */
    onFinished: (report: Report) => void = () => undefined;
    onError: (error: Error) => void = () => undefined;

    private readonly worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });
    private readonly waiting: { resolve: (result: never) => void; reject: (error: Error) => void }[] = [];
    private error: Error | undefined;
    // The seconds since the worker's last message. This counts timer ticks instead of reading a clock, so time that the
    // computer spends asleep is not counted.
    private silentSeconds = 0;
    private readonly watchdog = setInterval(() => ++this.silentSeconds > silentSecondsMax && this.fail(stuck), 1000);

    constructor(setup: Setup) {
        this.worker.onerror = () =>
            this.fail('The simulator could not be started. Check your connection and try again.');
        this.worker.onmessage = ({ data }: MessageEvent<FromWorker>) => {
            this.silentSeconds = 0;
            if ('result' in data) this.waiting.shift()?.resolve(data.result as never);
            else if ('finished' in data) this.onFinished(data.finished);
            else if ('error' in data) this.fail(data.error);
        };
        this.post({ kind: 'begin', setup });
    }

    call<Name extends keyof Commands>(name: Name, ...args: Commands[Name]['args']): Promise<Commands[Name]['result']> {
        return this.request({ kind: 'command', name, args });
    }

    /** Returns the lines of the program that wrote a message or a report in the latest run, outermost first. */
    locate(nowUs: number, body: string): Promise<number[]> {
        return this.request({ kind: 'locate', nowUs, body });
    }

    private request<Result>(message: ToWorker): Promise<Result> {
        if (this.error) return Promise.reject(this.error);
        this.post(message);
        return new Promise((resolve, reject) => this.waiting.push({ resolve, reject }));
    }

    /** Opens a socket to the observer in the web worker, so that the timeline can read the run's events. */
    connect(): Socket {
        const socket = new TabSocket(() => undefined);
        this.post({ kind: 'join', port: socket.workerPort }, [socket.workerPort]);
        queueMicrotask(() => socket.open());
        return socket;
    }

    /** Terminates the worker and rejects all unanswered calls. */
    stop(error = new Error('The test was stopped.')): void {
        this.error ??= error;
        clearInterval(this.watchdog);
        this.worker.terminate();
        for (const { reject } of this.waiting.splice(0)) reject(error);
    }

    private fail(sentence: string): void {
        const error = new Error(sentence);
        this.stop(error);
        this.onError(error);
    }

    private post(message: ToWorker, transfer: Transferable[] = []): void {
        this.worker.postMessage(message, transfer);
    }
}
