<!-- One event in an evidence panel. Each outcome has its own shape, so that color is never the only signal. -->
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
    <path d="M{x} {y - r * 1.2}L{x + r * 1.2} {y}L{x} {y + r * 1.2}L{x - r * 1.2} {y}z" fill="var(--fault)" />
{:else if style === 'waiting'}
    <circle cx={x} cy={y} r={r * 0.85} fill="var(--bg-2)" stroke="var(--k-request)" stroke-width={r / 2.6} />
{:else}
    <circle cx={x} cy={y} {r} fill={style === 'request' ? 'var(--k-request)' : 'var(--k-data)'} />
{/if}
