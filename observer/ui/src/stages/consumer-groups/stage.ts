import { stage } from '../stage';

export default stage({
    reducer: async () => (await import('./ownership')).ownership,
    view: () => import('./ConsumerGroups.svelte'),
    curves: async () => (await import('./lag')).lagCurves,
    picture: () => import('./picture/Picture.svelte'),
    drawings: {
        'two-groups': () => import('./chapters/TwoGroups.svelte'),
        'commit-order': () => import('./chapters/CommitOrder.svelte'),
        departures: () => import('./chapters/Departures.svelte'),
    },
});
