<!-- What can be done to the cluster: deeds as buttons, what can be set as sliders. Each says the command
     line that does the same. "More" expands the strip to show the less important settings. -->
<script lang="ts">
    import type { Control } from '../wire/gen/lab_pb';
    import type { Snippet } from 'svelte';
    import type { NodeStatus } from '../wire/gen/session_pb';
    import { commandsFor, slidersFor } from '../model/commands';
    import { typed } from '../model/typed.svelte';
    import Icon from './Icon.svelte';
    import Key from './Key.svelte';
    import Slider from './Slider.svelte';

    let { nodes, controls, target, pace, settings, drawer, narrow, wraps = false, labels, onact, ontarget, ondrawer, stepping }: {
        nodes: NodeStatus[]; controls: Control[]; target: number; pace: number; settings: Record<string, string>; drawer: boolean; narrow: boolean;
        wraps?: boolean; // no control is left behind "More"
        labels?: ReadonlyMap<number, string>; // other names of the nodes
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
    let more = $state(false);
    const mainCount = 4; // They fit in one row beside "More".
    const extra = $derived(narrow || wraps || sliders.length <= mainCount + 1 ? 0 : sliders.length - mainCount);
    const shown = $derived(extra > 0 && !more ? sliders.slice(0, mainCount) : sliders);
</script>

<section class="ctl" class:wraps aria-label="Cluster controls">
    <span class="deeds">
        <label class="who"><span class="sr">Target node</span>
            <select value={target} onchange={e => ontarget(Number(e.currentTarget.value))} title="Press 1 to 9 to select a node">
                {#each nodes as n (n.node)}<option value={n.node}>{nameOf(n)}{labels?.has(n.node) ? ` (${labels.get(n.node) ?? ''})` : ''}</option>{/each}
            </select>
        </label>
        {#each buttons as c (c.verb)}
            <button class="b" class:danger={c.danger} type="button" disabled={!c.can} title={typed.line(c.line)}
                onpointerenter={() => (hovered = c.line)} onfocus={() => (hovered = c.line)} onpointerleave={() => (hovered = '')} onblur={() => (hovered = '')}
                onclick={() => onact(c.line)}><Icon name={c.icon} /> {c.title} {#if c.deed}<Key of={c.deed} />{/if}</button>
        {/each}
        {@render stepping?.(line => (hovered = line))}
    </span>
    {#each shown as s (s.id)}
        <Slider {...s} onset={value => onact(s.line(value))} onhover={line => (hovered = line)} />
    {/each}
    {#if extra > 0}
        <button class="b morebtn" type="button" aria-expanded={more} onclick={() => (more = !more)}><Icon name="set" /> {#if more}Fewer{:else}More <span class="qq">{extra}</span>{/if}</button>
    {/if}
    <button class="b only-drawer" type="button" aria-label="Inspector" aria-expanded={drawer} aria-controls="inspector" onclick={ondrawer}><Icon name="search" /> <span class="tx">Inspector</span> <Key of="inspector" /></button>
    <output class="twin" class:on={hovered !== ''}>{hovered ? typed.prompted(hovered) : ''}</output>
</section>
