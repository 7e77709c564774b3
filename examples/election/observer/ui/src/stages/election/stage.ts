import { stage } from '../stage';

export default stage({
    reducer: async () => (await import('./election')).election,
    view: () => import('./Election.svelte'),
    picture: () => import('./Picture.svelte'),
});
