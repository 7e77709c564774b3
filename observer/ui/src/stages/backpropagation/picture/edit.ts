// Draws the design problem: the factors of the first layer's gradients, and the effect of changing one weight.
import { pointBetween } from '../../shared/geometry';
import { drawAxes } from '../../shared/sketch/plot';
import { bottom, centeredBox, formatFixed, inset, titleStyle, type Sketch } from '../../shared/sketch/sketch';
import type { Net, Push } from '../backpropagation';
import { edgesOf, steepness, weightIndex } from '../network';
import { drawNetwork } from './diagrams';
import { formatSigned, labelEdge } from './flow';
import { meanLoss } from './training';

const maxChange = 0.2;
const lossSpan = 0.2; // Every weight gets the same axes, so that a steeper gradient looks steeper.

function drawFactors(s: Sketch, net: Net): void {
    const f = s.font;
    const layout = drawNetwork(s, net, inset(s.area, 0, f), {
        signals: [undefined, undefined, net.blame[2]],
        hasNumber: (layer) => layer !== 1,
        emphasize: () => ({ tone: 'soft' }),
    });
    const { r, at } = layout;
    for (const edge of edgesOf(net.sizes)) {
        const spot = pointBetween(at(0, edge.from), at(1, edge.to), edge.from === edge.to ? 0.5 : 0.7);
        if (edge.layer === 1) s.chip(centeredBox(spot, 1.8 * f, 1.8 * f), 'ABCD'.charAt(edge.at), 'ink', titleStyle);
        else labelEdge(s, layout, edge, `weight ${formatFixed(net.weights[edge.at] ?? 0)}`, 'faint');
    }
    net.values[1]?.forEach((value, i) => {
        const y = at(1, i).y + (i ? 1 : -1) * (r + f);
        s.text(at(0, i).x, y, 'input', { tone: 'blue' });
        s.text(at(1, i).x, y, `tanh slope ${formatFixed(steepness(net.activation, value))}`, { tone: 'ink' });
    });
    ['error', 'signal'].forEach((word, i) =>
        s.text(at(2, 0).x, at(2, 0).y + r + (1 + 1.1 * i) * f, word, { tone: 'accent' }),
    );
}

function drawChange(s: Sketch, net: Net, nudge: Push): void {
    const index = weightIndex(net.sizes, nudge);
    const example = { ...net, labels: [net.label], points: net.values[0] ?? [] };
    const lossAt = (change: number): number =>
        meanLoss(
            example,
            net.weights.map((weight, i) => (i === index ? nudge.weight + change : weight)),
        );
    const plot = drawAxes(
        s,
        inset(s.area, 0, 0, 2 * s.font),
        { name: 'change in the weight', range: [-maxChange, maxChange], ticks: [-maxChange, 0, maxChange] },
        {
            name: 'change in the loss (calculated curve)',
            range: [-lossSpan, lossSpan],
            ticks: [-lossSpan, 0, lossSpan],
        },
    );
    plot.curve(() => 0, { tone: 'faint', dashed: true });
    plot.curve((change) => lossAt(change) - lossAt(0), { tone: 'ink' });
    if (Number.isNaN(net.loss)) return;
    const [change, effect] = [(net.weights[index] ?? 0) - nudge.weight, net.loss - lossAt(0)];
    s.circle(plot.at(0, 0), 4, { tone: 'ink', fill: 1 });
    if (change) s.arrow(plot.at(0, 0), plot.at(change, effect), { tone: effect < 0 ? 'green' : 'fault', stroke: 4 });
    const product = `gradient ${formatSigned(nudge.gradient)} × change ${formatSigned(change)} ≈ ${formatSigned(effect, 3)}`;
    s.text(s.width / 2, bottom(s.area) - 0.6 * s.font, product, titleStyle);
}

export function drawEdit(s: Sketch, net: Net): void {
    if (!s.has('edited')) drawFactors(s, net);
    else if (net.push) drawChange(s, net, net.push);
}
