// What time it is in the cluster, between what the observer tells of it. Pure: the page's own
// clock, in milliseconds, comes with each call.

const jumpNs = 400e6; // A clock that is further ahead than this is set back. Otherwise, it drifts back.
const drift = 0.08;

/** Whether time passes in a session's run. */
export function isRunning(session: { recorded: boolean; ended: string; status?: { still: boolean; pace: number } | undefined }): boolean {
    const { recorded, ended, status } = session;
    return !recorded && !ended && status !== undefined && !status.still && status.pace > 0;
}

export class Clock {
    private ns = 0;
    private ms = 0;
    private pace = 1;
    private seen = false;
    private last = 0;

    /** The observer said that it is `ns` now. */
    told(ns: number, ms: number): void {
        if (!this.seen) {
            this.seen = true;
            this.ns = ns;
            this.ms = ms;
            return;
        }
        const guess = this.at(ms);
        const off = ns - guess;
        // A report may be late, but never early. If the clock lagged behind one, pictures would omit events.
        this.ns = off > 0 || off < -jumpNs ? ns : guess + off * drift;
        this.ms = ms;
        if (off < -jumpNs) this.last = 0;
    }

    /** Jumps to `ns` instead of drifting there. */
    set(ns: number, ms: number): void {
        this.reset();
        this.told(ns, ms);
    }

    setPace(pace: number, ms: number): void {
        if (pace === this.pace) return;
        this.ns = this.at(ms);
        this.ms = ms;
        this.pace = pace;
    }

    get known(): boolean {
        return this.seen;
    }

    reset(): void {
        this.seen = false;
        this.last = 0;
        this.ns = 0;
    }

    private at(ms: number): number {
        return this.ns + (ms - this.ms) * 1e6 * this.pace;
    }

    /** Never goes back, but for a jump. */
    now(ms: number): number {
        if (!this.seen) return 0;
        const ns = Math.max(this.last, this.at(ms));
        this.last = ns;
        return ns;
    }
}
