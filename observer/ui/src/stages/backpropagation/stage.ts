import { stage } from '../stage';

const depth = () => import('./chapters/Depth.svelte');

export default stage({
    reducer: async () => (await import('./backpropagation')).backpropagation,
    view: () => import('./Backpropagation.svelte'),
    curves: async () => (await import('./loss')).lossCurves,
    picture: () => import('./picture/Picture.svelte'),
    drawings: { activations: depth, depth, repair: () => import('./chapters/Repair.svelte') },
});
