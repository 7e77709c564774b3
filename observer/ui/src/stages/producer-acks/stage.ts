import { stage } from '../stage';

export default stage({
    reducer: async () => (await import('./acks')).acks,
    view: () => import('./ProducerAcks.svelte'),
    picture: () => import('./picture/Picture.svelte'),
});
