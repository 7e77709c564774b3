<!-- The link between the coordinator and a database, with the messages that wait on it. -->
<script lang="ts">
    import Envelope from '../../../hand/Envelope.svelte';
    import { usePlay } from '../../../hand/play.svelte';
    import { messageColor } from '../messages';
    import { coordinator, detailsOf } from './payment';

    let { node }: { node: number } = $props();

    const { shown, motion } = usePlay();
    // A reply appears only after its request has arrived.
    const held = $derived(
        shown().held.filter(({ from, to, event }) => [from, to].includes(node) && event < motion.awaitedEvent),
    );
</script>

<!-- Each direction has its own wire, so that a reply never waits under the arrow of its request. -->
{#snippet wire(from: number, to: number)}
    <p class:up={from === node}><i data-place="n{from}/{from}-{to}"></i><i data-place="n{to}/{from}-{to}"></i></p>
{/snippet}

<div class="wires">
    {@render wire(coordinator, node)}
    {@render wire(node, coordinator)}
    <div class="waiting">
        {#each held as message (message.event)}
            {@const details = detailsOf(message.sent)}
            <div
                style:--hue={details && messageColor(details)}
                style:justify-self={message.to === node ? 'start' : 'end'}
            >
                <Envelope {message} />
            </div>
        {/each}
    </div>
</div>

<style>
    .wires {
        position: relative;
    }
    .waiting {
        position: relative;
        display: grid;
        gap: 3px;
        align-content: safe center;
        height: 144px;
        padding: 0 3px;
        overflow: auto;
        white-space: nowrap;
        scrollbar-width: thin;
    }
    p {
        position: absolute;
        inset: 0 auto 0 22%;
        display: grid;
        align-content: space-between;
        background: repeating-linear-gradient(var(--edge) 0 3px, transparent 3px 7px);
    }
    p::after {
        content: '';
        position: absolute;
        inset: auto -3px 5px;
        height: 8px;
        background: var(--edge);
        clip-path: polygon(0 0, 100% 0, 50% 100%);
    }
    .up {
        left: 78%;
        rotate: 180deg;
    }
    i {
        width: 1.5px;
        height: 1px;
    }
</style>
