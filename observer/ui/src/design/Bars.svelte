<!-- Readings as bars, drawn against their limit. -->
<script lang="ts">
    import { textWidth } from '../stages/shared/geometry';
    import Label from './Label.svelte';
    import { breaksLimit, linear, margin, type PlotProps } from './layout';

    let { data, panel, share, width, height }: PlotProps = $props();

    const widest = (texts: string[]): number => Math.max(0, ...texts.map((text) => textWidth(text, 13)));
    const values = $derived([0, panel.limit, ...data.bars.map(({ value }) => value)]);
    const left = $derived(
        margin.side + widest(panel.bars.map(({ label }) => label)) + widest(data.bars.map(({ text }) => text)) + 20,
    );
    const xOf = $derived(linear([Math.min(...values), Math.max(...values)], [left, width - margin.side - 6]));
    const pitch = $derived(Math.min(26, (height - margin.top) / panel.bars.length));
    const top = $derived((margin.top + height - pitch * panel.bars.length) / 2);
</script>

{#snippet bar(tone: string, from: number, to: number, y: number)}
    <rect class={tone} x={xOf(Math.min(from, to))} {y} width={Math.abs(xOf(to) - xOf(from))} height={pitch - 4} />
{/snippet}

{#each panel.bars as { label }, i (i)}
    {@const y = top + i * pitch}
    {@const reading = data.bars.find((one) => one.label === label)}
    <text x={margin.side} y={y + pitch / 2 + 2}>{label}</text>
    <path class="axis" d="M{xOf(0)} {y}v{pitch - 4}" />
    {#if reading && share > i / panel.bars.length}
        <text x={left - 8} y={y + pitch / 2 + 2} text-anchor="end">{reading.text}</text>
        {@render bar(panel.limitLabel && !breaksLimit(panel, reading.value) ? 'within' : 'plain', 0, reading.value, y)}
        {#if breaksLimit(panel, reading.value)}
            {@render bar(panel.atLeast ? 'shortfall' : 'excess', panel.limit, reading.value, y)}
        {/if}
    {/if}
{/each}
{#if panel.limitLabel}
    <path class="limit" d="M{xOf(panel.limit)} {top - 3}v{pitch * panel.bars.length + 2}" />
    <Label text={panel.limitLabel} x={xOf(panel.limit)} y={top - 7} {width} tone="limit-label" />
{/if}
