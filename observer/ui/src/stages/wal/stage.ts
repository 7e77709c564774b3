import { withEventLog } from '../shared/event-log';
import { stage } from '../stage';

export default stage({
    also: ['kv'],
    reducer: async () =>
        withEventLog((await import('./wal')).wal, ['append', 'exit', 'kv.Checkpoint', 'kv.RecoveryDone']),
    view: () => import('./Wal.svelte'),
    picture: () => import('./picture/Picture.svelte'),
    drawings: {
        batches: () => import('./chapters/GroupCommit.svelte'),
        tests: () => import('./chapters/LogTest.svelte'),
        checksums: () => import('./chapters/TornWrite.svelte'),
    },
});
