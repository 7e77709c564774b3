<!-- The attention weights of all tokens, and the sliding window that limits them. -->
<script lang="ts">
    import MoveButton from '../../../hand/MoveButton.svelte';
    import { indexes, type Reading } from '../../shared/real-model/model';
    import { label, setWindow, weight } from './reading';

    let { reading }: { reading: Reading } = $props();

    const [SIDE, MARGIN] = [200, 58];
    const { prediction, head } = $derived(reading);
    const all = $derived(indexes(head.tokens));
    const cell = $derived(SIDE / head.tokens);
</script>

<div class="window">
    <svg width={MARGIN + SIDE + 2} height={SIDE + 2} role="img" aria-label="The attention weights of every token">
        <g transform="translate({MARGIN} 1)">
            {#each all as from (from)}
                {#if cell >= 11 || from === head.query}
                    <text x="-5" y={(from + 0.5) * cell + 4}>{label(prediction, from).slice(0, 9)}</text>
                {/if}
                {#each all.filter((to) => !head.blocked[from * head.tokens + to]) as to (to)}
                    <rect
                        x={to * cell}
                        y={from * cell}
                        width={cell - 1.5}
                        height={cell - 1.5}
                        fill-opacity={Math.min(1, 2.5 * weight(reading, to, from))}
                    />
                {/each}
            {/each}
            <rect class="query" x="-0.5" y={head.query * cell - 0.5} width={SIDE} height={cell} />
        </g>
    </svg>
    <div class="words">
        <p>
            All tokens attend at the same time. Each row is one token, and each square is one score. The outlined row is
            drawn as arcs above.
        </p>
        <p>
            Full attention needs {head.tokens} × {head.tokens} = {head.tokens ** 2} scores per head.
            {#if prediction.window}This window needs <b>{head.blocked.filter((blocked) => !blocked).length}</b>.{/if}
        </p>
        <p id="window-sizes">Neighbors that a token sees on each side:</p>
        <div role="group" aria-labelledby="window-sizes">
            {#each [0, 8, 6, 5, 4, 3, 2, 1] as size (size)}
                <MoveButton move={setWindow(size)} pressed={prediction.window === size}>{size || 'All'}</MoveButton>
            {/each}
        </div>
        {#if prediction.window}
            <p>
                <small>
                    The markers and the final period stay visible. This model was trained without a window, so the
                    damage is larger than in a model that was trained with one.
                </small>
            </p>
        {/if}
    </div>
</div>

<style>
    .window {
        display: flex;
        flex-wrap: wrap;
        gap: 8px 20px;
    }
    text {
        fill: var(--ink-2);
        font: 400 12px var(--cond);
        text-anchor: end;
    }
    rect {
        fill: var(--brass-g);
        stroke: var(--line-2);
        stroke-width: 0.6;
    }
    rect.query {
        fill: none;
        stroke: var(--ink);
        stroke-width: 1.5;
    }
    .words {
        display: grid;
        flex: 1 1 280px;
        gap: 6px;
        align-content: start;
        font-size: 14px;
        line-height: 1.28;
    }
    [role='group'] {
        display: flex;
        flex-wrap: wrap;
        gap: 4px;
    }
</style>
