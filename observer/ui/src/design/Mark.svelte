<!-- One event in an evidence panel. Each style has its own shape, so that color is never the only signal. -->
<script lang="ts">
    let { x, y, r, style }: { x: number; y: number; r: number; style: string } = $props();
</script>

{#if style === 'lost'}
    <path
        d="M{x - r} {y - r}l{2 * r} {2 * r}m0 {-2 * r}l{-2 * r} {2 * r}"
        stroke="var(--fault)"
        stroke-width={r / 2.4}
    />
{:else if style === 'bad'}
    <circle cx={x} cy={y} r={r * 0.85} fill="var(--fault-bg)" stroke="var(--fault)" stroke-width={r / 2.6} />
{:else if style === 'waiting'}
    <rect x={x - r * 0.9} y={y - r * 0.9} width={r * 1.8} height={r * 1.8} fill="var(--k-request)" />
{:else if style === 'request'}
    <path d="M{x} {y - r * 1.2}L{x + r * 1.2} {y}L{x} {y + r * 1.2}L{x - r * 1.2} {y}z" fill="var(--k-request)" />
{:else}
    <circle cx={x} cy={y} {r} fill="var(--k-data)" />
{/if}
