import { stage } from '../stage';
import type { History } from '../kafka/history';

export default stage<History>({
    reducer: async () => (await import('../kafka/history')).history,
    view: () => import('../kafka/Kafka.svelte'),
    picture: () => import('./picture/Picture.svelte'),
    drawings: { load: () => import('./chapters/Load.svelte'), remapping: () => import('./chapters/Remapping.svelte') },
});
