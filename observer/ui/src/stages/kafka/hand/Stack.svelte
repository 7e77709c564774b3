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
        gap: 6px;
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
        .nodebox {
            position: relative;
        }
        /* A fault is named on the border, where it moves no button. */
        .nodebox header small.fault {
            position: absolute;
            top: -9px;
            right: 12px;
            display: block;
            padding: 0 3px;
            background: var(--bg-1);
        }
        .nodebox header {
            flex-wrap: nowrap;
        }
        .nodebox h2 {
            white-space: nowrap;
        }
        .nodebox header small {
            line-height: 1;
        }
        .nodebox header > .b {
            min-width: 58px;
            margin-left: auto;
            padding: 0;
        }
        /* A node's toolbar shares the line of its name. */
        .nodebox.with-toolbar {
            display: grid;
            grid-template-columns: auto auto minmax(0, 1fr) auto;
            gap: 2px 10px;
            align-items: center;
            padding-block: 5px;
            > header {
                display: contents;
            }
            > header > .b {
                grid-area: 1 / 4;
            }
            > * {
                grid-column: 1 / -1;
            }
            > .toolbar {
                grid-area: 1 / 3;
                justify-content: end;
            }
        }
        .broker-part {
            display: grid;
            gap: 6px;
            align-content: start;
            padding: 6px 10px;
            border: 1px solid var(--line-2);
            border-radius: 6px;
            background: var(--bg-2);
        }
        .broker-part.down {
            border: 1px dashed var(--fault);
            background: var(--fault-bg);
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
        @container board (max-width: 780px) {
            .broker-part,
            .nodebox.nodebox.nodebox {
                gap: 2px;
                padding: 2px 4px;
            }
            .controls {
                gap: 2px 3px;
            }
            .b.b.b,
            h2,
            small {
                font-family: var(--cond);
                font-size: 13px;
            }
            .b.b.b {
                padding: 0 4px;
                line-height: 1.1;
                white-space: normal;
            }
            .nodebox header > .b {
                min-width: 48px;
            }
            .wide-only,
            .nodebox header small {
                display: none;
            }
        }
    }
</style>
