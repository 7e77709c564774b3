<!-- Hash mod N: one box of keys for each remainder. -->
<script lang="ts">
    import { pointBetween, type Point } from '../../shared/geometry';
    import type { Box } from '../../shared/scale';
    import { insideOf, type Cluster } from '../hashing';
    import { cellsOf, colorOf, letterOf, type Placed } from './placement';

    interface Props {
        cluster: Cluster;
        keys: readonly Placed[];
        box: Box;
        font: number;
        places: number; // how many servers to leave room for
        marksMoves: boolean;
        example: string | undefined;
    }
    let { cluster, keys, box, font, places, marksMoves, example }: Props = $props();

    const servers = $derived(insideOf(cluster));
    const cells = $derived(cellsOf(keys));
    const done = $derived(
        keys.reduce((sum, key) => sum + key.moved, 0) / Math.max(1, keys.filter((key) => key.from !== key.to).length),
    );
    const step = $derived(box.w / places);
    const [top, wide] = $derived([box.y + font * 1.6, step * 0.88]);
    const room = $derived(box.h - font * (example === undefined ? 1.6 : 3));
    const rowsFor = (columns: number): number => Math.ceil(20 / columns);
    const pitchFor = (columns: number): number => Math.min((wide - 6) / columns, (room - 6) / rowsFor(columns));
    const columns = $derived([3, 4, 5].reduce((best, n) => (pitchFor(n) > pitchFor(best) ? n : best)));
    const pitch = $derived(pitchFor(columns));
    const middle = (node: number): number => box.x + (cluster.members.indexOf(node) + 0.5) * step;
    const spot = (node: number, cell: number): Point => ({
        x: middle(node) + ((cell % columns) - (columns - 1) / 2) * pitch,
        y: top + room - 3 - (Math.floor(cell / columns) + 0.5) * pitch,
    });
</script>

{#each servers as node, i (node)}
    {@const color = colorOf(cluster, node)}
    <rect class="bin" style:stroke={color} x={middle(node) - wide / 2} y={top} width={wide} height={room} rx="6" />
    <text class="strong" style:fill={color} x={middle(node)} y={top - font * 0.5} font-size={font} text-anchor="middle"
        >server {letterOf(cluster, node)}</text
    >
    {#if example !== undefined}
        <text x={middle(node)} y={top + room + font * 1.2} font-size={font - 1} text-anchor="middle">remainder {i}</text
        >
    {/if}
{/each}
{#each keys as key, i (key.name)}
    {@const { x, y } = pointBetween(
        spot(key.from, cells[i]?.before ?? 0),
        spot(key.to, cells[i]?.after ?? 0),
        key.from === key.to ? done : key.moved,
    )}
    <circle
        class="key"
        class:stayed={marksMoves && key.moved === 0}
        style:color={colorOf(cluster, key.owner)}
        cx={x}
        cy={y}
        r={pitch * 0.34}
    />
    {#if key.name === example}<circle class="example" cx={x} cy={y} r={pitch * 0.52} />{/if}
{/each}
