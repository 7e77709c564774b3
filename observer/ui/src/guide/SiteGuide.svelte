<!-- A guide on the static site, where the commands that start a run become links. -->
<script lang="ts">
    import { queryVerbs } from '../model/command-line';
    import type { Verb } from '../wire/gen/session_pb';
    import { commandHref, needsShell, withoutComment } from './commands';
    import Markdown from './Markdown.svelte';

    let { text, verbs }: { text: string; verbs: readonly Verb[] } = $props();
</script>

{#snippet code(source: string)}
    {#each source.split(/^/m) as line, i (i)}
        {@const command = withoutComment(line)}
        {@const href = commandHref(command)}
        {#if href}<a class="lnk" {href} target="_blank">{command}</a
            >{:else}{command}{/if}{#if needsShell(command, [...verbs, ...queryVerbs])}<sup>†</sup>{/if}{line.slice(
            command.length,
        )}
    {/each}
{/snippet}

<div>
    <p>
        You need no terminal here. Click an underlined command to start its run, and then paste other commands into that
        run’s <b>Command</b> box. Commands marked † need an installed copy of Orrery.
    </p>
    <Markdown {text} {code} />
</div>

<style>
    p {
        margin-bottom: 16px;
        color: var(--ink-2);
        font-size: 14px;
    }
</style>
