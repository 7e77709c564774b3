<!-- The keys and their owners, beside the servers that can join or leave. -->
<script lang="ts">
    import type { BoardProps } from '../../../hand/hand';
    import MoveButton from '../../../hand/MoveButton.svelte';
    import NodeBox from '../../../hand/NodeBox.svelte';
    import { isRunning } from '../../../hand/state';
    import { many } from '../../../model/format';
    import { ringMembers, usesModulo, type Hashing } from '../hashing';
    import { listKeys } from '../keys';
    import { hueOf, isMigrating, join, leave, ownerOf, useModulo, useRing } from './migration';
    import Placement from './Placement.svelte';

    let { s }: BoardProps<Hashing> = $props();

    const c = $derived(s.stage.clusters[0]);
    const keys = $derived(c ? listKeys(c.keys) : []);
    const points = $derived(c && !usesModulo(c) ? c.ring?.now?.points : 0);
    const blocked = $derived(
        c?.members.some((node) => !isRunning(s, node)) && 'Keys move only while every server is running.',
    );
    const placements = [
        { points: 0, label: 'Hash mod N', move: useModulo },
        { points: 1, label: 'Hash ring', move: useRing(1) },
        { points: 100, label: '100 virtual nodes', move: useRing(100) },
    ];
</script>

{#if c}
    <div class="sharding">
        <div class="where">
            <Placement {s} {c} />
            <small
                >{isMigrating(c)
                    ? 'The keys are moving.'
                    : 'Click a key to read it. Filled keys moved in the last change.'}</small
            >
        </div>
        <div class="hosts">
            <span class="seg" role="group" aria-label="Placement">
                {#each placements as placement (placement.points)}
                    <MoveButton move={placement.move} why={blocked} pressed={points === placement.points}
                        >{placement.label}</MoveButton
                    >
                {/each}
            </span>
            {#each c.members as node (node)}
                {@const isMember = ringMembers(c).includes(node)}
                {@const held = keys.filter((key) => ownerOf(key) === node).length}
                {@const isLast = isMember && ringMembers(c).length === 1}
                <NodeBox
                    {node}
                    hue={isMember ? hueOf(node) : undefined}
                    note={isMember ? many(held, 'key') : 'not a member'}
                >
                    <div class="share">
                        <span><i style:width="{(held / Math.max(1, keys.length)) * 100}%"></i></span>
                        <MoveButton
                            move={isMember ? leave(node) : join(node)}
                            why={blocked || (isLast && 'The last server cannot leave.')}
                            >{isMember ? 'Remove' : 'Add'}</MoveButton
                        >
                    </div>
                </NodeBox>
            {/each}
        </div>
    </div>
{/if}

<style>
    .sharding {
        display: grid;
        grid-template-columns: minmax(0, 1fr) 310px;
        gap: 24px;
    }
    .where {
        width: min(100%, 100dvh - 170px);
        margin: 0 auto;
        text-align: center;
    }
    .hosts {
        display: grid;
        gap: 10px;
        align-content: start;
    }
    .seg > :global(.b) {
        flex: auto;
    }
    .share {
        display: grid;
        grid-template-columns: 1fr 80px;
        gap: 10px;
        align-items: center;
    }
    .share span {
        background: var(--term-a);
    }
    .share i {
        display: block;
        height: 12px;
        background: var(--hue);
    }
    @container board (max-width: 720px) {
        .sharding {
            grid-template-columns: minmax(0, 1fr);
            gap: 12px;
        }
    }
</style>
