<!-- A lamp, and the order in which the consumers processed its records. -->
<script lang="ts">
    import { isWrong, type Lamp } from './model';

    let { lamp, hue }: { lamp: Lamp; hue: string | undefined } = $props();

    const recordsShown = 6;
    const applied = $derived(
        lamp.applied.map((record, i, all) => ({
            ...record,
            late: all.slice(0, i).some(({ serial }) => serial > record.serial),
        })),
    );
</script>

<div class="room" class:wrong={isWrong(lamp)}>
    <p>
        <svg viewBox="0 0 40 40" class:lit={lamp.actual === 'on'} aria-hidden="true">
            <path d="M15 31v-3a10 10 0 1 1 10 0v3zM16 35h8" />
            {#if lamp.actual === 'on'}<path d="M20 1v4M2 19h4M34 19h4M7 6l3 3M33 6l-3 3" />{/if}
        </svg>
        <span
            >The <b style:color={hue}>{lamp.key}</b> lamp is {lamp.actual}{isWrong(lamp)
                ? `, but should be ${lamp.wanted}`
                : ''}.</span
        >
    </p>
    <div class="order">
        {#if applied.length > 0}<small>Processed{applied.length > recordsShown ? ' …' : ''}</small>{/if}
        {#each applied.slice(-recordsShown) as { serial, value, late } (serial)}
            <span class="token" class:bad={late}>#{serial} {value}{late ? ', late' : ''}</span>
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
    svg {
        flex: none;
        width: 44px;
        fill: none;
        stroke: var(--ink-3);
        stroke-width: 1.5;
    }
    .lit {
        fill: gold;
        stroke: var(--brass);
    }
</style>
