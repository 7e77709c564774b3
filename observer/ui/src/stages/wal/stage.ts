import { stage } from '../stage';

export default stage({
    also: ['kv'],
    reducer: async () => (await import('./wal')).wal,
    view: () => import('./Wal.svelte'),
    picture: () => import('./picture/Picture.svelte'),
    drawings: {
        batches: () => import('./chapters/GroupCommit.svelte'),
        checksums: () => import('./chapters/TornWrite.svelte'),
    },
});
