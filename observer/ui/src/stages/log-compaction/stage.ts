import { stage } from '../stage';

export default stage({
    reducer: async () => (await import('../kafka/history')).history,
    view: () => import('./LogCompaction.svelte'),
    picture: () => import('./picture/Picture.svelte'),
});
