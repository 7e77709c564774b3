// Repeats a question to the observer. While there is nothing to ask, not even its timer runs.
const intervalMs = 500;

export class Poller {
    private timer: ReturnType<typeof setInterval> | undefined;
    private isStarted = false;

    constructor(
        private readonly poll: () => void,
        private readonly isNeeded: () => boolean,
    ) {}

    start(): void {
        this.isStarted = true;
        this.wake();
    }

    /** Call this when there may be something to ask again. */
    wake(): void {
        if (!this.isStarted) return;
        this.timer ??= setInterval(() => {
            this.poll();
            if (!this.isNeeded()) this.rest();
        }, intervalMs);
    }

    stop(): void {
        this.isStarted = false;
        this.rest();
    }

    private rest(): void {
        clearInterval(this.timer);
        this.timer = undefined;
    }
}
