<!-- The CAP triangle. Each side is a design, labeled with the response that it gave to the isolated client. -->
<script lang="ts">
    import { Way } from '../../../wire/gen/cap_pb';
    import type { Cap } from '../cap';

    let {
        state: s,
        width,
        height,
        designs,
    }: { state: Cap; width: number; height: number; designs: boolean } = $props();

    const k = $derived(Math.max(0.93, Math.min(width / 390, height / 400, 1.8)));
    const corners = [
        { letter: 'C', x: 120, y: -85, top: -184, lines: ['Consistency', 'Replicas act as one', '(linearizability).'] },
        {
            letter: 'A',
            x: -120,
            y: -85,
            top: -184,
            lines: ['Availability', 'Every running replica', 'serves every request.'],
        },
        {
            letter: 'P',
            x: 0,
            y: 115,
            top: 146,
            lines: ['Partition tolerance', 'The system copes with lost messages.'],
        },
    ];
    const sides = [
        { name: 'CP', way: Way.SURE, x: 120 },
        { name: 'AP', way: Way.ALWAYS, x: -120 },
    ];

    function describeLastRead(way: Way): string[] {
        const members = s.stores.find((store) => store.mode === way)?.members ?? [];
        const read = s.requests.findLast((t) => !t.isWrite && members.includes(t.replica));
        if (!read) return [];
        return [
            `${s.clientNames[read.client] ?? ''} got`,
            read.refused ? 'an error' : read.stale ? 'a stale read' : 'the value',
        ];
    }
</script>

<g class="theorem" transform={`translate(${width / 2} ${height / 2}) scale(${k})`} text-anchor="middle" font-size="14">
    <path class:excluded={designs} d="M-120 -85H120" />
    {#each sides as { name, way, x } (name)}
        <path class:design={designs} d={`M${x} -85L0 115`} />
        {#if designs}
            <text class="name" {x} y="30" font-size="26">{name}</text>
            {#each describeLastRead(way) as line, i (i)}<text {x} y={52 + 18 * i}>{line}</text>{/each}
        {/if}
    {/each}
    {#if designs}
        <text class="bad" y="-95" font-size="20">A and C</text>
        <text class="bad" y="-63">only while there is</text>
        <text class="bad" y="-46">no partition</text>
    {:else}
        <text class="bad" y="-44" font-size="17">During a partition,</text>
        <text class="bad" y="-22" font-size="17">give up A or C.</text>
    {/if}
    {#each corners as { letter, x, y, top, lines } (letter)}
        <circle cx={x} cy={y} r="27" />
        <text class="strong" {x} y={y + 9} font-size="26">{letter}</text>
        <text class="strong" {x} y={top + 20} font-size="17">{lines[0]}</text>
        {#each lines.slice(1) as line, i (i)}<text {x} y={top + 40 + 18 * i}>{line}</text>{/each}
    {/each}
</g>

<style>
    path {
        stroke: var(--edge);
        stroke-width: 2;
    }
    .design {
        stroke: var(--brass-g);
        stroke-width: 5;
    }
    .excluded {
        stroke: var(--fault);
        stroke-dasharray: 4 6;
    }
    circle {
        fill: var(--bg-2);
        stroke: var(--ink);
        stroke-width: 2;
    }
    .theorem .strong {
        fill: var(--ink);
        font-weight: 500;
    }
    .theorem .name {
        fill: var(--brass);
        font-weight: 500;
    }
    .theorem .bad {
        fill: var(--fault);
        font-weight: 500;
    }
</style>
