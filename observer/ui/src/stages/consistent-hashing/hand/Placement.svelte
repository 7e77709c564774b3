<!-- Every key at its place: on the ring by its hash, or under hash mod N in the column of its remainder. -->
<script lang="ts">
    import { usePlay } from '../../../hand/play.svelte';
    import { isRunning } from '../../../hand/state';
    import { hashSpace, separateAngles } from '../angles';
    import { ringMembers, usesModulo, type Cluster, type Hashing } from '../hashing';
    import { listKeys } from '../keys';
    import { ownedRanges, rangeContaining, reassignedRanges } from '../ranges';
    import { hueOf, letterOf, ownerOf, read, resizeOf, wantedKey, type State } from './migration';

    let { s, c }: { s: State; c: Cluster } = $props();

    type Point = [number, number]; // Percentages of a square.
    const [ringRadius, pitch] = [42, 3.1];
    const angleOf = (hash: number): number => (hash / hashSpace) * 2 * Math.PI;
    const point = (angle: number, radius: number): Point => [
        50 + radius * Math.sin(angle),
        50 - radius * Math.cos(angle),
    ];

    const { play } = usePlay<Hashing>();
    const members = $derived(ringMembers(c));
    const keys = $derived(listKeys(c.keys).toSorted((a, b) => a.place - b.place));
    const ranges = $derived(usesModulo(c) ? [] : ownedRanges(c.positions.now, members));
    const change = $derived(resizeOf(s));
    const moved = $derived(new Map(change?.moves.map(({ key, from }) => [key.name, from])));
    const oldRanges = $derived(change && !usesModulo(c) ? ownedRanges(c.positions.before, c.before?.nodes ?? []) : []);
    const labeled = $derived(ranges.length > 20 ? [] : change?.left ? oldRanges : ranges);
    const labelAngles = $derived(
        separateAngles(
            labeled.map(({ to }) => angleOf(to)),
            0.12,
        ),
    );
    const lastRead = $derived(s.commands.at(-1)?.line.split(' GET ')[1]);
    const columnWidth = $derived(100 / Math.max(1, members.length));
    const places = $derived(usesModulo(c) ? inColumns() : onRing());
    const paint = (node: number): string => (isRunning(s, node) ? hueOf(node) : 'var(--fault)');

    function inColumns(): Point[] {
        const perRow = Math.floor(columnWidth / 5);
        const stacked = keys.toSorted((a, b) => Number(moved.has(a.name)) - Number(moved.has(b.name)));
        return keys.map((key) => {
            const i = stacked.filter((other) => ownerOf(other) === ownerOf(key)).indexOf(key);
            const center = (Math.max(0, members.indexOf(ownerOf(key))) + 0.5) * columnWidth;
            return [center + ((i % perRow) - (perRow - 1) / 2) * 4.2, 78 - Math.floor(i / perRow) * 4.2];
        });
    }

    /** A crowded key moves inward, so that it stays on the correct side of every server. */
    function onRing(): Point[] {
        const taken: Point[] = [];
        const isTaken = ([x, y]: Point): boolean => taken.some(([u, v]) => Math.hypot(x - u, y - v) < pitch - 0.1);
        for (const { place } of keys) {
            let radius = ringRadius - 4;
            while (radius > pitch && isTaken(point(angleOf(place), radius))) radius -= pitch;
            taken.push(point(angleOf(place), radius));
        }
        return taken;
    }

    function arc(from: number, to: number, radius: number): string {
        const sweep = Math.min((to - from) >>> 0 || hashSpace, hashSpace - 1e5);
        const [start, end] = [point(angleOf(from), radius), point(angleOf(from + sweep), radius)];
        return `M${start.join(' ')}A${radius} ${radius} 0 ${Number(sweep > hashSpace / 2)} 1 ${end.join(' ')}`;
    }
</script>

<svg viewBox="0 0 100 100" aria-hidden="true">
    {#each reassignedRanges(oldRanges, ranges) as { from, to, node }, i (i)}
        <path d={arc(from, to, ringRadius - 8)} stroke={hueOf(node)} stroke-width="16" opacity="0.15" />
    {/each}
    {#each ranges as { from, to, node } (`${node} ${to}`)}
        <path
            d={arc(from, to, ringRadius)}
            stroke={paint(node)}
            stroke-width="2"
            stroke-dasharray={isRunning(s, node) ? undefined : 1}
        />
    {/each}
    {#each labeled as { to, node }, i (`${node} ${to}`)}
        {@const [[cx, cy], [x, y]] = [point(angleOf(to), ringRadius), point(labelAngles[i] ?? 0, ringRadius + 5.5)]}
        {@const isGone = node === change?.left || !isRunning(s, node)}
        <circle {cx} {cy} r="1.8" fill={isGone ? 'var(--bg-1)' : hueOf(node)} stroke={paint(node)} />
        <text {x} {y} fill={paint(node)} font-size="4">{isGone ? `(${letterOf(node)})` : letterOf(node)}</text>
    {/each}
    {#if usesModulo(c)}
        <text x="50" y="11">Each key’s hash is divided by N = {members.length}.</text>
        {#each members as node, remainder (node)}
            {@const x = (remainder + 0.5) * columnWidth}
            <path d="M{remainder * columnWidth + 1} 30V81h{columnWidth - 2}V30" stroke={paint(node)} />
            <text {x} y="85" fill={paint(node)} font-size="4">Server {letterOf(node)}</text>
            <text {x} y="90">remainder {remainder}</text>
        {/each}
    {:else}
        <text x="50" y="51">A key belongs to the</text>
        <text x="50" y="55.5">next server clockwise.</text>
    {/if}
    <text x="50" y={usesModulo(c) ? 5 : 44.5} font-size="4.5" fill="var(--ink)"
        >{change ? `${moved.size} of ${keys.length} moved` : `${keys.length} keys`}</text
    >
    {#each keys as key, i (key.name)}
        {@const [x, y] = places[i] ?? [0, 0]}
        {@const owner = ownerOf(key)}
        <circle
            class="dot"
            role="presentation"
            r={usesModulo(c) ? 1.8 : 1.35}
            style:translate="{x}px {y}px"
            fill={isRunning(s, owner)
                ? hueOf(usesModulo(c) ? (moved.get(key.name) ?? owner) : owner)
                : 'var(--fault-bg)'}
            fill-opacity={change && !moved.has(key.name) ? 0.3 : 1}
            stroke={isRunning(s, owner) ? 'none' : 'var(--fault)'}
            onclick={() => {
                if (!play.locked) play.make(read(key.name));
            }}><title>{key.name}</title></circle
        >
    {/each}
    {#each keys.filter(({ name }) => name === (lastRead ?? wantedKey)) as key (key.name)}
        {@const [cx, cy] = places[keys.indexOf(key)] ?? [0, 0]}
        {@const [x, y] = usesModulo(c) ? [cx, 20] : [(cx + 50) / 2, cy < 50 ? 36 : 64]}
        {@const range = lastRead ? rangeContaining(ranges, key.place) : undefined}
        <g stroke="var(--ink)" pointer-events="none">
            <circle {cx} {cy} r="2" fill="none" />
            <path d="M{cx} {cy}L{x} {y + 2 * Math.sign(cy - y)}" stroke-width="0.15" />
            {#if range}<path
                    d="M{cx} {cy}{arc(key.place, range.to, ringRadius + 2.5).replace('M', 'L')}"
                    stroke-width="0.7"
                />{/if}
        </g>
        <text x={Math.min(92, Math.max(8, x))} {y} fill="var(--ink)">{key.name}</text>
    {/each}
</svg>

<style>
    svg {
        display: block;
        width: min(100%, 100dvh - 230px);
        margin: 6px auto;
        fill: var(--ink-2);
        font-size: 3.4px;
        stroke-width: 0.4;
    }
    path {
        fill: none;
    }
    text {
        dominant-baseline: central;
        text-anchor: middle;
    }
    .dot {
        cursor: pointer;
        transition: translate calc(3 * var(--m-panel));
    }
</style>
