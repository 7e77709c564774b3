import { stage } from '../stage';

export default stage({
    reducer: async () => (await import('./gossip')).gossip,
    view: () => import('./Gossip.svelte'),
    picture: () => import('./picture/Picture.svelte'),
    drawings: {
        exchanges: () => import('./chapters/Exchanges.svelte'),
        probe: () => import('./chapters/Probe.svelte'),
        claims: () => import('./chapters/Claims.svelte'),
    },
    showsSuspicions: true,
});
