<!-- Events and intervals along a time line. The first interval is measured against the limit. -->
<script lang="ts">
    import { textWidth } from '../stages/shared/geometry';
    import Label from './Label.svelte';
    import { linear, margin, originOf, playheadOf, stackMarks, type PlotProps, type Range } from './layout';
    import Mark from './Mark.svelte';
    import TimeAxis from './TimeAxis.svelte';

    let { data, panel, share, width, height, range, extent }: PlotProps & { range: Range; extent: Range } = $props();

    const names = $derived(panel.marks.length > 0 ? [...new Set(panel.marks.map(({ row }) => row))] : ['']);
    const origin = $derived(originOf(data));
    const xAfter = $derived(linear(range, extent));
    const xOf = (ns: number): number => xAfter(ns - origin);
    const playhead = $derived(playheadOf(data, share));
    const limitX = $derived(xAfter(panel.limit * 1e6));
    const top = $derived(panel.limitLabel || panel.spans.length > 0 ? margin.top : 4);
    const rowHeight = $derived((height - top - margin.bottom) / names.length);

    const rows = $derived(
        names.map((name, i) => {
            const events = panel.marks
                .flatMap(({ row, style }, k) =>
                    (row === name ? (data.series[k]?.atNs ?? []) : []).map((ns) => ({ ns, style })),
                )
                .sort((a, b) => a.ns - b.ns);
            const { pitch, places } = stackMarks(
                events.map(({ ns }) => xOf(ns)),
                rowHeight,
            );
            const pile = pitch * Math.max(0, ...places.map(({ level }) => level));
            const y = top + (i + 0.5) * rowHeight + pile / 2;
            const marks = places.map(({ x, level }, k) => ({
                ns: 0,
                style: '',
                ...events[k],
                x,
                y: y - level * pitch,
            }));
            return { name, y, marks, r: pitch * 0.44 };
        }),
    );
    const bandTop = $derived(Math.min((rows[0]?.y ?? 0) - 11, ...(rows[0]?.marks ?? []).map(({ y }) => y - 4)));
    const bandBottom = $derived((rows.at(-1)?.y ?? 0) + 11);

    /** The limit's label goes after that of the first span, or before it, or below the strip if there is no room. */
    const limitPlace = $derived.by(() => {
        const half = textWidth(panel.limitLabel, 13) / 2 + 2;
        const first = data.spans[0];
        const least = first ? xOf(first.fromNs) + textWidth(first.label, 13) + 12 + half : 0;
        const fits = least + half <= width && least - half <= limitX + 12;
        if (fits) return { x: Math.max(limitX, least), y: bandTop - 8 };
        const spanX = Math.max(limitX, half) + half + 12;
        const swaps = spanX + textWidth(first?.label ?? '', 13) <= width;
        return swaps ? { x: limitX, y: bandTop - 8, spanX } : { x: limitX, y: bandBottom + 17 };
    });
</script>

{#each rows as { name, y } (name)}
    <text x="0" y={y + 4}>{name}</text>
    <path class="axis" d="M{extent[0]} {y}H{width - margin.side}" />
{/each}
{#each share > 0 ? data.spans : [] as { fromNs, toNs, label }, i (i)}
    {@const [from, to] = [xOf(fromNs), xOf(Math.min(toNs, playhead))]}
    {@const text = playhead >= toNs ? label : ''}
    {#if to >= from && i === 0}
        <rect
            class={panel.limitLabel ? 'within' : 'phase'}
            x={from}
            y={bandTop}
            width={to - from}
            height={bandBottom - bandTop}
        />
        {#if panel.limitLabel && !panel.atLeast && to > limitX}
            <rect class="excess" x={limitX} y={bandTop} width={to - limitX} height={bandBottom - bandTop} />
        {/if}
        <Label {text} x={(limitPlace.spanX ?? from) + textWidth(label, 13) / 2} y={bandTop - 8} {width} />
    {:else if to >= from}
        <path class="bracket" d="M{from} {bandBottom + 1}v4H{to}v-4" />
        {#if limitPlace.y < bandTop}<Label {text} x={(from + to) / 2} y={bandBottom + 17} {width} />{/if}
    {/if}
{/each}
{#if panel.limitLabel}
    <path class="limit" d="M{limitX} {bandTop - 4}V{bandBottom + 5}" />
    <Label text={panel.limitLabel} x={limitPlace.x} y={limitPlace.y} {width} tone="limit-label" />
{:else if data.spans.length < 2}
    <TimeAxis endNs={range[1]} xOf={xAfter} y={height - 3} {width} />
{/if}
{#each share > 0 ? rows : [] as { name, marks, r } (name)}
    {#each marks.filter(({ ns }) => ns <= playhead) as { x, y, style }, i (i)}<Mark {x} {y} {r} {style} />{/each}
{/each}
