import { stage } from '../stage';

export default stage({
    also: ['tokenization'],
    reducer: async () => (await import('./tokenization')).tokenization,
    view: () => import('./Tokenization.svelte'),
    picture: () => import('./picture/Picture.svelte'),
});
