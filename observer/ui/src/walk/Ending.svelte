<!-- What one takes along: what it is, when one would choose otherwise, one thing to break, what to see next. -->
<script lang="ts">
    import type { Lab } from '../wire/gen/lab_pb';
    import { routeText, toRun } from '../model/route';
    import { typed } from '../model/typed.svelte';
    import Icon from '../shell/Icon.svelte';

    let { lab, labs, live, ontry, onplay, onopen, onguide }: {
        lab: Lab; labs: readonly Lab[]; live: boolean; // a cluster that can be broken is behind the page
        ontry: (lines: string[]) => void; onplay: () => void; // the commands; the scene
        onopen: () => void; onguide: (() => void) | undefined;
    } = $props();
    const its = $derived(lab.ending);
    const next = $derived(its?.next.find(n => labs.some(l => l.name === n.lab)));
</script>

<div class="summary">
    <h1>{lab.title}</h1>
    <p>{its?.what || lab.promise}</p>
    {#if its?.otherwise}<p><b>When to use something else</b>{its.otherwise}</p>{/if}
</div>
<div class="acts">
    {#if its?.try}
        {@const deed = its.try}
        {#if live}<button class="first" type="button" onclick={() => (deed.beat ? onplay() : ontry(deed.do))}><Icon name="resume" /><span>{deed.say}<small>{deed.hint}</small></span></button>
        {:else}<p><Icon name="resume" /><span>{deed.say}<small>{deed.hint} This requires a live run: {#if typed.inShell}<code>orrery run {lab.name}</code>{:else}<a class="lnk" href={toRun('lab', lab.name)}>start one</a>{/if}</small></span></p>{/if}
    {/if}
    {#if next}<a href={routeText({ page: 'lab', name: next.lab, simulated: false, nodes: 0 })}><Icon name="to" /><span>{next.say}<small>{next.hint}</small></span></a>{/if}
    {#if onguide}<button type="button" onclick={onguide}><Icon name="book" /><span>Read the guide<small>Experiments, answers and further reading</small></span></button>{/if}
    <button type="button" onclick={onopen}><Icon name="set" /><span>Explore<small>Inspect this run in the explore view</small></span><kbd>I</kbd></button>
</div>
