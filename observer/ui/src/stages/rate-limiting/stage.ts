import { withEventLog } from '../shared/event-log';
import { stage } from '../stage';

export default stage({
    also: ['limiter'],
    reducer: async () => withEventLog((await import('./ratelimit')).ratelimit, []),
    view: () => import('./RateLimit.svelte'),
    picture: () => import('./picture/Picture.svelte'),
    drawings: {
        counts: () => import('./chapters/FixedWindow.svelte'),
        gateways: () => import('./chapters/Gateways.svelte'),
    },
    pictureOnly: true,
});
