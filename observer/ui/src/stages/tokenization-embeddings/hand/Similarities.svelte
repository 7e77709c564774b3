<!-- The cosine similarity of C's token to the other two at each stage, beside a baseline of unrelated words. -->
<script lang="ts">
    import type { Comparison } from '../../../wire/gen/distilbert_pb';
    import { fixed, quoted } from '../../shared/real-model/model';
    import { followed, HUES, NAMES, similarityText, STAGES } from './comparison';

    let { comparison }: { comparison: Comparison } = $props();

    const [TOP, BOTTOM, LINE] = [8, 164, 17];
    let width = $state(600);
    const isNarrow = $derived(width < 500);
    const left = $derived(isNarrow ? 62 : 130);
    const lines = $derived([
        ...[comparison.cToA, comparison.cToB].map((values, i) => {
            const word = isNarrow ? '' : ` ${quoted(followed(comparison.texts[i])?.text.slice(0, 10) ?? '')}`;
            return { name: `to ${NAMES[i]}${word}`, values, hue: HUES[i], dashes: i ? '7 3' : '' };
        }),
        {
            name: isNarrow ? 'unrelated' : 'to unrelated words',
            values: comparison.baseline,
            hue: 'var(--ink-3)',
            dashes: '2 3',
        },
    ]);
    const lowest = $derived(Math.min(0, ...lines.flatMap(({ values }) => values)));
    const x = (stage: number): number => left + ((stage + 0.5) * (width - left)) / STAGES.length;
    const y = (similarity: number): number => TOP + ((1 - similarity) / (1 - lowest)) * (BOTTOM - TOP);
    const shortened = (stage: string): string => stage.replace(/^(table|layer) /, '').replace('position', 'pos');
    const summary = $derived(lines.map(({ name, values }) => `${name}: ${values.map(similarityText).join(', ')}`));
</script>

<div bind:clientWidth={width}>
    <svg width="100%" height={BOTTOM + 4 * LINE + 6} role="img" aria-label="Similarity of C {summary.join('; ')}">
        {#each [0, 0.5, 1] as tick (tick)}
            <line x1={left} x2={width} y1={y(tick)} y2={y(tick)} />
            <text class="axis" x={left - 6} y={y(tick) + 4}>{fixed(tick, 1)}</text>
        {/each}
        <text class="middle" transform="translate({left - 36} {(TOP + BOTTOM) / 2}) rotate(-90)">cosine similarity</text
        >
        {#each STAGES as stage, i (stage)}
            <text class="middle" x={x(i)} y={BOTTOM + LINE}>{isNarrow ? shortened(stage) : stage}</text>
        {/each}
        {#each lines as { name, values, hue, dashes }, row (row)}
            <g style:color={hue}>
                <polyline
                    points={values.map((value, i) => `${x(i)},${y(value)}`).join(' ')}
                    stroke-dasharray={dashes}
                />
                <text class="axis" x={left - 6} y={BOTTOM + (row + 2) * LINE}>{name}</text>
                {#each values as value, i (i)}
                    <circle cx={x(i)} cy={y(value)} r={4.5 - 1.3 * row} />
                    <text class="middle" x={x(i)} y={BOTTOM + (row + 2) * LINE}>{similarityText(value)}</text>
                {/each}
            </g>
        {/each}
    </svg>
</div>

<style>
    svg {
        display: block;
        color: var(--ink-2);
        fill: currentColor;
        font: 400 13px var(--cond);
    }
    g {
        fill: currentColor;
    }
    line {
        stroke: var(--line);
    }
    polyline {
        fill: none;
        stroke: currentColor;
        stroke-width: 2;
    }
    .axis {
        text-anchor: end;
    }
    .middle {
        text-anchor: middle;
    }
</style>
