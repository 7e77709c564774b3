<!-- Draws a timeline of one database outage. It compares services that use a bulkhead with services that use a circuit
     breaker. -->
<script lang="ts">
    import { crossPath, type Box, type Scale } from '../../shared/scale';
    import type { Chains, Mark } from '../breaker';

    interface Props {
        state: Chains;
        box: Box;
        scale: Scale;
        at: number;
        of: 'views' | 'calls';
        hasAxis: boolean;
    }
    let { state: s, box, scale, at, of, hasAxis }: Props = $props();

    const { unit, font } = $derived(scale);
    const firstMarkTime = (kind: Mark['kind']): number | undefined =>
        s.stats[1]?.marks.find((m) => m.kind === kind)?.at;
    const opened = $derived(firstMarkTime('open'));
    const until = $derived(firstMarkTime('half-open') ?? at);
    const left = $derived(box.x + font * 4.8);
    const x = (ns: number): number =>
        left + ((box.x + box.w - left) * (ns - s.outageAt)) / Math.max(1, until - s.outageAt);
    const pitch = $derived((box.h - font * 5) / 2);
    const rows = $derived(
        ['bulkhead', 'breaker'].map((name, chain) => ({
            name,
            y: box.y + font * 2 + chain * pitch,
            marks: (s.stats[chain]?.marks ?? []).filter(
                (m) => m.at < until && (of === 'calls' ? m.kind === 'call' : m.kind === 'view' || m.kind === 'failed'),
            ),
        })),
    );
    const failed = $derived(rows.map(({ marks }) => marks.filter((m) => m.kind === 'failed').length));
    const high = $derived(pitch - font * (unit > 1.4 ? 2.5 : 1.6));
</script>

<text
    class="strong"
    data-subject={of === 'views' ? 'timeline' : 'load'}
    x={left}
    y={box.y + font * 1.1}
    font-size={font * 1.2}
    >{of === 'views' ? 'Page views' : 'Calls to the hung database'}
    <tspan class="soft" font-size={font - 1}>(one bar each)</tspan></text
>
{#each rows as { name, y, marks }, chain (name)}
    {@const top = y + font * 1.3}
    {@const lost = failed[chain] ?? 0}
    <text class="strong" x={box.x} y={top + high / 2 + font * 0.35} font-size={font}>{name}</text>
    {#if chain === 1 && opened !== undefined}
        <rect class="band" x={x(opened)} {y} width={x(until) - x(opened)} height={high + font * 1.3} />
        <text class="note" x={x(until) - 6} y={y + font} font-size={font} text-anchor="end"
            >breaker is open{of === 'calls' ? ': no calls' : ''}</text
        >
    {/if}
    {#if of === 'views'}
        <text class={lost > 0 ? 'bad' : 'strong'} x={left} y={y + font} font-size={font}>{lost} failed</text>
    {/if}
    <path class="wire" d="M{left} {top + high}H{x(until)}" />
    {#each marks as mark, i (i)}
        <rect
            class={mark.kind === 'view' ? 'view' : mark.kind === 'call' ? 'purchase' : 'lost'}
            x={x(mark.at)}
            y={mark.kind === 'failed' ? top + high * 0.6 : top}
            width={2 * unit}
            height={mark.kind === 'failed' ? high * 0.4 : high}
        />
        {#if mark.kind === 'failed'}<path
                class="cross"
                d={crossPath({ x: x(mark.at) + unit, y: top + high * 0.35 }, 1.8 * unit)}
            />{/if}
    {/each}
{/each}
{#if hasAxis}
    {@const y = box.y + box.h - font * 2}
    {#each { length: Math.min(8, Math.floor((until - s.outageAt) / 1e9) + 1) }, second (second)}
        <text x={x(s.outageAt + second * 1e9)} {y} font-size={font - 1} text-anchor="middle">{second} s</text>
    {/each}
    <text class="soft" x={(left + x(until)) / 2} y={y + font * 1.4} font-size={font - 1} text-anchor="middle"
        >time since the database hung</text
    >
{/if}
