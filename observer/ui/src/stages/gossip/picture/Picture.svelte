<!-- Nodes in a ring, filled once they have heard the newest, and calls as arcs. What is told may be any news, or that
     somebody does not answer: it travels the same way, so it is drawn the same way, as is the answer to that. -->
<script module lang="ts">
    export const parts = ['curve', 'alone', 'before', 'price', 'belief', 'numbers', 'speech', 'seat', ...Array.from({ length: 16 }, (_, i) => `n${i + 1}`)];
</script>

<script lang="ts">
    import { isNarrow } from '../../shared/geometry';
    import { duration } from '../../../model/format';
    import { isAlive } from '../../../model/processes';
    import Disc from '../../../walk/Disc.svelte';
    import Numeral from '../../../walk/Numeral.svelte';
    import type { PictureProps } from '../../../walk/picture';
    import Arcs from '../Arcs.svelte';
    import { wordOf } from '../beliefs';
    import type { Call } from '../calls';
    import { memberList, type Gossip, type Member } from '../gossip';
    import { inwards, ringOf, type Spot } from '../plan';
    import { anchorsOf } from './anchors';
    import { across, curveIn, timesOf, up } from './curve';
    import Curve from './Curve.svelte';
    import { buriedBy, countBeliefs, countSales, doubts, hasAnswer, priceOf, salesOf, soldTo, wordFor, type Count, type Word } from './opinions';

    let { state: s, at, width, height, show, beads, ruler, asking, live = false, term, nameOf, onbead }: PictureProps<Gossip> = $props();
    const members = $derived(memberList(s));
    const nodes = $derived(members.map(m => m.node));
    const living = $derived(members.filter(isAlive).length);
    const stays = 200e6; // ns that the cross of a lost call is to be seen
    const leastHeight = 150; // px: below, a ring is but a smear
    const whom = $derived(nodes.find(n => show.has(`n${n}`)) ?? 0); // the picture is about, or whose news it shows
    const about = $derived(show.has('belief') ? whom : 0);
    const told = $derived(s.pieces.findLastIndex(p => whom === 0 || p.origin === whom));
    const sales = $derived(show.has('seat') ? salesOf(s) : []);
    const piece = $derived(asking ? undefined : show.has('seat') ? sales[0] : about ? wordOf(s, about) : s.pieces[told]);
    const holds = $derived(show.has('numbers') ? hasAnswer : doubts);
    const knows = (node: number): boolean => (about ? piece !== undefined && s.nodes[node] !== undefined && holds(s.nodes[node], about) : piece?.heard[node] !== undefined);
    const known = $derived(members.filter(m => isAlive(m) && knows(m.node)).length);

    const room = $derived(height < 250 ? 0 : !isNarrow(width) && height > 330 ? 124 : !show.has('curve') ? 0 : height > 380 ? 84 : 70);
    const plan = $derived(ringOf(nodes, width, height, room));
    const small = $derived(plan.small);
    const curve = $derived(room > 0 && show.has('curve') && piece && !live ? curveIn(width, height, room, piece) : undefined);

    /* Of pings only the one that a sentence names is news, or those of whom the picture is about. */
    type Manner = 'news' | 'beat' | 'reply';
    const isNamed = (c: Call): boolean => beads.some(b => c.events.includes(b.event));
    const isSpeech = (c: Call): boolean => !asking && (c.from === about || c.to === about) && c.kind === 'ping' && isAlive(s.nodes[c.to]);
    const isWord = (c: Call): boolean => piece !== undefined && c.about.includes(about) && isAlive(s.nodes[c.to]) && (c.arrived === 0 || c.changed.includes(about));
    function mannerOf(c: Call): Manner | undefined {
        if (!about) return piece && c.carries.includes(piece.key) ? 'news' : undefined;
        if (c.kind === 'ping' && (beads.some(b => b.event === c.send) || (show.has('speech') && isSpeech(c)))) return 'beat';
        return isWord(c) || isNamed(c) ? 'news' : undefined;
    }
    const calls = $derived(s.calls.flatMap((call): { call: Call; manner: Manner; named: boolean }[] => {
        const manner = mannerOf(call);
        return manner ? [{ call, manner, named: isNamed(call) }] : [];
    }));
    const from = $derived(Object.entries(about || show.has('seat') ? {} : (piece?.heard ?? {})).flatMap(([node, h]): [number, number][] => (h.from > 0 ? [[h.from, Number(node)]] : [])));

    const lost = $derived(piece?.lost.filter(l => l.at <= at) ?? []);
    const count = $derived.by((): Count | undefined => {
        if (asking || live) return undefined; // it will be counted once it is played again
        if (show.has('seat')) return countSales(sales);
        if (about) return countBeliefs(members, about, nameOf(about));
        return piece && { many: `${known}`, of: `of ${living} know`, also: show.has('price') ? priceOf(piece.calls, lost.length) : `“${piece.text}”` };
    });
    const missed: Word = { text: '×', manner: 'doubt' }; // by a call that was lost
    function wordAt(m: Member): Word | undefined {
        if (asking || live) return undefined;
        if (show.has('seat')) return soldTo(sales, m.node);
        if (show.has('speech') && m.node === about) return buriedBy(m);
        if (about) return piece && wordFor(m, about, show.has('numbers'), nameOf);
        return !knows(m.node) && lost.some(l => l.to === m.node) ? missed : undefined;
    }
    const hearsNobody = (node: number): boolean => members.every(m => m.node === node || s.cuts.has(`${m.node}>${node}`));
    const deaf = $derived(asking ? [] : nodes.filter(hearsNobody));
    /* On the curve, where it was drawn up to then. */
    const onCurve = (ns: number): Spot | undefined => curve && piece && { x: across(curve, ns), y: up(curve, timesOf(piece).filter(t => t <= ns).length / Math.max(1, living)) };
    const numerals = $derived(anchorsOf(plan, beads, onCurve));
    const gone = $derived(ruler ? Math.max(0, Math.min(at, ruler.toNs) - ruler.fromNs) : 0);
    const legend = $derived([...(piece && piece.inVain > 0 && !show.has('seat') ? ['▷ knew already'] : []), ...(lost.length > 0 ? ['× lost'] : []), ...deaf.map(n => `◌ ${nameOf(n)} hears nobody`)]);
</script>

<svg class="picture gossip" {width} {height} class:small data-term={term} aria-hidden="true">
    {#if height >= leastHeight}
    <Arcs state={s} {at} {plan} {calls} {from} lost={lost.filter(l => at - l.at < stays)} />
    {#each members as m (m.node)}
        {@const p = plan.places.get(m.node)}
        {#if p}
            <g class="person" class:knows={knows(m.node)}>
                <Disc x={p.x} y={p.y} r={plan.r} name={plan.r >= 11 ? nameOf(m.node) : plan.r >= 9 ? `${m.node}` : ''} life={m.life} role={sales.some(o => o.origin === m.node) ? 'leads' : ''} />
                {#if asking && m.node === whom}<circle class="meant" cx={p.x} cy={p.y} r={plan.r + 4} />{/if}
                {#if deaf.includes(m.node)}<circle class="deaf" cx={p.x} cy={p.y} r={plan.r + (small ? 2.5 : 6)} />{/if}
            </g>
            {@const word = wordAt(m)}
            {@const wide = Math.max(0, (word?.text.length ?? 0) - 3)}
            {@const inner = inwards(plan, p, small ? 13 : 20, small ? 4 + wide * 3 : 8 + wide * 4.5)}
            {#if word?.text}<text class={`word halo ${word.manner}`} x={inner.x} y={inner.y + (small ? 4 : 6)} font-size={small ? 12 : 17} text-anchor="middle">{word.text}</text>{/if}
        {/if}
    {/each}
    {#if count}
        {@const right = width - (small ? 12 : 28)}
        <text class="of" x={right} y={small ? 21 : 38} font-size={small ? 13 : 17} text-anchor="end"><tspan class="count" class:harm={count.harm} font-size={small ? 24 : 40}>{count.many}</tspan> {count.of}</text>
        {#if count.also}<text class="also" x={right} y={small ? 38 : 62} font-size={small ? 13 : 17} text-anchor="end">{count.also}</text>{/if}
    {/if}
    {#each legend as line, i (line)}<text class="of" x={small ? 12 : 24} y={(small ? 14 : 24) + i * (small ? 16 : 22)} font-size={small ? 11 : 14}>{line}</text>{/each}
    {#if curve && piece}
        {@const lasts = (living - 1) * (s.nodes[piece.origin]?.interval ?? 0)}
        <Curve {curve} {piece} of={living} {at} {small} {beads} former={show.has('before') ? s.pieces[told - 1] : undefined}
            alone={show.has('alone') ? { lasts, say: `${nameOf(piece.origin)} alone: ${(lasts / 1e9).toFixed(1)} s` } : undefined} />
    {/if}
    {#if ruler && gone > 0 && height > 230}
        <text class="much halo" x={width - 12} y={curve ? curve.top - 6 : plan.foot} font-size={small ? 15 : 24} text-anchor="end">{duration(gone)}&nbsp;<tspan class="what" font-size={small ? 13 : 16}>{ruler.say}</tspan></text>
    {/if}
    {#each numerals as n (n.bead.n)}<Numeral x={n.x} y={n.y} bead={n.bead} r={small ? 10 : 12} {onbead} />{/each}
    {/if}
</svg>

<style>
    .person :global(.running .body) { fill: var(--bg-2); stroke: var(--ink); stroke-width: 1.8; }
    .person :global(.leads .body) { fill: var(--ink); }
    .person.knows :global(.body) { fill: var(--k-data); stroke: var(--k-data); }
    .person.knows :global(.name) { fill: var(--bg-0); }
    .count { fill: var(--ink); font-weight: 500; }
    .count.harm { fill: var(--fault); }
    .of { fill: var(--ink-2); }
    .also { fill: var(--ink); }
    .word { fill: var(--ink-2); font-weight: 500; }
    .word.own { fill: var(--k-data); }
    .word.doubt, .word.buried { fill: var(--fault); }
    .word.buried { font-weight: 700; }
    .deaf { fill: none; stroke: var(--fault); stroke-width: 2; stroke-dasharray: 3 4; }
    .meant { fill: none; stroke: var(--brass-g); stroke-width: 3; }
    .much { fill: var(--brass); font-weight: 500; }
    .what { font-family: var(--serif); font-style: italic; font-weight: 400; fill: var(--ink-2); }
    [data-term='news'] .person.knows :global(.body), [data-term='call'] :global(.gone), [data-term='ping'] :global(.gone) { stroke: var(--brass-g); stroke-width: 4; }
    [data-term='number'] .word, [data-term='suspects'] .word { fill: var(--brass); }
</style>
