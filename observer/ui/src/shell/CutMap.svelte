<!-- Every link of the cluster, to cut by drawing: a stroke cuts what it crosses; a tap, one link, or heals it. -->
<script lang="ts">
    import type { NodeStatus } from '../wire/gen/session_pb';
    import { crossed, cutLines, healLine, isCut, linksOf, pairOf, ring, type Drawn, type Pair, type Point } from '../model/cutting';
    import { typed } from '../model/typed.svelte';
    import { distance } from '../timeline/geometry';
    import Icon from './Icon.svelte';

    let { nodes, faults, nameOf, labelOf = nameOf, onact, onclose }: {
        nodes: NodeStatus[]; faults: readonly string[]; nameOf: (node: number) => string; labelOf?: (node: number) => string; onact: (line: string) => void; onclose: () => void;
    } = $props();
    const [width, height] = [640, 400];
    const nodesMost = 24;
    const [reach, slip] = [16, 6];
    let svg: SVGSVGElement;
    let path = $state.raw<Point[]>([]);
    let chosen = $state(0); // by the keyboard: the first end of a link
    const places = $derived(ring(nodes.slice(0, nodesMost).map(n => n.node), width, height, 44));
    const links = $derived(linksOf(places));
    const under = $derived(crossed(links, path));

    function where(event: PointerEvent): Point {
        const box = svg.getScreenCTM()?.inverse();
        const p = new DOMPoint(event.clientX, event.clientY).matrixTransform(box);
        return { x: p.x, y: p.y };
    }
    function down(event: PointerEvent): void {
        svg.setPointerCapture(event.pointerId);
        path = [where(event)];
    }
    function move(event: PointerEvent): void {
        if (path.length > 0) path = [...path, where(event)];
    }
    function up(): void {
        const [first] = path;
        const last = path[path.length - 1];
        if (!first || !last) return;
        const tapped = path.every(p => Math.hypot(p.x - first.x, p.y - first.y) < slip);
        const cut = under;
        path = [];
        if (tapped) tap(nearest(last));
        else for (const line of cutLines(cut, nameOf)) onact(line);
    }
    function nearest(p: Point): Drawn | undefined {
        const far = links.map(link => ({ link, far: distance(p, link.a, link.b) })).sort((a, b) => a.far - b.far)[0];
        return far && far.far < reach ? far.link : undefined;
    }
    function tap(link: Drawn | undefined): void {
        if (link) change(link.pair);
    }
    function change(pair: Pair): void {
        if (isCut(faults, pair)) onact(healLine(pair, nameOf));
        else for (const line of cutLines([pair], nameOf)) onact(line);
    }
    function key(event: KeyboardEvent, node: number): void {
        if (event.key !== 'Enter' && event.key !== ' ') return;
        event.preventDefault();
        event.stopPropagation();
        if (chosen === 0 || chosen === node) chosen = chosen === node ? 0 : node;
        else {
            change(pairOf(chosen, node));
            chosen = 0;
        }
    }
    function points(all: readonly Point[]): string {
        return all.map(p => `${p.x},${p.y}`).join(' ');
    }
</script>

<section class="cutmap" aria-label="Cut links">
    <p class="hint"><b>Drag across links to cut them.</b> Tap a link to cut or heal it. <button class="b" type="button" onclick={() => onact('heal')}><Icon name="heal" /> Heal all</button> <button class="b" type="button" onclick={onclose}>Done <kbd>Esc</kbd></button></p>
    {#if nodes.length > nodesMost}<p class="qq">Only the first {nodesMost} of {nodes.length} nodes are shown. Use a command such as <code>{typed.line('cut n1,n2/n3')}</code> for the others.</p>{/if}
    <!-- svelte-ignore a11y_no_noninteractive_element_interactions -- each node is a button, for the keyboard -->
    <svg bind:this={svg} viewBox={`0 0 ${width} ${height}`} role="group" aria-label="Links between nodes" onpointerdown={down} onpointermove={move} onpointerup={up} onpointercancel={() => (path = [])}>
        {#each links as l (l.pair.join())}
            {@const cut = isCut(faults, l.pair)}
            <line class="link" class:cutd={cut} class:under={under.includes(l.pair)} x1={l.a.x} y1={l.a.y} x2={l.b.x} y2={l.b.y} data-link={l.pair.join('-')} />
            {#if cut}<path class="xx" d={`M${(l.a.x + l.b.x) / 2 - 4} ${(l.a.y + l.b.y) / 2 - 4}l8 8m0-8l-8 8`} />{/if}
        {/each}
        {#each [...places] as [node, p] (node)}
            <g class="cutnode" class:chosen={chosen === node} role="button" tabindex="0" aria-pressed={chosen === node} aria-label={`${labelOf(node)}: select two nodes to cut or heal the link between them`} onkeydown={e => key(e, node)}><circle cx={p.x} cy={p.y} r="17" /><text x={p.x} y={p.y + 4.5}>{nameOf(node).length > 5 ? `${nameOf(node).slice(0, 4)}…` : nameOf(node)}</text></g>
        {/each}
        {#if path.length > 1}<polyline class="stroke" points={points(path)} />{/if}
    </svg>
    <output class="own">{under.length > 0 ? cutLines(under, nameOf).map(line => typed.prompted(line)).join('; ') : ''}</output>
</section>
