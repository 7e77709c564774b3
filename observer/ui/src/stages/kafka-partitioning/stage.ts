import { stage } from '../stage';

export default stage({
    reducer: async () => (await import('../kafka/history')).history,
    view: () => import('./KafkaPartitioning.svelte'),
    picture: () => import('./picture/Picture.svelte'),
});
