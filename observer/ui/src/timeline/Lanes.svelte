<!-- Which lanes are shown, what stays on top, and in which order. -->
<script lang="ts">
    import Icon from '../shell/Icon.svelte';
    import { asTheyCome, hideOrShow, moveBy, ordered, pinOrLoosen, type LanesShown } from './lanes';

    let { lanes, names, shown, foldable, opened, onfold, onchange }: {
        lanes: number[]; names: Map<number, string>; shown: LanesShown; onchange: (shown: LanesShown) => void;
        foldable: boolean; opened: boolean; onfold: () => void; // clients: one lane, or one for each
    } = $props();
    const all = $derived(ordered(lanes, shown));
</script>

<details class="lanes">
    <summary class="b sq" aria-label="Lanes" title="Show, pin or reorder lanes"><Icon name="set" /></summary>
    <div class="menu">
        <ul>
            {#each all as lane, i (lane)}
                {@const name = names.get(lane) ?? `n${lane}`}
                <li class:pin={shown.pinned.includes(lane)}>
                    <label><input type="checkbox" checked={!shown.hidden.includes(lane)} onchange={() => onchange(hideOrShow(shown, lane))} /> {name}</label>
                    <button class="b sq" type="button" aria-pressed={shown.pinned.includes(lane)} aria-label={`Pin ${name}`} title="Pin to the top" onclick={() => onchange(pinOrLoosen(shown, lane))}>▴</button>
                    <button class="b sq" type="button" disabled={i === 0} aria-label={`Move ${name} up`} onclick={() => onchange(moveBy(lanes, shown, lane, -1))}>↑</button>
                    <button class="b sq" type="button" disabled={i === all.length - 1} aria-label={`Move ${name} down`} onclick={() => onchange(moveBy(lanes, shown, lane, 1))}>↓</button>
                </li>
            {/each}
        </ul>
        {#if foldable}<label><input type="checkbox" checked={opened} onchange={onfold} /> One lane per client</label>{/if}
        <button class="b" type="button" onclick={() => onchange(asTheyCome)}>Reset lanes</button>
    </div>
</details>
