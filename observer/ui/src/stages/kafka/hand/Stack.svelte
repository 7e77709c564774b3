<!-- Stacks a board's parts, and provides the layout classes that the Kafka boards share. -->
<script lang="ts">
    import type { Snippet } from 'svelte';

    let { children }: { children: Snippet } = $props();
</script>

<div class="kafka-board">{@render children()}</div>

<style>
    .kafka-board {
        display: grid;
        grid-template-columns: minmax(0, 1fr);
        gap: 10px;
        max-width: 1100px;
        margin: 0 auto;
    }
    .kafka-board :global {
        .controls {
            display: flex;
            flex-wrap: wrap;
            gap: 6px 8px;
            align-items: center;
        }
        .controls > [role='group']:last-child {
            margin-left: auto;
        }
        .columns {
            display: grid;
            grid-template-columns: repeat(auto-fit, minmax(var(--column, 230px), 1fr));
            gap: 8px;
        }
        .token {
            padding: 1px 7px;
            border: 1.5px solid var(--line-2);
            border-radius: 4px;
            font-size: 14px;
        }
        .token.bad {
            border-color: var(--fault);
            background: var(--fault-bg);
            color: var(--fault);
        }
        .rule {
            min-height: 20px;
            margin: 0;
            color: var(--ink-2);
            font-size: 14px;
        }
        .rule.bad {
            color: var(--fault);
        }
        @container board (max-width: 600px) {
            .controls > [role='group']:last-child {
                margin-left: 0;
            }
        }
    }
</style>
