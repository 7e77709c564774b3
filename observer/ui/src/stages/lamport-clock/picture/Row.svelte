<!-- A titled row of cards below the diagram, such as a sorted log or a queue. -->
<script lang="ts">
    import { textWidth } from '../../shared/geometry';
    import type { Box } from './diagram';
    import type { CardRow } from './rows';

    let { row, box, small }: { row: CardRow; box: Box; small: boolean } = $props();
    const font = $derived(small ? 12 : Math.min(19, Math.max(15, box.height / 5)));
    const head = $derived(font * 1.5);
    const lines = $derived(Math.max(1, Math.ceil(row.cards.length / row.columns)));
    const pitch = $derived(Math.min((box.height - head - (small ? 3 : 0)) / lines, small ? 48 : 88));
    const step = $derived((box.width + 6) / row.columns);
    const height = $derived(pitch - (small ? 4 : 12));

    /** A crowded log has room only for each timestamp's number. */
    const fitDetail = (detail: string): string =>
        row.columns > 4 && textWidth(detail, font) > step ? detail.replace(/^timestamp /, '') : detail;
</script>

<g transform={`translate(${box.x} ${box.y})`} font-size={font}>
    <text y={font}>{row.title}</text>
    {#if row.verdict}
        {@const { text, reason } = row.verdict}
        {@const explains = reason && textWidth(`${row.title} ${text} ${reason}`, font) < box.width}
        <text class="outcome" class:ok={row.verdict.ok} x={box.width} y={font}
            >{row.verdict.ok ? '✓' : '✗'}
            {explains ? `${text}: ${reason}` : text}</text
        >
    {/if}
    {#each row.cards as card, i (i)}
        <g
            class="card"
            class:strong={card.strong}
            style:color={card.color}
            transform={`translate(${(i % row.columns) * step} ${head + Math.floor(i / row.columns) * pitch})`}
        >
            {#if card.length !== undefined}
                <text class="bar-label" y={height / 2 + font * 0.36}>{card.text}</text>
                <rect class="bar" x={font * 11} width={card.length * (box.width - font * 11)} {height} />
            {:else}
                <rect width={step - 6} {height} rx="5" />
                <text class="text" x={step / 2 - 3} y={height / 2 + font * (card.detail ? -0.18 : 0.36)}
                    >{card.text}</text
                >
                {#if card.detail}<text class="detail" x={step / 2 - 3} y={height / 2 + font * 0.95}
                        >{fitDetail(card.detail)}</text
                    >{/if}
            {/if}
        </g>
    {/each}
</g>

<style>
    g .outcome {
        fill: var(--fault);
        font-weight: 500;
        text-anchor: end;
    }
    g .outcome.ok {
        fill: var(--ok);
    }
    rect {
        fill: var(--bg-2);
        stroke: currentColor;
        stroke-width: 1.5;
    }
    .card text {
        text-anchor: middle;
    }
    .card .text {
        fill: var(--ink);
        font-weight: 500;
    }
    .card .detail {
        fill: currentColor;
    }
    .card .bar-label {
        fill: currentColor;
        text-anchor: start;
    }
    .bar,
    .strong rect {
        fill: currentColor;
    }
    .card.strong text {
        fill: var(--bg-1);
    }
</style>
