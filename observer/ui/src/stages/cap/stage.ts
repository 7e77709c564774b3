import { withEventLog } from '../shared/event-log';
import { stage } from '../stage';

export default stage({
    also: ['caller'],
    reducer: async () => withEventLog((await import('./cap')).cap, ['cap.Kept']),
    view: () => import('./Cap.svelte'),
    picture: () => import('./picture/Picture.svelte'),
    drawings: { timelines: () => import('./chapters/Latency.svelte') },
});
