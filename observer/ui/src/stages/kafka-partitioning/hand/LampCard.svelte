<!-- A lamp, and the order in which the consumers processed its records. -->
<script lang="ts">
    import { isWrong, type Lamp } from './model';

    let { lamp, hue }: { lamp: Lamp; hue: string | undefined } = $props();

    const recordsShown = 4;
    const { applied } = $derived(lamp);
</script>

<div class="room" class:wrong={isWrong(lamp)} data-place="lamp {lamp.key}">
    <p>
        <svg viewBox="0 0 40 40" class:lit={lamp.actual === 'on'} aria-hidden="true">
            <path d="M15 31v-3a10 10 0 1 1 10 0v3zM16 35h8" />
            {#if lamp.actual === 'on'}<path d="M20 1v4M2 19h4M34 19h4M7 6l3 3M33 6l-3 3" />{/if}
        </svg>
        <span
            ><b style:color={hue}>{lamp.key}</b> is {lamp.actual}{isWrong(lamp)
                ? `, but should be ${lamp.wanted}`
                : ''}.</span
        >
    </p>
    <div class="order">
        {#if applied.length > recordsShown}…{/if}
        {#each applied.slice(-recordsShown) as { serial, value, overtaker, replay }, i (i)}
            <span class="token" class:bad={overtaker}
                >#{serial} {value}{overtaker ? ', late' : replay ? ', again' : ''}</span
            >
        {/each}
    </div>
</div>

<style>
    .room {
        padding: 6px 8px;
        border: 1px solid var(--line-2);
        border-radius: 6px;
    }
    .wrong {
        border-color: var(--fault);
        background: var(--fault-bg);
    }
    p,
    .order {
        display: flex;
        gap: 3px;
        align-items: center;
        margin: 0;
        font-size: 14px;
    }
    .order {
        flex-wrap: wrap;
    }
    .room .order .token {
        padding: 0 3px;
        font: 400 13px/16px var(--cond);
    }
    svg {
        flex: none;
        width: 36px;
        fill: none;
        stroke: var(--ink-3);
        stroke-width: 1.5;
    }
    .lit {
        fill: gold;
        stroke: var(--brass);
    }
    @container board (max-width: 780px) {
        .room {
            padding: 2px;
        }
        p {
            font: 400 13px/1.1 var(--cond);
        }
        svg {
            width: 26px;
        }
    }
</style>
