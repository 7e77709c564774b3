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

<!-- Each direction has its own side of the link, so that two arrows never meet. -->
{#snippet ends(link: string)}
    <p><i data-place="n{coordinator}/{link}"></i><i data-place="n{node}/{link}"></i></p>
{/snippet}

<div class="wire">
    {@render ends(`${coordinator}-${node}`)}
    <div class="waiting">
        {#each held as message (message.event)}
            {@const details = detailsOf(message.sent)}
            <div style:--hue={details && messageColor(details)}>
                <b aria-hidden="true">{message.to === node ? '↓' : '↑'}</b><Envelope {message} />
            </div>
        {/each}
    </div>
    {@render ends(`${node}-${coordinator}`)}
</div>

<style>
    .wire {
        display: flex;
        justify-content: center;
        height: 144px;
        padding: 0 8px;
        background: repeating-linear-gradient(var(--edge) 0 3px, transparent 3px 7px) center / 1.5px 100% no-repeat;
    }
    .waiting {
        display: grid;
        flex: 0 1 204px;
        gap: 3px;
        place-content: safe center;
        overflow: auto;
        white-space: nowrap;
        scrollbar-width: thin;
    }
    b {
        margin-right: 2px;
        color: var(--hue);
        font-size: 20px;
    }
    p {
        display: grid;
        align-content: space-between;
    }
    i {
        width: 1px;
        height: 1px;
    }
</style>
