<!-- A node on a board: its name, whether it runs, its Kill button, and whatever the lab draws inside. -->
<script lang="ts">
    import type { Snippet } from 'svelte';
    import { partitionStatusLabel, processLabel } from '../stages/shared/cluster';
    import LifeButton from './LifeButton.svelte';
    import { usePlay } from './play.svelte';
    import { capitalized, nameOf } from './state';

    interface Props {
        node: number;
        note?: string; // A few words beside the name, such as the node's role.
        whyNotKill?: string; // Disables the Kill button, and says why.
        hue?: string;
        class?: string;
        children: Snippet;
    }
    let { node, note = '', whyNotKill = '', hue, class: extra = '', children }: Props = $props();

    const { shown } = usePlay();
    const name = $derived(capitalized(nameOf(shown(), node)));
    const stopped = $derived(processLabel(shown().cluster.processes[node]));
    const fault = $derived(stopped || partitionStatusLabel(shown().cluster, node, (peer) => nameOf(shown(), peer)));
</script>

<section class="nodebox {extra}" class:stopped style:--hue={hue} aria-label={name} data-place="n{node}">
    <header>
        <h2>{name}</h2>
        <small class:fault>{[stopped ? '' : note, fault].filter(Boolean).join(', ')}</small>
        <LifeButton {node} {whyNotKill} />
    </header>
    {@render children()}
</section>

<style>
    section {
        display: flex;
        flex-direction: column;
        gap: 6px;
        min-width: 0;
        padding: 6px 10px 10px;
        border: 1px solid var(--hue, var(--line-2));
        border-radius: 6px;
        background: var(--bg-2);
    }
    .stopped {
        border: 1px dashed var(--fault);
        background: var(--fault-bg);
    }
    header {
        display: flex;
        flex-wrap: wrap;
        gap: 0 8px;
        align-items: center;
    }
    h2 {
        color: var(--hue, var(--ink));
    }
    .stopped h2 {
        color: var(--ink);
    }
    header small {
        flex: 1;
    }
    header .fault {
        color: var(--fault);
    }
    @container board (max-width: 600px) {
        section {
            padding: 4px 6px 6px;
        }
        header {
            gap: 0 3px;
        }
        header > :global(.b) {
            padding: 0 4px;
        }
    }
</style>
