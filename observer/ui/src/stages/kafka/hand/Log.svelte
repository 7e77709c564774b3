<!-- A log as a row of records, which wraps when it grows. A marker points at the gap before a record. -->
<script module lang="ts">
    export interface Cell {
        offset: number;
        title: string;
        value?: string;
        note?: string | undefined;
        hue?: string | undefined;
        look?: 'faded' | 'tentative' | 'removed' | 'wrong' | undefined;
    }
    export interface Marker {
        offset: number;
        label: string;
        hue?: string | undefined; // Sets a client's position apart from an offset that the broker stores.
    }
</script>

<script lang="ts">
    interface Props {
        label: string;
        place?: string; // Trips refer to a record as PLACE/OFFSET.
        cells: readonly Cell[];
        end?: number | undefined; // The log end offset. If it is given, an empty slot follows the records.
        markers?: readonly Marker[];
    }
    let { label, place, cells, end, markers = [] }: Props = $props();

    const slots = $derived<Cell[]>([...cells, ...(end === undefined ? [] : [{ offset: end, title: '' }])]);
</script>

<ol aria-label={label} data-place={place}>
    {#each slots as { offset, title, value, note, hue, look }, i (offset)}
        {@const here = markers.filter((marker) => marker.offset === offset)}
        <li class:marked={here.length > 0} style:border-color={here[0]?.hue} style:--hue={hue ?? 'var(--ink-2)'}>
            <small class="offset">{i === 0 ? 'offset ' : ''}{offset}</small>
            <span
                class="record {look ?? ''}"
                class:vacant={i === cells.length}
                data-place={place && `${place}/${offset}`}
            >
                <b>{title}</b>
                {#if value}<span>{value}</span>{/if}
                {#if note}<small>{note}</small>{/if}
            </span>
            {#each here as marker (marker.label)}<small
                    class="marker"
                    class:client={marker.hue}
                    style:background={marker.hue}>{marker.label}</small
                >{/each}
        </li>
    {/each}
</ol>

<style>
    ol {
        display: flex;
        flex-wrap: wrap;
        gap: 4px 2px;
        align-items: flex-start;
        margin: 0;
        padding: 0;
        list-style: none;
    }
    li {
        display: grid;
        width: var(--slot, 72px);
        padding-left: 3px;
        border-left: 2px solid transparent;
    }
    .marked {
        border-color: var(--brass);
    }
    .offset {
        color: var(--ink-3);
        font-size: 12px;
        line-height: 16px;
    }
    .marker {
        color: var(--brass);
        font: 500 12px/14px var(--cond);
    }
    .client {
        justify-self: start;
        margin: 2px 0 0 -3px;
        padding: 0 4px;
        color: var(--bg-2);
    }
    .record {
        display: flex;
        flex-direction: column;
        justify-content: center;
        min-width: 0;
        min-height: var(--tall, 52px);
        border: 1.5px solid var(--hue);
        border-radius: 4px;
        background: color-mix(in srgb, var(--hue) 10%, var(--bg-2));
        line-height: 1.2;
        text-align: center;
    }
    .record > * {
        overflow: hidden;
        text-overflow: ellipsis;
    }
    .record b {
        font-size: 15px;
        font-weight: 500;
    }
    .record small {
        color: var(--ink-2);
        font: 400 12px/13px var(--cond);
    }
    .faded,
    .vacant,
    .removed {
        border-color: var(--line-2);
        background: none;
        color: var(--ink-2);
    }
    .faded b {
        color: var(--hue);
    }
    .tentative,
    .vacant,
    .removed {
        border-style: dashed;
    }
    .removed > :not(small) {
        text-decoration: line-through;
    }
    .wrong {
        border-color: var(--fault);
        background: var(--fault-bg);
        color: var(--fault);
    }
</style>
