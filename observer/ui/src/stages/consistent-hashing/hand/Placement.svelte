<!-- Every key at its place: on the ring by its hash, or under hash mod N in the row of its remainder. -->
<script lang="ts">
    import { MediaQuery } from 'svelte/reactivity';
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
    const isLabeled = $derived(ranges.length <= 20);
    const labelAngles = $derived(
        isLabeled
            ? separateAngles(
                  ranges.map(({ to }) => angleOf(to)),
                  0.12,
              )
            : [],
    );
    const touch = new MediaQuery('max-width: 700px'); // The keys in the picture are then too small for a finger.
    const moved = $derived(new Map(migrationOf(s)?.moves.map(({ key, from }) => [key.name, from])));
    const numberOf = (key: Key): string => key.name.replace('photo:', '');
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

{#snippet reader(key: Key, style: string)}
    <MoveButton class={style} move={read(key.name)} label="Read {key.name}">{numberOf(key)}</MoveButton>
{/snippet}

<div class="placement">
    <svg viewBox="0 0 100 100" aria-hidden="true">
        {#each ranges as { from, to, node }, i (`${node} ${to}`)}
            <path d={arc(from, to)} stroke={hueOf(node)} stroke-width={isLabeled ? 1.2 : 3} fill="none" />
            {#if isLabeled}
                {@const [[x, y], [labelX, labelY]] = [
                    point(angleOf(to), ringRadius),
                    point(labelAngles[i] ?? 0, ringRadius + 5.5),
                ]}
                <circle cx={x} cy={y} r="2" fill={hueOf(node)} />
                <text class="middle" x={labelX} y={labelY} fill={hueOf(node)} font-size="5">{letterOf(node)}</text>
            {/if}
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
            <text class="middle" x="50" y="47" font-size="3.4" fill="var(--ink-2)">A key belongs to the</text>
            <text class="middle" x="50" y="52" font-size="3.4" fill="var(--ink-2)">next server clockwise.</text>
        {/if}
    </svg>
    {#each keys as key, i (key.name)}
        {@const [x, y] = placeOf(key, i)}
        {@const from = moved.get(key.name)}
        <span class:moved={from} style:left="{x}%" style:top="{y}%" style:--hue={hueOf(ownerOf(key))}>
            {#if touch.current}<span class="keydisc">{numberOf(key)}</span>{:else}{@render reader(key, 'keydisc')}{/if}
            <span class="sr">on {letterOf(ownerOf(key))}{from ? `, moved from ${letterOf(from)}` : ''}</span>
        </span>
    {/each}
</div>
{#if touch.current}
    <div class="keypad">
        {#each keys.toSorted((a, b) => Number(numberOf(a)) - Number(numberOf(b))) as key (key.name)}{@render reader(
                key,
                '',
            )}{/each}
    </div>
{/if}

<style>
    .keypad {
        display: grid;
        grid-template-columns: repeat(8, 1fr);
        gap: 4px;
    }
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
    .placement > span > :global(.keydisc.keydisc.keydisc) {
        display: grid;
        place-content: center;
        background: var(--bg-2);
        width: 5.8cqw;
        min-width: 0;
        height: 5.8cqw;
        min-height: 0;
        padding: 0;
        border: 2px solid var(--hue);
        border-radius: 50%;
        font-size: max(12px, 2.6cqw);
    }
    .placement > span.moved > :global(.keydisc.keydisc.keydisc) {
        background: var(--hue);
        color: var(--bg-2);
    }
</style>
