// The plans to which Undo returns. A whole gesture is one step, however many plans it has passed.
import type { Plan } from '../../wire/gen/edit_pb';
import { isSamePlan } from './plan';

export class History {
    private earlier = $state.raw<Plan[]>([]);

    /** `settled` is the plan before the current gesture. */
    constructor(public settled: Plan) {}

    get canUndo(): boolean {
        return this.earlier.length > 0;
    }

    endGesture(plan: Plan): void {
        if (!isSamePlan(plan, this.settled)) this.earlier = [...this.earlier, this.settled];
        this.settled = plan;
    }

    /** Returns the plan to show, if there is an earlier one. */
    undo(): Plan | undefined {
        const previous = this.earlier.at(-1);
        if (previous) [this.settled, this.earlier] = [previous, this.earlier.slice(0, -1)];
        return previous;
    }

    clear(): void {
        this.earlier = [];
    }
}
