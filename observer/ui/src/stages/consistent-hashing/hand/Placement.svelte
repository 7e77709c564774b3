<!-- Every key at its place: on the ring by its hash, or under hash mod N in the row of its remainder. -->
<script lang="ts">
    import MoveButton from '../../../hand/MoveButton.svelte';
    import { hashSpace, separateAngles } from '../angles';
    import { ringMembers, usesModulo, type Cluster } from '../hashing';
    import { listKeys, type Key } from '../keys';
    import { ownedRanges } from '../ranges';
    import { hueOf, letterOf, migrationOf, ownerOf, read, type State } from './migration';

    let { s, c }: { s: State; c: Cluster } = $props();

    // Positions are percentages of a square.
    const [ringRadius, keyRadius] = [41, 33];
    const angleOf = (hash: number): number => (hash / hashSpace) * 2 * Math.PI;
    const point = (angle: number, radius: number): [number, number] => [
        50 + radius * Math.sin(angle),
        50 - radius * Math.cos(angle),
    ];

    const members = $derived(ringMembers(c));
    const keys = $derived(listKeys(c.keys).toSorted((a, b) => a.place - b.place));
    const ranges = $derived(usesModulo(c) ? [] : ownedRanges(c.positions.now, members));
    const angles = $derived(
        separateAngles(
            keys.map(({ place }) => angleOf(place)),
            0.19,
        ),
    );
    const labelAngles = $derived(
        separateAngles(
            ranges.map(({ to }) => angleOf(to)),
            0.075,
        ),
    );
    const moved = $derived(new Map(migrationOf(s)?.moves.map(({ key, from }) => [key.name, from])));
    const rowY = (node: number): number => 14 + members.indexOf(node) * 18;

    function placeOf(key: Key, i: number): [number, number] {
        if (!usesModulo(c)) return point(angles[i] ?? 0, keyRadius);
        const column = keys.filter((other) => ownerOf(other) === ownerOf(key)).indexOf(key);
        return [28 + (column % 10) * 7.4, rowY(ownerOf(key)) + Math.floor(column / 10) * 7.4];
    }

    function arc(from: number, to: number): string {
        const sweep = Math.min((to - from) >>> 0 || hashSpace, hashSpace - 1e5);
        const [start, end] = [point(angleOf(from), ringRadius), point(angleOf(from + sweep), ringRadius)];
        return `M${start.join(' ')}A${ringRadius} ${ringRadius} 0 ${Number(sweep > hashSpace / 2)} 1 ${end.join(' ')}`;
    }
</script>

<div class="placement">
    <svg viewBox="0 0 100 100" aria-hidden="true">
        {#each ranges as { from, to, node }, i (`${node} ${to}`)}
            {@const [[x, y], [labelX, labelY]] = [
                point(angleOf(to), ringRadius),
                point(labelAngles[i] ?? 0, ringRadius + 5.5),
            ]}
            <path d={arc(from, to)} stroke={hueOf(node)} stroke-width="1.2" fill="none" />
            <circle cx={x} cy={y} r={ranges.length > 5 ? 1.1 : 2} fill={hueOf(node)} />
            <text class="middle" x={labelX} y={labelY} fill={hueOf(node)} font-size={ranges.length > 5 ? 3.4 : 5}
                >{letterOf(node)}</text
            >
        {/each}
        {#if usesModulo(c)}
            <text x="0" y="5" font-size="3.4" fill="var(--ink-2)">hash mod {members.length}</text>
            {#each members as node, remainder (node)}
                <text x="2" y={rowY(node)} font-size="4.5" fill={hueOf(node)}>{remainder} → {letterOf(node)}</text>
            {/each}
        {:else}
            {#each keys as key, i (key.name)}
                <path
                    d="M{point(angles[i] ?? 0, keyRadius)}L{point(angleOf(key.place), ringRadius)}"
                    stroke="var(--edge)"
                    stroke-width="0.25"
                />
            {/each}
            <text class="middle" x="50" y="50" font-size="3.4" fill="var(--ink-2)"
                >A key belongs to the next server clockwise.</text
            >
        {/if}
    </svg>
    {#each keys as key, i (key.name)}
        {@const [x, y] = placeOf(key, i)}
        {@const from = moved.get(key.name)}
        <span class:moved={from} style:left="{x}%" style:top="{y}%" style:--hue={hueOf(ownerOf(key))}>
            <MoveButton class="ev" move={read(key.name)} label="Read {key.name}"
                >{key.name.replace('photo:', '')}</MoveButton
            >
            <span class="sr">on {letterOf(ownerOf(key))}{from ? `, moved from ${letterOf(from)}` : ''}</span>
        </span>
    {/each}
</div>

<style>
    .placement {
        position: relative;
        container-type: inline-size;
    }
    svg {
        display: block;
    }
    text {
        dominant-baseline: central;
    }
    .middle {
        text-anchor: middle;
    }
    .placement > span {
        position: absolute;
        display: flex;
        translate: -50% -50%;
        transition:
            left calc(3 * var(--m-panel)),
            top calc(3 * var(--m-panel));
    }
    .placement > span > :global(.b.b.ev) {
        width: 5.8cqw;
        min-width: 0;
        height: 5.8cqw;
        min-height: 0;
        padding: 0;
        border: 2px solid var(--hue);
        border-radius: 50%;
        font-size: max(12px, 2.6cqw);
    }
    .placement > .moved > :global(.b.b.ev) {
        background: var(--hue);
        color: var(--bg-2);
    }
</style>
