// Chooses which scene to draw for the current step of the walkthrough.
import type { Sketch } from '../../shared/sketch/sketch';
import type { Backpropagation } from '../backpropagation';
import { drawChain, drawHiddenChain, drawBackpropSummary } from './chain';
import type { Cue } from './flow';
import { drawForward, drawFiniteDifference, drawNudgePropagation } from './passes';
import { drawBackward, drawCandidates, drawSignal } from './signals';
import { drawBatch, drawDescent, drawLearningRateComparison, drawLossAlongGradient } from './training';
import { drawSandbox } from './sandbox';

/**
 * The names of the picture's parts. Each line lists a scene, followed by the elements that captions can reveal or point
 * at.
 */
export const parts = [
    ['forward', 'point', 'output', 'loss'],
    ['nudge', 'gradient', 'cost'],
    ['ripple'],
    ['chain', 'first-slope', 'second-slope', 'third-slope', 'product', 'shared', 'formulas'],
    ['hidden-chain', 'other-neuron'],
    ['signal', 'weights', 'reused', 'result', 'checked'],
    ['backward', 'paths', 'passes', 'memory'],
    ['candidates'],
    ['descent', 'update', 'boundary'],
    ['rule'],
    ['mini-batch', 'average'],
    ['valley', 'tangent', 'small-step', 'large-step'],
    ['rates', 'slow', 'fast'],
    ['sandbox', 'peak', 'curve', 'jump', 'gradients', 'average-gradients', 'neurons'],
].flat();

export function drawScene(s: Sketch, state: Backpropagation, cue: Cue, training = false): Sketch {
    const nets = Object.values(state.nets).filter((net) => net.sizes.length > 1);
    const [net] = nets;
    if (!net) return s;
    if (s.has('sandbox')) drawSandbox(s, net, training);
    else if (s.has('forward')) drawForward(s, net, cue);
    else if (s.has('ripple')) drawNudgePropagation(s, net, cue.progress);
    else if (s.has('nudge')) drawFiniteDifference(s, net);
    else if (s.has('candidates')) drawCandidates(s, net);
    else if (s.has('signal')) drawSignal(s, net, cue.progress);
    else if (s.has('chain')) drawChain(s, net);
    else if (s.has('hidden-chain')) drawHiddenChain(s, net);
    else if (s.has('backward')) drawBackward(s, net, cue.progress);
    else if (s.has('descent')) drawDescent(s, net);
    else if (s.has('rule')) drawBackpropSummary(s, net);
    else if (s.has('mini-batch')) drawBatch(s, net);
    else if (s.has('valley')) drawLossAlongGradient(s, nets);
    else if (s.has('rates')) drawLearningRateComparison(s, nets);
    return s;
}
