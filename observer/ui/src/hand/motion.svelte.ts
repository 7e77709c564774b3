// Plays the latest move step by step. The cluster never waits for it. Only the picture lags, by showing the real state
// from just before the next arrival, and the next move ends that lag at once.
import { latestStep, stepsOf, type DatedAccount, type DatedTrip } from './account';
import type { HandState } from './state';

const usualStepMs = 520;
const longestMoveMs = 2400;
const slowStepMs = 1400;

export interface Scene<S> {
    s: HandState<S>;
    clicks: readonly number[]; // The number of each click's first event, oldest first.
    still: boolean; // Whether to show only the end of a move.
    timersRun: boolean; // The events then have no end, so the picture must not lag behind them.
}

const withoutHeldTrips = <S>(account: DatedAccount<S>): DatedAccount<S> => ({
    ...account,
    trips: account.trips?.filter(({ held }) => !held) ?? [],
});

export class Motion<S> {
    readonly scene: Scene<S>;
    readonly accounts: readonly DatedAccount<S>[]; // Those of the latest move.
    readonly steps: readonly DatedTrip[][];
    readonly landed: number; // How many steps are over.
    readonly moving: boolean;
    readonly awaitedEvent: number; // The first event that the picture does not show yet.
    readonly seen: HandState<S>;
    readonly stepMs: number;
    private readonly move: number; // Unlike an event's number, a count is the same after Undo.
    private readonly still: boolean;
    private played = $state.raw({ move: 0, steps: 0, slowly: false });

    constructor(scene: () => Scene<S>) {
        this.scene = $derived.by(scene);
        this.move = $derived(this.scene.clicks.length);
        this.still = $derived(this.scene.still || this.scene.timersRun);
        const all = $derived(this.scene.s.accounts);
        // Commands without a click belong to the puzzle's opening, which is not played.
        const firstEvent = $derived(this.scene.clicks.at(-1) ?? (this.scene.s.commands.length > 0 ? Infinity : 0));
        this.accounts = $derived(all.filter(({ event }) => event >= firstEvent));
        const timersRun = $derived(this.scene.timersRun);
        // After several deliveries at once, the arrows of all the replies would cross, so the replies get none.
        const deliveries = $derived(this.scene.s.commands.filter((one) => one.delivery && one.event >= firstEvent));
        const drawn = $derived(deliveries.length > 1 ? this.accounts.map(withoutHeldTrips) : this.accounts);
        this.steps = $derived(timersRun ? latestStep(drawn) : stepsOf(drawn));
        this.landed = $derived(this.move === this.played.move ? this.played.steps : this.still ? Infinity : 0);
        this.moving = $derived(this.landed < this.steps.length);
        const awaited = $derived(
            this.steps
                .slice(this.landed)
                .flat()
                .find(({ held }) => !held),
        );
        this.awaitedEvent = $derived(awaited?.event ?? Infinity);
        this.seen = $derived(
            this.accounts.find(({ event, before }) => before && event === this.awaitedEvent)?.before ?? this.scene.s,
        );
        const share = $derived(this.still ? usualStepMs : longestMoveMs / this.steps.length);
        this.stepMs = $derived(this.slowly ? slowStepMs : Math.min(usualStepMs, share));
    }

    private get slowly(): boolean {
        return this.played.slowly && this.played.move === this.move;
    }

    /** Call this while a component initializes. The steps then advance until it is destroyed. */
    start(): void {
        $effect.pre(() => {
            if (this.still) this.played = { move: this.move, steps: Infinity, slowly: false };
        });
        $effect(() => {
            if (!this.moving) return;
            const next = { move: this.move, steps: this.landed + 1, slowly: this.slowly };
            const timer = setTimeout(() => (this.played = next), this.stepMs);
            return () => clearTimeout(timer);
        });
    }

    replay(): void {
        this.played = { move: this.move, steps: 0, slowly: true };
    }
}
