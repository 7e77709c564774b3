import { stage } from '../stage';

export default stage({
    reducer: async () => (await import('./pipeline')).pipeline,
    view: () => import('./ExactlyOnce.svelte'),
    picture: () => import('./picture/Picture.svelte'),
    drawings: { batch: () => import('./chapters/Batch.svelte') },
});
