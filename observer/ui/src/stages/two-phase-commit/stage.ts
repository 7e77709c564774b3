import { stage } from '../stage';

export default stage({
    also: ['twopc'],
    reducer: async () => (await import('./two-phase-commit')).twoPhaseCommit,
    view: () => import('./TwoPhaseCommit.svelte'),
    picture: () => import('./picture/Picture.svelte'),
    drawings: {
        'decision-copies': () => import('./chapters/DecisionCopies.svelte'),
    },
});
