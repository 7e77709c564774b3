// One run of the reader's plan on real processes. Its picture grows until the run is done.
import type { Picture, Plan } from '../../wire/gen/edit_pb';
import type { Simulator } from './ask';

export class Real {
    picture = $state.raw<Picture>();
    isDone = $state(false);

    constructor(private readonly simulator: Simulator) {}

    async run(plan: Plan): Promise<void> {
        await this.simulator.ask({ case: 'real', value: plan }, ({ picture, more }) => {
            [this.picture, this.isDone] = [picture ?? this.picture, !more];
        });
    }

    stop(): void {
        if (!this.isDone) this.simulator.ask({ case: 'stop', value: true }).catch(() => undefined);
    }
}
