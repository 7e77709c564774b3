<!-- Draws tokens around the selected word, with more similar tokens closer to it. The most similar tokens have labels,
     and other frequent tokens are dots. -->
<script lang="ts">
    import { formatFixed } from '../shared/sketch/sketch';
    import { positionOnSimilarityMap } from './layout';
    import type { SimilarTokens } from './tokenization';

    let { near, width, height }: { near: SimilarTokens; width: number; height: number } = $props();
    const small = $derived(width < 500);
    const named = $derived(
        near.labels.map((word, i) => {
            const similarity = near.words.find(([w]) => w === word)?.[1] ?? 0;
            return {
                word,
                similarity,
                ...positionOnSimilarityMap(
                    i,
                    similarity,
                    width,
                    height,
                    near.labels.length % 3 === 0 ? near.labels.length + 1 : near.labels.length,
                ),
            };
        }),
    );
    // The frequent tokens can include the word itself and its labeled neighbors, which are already drawn.
    const weakest = $derived(Math.min(...named.map((n) => n.similarity)));
    const dots = $derived(
        near.others
            .filter((similarity) => similarity < weakest)
            .map((similarity, i) => positionOnSimilarityMap(i + 0.5, similarity, width, height))
            .filter((d) => d.x > 0 && d.x < width && d.y > 34 && d.y < height - 20),
    );
</script>

<text class="qq" y="12" font-size="12">Closer means more similar. The ring marks a cosine of 0.5.</text>
<text class="qq" y={height - 4} font-size="12">This lab subtracts the average embedding from each vector.</text>
<text class="qq" y="28" font-size="12">Gray dots are other frequent tokens.</text>
<circle class="ring" cx={width / 2} cy={height / 2} r={positionOnSimilarityMap(0, 0.5, width, height).x - width / 2} />
{#each dots as d, i (i)}<circle class="dot" cx={d.x} cy={d.y} r="1.6" />{/each}
{#each named as n (n.word)}
    <path d={`M${width / 2} ${height / 2}L${n.x} ${n.y}`} />
    <circle cx={n.x} cy={n.y} r="4" />
    <text class="word halo" x={n.x} y={n.y + (n.y > height / 2 + 1 ? 18 : -8)} text-anchor="middle" font-size="14"
        >{n.word}{#if !small}<tspan class="much" dx="5" font-size="11">{formatFixed(n.similarity)}</tspan>{/if}</text
    >
{/each}
<ellipse cx={width / 2} cy={height / 2} rx="40" ry="18" />
<text class="in" x={width / 2} y={height / 2 + 5} text-anchor="middle" font-size="14">{near.word}</text>

<style>
    circle {
        fill: var(--brass-g);
    }
    .ring {
        fill: none;
        stroke: var(--line-2);
        stroke-dasharray: 2 4;
    }
    .dot {
        fill: var(--edge);
    }
    path {
        stroke: var(--brass-g);
        stroke-width: 1.5;
    }
    ellipse {
        fill: var(--ink);
    }
    .word {
        fill: var(--ink);
        font-weight: 500;
    }
    .much {
        fill: var(--brass);
        font-family: var(--mono);
        font-weight: 400;
    }
    .qq {
        fill: var(--ink-2);
    }
    .in {
        fill: var(--bg-0);
        font-weight: 500;
    }
</style>
