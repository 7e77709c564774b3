<!-- A quantity over time, drawn against its limit. A field gives one point for each event, and a count gives an area. -->
<script lang="ts">
    import Label from './Label.svelte';
    import { breaksLimit, linear, margin, playheadOf, type PlotProps, type Range } from './layout';
    import Mark from './Mark.svelte';
    import TimeAxis from './TimeAxis.svelte';

    let { data, panel, share, width, height, extent }: PlotProps & { extent: Range } = $props();

    const atNs = $derived(data.series[0]?.atNs ?? []);
    const values = $derived(data.series[0]?.values ?? []);
    const bottom = $derived(height - margin.bottom);
    const xOf = $derived(linear([data.fromNs, data.toNs], extent));
    const yOf = $derived(linear([Math.min(0, ...values), Math.max(panel.limit, ...values)], [bottom, margin.top]));
    const playhead = $derived(playheadOf(data, share));
    const points = $derived(
        atNs.flatMap((ns, i) => (share > 0 && ns <= playhead ? [{ x: xOf(ns), value: values[i] ?? 0 }] : [])),
    );

    function areaAbove(floor: number): string {
        const steps = points.map(({ x, value }) => `H${x}V${yOf(Math.max(floor, value))}`);
        return `M${extent[0]} ${yOf(floor)}${steps.join('')}H${xOf(playhead)}V${yOf(floor)}z`;
    }
</script>

{#each data.spans.filter(({ fromNs }) => fromNs < playhead) as { fromNs, toNs, label }, i (i)}
    <rect class="phase" x={xOf(fromNs)} y="2" width={xOf(toNs) - xOf(fromNs)} height={bottom - 2} />
    <Label text={label} x={(xOf(fromNs) + xOf(toNs)) / 2} y={15} {width} tone="tick" />
{/each}
<path class="axis" d="M{extent[0]} {yOf(0)}H{width - margin.side}" />
{#if panel.field}
    {#each points as { x, value }, i (i)}
        <Mark
            {x}
            y={yOf(value)}
            r={points.length > 30 ? 2.6 : 4.5}
            style={breaksLimit(panel, value) ? 'bad' : (panel.marks[0]?.style ?? '')}
        />
    {/each}
{:else}
    <path class="within" d={areaAbove(0)} />
    {#if panel.limitLabel && !panel.atLeast}<path class="excess" d={areaAbove(panel.limit)} />{/if}
{/if}
{#if panel.limitLabel}
    <path class="limit" d="M{extent[0]} {yOf(panel.limit)}H{width - margin.side}" />
    <text class="limit-label" x={margin.side} y={yOf(panel.limit) - 6}>{panel.limitLabel}</text>
{/if}
<TimeAxis endNs={data.toNs - data.fromNs} xOf={(ns) => xOf(data.fromNs + ns)} y={height - 3} {width} />
