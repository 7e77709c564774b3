<!-- The nodes in a ring, each with the dial of its own patience, and what flies between them. -->
<script lang="ts">
    import { isAlive, lifeWords } from '../../model/processes';
    import { arc, ray } from '../shared/dial';
    import { freshness, latest, progress, type Flight } from './flights';
    import { isCut } from '../shared/links';
    import { candidate, follower, leader, memberList, preCandidate, type Member, type Raft } from './raft';
    import { along, placesOf, shapeOf, strokeBetween, ticksOf, wordsBeside, type Place } from './ring';
    import { roleWords, voteWords, waitWords } from './words';

    let { state: s, at, target, nameOf, onpick }: { state: Raft; at: number; target: number; nameOf: (node: number) => string; onpick: (node: number) => void } = $props();
    const members = $derived(memberList(s));
    const shape = $derived(shapeOf(members.length));
    const places = $derived(placesOf(members.map(m => m.node)));
    const pairs = $derived(members.flatMap((a, i) => members.slice(i + 1).map(b => [a.node, b.node] as const)));
    const r1 = (v: number): number => Math.round(v * 10) / 10;

    interface Drawn {
        f: Flight;
        lost: boolean;
        path: string;
        todo: string;
        head: string; // where it is, and turned where
        x: number;
        y: number;
        fresh: number;
        words: Place['words'] | undefined;
    }
    function draw(f: Flight, a: Place, b: Place): Drawn {
        const stroke = strokeBetween(a, b, shape.dial + 5);
        const under = progress(f, at, s.usual);
        const dead = !isAlive(s.nodes[f.to]) && f.arrived === 0 && under >= latest;
        const here = along(stroke, f.lost ? 0.5 : under);
        return {
            f, lost: f.lost || dead, x: r1(here.x), y: r1(here.y), fresh: freshness(f, at, s.usual),
            words: f.words === '' || f.lost ? undefined : wordsBeside(stroke, f.words, f.reply, shape),
            path: `M${r1(stroke.a.x)} ${r1(stroke.a.y)}L${r1(here.x)} ${r1(here.y)}`, todo: f.arrived > 0 || f.lost || dead ? '' : `M${r1(here.x)} ${r1(here.y)}L${r1(stroke.b.x)} ${r1(stroke.b.y)}`,
            head: `translate(${r1(here.x)} ${r1(here.y)}) rotate(${r1(stroke.turn)})`,
        };
    }
    const flights = $derived(s.flights.flatMap(f => {
        const [a, b] = [places.get(f.from), places.get(f.to)];
        const fresh = freshness(f, at, s.usual);
        return a && b && f.sent <= at && fresh > 0 ? [draw(f, a, b)] : [];
    }));
    // Two that say the same to the same node at once need the words but once.
    const spoken = $derived(flights.filter((d, i) => d.words && d.fresh > 0.15 && !flights.slice(i + 1).some(o => o.f.from === d.f.from && o.f.to === d.f.to && o.f.words !== '')).slice(-4));

    function share(m: Member): number {
        return m.wait ? Math.min(0.999, Math.max(0, (at - m.wait.began) / m.wait.lasts)) : 0;
    }
    const classOf = (m: Member): string => (!isAlive(m) ? (m.life === 'starting' ? 'starting' : 'dead') : m.life === 'paused' ? 'paused' : m.role === leader ? 'lead' : m.role === candidate ? 'cand' : m.role === preCandidate ? 'cand pre' : '');
    const sayOf = (m: Member): string => (isAlive(m) ? [`${nameOf(m.node)} term ${m.term}`, roleWords(m, nameOf), voteWords(s, m, nameOf)] : [nameOf(m.node), lifeWords(m)]).filter(w => w !== '').join(', ');
    const tip = (f: Flight): string => (f.kind === 'beat' ? 'M0 0' : f.reply ? 'M0 0L-11 -4.9L-11 4.9Z' : 'M0 0L-12 -4.9L-12 4.9Z');
    const summary = $derived(members.length === 0 ? 'No nodes yet' : members.map(sayOf).join('; '));
</script>

<svg class="fig ring-fig" viewBox={`0 0 ${shape.width} ${shape.height}`} role="group" aria-label={`Cluster: ${summary}`}>
    <defs><pattern id="dead" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><path d="M0 0V6" class="deadline" /></pattern></defs>
    {#each pairs as [a, b] (`${a}-${b}`)}
        {@const [p, q] = [places.get(a), places.get(b)]}
        {@const cut = isCut(s.cuts, a, b)}
        {#if p && q}<path class="link" class:cutd={cut} d={`M${p.x} ${p.y}L${q.x} ${q.y}`} />
            {#if cut}<path class="xx thin" d={`M${r1((p.x + q.x) / 2) - 4} ${r1((p.y + q.y) / 2) - 4}l8 8m0-8l-8 8`} />{/if}{/if}
    {/each}
    <g aria-hidden="true">
        {#each flights as d, i (`${d.f.send}>${d.f.to}.${i}`)}
            <g class={`m k-${d.f.kind} fly`} class:reply={d.f.reply} opacity={d.f.arrived > 0 && d.f.arrived <= at ? r1(d.fresh) : 1}>
                {#if d.todo && !d.f.held}<path class="todo" d={d.todo} />{/if}
                <path class="sh" d={d.path} />
                {#if d.f.held}<circle class="hd heldmark" cx={d.x} cy={d.y} r="4.5" />
                {:else if d.lost}<path class="x" d={`M${d.x - 4} ${d.y - 4}l8 8m0-8l-8 8`} />
                {:else if d.f.refusal}<path class="bar" transform={d.head} d="M-1 -8V8" />
                {:else if d.f.kind === 'beat'}{#if !d.f.reply}<circle class="hd" cx={d.x} cy={d.y} r="2.6" />{/if}
                {:else}<path class="hd" transform={d.head} d={tip(d.f)} />{/if}
            </g>
        {/each}
    </g>
    {#each members as m (m.node)}
        {@const p = places.get(m.node)}
        {#if p}
            <g class={`node ${classOf(m)}`} data-node={nameOf(m.node)}>
                <g class="hit" role="button" tabindex="0" aria-label={sayOf(m)} onclick={() => onpick(m.node)} onkeydown={e => (e.key === 'Enter' || e.key === ' ') && (e.preventDefault(), e.stopPropagation(), onpick(m.node))}>
                <circle class="ground" r={shape.dial + 6} cx={p.x} cy={p.y} />
                {#if isAlive(m)}
                    <circle class="dial" cx={p.x} cy={p.y} r={shape.dial} />
                    {#if m.wait && m.role !== leader}
                        {#each ticksOf(m.wait.lasts) as tick (tick)}<path class="dial" d={ray(p.x, p.y, shape.dial - 2, shape.dial + 2.5, -90 + 360 * tick)} />{/each}
                        <path class="dial-v" d={arc(p.x, p.y, shape.dial, -90, -90 + 360 * share(m))} />
                        <path class="dial-0" d={`M${p.x} ${p.y - shape.dial - 4}v8`} />
                    {/if}
                {/if}
                <circle class="ring" cx={p.x} cy={p.y} r={shape.disc + 5.5} /><circle class="disc" cx={p.x} cy={p.y} r={shape.disc} />
                {#if m.life === 'starting'}<path class="half" d={`M${p.x} ${p.y - shape.disc}a${shape.disc} ${shape.disc} 0 0 0 0 ${2 * shape.disc}z`} />{/if}
                {#if !isAlive(m) && m.life !== 'starting'}<path class="xx" d={`M${p.x - shape.disc * 0.63} ${p.y - shape.disc * 0.63}l${shape.disc * 1.26} ${shape.disc * 1.26}m0 ${-shape.disc * 1.26}l${-shape.disc * 1.26} ${shape.disc * 1.26}`} />{/if}
                {#if m.life === 'paused'}<path class="bars" d={`M${p.x - 4} ${p.y + 7}v10M${p.x + 4} ${p.y + 7}v10`} />{/if}
                </g>
                <g class="names" aria-hidden="true" class:halo={!isAlive(m)}><text class="nm" x={p.x} y={isAlive(m) && m.life !== 'paused' && shape.disc > 20 ? p.y + 1 : p.y + 5}>{nameOf(m.node)}</text>{#if isAlive(m) && m.life !== 'paused' && shape.disc > 20}<text class="tm" x={p.x} y={p.y + 15}>term {m.term}</text>{/if}</g>
                {#if m.node === target}<path class="pick" d={arc(p.x, p.y, shape.disc - 3, 50, 130)} />{/if}
            </g>
            {#if shape.words}
                <g class="halo" aria-hidden="true" text-anchor={p.words.anchor}>
                    <text class="b" x={p.words.x} y={p.words.y}>{isAlive(m) ? roleWords(m, nameOf) : lifeWords(m)}</text>
                    {#if voteWords(s, m, nameOf)}<text x={p.words.x} y={p.words.y + 15}>{voteWords(s, m, nameOf)}</text>{/if}
                    {#if waitWords(m, at)}<text class="wait" x={p.words.x} y={p.words.y + 30}>{waitWords(m, at)}</text>{/if}
                </g>
            {/if}
        {/if}
    {/each}
    <g class="halo flab" aria-hidden="true">{#each spoken as d, i (`${d.f.send}>${d.f.to}.${i}`)}<text class="a" x={d.words?.x} y={d.words?.y} text-anchor={d.words?.anchor} opacity={d.f.arrived > 0 && d.f.arrived <= at ? Math.min(1, d.fresh * 2.5) : 1}>{d.f.words}</text>{/each}</g>
    {#if members.length === 0}<text class="a" x={shape.width / 2} y={shape.height / 2} text-anchor="middle">No node has started yet.</text>{/if}
    {#if members.length > 0 && members.every(m => m.role === follower && !m.leader && isAlive(m))}<text class="note" x={shape.width / 2} y="200" text-anchor="middle">no leader</text>{/if}
</svg>
