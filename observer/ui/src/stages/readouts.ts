// A task shows measurements below the picture if the stage has a readouts.ts. They keep a brief symptom in view.
import type { Suspicions } from '../wire/gen/incident_pb';

export interface Readout {
    label: string;
    value: string | number;
    alarming?: boolean;
}

export type Readouts<S> = (
    state: S,
    at: number,
    nameOf: (node: number) => string,
    suspicions?: Suspicions,
) => Readout[];

const all = import.meta.glob<{ readouts: Readouts<unknown> }>('./*/readouts.ts');

export const loadReadouts = async (stage: string): Promise<Readouts<unknown> | undefined> =>
    (await all[`./${stage}/readouts.ts`]?.())?.readouts;
