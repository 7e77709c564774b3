<!-- Each partition's lag over time, in the color of the consumer that was reading it. -->
<script lang="ts">
    import { hueOf, partitions, shortName, type Period } from './model';

    let { history }: { history: readonly Period[] } = $props();

    const periodsShown = 16;
    const periods = $derived(history.slice(-periodsShown));
    const highest = $derived(Math.max(5, ...periods.flatMap(({ lags }) => lags)));
</script>

<div class="lags">
    {#each partitions as partition (partition)}
        <small>Lag of P{partition} over time</small>
        <ol aria-label="Partition {partition} over time" style:--periods={periodsShown}>
            {#each periods as { readers, lags }, i (i)}
                {@const reader = readers[partition] ?? 0}
                <li style:--hue={hueOf(reader)} style:--share="{(100 * (lags[partition] ?? 0)) / highest}%">
                    <span>{lags[partition]}</span>
                    <div><b class:nobody={!reader}>{reader ? shortName(reader) : 'paused'}</b></div>
                </li>
            {/each}
        </ol>
    {/each}
</div>

<style>
    .lags {
        display: grid;
        grid-template-columns: 70px minmax(0, 1fr);
        gap: 6px;
        align-items: end;
        margin-top: 10px;
    }
    ol {
        display: grid;
        grid-template-columns: repeat(var(--periods), minmax(0, 1fr));
        gap: 1px;
        margin: 0;
        padding: 0;
        border-bottom: 1px solid var(--line-2);
        list-style: none;
    }
    li {
        display: grid;
        grid-template-rows: 36px 17px;
        font: 13px/17px var(--cond);
        text-align: center;
    }
    span {
        align-content: end;
        background: linear-gradient(0deg, color-mix(in srgb, var(--hue) 30%, transparent) var(--share), transparent 0);
    }
    li div {
        background: var(--hue);
        color: var(--bg-2);
    }
    @container board (max-width: 600px) {
        .lags {
            grid-template-columns: minmax(0, 1fr);
        }
        .nobody {
            display: none;
        }
    }
</style>
