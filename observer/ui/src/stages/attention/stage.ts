import { stage } from '../stage';

const chapters = () => import('./chapters/Chapters.svelte');

export default stage({
    reducer: async () => (await import('./attention')).attention,
    view: () => import('./Attention.svelte'),
    curves: async () => (await import('./accuracy')).accuracyCurves,
    picture: () => import('./picture/Picture.svelte'),
    drawings: {
        masks: chapters,
        cheating: chapters,
        scaling: chapters,
        'manual-head': () => import('./chapters/ManualHead.svelte'),
    },
});
