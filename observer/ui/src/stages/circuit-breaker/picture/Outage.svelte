<!-- Draws the page views and the database calls of one chain during the first seconds of the latest outage. -->
<script lang="ts">
    import type { Box } from '../../shared/scale';
    import type { Chains } from '../breaker';

    let { state: s, box, font }: { state: Chains; box: Box; font: number } = $props();
    const spanNs = 2.6e9;

    const marks = $derived((s.stats[0]?.marks ?? []).filter(({ at }) => s.outageAt > 0 && at - s.outageAt < spanNs));
    const rows = $derived([
        {
            title: 'page views in the last outage (tall bars failed)',
            bars: marks.filter(({ kind }) => kind === 'view' || kind === 'failed'),
        },
        { title: 'database calls in the last outage', bars: marks.filter(({ kind }) => kind === 'call') },
    ]);
    const x = (elapsedNs: number): number => box.x + (box.w * elapsedNs) / spanNs;
</script>

{#each rows as { title, bars }, row (row)}
    {@const baseline = box.y + font * (2.8 + 3.2 * row)}
    <text x={box.x} y={baseline - font * 1.8} font-size={font}>{title}</text>
    <path class="wire" d="M{box.x} {baseline}h{box.w}" />
    {#each bars as { kind, at }, i (i)}
        {@const height = font * (kind === 'view' ? 0.7 : 1.4)}
        <rect
            class={kind === 'view' ? 'view' : kind === 'call' ? 'purchase' : 'lost'}
            x={x(at - s.outageAt)}
            y={baseline - height}
            width={font / 5}
            {height}
        />
    {/each}
{/each}
{#each [0, 1, 2] as second (second)}
    <text class="soft" x={x(second * 1e9)} y={box.y + font * 7.1} font-size={font - 1} text-anchor="middle"
        >{second} s</text
    >
{/each}
