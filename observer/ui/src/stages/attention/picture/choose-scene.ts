// Chooses which scene to draw for the current step of the walkthrough.
import type { Sketch } from '../../shared/sketch/sketch';
import type { Attention } from '../attention';
import { drawScoreCountMatrix } from './weight-matrix';
import { drawAccuracy, drawLayers, drawRotation, drawModelMap } from './models';
import { drawNextWordTask, drawAttentionBars, drawLastWordChoice } from './sentence';
import { drawDotProducts, drawFormula, drawProjections, drawFirstLayerVectors, drawWeightedSum } from './steps';
import { drawSandbox, type CellSelection } from './sandbox';

/**
 * The names of the picture's parts. Each line lists a scene, followed by the elements that captions can reveal or point
 * at.
 */
export const parts = [
    ['problem', 'blank', 'arcs'],
    ['vectors', 'previous'],
    ['projections', 'asks', 'carries'],
    ['dot-product', 'mismatch', 'score'],
    ['weighted-sum', 'softmax', 'values', 'prediction'],
    ['two-names', 'split'],
    ['last-word-choice'],
    ['cost', 'doubled', 'window'],
    ['formula'],
    ['layers', 'stream', 'second-layer'],
    ['rotation', 'query'],
    ['accuracy', 'rival'],
    ['sandbox', 'first-layer-cell'],
].flat();

export function drawScene(s: Sketch, state: Attention, selection: CellSelection = { targets: [] }): Sketch {
    const nets = Object.values(state.nets).filter((net) => net.words.length > 0);
    const [net] = nets;
    if (!net) return s;
    drawModelMap(s);
    if (s.has('sandbox')) drawSandbox(s, net, selection);
    else if (s.has('problem')) drawNextWordTask(s, net);
    else if (s.has('projections')) drawProjections(s, net);
    else if (s.has('vectors')) drawFirstLayerVectors(s, net);
    else if (s.has('dot-product')) drawDotProducts(s, net);
    else if (s.has('weighted-sum')) drawWeightedSum(s, net);
    else if (s.has('two-names')) drawAttentionBars(s, net);
    else if (s.has('last-word-choice')) drawLastWordChoice(s, net);
    else if (s.has('cost')) drawScoreCountMatrix(s, net);
    else if (s.has('formula')) drawFormula(s, net);
    else if (s.has('layers')) drawLayers(s, net);
    else if (s.has('rotation')) drawRotation(s, net);
    else if (s.has('accuracy')) drawAccuracy(s, nets);
    return s;
}
