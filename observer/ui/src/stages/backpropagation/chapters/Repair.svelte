<!-- The pictures of the design problem: the gradient that reached each layer, and what the network learned. -->
<script module lang="ts">
    export const parts = ['outcome'];
</script>

<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import { bottom, inset, sliceRows, type Sketch } from '../../shared/sketch/sketch';
    import Sketched from '../../shared/sketch/Sketched.svelte';
    import type { Backpropagation, Net } from '../backpropagation';
    import { drawBoundary, drawLosses, drawNeurons } from '../picture/sandbox';

    const props: PictureProps<Backpropagation> = $props();

    const formatGradient = (size: number): string =>
        size < 1e-5 ? '≈ 0' : size > 1000 ? '> 1000' : String(Number(size.toPrecision(1)));

    function drawGradients(s: Sketch, net: Net): void {
        const f = s.font;
        const network = inset(sliceRows(s.area, 0, 0.66), 0, 0, 1.6 * f);
        const x = drawNeurons(s, net, network);
        s.text(s.width / 2, bottom(network) + 0.7 * f, 'Each tile shows where a neuron’s sum is positive (green).');
        const chart = inset(sliceRows(s.area, 0.66, 1), 1.4 * f, 0, 1.5 * f);
        s.text(s.width / 2, bottom(s.area) - 0.5 * f, '← The average gradient that reached each layer', {
            tone: 'accent',
            bold: true,
        });
        const sizes = net.gradientTotals.map((total) => total / net.reportedSteps);
        if (!sizes.every(Number.isFinite)) return;
        sizes.forEach((size, i) => {
            const height = 1 + (chart.height * size) / (Math.max(...sizes) || 1);
            const y = bottom(chart) - height;
            s.rect({ x: x(i + 1) - f, y, width: 2 * f, height }, { tone: 'accent', fill: 0.8, stroke: 0 });
            s.text(x(i + 1), y - 0.7 * f, formatGradient(size), { tone: 'ink' });
        });
    }

    function draw(s: Sketch): void {
        const [net] = Object.values(props.state.nets);
        if (!net?.points.length) return;
        if (!s.has('outcome')) return drawGradients(s, net);
        const plane = inset(sliceRows(s.area, 0, 0.6), 1.7 * s.font, 0, 0);
        const isTraining = props.at < (props.end?.()?.at ?? 0);
        drawBoundary(s, net, inset(plane, 0, Math.max(0, plane.width / 2 - 0.9 * plane.height)), isTraining);
        drawLosses(s, net, sliceRows(s.area, 0.61, 1));
    }
</script>

<Sketched {props} {draw} />
