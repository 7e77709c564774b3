<!-- Shows the state and the latest log lines of one node of a user's program. -->
<script lang="ts">
    import './external.css';
    import EventLink from '../../shell/EventLink.svelte';
    import type { CardProps } from '../../walk/picture';
    import type { Test } from './external';
    import Tree from './Tree.svelte';

    let { state: s, node, onjump }: CardProps<Test> = $props();
    const p = $derived(s.nodes[node]);
</script>

{#if p}<div class="node-card">
        {#if p.mistake}<p class="mistake">{p.mistake.text} <EventLink id={p.mistake.event} {onjump} /></p>{/if}
        {#if p.state}
            <!-- svelte-ignore a11y_no_noninteractive_tabindex -- it scrolls, so the keyboard must reach it -->
            <div class="state" role="group" aria-label={`State of ${p.name}`} tabindex="0">
                <Tree text={p.state.text} before={p.before} />
            </div>
        {/if}
        {#if p.log.length > 0}
            <ol class="log" aria-label={`Latest log lines of ${p.name}`}>
                {#each p.log as line (line.event)}
                    <li>
                        <button type="button" title={line.text} onclick={() => onjump(line.event)}
                            >{line.text || '(empty line)'}</button
                        >
                    </li>
                {/each}
            </ol>
        {/if}
    </div>{/if}
