<!-- The replicas that took part in the last write and in the read after it, each set inside a band. -->
<script lang="ts">
    import type { Cap, Store, Talk } from '../cap';
    import type { Layout } from '../layout';
    import { colorOf, quorumOf } from '../scene';

    interface Props {
        state: Cap;
        store: Store;
        layout: Layout;
        since: number; // earlier requests are not drawn
    }

    let { state: s, store, layout, since }: Props = $props();
    const k = $derived(layout.scale);
    const served = $derived(
        s.talks.filter((t) => store.members.includes(t.replica) && t.asked >= since && t.told > 0 && !t.refused),
    );
    const write = $derived(served.findLast((t) => t.saves));
    const read = $derived(served.findLast((t) => !t.saves && t.asked > (write?.told ?? (since || Infinity))));
</script>

{#snippet band(request: Talk, name: string, color: string)}
    {@const boxes = quorumOf(s, request).flatMap((node) => layout.replicas.get(node) ?? [])}
    {@const [first] = boxes}
    {#if first}
        <g style:--hue={color}>
            <g class="band">
                <path d={`M${boxes.map((b) => `${b.x} ${b.y}`).join('L')}`} stroke-width={first.height + 16 * k} />
                {#each boxes as b, i (i)}
                    <rect
                        x={b.x - b.width / 2 - 8 * k}
                        y={b.y - b.height / 2 - 8 * k}
                        width={b.width + 16 * k}
                        height={b.height + 16 * k}
                        rx={12 * k}
                    />
                {/each}
            </g>
            {#if request.saves || !write}
                <text
                    class="name"
                    x={layout.x}
                    y={first.y - first.height / 2 - 14 * k}
                    font-size={14 * k}
                    text-anchor="middle">{name}</text
                >
            {:else}
                <text class="name" x={first.x + first.width / 2 + 20 * k} y={first.y + 14 * k} font-size={14 * k}
                    >{name}</text
                >
            {/if}
        </g>
    {/if}
{/snippet}

{#if write}{@render band(write, read ? 'earlier write quorum' : 'write quorum', colorOf(s, write.value))}{/if}
{#if read}{@render band(read, 'read quorum', 'var(--k-request)')}{/if}

<style>
    .band {
        fill: var(--hue);
        opacity: 0.28;
    }
    path {
        fill: none;
        stroke: var(--hue);
    }
    g .name {
        fill: var(--hue);
        font-weight: 500;
    }
</style>
