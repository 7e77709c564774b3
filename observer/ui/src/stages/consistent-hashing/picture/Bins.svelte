<!-- Illustrates hash mod N by drawing each server as a box that contains its keys. -->
<script lang="ts">
    import { pointBetween, type Point } from '../../shared/geometry';
    import type { Box } from '../../shared/scale';
    import { ringMembers, type Cluster } from '../hashing';
    import Dots from './Dots.svelte';
    import { assignCells, serverColor, serverLetter, type PlacedKey } from './placement';

    interface Props {
        cluster: Cluster;
        keys: readonly PlacedKey[];
        box: Box;
        font: number;
        places: number; // how many servers to leave room for
        marksMoves: boolean;
        showsOrigins?: boolean;
        example: string | undefined;
        minCapacity?: number; // Leaves room for this many keys per server, so that the scale stays the same.
        isDown?: (node: number) => boolean;
    }
    let {
        cluster,
        keys,
        box,
        font,
        places,
        marksMoves,
        showsOrigins,
        example,
        minCapacity = 20,
        isDown,
    }: Props = $props();

    const servers = $derived(ringMembers(cluster));
    const cells = $derived(assignCells(keys));
    const done = $derived(
        keys.reduce((sum, key) => sum + key.moved, 0) / Math.max(1, keys.filter((key) => key.from !== key.to).length),
    );
    const step = $derived(box.w / places);
    const [top, wide] = $derived([box.y + font * 1.6, step * 0.88]);
    const room = $derived(box.h - font * (example === undefined ? 1.6 : 3));
    const capacity = $derived(Math.max(minCapacity, ...cells.map(({ after }) => after + 1)));
    const rowsFor = (columns: number): number => Math.ceil(capacity / columns);
    const pitchFor = (columns: number): number => Math.min((wide - 6) / columns, (room - 6) / rowsFor(columns));
    const columns = $derived(
        [3, 4, 5, ...(capacity > 20 ? [6, 8, 10] : [])].reduce((best, n) => (pitchFor(n) > pitchFor(best) ? n : best)),
    );
    const pitch = $derived(pitchFor(columns));
    const binCenterX = (node: number): number => box.x + (cluster.members.indexOf(node) + 0.5) * step;
    const cellPosition = (node: number, cell: number): Point => ({
        x: binCenterX(node) + ((cell % columns) - (columns - 1) / 2) * pitch,
        y: top + room - 3 - (Math.floor(cell / columns) + 0.5) * pitch,
    });
    const leaving = $derived(
        cluster.members.filter((node) => !servers.includes(node) && keys.some((key) => key.owner === node)),
    );
    const dots = $derived(
        keys.map((key, i) => ({
            ...pointBetween(
                cellPosition(key.from, cells[i]?.before ?? 0),
                cellPosition(key.to, cells[i]?.after ?? 0),
                key.from === key.to ? done : key.moved,
            ),
            color:
                isDown && key.holders.every(isDown)
                    ? undefined
                    : serverColor(cluster, showsOrigins ? key.from : key.owner),
            faded: marksMoves && key.moved === 0,
        })),
    );
    const sample = $derived(dots[keys.findIndex((key) => key.name === example)]);
</script>

{#each [...servers, ...leaving] as node, i (node)}
    {@const color = serverColor(cluster, node)}
    <rect
        class="bin"
        data-menu={node}
        style:stroke={color}
        x={binCenterX(node) - wide / 2}
        y={top}
        width={wide}
        height={room}
        rx="6"
    />
    <text
        class="strong"
        style:fill={color}
        x={binCenterX(node)}
        y={top - font * 0.5}
        font-size={font}
        text-anchor="middle">{wide > font * 4 ? 'server ' : ''}{serverLetter(cluster, node)}</text
    >
    {#if example !== undefined}
        <text x={binCenterX(node)} y={top + room + font * 1.2} font-size={font - 1} text-anchor="middle"
            >{i >= servers.length ? 'leaving' : `${wide > font * 4 ? 'remainder ' : ''}${i}`}</text
        >
    {/if}
{/each}
<Dots {dots} r={pitch * 0.34} />
{#if sample}<circle class="example" cx={sample.x} cy={sample.y} r={pitch * 0.52} />{/if}
