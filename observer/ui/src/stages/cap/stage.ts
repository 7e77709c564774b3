import { withEventLog } from '../shared/event-log';
import { stage } from '../stage';

export default stage({
    also: ['caller'],
    reducer: async () =>
        withEventLog((await import('./cap')).cap, ['cap.Kept', 'cap.Answered', 'cap.Refused', 'operator', 'exit']),
    view: () => import('./Cap.svelte'),
    picture: () => import('./picture/Picture.svelte'),
    drawings: { timelines: () => import('./chapters/Latency.svelte'), sites: () => import('./chapters/Sites.svelte') },
});
