import { stage } from '../stage';

export default stage({
    reducer: async () => (await import('./quorum')).quorum,
    view: () => import('./Quorum.svelte'),
    picture: () => import('./picture/Picture.svelte'),
    drawings: {
        lag: () => import('./chapters/Lag.svelte'),
        repair: () => import('./chapters/ReadRepair.svelte'),
    },
});
