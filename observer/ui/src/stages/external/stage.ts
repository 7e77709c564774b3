import { stage } from '../stage';

export default stage({
    reducer: async () => (await import('./external')).external,
    view: () => import('./External.svelte'),
    picture: () => import('./Picture.svelte'),
});
