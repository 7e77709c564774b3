import { stage } from '../stage';

export default stage({
    also: ['limiter'],
    reducer: async () => (await import('./ratelimit')).ratelimit,
    view: () => import('./RateLimit.svelte'),
    picture: () => import('./picture/Picture.svelte'),
    pictureOnly: true,
});
