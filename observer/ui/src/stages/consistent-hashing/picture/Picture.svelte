<!-- The same keys by a remainder, on a ring, or by both side by side: each with the machine that keeps it. -->
<script module lang="ts">
    export const parts = ['remainder', 'ring', 'sum', 'key', 'clockwise', 'client', 'loads', 'shares', 'count', 'reads', 'n1', 'n2', 'n3', 'n4', 'n5'] as const;
</script>

<script lang="ts">
    import { isNarrow } from '../../shared/geometry';
    import '../hashing.css';
    import { duration } from '../../../model/format';
    import Numeral from '../../../walk/Numeral.svelte';
    import type { PictureProps } from '../../../walk/picture';
    import Circle from '../Circle.svelte';
    import Client from '../Client.svelte';
    import { insideOf, isRemainder, type Cluster, type Hashing } from '../hashing';
    import Landing from '../Landing.svelte';
    import { planOf, wrapped } from '../plan';
    import Reads from '../Reads.svelte';
    import { groundOf, kindOf, lostOf, markedAt, markedIn, movesIn, nounOf, rulesOf, slicesIn } from '../scene';
    import Shares from '../Shares.svelte';
    import { anchorsOf, type Place } from './anchors';

    let { state: s, end, at, width, height, show, beads, ruler, read = 0, asking, live = false, term, nameOf, onbead }: PictureProps<Hashing> = $props();
    const chosen = $derived(s.clusters.filter(c => show.has(isRemainder(c) ? 'remainder' : 'ring')).sort((a, b) => Number(isRemainder(b)) - Number(isRemainder(a))));
    /* Beside another one, a ring on a phone is too small for a slice to be seen. */
    const clusters = $derived(chosen.length > 0 ? chosen.slice(isNarrow(width) ? -1 : 0) : s.clusters.slice(0, 1));
    const plan = $derived(planOf(clusters.length, width, height, show.has('reads'), show.has('shares')));
    const small = $derived(plan.small);
    const narrow = $derived(small && plan.side > 0); // words stand in a column
    const linesOf = (text: string): string[] => (narrow ? wrapped(text, 17) : [text]);
    const later = $derived(end?.()?.state);
    const atEnd = (c: Cluster): Cluster | undefined => later?.clusters.find(o => o.members[0] === c.members[0]);
    /* What an older change moved is past, once a newer one is to come. */
    const isCalm = (c: Cluster): boolean => asking || live || (atEnd(c)?.ring?.number ?? 0) > (c.ring?.number ?? 0);
    const called = (node: number): string => s.nodes[node]?.name || nameOf(node);
    /* Who has left has nothing any more: then what it left moves. */
    const focusOf = (c: Cluster): number => insideOf(c).find(node => show.has(called(node))) ?? 0;
    const wideOf = (count: { many: string; of: string } | undefined): number => (count ? count.many.length * (small ? 17 : 27) + count.of.length * (small ? 7 : 10) : 0);
    const places = $derived(clusters.flatMap((c, i): Place[] => {
        const circle = plan.circles[i];
        const ground = circle && groundOf(c, circle, plan);
        const nodeOf = (name: string): number => (name === 'clockwise' ? c.sum?.owners[0] : c.members.find(node => called(node) === name)) ?? 0;
        return ground ? [{ circle, discs: new Map([...ground.stands].map(([node, m]) => [node, m.disc])), nodeOf, key: markedAt(c, ground), wide: wideOf(countOf(c)) }] : [];
    }));
    /* How far the sentence is read whose numeral stands there; where there is none, all is as it came out. */
    const readOf = (part: string, came: boolean): number => {
        const its = beads.find(b => b.at === part);
        return its ? Math.min(1, Math.max(0, 1.6 * (read - its.n))) : Number(came);
    };
    const known = $derived(s.clusters.find(c => c.sum)?.sum); // a name gives the same number everywhere
    /* What is counted: what moved. */
    function countOf(c: Cluster): { many: string; of: string } | undefined {
        const { all, moved } = movesIn(c);
        const noun = nounOf(c);
        const lost = lostOf(s, c);
        if (show.has('sum') || show.has('shares') || show.has('reads') || all === 0) return undefined;
        if (lost > 0) return { many: `${lost}`, of: `of ${all} ${noun} are lost` };
        if (isCalm(c) || moved === 0) return { many: '', of: `${all} ${all === 1 ? kindOf(c) : noun}` };
        return { many: `${moved}`, of: small && clusters.length > 1 ? `of ${all} moved` : `of ${all} ${noun} moved` };
    }
    const gone = $derived(ruler ? Math.max(0, Math.min(at, ruler.toNs) - ruler.fromNs) : 0);
</script>

<svg class="picture hpic" {width} {height} class:small data-term={term} aria-hidden="true">
    {#each clusters as c, i (c.members[0])}
        {@const circle = plan.circles[i]}
        {#if circle}
            {@const rule = rulesOf(c)}
            {@const count = countOf(c)}
            {@const walked = show.has('clockwise') ? readOf('clockwise', movesIn(c).all > 0) : 1}
            {@const its = { state: s, cluster: c, circle, plan, at, end: later, nameOf: called }}
            <text class="title" x={circle.title.x} y={circle.title.y} font-size={small ? 15 : 22} text-anchor={circle.title.anchor}>{rule.title}</text>
            <text class="rule" x={circle.title.x} y={circle.title.y + (small ? 15 : 22)} font-size={small ? 11 : 15} text-anchor={circle.title.anchor}>{#each linesOf(walked < 1 ? '' : small && clusters.length > 1 ? rule.short : rule.say) as line, k (k)}<tspan x={circle.title.x} dy={k > 0 ? 13 : 0}>{line}</tspan>{/each}</text>
            <Circle {...its} focus={focusOf(c)} bare={show.has('sum')} calm={isCalm(c)} loads={show.has('loads') && !asking} marks={!['clockwise', 'shares', 'reads'].some(part => show.has(part))} />
            {#if show.has('shares') && plan.side > 0}<Shares cluster={c} {plan} focus={focusOf(c)} nameOf={called} />{/if}
            {#if show.has('clockwise') && known}<Landing {circle} {small} sum={known} to={markedIn(c, slicesIn(c.ring?.now, c.before, c.seats))?.to ?? known.place} landed={readOf('key', c.sum !== undefined)} {walked} />{/if}
            {#if show.has('client') || show.has('sum')}<Client {...its} sum={show.has('sum')} known={beads.every(b => !b.now || b.event >= (c.sum?.event ?? 0))} />{/if}
            {#if count}
                <text class="count halo" x={circle.count.x} y={circle.count.y} font-size={small ? 13 : 19} text-anchor={circle.count.anchor}><tspan class="many" font-size={small ? 26 : 42}>{count.many}</tspan>{#if narrow}{#each wrapped(count.of, 13) as line, k (k)}<tspan x={circle.count.x} y={circle.count.y + 15 * (k + 1)}>{line}</tspan>{/each}{:else}{count.many ? ' ' : ''}{count.of}{/if}</text>
            {/if}
        {/if}
    {/each}
    {#if plan.foot.h > 0}<Reads {clusters} {plan} most={clusters.flatMap(c => atEnd(c)?.reads ?? []).length} />{/if}
    {#if ruler && gone > 0}
        <text class="much halo" x={width - 12} y={small ? 14 : 30} font-size={small ? 14 : 22} text-anchor="end">{duration(gone)}&nbsp;<tspan class="what" font-size={small ? 12 : 16}>{ruler.say}</tspan></text>
    {/if}
    {#each anchorsOf(plan, places, beads) as n (n.bead.n)}<Numeral x={n.x} y={n.y} bead={n.bead} r={small ? 10 : 12} {onbead} />{/each}
</svg>

<style>
    .title { fill: var(--ink); font-weight: 500; }
    .rule { fill: var(--ink-2); }
    .count { fill: var(--ink-2); }
    .many { fill: var(--ink); font-family: var(--mono); letter-spacing: -0.04em; }
    .much { fill: var(--brass); font-weight: 500; }
    .what { font-family: var(--serif); font-style: italic; font-weight: 400; fill: var(--ink-2); }
    [data-term='ring'] :global(.line) { stroke: var(--brass-g); stroke-width: 4; }
    [data-term='slice'] :global(.wedge) { fill-opacity: 0.5; }
    [data-term='points'] :global(.tie), [data-term='points'] :global(.points) { stroke: var(--brass-g); stroke-width: 3; }
    [data-term='hash'] :global(.number), [data-term='remainder'] :global(.rest) { fill: var(--brass); font-weight: 700; }
</style>
