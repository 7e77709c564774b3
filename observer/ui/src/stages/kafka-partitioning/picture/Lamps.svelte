<!-- A line of lamps. Under each one are its commands, in the order in which the consumers applied them. -->
<script lang="ts">
    import { lampAt, type Box } from '../layout';
    import type { Lamp } from '../scene';

    interface Props {
        lamps: readonly Lamp[];
        box: Box;
        title: string;
        when?: 'now' | 'before'; // if two experiments are compared
        colorOf: (key: string) => string;
        small: boolean;
    }

    let { lamps, box, title, when, colorOf, small }: Props = $props();
    const size = $derived(small ? 12 : 15);
    const words = $derived(when ? [`${when}:`, title] : [title]);
</script>

<g
    class="lamps"
    opacity={when === 'before' ? 0.6 : 1}
    font-size={size}
    data-on={lamps.filter((lamp) => lamp.on).length}
>
    {#each words as word, i (i)}
        <text class="title" x={box.x} y={lampAt(box, 0, 1).y + 5 + i * (size + 3)} font-size={small ? 12 : 15}
            >{word}</text
        >
    {/each}
    {#each lamps as lamp, i (lamp.key)}
        {@const { x, y, r, width } = lampAt(box, i, lamps.length)}
        {@const bulb = x - width / 2 + r + 4}
        <g class="lamp" class:on={lamp.on} class:wrong={lamp.wrong} data-lamp={lamp.key}>
            {#if lamp.on}<circle class="glow" cx={bulb} cy={y} r={r * 1.15} />{/if}
            <path
                class="bulb"
                transform="translate({bulb} {y}) scale({r / 10})"
                d="M-3.5 6C-4 3-7.5 1.5-7.5-3a7.5 7.5 0 1 1 15 0c0 4.5-3.5 6-4 9zM-3 8.5h6M-2 11h4"
            />
            <text x={bulb + r * 1.2 + 2} y={y + 4} style:fill={colorOf(lamp.key)}>{lamp.key.slice(0, 8)}</text>
            <text class="applied" x={bulb - r * 0.7} y={y + r + size + 3}
                >{lamp.applied.map((value) => value.slice(0, 4)).join(', then ')}</text
            >
        </g>
    {/each}
</g>

<style>
    .lamps .title {
        fill: var(--ink);
        font-weight: 500;
    }
    .lamp text {
        font-family: var(--cond);
        font-weight: 500;
    }
    .bulb {
        fill: var(--bg-0);
        stroke: var(--edge);
        stroke-width: 1.5;
        stroke-linecap: round;
        vector-effect: non-scaling-stroke;
    }
    .on .bulb {
        fill: #ffd84d;
        stroke: var(--brass-g);
    }
    .glow {
        fill: #ffd84d;
        opacity: 0.22;
    }
    .lamp.wrong .applied {
        fill: var(--fault);
    }
    .wrong .bulb {
        stroke: var(--fault);
        stroke-width: 2.5;
    }
</style>
