<!-- Illustrates hash mod N by drawing each server as a box that contains its keys. -->
<script lang="ts">
    import { pointBetween, type Point } from '../../shared/geometry';
    import type { Box } from '../../shared/scale';
    import { ringMembers, type Cluster } from '../hashing';
    import { assignCells, serverColor, serverLetter, type PlacedKey } from './placement';

    interface Props {
        cluster: Cluster;
        keys: readonly PlacedKey[];
        box: Box;
        font: number;
        places: number; // how many servers to leave room for
        marksMoves: boolean;
        example: string | undefined;
    }
    let { cluster, keys, box, font, places, marksMoves, example }: Props = $props();

    const servers = $derived(ringMembers(cluster));
    const cells = $derived(assignCells(keys));
    const done = $derived(
        keys.reduce((sum, key) => sum + key.moved, 0) / Math.max(1, keys.filter((key) => key.from !== key.to).length),
    );
    const step = $derived(box.w / places);
    const [top, wide] = $derived([box.y + font * 1.6, step * 0.88]);
    const room = $derived(box.h - font * (example === undefined ? 1.6 : 3));
    const capacity = $derived(Math.max(20, ...cells.map(({ after }) => after + 1)));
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
</script>

{#each servers as node, i (node)}
    {@const color = serverColor(cluster, node)}
    <rect class="bin" style:stroke={color} x={binCenterX(node) - wide / 2} y={top} width={wide} height={room} rx="6" />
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
            >remainder {i}</text
        >
    {/if}
{/each}
{#each keys as key, i (key.name)}
    {@const { x, y } = pointBetween(
        cellPosition(key.from, cells[i]?.before ?? 0),
        cellPosition(key.to, cells[i]?.after ?? 0),
        key.from === key.to ? done : key.moved,
    )}
    <circle
        class="key"
        class:stayed={marksMoves && key.moved === 0}
        style:color={serverColor(cluster, key.owner)}
        cx={x}
        cy={y}
        r={pitch * 0.34}
    />
    {#if key.name === example}<circle class="example" cx={x} cy={y} r={pitch * 0.52} />{/if}
{/each}
