<!-- A histogram of one measurement over many simulated runs. It can also mark the result of the current run. -->
<script lang="ts">
    import { clamp } from './geometry';
    import type { Box } from './scale';

    interface Props {
        title: string;
        unit: string; // The title of the horizontal axis.
        results: readonly number[];
        own?: number | undefined; // The result of the current run.
        min: number;
        max: number; // The last bar also counts all larger results.
        step?: number; // The range of results in one bar. Above 1, the labels mark the bars' upper limits.
        fullHeight?: number; // The count that fills the chart, so that several charts can share a scale.
        box: Box;
        font: number;
    }
    let { title, unit, results, own, min, max, step = 1, fullHeight = 1, box, font }: Props = $props();

    const barIndex = (value: number): number => Math.ceil((clamp(min, value, max) - min) / step);
    const counts = $derived(
        Array.from({ length: barIndex(max) + 1 }, (_, i) => results.filter((value) => barIndex(value) === i).length),
    );
    const ownBar = $derived(own === undefined ? -1 : barIndex(own));
    const left = $derived(box.x + font * 1.2);
    const right = $derived(box.x + box.w);
    const pitch = $derived((right - left) / counts.length);
    const labelEvery = $derived(Math.ceil((font * 0.65 * String(max).length + 3) / pitch));
    const baseline = $derived(box.y + box.h - font * 2.6);
    const pixelsPerRun = $derived(Math.max(0, box.h - font * 6.4) / Math.max(fullHeight, ...counts));
    const barCenter = (i: number): number => left + (i + 0.5) * pitch;
    const isLeft = $derived(ownBar < counts.length / 2);
    const overflows = $derived([...results, own ?? 0].some((value) => value > max));
    const source = $derived(`${results.length} runs simulated in advance`);
</script>

<g class="trials" font-size={Math.max(12, font * 0.85)}>
    <text class="title" x={box.x} y={box.y + font} font-size={font}>{title}</text>
    <text x={box.x} y={box.y + font * 2.2}>{box.w > font * 19 ? `Results of ${source}` : source}</text>
    <path class="axis" d={`M${left} ${baseline}H${right}`} />
    <text transform={`translate(${box.x + font * 0.7} ${baseline - 2}) rotate(-90)`}>runs</text>
    <!-- The axis title shares a line with the mark of the current run, so it takes the other side. -->
    <text x={isLeft ? right : left} y={baseline + font * 1.5 + 10} text-anchor={isLeft ? 'end' : 'start'}>{unit}</text>
    {#each counts as count, i (i)}
        {@const [x, height] = [barCenter(i), count * pixelsPerRun]}
        {#if count > 0}
            <rect class:own={i === ownBar} x={x - pitch * 0.4} y={baseline - height} width={pitch * 0.8} {height} />
            <text {x} y={baseline - height - 4} text-anchor="middle">{count}</text>
        {/if}
        {#if i % labelEvery === 0}
            <text class="title" x={step > 1 ? x + pitch / 2 : x} y={baseline + font * 1.1} text-anchor="middle"
                >{min + i * step}{overflows && i === counts.length - 1 ? '+' : ''}</text
            >
        {/if}
    {/each}
    {#if ownBar >= 0}{@const labelsRight = isLeft
            ? barCenter(ownBar) < left + font * 6
            : barCenter(ownBar) < right - font * 6}

        <path class="own" d={`M${barCenter(ownBar)} ${baseline + font * 1.5}l6 10h-12Z`} />
        <text
            class="own"
            x={barCenter(ownBar) + (labelsRight ? 10 : -10)}
            y={baseline + font * 1.5 + 10}
            text-anchor={labelsRight ? 'start' : 'end'}>this run: {own}</text
        >
    {/if}
</g>

<style>
    .trials .title {
        fill: var(--ink);
        font-weight: 500;
    }
    .axis {
        stroke: var(--line-2);
    }
    rect {
        fill: var(--edge);
    }
    .trials .own {
        fill: var(--brass);
    }
</style>
