import { withEventLog } from '../shared/event-log';
import { stage } from '../stage';

export default stage({
    also: ['hashing'],
    reducer: async () =>
        withEventLog((await import('./hashing')).hashing, [
            'hashing.Kept',
            'hashing.Dropped',
            'hashing.Asked',
            'hashing.Answered',
        ]),
    view: () => import('./Hashing.svelte'),
    picture: () => import('./picture/Picture.svelte'),
    drawings: { handoff: () => import('./chapters/Handoff.svelte') },
});
