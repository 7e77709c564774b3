<script lang="ts">
    import { CheckResult, type CheckState } from '../wire/gen/lab_pb';
    import EventLink from './EventLink.svelte';

    let { items, recorded, title = 'Checks', words = ['not tested', 'passed', 'failed', 'inconclusive'], linkText = '', onjump }: { items: CheckState[]; recorded: boolean; title?: string; words?: string[]; linkText?: string; onjump: (ordinal: number) => void } = $props();
    const proven = $derived(items.filter(c => c.result === CheckResult.CHECK_PROVEN).length);
    const classes = ['wait', 'ok', 'bad', 'wait'];
</script>

<div class="checksbox">
    <h2 class="sec">{title} <span class="q">{proven} of {items.length} {words[CheckResult.CHECK_PROVEN]}</span></h2>
    <ul class="checks">
        {#each items as check (check.text)}
            <li class={classes[check.result]}>
                <svg class="ck" viewBox="0 0 14 14" aria-hidden="true"><circle class="d" cx="7" cy="7" r="6" /><path class="v" d="M3.8 7.3l2.2 2.2 4.2-4.6" /><path class="n" d="M4.4 4.4l5.2 5.2m0-5.2l-5.2 5.2" /></svg>
                <span>{#if check.goal}<span class="goal">{recorded ? 'Try it yourself:' : 'Your turn:'}</span>{" "}{/if}{check.text}<span class="sr">: {check.onlyExcused ? 'excused' : words[check.result]}</span></span>
                {#if linkText && check.events.length > 0}
                    <span class="proof">{check.sentence} <EventLink id={Math.max(...check.events.map(Number))} text={linkText} {onjump} /></span>
                {:else if check.events.length > 0 || check.sentence}
                    <span class="proof">{#each [...new Set(check.events)].slice(0, 8) as id (id)}<EventLink id={Number(id)} {onjump} />{/each}{check.sentence}</span>
                {/if}
            </li>
        {/each}
    </ul>
</div>
