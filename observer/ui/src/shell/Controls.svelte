<!-- The settings and commands of a protocol or a lab. Each shows the equivalent command line. Faults of a single
     node are in that node's menu instead. -->
<script lang="ts">
    import { commandName } from '../model/program';
    import type { Control } from '../wire/gen/lab_pb';
    import type { Snippet } from 'svelte';
    import type { NodeStatus } from '../wire/gen/session_pb';
    import { commandsFor, slidersFor } from '../model/commands';
    import { typed } from '../model/typed.svelte';
    import Icon from './Icon.svelte';
    import Key from './Key.svelte';
    import Slider from './Slider.svelte';

    let { nodes, controls, target, pace, settings, drawer = false, narrow = false, wraps = false, labels, retitle = text => text, onact, ontarget, ondrawer, stepping }: {
        nodes: NodeStatus[]; controls: Control[]; target: number; pace: number; settings: Record<string, string>; drawer?: boolean; narrow?: boolean;
        wraps?: boolean; // no control is left behind "More"
        labels?: ReadonlyMap<number, string>; // other names of the nodes
        retitle?: (text: string) => string; // Replaces the node names in a title.
        onact: (line: string, title?: string) => void; ontarget?: (node: number) => void; ondrawer?: () => void;
        stepping?: Snippet<[(line: string) => void]>; // told what line is under the pointer
    } = $props();
    const node = $derived(nodes.find(n => n.node === target));
    const nameOf = (n: NodeStatus): string => commandName(labels?.get(n.node)) ?? (n.name || `n${n.node}`);
    const name = $derived(node ? nameOf(node) : `n${target}`);
    const members = (group: string): string[] => (group === '' ? [] : nodes.filter(n => n.group === group).map(nameOf));
    const buttons = $derived(commandsFor(controls, name, node?.state ?? '', members).filter(c => !c.deed || (c.deed === 'heal' && ondrawer)));
    /* What nodes say of themselves, and what commands have changed since they were asked. */
    const said = $derived(Object.fromEntries(nodes.flatMap(n => n.settings.map(pair => {
        const [key = '', value = ''] = pair.split(/=(.*)/s);
        return [`set ${nameOf(n)} ${key}`, value];
    }))));
    const sliders = $derived(slidersFor(controls, name, pace, { ...said, ...settings }, members));
    const perNode = $derived(nodes.length > 1 && controls.some(c => c.line.includes('NODE') || (c.kind === 'do' ? c.group === '' : ['link', 'disk', 'clock', 'break', 'power'].includes(c.kind) && c.group !== 'all')));
    let hovered = $state('');
    let more = $state(false);
    const mainCount = 4; // They fit in one row beside "More".
    const extra = $derived(narrow || wraps || sliders.length <= mainCount + 1 ? 0 : sliders.length - mainCount);
    const shown = $derived(extra > 0 && !more ? sliders.slice(0, mainCount) : sliders);
</script>

<section class="ctl" class:wraps aria-label="Cluster controls">
    <span class="deeds">
        {#if ontarget && perNode}<label class="who"><span>Target node</span>
            <select value={target} onchange={e => ontarget(Number(e.currentTarget.value))} title="Press 1 to 9 to select a node">
                {#each nodes as n (n.node)}<option value={n.node}>{retitle(nameOf(n))}{labels?.has(n.node) && labels.get(n.node) !== nameOf(n) ? ` (${labels.get(n.node) ?? ''})` : ''}</option>{/each}
            </select>
        </label>{/if}
        {#each buttons as c (c.verb)}
            <button class="b" type="button" disabled={!c.can} title={typed.line(c.line)}
                onpointerenter={() => (hovered = c.line)} onfocus={() => (hovered = c.line)} onpointerleave={() => (hovered = '')} onblur={() => (hovered = '')}
                onclick={() => onact(c.line, c.title)}><Icon name={c.icon} /> {retitle(c.title)} {#if c.deed}<Key of={c.deed} />{/if}</button>
        {/each}
        {@render stepping?.(line => (hovered = line))}
    </span>
    {#each shown as s (s.id)}
        <Slider {...s} label={retitle(s.label)} {retitle} onset={value => onact(s.line(value))} onhover={line => (hovered = line)} />
    {/each}
    {#if extra > 0}
        <button class="b morebtn" type="button" aria-expanded={more} onclick={() => (more = !more)}><Icon name="set" /> {#if more}Fewer settings{:else}{extra} more settings{/if}</button>
    {/if}
    {#if ondrawer}<button class="b only-drawer" type="button" aria-label="Inspector" aria-expanded={drawer} aria-controls="inspector" onclick={ondrawer}><Icon name="search" /> <span class="tx">Inspector</span> <Key of="inspector" /></button>{/if}
    <output class="twin" class:on={hovered !== ''}>{hovered ? typed.prompted(hovered) : ''}</output>
</section>
