import { stage } from '../stage';
import type { Acks } from './acks';

export default stage<Acks>({
    reducer: async () => (await import('./acks')).acks,
    view: () => import('../kafka/Kafka.svelte'),
    picture: () => import('./picture/Picture.svelte'),
    drawings: {
        'follower-lag': () => import('./chapters/FollowerLag.svelte'),
        epochs: () => import('./chapters/Epochs.svelte'),
        memory: () => import('./chapters/PageCache.svelte'),
    },
});
