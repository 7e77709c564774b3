import { withEventLog } from '../shared/event-log';
import { stage } from '../stage';

export default stage({
    also: ['breaker'],
    reducer: async () =>
        withEventLog((await import('./breaker')).breaker, [
            'breaker.Seated',
            'breaker.Left',
            'breaker.TriesAgain',
            'breaker.Stopped',
            'breaker.Ended',
            'breaker.Turned',
            'operator',
        ]),
    view: () => import('./Breaker.svelte'),
    picture: () => import('./picture/Picture.svelte'),
    drawings: {
        trace: () => import('./chapters/Retries.svelte'),
        incident: () => import('./chapters/Incident.svelte'),
    },
});
