<!-- What can be done to the cluster: deeds as buttons, what can be set as sliders. Each says the command
     line that does the same. What does not fit in the strip is behind "More". -->
<script lang="ts">
    import type { Control } from '../wire/gen/lab_pb';
    import type { Snippet } from 'svelte';
    import type { NodeStatus } from '../wire/gen/session_pb';
    import { commandsFor, slidersFor } from '../model/commands';
    import { typed } from '../model/typed.svelte';
    import Icon from './Icon.svelte';
    import Key from './Key.svelte';
    import Slider from './Slider.svelte';

    let { nodes, controls, target, pace, settings, drawer, narrow, wraps = false, onact, ontarget, ondrawer, stepping }: {
        nodes: NodeStatus[]; controls: Control[]; target: number; pace: number; settings: Record<string, string>; drawer: boolean; narrow: boolean;
        wraps?: boolean; // every control stays in view, on as many rows as that takes
        onact: (line: string) => void; ontarget: (node: number) => void; ondrawer: () => void;
        stepping?: Snippet<[(line: string) => void]>; // told what line is under the pointer
    } = $props();
    const node = $derived(nodes.find(n => n.node === target));
    const name = $derived(node?.name || `n${target}`);
    const nameOf = (n: NodeStatus): string => n.name || `n${n.node}`;
    const members = (group: string): string[] => (group === '' ? [] : nodes.filter(n => n.group === group).map(nameOf));
    const buttons = $derived(commandsFor(controls, name, node?.state ?? '', members));
    /* What nodes say of themselves, and what commands have changed since they were asked. */
    const said = $derived(Object.fromEntries(nodes.flatMap(n => n.settings.map(pair => {
        const [key = '', value = ''] = pair.split(/=(.*)/s);
        return [`set ${nameOf(n)} ${key}`, value];
    }))));
    const sliders = $derived(slidersFor(controls, name, pace, { ...said, ...settings }, members));
    let hovered = $state('');
    let stripWide = $state(1100);
    let deedsWide = $state(480);
    let more = $state(false);
    const sliderWide = 166;
    let drawerWide = $state(0); // of the inspector's button, where it has one
    const moreWide = 150;
    const room = $derived(Math.floor((stripWide - deedsWide - moreWide - drawerWide) / sliderWide));
    const inline = $derived(narrow || wraps || sliders.length * sliderWide <= stripWide - deedsWide - drawerWide - 40 ? sliders : sliders.slice(0, Math.max(0, room)));
    const rest = $derived(sliders.slice(inline.length));

</script>

<svelte:window onkeydown={event => event.key === 'Escape' && (more = false)} />

<section class="ctl" class:wraps aria-label="Cluster controls" bind:clientWidth={stripWide}>
    <span class="deeds" bind:clientWidth={deedsWide}>
        <label class="who"><span class="sr">Target node</span>
            <select value={target} onchange={e => ontarget(Number(e.currentTarget.value))} title="Press 1 to 9 to select a node">
                {#each nodes as n (n.node)}<option value={n.node}>{n.name || `n${n.node}`}</option>{/each}
            </select>
        </label>
        {#each buttons as c (c.verb)}
            <button class="b" class:danger={c.danger} type="button" disabled={!c.can} title={typed.line(c.line)}
                onpointerenter={() => (hovered = c.line)} onfocus={() => (hovered = c.line)} onpointerleave={() => (hovered = '')} onblur={() => (hovered = '')}
                onclick={() => onact(c.line)}><Icon name={c.icon} /> {c.title} {#if c.deed}<Key of={c.deed} />{/if}</button>
        {/each}
        {@render stepping?.(line => (hovered = line))}
    </span>
    {#if inline.length > 0}<span class="sep"></span>{/if}
    {#each inline as s (s.id)}
        <Slider {...s} onset={value => onact(s.line(value))} onhover={line => (hovered = line)} />
    {/each}
    {#if rest.length > 0}
        <button class="b morebtn" type="button" aria-expanded={more} aria-controls="more-settings" onclick={() => (more = !more)}><Icon name="set" /> More <span class="qq">{rest.length}</span></button>
    {/if}
    <button class="b only-drawer" type="button" bind:clientWidth={drawerWide} aria-label="Inspector" aria-expanded={drawer} aria-controls="inspector" onclick={ondrawer}><Icon name="search" /> <span class="tx">Inspector</span> <Key of="inspector" /></button>
    {#if more && rest.length > 0}
        <div class="moresheet" id="more-settings" role="group" aria-label="More settings">
            {#each rest as s (s.id)}
                <Slider {...s} twin onset={value => onact(s.line(value))} onhover={() => undefined} />
            {/each}
            <button class="b" type="button" onclick={() => (more = false)}>Close <kbd>Esc</kbd></button>
        </div>
    {/if}
    <output class="twin" class:on={hovered !== ''}>{hovered ? typed.prompted(hovered) : ''}</output>
</section>
