import { withEventLog } from '../shared/event-log';
import { stage } from '../stage';

export default stage({
    also: ['eventual'],
    reducer: async () =>
        withEventLog((await import('./eventual')).eventual, [
            'eventual.Changed',
            'eventual.Merged',
            'cap.Kept',
            'cap.Answered',
            'cap.Refused',
            'operator',
        ]),
    view: () => import('./Eventual.svelte'),
    picture: () => import('./picture/Picture.svelte'),
    drawings: {
        clocks: () => import('./chapters/ClockSkew.svelte'),
        partition: () => import('./chapters/Partition.svelte'),
    },
});
