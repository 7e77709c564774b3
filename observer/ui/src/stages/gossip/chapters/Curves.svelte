<!-- Plots the number of informed nodes after each round, with one curve for each way to gossip. -->
<script lang="ts">
    import type { Box } from '../../shared/scale';

    interface Props {
        curves: { name: string; color: string; counts: number[] }[];
        total: number;
        box: Box;
        font: number;
    }

    let { curves, total, box, font }: Props = $props();
    const rounds = $derived(Math.max(14, ...curves.map(({ counts }) => counts.length)));
    const x = (round: number): number => box.x + font * 2 + ((box.w - font * 2.5) * round) / rounds;
    const y = (count: number): number => box.y + font * 1.4 + (box.h - font * 2.7) * (1 - count / Math.max(1, total));
</script>

<text x={x(0)} y={box.y + font * 0.8}>Informed nodes after each round</text>
{#each [0, total] as count, i (i)}
    <path d="M{x(0)} {y(count)}H{x(rounds)}" stroke="var(--line-2)" />
    <text x={x(0) - 8} y={y(count) + font * 0.35} text-anchor="end">{count}</text>
{/each}
{#each { length: Math.floor(rounds / 2) }, i (i)}
    <text x={x(2 * i + 2)} y={box.y + box.h} text-anchor="middle">{2 * i + 2}</text>
{/each}
{#each curves as { name, color, counts }, i (i)}
    <path
        d="M{counts.map((count, round) => `${x(round)} ${y(count)}`).join('L')}"
        fill="none"
        stroke={color}
        stroke-width="2.5"
    />
    {#each counts as count, round (round)}<circle cx={x(round)} cy={y(count)} r={font * 0.22} fill={color} />{/each}
    <text
        class="halo"
        data-subject="curves"
        style:fill={color}
        font-weight="500"
        x={x(rounds)}
        y={y(0) - font * (3.1 - 1.25 * i)}
        text-anchor="end">{name}{counts.at(-1) === total ? `: ${counts.length - 1} rounds` : ''}</text
    >
{/each}
